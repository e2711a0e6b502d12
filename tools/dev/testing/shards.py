"""Selects tests from Meson's build directories and divides them into shards: one per script or C++ source file."""

import functools
import json
import os
import pathlib
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from testing import doctest_programs, process, scripts, selection
from testing.results import Result

ROOT = pathlib.Path(__file__).resolve().parents[3]

MesonTest = dict[str, Any]  # an element of `meson introspect --tests`


@dataclass(frozen=True)
class Shard:
    build: str  # the build directory
    name: str  # of the Meson test
    source: str  # relative to the root of the tree
    run: Callable[[], Result]

    @property
    def label(self) -> str:
        return f"{self.build}: {self.source}"

    @property
    def key(self) -> str:
        """Unique within a build directory, unlike the source: several tests can run one script."""
        return f"{self.source}: {self.name}"

    def matches(self, pattern: str) -> bool:
        return selection.matches(pattern, self.name, self.source)


def tests_of(build: str) -> list[MesonTest]:
    """Returns nothing for a directory that was never configured."""
    try:
        return list(json.loads(pathlib.Path(build, "meson-info/intro-tests.json").read_text(encoding="utf-8")))
    except (OSError, ValueError):
        return []


def suites_of(test: MesonTest) -> list[str]:
    return [suite.split(":")[-1] for suite in test.get("suite", [])]


def is_in_suite(name: str, test: MesonTest) -> bool:
    return name in suites_of(test)


def marks_to_run(tiers: Sequence[str], test: MesonTest) -> Sequence[str]:
    """Returns the tiers, as the test's own cases are marked, that belong to `tiers`; none if the test is left out.

    The Meson suite `components` is the tier of a test's unmarked cases. That of another tier is the whole test's.
    """
    suite = next((each for each in suites_of(test) if each in selection.TIERS), None)
    if suite == "components":
        return [mark for mark in selection.TIERS if (suite if mark == "quick" else mark) in tiers]
    if suite is None:
        return tiers
    return selection.TIERS if suite in tiers else []


def plan(ready: Sequence[str], broken: Sequence[str],
         programs: Sequence[str] = ()) -> tuple[list[tuple[str, MesonTest]], list[str]]:
    """Returns the tests to run, each with its build directory, and an error for each directory that has none."""
    chosen: list[tuple[str, MesonTest]] = []
    errors = [f"{build}: was not built" for build in broken]
    tree_seen: set[str] = set()
    for build in [*ready, *broken]:
        tests = tests_of(build)
        for test in tests:
            if is_in_suite("tree", test):
                if test["name"] not in tree_seen:
                    tree_seen.add(test["name"])
                    chosen.append((build, test))
            elif build in ready:
                chosen.append((build, test))
        if build in ready and all(is_in_suite("tree", test) for test in tests):
            errors.append(f"{build}: has no tests")
    for build in programs:
        golden = [(build, test) for test in tests_of(build) if is_in_suite("golden", test)]
        chosen += golden
        if not golden:
            errors.append(f"{build}: has no tests")
    return chosen, errors


def source_path(build: str, file: str) -> str:
    """Returns the path from the root of the tree of a file as the compiler or Meson names it."""
    path = pathlib.Path(os.path.realpath(os.path.join(build, file)))
    if path.is_relative_to(ROOT) and path.exists():
        return path.relative_to(ROOT).as_posix()
    _, found, rest = path.as_posix().rpartition("/tests/")  # another checkout, or a remapped __FILE__
    return f"tests/{rest}" if found else file


def shards_of(build: str, test: MesonTest, tiers: Sequence[str] = selection.TIERS) -> list[Shard]:
    """A program that can't list its cases becomes one shard that fails."""
    name, arguments, tier = test["name"], test["cmd"], selection.tier_of(suites_of(test))
    marks = marks_to_run(tiers, test)
    environment = {**test.get("env", {}), "ORRERY_TIERS": ",".join(marks), "ORRERY_TESTED": os.path.realpath(build)}
    command = process.Command(arguments, test.get("workdir") or build, environment, test["timeout"] or 0)
    script = next((source_path(build, each) for each in arguments if each.endswith(".py")), name)
    if not marks:
        return [Shard(build, name, script, lambda: Result(scripts_left_out=1))]
    if not doctest_programs.is_doctest_program(arguments[0]):
        return [Shard(build, name, script, functools.partial(scripts.run, command, script, tier))]
    try:
        files = doctest_programs.tiers_by_file(command)
    except doctest_programs.ListingError as error:
        failure = Result(failed=1, failures=[f"{name}: can't list its cases"], output=str(error))
        return [Shard(build, name, "", lambda: failure)]
    shards = []
    for file, listed in files.items():
        source = source_path(build, file)
        run = functools.partial(doctest_programs.run, command, source, file, listed, marks, tier)
        shards.append(Shard(build, name, source, run))
    return shards


def select(shards: Sequence[Shard], patterns: Sequence[str]) -> list[Shard]:
    """Returns all shards if there is no pattern. Those whose sources are unknown are always selected."""
    chosen = [shard for shard in shards if not patterns or not shard.source or any(map(shard.matches, patterns))]
    return sorted(chosen, key=lambda shard: (shard.build, shard.key))
