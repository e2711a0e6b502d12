#!/usr/bin/env python3
"""Hosted libraries run identically in every process, whatever the addresses and the uninitialized memory.

Usage: digests_test.py ORRERY      (from the root of the tree)

The golden digests leave guests out: what a library does is up to the version that is installed.
"""

import json
import os
import pathlib
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / name) for name in ("layout", "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

SEEDS = range(1, 6)


def digests(scenario: str, options: list[str], package: str, filling: str) -> list[tuple[str, int]]:
    """Returns the digest and the number of events of each run."""
    found: list[tuple[str, int]] = []
    for seed in SEEDS:
        done = subprocess.run([sys.argv[1], "run", scenario, "--seed", str(seed), *options, "--json"],
                              capture_output=True, text=True, env={**os.environ, "MALLOC_PERTURB_": filling},
                              check=False)
        # A build without the library refuses the scenario and names the package. Any other error is a failure.
        needs.that(done.returncode != 2 or package not in done.stderr, f"a build with {package}")
        assert done.returncode in (0, 1), done
        found += [(each["digest"], each["events"]) for each in json.loads(done.stdout)["results"]]
    return found


class Digests(unittest.TestCase):
    def check(self, scenario: str, options: list[str], package: str) -> None:
        first = digests(scenario, options, package, "0")
        self.assertGreaterEqual(len(first), len(SEEDS))
        for filling in ("90", "165"):
            self.assertEqual(digests(scenario, options, package, filling), first, f"MALLOC_PERTURB_={filling}")

    def test_canonical_raft(self) -> None:
        # Only one invariant: others are violated early, which would end the runs.
        self.check("scenarios/guests/canonical-raft.json",
                   ["--set", 'check=["!defaults", "raft.state_machine_safety"]'],
                   "libraft-dev")

    def test_opendht(self) -> None:
        needs.no_sanitizer(sys.argv[1])  # its adapter replaces `operator new`, as the sanitizers do
        self.check("scenarios/guests/opendht-holders-leave.json#leave-maintained", [], "libopendht-dev")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
