#!/usr/bin/env python3
"""Measures which published bugs of client libraries the generated faults find.

Usage: client_bugs.py ORRERY [LIBRARY...]    (from the root, after client_bugs_fetch)

For each bug it prints an early one of 50 seeds that shows it, and whether the control does up to that seed.
"""

import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

SCENARIO = "tests/data/client_bugs/scenario.json"
SEEDS = 50
SEEDS_AT_ONCE = 5
# The whole failure signature of each bug, by the scenario's variant.
SIGNATURES = {
    "redis-py": "a call gets its own reply",
    "ioredis": "load does not end: no request is overdue",
    "celery": "the worker consumes tasks",
    "rq": "a queued job is in a queue",
    "bullmq": "the worker takes jobs",
    "postgres": "a transaction is atomic",
    # These six were chosen without reading the faults.
    "redis-resubscribe": "the subscriber becomes ready again",
    "redis-parser": "replies can be parsed",
    "ioredis-pipeline": "a pipeline gets its own replies",
    "pg-pool-error": "Error: read ECONNRESET",
    "pg-pool-timeout": "only a busy pool times out",
    "bullmq-loop": "the worker loop ends",
}
WITHOUT_CONTROL = {"rq"}


def failing_seeds(orrery: str, library: str, version: str, last: int) -> Iterator[int]:
    """Yields one seed of each batch that shows the library's bug. Other failures go to stderr."""
    for first in range(1, last + 1, SEEDS_AT_ONCE):
        ran = subprocess.run(
            [orrery, "fuzz", f"{SCENARIO}#{library}", "--seeds", f"{first}..{min(first + SEEDS_AT_ONCE - 1, last)}",
             "--no-shrink", "--jobs", "1",
             "--set", f'system.environment.LIBRARIES="{{cwd}}/build-client-bugs/{version}"'],
            capture_output=True, text=True, check=False)
        if ran.returncode not in (0, 1, 4):
            sys.exit(ran.stdout + ran.stderr)
        for failure in re.split(r"(?m)^failure: ", ran.stdout)[1:]:
            lines = failure.splitlines()
            if re.search(rf"(?m)^ +signature +output: {SIGNATURES[library]}$", failure):
                yield int(lines[0].rpartition("seed ")[2])
            else:
                print(f"{library} ({version}) also has: {lines[0]}:{lines[1][:200]}", file=sys.stderr)


def result_of(orrery: str, library: str) -> str:
    seed = next(failing_seeds(orrery, library, "buggy", SEEDS), None)
    if seed is None:
        return f"not found in {SEEDS} seeds"
    if library in WITHOUT_CONTROL:
        return f"seed {seed}; no control"
    in_control = next(failing_seeds(orrery, library, "control", seed), None)
    return f"seed {seed}; " + ("not in the control" if in_control is None else f"also seed {in_control} of the control")


def main() -> None:
    libraries = sys.argv[2:] or list(SIGNATURES)
    if len(sys.argv) < 2 or not pathlib.Path(sys.argv[1]).is_file() or not set(libraries) <= set(SIGNATURES):
        sys.exit(__doc__)
    for library in libraries:
        print(f"{library}: {result_of(sys.argv[1], library)}", flush=True)


if __name__ == "__main__":
    main()
