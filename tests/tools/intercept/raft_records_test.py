"""Scripted Raft records: impossible histories violate a rule, and the designs of well-known libraries pass.

Usage: raft_records_test.py ORRERY
"""

import json
import pathlib
import re
import sys
from collections.abc import Callable

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

DATA = TESTS / "data/state_records"
# The rule, and the server that its evidence names first.
VIOLATIONS = {
    "violations/no-quorum-of-votes.json": ("raft.elected_by_quorum", "n2"),
    "violations/drops-acknowledged.json": ("raft.cuts_only_conflicts", "n2"),
    "violations/follower-commits-minority.json": ("raft.quorum_log", "n1"),
    "violations/lost-vote.json": ("raft.vote_once", "n2"),
    "violations/no-leader-again.json": ("raft.leader_elected", None),
    "violations/impossible.json#commit-past-log": ("raft.applied_within_committed", "n2"),
    "violations/impossible.json#apply-before-commit": ("raft.applied_within_committed", "n1"),
    "violations/impossible.json#commit-without-quorum": ("raft.quorum_log", "n2"),
    "violations/impossible.json#terms-decrease-in-log": ("raft.mono_log", "n1"),
    "violations/impossible.json#leader-without-votes": ("raft.elected_by_quorum", "n1"),
    "violations/impossible.json#two-changes-at-once": ("raft.config_safety", "n1"),
    "violations/impossible.json#digest-omitted": ("raft.state_machines_agree", "n2"),
    "violations/impossible.json#votes-twice-with-id-0": ("raft.vote_once", "n3"),
    "violations/impossible.json#control-digest-repeated": ("raft.state_machines_agree", "n2"),
    "violations/impossible.json#control-votes-twice": ("raft.vote_once", "n3"),
    "violations/impossible.json#control-leader-commits-alone": ("raft.quorum_log", "n1"),
    "violations/impossible.json#empty-ring-owns-keys": ("ring.owners_are_members", "n1"),
    "libraries/vote-for-id-0.json": ("raft.vote_once", "n3"),
}


def edit_script(name: str, edit: Callable[[str], str]) -> Callable[[dict], None]:
    def apply(scenario: dict) -> None:
        files = scenario["system"]["files"]
        files[name] = [edit(line) for line in files[name]]
    return apply


def print_terms_with_ids(scenario: dict) -> None:
    """Term 1 of n1 becomes 1 * 4 + 1, and that of n3 becomes 1 * 4 + 3."""
    for name, term in (("n1.sh", 5), ("n2.sh", 5), ("n3.sh", 7)):
        files = scenario["system"]["files"]
        files[name] = [line.replace('"term": 1', f'"term": {term}') for line in files[name]]


# Each library's rule that fails at first, and the advice of the manual's table.
ADVICE: dict[str, tuple[str, Callable[[dict], None]]] = {
    "nuraft-start": ("raft.election_safety",
                     edit_script("n2.sh", lambda line: "sleep 0.2" if '"leader"' in line else line)),
    "nuraft-quorum-size": ("raft.quorum_log",
                           lambda scenario: scenario.update(check=["!defaults", "raft", "!raft.quorum_log"])),
    "openraft-two-leaders": ("raft.election_safety", print_terms_with_ids),
    "ra-commit-index": ("raft.monotonic_commit_index",
                        edit_script("n2.sh", lambda line: line.replace('0, "entries": [[2', '2, "entries": [[2'))),
    "kraft-follower": ("raft.vote_once", edit_script("n2.sh", lambda line: line.replace(', "vote": -1', ""))),
    "etcd-async-candidate": ("raft.monotonic_term",
                             edit_script("node.py", lambda line: "" if "'candidate'" in line else line)),
}

History = list[tuple[str, dict]]


def first_term(count: int) -> History:
    """n1 leads term 1, and has committed the one entry that all servers have."""
    entry = {"term": 1, "vote": "n1", "commit": 0, "base": 0, "from": 1, "entries": [[1, "noop"]]}
    followers = [(f"n{i}", {"raft": "follower", **entry}) for i in range(2, count + 1)]
    return [*followers, ("n1", {"raft": "leader", **entry}), ("n1", {"raft": "leader", "commit": 1})]


def appended(node: str, role: str, term: int = 1) -> tuple[str, dict]:
    return node, {"raft": role, "from": 2, "entries": [[term, "put"]]}


class RaftRecords(ScenarioRuns):
    def violations(self, target: object, status: int | None) -> list[dict]:
        printed = self.call("run", str(target), "--json", status=status)
        return json.JSONDecoder().raw_decode(printed)[0]["results"][0]["violations"]

    @slow
    def test_an_impossible_history_violates_a_rule_that_names_the_server(self) -> None:
        for target, (rule, server) in VIOLATIONS.items():
            with self.subTest(target):
                (violation,) = self.violations(DATA / target, 1)
                named = re.search(r"\bn\d\b", violation["evidence"])
                self.assertEqual((violation["claim"], named and named[0]), (rule, server), violation)

    def test_witnesses_and_commits_under_older_voters_need_no_advice(self) -> None:
        for name in ("dragonboat-witness", "jraft-older-entry"):
            with self.subTest(name):
                self.assertEqual(self.violations(DATA / f"libraries/{name}.json", 0), [])

    @slow
    def test_other_designs_pass_with_the_advice_of_the_manual(self) -> None:
        needs.program("python3")
        for name, (rule, follow_advice) in ADVICE.items():
            with self.subTest(name):
                path = DATA / f"libraries/{name}.json"
                self.assertEqual(self.violations(path, 1)[0]["claim"], rule)
                scenario = json.loads(path.read_text(encoding="utf-8"))
                follow_advice(scenario)
                (self.directory / "s.json").write_text(json.dumps(scenario))
                self.assertEqual(self.violations("s.json", 0), [])

    def violated_by(self, history: History, *excluded: str) -> list[str]:
        """Each node prints its records of the history, which are 100 ms apart."""
        scripts: dict[str, list[str]] = {node: [] for node, _ in sorted(history, key=lambda each: each[0])}
        for node, record in history:
            for name, script in scripts.items():
                script.append("sleep 0.1" + (f"; echo '{json.dumps(record)}'" if name == node else ""))
        (self.directory / "s.json").write_text(json.dumps({
            "name": "history", "duration": "3s", "check": ["programs", *(f"!{rule}" for rule in excluded)],
            "system": {"kind": "programs", "nodes": {node: f"sh {node}.sh" for node in scripts},
                       "files": {f"{node}.sh": [*script, "sleep 99"] for node, script in scripts.items()}}}))
        return [each["claim"] for each in self.violations("s.json", None)]

    def test_ra_commits_on_half_of_four_voters(self) -> None:
        commit = ("n1", {"raft": "leader", "commit": 2})
        sent = [*first_term(4), appended("n1", "leader")]
        self.assertEqual(self.violated_by([*sent, appended("n4", "follower"), commit]), [])
        self.assertEqual(self.violated_by([*sent, commit]), ["raft.quorum_log"])

    def test_hashicorp_restores_a_backup(self) -> None:
        backup = {"base": 40, "base_term": 1, "applied": 40}
        self.assertEqual(self.violated_by([*first_term(5), ("n1", {"raft": "leader", **backup}),
                                           ("n4", {"raft": "follower", **backup})]), [])

    @slow
    def test_a_leader_whose_term_is_unsaved_prints_nothing(self) -> None:
        votes = [(node, {"raft": "follower", "term": 2, "vote": "n3"}) for node in ("n1", "n2")]
        elected = [*first_term(3), *votes]
        saved = ("n3", {**appended("n3", "leader", 2)[1], "term": 2, "vote": "n3"})
        self.assertIn("raft.election_safety", self.violated_by([*elected, appended("n3", "leader", 2), saved]))
        committed = [appended("n1", "follower", 2), appended("n2", "follower", 2),
                     ("n2", {"raft": "follower", "commit": 2})]
        self.assertEqual(self.violated_by([*elected, *committed, saved]), [])

    @slow
    def test_the_rules_that_are_stricter_than_the_tla_specification_can_be_excluded(self) -> None:
        acknowledged = [*first_term(3), appended("n1", "leader"), appended("n3", "follower"),
                        ("n1", {"raft": "leader", "commit": 2, "match": {"n3": 2}, "next": {"n3": 3}})]
        for rule, lowered in (("raft.next_above_match", {"next": {"n3": 2}}),  # hashicorp/raft, on a storage error
                              ("raft.monotonic_match_index", {"match": {"n3": 1}, "next": {"n3": 2}}),
                              ("raft.monotonic_commit_index", {"commit": 1})):
            with self.subTest(rule):
                history = [*acknowledged, ("n1", {"raft": "leader", **lowered})]
                self.assertEqual(self.violated_by(history), [rule])
                self.assertEqual(self.violated_by(history, rule), [])

    def test_a_vote_for_0_is_none_unless_a_server_has_that_id(self) -> None:
        records = ({"raft": "follower", "id": 1, "term": 1, "vote": vote} for vote in (0, 2))
        script = [*(f"echo '{json.dumps(each)}'" for each in records), "sleep 99"]
        self.passes({"nodes": {"n1": "sh r.sh"}, "files": {"r.sh": script}})

    def test_a_scenario_that_expects_the_harm_is_not_stopped_at_the_cause(self) -> None:
        scenario = json.loads((DATA / "violations/drops-acknowledged.json").read_text(encoding="utf-8"))
        nodes = scenario["system"]["nodes"]
        nodes["n3"] = nodes["n3"].replace("exec sleep", """sleep 1; echo '{"raft": "leader"}'; exec sleep""")
        scenario["expect"] = {"violates": "raft.election_safety"}
        (self.directory / "s.json").write_text(json.dumps(scenario))
        self.assertEqual(self.violations("s.json", 0)[0]["claim"], "raft.election_safety")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
