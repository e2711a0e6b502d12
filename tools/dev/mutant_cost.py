#!/usr/bin/env python3
"""Measures the CPU time that `orrery fuzz` needs for one failing seed, on the mutants that are hardest to find.

Usage: mutant_cost.py CHECKOUT FIRST_SEED [PREFIX...]

Uses the program and the scenarios of CHECKOUT, so that two versions can be compared. Only the geometric mean is
meaningful: a single mutant's figure rests on a few failures. The exit status is 1 if a mutant was not found.
"""

import json
import os
import pathlib
import statistics
import subprocess
import sys

MUTANTS = pathlib.Path(__file__).with_name("hardest_mutants.txt")
SEEDS_MAX = 5000


def cpu_of_children() -> float:
    times = os.times()
    return times.children_user + times.children_system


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
    sys.exit(main(pathlib.Path(sys.argv[1]).resolve(), sys.argv[2], tuple(sys.argv[3:]) or ("",)))
