"""State records and named groups become a program's fields, roles and facts, and are checked by the specifications.

Usage: state_records_test.py ORRERY
"""

import json
import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

LEADER = {"raft": "leader", "term": 4}
# n1 saves nothing. It votes, perhaps tells n2, and is crashed at 2 s.
FORGETFUL = [
    "import json, socket, sys, time",
    "print(json.dumps({'raft': 'follower', 'term': 0, 'vote': None}), flush=True)",
    "s = socket.socket(type=socket.SOCK_DGRAM)",
    "s.bind((sys.argv[1], 7000))",
    "time.sleep(1)",
    "if sys.argv[1] == 'n1':",
    "    if 'before' in sys.argv: s.sendto(b'hello', ('n2', 7000))",
    "    print(json.dumps({'raft': 'follower', 'term': 2, 'vote': 'n2'}), flush=True)",
    "    if 'after' in sys.argv: s.sendto(b'vote', ('n2', 7000))",
    "time.sleep(99)",
]


def printing(**lines: list) -> dict:
    """Each node prints its lines 100 ms apart."""
    def script(own: list) -> list[str]:
        texts = (each if isinstance(each, str) else json.dumps(each) for each in own)
        return [*(f"sleep 0.1; printf '%s\\n' '{text}'" for text in texts), "sleep 99"]

    files = {f"{node}.sh": script(own) for node, own in lines.items()}
    return {"nodes": {node: f"sh {node}.sh" for node in lines}, "files": files}


class StateRecords(ScenarioRuns):
    def test_a_record_is_read_however_a_logger_prints_it(self) -> None:
        text = json.dumps(LEADER)
        for form in (f"12:00 INFO {text}", json.dumps({"level": "info", "msg": text}), '{"Raft":"Leader","Term":"4"}'):
            with self.subTest(form):
                self.violates("raft.election_safety", printing(n1=[LEADER], n2=[form]))

    def test_a_servers_own_log_is_no_record(self) -> None:
        own = [{"level": "info", **LEADER}, {"status": LEADER}, {"logger": "raft", "state": "up"}, {"raft": True}]
        result = self.passes(printing(n1=[LEADER], n2=own))
        self.assertNotIn("n2 printed", json.dumps(result))

    def test_a_wrong_value_is_an_error_that_names_the_key(self) -> None:
        for record, expected in [
            ({"raft": "boss"}, '"raft": expected one of follower'),
            ({**LEADER, "commit": -1}, '"commit": expected a whole number of 0 or more, found -1'),
            ({**LEADER, "from": 1, "entries": [4]}, '"entries": expected an entry as [TERM, ID], found 4'),
            ({**LEADER, "entries": [[4, "a"]]}, '"entries" needs "from"'),
            ({**LEADER, "from": 0}, '"from": expected 1 or more'),
            ({"lock": "held", "lease_ms": "1s"}, '"lease_ms": expected a number'),
            ({"ring": ["a"], "owners": ["a"]}, '"owners": expected an object'),
        ]:
            with self.subTest(record):
                self.assertIn(f"n1 printed an invalid state record: {expected}", self.refuses(printing(n1=[record])))

    def test_what_only_resembles_a_record_is_reported(self) -> None:
        self.write(printing(n1=['{"raft": "leader", "term": }', {"lock": "acquired"}]))
        report = self.call("run", "s.json", status=4)
        self.assertIn("n1 printed a state record that is not valid JSON", report)
        self.assertIn('"lock" is none of waiting, held', report)
        self.write(printing(n1=[{"lock": "acquired"}]))
        self.assertIn("unchecked.record", self.call("run", "s.json", status=4))

    def test_the_report_lists_the_rules_that_lacked_fields(self) -> None:
        self.write(printing(n1=[LEADER]))
        self.assertRegex(self.call("run", "s.json", status=0), r'no raft record has "commit": raft.monotonic_commit')
        self.write(printing(n1=["no record"]))
        self.assertNotIn("raft", self.call("run", "s.json", status=0))

    def test_a_restart_may_lose_a_vote_until_a_packet_has_followed_it(self) -> None:
        needs.program("python3")
        faults = [{"at": "2s", "crash": "n1", "for": "100ms"}]
        for packet, is_promise in (("never", False), ("before", False), ("after", True)):
            with self.subTest(packet):
                system = {"nodes": {"n1, n2": f"python3 -S v.py {{node}} {packet}"}, "files": {"v.py": FORGETFUL}}
                result = self.result(system, int(is_promise), faults=faults, budget="none", duration="3s",
                                     check=["programs", "!unchecked.network"])
                self.assertEqual([each["claim"] for each in result["violations"]], ["raft.monotonic_term"] * is_promise)

    def test_a_restart_by_policy_resets_the_commit_index(self) -> None:
        records = "; ".join(f"echo '{json.dumps({'raft': 'follower', 'commit': index})}'" for index in (0, 5))
        self.passes({"nodes": {"n1": "sh r.sh"}, "files": {"r.sh": records + "; sleep 1"}, "restart": "always"})

    def test_conditions_compare_fields_across_nodes(self) -> None:
        system = printing(n1=[{"state": {"epoch": 9}}], n2=[{**LEADER, "epoch": 9}, {**LEADER, "epoch": 10}])
        self.violates("behind", system, check=["!defaults", {"id": "behind", "never": "n1.epoch < leader.epoch"}])
        self.assertEqual(len(self.times('"epoch": 10')), 1)

    def test_a_field_may_change_its_type(self) -> None:
        self.passes(printing(n1=[{"ring": ["a"]}, {"ring": {"a": 1, "b": 2}}, {"ring": ["b"]}]))
        states = [{"state": {"peers": each}} for each in (3, {"a": 1}, {"b": 2})]
        self.violates("both", printing(n1=states),
                      check=["!defaults", {"id": "both", "never": "n1.peers.a < n1.peers.b"}])

    def test_named_groups_are_fields(self) -> None:
        system = {**printing(n1=["commit=9 last=10", "commit=11 last=10"]),
                  "facts": {"state": r"commit=(?<commit>\d+) last=(?<last>\d+)"}}
        self.violates("within", system, check=["!defaults", {"id": "within", "never": "n1.commit > n1.last"}])
        self.assertEqual(len(self.times("commit=11")), 1)

    def test_a_misspelled_field_is_no_pass(self) -> None:
        self.write(printing(n1=[{"state": {"epoch": 1}}]), check=["!defaults", {"id": "low", "never": "n1.epok > 5"}])
        report = self.call("run", "s.json", status=4)
        self.assertIn('reads the field "epok", but the programs printed only epoch', report)
        self.assertIn("can never be",
                      self.refuses(printing(n1=[]), check=["!defaults", {"id": "x", "never": "n1.role == 'boss'"}]))

    def test_holder_selects_whoever_holds_that_lock(self) -> None:
        history = [{"process": "p", "type": "invoke", "workload": "lock", "op": "acquire", "key": "M"},
                   {"process": "p", "type": "ok"}]
        system = printing(n1=[{"lock": "held", "name": "L"}], n2=history,
                          n3=[{"lock": "held", "name": "N"}, {"lock": "released", "name": "N"}])
        state = {"count(holder)": 2, "holder(L)": "n1", "holder(M)": "n2"}
        self.passes(system, expect={"state": state})

    def test_a_follower_that_stays_behind_is_a_violation_unless_it_reports_only_appends(self) -> None:
        def system(own_commit: list) -> dict:
            entries = {"term": 1, "commit": 0, "from": 1, "entries": [[1, "a"], [1, "b"]]}
            return printing(n1=[{"raft": "leader", **entries}, {"raft": "leader", "commit": 2}],
                            n2=[{"raft": "follower", **entries}, *own_commit],
                            n3=[{"raft": "follower", **entries, "entries": []}])

        faults = [{"at": "1s", "pause": "n3", "for": "100ms"}]
        self.violates("raft.catches_up", system([{"raft": "follower", "commit": 2}]), faults=faults)
        self.passes(system([]), faults=faults, check=["programs", "!unchecked.network", "!evidence.load"])

    @slow
    def test_a_follower_that_stops_following_after_the_faults_is_a_violation(self) -> None:
        def appends(role: str, count: int) -> list:
            return [{"raft": role, "term": 1, "commit": i, "from": i + 1, "entries": [[1, i]]} for i in range(count)]

        def system(count: int) -> dict:
            return printing(n1=appends("leader", 95), n2=appends("follower", 95), n3=appends("follower", count))

        faults = [{"at": "200ms", "pause": "n3", "for": "10ms"}]
        self.violates("raft.catches_up", system(15), faults=faults)
        self.passes(system(95), faults=faults, check=["programs", "!unchecked.network"])

    def test_an_endless_fault_is_accepted_if_only_rules_of_records_have_deadlines(self) -> None:
        self.passes(printing(n1=[]), faults=[{"every": "1s", "pause": "n1", "for": "10ms"}], budget={"nodes": 1},
                    check=["programs", "!programs.answers", "!programs.comes_back", "!evidence.checks"])

    def test_the_records_of_servers_without_clients_count_as_operations(self) -> None:
        rings = [{"ring": ["a"], "owners": {"k": "a"}}] * 5
        self.write(printing(n1=rings), faults=[{"at": "250ms", "pause": "n1", "for": "10ms"}], budget={"nodes": 1},
                   recovery="2s", duration="3s", check=["!defaults", "ring"])
        self.call("fuzz", "s.json", "--seeds", "1", status=0)

    def test_a_campaign_owes_no_optional_fault_that_the_programs_give_no_occasion(self) -> None:
        rings = [{"ring": ["a"], "owners": {"k": "a"}}] * 5
        optional = [{"at": "1s", "pause": "leader", "for": "10ms"}, {"at": "1s", "tcp_reset": "n1"},
                    {"when": "fact StateChanged by leader", "pause": "trigger", "for": "10ms"}]
        faults = [{"at": "250ms", "pause": "n1", "for": "10ms"}, *({**each, "chance": 0.5} for each in optional)]
        rest = {"budget": {"nodes": 1}, "recovery": "1s", "duration": "3s", "check": ["!defaults", "ring"]}
        self.write(printing(n1=rings), faults=faults, **rest)
        self.fuzz("1..6", status=0)
        self.write(printing(n1=rings), faults=[faults[0], {**faults[0], "id": "rare", "chance": 0.000001}], **rest)
        self.assertIn('"rare" was left out by its "chance"', self.fuzz("1", status=4)[0])

    def test_a_missing_file_of_the_project_is_reported_with_its_command(self) -> None:
        system = {**printing(n1=[]), "needs": {"{cwd}/node_modules": "npm ci"}}
        self.assertIn("node_modules is not installed; run `npm ci`", self.refuses(system))
        (self.directory / "node_modules").mkdir()
        self.passes(system)

    def test_a_named_kind_without_records_is_undecided(self) -> None:
        self.write(printing(n1=[{"msg": "hello", **LEADER}]), check=["programs", "raft"])
        self.assertIn('"raft" is in "check", but no state record', self.call("run", "s.json", status=4))

    def test_rules_without_records_raise_no_doubt_about_a_pending_fault(self) -> None:
        self.write(printing(n1=[]), faults=[{"when": "fact Logged", "chance": 1, "pause": "n1", "for": "1s"}])
        self.assertNotIn("catches_up", self.call("run", "s.json", status=4))  # the fault never fires

    def test_a_gap_in_the_log_is_reported(self) -> None:
        records = [{"raft": "follower", "base": 0, "from": start, "entries": [[1, start]]} for start in (1, 5)]
        self.write(printing(n1=records))
        self.assertIn("the gap counts as a snapshot", self.call("run", "s.json", status=0))

    def test_a_node_that_restarts_with_another_id_is_a_new_server(self) -> None:
        script = ["import json, os, socket, sys, time",
                  "first = not os.path.exists('seen') and open('seen', 'w')",
                  "name = sys.argv[1] + ('' if first else sys.argv[2])",
                  "print(json.dumps({'raft': 'follower', 'term': 2 if first else 0, 'id': name}), flush=True)",
                  "time.sleep(0.5)",
                  "socket.socket(type=socket.SOCK_DGRAM).sendto(b'term', ('n2', 7000))",
                  "time.sleep(99)"]
        needs.program("python3")
        for suffix, status in (("''", 1), ("new", 0)):
            system = {"nodes": {"n1, n2": f"python3 -S v.py {{node}} {suffix}"}, "files": {"v.py": script}}
            self.result(system, status, faults=[{"at": "2s", "crash": "n1", "lose": "nothing", "for": "100ms"}],
                        budget="none", duration="3s")

    def test_only_more_than_routine_is_a_state_change(self) -> None:
        def entries(start: int, term: int = 1) -> dict:
            return {"raft": "follower", "commit": start - 1, "from": start, "entries": [[term, start]]}

        # An entry that is printed again is no truncation.
        records = [{"raft": "follower", "term": 1}, entries(1), entries(2), entries(2), {"raft": "follower", "term": 2},
                   entries(2, term=2), {"raft": "candidate"}]
        self.passes(printing(n1=records), expect={"stats": {"facts.StateChanged": 3}})


if __name__ == "__main__":
    sys.exit(run_and_summarise())
