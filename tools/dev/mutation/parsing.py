"""Finds the places for mistakes in a family's sources, with libclang: only what runs, and only what is not a judge.

Left alone is what judges, shows or describes an algorithm, what a process tells its judges (`observe`), and code that
only runs with a listed mutant.
"""

import itertools
import json
import os
import pathlib
import re
import shlex
import subprocess
from typing import Any

from places import Place, lines_with, numbered, read

# Words in the name of a file that holds no algorithm.
NO_ALGORITHM = re.compile(
    r"(^|_)(claims?|ghost|judge|facts|labels|mutants|options|system|history|lost|commands|operations|requests|"
    r"stored_entries|wait_graph|show_ring|balance|initial|rare_paths)(_|\.)")
MUTANT = re.compile(r"\bmutants?_?\s*(\(|\.on\()|\bmistakes\b")
NO_MUTANT = re.compile(r"!\s*([\w.>-]*mutants?_?\s*(\(|\.on\()|[\w.>-]*mistakes\b)")
TOLD = re.compile(r"\bobserve(_message)?\(")

OPERATOR = re.compile(r"<=>|<<=|>>=|<=|>=|==|!=|<<|>>|&&|\|\||\+=|-=|\*=|/=|\+\+|--|->|[<>+*/%&|^-]")
COMPARISONS = {"<": ("<=", ">"), "<=": ("<", ">="), ">": (">=", "<"), ">=": (">", "<="), "==": ("!=", "<=", ">="),
               "!=": ("==", "<", ">")}
OPERATORS = {"+": ("-",), "-": ("+",), "*": ("/", "+"), "/": ("*",), "%": ("/",), "&&": ("||",), "||": ("&&",),
             "+=": ("-=",), "-=": ("+=",), "++": ("--",), "--": ("++",), "&": ("|",), "|": ("&",), "<<": (">>",),
             ">>": ("<<",)}
FUNCTIONS = {"FUNCTION_DECL", "CXX_METHOD", "CONSTRUCTOR", "DESTRUCTOR", "FUNCTION_TEMPLATE", "CONVERSION_FUNCTION"}
SCOPES = {"NAMESPACE", "CLASS_DECL", "STRUCT_DECL", "CLASS_TEMPLATE", "CLASS_TEMPLATE_PARTIAL_SPECIALIZATION"}


def has_algorithm(path: str) -> bool:
    directory, name = path.rsplit("/", 1)
    is_test_rig = directory.endswith(("/invariants", "/mutants", "/scenario"))
    return name.endswith((".cpp", ".hpp")) and not is_test_rig and not NO_ALGORITHM.search(name)


class Finder:
    """Goes through the functions of one file."""

    def __init__(self, path: str, text: str, macros: list[tuple[int, int]]):
        self.path, self.text, self.macros = path, text, macros
        self.function = ""
        self.found: dict[tuple[int, int, str, str], Place] = {}

    def add(self, kind: str, start: int, end: int, changed: str) -> None:
        old = self.text[start:end]
        if (kind in ("left out", "swapped") and TOLD.search(old)) or (kind != "left out" and MUTANT.search(old)):
            return
        if any(begin < end and start < stop and not (start < begin and stop < end) for begin, stop in self.macros):
            return
        before, after = lines_with(self.text, start, end, changed)
        line = self.text.count("\n", 0, start) + 1
        self.found[start, end, kind, changed] = Place(self.path, self.function, kind, start, end, changed, before,
                                                      after, line)

    def after_blanks(self, at: int) -> int:
        blank = re.compile(r"(\s|//[^\n]*\n|/\*.*?\*/)*", re.DOTALL).match(self.text, at)
        return blank.end() if blank else at

    def span(self, node: Any) -> tuple[int, int]:
        return node.extent.start.offset, node.extent.end.offset

    def operator(self, at: int, start: int, end: int) -> None:
        token = OPERATOR.match(self.text, at)
        if token is None or not start <= at < token.end() < end + (at != start):
            return
        for kind, changes in (("comparison", COMPARISONS), ("operator", OPERATORS)):
            if at == start and token[0] not in ("++", "--"):
                return
            for other in changes.get(token[0], ()):
                self.add(kind, start, end, self.text[start:at] + other + self.text[token.end():end])

    def constant(self, start: int, end: int) -> None:
        old = self.text[start:end]
        if self.text[end:end + 1].isalnum() or self.text[end:end + 1] in ("_", "."):
            return
        if old in ("true", "false"):
            self.add("constant", start, end, "false" if old == "true" else "true")
        elif self.text[:start].endswith("Duration("):  # a difference of one nanosecond is not a bug
            self.add("constant", start, end, "1'000'000'000")
        elif number := re.fullmatch(r"(\d+)([uUlL]*)", old):
            for near in (int(number[1]) + 1, int(number[1]) - 1):
                if near >= 0:
                    self.add("constant", start, end, f"{near}{number[2]}")
        elif re.fullmatch(r"\d*\.\d*(e-?\d+)?", old):
            self.add("constant", start, end, f"{old} * 2")
            self.add("constant", start, end, f"{old} / 2")

    def condition(self, node: Any) -> None:
        start, end = self.span(node)
        if self.text[start:end].strip():
            self.add("negated", start, end, f"!({self.text[start:end]})")

    def statement_end(self, node: Any) -> int | None:
        """Returns where a statement that can be left out ends, its semicolon included; None if it can't."""
        kind, (start, end) = node.kind.name, self.span(node)
        semicolon = self.after_blanks(end)
        ends = semicolon + 1 if self.text[semicolon:semicolon + 1] == ";" else None
        if node.kind.is_expression() or kind in ("BREAK_STMT", "CONTINUE_STMT"):
            return ends
        if kind == "RETURN_STMT":  # of a function that returns nothing
            children = list(node.get_children())
            return ends if not children or children[0].type.spelling == "void" else None
        if kind == "IF_STMT" and len(list(node.get_children())) == 2 and self.text[start:end].startswith("if ("):
            question = self.text[start:self.span(list(node.get_children())[1])[0]]
            if MUTANT.search(question) and not NO_MUTANT.search(question):
                return None
            return ends if self.text[end - 1] != "}" or ends == end + 1 else end
        return None

    def statements(self, block: list[Any], alone: bool = False) -> None:
        """Handles a statement sequence: each can be deleted, and adjacent ones with only side effects can be swapped.
        """
        previous: tuple[int, int] | None = None
        for node in block:
            start, end = node.extent.start.offset, self.statement_end(node)
            if end is None:
                previous = None
                continue
            self.add("left out", start, end, "")
            effect = node.kind.is_expression() and not alone
            if effect and previous is not None:
                first = self.text[previous[0]:previous[1]]
                self.add("swapped", previous[0], end, f"{self.text[start:end]} {first}")
            previous = (start, end) if effect else None

    def if_statement(self, node: Any, children: list[Any], calls: list[Any]) -> None:
        """For an `if` that tests for a mutant, visits only the branch that runs without the mutant."""
        start = self.span(node)[0]
        if not self.text[start:].startswith("if ("):
            return self.children(children, calls)
        bodies = 2 if len(children) > 2 and self.has_else(children) else 1
        asked, ways = children[:-bodies], children[-bodies:]
        question = self.text[start:self.span(ways[0])[0]]
        if MUTANT.search(question):
            ways = ways if NO_MUTANT.search(question) else ways[1:]
        else:
            told = all(TOLD.match(self.text, self.span(way)[0] + len("context.")) for way in ways)
            if len(asked) == 1 and asked[0].kind.is_expression() and not told:
                self.condition(asked[0])
            self.children(asked, calls)
        self.statements([way for way in ways if way.kind.name != "COMPOUND_STMT"], alone=True)
        self.children(ways, calls)
        return None

    def has_else(self, children: list[Any]) -> bool:
        between = self.text[self.span(children[-2])[1]:self.span(children[-1])[0]]
        return re.search(r"\belse\b", between) is not None

    def children(self, nodes: list[Any], calls: list[Any]) -> None:
        for node in nodes:
            self.visit(node, calls)

    def visit(self, node: Any, calls: list[Any]) -> None:
        """`calls` are the calls that enclose the node, innermost last."""
        kind, (start, end) = node.kind.name, self.span(node)
        children = list(node.get_children())
        if kind in ("CALL_EXPR", "LAMBDA_EXPR"):
            if TOLD.search(self.text[start:end]) and node.spelling.startswith("observe"):
                return None
            calls = [*calls, node]
        if kind == "PARM_DECL" or (kind == "VAR_DECL" and "constexpr" in self.text[start:end].split("=")[0]):
            return None
        if kind in ("VAR_DECL", "BINARY_OPERATOR", "CONDITIONAL_OPERATOR") and "{" not in self.text[start:end] and \
                MUTANT.search(self.text[start:end]):
            return None
        if kind == "IF_STMT":
            return self.if_statement(node, children, calls)
        if kind == "COMPOUND_STMT":
            self.statements(children)
        elif kind in ("FOR_STMT", "WHILE_STMT", "CXX_FOR_RANGE_STMT") and children[-1].kind.name != "COMPOUND_STMT":
            self.statements(children[-1:], alone=True)
        elif kind in ("BINARY_OPERATOR", "COMPOUND_ASSIGNMENT_OPERATOR") and len(children) == 2:
            self.operator(self.after_blanks(self.span(children[0])[1]), start, end)
        elif kind == "UNARY_OPERATOR":
            self.operator(start, start, end)
        elif kind == "CONDITIONAL_OPERATOR":
            self.condition(children[0])
        elif kind == "DECL_REF_EXPR":
            self.reference(node, calls)
        elif kind in ("INTEGER_LITERAL", "FLOATING_LITERAL", "CXX_BOOL_LITERAL_EXPR"):
            self.constant(start, end)
        return self.children(children, calls)

    def reference(self, node: Any, calls: list[Any]) -> None:
        """Mutates overloaded operators, which are calls, and swaps std::min and std::max."""
        start, end = self.span(node)
        around = [self.span(call) for call in calls if self.span(call)[0] <= start and self.span(call)[1] > end]
        if not around:
            return
        if node.spelling.startswith("operator"):
            self.operator(start, *around[-1])
        elif self.text[start:end] in ("std::min", "std::max"):
            other = "std::max" if self.text[start:end] == "std::min" else "std::min"
            self.add("operator", *around[-1], self.text[around[-1][0]:start] + other + self.text[end:around[-1][1]])


def functions(node: Any, scope: str, finders: dict[str, Finder], root: str) -> None:
    for child in node.get_children():
        file = child.location.file
        finder = finders.get(os.path.relpath(os.path.realpath(file.name), root)) if file is not None else None
        if finder is None:
            continue
        if child.kind.name in SCOPES:
            functions(child, child.spelling if child.kind.name != "NAMESPACE" else "", finders, root)
        elif child.kind.name in FUNCTIONS:
            owner = child.semantic_parent.spelling if child.semantic_parent.kind.name != "NAMESPACE" else scope
            finder.function = f"{owner}::{child.spelling}" if owner else child.spelling
            finder.children([part for part in child.get_children() if part.kind.name == "COMPOUND_STMT"], [])


def standard_library_of(command: list[str]) -> list[str]:
    """Returns the flags with which Clang reads the standard library that the compile command uses."""
    compiler = list(itertools.takewhile(lambda word: not word.startswith("-"), command))
    libgcc = subprocess.check_output([*compiler, "-print-libgcc-file-name"], text=True)
    return [f"--gcc-install-dir={os.path.dirname(libgcc)}"]


def units_of(build: pathlib.Path, folder: str) -> list[tuple[str, list[str]]]:
    """Returns the translation units of a source directory, each with the flags that the parser needs."""
    units = []
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        source = build / entry["file"]
        sources = read(source) if "-unity" in source.name and source.is_file() else entry["file"]
        if f"../{folder}/" not in sources:  # a unity file includes the sources of a whole library
            continue
        words = shlex.split(entry["command"])
        options = [word for word in words if re.match(r"-(I|D|std=|isystem.)", word)]
        units.append((entry["file"], [*options, *standard_library_of(words)]))
    return units


def places_of(root: pathlib.Path, build: pathlib.Path, folder: str) -> list[Place]:
    """Returns every place in the algorithms of `folder`. REQUIRES: `build` is configured."""
    import clang.cindex as clang  # pylint: disable=import-outside-toplevel  # not where only the rest is tested

    paths = [str(file.relative_to(root)) for file in sorted((root / folder).rglob("*"))]
    finders = {path: Finder(path, read(root / path), []) for path in paths if has_algorithm(path)}
    here = os.getcwd()
    os.chdir(build)  # where the paths of the options begin
    try:
        for unit, options in units_of(build, folder):
            parsed = clang.Index.create().parse(
                unit, options, options=clang.TranslationUnit.PARSE_DETAILED_PROCESSING_RECORD)
            bad = [str(each) for each in parsed.diagnostics if each.severity >= clang.Diagnostic.Error]
            if bad:
                raise RuntimeError(f"libclang can't read {unit}: {bad[0]}")
            for node in parsed.cursor.get_children():
                if node.kind.name == "MACRO_INSTANTIATION" and node.location.file is not None:
                    path = os.path.relpath(os.path.realpath(node.location.file.name), root)
                    if path in finders:
                        finders[path].macros.append((node.extent.start.offset, node.extent.end.offset))
            functions(parsed.cursor, "", finders, str(root))
    finally:
        os.chdir(here)
    return numbered(place for finder in finders.values() for place in finder.found.values())
