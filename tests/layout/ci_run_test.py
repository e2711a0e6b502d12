#!/usr/bin/env python3
"""What .ci/run calls, and how it ends. The script is the real one, in a directory whose steps are stubs."""

import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

from unittest_summary import run_and_summarise

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/support")]
from small_checkout import copy_from_repository, write_script  # noqa: E402

SETUP = """root=$PWD
say() { echo "$*" >&2; }
ensure_packages() { :; }; ensure_packages_without_services() { :; }
provide_ci_servers() { :; }; provide_from_conda() { :; }
"""
STEPS = ("tools/test", "tools/lint", "tests/outside/build")


class Run(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        copy_from_repository(self.root, ".ci/run")
        (self.root / "tools/dev").mkdir(parents=True)
        for name in ("setup", "servers", "cluster_servers", "conda"):
            (self.root / f"tools/dev/{name}.sh").write_text(SETUP)
        for step in (*STEPS, "tools/build-all"):
            write_script(self.root / step, f'echo "called {step} $*"; [ "$FAILS" != {step} ]')
        write_script(self.root / "tools/dev/swarms", 'if [ "$1" = --list ]; then seq 5; else echo "called $2"; fi')

    def calls(self, *arguments, fails="", status=0):
        done = subprocess.run(["bash", ".ci/run", *arguments], cwd=self.root, text=True, capture_output=True,
                              env={"PATH": os.environ["PATH"], "FAILS": fails})
        self.assertEqual(done.returncode, status, done.stderr)
        return [line.removeprefix("called ") for line in done.stdout.splitlines() if line.startswith("called ")]

    def test_a_failed_step_fails_the_run_and_the_others_still_run(self):
        for fails in ("", *STEPS):
            self.assertEqual(self.calls(fails=fails, status=1 if fails else 0),
                             ["tools/test --tier quick", "tools/test --tier quick,components,slow",
                              "tools/lint --changed", "tests/outside/build installed"])

    def test_a_stage_runs_whole_or_one_shard(self):
        self.assertEqual(self.calls("nightly"), ["tools/test --tier nightly --shard 1/1"])
        self.assertEqual(self.calls("nightly", "2/2"), ["tools/test --tier nightly --shard 2/2"])
        self.assertEqual(self.calls("swarms")[1:], list("12345"))
        self.assertCountEqual(self.calls("swarms", "1/2")[1:] + self.calls("swarms", "2/2")[1:], "12345")

    def test_an_unknown_stage_or_shard_runs_nothing(self):
        for arguments in (["typo"], ["nightly", "3/2"], ["site", "1/2"]):
            self.assertEqual(self.calls(*arguments, status=2), [])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
