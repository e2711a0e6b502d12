#!/usr/bin/env python3
"""Rejects the retired words (retired_words.py) in the text that the program and the web page show.

Usage: messages_check.py [ROOT]        prints `path:line: message: ...` for each finding, then "N passed, M failed"

It reads the string literals of the product's C++ and TypeScript, and the strings of shipped scenarios and labs.
A string without a space is an identifier. So is a word in quotes or backticks, or one that punctuation joins to a name.
"""

import pathlib
import re
import sys
from collections.abc import Iterator

from docs_check import WORDS, without
from layout_check import TOKEN, Finding, files_of

PRODUCT = ("algorithms/", "sim/", "tools/", "scenarios/")
NOT_SHOWN = (
    "tools/dev/",  # `orrery bench --compare` finds a measurement by its name
    "tools/teach/web/page/tests/",
    "tools/report/results/standard_terms.cpp",  # explains the released names
)
JSON_STRING = re.compile(r'"(?:\\.|[^"\\\n])*"')
SCRIPT_TOKEN = re.compile(r'//[^\n]*|/\*.*?\*/|(?P<string>"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`)', re.DOTALL)
IDENTIFIER = re.compile(r"""\\*["'][\w.-]+\\*["']|`[^`\n]*`|</?\w+>|\$?\{[^{}\s]*\}|@[A-Z_]+@|"""
                        r"[\w-]*\w[./]\w[\w./-]*|(?<!\w)--?\w[\w-]*")


def strings_of(path: str, text: str) -> Iterator[tuple[int, str]]:
    """Yields the offset and the content of each string."""
    suffix = pathlib.PurePosixPath(path).suffix
    if suffix == ".json":
        matches = list(JSON_STRING.finditer(text))
    elif suffix == ".ts":
        matches = [match for match in SCRIPT_TOKEN.finditer(text) if match["string"]]
    else:
        matches = [match for match in TOKEN.finditer(text) if match["string"] or match["raw"]]
    for match in matches:
        yield match.start() + 1, match.group()[1:-1]


def check_file(path: str, text: str) -> Iterator[Finding]:
    for offset, content in strings_of(path, text):
        if " " not in content:
            continue
        prose = without(IDENTIFIER, content).replace("\\n", "  ")
        for pattern, instead in WORDS:
            for match in pattern.finditer(prose):
                yield Finding(path, text.count("\n", 0, offset + match.start()) + 1, "message",
                              f'"{match.group()}" is retired; use: {instead}')


def main(arguments: list[str]) -> int:
    root = pathlib.Path(arguments[0]) if arguments else pathlib.Path(__file__).resolve().parents[2]
    files: list[str] = files_of(root)[1]  # type: ignore[no-untyped-call]
    paths = [path for path in files if path.startswith(PRODUCT) and not path.startswith(NOT_SHOWN)
             and path.endswith((".cpp", ".hpp", ".ts", ".json"))]
    findings = [each for path in paths for each in check_file(path, (root / path).read_text(encoding="utf-8"))]
    for finding in findings:
        print(finding)
    failed = len(findings) if paths else 1
    print(f"{0 if failed else 1} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
