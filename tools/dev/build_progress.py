"""Estimates how long a Ninja build still takes.

Ninja counts steps, but one takes a hundred times as long as another. So each is weighed by the size of its sources, and
the weights are scaled by how long the finished steps took on this machine.
"""

import json
import pathlib
import re
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

STATUS = "step: "  # NINJA_STATUS. The last word of a step's description is its output.
# Estimated CPU seconds: for a unit's headers, for each byte of its sources, and for other kinds of steps.
UNIT_SECONDS, BYTE_SECONDS, WASM_LINK_SECONDS, OTHER_SECONDS = 5.0, 1.4e-4, 60.0, 0.3
# The first steps are a poor measure of the machine's speed, so assume that this many seconds ran as estimated.
PRIOR_SECONDS = 30.0


def steps_in(output: str) -> list[str]:
    return re.findall(rf"^{STATUS}(?:.* )?(\S+)$", output, re.MULTILINE)


def sources_of(unit: pathlib.Path) -> list[pathlib.Path]:
    """Returns the file, and the source files that it includes."""
    included = re.findall(r'^#include ?[<"](.+\.cpp)[>"]', unit.read_text(errors="replace"), re.MULTILINE)
    return [file for file in [unit, *(unit.parent / each for each in included)] if file.is_file()]


def expected_seconds(step: str, source: pathlib.Path) -> float:
    if source.suffix != ".cpp" or not source.is_file():
        return WASM_LINK_SECONDS if step.endswith(".js") else OTHER_SECONDS
    size: int = sum(file.stat().st_size for file in sources_of(source))
    return UNIT_SECONDS + BYTE_SECONDS * size


def seconds_left(expected: Mapping[str, float], taken: Mapping[str, float], elapsed: float, jobs: int) -> float:
    """`taken` has the durations of the finished steps."""
    slowness = (sum(taken.values()) + PRIOR_SECONDS) / (sum(expected[step] for step in taken) + PRIOR_SECONDS)
    ahead = [seconds * slowness for step, seconds in expected.items() if step not in taken]
    by_total_work = (sum(taken.values()) + sum(ahead)) / jobs - elapsed
    by_longest_step = max(ahead, default=0.0) - elapsed
    return max(by_total_work, by_longest_step, sum(ahead) / jobs / 4)


@dataclass(frozen=True)
class Progress:
    directory: pathlib.Path
    expected: Mapping[str, float]  # seconds for each step
    jobs: int

    @staticmethod
    def of_build(directory: pathlib.Path, targets: Sequence[str], jobs: int) -> "Progress":
        def ask(*arguments: str) -> str:
            return subprocess.run(["ninja", *arguments], cwd=directory, capture_output=True, text=True,
                                  errors="replace", check=False).stdout

        sources = {entry["output"]: entry["file"] for entry in json.loads(ask("-t", "compdb") or "[]")}
        expected = {step: expected_seconds(step, directory / sources.get(step, ""))
                    for step in steps_in(ask("-n", *targets))}
        return Progress(directory, expected, jobs or len(expected) or 1)  # for Ninja, 0 jobs means no limit

    def describe(self, output: str, elapsed: float) -> str:
        """`output` is what Ninja has printed so far."""
        log = self.directory / ".ninja_log"
        rows = re.findall(r"^(\d+)\t(\d+)\t\d+\t(.+)\t", log.read_text() if log.is_file() else "", re.MULTILINE)
        durations = {step: (int(end) - int(start)) / 1000 for start, end, step in rows}
        taken = {step: durations.get(step, 0.0) for step in steps_in(output) if step in self.expected}
        left = seconds_left(self.expected, taken, elapsed, self.jobs)
        in_words = f"about {round(left / 60)} min" if left >= 60 else "less than a minute"
        return f"{len(taken)} of {len(self.expected)} steps done, {in_words} left"
