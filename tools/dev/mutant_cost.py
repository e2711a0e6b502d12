#!/usr/bin/env python3
"""Measures the CPU time that `orrery fuzz` needs for one failing seed, on the mutants that are hardest to find.

Usage: mutant_cost.py CHECKOUT FIRST_SEED [PREFIX...]
       mutant_cost.py CHECKOUT FIRST_SEED --misses SECONDS TARGET...

Uses the program and the scenarios of CHECKOUT, so that two versions can be compared. Only the geometric mean is
meaningful: a single mutant's figure rests on a few failures. The exit status is 1 if a mutant was not found.

With --misses, it gives each mutant of the targets (as for `orrery mutants`) that many CPU seconds with the reference
models off, as for a user's code, and counts those that are not found.
"""

import json
import os
import pathlib
import resource
import signal
import statistics
import subprocess
import sys
from typing import Any

MUTANTS = pathlib.Path(__file__).with_name("hardest_mutants.txt")
SEEDS_MAX = 5000
QUICK_SEEDS = 12  # these take less than a second, and find most mutants without starting a process for each


def cpu_of_children() -> float:
    times = os.times()
    return times.children_user + times.children_system


def hunt(checkout: pathlib.Path, arguments: list[str], seconds: int = resource.RLIM_INFINITY) -> list[dict[str, Any]]:
    """The rows of `orrery mutants` without the reference models. Its worker is killed after `seconds` of CPU time."""
    ran = subprocess.run([checkout / "build/tools/orrery", "mutants", *arguments, "--set", 'check+=["!reference"]',
                          "--strategy", "random", "--no-shrink", "--jobs", "1", "--json"],
                         preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_CPU, (seconds, resource.RLIM_INFINITY)),
                         cwd=checkout, capture_output=True, text=True, check=False)
    if ran.returncode not in (0, 1, 4):
        sys.exit(ran.stderr)
    return [row for row in json.loads(ran.stdout)["mutants"] if row["mutant"] != "canary"]


def count_misses(checkout: pathlib.Path, first_seed: str, seconds: int, targets: list[str]) -> int:
    rows = hunt(checkout, [*targets, "--base", first_seed, "--seeds", str(QUICK_SEEDS)])
    missed = 0
    for row in rows:
        if not row["found"]:
            row = hunt(checkout, [row["file"], "--mutant", row["mutant"], "--base", first_seed], seconds)[0]
        campaign = row["campaigns"][0]
        found = campaign["found"] and not campaign["what"].startswith(f"signal {signal.SIGXCPU.value} ")
        missed += not found
        result = f"{campaign['seeds']} seeds  {campaign['what']}" if found else "missed"
        print(f"{row['mutant']:40}{row['file']:48}{result}", flush=True)
    print(f"{missed} of {len(rows)} not found")
    return 1 if missed else 0


def main(checkout: pathlib.Path, first_seed: str, prefixes: tuple[str, ...]) -> int:
    costs = []
    missed = 0
    for line in MUTANTS.read_text(encoding="utf-8").splitlines():
        if line.startswith("#") or not line.startswith(prefixes):
            continue
        mutant, scenario, wanted = line.split()
        before = cpu_of_children()
        ran = subprocess.run([checkout / "build/tools/orrery", "fuzz", f"scenarios/{scenario}", "--mutant", mutant,
                              "--base", first_seed, "--seeds", str(SEEDS_MAX), "--max-failures", wanted,
                              "--jobs", "1", "--json"], cwd=checkout, capture_output=True, text=True, check=False)
        if ran.returncode not in (0, 1, 4):
            sys.exit(ran.stderr)
        report = json.loads(ran.stdout)
        found = len(report["failures"])
        missed += found == 0
        costs.append((cpu_of_children() - before) / max(found, 1))
        properties = " ".join(sorted({each["claim"] for each in report["failures"]}))
        print(f"{mutant:40}{costs[-1]:7.2f} s  {found} of {report['seeds_run']} seeds  {properties}", flush=True)
    print(f"geometric mean {statistics.geometric_mean(costs):.2f} s, {missed} of {len(costs)} not found")
    return 1 if missed else 0


if __name__ == "__main__":
    if len(sys.argv) < 3:
        print(__doc__, file=sys.stderr)
        sys.exit(2)
    if sys.argv[3:4] == ["--misses"]:
        sys.exit(count_misses(pathlib.Path(sys.argv[1]).resolve(), sys.argv[2], int(sys.argv[4]), sys.argv[5:]))
    sys.exit(main(pathlib.Path(sys.argv[1]).resolve(), sys.argv[2], tuple(sys.argv[3:]) or ("",)))
