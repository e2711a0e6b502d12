"""A cluster's main measurements equal a plain computation from the trace, and those of nginx-1 equal nginx's.

Usage: measurements_test.py ORRERY
"""

import itertools
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from plain_measurements import Trace, percentile  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
SECOND = 10**9


class ClusterTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)

    def results(self, scenario: pathlib.Path, *options: str, statuses: tuple[int, ...] = (0, 4)) -> Any:
        ran = subprocess.run([ORRERY, "run", scenario, "--json", *options], cwd=self.directory, capture_output=True,
                             text=True, check=False)
        self.assertIn(ran.returncode, statuses, ran.stdout + ran.stderr)
        return json.loads(ran.stdout)["results"]


def reports(trace: Trace) -> list[tuple[int, str]]:
    """When a balancer or a monitor has taken which backend for failed."""
    return [(r["t"], r["body"].get("backend", r["body"].get("node"))) for r in trace.where("fact")
            if r["type"] in ("Ejected", "BackendSkipped") or r["body"].get("up") is False
            or (r["type"], r["body"].get("state")) == ("StateChanged", "unreachable")]


class AgainstTheTrace(ClusterTest):
    def run_traced(self, system: dict[str, Any], **more: Any) -> Trace:
        """Checks the measurements that every service has."""
        (self.directory / "s.json").write_text(json.dumps({
            "name": "t", "duration": "20s", "expect": "any", "budget": "none", "system": {"kind": "cluster", **system},
            "workload": [{"kind": "requests", "clients": 2, "rate": "10/s", "timeout": "8s"}], **more}))
        result, = self.results(self.directory / "s.json", "--trace", "t.jsonl")
        self.end = result["simulated_ns"]
        self.measured = {each["name"]: each for each in result["measurements"]}
        self.assertEqual(len(self.measured), 5)
        trace = Trace(self.directory / "t.jsonl")
        self.check("service.outage", trace.outages(self.end).samples)
        self.check("service.latency", trace.latencies(self.end).samples)
        self.check("service.failed", trace.failed_millionths(self.end, 8 * SECOND)[:1])
        return trace

    def check(self, name: str, samples: list[int]) -> None:
        self.assertEqual([self.measured[name][key] for key in ("samples", "p50", "max")],
                         [len(samples), percentile(samples, 50), max(samples)], name)

    def test_each_detector_with_each_failure(self) -> None:
        systems: tuple[dict[str, Any], ...] = (
            {"preset": "nginx-1", "balancer": {"timeout": "1s"}}, {"preset": "haproxy-2"},
            {"health": {"checks": False}},  # outlier detection
            {"preset": "nginx-1", "balancer": {"timeout": "1s", "max_fails": 0}},  # never detects anything
            {"monitors": 1, "health": {"checks": False, "source": "monitor"}, "outlier": {"interval": "0s"}})
        faults = ({"crash": "b1"}, {"crash": "b1", "lose": "nothing"}, {"pause": "b1"}, {"isolate": "b1"})
        for system, fault in itertools.product(systems, faults):
            with self.subTest(system=system, fault=fault):
                reported = reports(self.run_traced(system, faults=[{"at": "3s", **fault}]))
                first = min((at for at, backend in reported if backend == "b1"), default=self.end)
                self.check("cluster.detection", [first - 3 * SECOND])
                self.assertEqual(self.measured["cluster.detection"]["unfinished"], first == self.end)
                self.check("cluster.false_suspicions", [sum(backend != "b1" for _, backend in reported)])

    def test_skipping_a_backend_for_a_lost_message_is_a_false_suspicion(self) -> None:
        reported = reports(self.run_traced(
            {"preset": "nginx-1", "balancer": {"timeout": "500ms", "fail_timeout": "1s"}}, network={"loss": 0.02}))
        self.assertTrue(reported)
        self.check("cluster.false_suspicions", [len(reported)])
        self.assertEqual(self.measured["cluster.detection"]["samples"], 0)

    def test_only_a_backend_awaits_detection(self) -> None:
        for node in ("n1", "c1"):
            self.run_traced({}, faults=[{"at": "3s", "crash": node, "for": "5s"}])
            self.assertEqual(self.measured["cluster.detection"]["samples"], 0, node)

    def test_a_balancer_that_restarts_balances_again(self) -> None:
        self.run_traced({"preset": "nginx-1"}, faults=[{"at": "3s", "crash": "n1", "for": "5s"}])
        printed = subprocess.run([ORRERY, "run", "s.json"], cwd=self.directory, capture_output=True, text=True,
                                 check=False).stdout
        self.assertIn("n1 crashes", printed)
        self.assertNotIn("there has been no", printed)

    def test_believing_a_failing_health_endpoint_is_no_false_suspicion(self) -> None:
        self.assertTrue(reports(self.run_traced({}, per_node={"b1": {"errors": {"share": 1, "affects": "checks"}}})))
        self.check("cluster.false_suspicions", [0])


class Nginx(ClusterTest):
    """The figures are those of nginx 1.22."""

    def stats_of(self, name: str) -> list[dict[str, int]]:
        return [result["stats"] for result in self.results(TESTS / "data/scenarios/cluster" / name)]

    def test_error_replies_are_passed_on(self) -> None:
        one_fails_always, all_fail_rarely = self.stats_of("nginx-errors.json")
        self.assertAlmostEqual(one_fails_always["service.failed.mean_ppm"], 333_333, delta=1000)
        self.assertAlmostEqual(all_fail_rarely["service.failed.mean_ppm"], 20_000, delta=4000)

    def test_the_failures_are_not_blamed_on_the_presets_own_settings(self) -> None:
        self.assertNotIn("retry.attempts", json.dumps(self.results(TESTS / "data/scenarios/cluster/nginx-errors.json")))

    def test_the_only_backend_is_tried_once(self) -> None:
        stats, = self.stats_of("nginx-one-backend.json")
        failed = [count for name, count in stats.items() if name.endswith(".ops.fail")]
        self.assertIn(failed, ([8], [9]))  # one in each 1.1 s of a pause of 10 s

    def test_max_fails_is_a_detection(self) -> None:
        stats, = self.stats_of("nginx-detection.json")
        self.assertAlmostEqual(stats["cluster.detection.max_ns"], 2 * SECOND, delta=SECOND // 4)

    def test_a_history_has_every_request(self) -> None:
        self.results(TESTS / "data/limits/hung-requests.json", "--history", "h.jsonl", statuses=(1,))
        types = [json.loads(line).get("type") for line in (self.directory / "h.jsonl").read_text().splitlines()]
        self.assertEqual([types.count("invoke"), types.count("ok")], [800, 600])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
