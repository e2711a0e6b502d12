#!/usr/bin/env python3
"""Runs the tests of one or more Meson build directories in parallel: the second half of tools/test.

The output ends with every skip and what it needs, every failure, and the line "N passed, M failed, K skipped". The
exit status is 1 if a test failed or there was none. With CI=true, a skip that tests/expected_skips.txt does not list
is a failure. JOBS=N sets the number of parallel processes. Tests of the suite "tree" read only the sources and run
once.
"""

import argparse
import concurrent.futures
import os
import signal
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from typing import NamedTuple

from testing import durations, expected_skips, process, shards
from testing.checkpoint import Checkpoint, checkpoint_file, state_of_run
from testing.results import Result

EXPECTED_SKIPS = "tests/expected_skips.txt"
SLOWEST_SHOWN = 30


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
    parser.add_argument("--only", action="append", default=[], metavar="PATTERN",
                        help="run only this Meson test, or the test sources with this path prefix; repeatable, and "
                             "wildcards are allowed")
    parser.add_argument("--resume", action="store_true",
                        help="if a run of the same sources with this option was stopped, in any clone, continue it")
    parser.add_argument("--times", action="store_true", help=f"list the {SLOWEST_SHOWN} shards that use the most CPU")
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


def run_all(selected: Sequence[shards.Shard], on_done: Callable[[Finished], None] = lambda _: None) -> list[Finished]:
    finished = []
    with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("JOBS") or os.cpu_count() or 1)) as pool:
        try:
            running = [pool.submit(run_shard, shard) for shard in durations.slowest_first(selected)]
            for future in concurrent.futures.as_completed(running):
                finished.append(future.result())
                on_done(finished[-1])
                print_shard(finished[-1])
        except BaseException:
            process.cancelled.set()
            pool.shutdown(cancel_futures=True)
            raise
    for build in {shard.build for shard in selected}:
        durations.save(build, {done.shard.source: done.seconds for done in finished if done.shard.build == build})
    return sorted(finished, key=lambda done: done.shard.label)


def resume_all(selected: Sequence[shards.Shard], checkpoint: Checkpoint) -> list[Finished]:
    """Runs the shards that the checkpoint lacks, and returns the results of all."""
    earlier = [Finished(each, checkpoint.passed[each.key], 0.0) for each in selected if each.key in checkpoint.passed]
    if earlier:
        print(f"continuing a stopped run, in which {len(earlier)} of {len(selected)} shards have passed", flush=True)
    rest = run_all([shard for shard in selected if shard.key not in checkpoint.passed],
                   lambda done: checkpoint.add(done.shard.key, done.result))
    checkpoint.discard()
    return earlier + rest


def print_times(finished: Sequence[Finished]) -> None:
    print(f"{'CPU s':>8} {'wall s':>8}")
    for done in sorted(finished, key=lambda each: -each.result.cpu_seconds)[:SLOWEST_SHOWN]:
        print(f"{done.result.cpu_seconds:8.1f} {done.seconds:8.1f}  {done.shard.label}")
    print(f"{sum(done.result.cpu_seconds for done in finished):8.1f} {'':8}  all {len(finished)} shards")


def report(finished: Sequence[Finished], errors: Sequence[str], allowed: Sequence[expected_skips.Entry] | None) -> int:
    """Prints skips, failures and the last line, and returns the exit status. `allowed` is None if any skip is."""
    total = Result(failed=len(errors), failures=list(errors))
    for shard, result, _ in finished:
        total.passed += result.passed
        total.failed += result.failed
        total.failures += [f"{shard.build}: {failure}" for failure in result.failures]
        for skip in result.skips:
            line = f"{shard.build}: {skip.test}: needs {skip.missing}"
            if allowed is None or expected_skips.is_expected(skip, allowed):
                total.skips.append(skip)
                print(f"skipped: {line}")
            else:
                total.fail(f"{line} (with CI=true, a skip must be listed in {EXPECTED_SKIPS})")
    for failure in total.failures:
        print(f"FAILED {failure}")
    print(total.summary())
    return 1 if total.failed else 0


def main(arguments: Sequence[str]) -> int:
    options = parse(arguments)
    tests, errors = shards.plan(options.ready, options.broken, options.program)
    allowed = None
    if os.environ.get("CI") == "true":
        try:
            allowed = expected_skips.load(shards.ROOT / EXPECTED_SKIPS)
        except (OSError, ValueError) as error:
            errors.append(str(error))
    selected = shards.select([shard for build, test in tests for shard in shards.shards_of(build, test)], options.only)
    for pattern in options.only:
        if not any(shard.matches(pattern) for shard in selected):
            print(f"note: --only={pattern} matches no test")
    if not selected:
        errors.append("no test was selected")
    if options.resume and options.ready:
        state = state_of_run(shards.ROOT, options.ready)
        finished = resume_all(selected, Checkpoint(checkpoint_file(state), state))
    else:
        finished = run_all(selected)
    if options.times:
        print_times(finished)
    return report(finished, errors, allowed)


if __name__ == "__main__":
    for ending in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(ending) != signal.SIG_IGN:
            signal.signal(ending, lambda number, _: sys.exit(128 + number))  # unwinds, which kills the running tests
    with tempfile.TemporaryDirectory(prefix="orrery-cache-") as cache:  # no test pulls an image, or finds the user's
        os.environ.update(ORRERY_CACHE=cache, ORRERY_OFFLINE="1")
        sys.exit(main(sys.argv[1:]))
