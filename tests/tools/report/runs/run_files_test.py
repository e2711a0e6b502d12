"""The trace, history, log and diagram of `orrery run` all describe the run that was checked.

Usage: run_files_test.py ORRERY
"""

import json
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import components, run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
PASSED, FAILED, BAD_INPUT, NONDETERMINISM = 0, 1, 2, 3


class RunFilesTest(unittest.TestCase):
    def setUp(self):
        needs.seccomp(ORRERY)
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.log = self.directory / "run.log"

    def write_scenario(self, command, duration="1s", **system):
        scenario = {"orrery": 1, "name": "test", "duration": duration, "check": ["!defaults", "programs.runs_on"],
                    "system": {"kind": "programs", "nodes": {"n1": command}, **system}}
        (self.directory / "test.json").write_text(json.dumps(scenario))

    def write_coin(self):
        """A program that exits or stays, depending on the processor's random number generator."""
        needs.that("rdrand" in pathlib.Path("/proc/cpuinfo").read_text(), "a processor with RDRAND")
        needs.program("cc")
        subprocess.run(["cc", "-o", self.directory / "coin", TESTS / "data/programs/coin.c"], check=True)
        self.write_scenario("{cwd}/coin")

    def run_scenario(self, *options):
        return subprocess.run([ORRERY, "run", "test.json", *options], cwd=self.directory, capture_output=True,
                              text=True, check=False)

    @slow
    def test_the_log_and_the_trace_of_a_random_program_agree_with_the_verdict(self):
        self.write_coin()
        statuses = set()
        for _ in range(30):
            done = self.run_scenario("--log", self.log, "--trace", "run.jsonl", "--json")
            statuses.add(done.returncode)
            said = {PASSED: "heads", FAILED: "tails"}[done.returncode]
            trace = (self.directory / "run.jsonl").read_text()
            self.assertIn(said, self.log.read_text())
            self.assertIn(said, trace)
            self.assertIn(json.loads(done.stdout)["results"][0]["digest"], trace.splitlines()[-1])
        self.assertEqual(statuses, {PASSED, FAILED})

    @slow
    def test_a_repeated_run_of_a_random_program_names_the_first_difference(self):
        self.write_coin()
        for command in (["run", "test.json", "--verify-determinism"], ["why", "test.json", "--no-shrink"],
                        ["shrink", "test.json", "-o", "small.json"]):
            with self.subTest(command[0]):
                tries = (subprocess.run([ORRERY, *command], cwd=self.directory, capture_output=True, text=True,
                                        check=False) for _ in range(80))
                done = next(each for each in tries if each.returncode == NONDETERMINISM)
                self.assertRegex(done.stderr, r"two runs differ.*\nfirst difference: .* of n1 in event \d+")

    @components
    def test_the_log_grows_while_the_run_goes_on(self):
        self.write_scenario("echo started; while sleep 1; do :; done", duration="1000h")
        with subprocess.Popen([ORRERY, "run", "test.json", "--log", self.log, "--trace", "run.jsonl"],
                              cwd=self.directory, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                              preexec_fn=lambda: signal.signal(signal.SIGTERM, signal.SIG_DFL)) as run:
            self.addCleanup(run.kill)
            while run.poll() is None and not (self.log.exists() and "started" in self.log.read_text()):
                time.sleep(0.01)
            self.assertIsNone(run.poll())
            run.terminate()
        self.assertEqual(sorted(path.name for path in self.directory.iterdir()), ["run.log", "test.json"])

    def test_bad_input_leaves_an_earlier_log_alone(self):
        self.write_scenario("sleep 5", leader="(")
        earlier = "   0.000000 n1       | earlier\n"
        self.log.write_text(earlier)
        self.assertEqual(self.run_scenario("--log", self.log).returncode, BAD_INPUT)
        self.assertEqual(self.log.read_text(), earlier)

    @components
    def test_a_pattern_matches_late_in_a_long_line(self):
        self.write_scenario("printf '%5000s became leader at term 7\\n' x; sleep 5", leader=r"leader at term (\d+)")
        self.assertIn("n1 is leader", self.run_scenario().stdout)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
