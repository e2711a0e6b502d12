"""Opens the files that commit 6dbf2c02 wrote (tests/data/formats/6dbf2c02/) and checks their content.

Usage: kept_6dbf2c02_test.py ORRERY

Its scenarios and saved failures have the old spelling of keys. No test compares a digest.
"""

import json
import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from kept_0640210_test import RAFT_FAILURE, Kept0640210  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402


class Kept6dbf2c02(Kept0640210):
    commit = "6dbf2c02"

    def assert_same_campaign(self, *arguments: str) -> None:
        kept = json.loads(self.read("report.json"))
        report = self.report_like("report.json", *arguments, status=1)
        for key in ("seeds_run", "events", "verdict", "sometimes", "failures"):
            self.assertEqual(report[key], kept[key], key)
        for key in ("outcomes", "evidence", "faults", "claims", "obligations"):
            self.assertEqual(report["results"][0][key], kept["results"][0][key], key)
        for now, then in zip(report["results"][0]["measurements"], kept["results"][0]["measurements"], strict=True):
            self.assertEqual({key: now[key] for key in then}, then)

    def test_the_scenario_passes(self) -> None:
        self.assertEqual(self.run_scenario("scenario.json#right")["verdict"], "passed")

    def test_the_trace_is_drawn_to_its_end(self) -> None:
        self.orrery("draw", "trace.jsonl", "--view", "timeline", "-o", "timeline.svg")
        for text in ("Written for 6dbf2c02", "leader T1", "n2 crashes", "leader T2", "2 s"):
            self.assertIn(text, self.read("timeline.svg"))

    def test_merging_the_report_keeps_its_content(self) -> None:
        self.assert_same_campaign("merge", "report.json")

    def test_resuming_the_finished_journal_gives_the_report(self) -> None:
        self.assert_same_campaign("fuzz", "--resume", ".")

    def test_a_new_campaign_keeps_the_unfinished_one(self) -> None:
        (self.directory / "report.json").unlink()
        self.orrery("fuzz", "scenario.json#wrong", "--seeds", "1..6", "--jobs", "1", "--no-shrink", "--out", ".",
                    statuses=(1,))
        self.assertIn("6dbf2c02", self.read(".earlier/1/journal.jsonl"))

    def test_the_axes_of_a_sweep_keep_their_order(self) -> None:
        result = self.run_scenario("scenario.json#right", "--sweep", "network.loss=0", "--sweep", "calm=1s")
        self.assertEqual(list(result["settings"]), ["recovery", "network.loss"])

    def test_the_failure_replays(self) -> None:
        self.assert_replayed(self.run_scenario(RAFT_FAILURE), "raft.serial_applied_once")

    def test_recheck_finds_the_bug(self) -> None:
        (result,) = self.report_like("recheck.json", "recheck", RAFT_FAILURE, "--jobs", "1", status=1)["results"]
        self.assertEqual(result["verdict"], "present")

    def test_recheck_confirms_the_fix_with_the_scenario_in_the_manifest(self) -> None:
        (self.directory / "scenario.json").unlink()
        # The kept report has waived obligations, because "check" left out the default properties.
        command = ("recheck", RAFT_FAILURE, "--set", "mutants=[]", "--set", 'check+=["!defaults"]', "--seeds", "2",
                   "--jobs", "1")
        (result,) = self.report_like("recheck-fixed.json", *command)["results"]
        self.assertEqual((result["verdict"], result["stages"][-1]["stage"]), ("gone", "original"))

    def test_recheck_finds_the_point_of_a_sweep_over_an_old_key(self) -> None:
        self.directory /= "swept"
        (self.directory / "failure.manifest").unlink()
        ran = self.orrery("recheck", "failure.json", "--set", "mutants=[]", "--seeds", "2", "--jobs", "1", "--json")
        self.assertEqual(json.loads(ran.stdout)["results"][0]["stages"][-1]["stage"], "original")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
