"""NEEDS, the doctest listener and the runner together, on a program whose cases end in every possible way.

Usage: doctest_runner_test.py RUNNER_FIXTURE
"""

import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tools/dev"), str(ROOT / "tests/support")]
import needs  # noqa: E402
from testing import pins, selection, shards  # noqa: E402
from testing.results import Result  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

FIXTURE = os.path.abspath(sys.argv[1])
SOURCE = "tests/layout/runner_fixture.cpp"


def run_cases(names: str, timeout: int = 120, tiers: str = "all", directory: str = "", **environment: str) -> Result:
    test = {"name": "fixture", "cmd": [FIXTURE, f"--test-case={names}"], "timeout": timeout, "env": environment,
            "workdir": directory}
    [shard] = shards.shards_of(os.getcwd(), test, selection.parse_tiers(tiers))
    return shard.run()


def run_directly(name: str, *launcher: str) -> tuple[int, str]:
    """Returns the exit status and the last line."""
    done = subprocess.run([*launcher, FIXTURE, f"--test-case={name}"], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout.splitlines()[-1]


class Cases(unittest.TestCase):
    def test_a_skip_names_what_is_missing_and_is_not_a_pass(self) -> None:
        result = run_cases("passes,lacks*")
        self.assertEqual(result.summary(), "1 passed, 0 failed, 2 skipped")
        self.assertEqual([(skip.test, skip.missing) for skip in result.skips], [
            (f"{SOURCE}: lacks a program", "the program no-such-program"),
            (f"{SOURCE}: lacks two things after a check",
             "version 0.15 of libx-dev, not 0.150.0; a build with liby-dev")])

    def test_each_failure_is_blamed_on_its_case_and_the_others_still_run(self) -> None:
        result = run_cases("fails*,asserts*,aborts,exits*,passes*")
        self.assertEqual(result.summary(), "2 passed, 4 failed, 0 skipped")
        self.assertEqual([failure.split(": ")[1] for failure in result.failures],
                         ["fails and then skips", "asserts nothing", "aborts", "exits with 0"])

    @slow
    def test_a_hang_fails_one_case(self) -> None:
        result = run_cases("hangs,passes although*", timeout=3, FIXTURE_HANGS="1")
        self.assertEqual(result.failures, [f"{SOURCE}: hangs: ran out of time during this case"])
        self.assertEqual(result.passed, 1)

    def test_a_program_without_cases_fails(self) -> None:
        self.assertEqual(run_cases("no such case").failed, 1)

    def test_the_program_reports_the_same_without_the_runner(self) -> None:
        self.assertEqual(run_directly("lacks a program"), (0, "0 passed, 0 failed, 1 skipped"))
        self.assertEqual(run_directly("asserts nothing"), (1, "0 passed, 1 failed, 0 skipped"))


class Tiers(unittest.TestCase):
    def test_each_case_runs_in_its_tier_or_is_counted_as_left_out(self) -> None:
        for tiers, passed, failed in (("quick", 1, 0), ("slow", 1, 1), ("nightly", 1, 0), ("quick,slow", 2, 1),
                                      ("slow,nightly", 2, 1), ("components", 1, 0), ("all", 4, 1)):
            result = run_cases("tiered*", tiers=tiers)
            self.assertEqual((result.passed, result.failed, result.cases_left_out),
                             (passed, failed, 5 - passed - failed), tiers)
            self.assertEqual({cost.tier for cost in result.costs}, set(selection.parse_tiers(tiers)))


class Pins(unittest.TestCase):
    def search(self, pinned: str, case: str = "searches for*"):
        """Returns the number of passed cases, the seeds that were tried, and the new pins."""
        with tempfile.TemporaryDirectory() as directory:
            file = pathlib.Path(directory, pins.FILE.relative_to(ROOT))
            file.parent.mkdir(parents=True)
            file.write_text(f"{pins.HEADING}multiple of something else = 5\n{pinned}\n")
            result = run_cases(case, directory=directory)
        return result.passed, "".join(re.findall(r"tried (\d)", result.output)), pins.printed_in(result.output)

    def test_a_pin_that_still_works_is_the_only_seed_tried(self) -> None:
        self.assertEqual(self.search("multiple = 6"), (1, "6", {}))

    def test_a_stale_or_missing_pin_leads_to_a_search(self) -> None:
        self.assertEqual(self.search("multiple = 2"), (1, "213", {"multiple": 3}))
        self.assertEqual(self.search(""), (1, "123", {"multiple": 3}))

    def test_a_pin_beyond_the_limit_of_the_search_does_not_make_a_test_pass(self) -> None:
        self.assertEqual(self.search("multiple = 9", "searches in vain"), (0, "", {}))


class Probes(unittest.TestCase):
    def test_seccomp_is_found_unless_it_is_denied(self) -> None:
        needs.seccomp(FIXTURE)
        self.assertEqual(run_directly("needs seccomp"), (0, "1 passed, 0 failed, 0 skipped"))
        denied = run_directly("needs seccomp", sys.executable, str(ROOT / "tests/support/without_seccomp.py"))
        self.assertEqual(denied, (0, "0 passed, 0 failed, 1 skipped"))

    def test_cpp_finds_mounts_where_python_does(self) -> None:
        needs.mounts(FIXTURE)
        self.assertEqual(run_directly("needs mounts"), (0, "1 passed, 0 failed, 0 skipped"))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
