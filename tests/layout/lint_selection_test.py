#!/usr/bin/env python3
"""Lint finds the base of a change, divides its files into shards, and never reuses a result for other code."""

import contextlib
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

from unittest_summary import run_and_summarise

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/dev"))
import new_code  # noqa: E402
from lint import Unit, part_of, tidy_and_record  # noqa: E402
from lint_records import LintRecords  # noqa: E402
from testing.selection import Part  # noqa: E402


def git(*arguments):
    identity = ["-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
    return subprocess.check_output(["git", *identity, *arguments], text=True).strip()


class Selection(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.chdir(self.root))

    def test_the_base_is_given_or_the_start_of_the_branch_or_a_recent_commit(self):
        git("init", "-q")
        for number in range(5):
            git("commit", "-q", "--allow-empty", "-m", str(number))
        self.enterContext(unittest.mock.patch.dict(os.environ, CI_BASE=""))
        self.assertEqual(new_code.base_of_change(), git("rev-parse", "HEAD~4"))  # a short history
        self.enterContext(unittest.mock.patch.object(new_code, "RECENT_COMMITS", 2))
        for origin, base in (("HEAD", "HEAD~2"), ("HEAD~1", "HEAD~1"), ("HEAD~3", "HEAD~3")):
            git("update-ref", "refs/remotes/origin/HEAD", origin)
            self.assertEqual(new_code.base_of_change(), git("rev-parse", base))
        os.environ["CI_BASE"] = "v1"
        self.assertEqual(new_code.base_of_change(), "v1")

    def test_the_shards_have_every_file_once(self):
        paths = ["top.py", "a/x.cpp", "a/b/x.cpp", "a/b/c/x.cpp", "a/d/x.cpp", "e/x.cpp"]
        self.assertCountEqual([path for number in (1, 2, 3) for path in part_of(paths, Part(number, 3))], paths)

    def test_a_lint_record_holds_until_a_header_or_a_setting_changes(self):
        for name, text in {"a.cpp": '#include "b.hpp"', "b.hpp": '#include "c.hpp"', "c.hpp": ""}.items():
            (self.root / name).write_text(text)
        LintRecords(self.root / "passed", "checks").add("a.cpp")
        self.assertTrue(LintRecords(self.root / "passed", "checks").has_passed("a.cpp"))
        self.assertFalse(LintRecords(self.root / "passed", "more checks").has_passed("a.cpp"))
        (self.root / "c.hpp").write_text("int changed;")
        self.assertFalse(LintRecords(self.root / "passed", "checks").has_passed("a.cpp"))

    def test_a_file_is_recorded_beside_a_finding_but_not_beside_a_compile_error_or_a_crash(self):
        unit = Unit(pathlib.Path("unit.cpp"), [], ["bad.cpp", "good.cpp"])
        program = self.root / "tidy"
        for check, status, passed in (("bugprone-use-after-move", 1, ["good.cpp"]), ("clang-diagnostic-error", 1, []),
                                      ("clang-diagnostic-shadow", 1, []), ("bugprone-use-after-move", 139, [])):
            program.write_text(f"#!/bin/sh\necho 'bad.cpp:1:1: error: wrong [{check}]'\nexit {status}\n")
            program.chmod(0o755)
            records = LintRecords(self.root / "passed", f"{check} {status}")
            tidy_and_record(unit, [str(program)], records)
            self.assertEqual([path for path in unit.files if records.has_passed(path)], passed, (check, status))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
