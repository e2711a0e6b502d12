#!/usr/bin/env python3
"""Draws the architecture diagram of tools/README.md from the layering rules.

Usage: architecture.py [--check]    writes architecture.dot and architecture.svg; --check only compares the first

An arrow means "may include". Arrows that follow from other arrows are left out.
"""

import html
import pathlib
import subprocess
import sys
import textwrap

from layout_rules import COMPONENTS, CORE, MAY_INCLUDE

DIAGRAM = pathlib.Path(__file__).resolve().with_suffix(".dot")
PROCESS = "algorithms/process"
# The boxes below tools/. These directories are deterministic.
DETERMINISTIC = {
    "sim": "simulated network, disks and clocks; faults, scenarios, traces",
    "algorithms": "Raft, hashing, locks, clusters, with their invariants",
    PROCESS: "the interface between an algorithm and its runtime",
}
LINE_LETTERS = 26


def box_of(unit: str) -> str:
    parts = unit.split("/")
    return unit if unit == PROCESS else "/".join(parts[:2]) if parts[0] == "tools" else parts[0]


def allowed_edges() -> set[tuple[str, str]]:
    rules = {unit: uses for unit, uses in MAY_INCLUDE.items() if isinstance(uses, set)}  # tests may include anything
    return {(box_of(unit), box_of(used)) for unit, uses in rules.items() for used in uses
            if box_of(unit) != box_of(used)}


def direct_edges(edges: set[tuple[str, str]]) -> set[tuple[str, str]]:
    """The transitive reduction of an acyclic graph."""
    def below(box: str) -> set[str]:
        return {each for user, used in edges if user == box for each in {used} | below(used)}
    return {(user, used) for user, used in edges
            if not any(used in below(other) for same, other in edges if same == user)}


def node(name: str, purpose: str, color: str) -> str:
    lines = "<br/>".join(textwrap.wrap(html.escape(purpose), LINE_LETTERS))
    return f'  "{name}" [fillcolor="{color}", label=<<b>{name}/</b><br/><font point-size="11">{lines}</font>>];\n'


def diagram() -> str:
    text = ("// Written by tools/dev/architecture.py from tools/dev/layout_rules.py.\n"
            'digraph architecture {\n  ranksep=0.35; nodesep=0.3;\n  edge [color="#666666", arrowsize=0.7];\n'
            '  node [shape=box, style="filled,rounded", color="#666666", fontname="Liberation Sans", fontsize=13];\n')
    text += "".join(node(f"tools/{name}", component.purpose, "#E8F0FA" if name in CORE else "#FFFFFF")
                    for name, component in COMPONENTS.items())
    text += "".join(node(name, purpose, "#FDF1D6") for name, purpose in DETERMINISTIC.items())
    text += "".join(f'  "{user}" -> "{used}";\n' for user, used in sorted(direct_edges(allowed_edges())))
    return text + "}\n"


def main(arguments: list[str]) -> int:
    if arguments == ["--check"]:
        is_current = DIAGRAM.read_text(encoding="utf-8") == diagram()
        print("1 passed, 0 failed" if is_current else "the rules have changed: run tools/dev/architecture.py\n"
              "0 passed, 1 failed")
        return 0 if is_current else 1
    if arguments:
        print(__doc__, file=sys.stderr)
        return 2
    DIAGRAM.write_text(diagram(), encoding="utf-8")
    return subprocess.run(["dot", "-Tsvg", "-o", DIAGRAM.with_suffix(".svg"), DIAGRAM], check=False).returncode


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
