"""A directory that looks like a built checkout to tools/dev/swarms, with swarms that take milliseconds per seed."""

import json
import pathlib
import shutil

ROOT = pathlib.Path(__file__).resolve().parents[2]
SWARMS = ("echo/chaos.json", "guests/canonical-raft-members.json", "guests/canonical-raft.json")
SEEDED_BUG = "echo.answer_before_durable"


def write_swarm(checkout: pathlib.Path, name: str, **changes: object) -> None:
    """Writes scenarios/NAME. It passes with every seed; with mutants=[SEEDED_BUG] it fails with every seed."""
    swarm: dict[str, object] = {
        "name": name,
        "duration": "200ms",
        "system": {"kind": "echo", "nodes": 1},
        "luck": "quiet",  # a crash loses all unsynced writes
        "disk": {"sync": "50ms"},
        "budget": "none",
        "faults": [{"id": "crash", "at": "140ms", "crash": "n1", "for": "10ms"}],
        "workload": [{"id": "w", "kind": "words", "clients": 1, "think": "10ms"}],
        **changes,
    }
    path = checkout / "scenarios" / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(swarm))


def copy_from_repository(checkout: pathlib.Path, *paths: str) -> None:
    for path in paths:
        (checkout / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / path, checkout / path)


def write_script(path: pathlib.Path, body: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\nset -e\n{body}\n")
    path.chmod(0o755)


def create(checkout: pathlib.Path, orrery: pathlib.Path) -> None:
    """`orrery` is the absolute path of the program."""
    copy_from_repository(checkout, "tools/dev/swarms", "scenarios/echo/remembers.json")
    for name in SWARMS:
        write_swarm(checkout, name)
    write_swarm(checkout, "programs/etcd-chaos.json", system="invalid, because this file must never be selected")
    (checkout / "build/tools").mkdir(parents=True)
    (checkout / "build/tools/orrery").symlink_to(orrery)
