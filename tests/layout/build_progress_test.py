#!/usr/bin/env python3
"""The estimate of the time that a build still takes."""

import pathlib
import sys
import unittest

from unittest_summary import run_and_summarise

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/dev"))
from build_progress import seconds_left, steps_in  # noqa: E402

STEPS = {name: 100.0 for name in "abcdef"}


class Estimate(unittest.TestCase):
    def test_it_falls_while_no_step_finishes(self):
        self.assertEqual([seconds_left(STEPS, {}, elapsed, 2) for elapsed in (0, 60)], [300, 240])

    def test_it_learns_that_the_machine_is_slow(self):
        self.assertAlmostEqual(seconds_left(STEPS, {"a": 300, "b": 300}, 300, 2), 600, delta=60)

    def test_more_processors_than_steps_do_not_help(self):
        self.assertEqual(seconds_left(STEPS, {}, 0, 64), 100)

    def test_it_stays_positive_while_steps_are_left(self):
        self.assertGreater(seconds_left(STEPS, {}, 10_000, 2), 0)

    def test_steps_are_named_by_their_outputs(self):
        self.assertEqual(steps_in("step: Compiling C++ object a.o\nwarning: x\nstep: b.js\n"), ["a.o", "b.js"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
