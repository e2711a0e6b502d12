#!/usr/bin/env python3
"""Compares the digest of every shipped scenario with the golden file, so that a change of behaviour is a reviewed diff.

Usage: golden_digests.py ORRERY [--update | --short | --sample | --first | --quick]     (from the root of the tree)

Runs `ORRERY run --json --runs 20` on scenarios/ and compares with tests/golden/digests.txt: one line for each file, variant,
sweep point and seed. Where these are several runs, a line of its own tells the digest of the first run alone. First runs
are made once more for it, from copies whose keys are sorted, as `jq -S` leaves them; to compare, with the allocator's
memory filled (MALLOC_PERTURB_). --short leaves out the variants that the golden file shows to be long.
--sample has only the shortest ones, of the systems that a plain tools/test builds.
--first looks at first runs and nothing else, for builds that are slow: under sanitizers,
whose allocator fills memory anyway. --quick does so with one variant of each file, the one with the fewest events, if
these are not too many; TEST_ALL=1 in the environment makes it --first. --update rewrites the file from the runs; the
commit says why the behaviour changed. Prints each difference, each skip, and
"N passed, M failed, K skipped".
"""

import json
import os
import pathlib
import subprocess
import sys
import tempfile

GOLDEN = pathlib.Path("tests/golden/digests.txt")
HEADING = "# digest, events, outcome and name (file#variant, sweep point, seed) of every shipped scenario.\n" \
          "# Rewritten by tools/dev/golden_digests.py --update; a changed line is a change of behaviour.\n"
# What these do is up to the version that is installed.
OTHERS = ("scenarios/applications/", "scenarios/guests/", "scenarios/libraries/", "scenarios/programs/")
NOT_SCENARIOS = ("courses.json", "scenario.schema.json")
FIRST = ", first run"  # ends the name of a line about the first of several runs
FIRST_OPTIONS = ("--set", "runs=1")
MANY_OPTIONS = ("--runs", "20")  # what more runs would say is for the scenario to judge
QUICK_EVENTS = 250_000  # of a variant, all sweep points: more take seconds under sanitizers
SHORT_EVENTS = 100_000  # of a variant, all sweep points and runs
SAMPLE_EVENTS = 2_000
SAMPLED = ("scenarios/echo/", "scenarios/hashing/", "scenarios/locking/", "scenarios/raft/")


class BadRun(Exception):
    """The program did not give a result to compare: its message says what it did instead."""


def name_of(result):
    variant = f"#{result['variant']}" if result.get("variant") else ""
    sweep = f" {json.dumps(result['sweep'], sort_keys=True)}" if result.get("sweep") else ""
    return f"{result['file']}{variant}{sweep} seed {result['seed']}"


def sorted_copies(folder):
    """Writes the shipped scenarios below `folder`, the keys of every object sorted."""
    for path in pathlib.Path("scenarios").rglob("*.json"):
        copy = pathlib.Path(folder, path)
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_text(json.dumps(json.loads(path.read_text(encoding="utf-8")), sort_keys=True), encoding="utf-8")


def own_targets() -> list[str]:
    """Returns what is in scenarios/ except OTHERS, which take minutes where their servers are installed."""
    root = pathlib.Path("scenarios")
    directories = {f"scenarios/{path.parts[1]}/" for path in root.glob("*/**/*.json")} - set(OTHERS)
    files = {path.as_posix() for path in root.glob("*.json") if path.name not in NOT_SCENARIOS}
    return sorted(target.rstrip("/") for target in directories | files)


def results_of(orrery, options=(), filled=False, targets=(), folder="."):
    """Returns {name: result} of one run over `targets`. Failed and undecided runs have results too."""
    targets = targets or own_targets()
    environment = dict(os.environ)
    if filled:
        environment["MALLOC_PERTURB_"] = "165"
    command = [orrery, "run", *targets, "--json", *options]
    done = subprocess.run(command, env=environment, stdout=subprocess.PIPE, check=False, cwd=folder)
    told = " ".join(["orrery", "run", *targets[:1], *(["..."] if len(targets) > 1 else []), "--json", *options])
    if done.returncode not in (0, 1, 4):
        raise BadRun(f"{told} ended with status {done.returncode}")
    try:
        return {name_of(result): result for result in json.loads(done.stdout)["results"]}
    except (ValueError, KeyError, TypeError) as error:
        raise BadRun(f"{told} did not print what was expected: {error!r}") from error


def lines_of(results, suffix=""):
    """Returns {name: line} as the golden file has them."""
    try:
        return {name + suffix: f"{r['digest']} {r['events']} {r['outcome']} {name}{suffix}"
                for name, r in results.items()}
    except (KeyError, TypeError) as error:
        raise BadRun(f"a result lacks what was expected: {error!r}") from error


def all_lines(orrery, filled, targets=()):
    """Returns ({name: line} of all runs, and of the first alone where there are several; what is wrong whatever the
    golden file says: two runs that differ, a scenario that does not end as it expects)."""
    whole = results_of(orrery, MANY_OPTIONS, targets=targets)
    with tempfile.TemporaryDirectory() as folder:
        sorted_copies(folder)
        first = results_of(orrery, FIRST_OPTIONS, filled, targets, folder)
    alone = {name: result for name, result in whole.items() if result["runs"] == 1}
    once, again = lines_of(alone), lines_of({name: result for name, result in first.items() if name in alone})
    unequal = [f"{name}: two runs differ, the second with sorted keys\n  first:  {once[name]}\n  second: {again.get(name)}"
               for name in sorted(once) if once[name] != again.get(name)]
    missed = [f"{name}: does not end as its scenario expects"
              for name in sorted(alone) if not alone[name]["as_expected"]]
    several = {name: first[name] for name, result in whole.items() if result["runs"] > 1 and name in first}
    return {**lines_of(whole), **lines_of(several, FIRST)}, unequal + missed


def first_lines(orrery, golden, targets):
    """Returns {name: line} of first runs, under the name that the golden file has for each: of several, or of all."""
    first = results_of(orrery, FIRST_OPTIONS, targets=targets)
    several = {name: result for name, result in first.items() if name + FIRST in golden}
    alone = {name: result for name, result in first.items() if name + FIRST not in golden}
    return {**lines_of(several, FIRST), **lines_of(alone)}


def target_of(name):
    """Returns the file, or file#variant, that a name of the golden file begins with."""
    return name.split(" ", 1)[0]


def events_by_target(lines: dict[str, str]) -> dict[str, int]:
    events: dict[str, int] = {}
    for name, line in lines.items():
        events[target_of(name)] = events.get(target_of(name), 0) + int(line.split(" ", 2)[1])
    return events


def shortest_variants(lines):
    """Returns of each file the variant whose `lines` count the fewest events, unless these are above QUICK_EVENTS."""
    events = events_by_target(lines)
    shortest = {}
    for target in sorted(events, key=events.get):
        shortest.setdefault(target.split("#")[0], target)
    return sorted(target for target in shortest.values() if events[target] <= QUICK_EVENTS)


def golden_lines():
    """Returns {name: line} of the golden file."""
    lines = [line for line in GOLDEN.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]
    return {line.split(" ", 3)[3]: line for line in lines}


def differences(golden, actual):
    """Returns (number of names that agree, list of what differs), in the order of the names."""
    agree, told = 0, []
    for name in sorted(golden.keys() | actual.keys()):
        if golden.get(name) == actual.get(name):
            agree += 1
        else:
            told.append(f"{name}\n  golden: {golden.get(name, 'not there')}\n  actual: {actual.get(name, 'not there')}")
    return agree, told


def compare_all(orrery, update):
    """Returns (number of names that agree, list of what differs) of all runs."""
    actual, unequal = all_lines(orrery, filled=not update)  # else the file would agree with what reads filled memory
    if update:
        GOLDEN.parent.mkdir(parents=True, exist_ok=True)
        GOLDEN.write_text(HEADING + "".join(f"{actual[name]}\n" for name in sorted(actual)), encoding="utf-8")
    agree, told = differences(golden_lines(), actual)
    return agree, told + unequal


def compare_short(orrery: str) -> tuple[int, list[str]]:
    """Returns the same without the long variants. A file that has none runs whole, so a new one is noticed."""
    golden = golden_lines()
    events = events_by_target(golden)
    split = {target.split("#")[0] for target in events if events[target] > SHORT_EVENTS}
    short = {target for target in events if events[target] <= SHORT_EVENTS}
    files = {path.as_posix() for path in pathlib.Path("scenarios").rglob("[!_]*.json")
             if not path.as_posix().startswith(OTHERS) and path.name not in NOT_SCENARIOS}
    targets = sorted((files - split) | {target for target in short if target.split("#")[0] in split})
    actual, unequal = all_lines(orrery, True, targets)
    agree, told = differences({name: line for name, line in golden.items() if target_of(name) in short}, actual)
    return agree, told + unequal


def compare_sample(orrery: str) -> tuple[int, list[str]]:
    golden = golden_lines()
    targets = sorted(target for target, events in events_by_target(golden).items()
                     if events <= SAMPLE_EVENTS and target.startswith(SAMPLED))
    actual, unequal = all_lines(orrery, True, targets)
    agree, told = differences({name: line for name, line in golden.items() if target_of(name) in targets}, actual)
    return agree, told + unequal


def compare_first(orrery, quick):
    """Returns the same of first runs, once. Lines about more than that are left to compare_all()."""
    golden = golden_lines()
    wanted = {name: line for name, line in golden.items() if name + FIRST not in golden}
    if not quick:
        return differences(wanted, first_lines(orrery, golden, own_targets()))
    targets = shortest_variants(wanted)
    return differences({name: line for name, line in wanted.items() if target_of(name) in targets},
                       first_lines(orrery, golden, targets))


def main(arguments):
    if "-h" in arguments or "--help" in arguments:
        print(__doc__.strip())
        return 0
    modes = [a for a in arguments if a in ("--update", "--short", "--sample", "--first", "--quick")]
    programs = [a for a in arguments if a not in modes]
    if len(programs) != 1 or len(modes) > 1:
        print("usage: golden_digests.py ORRERY [--update | --short | --sample | --first | --quick]", file=sys.stderr)
        return 2
    orrery = os.path.abspath(programs[0])
    quick = modes == ["--quick"] and os.environ.get("TEST_ALL") != "1"
    try:
        if quick or modes in (["--first"], ["--quick"]):
            agree, told = compare_first(orrery, quick)
        elif modes == ["--short"]:
            agree, told = compare_short(orrery)
        elif modes == ["--sample"]:
            agree, told = compare_sample(orrery)
        else:
            agree, told = compare_all(orrery, update=modes == ["--update"])
    except (BadRun, OSError) as error:
        print(f"{error}\n0 passed, 1 failed")
        return 1
    for text in told:
        print(text)
    others = () if modes == ["--sample"] else OTHERS
    skips = [f"{directory}: needs pinned versions of third-party software" for directory in others]
    if modes in (["--first"], ["--quick"]):
        left_out = "long variants and later runs" if quick else "later runs"
        skips.append(f"{left_out}: needs an optimized build without sanitizers")
    for skip in skips:
        print(f"skipped: {skip}")
    print(f"{agree} passed, {len(told)} failed, {len(skips)} skipped")
    return 1 if told or not agree else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
