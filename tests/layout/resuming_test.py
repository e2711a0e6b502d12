#!/usr/bin/env python3
"""Lint and the sanitizers continue a stopped run, but never reuse a result for other code."""

import contextlib
import io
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
from lint_records import LintRecords  # noqa: E402
from run_tests import resume_all  # noqa: E402
from testing.checkpoint import Checkpoint, state_of_run, state_of_tree  # noqa: E402
from testing.results import Result, Skip  # noqa: E402
from testing.shards import Shard  # noqa: E402


class Resuming(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.chdir(self.root))

    def counts_after_a_stop(self, *states):
        """In the stopped run, a passed, b failed and c did not run. A shard that runs now passes 9 cases."""
        a, b, c = (Shard(".", name, "same_script.py", lambda: Result(passed=9)) for name in "abc")
        stopped = Checkpoint(self.root / "saved.json", "old")
        stopped.add(a.key, Result(passed=1, skips=[Skip("case", "a server")]))
        stopped.add(b.key, Result(passed=1, failed=1))
        for state in states:
            with contextlib.redirect_stdout(io.StringIO()):
                finished = resume_all([a, b, c], Checkpoint(stopped.file, state))
        return {done.shard.name: (done.result.passed, len(done.result.skips)) for done in finished}

    def test_only_shards_that_passed_are_kept_with_their_skips(self):
        self.assertEqual(self.counts_after_a_stop("old"), {"a": (1, 1), "b": (9, 0), "c": (9, 0)})

    def test_everything_runs_after_a_change_or_a_finished_run(self):
        self.assertEqual(self.counts_after_a_stop("new")["a"], (9, 0))
        self.assertEqual(self.counts_after_a_stop("old", "old")["a"], (9, 0))

    def test_the_state_follows_the_contents_of_files(self):
        subprocess.run(["git", "init", "-q"], check=True)
        states = []
        for text in ("one", "two", "one"):
            (self.root / "file").write_text(text)
            states.append(state_of_tree(self.root))
        self.assertEqual([state == states[0] for state in states], [True, False, True])

    def state_of_clone(self, name, source="same", compiler="g++ 12"):
        clone = self.root / name
        subprocess.run(["git", "init", "-q", clone], check=True)
        (clone / "build").mkdir()
        for path, text in {"a.cpp": source, ".gitignore": "build", "build/optional-libraries": "",
                           "build/configured-for": f"{clone}\n{compiler}"}.items():
            (clone / path).write_text(text)
        return state_of_run(clone, [str(clone / "build")])

    def test_a_clone_continues_a_run_only_with_the_same_sources_and_settings(self):
        first = self.state_of_clone("first")
        self.assertEqual(self.state_of_clone("second"), first)
        self.assertNotEqual(self.state_of_clone("edited", source="other"), first)
        self.assertNotEqual(self.state_of_clone("upgraded", compiler="g++ 14"), first)
        with unittest.mock.patch.dict(os.environ, ASAN_OPTIONS="detect_leaks=0"):
            self.assertNotEqual(self.state_of_clone("lenient"), first)

    def test_a_lint_record_holds_until_a_header_or_a_setting_changes(self):
        for name, text in {"a.cpp": '#include "b.hpp"', "b.hpp": '#include "c.hpp"', "c.hpp": ""}.items():
            (self.root / name).write_text(text)
        LintRecords(self.root / "passed", "checks").add("a.cpp")
        self.assertTrue(LintRecords(self.root / "passed", "checks").has_passed("a.cpp"))
        self.assertFalse(LintRecords(self.root / "passed", "more checks").has_passed("a.cpp"))
        (self.root / "c.hpp").write_text("int changed;")
        self.assertFalse(LintRecords(self.root / "passed", "checks").has_passed("a.cpp"))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
