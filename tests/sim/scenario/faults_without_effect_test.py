"""A fault that changes nothing, for example because its node is down, counts as skipped and not as fired.

Usage: faults_without_effect_test.py ORRERY
"""

import json
import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TESTS / "layout"))
from settings_test import Commands  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

PAUSE_DEAD = TESTS / "data/scenarios/pause-dead.json"
DOWN = {"id": "down", "at": "1s", "crash": "n1", "for": "1s"}
FIRED, SKIPPED = (1, 0), (0, 1)
# These act on n1 only while it runs.
LASTING = [
    {"slow": "n1", "factor": 2}, {"flaky": "n1", "probability": 0.5}, {"isolate": "n1"}, {"cut": "n2->n1"},
    {"partition": [["n1"], ["rest"]]}, {"degrade": "n1->n2", "loss": 0.5}, {"disk_lie": "n1"}, {"disk_stall": "n1"},
    {"disk_slow": "n1", "sync": "5ms"}, {"disk_full": "n1"},
]


class FaultsWithoutEffect(Commands):
    def counts(self, *faults, **rest):
        """How often the last fault fired, and how often it was skipped."""
        self.write({"name": "x", "duration": "3s", "system": {"kind": "raft", "nodes": 3},
                    "workload": [{"kind": "kv", "rate": "20/s"}], "budget": "none", "faults": list(faults),
                    "check": ["!defaults", "raft.election_safety", "!unchecked.fault", "!evidence.faults", "!evidence.checks",
                              "!unchecked.property"],
                    **rest})
        last = self.result("s.json")["faults"][-1]
        return last["fired"], last["skipped"]

    def test_the_pause_of_a_crashed_node_is_undecided(self):
        result = self.result(PAUSE_DEAD, status=4)
        self.assertEqual([(each["fired"], each["skipped"]) for each in result["faults"]], [FIRED, SKIPPED])
        self.assertEqual([doubt["name"] for doubt in result["doubts"]], ["unchecked.fault"])
        self.assertEqual(result["evidence"]["faults_fired"], 1)
        report = json.loads(self.call("fuzz", PAUSE_DEAD, "--seeds", "1..2", "--jobs", "1", "--json", status=4).stdout)
        (result,) = report["results"]
        self.assertEqual([(each["fired"], each["skipped"]) for each in result["faults"]], [(2, 0), (0, 2)])

    def test_a_lasting_fault_fires_only_if_its_node_runs_meanwhile(self):
        for fault in [*LASTING, {"crash": "n1"}]:
            with self.subTest(fault):
                self.assertEqual(self.counts(DOWN, {**fault, "at": "1200ms", "for": "500ms"}), SKIPPED)
                self.assertEqual(self.counts(DOWN, {**fault, "at": "1200ms", "for": "1s"}), FIRED)
                self.assertEqual(self.counts(DOWN, {**fault, "at": "800ms", "for": "500ms"}), FIRED)

    def test_a_pause_needs_a_node_that_would_otherwise_run(self):
        paused = {"at": "1s", "pause": "n1", "for": "1s"}
        self.assertEqual(self.counts(DOWN, {"at": "1200ms", "pause": "n1", "for": "1s"}), SKIPPED)
        self.assertEqual(self.counts(paused, {"at": "1200ms", "pause": "n1", "for": "500ms"}), SKIPPED)
        self.assertEqual(self.counts(paused, {"at": "1200ms", "pause": "n1", "for": "1s"}), FIRED)
        self.assertEqual(self.counts(paused, {"at": "1200ms", "crash": "n1", "for": "500ms"}), FIRED)

    def test_one_affected_node_is_enough(self):
        for stagger in ("0s", "100ms"):
            fault = {"at": "1200ms", "pause": "[n1, n2]", "stagger": stagger, "for": "200ms"}
            self.assertEqual(self.counts(DOWN, fault), FIRED)

    def test_a_restart_needs_a_node_that_is_down(self):
        self.assertEqual(self.counts(DOWN, {"at": "1200ms", "restart": "n1"}), FIRED)
        self.assertEqual(self.counts(DOWN, {"at": "1200ms", "restart": "n2"}), SKIPPED)

    def test_damage_needs_records_but_no_running_node(self):
        for verb in ("disk_rot", "disk_lose", "disk_misdirect", "disk_wipe"):
            with self.subTest(verb):
                self.assertEqual(self.counts(DOWN, {"at": "1200ms", verb: "n1"}, duration="1500ms"), FIRED)
                self.assertEqual(self.counts({**DOWN, "lose": "all"}, {"at": "1200ms", verb: "n1"}), SKIPPED)

    def test_the_wall_clock_of_a_crashed_node_still_runs(self):
        jump = {"at": "1200ms", "clock_jump": "n1", "by": "1s"}
        self.assertEqual(self.counts(DOWN, jump), FIRED)
        self.assertEqual(self.counts(DOWN, {**jump, "clock": "monotonic"}), SKIPPED)
        self.assertEqual(self.counts(DOWN, {"at": "1200ms", "clock_drift": "n1", "ppm": 100, "for": "500ms"}), FIRED)

    def test_a_fault_that_is_in_force_from_the_start_fires(self):
        for fault in LASTING:
            with self.subTest(fault):
                self.assertEqual(self.counts({**fault, "until": "1s"}), FIRED)

    def test_each_occurrence_counts_once_toward_times(self):
        fault = {"every": "300ms", "times": 8, "pause": "n1", "for": "10ms"}
        self.assertEqual(self.counts(DOWN, fault), (5, 3))

    def test_a_step_without_effect_is_still_taken(self):
        self.assertEqual(self.counts(steps=[{"crash": "n1"}, {"pause": "n1"}]), SKIPPED)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
