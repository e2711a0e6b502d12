"""fuzz.sbatch refuses a second campaign in the same output directory, but can redo tasks of the first.

Usage: second_campaign_test.py ORRERY

Slurm is not needed: the test sets Slurm's variables itself.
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
ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support")]
import small_checkout  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

ORRERY = pathlib.Path(sys.argv[1]).resolve()
FIRST = ["scenarios/echo/chaos.json", "--seeds", "1..6"]


class SecondCampaignTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.checkout = pathlib.Path(directory.name)
        self.out = self.checkout / "fuzz-out"
        small_checkout.create(self.checkout, ORRERY)
        self.assertEqual([status for status, _ in self.array([1, 2, 3], FIRST)], [0, 0, 0])

    def start(self, script, arguments=(), **variables):
        return subprocess.Popen(["bash", ROOT / "tools/cluster" / script, *arguments], cwd=self.checkout, text=True,
                                env={"PATH": os.environ["PATH"], **variables},
                                stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)

    def start_array(self, tasks, arguments, **variables):
        return [self.start("fuzz.sbatch", arguments, SLURM_ARRAY_TASK_ID=str(task),
                           SLURM_ARRAY_TASK_COUNT=str(len(tasks)), **variables) for task in tasks]

    def finish(self, processes):
        """Returns the exit status and the standard error of each."""
        errors = [process.communicate()[1] for process in processes]
        return [(process.returncode, error) for process, error in zip(processes, errors)]

    def array(self, tasks, arguments, **variables):
        return self.finish(self.start_array(tasks, arguments, **variables))

    def contents(self):
        return {path: path.is_file() and path.read_bytes() for path in self.out.rglob("*")}

    def assert_refused(self, reason, tasks, arguments, **variables):
        before = self.contents()
        for status, error in self.array(tasks, arguments, **variables):
            self.assertEqual(status, 2, error)
            self.assertIn(reason, error)
            self.assertIn("Set OUT to a new directory", error)
        self.assertEqual(self.contents(), before)

    def assert_merges_all_seeds(self):
        [(status, error)] = self.finish([self.start("merge.sbatch")])
        self.assertEqual(status, 0, error)
        self.assertEqual(json.loads((self.out / "report.json").read_text())["seeds_run"], 6)

    def test_other_seeds_are_refused(self):
        # Two tasks used to run as shards 1/3 and 2/3, and so covered 4 of the 6 seeds.
        for tasks in ([1, 2], [1, 2, 3], [7]):
            self.assert_refused("another campaign", tasks, [FIRST[0], "--seeds", "7..12"])
        self.assertIn("1..6", (self.out / "campaign.txt").read_text())

    def test_a_changed_scenario_is_refused(self):
        self.assert_refused("another campaign", [1, 2], [*FIRST, "--set", "duration=1s"])
        small_checkout.write_swarm(self.checkout, "echo/chaos.json", duration="1s")
        self.assert_refused("another campaign", [1, 2], FIRST)

    def test_another_version_of_the_program_is_refused(self):
        small_checkout.write_script(self.checkout / "newer", "echo orrery 99.0")
        self.assert_refused("another campaign", [1, 2], FIRST, ORRERY="./newer")

    def test_another_array_is_refused(self):
        self.assert_refused("has 3 shards, but this array has 4 tasks", [1, 2, 3, 4], FIRST)
        self.assert_refused("another array", [11, 12], FIRST)

    def test_tasks_can_be_redone(self):
        for tasks, options in (([2], []), ([1, 3], ["--no-shrink", "--shrink-time", "5s"]), ([1, 2, 3], [])):
            for task in tasks:
                shutil.rmtree(self.out / f"shard-{task}")
            for status, error in self.array(tasks, FIRST + options):
                self.assertEqual(status, 0, error)
                self.assertEqual("redoing shard" in error, len(tasks) < 3)
            self.assert_merges_all_seeds()

    def test_exactly_one_of_two_simultaneous_campaigns_runs(self):
        shutil.rmtree(self.out)
        arrays = [self.start_array([1, 2, 3], FIRST), self.start_array([1, 2], [FIRST[0], "--seeds", "7..12"])]
        self.assertEqual(sorted([*{status for status, _ in self.finish(each)}] for each in arrays), [[0], [2]])
        self.assert_merges_all_seeds()


if __name__ == "__main__":
    sys.exit(run_and_summarise())
