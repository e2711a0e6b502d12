#!/usr/bin/env python3
"""A benchmark: compiles the units of a configured build directory again, and prints what each costs.

It uses no compiler cache, and changes nothing in the directory except generated sources. JOBS=N limits the parallel
jobs.
"""

import argparse
import concurrent.futures
import json
import os
import pathlib
import shlex
import subprocess
import sys
from collections.abc import Sequence
from typing import NamedTuple

from build import default_jobs
from build_progress import sources_of


class Cost(NamedTuple):
    cpu_seconds: float
    megabytes: int
    lines: int
    unit: str


def ninja(directory: pathlib.Path, *arguments: str) -> str:
    done = subprocess.run(["ninja", *arguments], cwd=directory, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0:
        sys.exit(2)  # Ninja has said why
    return done.stdout


def cost_of(directory: pathlib.Path, step: dict[str, str]) -> Cost:
    words = shlex.split(step["command"])
    for option in ("-o", "-MF"):
        words[words.index(option) + 1] = os.devnull
    compiler = subprocess.Popen(words[words[0] == "ccache":], cwd=directory)
    _, status, used = os.wait4(compiler.pid, 0)
    compiler.returncode = os.waitstatus_to_exitcode(status)
    if compiler.returncode != 0:
        sys.exit(f"{step['file']}: does not compile")
    lines = sum(source.read_bytes().count(b"\n") for source in sources_of(directory / step["file"]))
    return Cost(used.ru_utime + used.ru_stime, used.ru_maxrss // 1024, lines, os.path.basename(step["file"]))


def main(arguments: Sequence[str]) -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=pathlib.Path, metavar="DIRECTORY", help="such as build")
    parser.add_argument("targets", nargs="*", metavar="TARGET", default=["tools/orrery"],
                        help="Ninja targets; default: the program, with the components that it has now")
    options = parser.parse_args(arguments)
    directory, jobs = options.directory, os.environ.get("JOBS") or str(default_jobs())
    if not (directory / "build.ninja").is_file():
        parser.error(f"{directory}: expected a configured build directory")
    if not jobs.isdecimal() or int(jobs) == 0:
        parser.error(f'JOBS: expected a number above 0, found "{jobs}"')
    inputs = set(ninja(directory, "-t", "inputs", *options.targets).splitlines())
    if generated := [step["output"] for step in json.loads(ninja(directory, "-t", "compdb"))
                     if step["output"] in inputs and step["output"].endswith(".cpp")]:
        ninja(directory, *generated)
    steps = [step for step in json.loads(ninja(directory, "-t", "compdb", "cpp_COMPILER")) if step["output"] in inputs]
    with concurrent.futures.ThreadPoolExecutor(int(jobs)) as pool:
        costs = sorted(pool.map(lambda step: cost_of(directory, step), steps), reverse=True)
    print(f"{'CPU s':>7}{'MB':>7}{'lines':>8}  unit")
    total = Cost(sum(cost.cpu_seconds for cost in costs), max((cost.megabytes for cost in costs), default=0),
                 sum(cost.lines for cost in costs), "in total")
    for cost in [*costs, total]:
        print(f"{cost.cpu_seconds:7.1f}{cost.megabytes:7}{cost.lines:8}  {cost.unit}")


if __name__ == "__main__":
    main(sys.argv[1:])
