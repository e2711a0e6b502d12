#!/usr/bin/env python3
"""Looks at new code only: the second half of tools/lint.

Run it from the root. New is what came after BASE; a file that was only moved or copied is not.
"""

import argparse
import concurrent.futures
import functools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterator
from typing import NamedTuple

from lint_records import LintRecords, shared_directory
from new_code import BASE, base_of_change, changed_files, new_files
from testing.selection import Part

# The static analyzer follows only calls of small functions. Its deep mode takes hours on this tree.
SHALLOW_ANALYSIS = ["-Xclang", "-analyzer-config", "-Xclang", "mode=shallow"]
# Even so it takes twice as long as all other checks together, so the check of each change leaves it out.
# The analyzer turns off -Werror, and without it Clang would stop at its own warnings about doctest.
NO_ANALYSIS = ["--checks=-clang-analyzer-*", "--extra-arg=-Wno-error"]
# The analyzer follows pointers through gigabytes of small objects, which is faster in transparent huge pages.
HUGE_PAGES = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1:glibc.malloc.top_pad=268435456"}
CPP = (".cpp", ".hpp")
PAGE = "tools/teach/web/page"
KIT = "tools/teach/labs/kit/"  # its solutions are built next to the framework

Check = Callable[[], list[list[str]]]  # returns the findings of each file that it covers


def output_of(*command: str, check: bool = True) -> str:
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if check and done.returncode != 0:
        sys.exit(f"{' '.join(command[:3])} ended with status {done.returncode}: {done.stdout.strip()}")
    return done.stdout


def require_commit(commit: str) -> None:
    if subprocess.run(["git", "cat-file", "-e", f"{commit}^{{commit}}"], stderr=subprocess.DEVNULL).returncode != 0:
        print(f"commit {commit} is not in this clone; expected the full history (git fetch --unshallow)")
        sys.exit(2)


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

    entries = json.loads(pathlib.Path(folder, "compile_commands.json").read_text(encoding="utf-8"))
    for entry in entries:
        compiled = pathlib.Path(entry["directory"], entry["file"])
        joined = re.findall(r"^#include<(.*)>$", compiled.read_text(encoding="utf-8"), re.MULTILINE)
        sources = [os.path.relpath(path) for path in joined or [compiled]]
        places = {os.path.dirname(path) for path in sources}
        flags = flags_of(entry["command"], folder)
        files = [path for path in left
                 if path in sources or (path.endswith(".hpp") and os.path.dirname(path) in places)]
        if files:
            add(entry["file"], flags, files)
    flags = flags_of(entries[0]["command"], folder)  # of a library; some tests are built as C++20
    for path in list(left):  # files that this build does not compile
        add(f"{path}.cpp", [*flags, f"-I{KIT}frames/c++"] if path.startswith(KIT) else flags, [path])
    return sorted(units, key=lambda unit: -sum(map(os.path.getsize, unit.files)))


class Analysis(NamedTuple):
    findings: dict[str, list[str]]  # of each file of the unit
    is_complete: bool  # a compile error or a crash hides the findings of other files


def tidy(unit: Unit, program: list[str]) -> Analysis:
    done = subprocess.run([*program, "--quiet", str(unit.source), "--", *unit.flags, *SHALLOW_ANALYSIS],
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
    has_crashed = done.returncode not in (0, 1)  # 1 also stands for findings in older headers
    if has_crashed:
        findings[unit.files[0]].append(f"{unit.source}: clang-tidy ended with status {done.returncode}")
    return Analysis(findings, not has_crashed and "clang-diagnostic-" not in said)


def require_working_tidy(folder: str, program: list[str]) -> None:
    """A clang-tidy that reported nothing would let every file pass."""
    source = pathlib.Path(folder, "known_finding.cpp")
    source.write_text("#include <vector>\nbool f(std::vector<int>& v) { return v.size() == 0; }\n", encoding="utf-8")
    if "container-size-empty" not in str(tidy(Unit(source, [], [os.path.relpath(source)]), program)):
        sys.exit(f"{source}: expected a finding of {program[0]}")


def tidy_and_record(unit: Unit, program: list[str], records: LintRecords) -> list[list[str]]:
    findings, is_complete = tidy(unit, program)
    for path in unit.files:
        if is_complete and not findings[path]:
            records.add(path)
    print(f"orrery: clang-tidy has checked {unit.files[0]} and {len(unit.files) - 1} more", file=sys.stderr)
    return list(findings.values())


def cpp_checks(paths: list[str], folder: str, program: list[str]) -> list[Check]:
    # Code that is built in other projects includes Orrery's headers by the paths that those projects use.
    others = ("tools/cli/templates/project/", "tools/sdk/examples/mailbox/", "tests/outside/", "tests/data/")
    sources = [path for path in paths if path.endswith(CPP) and not path.startswith(others)]
    require_working_tidy(folder, program)
    settings = output_of(*program, "--version") + shlex.join(program)
    settings += output_of("cat", ".clang-tidy", "meson.build", __file__)
    dependencies = json.loads(output_of("meson", "introspect", "--dependencies", folder))
    settings += repr(sorted({(each["name"], each["version"]) for each in dependencies}))
    records = LintRecords(shared_directory(), settings)
    left = [path for path in sources if not records.has_passed(path)]
    unchanged = len(sources) - len(left)
    if unchanged:
        print(f"orrery: {unchanged} files have passed clang-tidy before, and have not changed", file=sys.stderr)
    return [lambda: [[]] * unchanged,
            *(functools.partial(tidy_and_record, unit, program, records) for unit in units_of(folder, left))]


def findings_of_scripts(paths: list[str]) -> list[list[str]]:
    """mypy gets one file at a time, because scripts in different directories may have the same module name."""
    findings: dict[str, list[str]] = {path: [] for path in paths}
    python = [path for path in paths if is_script(path, "python")]
    for line in output_of("flake8", *python, check=False).splitlines() if python else []:
        findings.get(line.partition(":")[0], findings[python[0]]).append(line)
    for path in paths:
        if path not in python:
            findings[path] += output_of("shellcheck", "-x", "-f", "gcc", path, check=False).splitlines()
        elif not path.startswith("tests/"):
            findings[path] += output_of("mypy", "--strict", "--ignore-missing-imports", "--follow-imports=silent",
                                        "--no-error-summary", path, check=False).splitlines()
    return list(findings.values())


def page_findings(*command: str) -> list[str]:
    """Runs one of the web page's npm tools on all of its code."""
    done = subprocess.run(["npx", "--no-install", *command], cwd=PAGE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, check=False)
    return [f"{PAGE}: {command[0]} failed", *done.stdout.splitlines()] if done.returncode != 0 else []


def format_findings(since: str) -> list[str]:
    """Returns a line for each file whose changed lines clang-format would lay out otherwise."""
    said = output_of("git", "clang-format", "--diff", "--extensions", "cpp,hpp", since, check=False)
    return [f"{path}: clang-format lays out changed lines otherwise (git clang-format {since})"
            for path in re.findall(r"^\+\+\+ b/(.*)$", said, re.MULTILINE)]


def single(function: Callable[..., list[str]], *arguments: str) -> Check:
    return lambda: [function(*arguments)]


def run_in_parallel(checks: list[Check]) -> Iterator[list[str]]:
    """Yields the findings of each check as soon as it ends."""
    pool = concurrent.futures.ThreadPoolExecutor(int(os.environ.get("JOBS") or os.cpu_count() or 1))
    try:
        for done in concurrent.futures.as_completed([pool.submit(check) for check in checks]):
            yield from done.result()
    finally:
        pool.shutdown(cancel_futures=True)


def part_of(paths: list[str], part: Part) -> list[str]:
    """Neighbors stay in one part, because they are analyzed together."""
    groups = {path: tuple(os.path.dirname(path).split("/")[:2]) for path in paths}
    chosen = part.of(sorted(set(groups.values())))
    return [path for path in paths if groups[path] in chosen]


def main() -> int:
    parser = argparse.ArgumentParser(prog="tools/lint", usage="see tools/lint --help")
    parser.add_argument("directory", help="a build directory that is configured with Clang")
    parser.add_argument("tidy", help="the clang-tidy of that Clang")
    parser.add_argument("--since", default=BASE)
    parser.add_argument("--changed", action="store_true")
    parser.add_argument("--shard", type=Part.parse, default=Part())
    options = parser.parse_args()
    since = base_of_change() if options.changed else options.since
    for commit in (BASE, since):
        require_commit(commit)
    changed = set(changed_files(since))
    paths = part_of([path for path in new_files() if path in changed], options.shard)
    print(f"orrery: linting the changes since {since}", file=sys.stderr)
    scripts = [path for path in paths if is_script(path, "python") or is_script(path, "bash")]
    # The quick checks start first, and findings are printed at once.
    checks: list[Check] = [single(format_findings, since), functools.partial(findings_of_scripts, scripts)]
    if any(path.startswith(PAGE) for path in changed):
        checks += [single(page_findings, "tsc", "--noEmit"), single(page_findings, "eslint", ".")]
    checks += cpp_checks(paths, options.directory, [options.tidy, *(NO_ANALYSIS if options.changed else [])])
    passed = failed = 0
    for findings in run_in_parallel(checks):
        if findings:
            print(*findings, sep="\n", flush=True)
            failed += 1
        else:
            passed += 1
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
