"""A campaign on a Raft library is scaled to its election time, counts its hard cases, and looks past known failures.

Usage: raft_campaigns_test.py ORRERY
"""

import json
import pathlib
import shutil
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import nightly, run_and_summarise, slow  # noqa: E402

ACTIVITIES = ["raft.leader_changed", "raft.log_truncated", "raft.snapshot_installed", "raft.membership_changed"]
FOLLOWER = {"raft": "follower", "term": 1}
LEADER = {"raft": "leader", "term": 1}


def scripted(**steps: list) -> dict:
    """Each node prints its records, and sleeps for each number."""
    def script(own: list) -> list[str]:
        return [f"echo '{json.dumps(each)}'" if isinstance(each, dict) else f"sleep {each}" for each in [*own, 9999]]

    return {"nodes": {node: f"sh {node}.sh" for node in steps},
            "files": {f"{node}.sh": script(own) for node, own in steps.items()}}


def doubts_in(text: str) -> list[str]:
    return [line for line in text.splitlines() if line.startswith("doubt: ") and "evidence." not in line]


class Scale(ScenarioRuns):
    def write_scalable(self, system: dict, **duration: object) -> None:
        self.write(system, duration={"max": "14s", **duration}, recovery="4s",
                   workload=[{"kind": "kv", "clients": 1, "rate": "10/s", "timeout": "1s", "until": "12s"}],
                   faults=[{"at": "2s..4s", "pause": "n1", "for": "1s"}],
                   check=["!defaults", {"property": "programs.comes_back", "within": "3s"}])

    def resolved(self, scale: float) -> list:
        self.write_scalable(scripted(n1=[]), scale=scale, election="1s")
        file = json.JSONDecoder().raw_decode(self.call("validate", "--resolve", "s.json", status=0))[0]
        (load,), (fault,), (_, check) = file["workload"], file["faults"], file["check"]
        return [file["duration"], fault["at"], fault["for"], load["rate"], load["until"], load["timeout"],
                check["within"]]

    def test_times_are_multiplied_and_rates_divided(self) -> None:
        self.assertEqual(self.resolved(16), [{"max": "224s"}, "32s..64s", "16s", "0.625/s", "192s", "16s", "48s"])

    def test_no_time_limit_is_shortened(self) -> None:
        self.assertEqual(self.resolved(0.25), [{"max": "6.5s"}, "500ms..1s", "250ms", "40/s", "4.5s", "1s", "3s"])

    def test_a_wrong_scale_is_refused(self) -> None:
        for scale in (0, -1, "2", 0.0001, 1e9):
            with self.subTest(scale):
                self.write_scalable(scripted(n1=[]), scale=scale)
                self.assertIn("a factor from 0.001 to 1000", self.call("validate", "s.json", status=2))

    def overrides(self, steps: list, **duration: object) -> list[str]:
        self.write(scripted(n1=steps), duration={"max": "2s", **duration})
        return self.fuzz("1", status=4)[1]["overrides"]  # it has no faults

    def test_a_campaign_is_scaled_to_the_first_election(self) -> None:
        for steps, scale in [([FOLLOWER, 11, LEADER], "16"), ([5, FOLLOWER, 0.2, LEADER], "0.25")]:
            with self.subTest(scale):
                self.assertEqual(self.overrides(steps, election="1s"), ["--set", f"duration.scale={scale}"])
                self.call("fuzz", "--resume", "out", status=4)

    def test_a_campaign_is_left_alone_without_a_reason_to_scale_it(self) -> None:
        for steps in ([FOLLOWER, 0.7, LEADER], [FOLLOWER, LEADER], [FOLLOWER]):
            self.assertEqual(self.overrides(steps, election="1s"), [])
        self.assertEqual(self.overrides([FOLLOWER, 11, LEADER], election="1s", scale=1), [])
        self.assertEqual(self.overrides([FOLLOWER, 11, LEADER]), [])


class Activity(ScenarioRuns):
    def campaign(self, system: dict, check: list[str]) -> str:
        self.write(system, duration="3s", check=["!defaults", "raft.election_safety", *check])
        return self.fuzz("1..2", "-v", status=4)[0]

    def test_the_hard_cases_are_counted_over_all_seeds(self) -> None:
        log = {"base": 0, "from": 1, "entries": [[1, "a"], [1, "b"]], "voters": ["n1", "n2"]}
        second = {"raft": "leader", "term": 2}
        system = scripted(n1=[{**LEADER, **log}, 0.1, {**LEADER, **log}, 1,
                              {"raft": "follower", "term": 2, "from": 2, "entries": [[2, "c"]]}, 0.1,
                              {"raft": "follower", "base": 2}, 0.1, {"raft": "follower", "base": 9}],
                          n2=[{**FOLLOWER, **log}, 0.5, second, 0.1, {**second, "voters": ["n2"]}])
        text = self.campaign(system, ACTIVITIES)
        self.assertIn("2 leader changes, 2 log truncations, 2 installed snapshots, 2 membership changes", text)
        self.assertEqual(doubts_in(text), [])

    def test_what_the_records_could_show_and_did_not_is_a_doubt(self) -> None:
        text = self.campaign(scripted(n1=[{**LEADER, "base": 0, "from": 1}]), ACTIVITIES[2:])
        self.assertEqual(len(doubts_in(text)), 1, text)
        self.assertIn("no seed had any installed snapshot", text)
        self.assertIn("take a snapshot and compact its log every few entries", text)

    def test_too_few_leader_changes_are_a_doubt_only_if_the_scenario_asks_for_them(self) -> None:
        self.write(scripted(n1=[LEADER]), duration="3s", check=["!defaults", "raft", "!evidence.load"],
                   faults=[{"at": "1s", "pause": "n1", "for": "1s"}])
        self.assertRegex(self.fuzz("1..2", status=0)[0], r"WARNING +2 seeds had only 0 leader changes")
        text = self.campaign(scripted(n1=[LEADER]), ACTIVITIES)
        self.assertEqual(len(doubts_in(text)), 1, text)
        self.assertIn("2 seeds had only 0 leader changes", text)
        self.assertIn('raise "duration.scale"', text)


class HiddenFailures(ScenarioRuns):
    @slow
    def test_a_campaign_goes_on_past_a_known_failure(self) -> None:
        self.write(scripted(n1=[{**FOLLOWER, "term": 2}, 0.1, FOLLOWER, 1, {**LEADER, "term": 3}],
                            n2=[2, {**LEADER, "term": 3}]), duration="3s")
        option = 'check+=["!raft.monotonic_term"]'
        self.assertIn(f"--set '{option}'", self.fuzz("1", status=1)[0])
        shutil.copytree(self.directory / "out", self.directory / "known")
        self.assertIn("after the known failure of raft.monotonic_term, raft.election_safety is violated too",
                      self.fuzz("1", "--known", "known", status=4)[0])
        self.assertIn("failure: raft.election_safety", self.fuzz("1", "--set", option, status=1)[0])

    def test_a_panic_is_quoted_by_its_message_and_minimized(self) -> None:
        frames = "; ".join(f"echo 'raft.(*raft).step{i}(0xc000012345, 0x1, 0x2, 0x3)'" for i in range(30))
        panic = f"echo 'panic: tocommit(7) is out of range'; echo 'goroutine 1 [running]:'; {frames}; exit 2"
        system = {"nodes": {"n1": "sh n1.sh"},
                  "files": {"n1.sh": [f"if [ -e booted ]; then {panic}; fi", "touch booted; sleep 99"]}}
        self.write(system, faults=[{"every": "200ms", "times": 9, "pause": "n1", "for": "50ms"},
                                   {"at": "3s", "crash": "n1", "lose": "nothing", "for": "1s"}], budget={"nodes": 1})
        text, _ = self.fuzz("1", status=1)
        self.assertIn("\n  n1 exited with status 2: panic: tocommit(7) is out of range\n", text)
        self.assertRegex(text, r"from 10 actions and \d+ events to 1 action ")


@nightly
class DefaultScenario(ScenarioRuns):
    def campaign(self, bug: str, status: int, seeds: str = "1..100") -> str:
        needs.file("/usr/bin/python3")
        shutil.copy(TESTS / "data/raft_library/tiny_raft.py", self.directory)
        self.call("new", "t", "--records", "raft", "--programs",
                  f"n1..n3=/usr/bin/python3 -SI tiny_raft.py {{node}} {bug} --port 6379", status=0)
        return self.call("fuzz", "t/scenario.json", "--seeds", seeds, "--max-failures", "1", status=status)

    def test_a_correct_library_passes(self) -> None:
        self.assertIn("passed: 100 seeds", self.campaign("none", 0))

    def test_five_seeds_are_enough_for_a_pass(self) -> None:
        self.assertIn("passed: 5 seeds", self.campaign("none", 0, "1..5"))

    def test_an_entry_of_an_earlier_term_that_is_committed_by_counting_is_found(self) -> None:
        self.assertIn("failure: raft.never_commit_previous_terms", self.campaign("old_term", 1, "1..30"))

    def test_a_read_without_a_quorum_is_found(self) -> None:
        self.assertIn("failure: linearizable", self.campaign("local_read", 1))

    def test_a_vote_of_an_earlier_term_is_found(self) -> None:
        self.assertIn("failure: raft.elect", self.campaign("late_vote", 1))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
