"""Runs a script's unittest cases and prints their skips and counts in the form that tools/dev/run_tests.py reads.

The runner names the tiers to run in ORRERY_TIERS. A script that is started by hand runs all of its cases.
"""

import os
import sys
import time
import unittest
from collections.abc import Callable, Iterator, Mapping


def components(test):
    """Marks a quick method, class or function that needs a component besides diagrams, hashing and locking."""
    test.tier = "components"
    return test


def slow(test):
    """Marks a method, class or function with a fixed input that takes seconds. CI runs it for every change."""
    test.tier = "slow"
    return test


def nightly(test):
    """Marks a search or a long scenario. The CI stage `nightly` runs it."""
    test.tier = "nightly"
    return test


def tier_of(test: unittest.TestCase) -> str:
    method = getattr(test, test.id().rpartition(".")[2], None)
    return getattr(method, "tier", getattr(test, "tier", "quick"))


def cases_in(suite: unittest.TestSuite) -> Iterator[unittest.TestCase]:
    for each in suite:
        yield from cases_in(each) if isinstance(each, unittest.TestSuite) else [each]


def cpu_and_wall_seconds() -> tuple[float, float]:
    return sum(os.times()[:4]), time.monotonic()


def case_of(test: unittest.TestCase) -> str:
    """Returns the name of a test; for a subtest, that of the test that contains it."""
    if isinstance(test, unittest.FunctionTestCase):
        return test.shortDescription() or test.id()
    return str(getattr(test, "test_case", test).id()).removeprefix("__main__.")


class Result(unittest.TextTestResult):
    """Counts passes directly: testsRun includes neither a skipped setUpClass() nor, in some versions, other skips."""

    def startTestRun(self) -> None:
        self.passed = 0
        self.costs: list[str] = []
        self.clocks = cpu_and_wall_seconds()

    def stopTest(self, test: unittest.TestCase) -> None:
        """The cost of a class's first case includes setUpClass()."""
        super().stopTest(test)
        before, self.clocks = self.clocks, cpu_and_wall_seconds()
        cpu, wall = (now - then for now, then in zip(self.clocks, before))
        self.costs.append(f"cost: {tier_of(test)} {cpu:.2f} {wall:.2f} {case_of(test)}")

    def addSuccess(self, test: unittest.TestCase) -> None:
        super().addSuccess(test)
        self.passed += 1


def suite_of(checks: Mapping[str, Callable[[], object]]) -> unittest.TestSuite:
    """Turns named functions that use `assert` into test cases."""
    def case(name: str, check: Callable[[], object]) -> unittest.TestCase:
        # unittest reports a failure by the function's __name__, which a functools.partial does not have.
        test = unittest.FunctionTestCase(lambda: check(), description=name)
        test.tier = getattr(check, "tier", "quick")
        return test

    return unittest.TestSuite(case(name, check) for name, check in checks.items())


def run_and_summarise(suite: unittest.TestSuite | None = None) -> int:
    """Runs `suite`, by default the cases of the calling script. Returns 1 if one failed or there was none, else 0."""
    if suite is None:
        suite = unittest.defaultTestLoader.loadTestsFromModule(sys.modules["__main__"])
    tiers = os.environ.pop("ORRERY_TIERS", None)  # scripts that the cases start do not inherit it
    chosen = [test for test in cases_in(suite) if tiers is None or tier_of(test) in tiers.split(",")]
    left_out = suite.countTestCases() - len(chosen)
    result = unittest.TextTestRunner(verbosity=0, resultclass=Result).run(unittest.TestSuite(chosen))
    assert isinstance(result, Result)
    if tiers is not None:
        print(*result.costs, f"left out: {left_out}", sep="\n")
    failed = {case_of(test) for test, _ in result.failures + result.errors + result.expectedFailures}
    failed |= {case_of(test) for test in result.unexpectedSuccesses}
    skipped: dict[str, list[str]] = {}
    for test, missing in result.skipped:
        if case_of(test) not in failed:
            skipped.setdefault(case_of(test), []).append(" ".join(missing.split()) or "something unnamed")
    for name, needs in skipped.items():
        print(f"skipped: {name}: needs {'; '.join(dict.fromkeys(needs))}")
    print(f"{result.passed} passed, {len(failed)} failed, {len(skipped)} skipped")
    return 0 if not failed and (result.passed or skipped or left_out) else 1
