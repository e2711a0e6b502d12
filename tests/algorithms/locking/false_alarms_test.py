#!/usr/bin/env python3
"""Correct runs that the checker of locks once reported as violations: false_alarms_test.py ORRERY"""

import json
import pathlib
import subprocess
import sys
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TESTS / "layout"))
from unittest_summary import run_and_summarise  # noqa: E402


class FalseAlarms(unittest.TestCase):
    def passes(self, name):
        done = subprocess.run([sys.argv[1], "run", TESTS / "data" / name, "--json"],
                              capture_output=True, text=True, check=False)
        self.assertEqual([result["outcome"] for result in json.loads(done.stdout)["results"]], ["pass"])

    def test_a_renewal_does_not_extend_the_lease_of_a_redirected_attempt(self):
        self.passes("renewal-during-acquire.json")

    def test_only_the_first_answer_of_a_server_counts_for_a_renewal(self):
        self.passes("renewal-answered-twice.json")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
