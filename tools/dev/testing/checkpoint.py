"""Remembers which shards have passed, so that a run that was stopped can continue while the sources stay the same."""

import dataclasses
import hashlib
import json
import pathlib
import subprocess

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
