#!/usr/bin/env python3
"""Writes the pages of the manual that come from the program: options, properties and system calls.

Usage: reference.py ORRERY [--check]        --check only compares them with the pages in tools/docs/reference/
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
GENERATED = "<!-- Written by tools/dev/reference.py. Change the program's text, not this page. -->\n"

Term = dict[str, str]


def output_of(orrery: str, *arguments: str) -> str:
    return subprocess.run([orrery, *arguments], check=True, capture_output=True, text=True).stdout


def terms_of(orrery: str, kind: str) -> list[Term]:
    terms: list[Term] = json.loads(output_of(orrery, "list", kind, "--json"))["terms"]
    return terms


def table(heading: str, rows: Iterable[Term]) -> str:
    def cell(text: str) -> str:
        return re.sub(r"([|<*\[\\])", r"\\\1", " ".join(text.split()))
    return f"\n## `{heading}`\n\n| name | meaning |\n|---|---|\n" + "".join(
        f"| `{row['name']}` | {cell(row['about'])} |\n" for row in rows)


def command_options(orrery: str) -> str:
    overview = output_of(orrery, "--help")
    commands = sorted(set(re.findall(r"^  ([a-z]+)  +\S", overview, re.MULTILINE)))
    return ("# Command-line options\n\nThis is the `--help` of each command. "
            "[Commands](commands.md) lists them by task.\n"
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


def system_calls(_orrery: str) -> str:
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
These are modeled in a [container image](../how-to/use-container-images.md), and otherwise passed through:

{names(("in_images",))}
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

These fail with `ENOSYS` and violate `programs.calls_known`.

{names(("unsupported",))}"""


def main(arguments: list[str]) -> int:
    if not arguments or arguments[1:] not in ([], ["--check"]):
        print(__doc__, file=sys.stderr)
        return 2
    pages = {"command-options.md": command_options, "properties.md": properties, "system-options.md": system_options,
             "system-calls.md": system_calls}
    stale = 0
    for name, make in pages.items():
        text = GENERATED + make(arguments[0])
        if len(arguments) == 1:
            (REFERENCE / name).write_text(text, encoding="utf-8")
        elif (REFERENCE / name).read_text(encoding="utf-8") != text:
            print(f"{name} is out of date: run tools/dev/reference.py {arguments[0]}")
            stale += 1
    print(f"{len(pages) - stale} passed, {stale} failed")
    return 1 if stale else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
