#!/usr/bin/env python3
"""Measures the shrinker on a fixed sample of the seeded bugs: every Nth one of each family, ordered by name.

    tools/dev/shrink_score.py build/tools/orrery --every 8 --out DIRECTORY

A result is good if it has at most 12 steps and 300 events and fails under 100 of 100 seeds. Each fault and each
operation of a workload counts as a step. The saved file is measured by running it, not by asking the shrinker.
Every result must also pass with its mutant switched off, or the exit status is 1.
"""

import argparse
import json
import resource
import subprocess
import sys
import tempfile
from collections import defaultdict
from pathlib import Path
from typing import Any

STEPS_MAX = 12
EVENTS_MAX = 300
SEEDS = 100


def report_of(orrery: str, *words: str) -> Any:
    """The command's report, which is empty if it refuses its input."""
    return json.loads(subprocess.run([orrery, *words, "--json"], capture_output=True, check=False).stdout or "{}")


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def sample(orrery: str, every: int, first: int) -> list[tuple[str, str]]:
    """Pairs of a system and one of its mutants."""
    systems: dict[str, str] = {}
    for mutant in report_of(orrery, "list", "mutants")["terms"]:
        if mutant["name"] not in systems or mutant["name"].startswith(mutant["system"] + "."):
            systems[mutant["name"]] = mutant["system"]
    families: dict[str, list[str]] = defaultdict(list)
    for name in sorted(systems):
        families[name.split(".")[0]].append(name)
    return [(systems[name], name) for names in families.values() for name in names[first::every]]


def size_of(orrery: str, path: Path) -> tuple[int, int, int]:
    """The file's steps, its events, and the number of seeds under which it fails."""
    scenario = json.loads(path.read_text())
    with tempfile.TemporaryDirectory() as directory:
        trace = Path(directory) / "trace.jsonl"
        events = report_of(orrery, "run", str(path), "--trace", str(trace))["results"][0]["events"]
        records = [json.loads(line) for line in trace.read_text().splitlines()]
    steps = len(scenario.get("steps", []))
    if scenario.get("pace") != "steps":
        steps += sum((each.get("k"), each.get("phase")) in {("op", "invoke"), ("fault", "start")}
                     for each in records if each.get("verb") != "op")
    seeds = report_of(orrery, "fuzz", str(path), "--seeds", f"1001..{1000 + SEEDS}", "--jobs", "1", "--no-baseline")
    failed = sum(each["claim"] == scenario["origin"].get("claim", "crash") for each in seeds["failures"])
    return steps, events, failed


def passes_when_fixed(orrery: str, path: Path) -> bool:
    command = [orrery, "run", str(path), "--set", "mutants=[]"]
    return subprocess.run(command, capture_output=True, check=False).returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("orrery")
    parser.add_argument("--every", type=int, default=8, help="take every Nth mutant of each family")
    parser.add_argument("--first", type=int, default=0, help="the index of each family's first mutant in the sample")
    parser.add_argument("--only", action="append", help="only this mutant of the sample; repeatable")
    parser.add_argument("--time", default="60s", help="the limit for minimizing each failure")
    parser.add_argument("--out", type=Path, required=True, help="where to keep the failing seeds and the results")
    options = parser.parse_args()
    options.out.mkdir(parents=True, exist_ok=True)
    good = found = wrong = 0
    for system, mutant in sample(options.orrery, options.every, options.first):
        if options.only and mutant not in options.only:
            continue
        search = options.out / f"{mutant}.search"
        if not search.exists():
            search.write_text(json.dumps(report_of(options.orrery, "mutants", system, "--mutant", mutant, "--strategy",
                                                   "random", "--seeds", "40", "--jobs", "1", "--no-shrink")))
        rows = [row for row in json.loads(search.read_text()).get("mutants", [])
                if row["mutant"] == mutant and row["found"]]
        if not rows:
            print(f"{mutant:48} has no fuzzing scenario, or is not found in 40 seeds", flush=True)
            continue
        found += 1
        target = rows[0]["file"] + (f"#{rows[0]['variant']}" if rows[0]["variant"] else "")
        small = options.out / f"{mutant}.json"
        before = cpu_seconds()
        report = report_of(options.orrery, "shrink", target, "--mutant", mutant, "--jobs", "1", "--time", options.time,
                           "--seed", str(rows[0]["campaigns"][0]["seed"]), "-o", str(small))
        seconds = cpu_seconds() - before
        if report["outcome"] != "shrunk":
            print(f"{mutant:48} MISS {seconds:5.1f} s  {report['why']}", flush=True)
            continue
        steps, events, seeds = size_of(options.orrery, small)
        is_right = passes_when_fixed(options.orrery, small)
        wrong += not is_right
        is_good = is_right and steps <= STEPS_MAX and events <= EVENTS_MAX and seeds == SEEDS
        good += is_good
        print(f"{mutant:48} {'good' if is_good else 'MISS'} {seconds:5.1f} s {steps:4} steps {events:6} events "
              f"{seeds:3} seeds{'  time limit' if report.get('timed_out') else ''}"
              f"{'' if is_right else '  FAILS WITHOUT THE MUTANT'}", flush=True)
    print(f"{good} of {found} are good; {wrong} fail without their mutant")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
