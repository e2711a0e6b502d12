"""tools/dev/swarms selects the right scenarios and never reports a failure or a skip as a pass.

Usage: swarms_test.py ORRERY
"""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[4]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support")]
import small_checkout  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

ORRERY = pathlib.Path(sys.argv[1]).resolve()


class SwarmsTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.checkout = pathlib.Path(directory.name)
        small_checkout.create(self.checkout, ORRERY)

    def swarms(self, status, *arguments, ci=""):
        """Returns the lines of the output."""
        done = subprocess.run([self.checkout / "tools/dev/swarms", "--jobs", "1", *arguments], text=True, check=False,
                              env={**os.environ, "CI": ci}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout.splitlines()

    def report(self):
        return json.loads((self.checkout / "build-swarms/echo-chaos/report.json").read_text())

    def test_lists_the_shipped_swarms_but_not_those_of_real_servers(self):
        listed = subprocess.check_output([ROOT / "tools/dev/swarms", "--list"], text=True).split()
        self.assertIn("scenarios/raft/chaos.json", listed)
        self.assertIn("scenarios/locking/redlock-chaos.json", listed)
        for path in listed:
            self.assertNotIn('"kind": "programs"', (ROOT / path).read_text(), path)

    def test_each_run_has_new_seeds_and_prints_how_to_repeat_it(self):
        first = self.swarms(0, "--seeds", "3")
        self.assertEqual(first[-1], "3 passed, 0 failed, 0 skipped")
        digest = self.report()["results"][0]["digest"]
        self.assertEqual(self.report()["seeds_run"], 3)
        self.assertNotEqual(self.swarms(0, "--seeds", "3")[0], first[0])
        self.swarms(0, *first[0].split("tools/dev/swarms")[1].split())
        self.assertEqual(self.report()["results"][0]["digest"], digest)

    def test_a_failure_is_kept_and_the_other_swarms_still_run(self):
        small_checkout.write_swarm(self.checkout, "echo/chaos.json", mutants=[small_checkout.SEEDED_BUG])
        self.assertEqual(self.swarms(1, "--seeds", "1..2")[-1], "2 passed, 1 failed, 0 skipped")
        self.assertTrue((self.checkout / "build-swarms/echo-chaos" / self.report()["groups"][0]["file"]).is_file())

    def test_an_undecided_swarm_fails_and_its_doubt_is_printed(self):
        small_checkout.write_swarm(self.checkout, "echo/chaos.json", faults=[])
        lines = self.swarms(1, "--only", "echo", "--seeds", "1..2")
        self.assertIn("2 runs, undecided", lines[1])
        self.assertIn("evidence.faults", lines[2])

    def test_an_invalid_swarm_fails(self):
        small_checkout.write_swarm(self.checkout, "guests/canonical-raft.json", duration="soon")
        self.assertEqual(self.swarms(1, "--seeds", "1..2")[-1], "2 passed, 1 failed, 0 skipped")

    def test_a_bug_in_a_third_party_library_is_reported_but_passes(self):
        small_checkout.write_swarm(self.checkout, "guests/canonical-raft.json", mutants=[small_checkout.SEEDED_BUG])
        self.assertIn("2 show bugs of the library", self.swarms(0, "--seeds", "1..2")[-2])

    def test_an_expected_violation_must_occur_in_some_shard(self):
        for mutants, status in (([small_checkout.SEEDED_BUG], 0), ([], 1)):
            small_checkout.write_swarm(self.checkout, "echo/chaos.json", mutants=mutants,
                                       expect={"violates": "echo.remembers"})
            self.swarms(status, "--only", "echo", "--seeds", "1..4")
            for shard in ("1/2", "2/2"):
                self.swarms(0, "--only", "echo", "--seeds", "1..4", "--shard", shard)
            self.swarms(status, "--only", "echo", "--merge")
            self.assertEqual(self.report()["seeds_run"], 4)

    def test_merging_fails_if_a_shard_is_missing(self):
        self.assertEqual(self.swarms(1, "--merge")[-1], "0 passed, 3 failed, 0 skipped")
        self.swarms(0, "--seeds", "1..4", "--shard", "1/2")
        self.assertEqual(self.swarms(1, "--merge")[-1], "0 passed, 3 failed, 0 skipped")

    def test_a_missing_library_is_a_skip_but_fails_in_ci(self):
        program = self.checkout / "orrery-without-libraft"
        message = "the system canonical-raft is available only if libraft-dev is installed at build time"
        small_checkout.write_script(program, f'case "$2" in */guests/*) echo "{message}" >&2; exit 2 ;; esac\n'
                                             f'exec "{ORRERY}" "$@"')
        lines = self.swarms(0, program, "--seeds", "1..2")
        self.assertIn("libraft-dev", lines[-2])
        self.assertEqual(lines[-1], "1 passed, 0 failed, 2 skipped")
        self.assertEqual(self.swarms(1, program, "--seeds", "1..2", ci="true")[-1], "1 passed, 2 failed, 0 skipped")

    def test_bad_arguments_are_refused(self):
        for arguments in (["--seeds", "0"], ["--seeds", "5..1"], ["--shard", "1/2"], ["--only", "nothing"],
                          ["--seeds", "1..4", "--shard", "3/2"], ["no-such-program"]):
            self.swarms(2, *arguments)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
