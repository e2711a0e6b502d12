#!/usr/bin/env python3
"""Which tests a change selects for the sanitizers."""

import pathlib
import sys
import unittest

from unittest_summary import run_and_summarise

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/dev"))
from changed_tests import select  # noqa: E402


class Selection(unittest.TestCase):
    def test_a_source_selects_the_tests_of_its_directory(self):
        targets, tests = select(ROOT, ["algorithms/raft/server.hpp"])
        self.assertEqual(targets, {"tests/raft_tests", "tools/orrery"})
        self.assertIn("tests/algorithms/raft/reference_test.cpp", tests)
        self.assertTrue(all(test.startswith("tests/algorithms/raft/") for test in tests))

    def test_a_directory_without_tests_selects_those_above_it(self):
        self.assertIn("tests/tools_tests", select(ROOT, ["tools/cli/commands/cmd_run.cpp"])[0])
        self.assertIn("tests/system_tests", select(ROOT, ["algorithms/catalog.cpp"])[0])

    def test_a_program_with_several_directories_runs_the_mirrored_one_or_all(self):
        self.assertEqual(select(ROOT, ["tools/search/why/why_page.cpp"])[1], {"tests/tools/search/why/why_test.cpp"})
        self.assertLessEqual({"tests/tools/cli/run_test.cpp", "tests/tools/search/why/why_test.cpp"},
                             select(ROOT, ["tools/base/console/text.cpp"])[1])

    def test_every_test_file_selects_a_program_that_lists_it(self):
        for test in ROOT.glob("tests/**/*_test.cpp"):
            path = test.relative_to(ROOT).as_posix()
            if path.startswith(("tests/data/", "tests/outside/")):
                continue
            lists = next(text for each in test.parents if (each / "meson.build").is_file()
                         if test.name in (text := (each / "meson.build").read_text()))
            programs = [target.removeprefix("tests/").removesuffix("_tests") for target in select(ROOT, [path])[0]]
            self.assertTrue(any(f"'{program}'" in lists for program in programs), path)

    def test_a_test_selects_itself(self):
        self.assertEqual(select(ROOT, ["tests/tools/cli/cli_test.cpp"])[1], {"tests/tools/cli/cli_test.cpp"})

    def test_documents_and_deleted_tests_select_nothing(self):
        self.assertEqual(select(ROOT, ["README.md", "tests/tools/cli/gone_test.cpp"]), (set(), set()))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
