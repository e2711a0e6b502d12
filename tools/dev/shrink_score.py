#!/usr/bin/env python3
"""Measures the shrinker on a fixed sample of the seeded bugs: every Nth one of each family, ordered by name.

    tools/dev/shrink_score.py build/tools/orrery --every 8 --out DIRECTORY

A result is good if it has at most 12 steps and 300 events and fails under 100 of 100 seeds. Each fault and each
operation of a workload counts as a step. The saved file is measured by running it, not by asking the shrinker.
Every result must also pass with its mutant switched off, or the exit status is 1.

With --delay, each failing scenario is minimized twice: with its faults delayed by that many seconds, and by ten times
as many. The late form is good if it needs at most twice the steps and three times the CPU time of the early one.
"""

import argparse
import json
import re
import resource
import subprocess
import sys
import tempfile
from collections import defaultdict
from pathlib import Path
from typing import Any, NamedTuple

STEPS_MAX = 12
EVENTS_MAX = 300
SEEDS = 100
SECONDS_IN = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600}


class Result(NamedTuple):
    report: Any
    seconds: float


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


def shrink(options: argparse.Namespace, small: Path, *words: str) -> Result:
    before = cpu_seconds()
    report = report_of(options.orrery, "shrink", *words, "--jobs", "1", "--time", options.time, "-o", str(small))
    return Result(report, cpu_seconds() - before)


def delayed(scenario: Any, delay: int) -> Any:
    """The resolved scenario with a quiet start of this many seconds, during which its workloads already run."""
    def later(text: str) -> str:
        return re.sub(r"(\d+(?:\.\d+)?)(ns|us|ms|s|m|h)\b",
                      lambda time: f"{float(time[1]) * SECONDS_IN[time[2]] + delay:.6f}s", text)

    def moved(entry: dict[str, Any], *keys: str) -> dict[str, Any]:
        return {key: later(value) if key in keys else value for key, value in entry.items()}

    duration = scenario["duration"]
    return {**scenario, "duration": later(duration) if isinstance(duration, str) else moved(duration, "max"),
            "workload": [moved(each, "until") for each in scenario.get("workload", [])],
            "faults": [moved(each if "at" in each else {"from": "0s", **each}, "at", "from", "until")
                       for each in scenario.get("faults", [])]}


def shrink_delayed(options: argparse.Namespace, scenario: Any, mutant: str, delay: int) -> Result | None:
    """Minimizes the first of 40 seeds that fails after the delay, if there is one."""
    file = options.out / f"{mutant}.after-{delay}s.json"
    file.write_text(json.dumps(delayed(scenario, delay)))
    for seed in map(str, range(scenario["seed"], scenario["seed"] + 40)):
        run = report_of(options.orrery, "run", str(file), "--seed", seed)["results"][0]
        if run["violations"] and run["simulated_ns"] > delay * 10**9:
            return shrink(options, file.with_suffix(".small.json"), str(file), "--seed", seed)
    return None


def compare_delays(options: argparse.Namespace, mutant: str, words: list[str]) -> bool:
    resolved = subprocess.run([options.orrery, "validate", "--resolve", *words], capture_output=True, check=True)
    scenario = json.loads(resolved.stdout)
    early = shrink_delayed(options, scenario, mutant, options.delay)
    late = early and shrink_delayed(options, scenario, mutant, 10 * options.delay)
    if not early or not late:
        print(f"{mutant:40} does not fail after the delay in 40 seeds", flush=True)
        return False
    is_good: bool = (late.report["outcome"] == "shrunk" and late.seconds <= 3 * early.seconds
                     and late.report["actions"]["after"] <= 2 * early.report["actions"]["after"])
    print(f"{mutant:40} {'good' if is_good else 'MISS'}",
          *(f"{report['events']['before']:8} events to {report['actions']['after']:3} steps in {seconds:4.1f} s"
            for report, seconds in (early, late)), flush=True)
    return is_good


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("orrery")
    parser.add_argument("--every", type=int, default=8, help="take every Nth mutant of each family")
    parser.add_argument("--first", type=int, default=0, help="the index of each family's first mutant in the sample")
    parser.add_argument("--only", action="append", help="only this mutant of the sample; repeatable")
    parser.add_argument("--time", default="60s", help="the limit for minimizing each failure")
    parser.add_argument("--delay", type=int, metavar="SECONDS", help="compare early and late faults instead")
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
        words = [target, "--mutant", mutant, "--seed", str(rows[0]["campaigns"][0]["seed"])]
        if options.delay:
            good += compare_delays(options, mutant, words)
            continue
        small = options.out / f"{mutant}.json"
        report, seconds = shrink(options, small, *words)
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
    print(f"{good} of {found} are good" + ("" if options.delay else f"; {wrong} fail without their mutant"))
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
