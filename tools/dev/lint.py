#!/usr/bin/env python3
"""Looks at new code only: the second half of tools/lint.

Usage: lint.py FOLDER [COMMIT]     (from the root; FOLDER is configured)

New is what came after BASE; a file that was only moved or copied is not. Every new file is checked, or with COMMIT
every new file that has changed since that commit.
"""

import concurrent.futures
import itertools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from typing import NamedTuple

from changed_tests import changed_files

BASE = "8385e27"  # the last commit before these checks
# Each assertion of a test doubles the paths through it, so on tests the static analyzer follows fewer calls.
SHALLOW_ANALYSIS = ["-Xclang", "-analyzer-config", "-Xclang", "mode=shallow"]
# The analyzer follows pointers through gigabytes of small objects, which is faster in transparent huge pages.
HUGE_PAGES = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1:glibc.malloc.top_pad=268435456"}
CPP = (".cpp", ".hpp")
KIT = "tools/teach/labs/kit/"  # its solutions are built next to the framework


def output_of(*command: str, check: bool = True) -> str:
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if check and done.returncode != 0:
        sys.exit(f"{' '.join(command[:3])} ended with status {done.returncode}: {done.stdout.strip()}")
    return done.stdout


def require_commit(commit: str) -> None:
    if subprocess.run(["git", "cat-file", "-e", f"{commit}^{{commit}}"], stderr=subprocess.DEVNULL).returncode != 0:
        print(f"commit {commit} is not in this clone; expected the full history (git fetch --unshallow)")
        sys.exit(2)


def added_files() -> list[str]:
    """Returns the files added since BASE that are still there."""
    added = output_of("git", "diff", "--diff-filter=A", "-M30%", "-C50%", "-l0", "--name-only", BASE, "--").split()
    added += output_of("git", "ls-files", "--others", "--exclude-standard").split()
    return sorted(path for path in added if os.path.isfile(path))


def is_script(path: str, language: str) -> bool:
    if path.endswith({"python": ".py", "bash": ".sh"}[language]):
        return True
    if "." in os.path.basename(path):
        return False
    with open(path, "rb") as file:
        first = file.readline()
    return first.startswith(b"#!") and language.encode() in first


class Unit(NamedTuple):
    """New files that are compiled together, as in the unity build, so their includes are analyzed only once."""

    source: pathlib.Path
    flags: list[str]
    files: list[str]


def flags_of(command: str, folder: str) -> list[str]:
    """Returns the flags of a compile command, without the compiler and the files."""
    words = shlex.split(command)
    first = next(i for i, word in enumerate(words) if word.startswith("-"))
    return [re.sub(r"^-I(?!/)", f"-I{folder}/", word) for word in words[first:words.index("-o")]
            if not word.startswith(("-M", "tests/", "sim/", "tools/", "algorithms/")) and not word.endswith(".d")]


def units_of(folder: str, new: list[str]) -> list[Unit]:
    """Returns units with all of the C++ files `new`, the largest first."""
    units = []
    left = list(new)

    def add(name: str, flags: list[str], files: list[str]) -> None:
        # This file name tells the static analyzer that the included files are sources.
        source = pathlib.Path(folder, "lint", "UnifiedSource-" + name.replace("/", "-"))
        source.parent.mkdir(exist_ok=True)
        source.write_text("".join(f'#include "{os.path.abspath(path)}"\n' for path in sorted(files)), encoding="utf-8")
        units.append(Unit(source, flags, files))
        left[:] = [path for path in left if path not in files]

    flags: list[str] = []
    for entry in json.loads(pathlib.Path(folder, "compile_commands.json").read_text(encoding="utf-8")):
        compiled = pathlib.Path(entry["directory"], entry["file"])
        joined = re.findall(r"^#include<(.*)>$", compiled.read_text(encoding="utf-8"), re.MULTILINE)
        sources = [os.path.relpath(path) for path in joined or [compiled]]
        places = {os.path.dirname(path) for path in sources}
        flags = flags_of(entry["command"], folder)
        files = [path for path in left
                 if path in sources or (path.endswith(".hpp") and os.path.dirname(path) in places)]
        if files:
            add(entry["file"], flags, files)
    for path in list(left):  # headers without a matching source file
        add(f"{path}.cpp", [*flags, f"-I{KIT}frames/c++"] if path.startswith(KIT) else flags, [path])
    return sorted(units, key=lambda unit: -sum(map(os.path.getsize, unit.files)))


def tidy(unit: Unit) -> dict[str, list[str]]:
    """Returns the findings of each file of the unit."""
    depth = SHALLOW_ANALYSIS if unit.files[0].startswith("tests/") else []
    done = subprocess.run(["clang-tidy", "--quiet", str(unit.source), "--", *unit.flags, *depth],
                          env={**HUGE_PAGES, **os.environ}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False)
    said = done.stdout
    findings: dict[str, list[str]] = {path: [] for path in unit.files}
    for place, rest in re.findall(r"^([^\s:]+)(:\d+:\d+: (?:warning|error): .*)$", said, re.MULTILINE):
        path = os.path.relpath(place)
        if path in findings:
            findings[path].append(path + rest)
        elif "clang-diagnostic-error" in rest:  # in an old file: the unit was not analyzed
            findings[unit.files[0]].append(path + rest)
    if done.returncode not in (0, 1):  # 1 also stands for findings in older headers
        findings[unit.files[0]].append(f"{unit.source}: clang-tidy ended with status {done.returncode}")
    return findings


def cpp_findings(paths: list[str], folder: str) -> Iterator[list[str]]:
    """Yields the findings of each C++ file as soon as its unit is analyzed, and reports progress on stderr."""
    # Code that is built in other projects includes Orrery's headers by the paths that those projects use.
    others = ("tools/cli/templates/project/", "tests/outside/", "tests/data/")
    sources = [path for path in paths if path.endswith(CPP) and not path.startswith(others)]
    checked = 0
    pool = concurrent.futures.ThreadPoolExecutor(int(os.environ.get("JOBS") or os.cpu_count() or 1))
    try:
        for done in concurrent.futures.as_completed([pool.submit(tidy, unit) for unit in units_of(folder, sources)]):
            yield from done.result().values()
            checked += len(done.result())
            print(f"orrery: clang-tidy has checked {checked} of {len(sources)} files", file=sys.stderr)
    finally:
        pool.shutdown(cancel_futures=True)


def script_findings(paths: list[str]) -> Iterator[list[str]]:
    """Yields the findings of each Python or shell script."""
    for path in paths:
        if is_script(path, "python"):
            output = output_of("flake8", path, check=False)
            if not path.startswith("tests/"):
                output += output_of("mypy", "--strict", "--ignore-missing-imports", "--follow-imports=silent",
                                    "--no-error-summary", path, check=False)
            yield output.splitlines()
        elif is_script(path, "bash"):
            yield output_of("shellcheck", "-x", "-f", "gcc", path, check=False).splitlines()


def format_findings() -> list[str]:
    """Returns a line for each file whose changed lines clang-format would lay out otherwise."""
    said = output_of("git", "clang-format", "--diff", "--extensions", "cpp,hpp", BASE, check=False)
    return [f"{path}: clang-format lays out changed lines otherwise (git clang-format {BASE})"
            for path in re.findall(r"^\+\+\+ b/(.*)$", said, re.MULTILINE)]


def main() -> int:
    for commit in [BASE, *sys.argv[2:]]:
        require_commit(commit)
    added = added_files()
    if sys.argv[2:]:
        added = sorted(set(added).intersection(changed_files(sys.argv[2])))
    passed = failed = 0
    # The quick checks come first, and findings are printed at once: clang-tidy can take more than an hour.
    for findings in itertools.chain([format_findings()], script_findings(added), cpp_findings(added, sys.argv[1])):
        if findings:
            print(*findings, sep="\n", flush=True)
            failed += 1
        else:
            passed += 1
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
