"""The driver kit and the checkers together, against a small server with a seeded bug for each check.

Usage: driver_kit_test.py ORRERY
"""

import itertools
import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import nightly, run_and_summarise, slow  # noqa: E402

ANOMALIES = {"bank": "wrong-total", "counter": "too-high", "list-append": "", "lock": "two-holders", "log": "lost",
             "queue": "duplicated", "register": "not-linearizable", "set": "lost"}
ASSERTIONS = {
    "read-only": "a write is served again",
    "write-only": "the final read is served",
    "divergence": "replicas agree",
    "early-event": "watch: no event is older than the start revision",
    "repeated-event": "watch: events arrive in order",
    "missing-event": "watch: no event is missing",
    "missing-start": "watch: the event at the start revision is delivered",
    "wrong-event": "watch: a revision stands for one change",
    "old-revision": "watch: revisions increase",
}
BROKEN_SERVERS = ["loses-everything", "loses-one-write", "applies-twice", "stale", "freezes", "only-errors"]
UNDETECTABLE = {
    ("bank", "loses-one-write"): "only the total is checked, and a whole transfer keeps it",
    ("bank", "applies-twice"): "likewise",
    ("bank", "stale"): "an old snapshot has the right total too",
    ("lock", "applies-twice"): "acquiring and releasing are idempotent",
    ("register", "applies-twice"): "a write is idempotent",
    **{("maintenance", server): "it leaves the data to other workloads" for server in BROKEN_SERVERS[:4]},
}
KIT = "PYTHONPATH={drivers} exec python3 -S -B -m orrery_kit"


def system(workloads: str, bug: str = "") -> dict:
    return {
        "files": {path.name: path.read_text() for path in sorted((TESTS / "data/kit").glob("*.py"))},
        "nodes": {"db": f"exec python3 -S toy_server.py {bug}"},
        "setup": {"schema": f"{KIT} setup" if "bank" in workloads else "true"},
        "drivers": {"load": f"{KIT} load"},
        "final": {"audit": f"{KIT} final"},
        "environment": {"KIT_DRIVER": "toy_driver", "KIT_SERVERS": "a b", "KIT_WORKLOADS": workloads,
                        "KIT_SECONDS": "2", "KIT_RATE": "8", "KIT_TIMEOUT": "0.3", "KIT_PATIENCE": "4"},
    }


def property_of(workload: str) -> str:
    return "programs." + workload.replace("-", "_")


class DriverKit(ScenarioRuns):
    def setUp(self) -> None:
        super().setUp()
        needs.program("python3")

    def test_a_correct_server_passes_although_operations_time_out(self) -> None:
        workloads = [each for each in ANOMALIES if each != "lock"]  # the server has no sessions to free a lock
        self.write(system(" ".join([*workloads, "maintenance", "watch"])), budget="none",
                   faults=[{"at": "1800ms", "pause": "db", "for": "500ms"}])
        self.call("run", "s.json", "--history", "h.jsonl", status=0)
        self.assertIn('"type":"info"', (self.directory / "h.jsonl").read_text())
        self.assertRegex(self.call("check", "h.jsonl", status=0), ": valid .*" + ".*".join(workloads))

    def test_a_correct_lock_passes(self) -> None:
        claims = self.passes(system("lock"))["claims"]
        self.assertEqual([each["status"] for each in claims if each["name"] == "programs.lock"], ["held"])

    @slow
    def test_each_workload_finds_its_bug_in_the_run_and_in_the_exported_history(self) -> None:
        for workload, anomaly in ANOMALIES.items():
            with self.subTest(workload):
                self.write(system(workload, bug=workload))
                report = self.call("run", "s.json", "--history", "h.jsonl", status=1)
                self.assertRegex(report, rf"(?s)violation +{property_of(workload)} .*{workload}\.{anomaly}")
                self.assertIn(f"{workload}.{anomaly}", self.call("check", "h.jsonl", status=1))

    @nightly
    def test_every_workload_against_every_broken_server(self) -> None:
        for workload, server in itertools.product([*ANOMALIES, "maintenance", "watch"], BROKEN_SERVERS):
            if (workload, server) not in UNDETECTABLE:
                with self.subTest(f"{workload}, {server}"):
                    claim = self.result(system(workload, server), 1)["violations"][0]["claim"]
                    allowed = f"{property_of(workload)}|programs.unique_ids|assert: (watch|.* is served)"
                    self.assertRegex(claim, allowed + ("|programs.answers" if server == "freezes" else ""))

    def test_a_lost_append_is_found_at_a_level_that_allows_stale_reads(self) -> None:
        self.violates("programs.list_append", {**system("list-append", "loses-one-write"), "isolation": "snapshot"})

    def test_a_watch_must_catch_up(self) -> None:
        violation = self.violates("assert: the final read is served", system("watch", "silent-watch"))
        self.assertIn("went silent", violation["evidence"])

    @slow
    def test_a_watch_owes_the_events_of_a_silent_period_unless_they_are_compacted(self) -> None:
        self.violates("assert: watch: no event is missing", system("watch", "lost-events"))
        self.passes(system("watch", "late-events"))
        self.passes(system("watch", "compacted-events"))

    @slow
    def test_the_driver_of_redis_cluster_does_not_repeat_a_write(self) -> None:
        needs.program("redis-server")
        needs.file("/usr/lib/python3/dist-packages/redis")
        self.call("fuzz", str(TESTS / "data/kit/cluster-retry.json"), "--seeds", "1..2", status=0)

    @slow
    def test_each_assertion_of_the_kit_finds_its_bug(self) -> None:
        for bug, assertion in ASSERTIONS.items():
            with self.subTest(bug):
                self.violates(f"assert: {assertion}", system("watch" if "watch" in assertion else "counter", bug))
        self.violates("assert: the integrity check passes", system("maintenance", "maintenance"))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
