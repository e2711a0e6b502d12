"""Opens the files that commit 1209208 wrote (tests/data/formats/1209208/) and checks what they say.

Usage: kept_files_test.py ORRERY

No test compares a digest, because digests may change between versions.
"""

import contextlib
import json
import pathlib
import random
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
DEADLINE_SECONDS = 300
NODES = ("n1", "n2", "n3")
SERVE_OPTIONS = ("--set", "snapshot_every=10", "--set", "keep_entries=2")  # as when the files were written
# For a kept scenario that makes too few requests after its last fault to show that clients recover.
ENDS_BEFORE_RECOVERY = ("--set", 'check+=["!unchecked.liveness"]')


class KeptFiles(unittest.TestCase):
    """Each test works in its own copy of the kept directory."""

    def setUp(self) -> None:
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(TESTS / "data/formats/1209208", self.directory, dirs_exist_ok=True)

    def unpack(self, archive: str) -> None:
        subprocess.run(["tar", "-xzf", archive], cwd=self.directory, check=True)

    def read(self, name: str) -> str:
        return (self.directory / name).read_text(encoding="utf-8")

    def orrery(self, *arguments: str, statuses: tuple[int, ...] = (0,)) -> subprocess.CompletedProcess[str]:
        ran = subprocess.run([ORRERY, *arguments], cwd=self.directory, capture_output=True, text=True, check=False)
        self.assertIn(ran.returncode, statuses, ran.stdout + ran.stderr)
        return ran

    def run_scenario(self, *arguments: str, statuses: tuple[int, ...] = (0,)) -> Any:
        (result,) = json.loads(self.orrery("run", *arguments, "--json", statuses=statuses).stdout)["results"]
        return result


class Campaign:
    """For each release's subclass of KeptFiles."""

    def test_merging_the_report_keeps_its_content(self) -> None:
        kept = json.loads(self.read("report.json"))
        merged = json.loads(self.orrery("merge", "report.json", "--json", statuses=(1,)).stdout)
        for result in merged["results"]:  # what later versions add
            self.assertEqual(result.pop("verdict"), "violated")
            del result["strict"], result["evidence"], result["doubts"], result["obligations"]
        for key in ("schema", "seeds_run", "events", "sometimes", "results", "failures"):
            self.assertEqual(merged[key], kept[key], key)

    def test_resuming_the_finished_journal_gives_the_report(self) -> None:
        kept = json.loads(self.read("report.json"))
        resumed = json.loads(self.orrery("fuzz", "--resume", ".", "--json", statuses=(1,)).stdout)
        for key in ("seeds_run", "events", "failures"):
            self.assertEqual(resumed[key], kept[key], key)

    def test_the_shrunk_scenario_still_fails(self) -> None:
        result = self.run_scenario("raft.serial_applied_once-792ae3.json")
        self.assertEqual(result["violations"][0]["claim"], "raft.serial_applied_once")


class Simulation(KeptFiles, Campaign):
    def test_the_scenario_passes(self) -> None:
        result = self.run_scenario("scenario.json#right", *ENDS_BEFORE_RECOVERY)
        self.assertEqual((result["system"], result["outcome"]), ("keyspace", "pass"))
        self.assertEqual(result["stats"]["kv.ops.ok"], 30)
        self.assertEqual(result["faults"][0]["fired"], 1)

    def test_the_scenarios_of_generated_projects_end_as_expected(self) -> None:
        """Their system was a copy of `echo` under another name."""
        scenarios = list(TESTS.glob("data/formats/*/project/scenarios/*.json"))
        self.assertGreaterEqual(len(scenarios), 4)
        for scenario in scenarios:
            text = scenario.read_text(encoding="utf-8").replace("my_lock", "echo")
            (self.directory / "renamed.json").write_text(text, encoding="utf-8")
            self.orrery("run", "renamed.json")

    def test_its_seeded_bug_is_found(self) -> None:
        result = self.run_scenario("scenario.json#wrong", "--set", "runs=20", statuses=(1,))
        self.assertEqual(result["violations"][0]["claim"], "raft.serial_applied_once")

    def test_the_trace_is_drawn_to_its_end(self) -> None:
        self.orrery("draw", "trace.jsonl", "--view", "timeline", "-o", "timeline.svg")
        for text in ("Written for 1209208", "leader T1", "n2 crashes", "leader T2", "1.5 s"):
            self.assertIn(text, self.read("timeline.svg"))

    def test_the_history_is_linearizable(self) -> None:
        (result,) = json.loads(self.orrery("check", "history.jsonl", "--json").stdout)["results"]
        expected = {"linearizable": True, "model": "key-value", "operations": 30, "processes": 2, "objects": 3}
        self.assertEqual({key: result[key] for key in expected}, expected)

    def test_the_shrunk_scenario_of_programs_still_fails(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        (violation,) = self.run_scenario("shrunk-programs.json")["violations"]
        self.assertEqual(violation["claim"], "programs.history")
        self.assertIn("read number -> 2", violation["evidence"])


def free_ports(count: int) -> list[int]:
    """Returns ports below the ephemeral range, so that an outgoing connection cannot take one first."""
    ports: set[int] = set()
    while len(ports) < count:
        port = random.randrange(20000, 32000)
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            ports.add(port)
    return sorted(ports)


def request(port: int, command: str) -> str | None:
    """Sends one Redis command and returns its scalar reply as text, or None for nil."""
    words = command.split()
    with socket.create_connection(("127.0.0.1", port), DEADLINE_SECONDS) as connection:
        connection.sendall((f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)).encode())
        with connection.makefile() as replies:
            line = replies.readline().strip()
            if line == "$-1":
                return None
            return replies.readline().strip() if line.startswith("$") else line.lstrip(":+")


class DataDirectories(KeptFiles):
    def start_cluster(self) -> list[int]:
        """Starts the three nodes on their kept directories, and returns their ports once all of them listen."""
        ports = free_ports(len(NODES))
        addresses = ",".join(f"{node}=127.0.0.1:{port}" for node, port in zip(NODES, ports))
        for node, port in zip(NODES, ports):
            with open(self.directory / f"{node}.log", "wb") as log:
                server = self.enterContext(subprocess.Popen(
                    [ORRERY, "serve", "--nodes", addresses, "--node", node, *SERVE_OPTIONS,
                     "--set", f"client_timeout={DEADLINE_SECONDS}s"], cwd=self.directory, stderr=log))
            self.addCleanup(server.kill)
            deadline = time.monotonic() + DEADLINE_SECONDS
            while True:
                with contextlib.suppress(ConnectionRefusedError), socket.create_connection(("127.0.0.1", port)):
                    break
                self.assertTrue(server.poll() is None and time.monotonic() < deadline, self.read(f"{node}.log"))
                time.sleep(0.02)
        return ports

    def test_a_cluster_starts_on_them_with_all_its_data(self) -> None:
        self.unpack("serve-data.tar.gz")
        for node in NODES:
            self.assertTrue((self.directory / f"orrery-{node}/checkpoint").is_file())
        ports = self.start_cluster()
        values = {"count": "12", "name": "value+tail", "a": "1", "b": "2", "expiring": "soon", "gone": None}
        for port in ports:
            self.assertEqual({key: request(port, f"GET {key}") for key in values}, values)
        self.assertGreater(int(request(ports[0], "TTL expiring") or 0), 0)  # it was set to 100 years
        self.assertIsNone(request(ports[0], "LOCK door bob 1000"))
        self.assertEqual(request(ports[1], "LOCK door ann 1000"), "3")  # the holder keeps its fencing token
        self.assertEqual(request(ports[2], "INCR count"), "13")


class Records(KeptFiles):
    """A replay compares each recorded event with what this version does, so it may diverge (exit status 3) after a
    change to the store. But every version must decode every event, and a replay that succeeds must cover them all."""

    def replay(self, statuses: tuple[int, ...]) -> subprocess.CompletedProcess[str]:
        return self.orrery("serve", "--nodes", ",".join(NODES), *SERVE_OPTIONS,
                           *(f"--replay={node}.events" for node in NODES), statuses=statuses)

    def test_they_are_replayed_in_full_or_the_divergence_is_reported(self) -> None:
        self.unpack("serve-records.tar.gz")
        ran = self.replay(statuses=(0, 3))
        if ran.returncode == 0:
            self.assertRegex(ran.stdout, r"\b456 events of 3 real nodes, including 3 restarts")
        else:
            self.assertRegex(ran.stderr, r"\bn[123] at \d")

    def test_each_file_is_decoded_to_its_last_line(self) -> None:
        for node, events in zip(NODES, (148, 195, 113)):
            self.unpack("serve-records.tar.gz")
            with open(self.directory / f"{node}.events", "a", encoding="utf-8") as file:
                file.write("orrery.event/1 AAAA\n")
            self.assertIn(f"{node}.events: line {events + 1}:", self.replay(statuses=(2,)).stderr)


class Lab(KeptFiles):
    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        super().setUp()
        self.unpack("lab.tar.gz")

    def grade(self, *arguments: str, status: int) -> Any:
        ran = self.orrery("lab", "grade", *arguments, "--as", "json", "--no-shrink", "--jobs", "1", statuses=(status,))
        (submission,) = json.loads(ran.stdout)["submissions"]
        return submission

    def assert_full_points(self, solution: str) -> None:
        grade = self.grade("--tests", "lecturer", f"lecturer/solutions/{solution}", "--seeds", "3", status=0)
        self.assertEqual([(stage["name"], stage["points"]) for stage in grade["stages"]],
                         [("exclusion", 25), ("leases", 25), ("fencing", 25), ("restarts", 25)])

    @slow
    def test_the_python_solution_gets_full_points(self) -> None:
        self.assert_full_points("python")

    @slow
    def test_the_cpp_solution_builds_and_gets_full_points(self) -> None:
        needs.program("g++")
        needs.program("make")
        needs.file("/usr/include/nlohmann/json.hpp")
        self.assert_full_points("c++")

    def test_the_student_gets_the_hint_for_their_bug(self) -> None:
        self.directory /= "student"
        (stage,) = self.grade("--stage", "1", status=1)["stages"]
        self.assertEqual((stage["points"], stage["failure"]["claim"]), (0, "lock.one_holder"))
        self.assertIn("What has made the lock free?", stage["failure"]["hint"])

    @slow
    def test_the_students_saved_runs_show_the_bug(self) -> None:
        self.directory /= "student"
        subprocess.run(json.loads(self.read("program.json"))["build"], shell=True, cwd=self.directory, check=True)
        for name in ("run.json", "small.json"):
            # About half of all seeds show the bug; which ones do may change between versions.
            result = self.run_scenario(f"results/exclusion/{name}", "--set", "runs=20", statuses=(0, 1))
            self.assertIn("lock.one_holder", [violation["claim"] for violation in result["violations"]])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
