#!/usr/bin/env python3
"""Measures how well saved failures work as regression tests, on the example applications and on four rare bugs.

Usage: replay_score.py ORRERY [NAME...]

For each, in a copy of the sources: finds four failing seeds and minimizes one. Then counts the seeds that still fail
with an added log line, rechecks the file after three harmless edits, and runs and rechecks it with the bug fixed.
"""

import contextlib
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]
SOURCES = ("scenarios/applications", "tests/data/replay/rare")
FIX = ("--set", 'system.environment.FIXED="1"')
# Each edit inserts its second text before the first, in the code that all drivers share.
EDITS = {
    "log line": ("    connection = http", '    print("sending", method, path)\n'),
    "one more request": ("    connection = http",
                         '    if not hasattr(attempt, "warm"):\n'
                         '        attempt.warm = True\n'
                         '        with __import__("contextlib").suppress(OSError):\n'
                         '            probe = __import__("socket").create_connection((host, 8000), 1)\n'
                         '            probe.send(b"PING / HTTP/1.1\\r\\n\\r\\n")\n'
                         '            probe.recv(999)\n'),
    "slower start": ("    end = time.monotonic()", "    time.sleep(0.4)\n"),
}


def report(*arguments: str) -> Any:
    ran = subprocess.run([ORRERY, *arguments, "--json"], capture_output=True, text=True, check=False)
    if not ran.stdout:
        sys.exit(ran.stderr)
    return json.loads(ran.stdout)


@contextlib.contextmanager
def edited(name: str) -> Iterator[None]:
    path = pathlib.Path("scenarios/applications/testing.py")
    original = path.read_text(encoding="utf-8")
    place, addition = EDITS[name]
    assert place in original, name
    path.write_text(original.replace(place, addition + place), encoding="utf-8")
    yield
    path.write_text(original, encoding="utf-8")


def verdict(saved: str, *options: str) -> str:
    (result,) = report("recheck", saved, *options)["results"]
    stages = ", ".join(f"{stage['stage']} {stage['passed']}/{stage['runs']}" for stage in result["stages"])
    return f"{result['verdict']} (passed: {stages})"


def score(path: pathlib.Path) -> dict[str, object]:
    target = f"{path}#buggy" if "variants" in json.loads(path.read_text(encoding="utf-8")) else str(path)
    fuzz = ("fuzz", target, "--expect", "pass", "--seeds")
    found = report(*fuzz, "1..400", "--max-failures", "4", "--out", path.stem)
    seeds = [each["seed"] for each in found["failures"]]
    saved = f"{path.stem}/{found['groups'][0]['id']}.json"
    row: dict[str, object] = {"name": path.stem, "failure": found["groups"][0]["id"], "failing seeds": seeds}
    with edited("log line"):
        row["kept with a log line"] = len(report(*fuzz, ",".join(f"{each}..{each}" for each in seeds))["failures"])
    for name in EDITS:
        with edited(name):
            row[name] = verdict(saved)
    return row | {"fixed": verdict(saved, *FIX)}


if __name__ == "__main__":
    ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
    with tempfile.TemporaryDirectory() as directory, contextlib.chdir(directory):
        pathlib.Path(directory).chmod(0o755)  # for the user postgres
        for source in SOURCES:
            for scenario in sorted(pathlib.Path(shutil.copytree(ROOT / source, source)).glob("[!_]*.json")):
                if scenario.stem in sys.argv[2:] or len(sys.argv) == 2:
                    print(json.dumps(score(scenario)), flush=True)
