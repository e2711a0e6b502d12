#!/usr/bin/env python3
"""Fetches the server of each shipped database scenario, and runs the scenario with one server killed.

That tests the recipes, the drivers and the checkers. The scenarios' random faults are left to fuzzing campaigns,
because they find real bugs in these servers.
`.ci/run databases` runs this; tools/test does not.
"""

import argparse
import functools
import json
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, suite_of  # noqa: E402

PROGRAMS = ROOT / "scenarios/programs"
KILL = [{"at": "10s", "crash": "n1", "lose": "nothing", "for": "1s"}]
SECONDS_PER_SCENARIO_MAX = 3600


def image_of(path):
    scenario = json.loads(path.read_text(encoding="utf-8"))
    base = scenario.get("extends")
    return scenario.get("system", {}).get("image") or (base and image_of(path.parent / base))


def shipped_images():
    return {path.stem: image for path in sorted(PROGRAMS.glob("*.json")) if (image := image_of(path))}


def fetch(orrery, name):
    needs.seccomp(orrery)
    needs.mounts(orrery)
    subprocess.run([PROGRAMS / "fetch.py", shipped_images()[name]], stdout=subprocess.DEVNULL, check=True)


def check(name, orrery):
    fetch(orrery, name)
    ran = subprocess.run([orrery, "run", PROGRAMS / f"{name}.json", "--set", f"faults={json.dumps(KILL)}", "--json"],
                         capture_output=True, text=True, timeout=SECONDS_PER_SCENARIO_MAX, check=False)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    for result in json.loads(ran.stdout)["results"]:
        passed = {claim["name"] for claim in result["claims"] if claim["status"] == "held"}
        assert {"assert: a write is served again", "assert: replicas agree"} <= passed, passed


def main():
    known = {name: functools.partial(check, name) for name in shipped_images()}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=pathlib.Path, metavar="ORRERY")
    parser.add_argument("names", nargs="*", default=[], metavar="NAME", help=f"default: {', '.join(known)}")
    arguments = parser.parse_args()
    if unknown := [name for name in arguments.names if name not in known]:
        parser.error(f"unknown scenario: {', '.join(unknown)}; expected one of: {', '.join(known)}")
    orrery = arguments.orrery.resolve()
    names = arguments.names or known
    return run_and_summarise(suite_of({name: functools.partial(known[name], orrery) for name in names}))


if __name__ == "__main__":
    sys.exit(main())
