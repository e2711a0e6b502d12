"""Runs a test that is not a doctest program, and reads the counts that it prints.

It must print "N passed, M failed" or "N passed, M failed, K skipped", and one line "skipped: NAME: needs WHAT" for
each skip. A script that prints no counts, checks nothing, dies or runs out of time has failed.
"""

import re

from testing import process
from testing.results import Result, Skip

SUMMARY = re.compile(r"^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$", re.MULTILINE)
SKIP = re.compile(r"^skipped: (.*?): needs (.+)$", re.MULTILINE)


def result_of(source: str, ended: process.Exit) -> Result:
    result = Result(output=ended.output, cpu_seconds=ended.cpu_seconds)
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
    elif result.passed + failed + skipped == 0:
        result.fail(f"{source}: checked nothing")
    return result


def run(command: process.Command, source: str) -> Result:
    return result_of(source, process.run(command))
