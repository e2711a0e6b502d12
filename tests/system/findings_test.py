"""Reproduces the etcd and ZooKeeper bugs of the manual's bugs-found.md from the scenarios in tests/data/findings/.

Usage: findings_test.py ORRERY

Each scenario extends the shipped one with scripted faults, so one run shows the bug. Its control lacks the trigger and
must pass. Later releases of the servers fix these bugs, so other versions are skipped.
"""

import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())


class Finding(unittest.TestCase):
    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)

    def run_scenario(self, target: str) -> tuple[Any, str]:
        """Returns the result and the log of a run, which must end as the scenario expects."""
        with tempfile.TemporaryDirectory() as directory:
            log = pathlib.Path(directory, "run.log")
            ran = subprocess.run([ORRERY, "run", target, "--json", "--log", str(log)], cwd=TESTS / "data/findings",
                                 capture_output=True, text=True, check=False)
            self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
            (result,) = json.loads(ran.stdout)["results"]
            return result, log.read_text(encoding="utf-8", errors="replace")

    def evidence_of(self, result: Any, invariant: str) -> str:
        self.assertEqual([violation["claim"] for violation in result["violations"]], [invariant])
        return str(result["violations"][0]["evidence"])

    def groups(self, pattern: str, text: str) -> tuple[str, ...]:
        match = re.search(pattern, text)
        if match is None:
            self.fail(f"no match of {pattern!r} in text that ends with:\n{text[-2000:]}")
        return match.groups()


class Etcd(Finding):
    def setUp(self) -> None:
        super().setUp()
        needs.program("etcd")
        version = subprocess.run(["etcd", "--version"], capture_output=True, text=True, check=True).stdout
        needs.that("etcd Version: 3.4.23" in version.splitlines(), "etcd 3.4.23")

    @slow
    def test_a_paused_leader_revokes_a_live_lease(self) -> None:
        result, _ = self.run_scenario("etcd-lease.json#lock")
        second, holder = self.groups(r"`acquire lock -> nil` by (c\d) .* held by (c\d)",
                                     self.evidence_of(result, "programs.history"))
        self.assertNotEqual(second, holder)

    @slow
    def test_fencing_tokens_stop_the_holder_of_the_revoked_lease(self) -> None:
        result, log = self.run_scenario("etcd-lease.json#fenced")
        self.assertEqual(result["outcome"], "pass")
        self.groups(r"storage +\| refused token \d+", log)

    @slow
    def test_without_faults_the_lock_has_one_holder(self) -> None:
        result, log = self.run_scenario("etcd-lease.json#control")
        self.assertEqual(result["outcome"], "pass")
        self.groups(r'"type": "ok", "op": "acquire"', log)

    @slow
    def test_a_watch_goes_back_in_time_after_a_snapshot(self) -> None:
        result, log = self.run_scenario("etcd-watch.json#snapshot")
        self.assertIn("back", self.evidence_of(result, "in_order"))
        server, before, after = self.groups(r"watcher +\| (n\d) goes back from (\d+) to (\d+)", log)
        self.assertLess(int(after), int(before))
        self.groups(rf"{server} +\| .*applied incoming snapshot", log)

    @slow
    def test_without_a_snapshot_the_watch_stays_in_order(self) -> None:
        result, log = self.run_scenario("etcd-watch.json#control")
        self.assertEqual((result["outcome"], result["faults"][0]["fired"]), ("pass", 1))
        self.assertFalse("incoming snapshot" in log)


class ZooKeeper(Finding):
    def setUp(self) -> None:
        super().setUp()
        needs.program("java")
        needs.file("/usr/share/java/zookeeper.jar")
        needs.file("/usr/share/java/slf4j-simple.jar")
        needs.file("/usr/lib/python3/dist-packages/kazoo")
        needs.program("dpkg-query")
        package = subprocess.run(["dpkg-query", "--show", "libzookeeper-java"], capture_output=True, text=True,
                                 check=False).stdout
        needs.that("\t3.8.0-" in package, "ZooKeeper 3.8.0")

    @slow
    def test_committed_transactions_are_lost_in_a_power_failure(self) -> None:
        result, _ = self.run_scenario("zookeeper-forgets.json#slow-disk")
        returned, committed = self.groups(r"`add version 1 -> (\d+)` by client .* could only have been (\d+)",
                                          self.evidence_of(result, "programs.history"))
        self.assertLess(int(returned), int(committed))

    @slow
    def test_with_a_fast_disk_nothing_is_lost(self) -> None:
        result, log = self.run_scenario("zookeeper-forgets.json#control")
        self.assertEqual(result["outcome"], "pass")
        self.groups(r'(?s)\* crash z3.*"type": "ok", "op": "add"', log)  # the client is served after the failure


if __name__ == "__main__":
    sys.exit(run_and_summarise())
