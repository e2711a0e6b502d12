"""Opens the files that commit 28a3d85 wrote (tests/data/formats/28a3d85/) and checks what they say.

Usage: kept_28a3d85_test.py ORRERY

No test compares a digest, or a time in a run of the application, which depends on the installed Python.
"""

import contextlib
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from kept_files_test import (DEADLINE_SECONDS, ENDS_BEFORE_RECOVERY, ORRERY, Campaign, KeptFiles,  # noqa: E402
                             free_ports, request)
from unittest_summary import run_and_summarise, slow  # noqa: E402

INCREMENT_SCRIPT = "65b45e1e1b8b36c8c3e885080b88ae484e64fde6"  # the SHA-1 of the script that was loaded


class Kept28a3d85(KeptFiles):
    def setUp(self) -> None:
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(TESTS / "data/formats/28a3d85", self.directory, dirs_exist_ok=True)


class Simulation(Kept28a3d85, Campaign):
    def test_the_scenario_passes(self) -> None:
        result = self.run_scenario("scenario.json#right", *ENDS_BEFORE_RECOVERY)
        self.assertEqual((result["system"], result["outcome"], result["faults"][0]["fired"]), ("keyspace", "pass", 1))

    def test_the_trace_is_drawn_to_its_end(self) -> None:
        self.orrery("draw", "trace.jsonl", "--view", "timeline", "-o", "timeline.svg")
        for text in ("Written for 28a3d85", "leader T1", "n2 crashes", "leader T2", "1 s"):
            self.assertIn(text, self.read("timeline.svg"))

    def test_the_workload_history_shows_the_lost_elements(self) -> None:
        ran = self.orrery("check", "workload-history.jsonl", "--json", statuses=(1,))
        (workload,) = json.loads(ran.stdout)["results"][0]["workloads"]
        self.assertEqual((workload["workload"], workload["operations"]), ("set", 22))
        self.assertEqual([(each["name"], each["count"]) for each in workload["anomalies"]], [("set.lost", 8)])


class Application(Kept28a3d85):
    """The server loses its data at every restart, so the exact time of a crash does not matter."""

    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        needs.program("python3")
        super().setUp()
        self.directory /= "application"

    def assert_element_lost(self, result: Any) -> None:
        violation = result["violations"][0]
        self.assertEqual(violation["claim"], "assert: the element is kept")
        self.assertIn("client.py:22", violation["evidence"])
        self.assertRegex(violation["evidence"], r'"found": ?\[\]')

    def test_the_saved_failure_still_fails(self) -> None:
        self.assert_element_lost(self.run_scenario("failure.json"))

    @slow
    def test_the_projects_faults_find_the_bug(self) -> None:
        self.assert_element_lost(self.run_scenario("project/scenario.json", "--runs", "2", statuses=(1,)))

    def test_the_project_passes_without_faults(self) -> None:
        result = self.run_scenario("project/scenario.json", "--set", "faults=[]")
        statuses = {claim["name"]: claim["status"] for claim in result["claims"]}
        self.assertEqual(statuses["assert: an element is added"], "reached")
        self.assertEqual(statuses["assert: the element is kept"], "held")

    @slow
    def test_the_driver_passes_without_faults(self) -> None:
        result = self.run_scenario("kit.json#steady", "--history", "history.jsonl")
        statuses = {claim["name"]: claim["status"] for claim in result["claims"]}
        for name in ("programs.set", "assert: a write is served again", "assert: the final read is served"):
            self.assertEqual(statuses[name], "held", name)
        entries = map(json.loads, self.read("history.jsonl").splitlines())
        self.assertEqual({entry["type"] for entry in entries if "process" in entry}, {"invoke", "ok", "fail"})

    @slow
    def test_the_driver_finds_the_bug(self) -> None:
        (violation,) = self.run_scenario("kit.json#crash", statuses=(1,))["violations"]
        self.assertEqual(violation["claim"], "programs.set")
        self.assertIn("set.lost", violation["evidence"])


class Store(Kept28a3d85):
    def serve(self, directory: pathlib.Path) -> int:
        """Starts a cluster of one node in `directory`, and returns its port once it answers."""
        (port,) = free_ports(1)
        log = directory / "n1.log"
        with open(log, "wb") as file:
            server = self.enterContext(subprocess.Popen(
                [ORRERY, "serve", "--nodes", f"n1=127.0.0.1:{port}", "--set", f"client_timeout={DEADLINE_SECONDS}s"],
                cwd=directory, stderr=file))
        self.addCleanup(server.kill)
        deadline = time.monotonic() + DEADLINE_SECONDS
        while True:
            with contextlib.suppress(ConnectionRefusedError):
                request(port, "PING")
                return port
            self.assertTrue(server.poll() is None and time.monotonic() < deadline, log.read_text(encoding="utf-8"))
            time.sleep(0.02)

    def test_the_scripts_in_the_log_have_the_same_effects(self) -> None:
        self.unpack("serve-scripts.tar.gz")
        self.assertFalse((self.directory / "orrery-n1/checkpoint").exists())  # so every script runs again
        port = self.serve(self.directory)
        values = {"count": "12", "sorted": "A-B-C", "before-error": "kept", "over-limit": None, "last": "entry"}
        self.assertEqual({key: request(port, f"GET {key}") for key in values}, values)
        self.assertEqual(request(port, f"EVALSHA {INCREMENT_SCRIPT} 1 count 1"), "13")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
