#!/usr/bin/env python3
"""Runs the tests of one or more Meson build directories in parallel: the second half of tools/test.

The output ends with the most costly cases, a line for each reason of skips, every failure, and the line "N passed,
M failed, K skipped". The exit status is 1 if a test failed or none ran. With CI=true, a skip that
tests/expected_skips.txt does not list is a failure. JOBS=N sets the number of parallel processes. Tests of the suite
"tree" read only the sources and run once.
"""

import argparse
import concurrent.futures
import os
import shlex
import signal
import sys
import tempfile
import time
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from testing import costs, expected_skips, pins, process, selection, shards
from testing.results import Result

EXPECTED_SKIPS = "tests/expected_skips.txt"


class Finished(NamedTuple):
    shard: shards.Shard
    result: Result
    seconds: float


def parse(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("ready", nargs="*", metavar="BUILD", help="a build directory whose tests are built")
    parser.add_argument("--broken", action="append", default=[], metavar="BUILD",
                        help='one that failed to build: counts as a failure, and its suite "tree" still runs')
    parser.add_argument("--program", action="append", default=[], metavar="BUILD",
                        help='one in which only the program is built: runs its suite "golden"')
    selection.add_options(parser)
    parser.add_argument("--update-pins", action="store_true", help="pin the seeds that tests had to search for")
    parser.add_argument("--times", action="store_const", const=50, default=10,
                        help="list the 50 most costly cases instead of 10")
    return parser.parse_intermixed_args(arguments)


def run_shard(shard: shards.Shard) -> Finished:
    started = time.monotonic()
    result = shard.run()
    return Finished(shard, result, time.monotonic() - started)


def print_shard(done: Finished) -> None:
    verdict = "FAILED" if done.result.failed else "ok" if done.result.passed else "skip"
    print(f"{verdict:6} {done.shard.label} ({done.result.summary()}, {done.seconds:.1f} s)", flush=True)
    if done.result.failed:
        print(done.result.output.rstrip(), flush=True)


def run_all(selected: Sequence[shards.Shard], tiers: Sequence[str]) -> list[Finished]:
    finished = []
    with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("JOBS") or len(os.sched_getaffinity(0)))) as pool:
        try:
            running = [pool.submit(run_shard, shard) for shard in costs.slowest_first(selected, tiers)]
            for future in concurrent.futures.as_completed(running):
                finished.append(future.result())
                if finished[-1].result.has_run():
                    print_shard(finished[-1])
        except BaseException:
            process.cancelled.set()
            pool.shutdown(cancel_futures=True)
            raise
        finally:
            for build in {shard.build for shard in selected}:
                measured = {shard.key: result.costs for shard, result, _ in finished if shard.build == build}
                costs.save(build, tiers, measured)
    return sorted(finished, key=lambda done: done.shard.label)


def print_costs(finished: Sequence[Finished], count: int) -> None:
    costs.print_most_costly([cost for done in finished for cost in done.result.costs], count)
    cpu_seconds = sum(done.result.cpu_seconds for done in finished)
    print(f"{cpu_seconds:8.1f} {sum(done.seconds for done in finished):8.1f}  in total")


def handle_new_pins(finished: Sequence[Finished], should_update: bool) -> None:
    found = pins.printed_in("\n".join(done.result.output for done in finished))
    for name, seed in found.items():
        print(f"new pin: {name} = {seed}")
    if found and should_update:
        pins.update(found)
        print(f"wrote {os.path.relpath(pins.FILE)}")
    elif found:
        print("tests had to search for these seeds; to pin them, run the same tests with --update-pins")


def print_left_out(finished: Sequence[Finished], tiers: Sequence[str], patterns: Sequence[str]) -> None:
    def command(others: Sequence[str]) -> str:
        return shlex.join(["tools/test", "--tier", ",".join(others), *(f"--only={pattern}" for pattern in patterns)])

    counts = {"case": sum(done.result.cases_left_out for done in finished),
              "whole test": sum(done.result.scripts_left_out for done in finished)}
    parts = [f"{count} {noun}{'s' if count > 1 else ''}" for noun, count in counts.items() if count]
    if not parts:
        return
    if set(tiers) == {"quick"}:
        print(f"components left out: {', '.join(selection.other_components())}; to test them: "
              f"{command(['components'])}")
    others = [tier for tier in selection.TIERS if tier not in tiers]
    print(f"left out: {' and '.join(parts)}; to run them: {command(others)}")


def print_skips(skipped: Mapping[str, Sequence[str]]) -> None:
    """`skipped` has the tests that lack each need."""
    for missing, tests in skipped.items():
        more = f" and {len(tests) - 1} more" if len(tests) > 1 else ""
        print(f"skipped: {tests[0]}{more}: needs {missing}")


def report(finished: Sequence[Finished], errors: Sequence[str], allowed: Sequence[expected_skips.Entry] | None) -> int:
    """Prints skips, failures and the last line, and returns the exit status. `allowed` is None if any skip is."""
    total = Result(failed=len(errors), failures=list(errors))
    skipped: dict[str, list[str]] = {}
    for shard, result, _ in finished:
        total.passed += result.passed
        total.failed += result.failed
        total.failures += [f"{shard.build}: {failure}" for failure in result.failures]
        for skip in result.skips:
            test = f"{shard.build}: {skip.test}"
            if allowed is None or expected_skips.is_expected(skip, allowed):
                total.skips.append(skip)
                skipped.setdefault(skip.missing, []).append(test)
            else:
                total.fail(f"{test}: needs {skip.missing} (with CI=true, a skip must be listed in {EXPECTED_SKIPS})")
    print_skips(skipped)
    for failure in total.failures:
        print(f"FAILED {failure}")
    print(total.summary())
    return 1 if total.failed else 0


def main(arguments: Sequence[str]) -> int:
    options = parse(arguments)
    try:
        pins.load()
    except ValueError as error:
        print(error, file=sys.stderr)
        return 2
    tests, errors = shards.plan(options.ready, options.broken, options.program)
    allowed = None
    if os.environ.get("CI") == "true":
        try:
            allowed = expected_skips.load(shards.ROOT / EXPECTED_SKIPS)
        except (OSError, ValueError) as error:
            errors.append(str(error))
    listed = [shard for build, test in tests for shard in shards.shards_of(build, test, options.tier)]
    selected = shards.select(listed, options.only)
    finished = run_all(options.shard.of(selected), options.tier)
    if any(done.result.has_run() for done in finished):
        print_costs(finished, options.times)
    else:
        errors.append("no test was selected by --tier, --only and --shard together")
    handle_new_pins(finished, options.update_pins)
    print_left_out(finished, options.tier, options.only)
    for pattern in options.only:
        if not any(shard.matches(pattern) for shard in selected):
            print(f"note: --only={pattern} matches no test; expected a test's name, or a path from the root")
    return report(finished, errors, allowed)


if __name__ == "__main__":
    for ending in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(ending) != signal.SIG_IGN:
            signal.signal(ending, lambda number, _: sys.exit(128 + number))  # unwinds, which kills the running tests
    with tempfile.TemporaryDirectory(prefix="orrery-cache-") as cache:  # no test pulls an image, or finds the user's
        os.environ.update(ORRERY_CACHE=cache, ORRERY_OFFLINE="1")
        sys.exit(main(sys.argv[1:]))
