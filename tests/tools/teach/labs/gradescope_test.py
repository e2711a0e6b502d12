"""Runs the run_autograder script that instructors upload to Gradescope: students must always get a results.json.

Usage: gradescope_test.py ORRERY    (from the root of the tree)
"""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[3] / name) for name in ("layout", "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = pathlib.Path(sys.argv.pop(1)).resolve()


class Gradescope(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, flags in (("source", ["--for", "lecturers"]), ("submission", [])):
            subprocess.run([ORRERY, "lab", "new", "hashing", *flags, "-o", self.root / name], check=True,
                           capture_output=True)
        (self.root / "results").mkdir()
        self.script = self.root / "source/gradescope/run_autograder"

    def results(self, *wrapper):
        environment = os.environ | {"AUTOGRADER_ROOT": str(self.root), "PATH": f"{ORRERY.parent}:{os.environ['PATH']}"}
        subprocess.run([*wrapper, "bash", self.script], env=environment, check=True, capture_output=True)
        return json.loads((self.root / "results/results.json").read_text())

    @slow
    def test_a_submission_is_graded(self):
        needs.seccomp(ORRERY)
        self.script.write_text(self.script.read_text().replace("\nunconfined=no\n", "\nunconfined=yes\n"))
        self.assertEqual([test["status"] for test in self.results()["tests"]], ["failed"] * 4)

    def test_a_container_that_denies_what_the_grader_needs(self):
        results = self.results(sys.executable, "tests/support/without_seccomp.py")
        self.assertEqual(results["score"], 0)
        self.assertRegex(results["output"], r"was not graded.*\n\n\S")

    def test_the_reason_is_valid_json_whatever_it_contains(self):
        shutil.rmtree(self.root / "submission")
        self.root = pathlib.Path(shutil.copytree(self.root, self.root / 'a "quoted" \\ \N{SNOWMAN}'))
        self.assertRegex(self.results()["output"], r'a "quoted" \\.*submission: expected a directory')


if __name__ == "__main__":
    sys.exit(run_and_summarise())
