"""A property that was violated, or that could not be checked, must not look as if it had passed.

Usage: hidden_failures_test.py ORRERY    (from the repository root)
"""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402


def report_of(*arguments, scenario=None):
    return json.loads(subprocess.run([sys.argv[1], *arguments, "--json"], input=json.dumps(scenario),
                                     capture_output=True, text=True, check=False).stdout)


class HiddenFailures(unittest.TestCase):
    def test_a_fault_that_keeps_liveness_from_being_checked_is_named(self):
        for trigger in ({"chance": 1, "when": "n1.term > 1000"}, {"times": 2, "when": "n1.term > 0"}):
            for recovery in ({}, {"recovery": "8s"}):
                with self.subTest(trigger=trigger, recovery=recovery):
                    result = report_of("run", "-", scenario={
                        "name": "pending", "duration": "9s", "check": ["raft"], **recovery,
                        "system": {"kind": "raft", "nodes": 3, "pre_vote": False},
                        "faults": [{"id": "late", "pause": "n2", "for": "1ms", **trigger}]})["results"][0]
                    self.assertEqual('"late" could still start' in " ".join(result.get("warnings", [])), not recovery)

    def test_a_run_in_which_pct_reordered_nothing_gives_no_probability(self):
        scenario = json.dumps({"name": "idle", "duration": "1s", "system": {"kind": "raft", "nodes": 3}})
        report = subprocess.check_output([sys.argv[1], "run", "-", "--strategy", "pct"], input=scenario, text=True)
        self.assertIn("reordered no events", report)

    def test_a_pin_without_effect_is_named(self):
        for pin, unused in (("election_timeout#1", False), ("election_timout", True), ("election_timeout#999", True)):
            with self.subTest(pin):
                result = report_of("run", "-", scenario={
                    "name": "pinned", "duration": "1s", "system": {"kind": "raft", "nodes": 3},
                    "faults": [{"pin": "n2." + pin, "to": "150ms"}]})["results"][0]
                self.assertEqual('a pin of "n2.' in " ".join(result.get("warnings", [])), unused)

    def test_a_fault_that_the_budget_always_skips_is_named(self):
        file = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "s.json")
        for nodes in (2, 3):
            with self.subTest(nodes):
                file.write_text(json.dumps({
                    "name": "skipped", "duration": "1s", "system": {"kind": "raft", "nodes": nodes},
                    "faults": [{"id": "power", "every": "100ms", "times": 3, "crash": "1 of servers", "for": "50ms"}]}))
                report = subprocess.run(
                    [sys.argv[1], "fuzz", file, "--seeds", "1..2", "--out", file.parent / str(nodes)],
                    capture_output=True, text=True, check=False).stdout
                self.assertEqual('"power" never fired' in report, nodes == 2)
                junit = ElementTree.parse(file.parent / str(nodes) / "junit.xml")
                self.assertEqual(junit.find(".//testcase[@name='fault power']/skipped") is not None, nodes == 2)
                report = subprocess.run([sys.argv[1], "run", file], capture_output=True, text=True, check=False).stdout
                self.assertEqual('"power" never fired' in report, nodes == 2)

    @slow
    def test_junit_fails_every_property_of_a_merged_group(self):
        needs.no_sanitizer(sys.argv[1])  # minimizing takes minutes there
        junit = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "junit.xml")
        report = report_of("fuzz", "scenarios/raft/chaos.json", "--mutant", "raft.truncate_on_stale_ae",
                           "--seeds", "1..40", "--out", str(junit.parent))
        violated = {each["name"] for each in report["results"][0]["claims"] if each["violated"]}
        self.assertLess({each["failure"]["claim"] for each in report["groups"]}, violated)
        self.assertEqual({each.get("name") for each in ElementTree.parse(junit).iterfind(".//testcase[failure]")},
                         violated)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
