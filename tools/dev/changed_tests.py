#!/usr/bin/env python3
"""Selects the tests of the C++ code that has changed since a commit: changed_tests.py COMMIT [--slice]

Run it from the root. --slice adds a slice of the new code, which the hash of HEAD chooses.

tests/ mirrors the tree. A changed source selects the tests of its directory, or of the nearest directory above it that
has tests. A changed test selects itself. Prints "target NINJA_TARGET" for each program to build, and "test PATH" for
each test file to run.
"""

import pathlib
import re
import subprocess
import sys
from collections.abc import Iterable

from new_code import changed_files, current_slice, new_files

NOT_COMPILED_WITH_THE_TESTS = ("tests/data/", "tests/fuzz/", "tests/outside/", "tools/teach/labs/kit/")
TEST_PROGRAM = re.compile(r"'(\w+)' *: *\[ *files\(")


def programs_in(directory: pathlib.Path) -> list[str]:
    build = directory / "meson.build"
    return TEST_PROGRAM.findall(build.read_text(encoding="utf-8")) if build.is_file() else []


def tests_for(source: pathlib.Path, program: pathlib.Path) -> list[pathlib.Path]:
    """Returns the tests in the nearest directory at or above `source`, or else all those of the test program."""
    for directory in source.parents:
        found = [*directory.glob("*_test.cpp"), *directory.glob("*_test.py")]
        if found and directory.is_relative_to(program):
            return found
    listed = re.findall(r"'([\w/]+_test\.cpp)'", (program / "meson.build").read_text(encoding="utf-8"))
    return [program / name for name in listed]


def select(root: pathlib.Path, changed: Iterable[str]) -> tuple[set[str], set[str]]:
    """Returns the Ninja targets and the test files for the changed paths."""
    targets: set[str] = set()
    tests: set[pathlib.Path] = set()
    for path in changed:
        if not path.endswith((".cpp", ".hpp")) or path.startswith(NOT_COMPILED_WITH_THE_TESTS):
            continue
        mirrored = pathlib.Path("tests", path.removeprefix("tests/"))
        # The system tests stand in for code that has no test directory above it.
        directory = next((root / each for each in mirrored.parents if programs_in(root / each)), root / "tests/system")
        if not path.endswith("_test.cpp"):
            tests.update(tests_for(root / mirrored, directory))
        elif (root / path).is_file():
            tests.add(root / path)
        else:
            continue
        targets.update(f"tests/{name}_tests" for name in programs_in(directory))
        targets.add("tools/orrery")
        if directory == root / "tests/sim/scenario":
            targets.add("tests/sim/scenario/language_schema")  # an argument of schema_test.py
        if directory == root / "tests/tools/cli/testing":
            targets.add("one_file_programs")  # the arguments of programs_test.py
    return targets, {test.relative_to(root).as_posix() for test in tests}


def main(commit: str, with_slice: bool) -> int:
    try:
        paths = changed_files(commit) + (current_slice(new_files()) if with_slice else [])
        targets, tests = select(pathlib.Path.cwd(), paths)
    except subprocess.CalledProcessError:
        print(f"{commit}: expected a commit of this clone", file=sys.stderr)
        return 2
    for line in [*(f"target {each}" for each in sorted(targets)), *(f"test {each}" for each in sorted(tests))]:
        print(line)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:] == ["--slice"]))
