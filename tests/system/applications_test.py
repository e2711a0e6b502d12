"""The generated faults find the bug of each application in scenarios/applications/, and its fixed version passes.

Usage: applications_test.py ORRERY

The seed of each variant `buggy` must show its bug also when every packet is a little slower.
"""

import functools
import json
import pathlib
import subprocess
import sys
from typing import Any

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support")]
import needs  # noqa: E402
from unittest_summary import nightly, run_and_summarise, slow, suite_of  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
LONG = ("leases", "seats")  # each run takes over ten seconds


def require_programs(system: Any) -> None:
    needs.seccomp(ORRERY)
    needs.mounts(ORRERY)
    needs.file("/usr/bin/python3")
    for program in ("node", "redis-server"):
        if any(program in command.split() for command in system["nodes"].values()):
            needs.program(program)
    for name in system.get("needs", {}):
        (needs.file if name.startswith("/") else needs.program)(name)


def violated_properties(target: str, *options: str) -> list[str]:
    ran = subprocess.run([ORRERY, "fuzz", target, "--jobs", "1", "--json", *options], cwd=ROOT, capture_output=True,
                         text=True, check=False)
    assert ran.returncode in (0, 1), ran.stderr
    (result,) = json.loads(ran.stdout)["results"]
    violated = [claim["name"] for claim in result["claims"] if claim["violated"]]
    assert ran.returncode == (1 if violated else 0), ran.stdout
    return violated


def load(path: pathlib.Path) -> Any:
    scenario = json.loads(path.read_text(encoding="utf-8"))
    assert scenario["extends"] == "_faults.json" and '"faults' not in json.dumps(scenario), "it has faults of its own"
    require_programs(scenario["system"])
    return scenario


def succeed(*arguments: str) -> None:
    ran = subprocess.run([ORRERY, *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
    assert ran.returncode == 0, ran.stdout + ran.stderr


def check_replay(path: pathlib.Path) -> None:
    seed = load(path)["variants"]["buggy"].get("seed", 1)
    succeed("run", f"{path}#buggy")
    succeed("run", f"{path}#fixed", "--seed", str(seed))


def check_search(path: pathlib.Path) -> None:
    expected = load(path)["variants"]["buggy"]["expect"]["violates"]
    found = violated_properties(f"{path}#buggy", "--set", "expect=pass", "--seeds", "1..50", "--max-failures", "1")
    assert found == [expected], found
    for latency in ("1ms..5ms", "1011us..5011us", "1022us..5022us"):
        succeed("run", f"{path}#buggy", "--set", f"network.latency={latency}")
    assert violated_properties(f"{path}#fixed", "--seeds", "1..3") == []


if __name__ == "__main__":
    checks = {}
    for each in sorted(ROOT.glob("scenarios/applications/[!_]*.json")):
        tier = nightly if each.stem in LONG else slow
        checks[f"{each.stem}: replay"] = tier(functools.partial(check_replay, each))
        checks[f"{each.stem}: search"] = nightly(functools.partial(check_search, each))
    sys.exit(run_and_summarise(suite_of(checks)))
