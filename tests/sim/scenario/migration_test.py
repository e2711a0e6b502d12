#!/usr/bin/env python3
"""The old spelling of a key is converted when it is read, wherever a key can be written.

Usage: migration_test.py ORRERY
"""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "layout"))
from unittest_summary import components, run_and_summarise  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
BASE = {"name": "keys", "duration": "3s", "system": {"kind": "raft", "nodes": 3}}
OLD = BASE | {
    "calm": "1s", "luck": "seed", "rare_paths": "seed", "check": [{"claim": "raft", "within": "900ms"}],
    "faults": [{"id": "f", "erring": "n1", "share": 0.5, "stays": True}]}
CURRENT = BASE | {
    "recovery": "1s", "randomness": "seed", "buggify": "seed", "check": [{"property": "raft", "within": "900ms"}],
    "faults": [{"id": "f", "flaky": "n1", "probability": 0.5, "permanent": True}]}


class Migration(unittest.TestCase):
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

    def test_both_spellings_give_the_current_scenario(self):
        self.assertEqual(self.resolved(CURRENT), CURRENT)
        self.assertEqual(self.resolved(OLD), CURRENT)

    def test_an_error_points_into_the_file_as_written(self):
        (self.directory / "s.json").write_text(json.dumps(BASE)[:-1] + ',\n  "calm": "soon"}')
        self.assertIn("s.json:2:12: /calm: ", self.orrery("validate", "s.json", status=2))

    def test_the_default_id_of_a_fault_stays(self):
        faults = [{"flaky": "n1", "for": "1s"}, {"when": "fault erring_n1 started", "pause": "n2", "for": "1s"}]
        self.orrery("validate", self.save(BASE | {"faults": faults}))

    def test_formatting_changes_no_key(self):
        self.orrery("fmt", self.save(OLD))
        self.assertEqual(json.loads((self.directory / "s.json").read_text()), OLD)

    def test_removed_settings_are_dropped(self):
        system = {"kind": "raft-lock", "nodes": 3}
        old = BASE | {"system": system | {"reads": "lease", "sessions_max": 9}, "draw": {"window": "1s"}}
        self.assertEqual(self.resolved(old), BASE | {"system": system, "draw": {}})
        self.assertEqual(self.resolved(BASE, "--set", "system.reads=read_index")["system"]["reads"], "read_index")

    def test_a_chart_may_name_a_swept_path_in_either_spelling(self):
        swept = BASE | {"sweep": {"recovery": ["1s"]}, "draw": {"x": "calm"}}
        self.assertEqual(self.resolved(swept)["draw"], {"x": "recovery"})

    @components
    def test_only_current_keys_are_offered(self):
        self.assertNotIn("calm", self.orrery("validate", self.save(BASE | {"xyzzy": 1}), status=2))
        keys = json.loads(self.orrery("schema"))["definitions"]["scenario"]["properties"]
        self.assertEqual({"calm", "luck", "rare_paths", "recovery"} & set(keys), {"recovery"})

    def test_a_patch_in_one_spelling_overrides_the_other(self):
        expected = self.resolved(OLD | {"calm": "2s", "faults.f.share": 0.25})
        for base, recovery, probability in ((OLD, "recovery", "probability"), (CURRENT, "calm", "share")):
            path = f"faults.f.{probability}"
            for scenario in ({"extends": self.save(base, "base.json"), recovery: "2s", path: 0.25},
                             base | {"variants": {"v": {recovery: "2s", "faults": {"f": {probability: 0.25}}}}},
                             base | {"sweep": {recovery: ["2s"], path: [0.25]}}):
                self.assertEqual(self.resolved(scenario), expected)
            self.assertEqual(self.resolved(base, "--set", f"{recovery}=2s", "--set", f"{path}=0.25"), expected)

    def test_a_swept_path_is_replaced_in_either_spelling(self):
        swept = OLD | {"sweep": {"calm": ["1s", "1500ms"]}}
        expected = CURRENT | {"recovery": "2s"}
        self.assertEqual(self.resolved(swept, "--sweep", "recovery=2s"), expected)
        self.assertEqual(self.resolved(swept, "--set", "recovery=2s"), expected)
        removed = {"extends": self.save(swept, "base.json"), "sweep": {"recovery": None}}
        self.assertEqual(self.resolved(removed), CURRENT)
        both = OLD | {"sweep": {"recovery": ["1s"], "calm": ["2s"]}}
        self.assertIn("two spellings", self.orrery("validate", self.save(both), status=2))

    def test_a_misspelled_key_gets_a_suggestion(self):
        self.assertIn('did you mean "recovery"', self.orrery("validate", self.save(BASE | {"recovry": "1s"}), status=2))

    def test_appended_and_picked_faults(self):
        fault = {"drop": "AppendEntries", "share": 0.1}
        current = [{"drop": "AppendEntries", "probability": 0.1}]
        self.assertEqual(self.resolved(BASE, "--fault", json.dumps(fault))["faults"], current)
        self.assertEqual(self.resolved(BASE | {"faults": [{"pick": [fault]}]})["faults"], current)

    def test_the_names_of_users_stay(self):
        scenario = BASE | {"groups": {"calm": "n1"}, "faults": [{"id": "share", "crash": "calm", "for": "1s"}]}
        self.assertEqual(self.resolved(scenario | {"faults.share.for": "1s"}), scenario)

    def test_an_expectation_applies_by_an_old_path(self):
        impossible = {"if": {"calm": "1s"}, "state": {"count(leader)": 3}}
        self.orrery("run", self.save(CURRENT | {"faults": [], "expect": [impossible]}), status=1)

    def test_both_spellings_in_one_object_are_an_error(self):
        self.assertIn('"recovery" and "calm" are two spellings',
                      self.orrery("validate", self.save(CURRENT | {"calm": "2s"}), status=2))

    def test_describe_and_help_know_the_words_of_the_manual(self):
        for word, text in {"calm": "recovery (key)", "flaky": "flaky (verb)", "faults.stays": "faults.permanent",
                           "fencing token": "lock", "split vote": "election", "virtual node": "ring"}.items():
            self.assertIn(text, self.orrery("describe", word))
        self.assertEqual(self.orrery("help"), self.orrery("--help"))
        self.assertEqual(self.orrery("help", "fuzz"), self.orrery("fuzz", "--help"))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
