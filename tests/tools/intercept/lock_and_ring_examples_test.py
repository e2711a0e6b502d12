"""The lock and ring examples in scenarios/libraries/ show their libraries' bugs, pass without them, and are drawn.

Usage: lock_and_ring_examples_test.py ORRERY [--npm]

With --npm, it tests the lock, which needs the packages that tests/system/clients_fetch installs. Its faults are
scripted, because which seeds fail depends on the versions of Node.js and Redis.
"""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
LOCK = "scenarios/libraries/redis-semaphore.json"
RING = "scenarios/libraries/uhashring.json"
# All of them end before the workers do, so that liveness can be decided.
HOLDER_PAUSES = [{"when": "fact StateChanged by w1 & holder", "times": 3, "pause": "w1", "for": "2s"}]


class Example(unittest.TestCase):
    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.trace = os.path.join(directory.name, "run.trace")
        self.diagram = pathlib.Path(directory.name, "run.svg")

    def call(self, *arguments: str) -> str:
        ran = subprocess.run([ORRERY, *arguments], cwd=ROOT, capture_output=True, text=True, check=False, timeout=300)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        return ran.stdout

    def run_as_expected(self, target: str, settings: dict) -> str:
        options = (f"--set={path}={json.dumps(value)}" for path, value in settings.items())
        return self.call("run", target, "--trace", self.trace, *options)

    def drawn(self, *options: str) -> str:
        self.call("draw", self.trace, "-o", str(self.diagram), *options)
        return self.diagram.read_text(encoding="utf-8")

    def assert_drawn_as(self, view: str, text: str) -> None:
        """The last run gets `view`, which has `text`, without asking. It also has a storyboard."""
        self.assertIn(text, self.drawn())
        self.assertIn(text, self.drawn("--view", view))
        self.assertIn("VIOLATED", self.drawn("--view", "storyboard"))


@slow
class Ring(Example):
    def setUp(self) -> None:
        super().setUp()
        needs.file("/usr/lib/python3/dist-packages/uhashring")

    def test_joins_and_leaves_pass(self) -> None:
        self.run_as_expected(f"{RING}#default", {})

    def test_a_cache_that_lost_weight_owns_keys_after_it_has_left(self) -> None:
        self.run_as_expected(f"{RING}#reweigh", {})
        self.assert_drawn_as("ring", "keys per member")


class Lock(Example):
    def setUp(self) -> None:
        super().setUp()
        needs.program("node")
        needs.program("redis-server")
        needs.that((ROOT / "build-clients/locks").exists(), "the libraries that tests/system/clients_fetch installs")

    def test_an_old_version_renews_an_expired_lease(self) -> None:
        self.run_as_expected(f"{LOCK}#renewal", {"faults": HOLDER_PAUSES})
        self.assert_drawn_as("lock", "waits for L")

    def test_the_shipped_seeds_show_both_bugs(self) -> None:
        self.call("run", LOCK)

    def test_a_newer_version_does_not(self) -> None:
        self.run_as_expected(f"{LOCK}#outage", {"faults": HOLDER_PAUSES, "seed": 1, "expect": "pass"})

    def test_an_outage_during_a_refresh_ends_the_process(self) -> None:
        outage = {"when": "fact StateChanged by holder", "after": "250ms", "times": 1, "crash": "redis",
                  "lose": "nothing", "for": "30s"}
        self.assertIn("MaxRetriesPerRequestError", self.run_as_expected(f"{LOCK}#outage", {"faults": [outage]}))


if __name__ == "__main__":
    sys.exit(run_and_summarise(unittest.defaultTestLoader.loadTestsFromTestCase(Lock if "--npm" in sys.argv else Ring)))
