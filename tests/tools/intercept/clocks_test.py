"""The uptime of a node, and loops that watch its clock.

Usage: clocks_test.py ORRERY
"""

import pathlib
import sys
import time

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

UPTIME = {"nodes": {"n1": "echo up $(cut -d . -f 1 /proc/uptime) s; sleep 99"}}

TIME_SLICE = """import time
end, rounds = time.monotonic() + 0.1, 0
while time.monotonic() < end:
    rounds += 1
print("rounds", rounds, "late by", round(1000 * (time.monotonic() - end)))
time.sleep(99)
"""


def python(script: str) -> dict:
    return {"nodes": {"n1": f"exec {sys.executable} -S main.py"}, "files": {"main.py": script}}


class Clocks(ScenarioRuns):
    def printed(self) -> list[list[str]]:
        lines = (self.directory / "s.log").read_text().splitlines()
        return [line.split("| ")[1].split() for line in lines if "| " in line]

    def test_the_uptime_is_long_at_first_and_short_after_a_power_failure(self) -> None:
        faults = [{"at": "1s", "crash": "n1", "lose": "nothing", "for": "1s"}, {"at": "3s", "crash": "n1", "for": "1s"}]
        self.passes(UPTIME, faults=faults, check=["programs", "!evidence.checks"])
        self.assertEqual([int(words[1]) for words in self.printed()], [100_000, 100_002, 30])

    def test_a_loop_that_watches_the_clock_ends_after_few_rounds(self) -> None:
        self.passes(python(TIME_SLICE))
        (words,) = self.printed()
        self.assertLess(int(words[1]), 15_000)
        self.assertLessEqual(int(words[-1]), 4)

    def test_the_time_limit_of_a_run_includes_its_nodes(self) -> None:
        # The simulator's own process takes ten times the limit to notice a node that computes.
        self.write(python("import os\nwhile True:\n    sum(range(10**6))\n    os.getppid()"))
        begun = time.monotonic()
        self.assertIn("took longer than 1 s", self.call("run", "s.json", "--run-time", "1s", status=1))
        self.assertLess(time.monotonic() - begun, 10)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
