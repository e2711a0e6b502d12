#!/usr/bin/env python3
"""No C++ test case may leave out its checks silently: it uses NEEDS, never a bare `return;` or doctest::skip."""

import pathlib
import re
import sys
import unittest

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/dev"))
from layout_check import code_of, line_of  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

TOKEN = re.compile(r"\bTEST_CASE\w*|\bdoctest::(?:skip|may_fail)\b|\breturn\s*;|[{}]")
# The end of the text before a lambda's body: captures, then optional parameters, specifiers and return type.
LAMBDA_HEAD = re.compile(r"\]\s*(?:\((?:[^()]|\([^()]*\))*\))?\s*(?:mutable\s*|noexcept\s*)*(?:->[^;{}]*)?$")
LOCAL_TYPE_HEAD = re.compile(r"\b(?:struct|class)\s+\w+[^;{}()]*$")


def silent_exits(text: str) -> list[int]:
    """Returns the lines of skip decorators, and of returns that leave a test case rather than a nested function."""
    code = code_of(text)
    lines: list[int] = []
    returns_from_case = [False]  # for each open brace
    is_case_next, block_end = False, 0
    for token in TOKEN.finditer(code):
        if token.group().startswith("TEST_CASE"):
            is_case_next = True
        elif token.group() == "{":
            head = code[block_end:token.start()]
            is_own_function = LAMBDA_HEAD.search(head) or LOCAL_TYPE_HEAD.search(head)
            returns_from_case.append(is_case_next or (returns_from_case[-1] and not is_own_function))
            is_case_next, block_end = False, token.end()
        elif token.group() == "}":
            returns_from_case.pop()
            block_end = token.end()
        elif token.group().startswith("doctest") or returns_from_case[-1]:
            lines.append(line_of(code, token.start()))
    return lines


class EarlyReturns(unittest.TestCase):
    def test_no_test_case_has_one(self) -> None:
        sources = sorted((ROOT / "tests").rglob("*.[ch]pp"))
        self.assertGreater(len(sources), 100)
        found = [f"{path.relative_to(ROOT)}:{line}" for path in sources
                 for line in silent_exits(path.read_text(encoding="utf-8"))]
        self.assertEqual(found, [], "use NEEDS() of tests/support/needs.hpp, or REQUIRE()")

    def test_returns_and_decorators_are_found(self) -> None:
        for body in ["if (!ready()) return;", "if (a[0]) { say(); return; }", "for (int i : {1, 2}) if (i) return;",
                     "auto f = [] { return; }; if (x) return;", 'SUBCASE("s") { if (x) return; }']:
            self.assertEqual(silent_exits(f'TEST_CASE_FIXTURE(F, "a") {{\n{body}\n}}'), [2], body)
        self.assertEqual(silent_exits('TEST_CASE("a" * doctest::skip(slow)) {}'), [1])

    def test_nested_functions_may_return(self) -> None:
        for body in ["auto f = [&] { if (x) return; };", "each([&](const A& a) -> void { if (a) { return; } });",
                     "struct S : B { void f() { return; } };", 'say("return;");  // return;\n']:
            self.assertEqual(silent_exits(f'TEST_CASE("a") {{ {body} }}\nvoid g() {{ return; }}'), [], body)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
