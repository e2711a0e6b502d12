"""NEEDS, the doctest listener and the runner together, on a program whose cases end in every possible way.

Usage: doctest_runner_test.py RUNNER_FIXTURE
"""

import os
import pathlib
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tools/dev"), str(ROOT / "tests/support")]
import needs  # noqa: E402
from testing import shards  # noqa: E402
from testing.results import Result  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

FIXTURE = os.path.abspath(sys.argv[1])
SOURCE = "tests/layout/runner_fixture.cpp"


def run_cases(names: str, timeout: int = 120, **environment: str) -> Result:
    test = {"name": "fixture", "cmd": [FIXTURE, f"--test-case={names}"], "timeout": timeout, "env": environment}
    [shard] = shards.shards_of(os.getcwd(), test)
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

    def test_a_hang_fails_one_case(self) -> None:
        result = run_cases("hangs,passes although*", timeout=3, FIXTURE_HANGS="1")
        self.assertEqual(result.failures, [f"{SOURCE}: hangs: ran out of time during this case"])
        self.assertEqual(result.passed, 1)

    def test_a_program_without_cases_fails(self) -> None:
        self.assertEqual(run_cases("no such case").failed, 1)

    def test_the_program_reports_the_same_without_the_runner(self) -> None:
        self.assertEqual(run_directly("lacks a program"), (0, "0 passed, 0 failed, 1 skipped"))
        self.assertEqual(run_directly("asserts nothing"), (1, "0 passed, 1 failed, 0 skipped"))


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
