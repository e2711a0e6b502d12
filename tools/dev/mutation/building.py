"""Builds a copy of the tree with many changes in it. What does not compile is left out, and others take its place."""

import json
import pathlib
import shutil
import subprocess
from collections.abc import Callable, Sequence
from dataclasses import asdict

from places import Place, fitting, read, write
from rewriting import HEADER_PATH, Rewritten, blamed, header

ROUNDS_MAX = 12  # compile attempts, each without the changes that failed before


class BuildFailed(Exception):
    """The copy does not compile, and no change is to blame."""


def copy_tree(root: pathlib.Path, copy: pathlib.Path, chosen: Sequence[Place]) -> dict[str, Rewritten]:
    """Syncs tracked and unignored files to `copy`, with the changes applied. Identical files are not touched."""
    listed = subprocess.run(["git", "ls-files", "-z", "-co", "--exclude-standard"], cwd=root, stdout=subprocess.PIPE,
                            check=True).stdout.decode()
    wanted = {path for path in listed.split("\0") if path and (root / path).is_file()}
    files = {}
    for path in sorted(wanted):
        text = read(root / path)
        changes = [(number, place) for number, place in enumerate(chosen, 1) if place.path == path]
        if changes:
            files[path] = Rewritten(text, changes)
            text = files[path].text
        write(copy / path, text)
        shutil.copymode(root / path, copy / path)
    write(copy / HEADER_PATH, header(len(chosen) + 1))
    for folder in ("algorithms", "sim", "tests", "tools", "scenarios"):
        for file in (copy / folder).rglob("*"):
            path = str(file.relative_to(copy))
            if file.is_file() and path not in wanted and path != HEADER_PATH and "__pycache__" not in file.parts:
                file.unlink()
    return files


def configure(copy: pathlib.Path) -> None:
    script = '. tools/dev/setup.sh; configure build "$(default_compiler)"; compile build build.ninja --add=all'
    subprocess.run(["bash", "-ec", script], cwd=copy, check=True)


def compile_with(root: pathlib.Path, copy: pathlib.Path, chosen: Sequence[Place], targets: Sequence[str],
                 jobs: int) -> set[int]:
    """Returns the numbers of the changes that the compiler does not accept; none when everything is built."""
    files = copy_tree(root, copy, chosen)
    done = subprocess.run(["ninja", "-C", "build", "-k", "0", f"-j{jobs}", *targets], cwd=copy, text=True, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace")
    (copy / "build/changes.log").write_text(done.stdout, encoding="utf-8")
    bad = blamed(done.stdout, files) if done.returncode else set()
    if done.returncode and not bad:
        raise BuildFailed(f"{copy} does not build, see build/changes.log there")
    return bad


def build(root: pathlib.Path, copy: pathlib.Path, order: Sequence[Place], most: int, libraries: Sequence[str],
          targets: Sequence[str], jobs: int, say: Callable[[str], None]) -> tuple[list[Place], list[Place]]:
    """Builds the first `most` changes of `order` that compile. Returns them, numbered from 1, and those that don't."""
    refused: list[Place] = []
    chosen = fitting(order, most)
    stage = list(libraries)  # libraries first: they reveal most compile errors
    for _ in range(ROUNDS_MAX):
        say(f"compiling {len(chosen)} changes")
        bad = compile_with(root, copy, chosen, stage, jobs)
        if not bad and stage == list(targets):
            return chosen, refused
        if not bad:
            stage = list(targets)
            continue
        refused += [chosen[number - 1] for number in sorted(bad)]
        chosen = [place for number, place in enumerate(chosen, 1) if number not in bad]
    raise BuildFailed(f"{copy}: still not compiling after {ROUNDS_MAX} times, see build/changes.log there")


def save(file: pathlib.Path, state: str, chosen: Sequence[Place]) -> None:
    """Records which changes are built, and for which `state` of the sources, so that a later run can resume."""
    file.write_text(json.dumps({"state": state, "changes": [asdict(place) for place in chosen]}), encoding="utf-8")


def load(file: pathlib.Path, state: str) -> list[Place]:
    """Returns the changes in the program that is built; none if the sources have changed since."""
    if not file.is_file():
        return []
    saved = json.loads(file.read_text(encoding="utf-8"))
    return [Place(**place) for place in saved["changes"]] if saved["state"] == state else []
