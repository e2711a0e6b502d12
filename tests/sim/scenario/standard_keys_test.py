#!/usr/bin/env python3
"""A standard key means what the released one does, wherever a key can be written.

Usage: standard_keys_test.py ORRERY
"""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "layout"))
from unittest_summary import run_and_summarise  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
BASE = {"name": "keys", "duration": "3s", "system": {"kind": "raft", "nodes": 3}}
RELEASED = BASE | {
    "calm": "1s", "luck": "seed", "rare_paths": "seed", "check": [{"claim": "raft", "within": "900ms"}],
    "faults": [{"id": "f", "erring": "n1", "share": 0.5, "stays": True}]}
STANDARD = BASE | {
    "recovery": "1s", "randomness": "seed", "buggify": "seed", "check": [{"property": "raft", "within": "900ms"}],
    "faults": [{"id": "f", "flaky": "n1", "probability": 0.5, "permanent": True}]}


class StandardKeys(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def orrery(self, *arguments, status=0):
        done = subprocess.run([ORRERY, *arguments], cwd=self.directory, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stderr if status == 2 else done.stdout

    def save(self, scenario, name="s.json"):
        (self.directory / name).write_text(json.dumps(scenario))
        return name

    def resolved(self, scenario, *options):
        return json.loads(self.orrery("validate", "--resolve", self.save(scenario), *options))

    def test_both_spellings_give_the_released_scenario(self):
        self.assertEqual(self.resolved(STANDARD), RELEASED)
        self.assertEqual(self.resolved(RELEASED), RELEASED)

    def test_a_patch_in_one_spelling_overrides_the_other(self):
        expected = self.resolved(RELEASED | {"calm": "2s", "faults.f.share": 0.25})
        for base, recovery, probability in ((RELEASED, "recovery", "probability"), (STANDARD, "calm", "share")):
            path = f"faults.f.{probability}"
            for scenario in ({"extends": self.save(base, "base.json"), recovery: "2s", path: 0.25},
                             base | {"variants": {"v": {recovery: "2s", "faults": {"f": {probability: 0.25}}}}},
                             base | {"sweep": {recovery: ["2s"], path: [0.25]}}):
                self.assertEqual(self.resolved(scenario), expected)
            self.assertEqual(self.resolved(base, "--set", f"{recovery}=2s", "--set", f"{path}=0.25"), expected)

    def test_a_swept_path_is_replaced_in_either_spelling(self):
        swept = RELEASED | {"sweep": {"calm": ["1s", "1500ms"]}}
        expected = RELEASED | {"calm": "2s"}
        self.assertEqual(self.resolved(swept, "--sweep", "recovery=2s"), expected)
        self.assertEqual(self.resolved(swept, "--set", "recovery=2s"), expected)
        removed = {"extends": self.save(swept, "base.json"), "sweep": {"recovery": None}}
        self.assertEqual(self.resolved(removed), RELEASED)
        both = RELEASED | {"sweep": {"recovery": ["1s"], "calm": ["2s"]}}
        self.assertIn("two spellings", self.orrery("validate", self.save(both), status=2))

    def test_a_misspelled_standard_key_gets_a_suggestion(self):
        self.assertIn('did you mean "recovery"', self.orrery("validate", self.save(BASE | {"recovry": "1s"}), status=2))

    def test_appended_and_picked_faults(self):
        fault = {"drop": "AppendEntries", "probability": 0.1}
        released = [{"drop": "AppendEntries", "share": 0.1}]
        self.assertEqual(self.resolved(BASE, "--fault", json.dumps(fault))["faults"], released)
        self.assertEqual(self.resolved(BASE | {"faults": [{"pick": [fault]}]})["faults"], released)

    def test_the_names_of_users_stay(self):
        scenario = BASE | {"groups": {"recovery": "n1"}, "faults": [{"id": "flaky", "crash": "recovery", "for": "1s"}]}
        self.assertEqual(self.resolved(scenario | {"faults.flaky.for": "1s"}), scenario)

    def test_an_expectation_applies_by_a_standard_path(self):
        impossible = {"if": {"recovery": "1s"}, "state": {"count(leader)": 3}}
        self.orrery("run", self.save(RELEASED | {"faults": [], "expect": [impossible]}), status=1)

    def test_both_spellings_in_one_object_are_an_error(self):
        self.assertIn('"recovery" and "calm" are two spellings',
                      self.orrery("validate", self.save(STANDARD | {"calm": "2s"}), status=2))

    def test_describe_and_help_know_the_words_of_the_manual(self):
        for word, text in {"recovery": "calm (key)", "flaky": "erring (verb)", "faults.permanent": "faults.stays",
                           "fencing token": "lock", "split vote": "election", "virtual node": "ring"}.items():
            self.assertIn(text, self.orrery("describe", word))
        self.assertEqual(self.orrery("help"), self.orrery("--help"))
        self.assertEqual(self.orrery("help", "fuzz"), self.orrery("fuzz", "--help"))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
