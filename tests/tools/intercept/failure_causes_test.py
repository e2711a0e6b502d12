"""Two bugs that violate one property have different signatures, so that `--known` and `recheck` tell them apart.

Usage: failure_causes_test.py ORRERY
"""

import json
import pathlib
import shutil
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

CLOCK = {"id": "clock", "every": "300ms", "clock_jump": "server", "by": "3s"}
CUT = {"id": "cut", "at": "1s", "isolate": "server", "for": "2s"}
HARMLESS_CLOCK = {"id": "step", "at": "500ms", "clock_jump": "server", "by": "1ms"}
HARMLESS_PAUSE = {"id": "blink", "at": "100ms", "pause": "server", "for": "1ms"}


@slow
class FailureCauses(ScenarioRuns):
    def setUp(self) -> None:
        super().setUp()
        shutil.copy(TESTS / "data/signatures/lock.py", self.directory)

    def write_lock(self, *faults: dict) -> None:
        """A clock step makes the lock expire early, and a worker takes an error for a grant."""
        nodes = {"server": "python3 -S {cwd}/lock.py server", "w1..w2": "python3 -S {cwd}/lock.py worker fails-open"}
        self.write({"nodes": nodes, "waits_for": {"w1..w2": "server"}}, faults=faults, duration="6s", recovery="2s",
                   budget={"nodes": 1}, check=["!defaults", "lock.belief_exclusion"])

    def keep_failure(self, *faults: dict, shrink: bool = False) -> pathlib.Path:
        self.write_lock(*faults)
        [group] = self.fuzz("1", *([] if shrink else ["--no-shrink"]), status=1)[1]["groups"]
        (self.directory / "out").rename(self.directory / "known")
        return self.directory / "known" / group["file"]

    def assert_all_known(self, seeds: str) -> None:
        text, _ = self.fuzz(seeds, "--no-shrink", "--known", "known", status=4)
        self.assertIn("every seed ended at a known failure", text)

    def test_a_known_bug_hides_only_failures_that_need_its_kind_of_fault(self) -> None:
        saved = json.loads(self.keep_failure(CLOCK, HARMLESS_PAUSE).read_text())
        self.assertEqual(saved["origin"]["signature"], "reason: overlap; fault: clock")
        self.write_lock(CLOCK)
        self.assert_all_known("2")
        self.write_lock(CUT, HARMLESS_CLOCK)
        [group] = self.fuzz("1", "--no-shrink", "--known", "known", status=1)[1]["groups"]
        self.assertEqual(group["failure"]["trail"][-2:], ["reason: overlap", "fault: network"])

    def test_a_failure_that_was_saved_without_a_cause_gets_that_of_its_replay(self) -> None:
        path = self.keep_failure(CLOCK)
        saved = json.loads(path.read_text())
        del saved["origin"]["signature"]
        saved["origin"].update(group="lock.belief_exclusion-33a159", trail=["timer"])
        path.unlink()
        path.with_name("old.json").write_text(json.dumps(saved))
        self.assert_all_known("1")
        self.write_lock(CUT, HARMLESS_CLOCK)
        self.fuzz("1", "--no-shrink", "--known", "known", status=1)

    def test_recheck_does_not_take_another_bug_for_the_saved_one(self) -> None:
        path = str(self.keep_failure(CLOCK))
        self.assertNotIn("another", self.call("recheck", path, status=1))
        (self.directory / "fixed").touch()
        self.write_lock(CLOCK, CUT)
        text = self.call("recheck", path, "--seeds", "2", status=4)
        self.assertIn('also violated by another cause: "reason: overlap; fault: network"', text)
        self.assertNotIn("still there", text)

    def test_a_minimized_failure_keeps_its_cause(self) -> None:
        saved = json.loads(self.keep_failure(CUT, {**CLOCK, "from": "3s"}, HARMLESS_CLOCK, shrink=True).read_text())
        self.assertEqual(saved["origin"]["signature"], "reason: overlap; fault: network")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
