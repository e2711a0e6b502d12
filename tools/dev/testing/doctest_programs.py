"""Lists and runs the cases of a doctest program, through the event file of tests/support/results.hpp.

The cases of one source file share a process. If it crashes or hangs, the running case fails and a new process
continues with the next one. The time limit applies to each case.
"""

import dataclasses
import mmap
import os
import re
import tempfile
from collections.abc import Sequence
from typing import NamedTuple

from testing import process
from testing.results import Cost, Result, Skip
from testing.selection import TIERS, tier_of

RESULTS_OPTION = "--orrery-results="


class Event(NamedTuple):
    kind: str
    file: str  # as the compiler was given it
    case: str
    suite: str
    cpu_seconds: str  # since the case started
    wall_seconds: str
    detail: str


class ListingError(Exception):
    """The program could not list its cases."""


def is_doctest_program(path: str) -> bool:
    """Whether `path` is an executable that was linked with tests/main.cpp."""
    try:
        with open(path, "rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as content:
            return content[:4] == b"\x7fELF" and content.find(b"orrery-results") >= 0
    except (OSError, ValueError):
        return False


def run_with(command: process.Command, options: Sequence[str]) -> tuple[process.Exit, list[Event]]:
    with tempfile.NamedTemporaryFile(prefix="orrery-results-") as file:
        arguments = [*command.arguments, "--no-colors", "--order-by=file", *options, RESULTS_OPTION + file.name]
        ended = process.run(dataclasses.replace(command, arguments=arguments),
                            progress=lambda: os.fstat(file.fileno()).st_size)
        rows = [line.split("\t") for line in file.read().decode(errors="replace").split("\n")]
    return ended, [Event(*row) for row in rows if len(row) == len(Event._fields)]


def tiers_by_file(command: process.Command) -> dict[str, list[str]]:
    """Returns the tier of every case, for each source file."""
    ended, events = run_with(command, ["--list-test-cases"])
    if ended.status != 0 or not events:
        raise ListingError(f"listed {len(events)} cases and {ended.describe()}\n{ended.output}".rstrip())
    cases: dict[str, list[str]] = {}
    for event in events:
        cases.setdefault(event.file, []).append(tier_of([event.suite]))
    return cases


def count_cases(result: Result, source: str, ended: process.Exit, events: Sequence[Event]) -> int:
    """Adds the events of one process to `result`. Returns how many cases it started."""
    for event in events:
        test = f"{source}: {event.case}"
        if event.kind != "started":
            result.costs.append(Cost(test, tier_of([event.suite]), float(event.cpu_seconds), float(event.wall_seconds)))
        if event.kind == "passed":
            result.passed += 1
        elif event.kind == "skipped":
            result.skips.append(Skip(test, event.detail))
        elif event.kind == "failed":
            # doctest's signal handler reports the case before the process dies.
            detail = ended.describe() if event is events[-1] and ended.status < 0 else event.detail
            result.fail(f"{test}: {detail}" if detail else test)
    if events and events[-1].kind == "started":
        result.fail(f"{source}: {events[-1].case}: {ended.describe()} during this case")
    elif (ended.status != 0 or ended.timed_out) and all(event.kind != "failed" for event in events):
        result.fail(f"{source}: {ended.describe()} outside its cases")  # such as a leak report
    return sum(event.kind == "started" for event in events)


def filter_of(tiers: Sequence[str]) -> list[str]:
    """Returns doctest's options for these tiers. Quick cases have no suite."""
    if "quick" not in tiers:
        return ["--test-suite=" + ",".join(tiers)]
    others = [tier for tier in TIERS if tier not in tiers]
    return ["--test-suite-exclude=" + ",".join(others)] if others else []


def run(command: process.Command, source: str, file: str, listed: Sequence[str], tiers: Sequence[str],
        unmarked: str = "quick") -> Result:
    """Runs the cases of `file` in `tiers`. `file` and `listed` come from tiers_by_file(); reports name `source`.

    The costs of cases without a mark are reported for the tier `unmarked`.
    """
    cases = [tier for tier in listed if tier in tiers]
    result, done = Result(cases_left_out=len(listed) - len(cases)), 0
    only_this_file = ["--case-sensitive", "--source-file=" + re.sub(r"[,\\]", r"\\\g<0>", file)]
    while done < len(cases):
        ended, events = run_with(command, [*only_this_file, *filter_of(tiers), f"--first={done + 1}"])
        result.output += ended.output
        result.cpu_seconds += ended.cpu_seconds
        started = count_cases(result, source, ended, events)
        done += started
        if done < len(cases) and (started == 0 or process.cancelled.is_set()):
            result.fail(f"{source}: {len(cases) - done} cases did not run", len(cases) - done)
            break
    result.set_tier_of_unmarked(unmarked)
    return result
