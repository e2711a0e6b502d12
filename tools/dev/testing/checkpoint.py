"""Remembers which shards have passed, so that a run that was stopped can continue while the sources stay the same.

Like the records of the linter, a checkpoint depends on contents and not on the directory, so any clone can continue it.
"""

import dataclasses
import hashlib
import json
import os
import pathlib
import subprocess
from collections.abc import Sequence

from testing.results import Result, Skip


def state_of_tree(root: pathlib.Path) -> str:
    """Returns a hash of the names and contents of all files that git does not ignore. Empty outside a git checkout."""
    listed = subprocess.run(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=root,
                            capture_output=True, text=True, check=False)
    if listed.returncode != 0:
        return ""
    digest = hashlib.sha256()
    for name in sorted(listed.stdout.split("\0")):
        if (root / name).is_file():
            digest.update(name.encode() + hashlib.sha256((root / name).read_bytes()).digest())
    return digest.hexdigest()


def state_of_run(root: pathlib.Path, builds: Sequence[str]) -> str:
    """Like state_of_tree(), but also covers the compiler, the libraries and the options of the builds and the tests."""
    tree = state_of_tree(root)
    files = [pathlib.Path(build, name) for build in builds for name in ("configured-for", "optional-libraries")]
    if not tree or not all(file.is_file() for file in files):
        return ""
    parts = [tree, *(file.read_text(encoding="utf-8").replace(str(root), "") for file in files),
             *(os.environ.get(name, "") for name in ("CI", "ASAN_OPTIONS", "UBSAN_OPTIONS"))]
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()


def checkpoint_file(state: str) -> pathlib.Path:
    directory = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "orrery-tests")
    directory.mkdir(exist_ok=True, parents=True)
    return directory / f"stopped-{state}.json"


class Checkpoint:
    def __init__(self, file: pathlib.Path, state: str) -> None:
        """Loads the results that were saved for this `state`. An empty state matches nothing."""
        self.file = file
        self.state = state
        self.passed: dict[str, Result] = {}
        saved = json.loads(file.read_text(encoding="utf-8")) if state and file.is_file() else {}
        for key, (count, skips) in saved.get(state, {}).items():
            self.passed[key] = Result(passed=count, skips=[Skip(*skip) for skip in skips])

    def add(self, key: str, result: Result) -> None:
        """A shard that failed is not saved, so it runs again."""
        if result.failed:
            return
        self.passed[key] = result
        results = {name: (each.passed, [dataclasses.astuple(skip) for skip in each.skips])
                   for name, each in self.passed.items()}
        pending = self.file.with_suffix(".new")
        pending.write_text(json.dumps({self.state: results}), encoding="utf-8")
        pending.replace(self.file)

    def discard(self) -> None:
        self.file.unlink(missing_ok=True)
