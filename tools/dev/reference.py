#!/usr/bin/env python3
"""Writes the pages of the manual that come from the program: options, properties, scenarios, terms and system calls.

Usage: reference.py ORRERY              updates glossary.md and system-calls.md, which are kept in git
       reference.py ORRERY --out DIR    writes the others, for the package and the site
       reference.py ORRERY --check      checks that those two are up to date, and that the others have content
"""

import json
import pathlib
import re
import subprocess
import sys
import textwrap
from collections.abc import Callable, Iterable

REFERENCE = pathlib.Path(__file__).resolve().parents[1] / "docs/reference"
SYSCALL_TABLE = REFERENCE.parents[1] / "intercept/linux/syscalls/table.cpp"
TERM_TABLE = REFERENCE.parents[1] / "report/results/standard_terms.cpp"
SCENARIOS = REFERENCE.parents[2] / "scenarios"
GENERATED = "<!-- Written by tools/dev/reference.py. Change the program's text, not this page. -->\n"

Term = dict[str, str]


def output_of(orrery: str, *arguments: str) -> str:
    return subprocess.run([orrery, *arguments], check=True, capture_output=True, text=True).stdout


def terms_of(orrery: str, kind: str) -> list[Term]:
    terms: list[Term] = json.loads(output_of(orrery, "list", kind, "--json"))["terms"]
    return terms


def table(heading: str, rows: Iterable[Term]) -> str:
    def cell(text: str) -> str:
        return re.sub(r"([|*\[\\])", r"\\\1", " ".join(text.split())).replace("<", "&lt;")
    return f"\n## `{heading}`\n\n| name | meaning |\n|---|---|\n" + "".join(
        f"| `{row['name']}` | {cell(row['about'])} |\n" for row in rows)


def command_options(orrery: str) -> str:
    overview = output_of(orrery, "--help")
    commands = sorted(set(re.findall(r"^  ([a-z]+)  +\S", overview, re.MULTILINE)))
    return ("# Command-line options\n\nThis is the `--help` of each command.\n"
            + "".join(f"\n## `orrery {command}`\n\n```text\n{output_of(orrery, command, '--help').strip()}\n```\n"
                      for command in commands))


def properties(orrery: str) -> str:
    families: dict[str, dict[str, Term]] = {}
    for term in terms_of(orrery, "claims"):  # several systems share a family
        families.setdefault(term["name"].split(".")[0], {}).setdefault(term["name"], term)
    return ("# Invariants and other properties\n\nA scenario lists these names under `check`. "
            "`orrery describe NAME` adds the kind of a property (invariant,\n"
            "liveness or reachability) and the mutants that violate it.\n"
            + "".join(table(family, families[family].values()) for family in sorted(families)))


def system_options(orrery: str) -> str:
    systems: dict[str, list[Term]] = {}
    for term in terms_of(orrery, "options"):
        systems.setdefault(term["system"], []).append(term)
    return ("# Options of the built-in systems\n\nA scenario sets these under `system`, beside `kind`. "
            "`orrery describe NAME` adds an option's type and default.\n"
            + "".join(table(system, systems[system]) for system in sorted(systems)))


def shipped_scenarios(_orrery: str) -> str:
    """Reads the files, because `orrery list` omits the scenarios of hosted libraries that the package lacks."""
    directories: dict[str, list[Term]] = {}
    for path in sorted(SCENARIOS.glob("*/**/[!_]*.json")):
        scenario = json.loads(path.read_text(encoding="utf-8"))
        if "name" in scenario and ("system" in scenario or "extends" in scenario):
            about = scenario.get("teach", {}).get("objective", scenario["name"])
            directory = path.parent.relative_to(SCENARIOS).as_posix()
            directories.setdefault(directory, []).append({"name": path.name, "about": about})
    return ("# Shipped scenarios\n\nRun one by its directory and name, as in `orrery run raft/leader-crash`.\n"
            + "".join(table(directory, rows) for directory, rows in directories.items()))


def system_calls() -> str:
    rows = re.findall(r'(?m)^ +(\w+)\(\d+, "(\w+)"(?:, (\w+))?(, \{)?', SYSCALL_TABLE.read_text(encoding="utf-8"))

    def names(kinds: tuple[str, ...], keep: Callable[[str, str], bool] = lambda _detail, _filtered: True) -> str:
        found = sorted(f"`{name}`" for kind, name, detail, filtered in rows if kind in kinds and keep(detail, filtered))
        return textwrap.fill(", ".join(found), 120) + "\n"

    return f"""# System calls

How each x86-64 system call of an unmodified binary is treated. A call that is not listed here is unsupported.
[Differences from Linux](linux-differences.md) has the exceptions within the modeled calls.

## Modeled

The simulator supplies the result, or decides when the kernel executes the call.

{names(("modeled", "timed"), lambda handler, filtered: not filtered and handler != "sys_absent")}
These are modeled for some arguments, and otherwise passed through:

{names(("modeled",), lambda _handler, filtered: bool(filtered))}
## Passed through

The host kernel executes these, inside the node's namespaces.

{names(("passed",))}
## Refused

Programs can do without these. The first use on a node emits the fact `RefusedCall`, which violates nothing. They fail
with `ENOSYS`, as on a kernel that was built without them:

{names(("refused",), lambda error, _filtered: error == "ENOSYS")}
Or with `EPERM`, as in an unprivileged container:

{names(("refused",), lambda error, _filtered: error == "EPERM")}
The C library tries these in every program, so they fail with `ENOSYS` without a fact:

{names(("modeled",), lambda handler, _filtered: handler == "sys_absent")}
## Unsupported

These fail with `ENOSYS` and raise `suspicion.unsupported_call`.

{names(("unsupported",))}"""


def standard_terms() -> list[list[str]]:
    """Returns the rows of the program's table, without those that are marked as textbook terms."""
    literal = r'"(?:\\.|[^"\\])*"'
    fields = ",".join([rf"((?:\s*{literal})+)"] * 5)
    return [["".join(map(json.loads, re.findall(literal, field))) for field in row]
            for row in re.findall(rf"(?m)^ +\{{{fields}\}},$", TERM_TABLE.read_text(encoding="utf-8"))]


def glossary() -> str:
    rows = "".join(f"| {name} | {meaning} | {names} |\n" for name, _, meaning, names, _ in sorted(standard_terms()))
    return f"""# Glossary

This manual uses the field's standard terms, from which some of Orrery's identifiers differ. `orrery list terms` also
defines textbook terms, such as linearizability and quorum.

| term | meaning | in scenarios, commands, output and code |
|---|---|---|
{rows}"""


TRACKED_PAGES = {"glossary.md": glossary, "system-calls.md": system_calls}
PACKAGED_PAGES = {"command-options.md": command_options, "properties.md": properties,
                  "system-options.md": system_options, "shipped-scenarios.md": shipped_scenarios}


def write_packaged_pages(orrery: str, directory: pathlib.Path) -> None:
    directory.mkdir(parents=True, exist_ok=True)
    for name, make in PACKAGED_PAGES.items():
        (directory / name).write_text(make(orrery), encoding="utf-8")


def check(orrery: str) -> int:
    problems = [f"{name} has no entries" for name, make in PACKAGED_PAGES.items() if "\n## " not in make(orrery)]
    problems += [f"{name} is out of date: run tools/dev/reference.py {orrery}" for name, make in TRACKED_PAGES.items()
                 if (REFERENCE / name).read_text(encoding="utf-8") != GENERATED + make()]
    textbook_terms = len(re.findall(r"\btextbook\},", TERM_TABLE.read_text(encoding="utf-8")))
    if len(standard_terms()) + textbook_terms != len(terms_of(orrery, "terms")):
        problems.append(f"some rows of {TERM_TABLE.name} could not be read")
    checks = len(PACKAGED_PAGES) + len(TRACKED_PAGES) + 1
    print(*problems, f"{checks - len(problems)} passed, {len(problems)} failed", sep="\n")
    return 1 if problems else 0


def main(arguments: list[str]) -> int:
    match arguments:
        case [_]:
            for name, make in TRACKED_PAGES.items():
                (REFERENCE / name).write_text(GENERATED + make(), encoding="utf-8")
        case [orrery, "--out", directory]:
            write_packaged_pages(orrery, pathlib.Path(directory))
        case [orrery, "--check"]:
            return check(orrery)
        case _:
            print(__doc__, file=sys.stderr)
            return 2
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
