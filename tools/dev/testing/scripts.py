"""Runs a test that is not a doctest program, and reads the counts that it prints.

It must print "N passed, M failed" or "N passed, M failed, K skipped", and one line "skipped: NAME: needs WHAT" for
each skip. A script that prints no counts, checks nothing, dies or runs out of time has failed.

A script with cases of several tiers runs those in the variable ORRERY_TIERS, and prints "left out: N". It may print
"cost: TIER CPU_SECONDS WALL_SECONDS NAME" for each case. tests/layout/unittest_summary.py does all of this.
"""

import re
import time

from testing import process
from testing.results import Cost, Result, Skip

SUMMARY = re.compile(r"^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$", re.MULTILINE)
SKIP = re.compile(r"^skipped: (.*?): needs (.+)$", re.MULTILINE)
LEFT_OUT = re.compile(r"^left out: (\d+)$", re.MULTILINE)
COST = re.compile(r"^cost: (\w+) ([\d.]+) ([\d.]+) (.+)\n", re.MULTILINE)


def result_of(source: str, ended: process.Exit) -> Result:
    result = Result(output=COST.sub("", ended.output), cpu_seconds=ended.cpu_seconds)
    result.costs = [Cost(f"{source}: {name}", tier, float(cpu), float(wall))
                    for tier, cpu, wall, name in COST.findall(ended.output)]
    result.cases_left_out = sum(map(int, LEFT_OUT.findall(ended.output)))
    result.skips = [Skip(f"{source}: {name}", missing) for name, missing in SKIP.findall(ended.output)]
    summaries = SUMMARY.findall(ended.output)
    if not summaries:
        result.fail(f"{source}: {ended.describe()} and printed no summary")
        return result
    result.passed, failed, skipped = (int(count or 0) for count in summaries[-1])
    if failed:
        result.fail(f"{source}: {failed} failed", failed)
    if ended.timed_out or ended.status < 0 or (ended.status != 0 and not failed):
        result.fail(f"{source}: {ended.describe()}")
    elif skipped != len(result.skips):
        result.fail(f"{source}: counted {skipped} skipped, but named {len(result.skips)}")
    elif result.passed + failed + skipped + result.cases_left_out == 0:
        result.fail(f"{source}: checked nothing")
    return result


def run(command: process.Command, source: str, tier: str = "quick") -> Result:
    """`tier` is that of the cases that have none of their own."""
    started = time.monotonic()
    result = result_of(source, process.run(command))
    result.set_tier_of_unmarked(tier)
    if not result.costs and not result.cases_left_out:
        result.costs = [Cost(source, tier, result.cpu_seconds, time.monotonic() - started)]
    return result
