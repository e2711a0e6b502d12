#!/usr/bin/env python3
"""Prints what the selected tests need as arguments of build.py, one on each line, so that nothing else is built."""

import argparse
import json
import os
import pathlib
from collections.abc import Sequence

from testing import selection, shards


def needed_targets(build: str, tiers: Sequence[str], patterns: Sequence[str]) -> set[str]:
    listed = json.loads(pathlib.Path(build, "meson-info/intro-targets.json").read_text(encoding="utf-8"))
    targets = {target["id"]: target for target in listed}
    needed: set[str] = set()
    for test in shards.tests_of(build):
        programs = [targets[each] for each in test["depends"]]
        files = [*test["cmd"], *(file for program in programs for file in program["extra_files"])]
        is_named = not patterns or any(selection.matches(pattern, test["name"], shards.source_path(build, file))
                                       for pattern in patterns for file in files)
        if is_named and shards.marks_to_run(tiers, test):
            needed.update(os.path.relpath(program["filename"][0], os.path.realpath(build)) for program in programs)
    return needed


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/test", usage="see tools/test --help")
    parser.add_argument("build", nargs="?", help="a configured build directory; without one, only checks the options")
    selection.add_options(parser)
    options = parser.parse_args()
    if options.build and (needed := needed_targets(options.build, options.tier, options.only)):
        components = selection.QUICK_COMPONENTS if set(options.tier) == {"quick"} else ["all"]
        print(*sorted(needed), *(f"--add={name}" for name in components), sep="\n")
