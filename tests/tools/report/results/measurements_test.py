"""Each main measurement equals a plain computation from the trace, and every report has the same table.

Usage: measurements_test.py ORRERY
"""

import csv
import fractions
import json
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from plain_measurements import Times, Trace, percentile, state_below  # noqa: E402
from unittest_summary import components, run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
SECOND = 10**9

RAFT = {"name": "t", "duration": "30s", "system": {"kind": "raft", "election_timeout": "1s..2s", "heartbeat": "100ms"},
        "workload": [{"id": "kv", "kind": "kv", "clients": 2, "think": "200ms", "timeout": "700ms"}],
        "faults": [{"id": "kill", "at": "5s", "crash": "leader", "for": "5s"}]}
SWEEP = {**RAFT, "duration": "20s", "runs": 6, "sweep": {"system.election_timeout": ["150ms..300ms", "1s..2s"]}}


class ScenarioTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)

    def orrery(self, command, scenario, *options, statuses=(0,)):
        if scenario is not None:
            (self.directory / "s.json").write_text(json.dumps(scenario))
            options = ("s.json", *options)
        ran = subprocess.run([ORRERY, command, *options], cwd=self.directory, capture_output=True, text=True)
        self.assertIn(ran.returncode, statuses, ran.stdout + ran.stderr)
        return ran.stdout

    def results(self, command, scenario, *options, statuses=(0,)):
        return json.loads(self.orrery(command, scenario, "--json", *options, statuses=statuses))["results"]


class AgainstTheTrace(ScenarioTest):
    def run_traced(self, scenario, statuses=(0,)):
        self.result = self.results("run", scenario, "--trace", "t.jsonl", statuses=statuses)[0]
        self.end = self.result["simulated_ns"]
        self.unchecked = {each["name"]: each for each in self.result["measurements"]}
        self.assertIn(len(self.unchecked), (3, 4, 5))
        return Trace(self.directory / "t.jsonl")

    def check(self, name, samples):
        self.assertTrue(samples, name)
        actual = self.unchecked.pop(name)
        self.assertEqual([actual[key] for key in ("samples", "p50", "p99", "max")],
                         [len(samples), percentile(samples, 50),
                          percentile(samples, 99) if len(samples) >= 100 else None, max(samples)], name)

    def check_service(self, trace, timeout):
        self.check("service.outage", trace.outages(self.end).samples)
        self.check("service.latency", trace.latencies(self.end).samples)
        self.check("service.failed", trace.failed_millionths(self.end, timeout)[:1])

    def cut_off_at_random(self, scenario, last_fault, limited):
        """Yields the traces of runs that end at random times after 5 s, with random limits on these times."""
        choices = random.Random(143)
        for seed in range(1, 7):
            self.bounds = {f"{name}.{summary}": int(10 ** choices.uniform(7, 10))
                           for name in limited for summary in ("p50", "p99", "max", "mean")}
            stats = {name: f"< {bound}ns" for name, bound in self.bounds.items()}
            if "service.latency" in limited:
                stats["service.failed.max"] = "< 3%"
            yield self.run_traced({
                **scenario, "name": "t", "seed": seed, "budget": "none", "expect": {"stats": stats},
                "duration": f"{5000 + int(10 ** choices.uniform(1, 3.6))}ms",
                "faults": scenario["faults"] + [last_fault] * (seed % 3 > 0)}, statuses=(0, 1, 4))

    def check_limits(self, name, times):
        states = {limit["name"]: limit["state"] for limit in self.result["limits"]}
        for summary, figure in (("p50", lambda x: percentile(x, 50)), ("p99", lambda x: percentile(x, 99)),
                                ("max", max), ("mean", lambda x: sum(x) / len(x))):
            limit = f"{name}.{summary}"
            self.assertEqual(states[limit],
                             state_below(self.bounds[limit], figure(times.samples), figure(times.at_worst)), limit)

    def check_service_and_its_limits(self, trace, timeout):
        self.check_service(trace, timeout)
        self.check_limits("service.latency", trace.latencies(self.end))
        self.check_limits("service.outage", trace.outages(self.end))
        self.assertEqual(self.result["limits"][-1]["state"],
                         state_below(30_000, *trace.failed_millionths(self.end, timeout)))

    def test_raft_that_is_cut_off_at_random(self):
        scenario = {"system": {"kind": "raft"}, "faults": [{"at": "2s", "crash": "leader", "for": "1s"}],
                    "workload": [{"kind": "kv", "clients": 4, "think": "100ms", "timeout": "3s"}]}
        for trace in self.cut_off_at_random(scenario, {"at": "5s", "crash": "servers"},
                                            ("service.latency", "service.outage", "raft.leaderless")):
            self.check_service_and_its_limits(trace, 3 * SECOND)
            leaderless = trace.times_until(trace.facts("BecameLeader"), self.end, counts_young=True)
            self.check("raft.leaderless", leaderless.samples)
            self.check_limits("raft.leaderless", leaderless)
            self.check("raft.leader_changes", [len(trace.facts("BecameLeader"))])

    def test_a_lock_that_is_cut_off_at_random(self):
        scenario = {"system": {"kind": "lease-lock", "lease": "1s"}, "faults": [],
                    "workload": [{"kind": "locks", "clients": 3, "think": "50ms", "keys": 1, "timeout": "60s"}]}
        for trace in self.cut_off_at_random(scenario, {"at": "5s", "cut": "c2<->n1"}, ("lock.wait",)):
            self.check("lock.wait", trace.lock_waits(self.end).samples)
            self.check_limits("lock.wait", trace.lock_waits(self.end))

    def check_times_and_their_limits(self, name, times):
        self.check(name, times.samples)
        self.check_limits(name, times)

    def test_takeovers_and_handoffs_of_a_lock_that_are_cut_off_at_random(self):
        crash = {"when": "fact HoldBegan", "crash": "trigger", "for": "100ms"}
        for system in ({"kind": "lease-lock", "lease": "500ms"}, {"kind": "session-lock", "ttl": "2s"}):
            scenario = {"system": system, "faults": [{"from": "1s", **crash}],
                        "workload": [{"kind": "locks", "clients": 4, "think": "10ms", "keys": 1, "timeout": "60s"}]}
            for trace in self.cut_off_at_random(scenario, {"from": "5s", **crash}, ("lock.takeover", "lock.wait")):
                self.check_times_and_their_limits(
                    "lock.takeover", trace.times_until(trace.facts("HoldBegan"), self.end, counts_young=True))
                self.check_times_and_their_limits("lock.wait", trace.lock_waits(self.end))
                self.check("lock.taken", [len(trace.facts("HoldBegan"))])

    @components
    def test_detections_that_are_cut_off_at_random(self):
        for system, name, fact, field, nodes in (
                ({"kind": "heartbeats", "timeout": "2s"}, "heartbeats.detection", "Suspected", "subject", "n"),
                ({"kind": "cluster", "health": {"unhealthy": 1}}, "cluster.detection", "HealthChanged", "backend",
                 "b")):
            scenario = {"system": system, "faults": [{"at": "1s", "crash": nodes + "1"}]}
            for trace in self.cut_off_at_random(scenario, {"at": "5s", "crash": nodes + "2"}, (name,)):
                ended, still_open = [], []
                for number, start in enumerate(trace.fault_starts(), 1):
                    times = [r["t"] for r in trace.facts(fact) if r["body"][field] == f"{nodes}{number}"]
                    (ended if times else still_open).append(min(times, default=self.end) - start)
                self.check_times_and_their_limits(name, Times(ended, still_open))

    @components
    def test_handoffs_of_keys_that_are_cut_off_at_random(self):
        scenario = {"system": {"kind": "sharded-kv", "nodes": 5}, "faults": [], "workload": [
            {"kind": "kv", "clients": 2, "think": "100ms"},
            {"clients": ["admin"], "ops": [{"at": "1s", "op": "leave n5"}, {"at": "4990ms", "op": "leave n4"}]}]}
        for trace in self.cut_off_at_random(scenario, {"at": "5s", "crash": "servers"}, ("store.handoff_time",)):
            self.check_times_and_their_limits("store.handoff_time", trace.handoffs(self.end))

    @components
    def test_other_services_that_are_cut_off_at_random(self):
        for system, kind, node in (("cluster", "requests", "b1"), ("failover", "kv", "primary"),
                                   ("sharded-kv", "kv", "servers")):
            scenario = {"system": {"kind": system}, "faults": [],
                        "workload": [{"kind": kind, "clients": 4, "think": "100ms", "timeout": "3s"}]}
            for trace in self.cut_off_at_random(scenario, {"at": "5s", "crash": node},
                                                ("service.latency", "service.outage")):
                self.check_service_and_its_limits(trace, 3 * SECOND)

    def test_raft_whose_leader_crashes_is_isolated_and_pauses(self):
        faults = [{"at": at, verb: "leader", "for": "5s"}
                  for at, verb in (("5s", "crash"), ("15s", "isolate"), ("28s", "pause"))]
        trace = self.run_traced({**RAFT, "duration": "45s", "faults": faults})
        self.check_service(trace, SECOND * 7 // 10)
        self.check("raft.leaderless", trace.delays(trace.facts("BecameLeader")))
        self.check("raft.leader_changes", [len(trace.facts("BecameLeader"))])
        self.assertEqual(self.unchecked, {})

    @slow
    def test_every_kind_of_lock_whose_holder_crashes_is_isolated_and_pauses(self):
        faults = [{"from": f"{at}s", "when": "fact HoldBegan", verb: "trigger", "for": "6s"}
                  for at, verb in ((3, "crash"), (13, "isolate"), (23, "pause"))]
        for system in ({"kind": "lease-lock", "lease": "2s"}, {"kind": "redlock", "lease": "2s"},
                       {"kind": "raft-lock", "ttl": "2s"}, {"kind": "session-lock", "ttl": "2s"}):
            with self.subTest(system["kind"]):
                trace = self.run_traced({
                    "name": "t", "duration": "40s", "system": system, "faults": faults, "expect": "any",
                    "workload": [{"kind": "locks", "clients": 3, "think": "50ms", "keys": 1, "timeout": "1s"}]})
                self.check("lock.takeover", trace.delays(trace.facts("HoldBegan")))
                self.check("lock.wait", trace.lock_waits(self.end).samples)
                for name, fact in (("lost", "HoldLost"), ("forgone", "Forgone"), ("taken", "HoldBegan")):
                    self.check(f"lock.{name}", [len(trace.facts(fact))])
                self.assertEqual(self.unchecked, {})

    def test_a_holder_that_returns_in_time_is_not_taken_over(self):
        result, = self.results("run", {
            "name": "t", "duration": "10s", "system": {"kind": "lease-lock", "lease": "5s"},
            "workload": [{"kind": "locks", "clients": 3, "think": "50ms", "keys": 1}],
            "faults": [{"when": "fact HoldBegan", "pause": "trigger", "for": "1s"}]})
        self.assertEqual(result["stats"]["lock.takeover.count"], 0)

    @components
    def test_a_cluster_with_lossy_health_checks(self):
        trace = self.run_traced({
            "name": "t", "duration": "90s", "network": {"loss": 0.02}, "expect": "any",
            "system": {"kind": "cluster", "backends": 4, "health": {"unhealthy": 1}},
            "workload": [{"kind": "requests", "clients": 4, "rate": "10/s", "timeout": "3s"}],
            "faults": [{"at": "10s", "crash": "b1", "for": "10s"}, {"at": "40s", "isolate": "b1", "for": "10s"}]})
        self.check_service(trace, 3 * SECOND)
        down = [r for r in trace.facts("HealthChanged") if not r["body"]["up"]]
        of_b1 = [r for r in down + trace.facts("Ejected") if r["body"]["backend"] == "b1"]
        self.check("cluster.detection", trace.delays(of_b1))
        true = [r for r in of_b1 if any(start < r["t"] < start + 10 * SECOND for start in trace.fault_starts())]
        self.check("cluster.false_suspicions", [sum(r not in true for r in down)])
        self.assertEqual(self.unchecked, {})

    @components
    def test_a_failover_of_a_partitioned_primary(self):
        trace = self.run_traced({
            "name": "t", "duration": "40s", "system": {"kind": "failover", "replication": "async", "fencing": "none"},
            "workload": [{"kind": "kv", "clients": 2, "think": "100ms", "timeout": "1s"}], "expect": "any",
            "faults": [{"at": "5s", "partition": [["primary", "c1"], ["rest"]], "for": "15s"}]})
        self.check_service(trace, SECOND)
        self.check("failover.detection", trace.delays(trace.facts("Agreed")))
        self.check("failover.failovers", [trace.promotions()])
        self.assertEqual(self.unchecked, {})
        took_over = [r for r in trace.facts("TookOver") if r["t"] > 5 * SECOND]
        self.assertEqual([self.result["stats"]["failover.downtime.max_ns"]], trace.delays(took_over))

    def run_ring(self, system, operations, **more):
        """Returns the nodes of each key, for each set of members. The ring diagram shows all keys and copies."""
        system = {"kind": "placement", "nodes": 6, "vnodes": 8, "keys": 400, "shown_keys": 400,
                  "shown_copies": system["replicas"] - 1, **system}
        script = [{"at": f"{i}00ms", "op": op} for i, op in enumerate(operations, 1)]
        trace = self.run_traced({"name": "t", "duration": "1s", "system": system, "faults": script, "expect": "any",
                                 **more})
        rings = [[{key["owner"], *key["copies"]} for key in r["body"]["keys"]] for r in trace.facts("RingShown")]
        last_faces = {f"n{r['n'] + 1}": r["face"] for r in trace.where("face") if r["n"] < 6}
        for node, face in last_faces.items():
            self.assertEqual(millionths(face["share"]), sum(node in key for key in rings[-1]) * 10**6 // 400)
        return rings

    def check_loads(self, rings, weights):
        loads = [[sum(node in key for key in ring) * sum(own.values()) * 10**6 // (sum(map(len, ring)) * weight)
                  for node, weight in own.items()] for ring, own in zip(rings, weights, strict=True)]
        self.check("hashing.load_max_over_fair", list(map(max, loads)))
        self.check("hashing.load_min_over_fair", list(map(min, loads)))

    def test_a_ring_whose_members_change(self):
        all_six = {f"n{i}": 1 for i in range(1, 7)}
        heavier = {**all_six, "n4": 2}
        weights = [all_six, heavier, {node: heavier[node] for node in heavier if node != "n3"}]
        zones = {"a": ["n1"], "b": ["n2"], "c": ["n3", "n4", "n5", "n6"]}
        # With three replicas, only the four nodes of zone c share a third of the copies.
        for replicas, ideal in ((1, [2 / 7 - 1 / 6, 1 / 7]), (3, [(2 / 5 - 1 / 4) / 3, 1 / 5 / 3])):
            rings = self.run_ring({"replicas": replicas}, ["weight n4 2", "leave n3"], zones=zones)
            self.check_loads(rings, weights)
            changes = list(zip(rings, rings[1:]))
            self.check("hashing.moved_share", [sum(len(new - old) for old, new in zip(*change)) * 10**6
                                               // sum(map(len, change[1])) for change in changes])
            self.check("hashing.fair_share", [round(each * 10**9) // 1000 for each in ideal])
            self.check("hashing.moved_elsewhere", [0])
            self.assertEqual(self.unchecked, {})

    def test_keys_that_move_between_other_nodes(self):
        before, after = self.run_ring({"replicas": 1, "bounded_load": 1.01}, ["leave n1"])
        needless = sum(old != new and "n1" not in old for old, new in zip(before, after))
        self.assertGreater(needless, 0)
        self.check("hashing.moved_elsewhere", [needless])

    def test_a_ring_that_never_changes(self):
        rings = self.run_ring({"replicas": 3}, [], zones={"a": ["n1"], "b": ["n2"], "c": ["n3", "n4", "n5", "n6"]})
        self.assertEqual(self.unchecked["hashing.load_max_over_fair"]["max"], 2 * 10**6)
        self.check_loads(rings, [{f"n{i}": 1 for i in range(1, 7)}])
        self.check("hashing.moved_elsewhere", [0])
        self.assertEqual([each["samples"] for each in self.unchecked.values()], [0, 0])

    @components
    def test_heartbeats(self):
        trace = self.run_traced({"name": "t", "duration": "60s", "system": {"kind": "heartbeats"}, "expect": "any",
                                 "network": {"loss": 0.3}, "faults": [{"at": "20s", "crash": "n1", "for": "20s"}]})
        suspicions = trace.facts("Suspected")
        true = [r for r in suspicions if r["body"]["subject"] == "n1" and 20 * SECOND < r["t"] < 40 * SECOND]
        self.check("heartbeats.detection", trace.delays(true))
        self.check("heartbeats.suspicions", [len(suspicions)])
        self.check("heartbeats.mistakes", [len(suspicions) - len(true)])
        self.check("heartbeats.suspicion_duration", trace.spans("Suspected", "Trusted", "subject"))

    @components
    def test_swim(self):
        trace = self.run_traced({"name": "t", "duration": "60s", "system": {"kind": "swim"}, "expect": "any",
                                 "network": {"loss": 0.2}, "faults": [{"at": "20s", "crash": "n1", "permanent": True}]})

        def of_crashed(fact):
            return [r for r in trace.facts(fact) if r["body"]["subject"] == "n1" and r["t"] > 20 * SECOND]

        self.check("swim.suspicions", [len(trace.facts("Suspected"))])
        self.check("swim.declared_dead", trace.delays(of_crashed("Died")))
        for name, fact in (("false_suspicions", "Suspected"), ("false_positives", "Died")):
            self.check(f"swim.{name}", [len(trace.facts(fact)) - len(of_crashed(fact))])
        self.check("swim.messages_per_member_period", [r["body"]["messages"] for r in trace.facts("PeriodEnded")])

    @slow
    def test_unmodified_binaries_are_measured_by_their_history_and_not_by_their_traffic(self):
        needs.seccomp(ORRERY)
        needs.program("nginx")
        scenario = json.loads((TESTS.parent / "scenarios/programs/nginx-backend-dies.json").read_text())
        del scenario["variants"], scenario["$schema"]
        scenario["system"]["files"]["next.conf"] = "proxy_next_upstream off;"
        trace = self.run_traced({**scenario, "check": ["programs"], "expect": "any"})
        ends = [r["body"]["type"] for r in trace.facts("Operated") if r["body"]["type"] != "invoke"]
        self.assertIn("fail", ends)
        self.check("service.failed", [10**6 * ends.count("fail") // len(ends)])
        self.assertEqual(self.unchecked["service.latency"]["samples"], ends.count("ok"))


def millionths(ratio):
    return int(fractions.Fraction(str(ratio)) * 10**6)


class CorrectedFigures(ScenarioTest):
    def test_an_isolated_leader_is_no_leader(self):
        check = ["raft", {"id": "fast", "never": "raft.leaderless.max > 500ms"}]
        result, = self.results("run", {**RAFT, "faults": [{"at": "5s", "isolate": "leader", "for": "5s"}],
                                       "check": check}, statuses=(1,))
        self.assertEqual(result["violations"][0]["claim"], "fast")

    def test_a_leader_without_one_follower_is_a_leader(self):
        result, = self.results("run", {**RAFT, "duration": "10s", "faults": [
            {"at": "5s", "isolate": "1 of follower", "permanent": True}]})
        self.assertEqual(result["stats"]["raft.leaderless.count"], 0)

    def test_ordinary_requests_are_no_unavailability(self):
        self.orrery("run", {**RAFT, "runs": 3, "expect": {"stats": {"kv.unavailable.p90": "< 100ms"}}}, statuses=(1,))

    def test_the_first_election_is_no_outage_but_a_system_that_never_serves_has_one(self):
        healthy, = self.results("run", {**RAFT, "duration": "5s", "faults": []})
        self.assertLess(healthy["stats"]["service.outage.max_ns"], SECOND / 10)
        self.assertGreater(healthy["stats"]["kv.unavailable.max_ns"], SECOND * 0.9)
        stuck, = self.results("run", {**RAFT, "duration": "5s", "faults": [], "network": {"loss": 1}}, statuses=(4,))
        self.assertGreater(stuck["stats"]["service.outage.max_ns"], 4 * SECOND)

    def test_a_mean_is_not_rounded_and_a_workload_is_measured_by_default(self):
        scenario = {**RAFT, "system": {"kind": "raft", "heartbeat": "100ms"}, "runs": 7, "duration": "12s",
                    "network": {"latency": "tail(40ms, 400ms)"}}
        stats = self.results("run", scenario, statuses=(0, 1))[0]["stats"]
        self.assertNotEqual(stats["raft.leader_changes"] % 7, 0)
        self.assertAlmostEqual(stats["raft.leader_changes.mean"], stats["raft.leader_changes"] / 7, places=5)
        self.assertLessEqual({"kv.latency.p99_ns", "kv.goodput.mean_ppm", "kv.unavailable.max_ns"}, set(stats))


class BadSystemsDoNotLookGood(ScenarioTest):
    LOCK = {"name": "t", "duration": "20s", "system": {"kind": "lease-lock", "lease": "300s"},
            "workload": [{"kind": "locks", "clients": 3, "think": "50ms", "keys": 1, "timeout": "600s"}],
            "faults": [{"from": "5s", "when": "fact HoldBegan", "crash": "trigger", "for": "1s"}]}

    def test_latency_includes_the_queue_of_an_overloaded_client(self):
        result, = self.results("run", {**RAFT, "duration": "10s", "faults": [], "network": {"latency": "40ms"},
                                       "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "100/s"}]})
        self.assertGreater(result["stats"]["service.latency.p50_ns"], 3 * SECOND)

    def test_a_request_that_hangs_misses_the_limit_on_latency(self):
        scenario = {**RAFT, "budget": "none", "faults": [{"at": "5s", "crash": "servers", "permanent": True}],
                    "workload": [{"kind": "kv", "clients": 2, "rate": "10/s", "timeout": "600s"}],
                    "expect": {"stats": {"service.latency.max": "< 2s"}}}
        self.assertRegex(self.orrery("run", scenario, statuses=(1,)), r"latency .* max >2[45]")

    def test_a_takeover_that_never_came_is_a_lower_bound_and_meets_no_limit(self):
        scenario = {**self.LOCK, "expect": {"stats": {"lock.takeover.max": "< 60s"}}}
        self.assertRegex(self.orrery("run", scenario, statuses=(4,)), r"takeover time >1[45](\.\d)?s")
        result, = self.results("run", scenario, statuses=(4,))
        self.assertEqual(result["limits"][0]["state"], "unchecked")
        self.assertIn("limit:lock.takeover.max", [each["id"] for each in result["doubts"]])

    @components
    def test_a_failure_that_nobody_detects_misses_the_limit_on_detection(self):
        scenario = {"name": "t", "duration": "60s", "system": {"kind": "heartbeats", "timeout": "20s"}, "runs": 2,
                    "faults": [{"at": "10s", "crash": "n1", "for": "15s"}],
                    "expect": {"stats": {"heartbeats.detection.max": "< 10s"}}}
        for command in (("run",), ("fuzz", "--seeds", "2")):
            self.assertRegex(self.orrery(command[0], scenario, *command[1:], statuses=(1,)), r"violated .* >15s .* NO")

    @components
    def test_a_backend_that_is_marked_down_already_does_not_fail_unnoticed(self):
        result, = self.results("run", {
            "name": "t", "duration": "20s", "system": {"kind": "cluster", "health": {"unhealthy": 1}},
            "faults": [{"at": "2s", "drop": "Healthy b1->all", "for": "5s"}, {"at": "5s", "pause": "b1", "for": "5s"}]})
        self.assertEqual({each["name"]: each["unfinished"] for each in result["measurements"]}["cluster.detection"], 0)

    def test_every_missed_limit_is_named_and_a_plot_marks_the_setting(self):
        scenario = {**SWEEP, "expect": {"stats": {"service.outage.max": "< 900ms", "service.failed.max": "< 0.1%"}}}
        self.assertRegex(self.orrery("run", scenario, "--diagram", "t.dot", statuses=(1,)),
                         r"1s..2s .* NO: service.outage.max \(.*\), service.failed.max \(")
        self.assertIn("(violated)", (self.directory / "t.dot").read_text())

    def test_a_saved_seed_that_misses_an_expectation_again_is_not_called_fixed(self):
        for key, tests in {"stats": {"service.outage.max": "< 100ms"}, "state": {"n1.term": "> 100"}}.items():
            printed = self.orrery("fuzz", {**RAFT, "expect": {key: tests}}, "--seeds", "2", "--out", key, statuses=(1,))
            self.assertRegex(printed, "(?m)^failed: .*expected .*, got ")
            self.assertNotIn("all properties passed", printed)
            saved, = self.directory.glob(f"{key}/expectation-*.json")
            self.assertNotIn("without its failure", self.orrery("run", None, str(saved), statuses=(1,)))


class UnfinishedRequests(ScenarioTest):
    def run_input(self, name, status):
        scenario = json.loads((TESTS / "data/limits" / name).read_text())
        result, = self.results("run", scenario, "--csv", "t.csv", statuses=(status,))
        self.measured = {each["name"]: each for each in result["measurements"]}
        self.states = [limit["state"] for limit in result["limits"]]
        self.stats = result["stats"]
        return self.orrery("run", scenario, statuses=(status,))

    @components
    def test_hung_requests_count_in_a_percentile(self):
        self.assertRegex(self.run_input("hung-requests.json", 1), r"p99 >2[89].*\[20\d still open\]")
        self.assertEqual(self.states, ["unchecked", "missed", "met"])
        self.assertEqual(self.measured["service.latency"]["lower_bounds"], ["p99", "max"])

    def test_a_client_that_still_waits_for_a_lock_misses_the_limit(self):
        for name, waited in (("hung-waiter.json", r"49\.\ds"), ("lock-wait.json", "19s")):
            self.assertRegex(self.run_input(name, 1), rf"max >{waited}\) \[\d still open\]")
            self.assertEqual(self.states, ["missed"])

    def test_a_backlog_is_counted_and_is_no_recovery(self):
        self.assertRegex(self.run_input("backlog.json", 4), r"the backlog of c1 grows to the end")
        never_began = self.measured["service.latency"]["never_began"]
        self.assertEqual(never_began, 3000 - self.stats["kv.ops.invoked"])
        self.assertGreater(never_began, 1900)
        with open(self.directory / "t.csv", newline="") as file:
            self.assertEqual(next(csv.DictReader(file))["service.latency.never_began"], str(never_began))

    def test_hanging_requests_leave_a_fraction_open_until_their_timeout(self):
        self.assertRegex(self.run_input("hanging.json", 4),
                         r"(?s)expected < 1%, got 0%\.\.89\.\d+%.*failed operations >0%")
        self.assertEqual(self.states, ["unchecked"])
        self.orrery("run", None, "s.json", "--set", "workload.kv.timeout=2s", statuses=(1,))

    STALL = {"name": "t", "duration": "20s", "system": {"kind": "raft", "nodes": 3}, "budget": "none",
             "workload": [{"id": "kv", "kind": "kv", "clients": 2, "rate": "20/s", "timeout": "60s"}]}

    def states_after_a_stall(self, stats, *last_faults, status):
        faults = [{"at": "2s", "pause": "servers", "for": "3s"}, *last_faults]
        result, = self.results("run", {**self.STALL, "faults": faults, "expect": {"stats": stats}}, statuses=(status,))
        return [limit["state"] for limit in result["limits"]]

    def test_an_earlier_stall_hides_no_hang_in_the_failed_fraction(self):
        stats = {"service.failed.max": "< 1%"}
        self.assertEqual(self.states_after_a_stall(stats, status=0), ["met"])
        self.assertEqual(self.states_after_a_stall(stats, {"at": "17s", "crash": "servers"}, status=4), ["unchecked"])

    def test_an_earlier_stall_hides_no_hang_in_a_maximum(self):
        stats = dict.fromkeys(("service.latency.max", "service.outage.max", "kv.unavailable.max"), "< 5s")
        self.assertEqual(self.states_after_a_stall(stats, status=0), ["met"] * 3)
        self.assertEqual(self.states_after_a_stall(stats, {"at": "17s", "crash": "servers"}, status=4),
                         ["unchecked"] * 3)

    def test_a_lock_acquisition_that_times_out_has_failed(self):
        result, = self.results("run", {
            "name": "t", "duration": "10s", "system": {"kind": "lease-lock", "lease": "20s"},
            "workload": [{"id": "a", "clients": "ann", "ops": [
                             {"at": "500ms", "op": "acquire job"}, {"op": "hold job 3s"}, {"op": "release job"}]},
                         {"id": "b", "clients": "bob", "ops": [{"at": "1s", "op": "acquire job", "timeout": "1s"}]}]},
            statuses=(4,))  # a scripted operation has failed
        self.assertEqual(result["stats"]["service.failed.max_ppm"], 500_000)

    def test_queued_arrivals_that_are_dropped_have_failed(self):
        # The client is stuck from 2 s to 9 s, in which 140 arrivals are due. It has begun the first.
        for fault in ({"crash": "c1"}, {"load": "kv", "rate": "10/s"}):
            result, = self.results("run", {
                **self.STALL, "workload": [{**self.STALL["workload"][0], "clients": 1, "until": "9s"}],
                "faults": [{"at": "2s", "pause": "servers", "for": "8s"}, {"at": "9s", **fault, "for": "5s"}]},
                statuses=(0, 4))  # the workload ends when the new rate begins
            self.assertAlmostEqual(result["stats"]["service.failed.max_ppm"] / 10**6, 140 / 180, delta=0.012)

    def test_requests_that_have_only_just_begun_leave_no_doubt(self):
        result, = self.results("run", {
            **RAFT, "duration": "3s", "runs": 10, "faults": [], "system": {"kind": "raft"},
            "workload": [{"kind": "kv", "clients": 4, "rate": "100/s", "from": "1s", "timeout": "5s"}],
            "expect": {"stats": {"service.failed.max": 0, "service.latency.mean": "1ms..1s"}}})
        self.assertGreater(result["measurements"][2]["open"], 0)


class PooledLimits(ScenarioTest):
    SCENARIO = {**RAFT, "duration": "15s", "runs": 6}

    def limited(self, stats):
        return {**self.SCENARIO, "expect": {"stats": stats}}

    def test_a_campaign_is_exact_to_the_nanosecond(self):
        stats = self.results("run", self.SCENARIO)[0]["stats"]
        names = [f"service.latency.{summary}" for summary in ("p50", "p99", "mean")]
        for test, state, status in (("<=", "met", 0), ("<", "missed", 1)):
            scenario = self.limited({name: f"{test} {stats[name + '_ns']}ns" for name in names})
            for command in (("run",), ("fuzz", "--seeds", "1..6")):
                result, = self.results(command[0], scenario, *command[1:], statuses=(status,))
                self.assertEqual([limit["state"] for limit in result["limits"]], [state] * 3, command)

    def test_any_split_into_shards_gives_the_same_figures_and_verdict(self):
        scenario = self.limited({"service.latency.p99": "< 1ms", "service.failed.mean": "< 50%",
                                 "raft.leaderless.mean": {"published": "1.5s", "within": 0.9, "source": "a paper"}})
        whole = json.loads(self.orrery("fuzz", scenario, "--seeds", "1..6", "--json", statuses=(1,)))
        self.assertEqual([limit["state"] for limit in whole["results"][0]["limits"]], ["missed", "met", "met"])
        p99s = {seed: self.results("run", self.SCENARIO, "--seed", str(seed))[0]["stats"]["service.latency.p99_ns"]
                for seed in range(1, 7)}
        worst = max(p99s, key=p99s.get)
        self.assertEqual(whole["shortfalls"],
                         [{"scenario": 0, "kind": "limit", "name": "service.latency.p99", "seed": worst}])
        self.assertRegex(self.orrery("run", scenario, statuses=(1,)), rf"(?s)worst seed: {worst}.*--seed {worst}\n$")
        for count in (2, 3):
            shards = [f"{count}-{index}" for index in range(count, 0, -1)]
            for shard in shards:
                self.orrery("fuzz", scenario, "--seeds", "1..6", "--shard", f"{shard[-1]}/{count}", "--out", shard)
            merged, = self.results("merge", None, *(f"{shard}/report.json" for shard in shards), statuses=(1,))
            for key in ("verdict", "measurements", "limits", "samples"):
                self.assertEqual(merged[key], whole["results"][0][key], key)

    def test_a_fraction_is_pooled_over_requests(self):
        stats = self.results("run", self.SCENARIO)[0]["stats"]
        failed = stats["kv.ops.fail"] + stats["kv.ops.unknown"]
        fraction = failed / (failed + stats["kv.ops.ok"])
        self.assertAlmostEqual(stats["service.failed.mean_ppm"], 10**6 * fraction, delta=1)

    def test_what_a_campaign_cannot_pool_is_a_doubt(self):
        stats = {"raft.leaderless.count": 6, "service.latency.mean": {"published": "1s", "ci": 0.9, "source": "a"}}
        result, = self.results("fuzz", self.limited(stats), "--seeds", "2", statuses=(4,))
        self.assertEqual({doubt["id"] for doubt in result["doubts"]}, {f"limit:{name}" for name in stats})

    def test_a_campaign_finds_the_seed_that_misses_a_maximum(self):
        scenario = json.loads((TESTS / "data/limits/outage-limit.json").read_text())
        result, = self.results("fuzz", scenario, "--seeds", "71..72", "--no-shrink", statuses=(1,))
        self.assertEqual([result["limits"][0][key] for key in ("state", "seed")], ["missed", 72])


class Reports(ScenarioTest):
    def test_a_sweep_is_one_table_that_says_which_settings_meet_a_limit(self):
        lines = self.orrery("run", {**SWEEP, "expect": {"stats": {"service.outage.max": "< 900ms"}}},
                            statuses=(1,)).splitlines()
        self.assertLessEqual(len(lines), 10, lines)
        self.assertRegex(lines[4], r"election_timeout +verdict +median +max .* service.outage.max < 900ms$")
        self.assertRegex(lines[5], r"^  150ms..300ms +passed +\d+ms +\d+ms .* yes$")
        self.assertRegex(lines[6], r"^  1s..2s +violated .* NO \([\d.]+s\)$")
        self.assertIn("no 99th percentile with fewer than 100 samples: outage", lines[7])

    def test_fuzz_agrees_with_run_to_the_digits_that_it_keeps(self):
        for ran, fuzzed in zip(self.results("run", SWEEP), self.results("fuzz", SWEEP, "--seeds", "1..6"), strict=True):
            self.assertEqual(ran["settings"], fuzzed["settings"])
            for exact, rounded in zip(ran["measurements"], fuzzed["measurements"], strict=True):
                self.assertEqual({**exact, "p50": 0, "p99": 0}, {**rounded, "p50": 0, "p99": 0})
                self.assertAlmostEqual(exact["p50"], rounded["p50"],
                                       delta=exact["p50"] * (0.05 if exact["name"] == "service.latency" else 0.005))

    def test_shards_and_a_resumed_campaign_give_the_table_of_the_whole(self):
        self.orrery("fuzz", SWEEP, "--seeds", "8", "--csv", "whole.csv", "--summary", "whole.md", "--out", "whole")
        for shard in "12":
            self.orrery("fuzz", SWEEP, "--seeds", "8", "--shard", f"{shard}/2", "--out", shard)
        self.orrery("merge", None, "2/report.json", "1/report.json", "--csv", "merged.csv", "--summary", "merged.md")
        self.orrery("fuzz", None, "--resume", "whole", "--csv", "resumed.csv")
        read = {path.name: path.read_text() for path in self.directory.glob("*.*")}
        self.assertEqual([read["merged.csv"], read["resumed.csv"]], [read["whole.csv"]] * 2)
        self.assertEqual(read["merged.md"], read["whole.md"])
        self.assertRegex(read["whole.md"], r"\| 1s\.\.2s \| passed \| [\d.]+s \|")
        self.assertLess(len(read["whole.md"].splitlines()), 17)

    def test_a_campaign_says_which_settings_miss_a_limit(self):
        scenario = {**SWEEP, "expect": {"stats": {"service.outage.max": "< 900ms", "service.outage.mean": "< 9s"}}}
        results = self.results("fuzz", scenario, "--seeds", "3", statuses=(1,))
        self.assertEqual([[limit["state"] for limit in each["limits"]] for each in results],
                         [["met", "met"], ["missed", "met"]])

    def test_the_csv_has_the_figures_of_the_json_and_keeps_text_as_text(self):
        name = '=HYPERLINK("x"), or; not'
        results = self.results("run", {**SWEEP, "name": name}, "--csv", "t.csv")
        with open(self.directory / "t.csv", newline="") as file:
            rows = list(csv.DictReader(file))
        for row, result in zip(rows, results, strict=True):
            self.assertEqual(row["scenario"], "'" + name)
            self.assertEqual(row["system.election_timeout"], result["settings"]["system.election_timeout"])
            self.assertEqual(fractions.Fraction(row["service.outage.p50"]) * SECOND, result["measurements"][0]["p50"])
            self.assertEqual(row["service.outage.p99"], "")

    def test_a_csv_file_that_cannot_be_written_is_refused_before_any_run(self):
        for command in ("run", "fuzz"):
            self.assertEqual(self.orrery(command, SWEEP, "--csv", "missing/t.csv", statuses=(2,)), "")
            self.orrery(command, SWEEP, "--csv", "s.json", statuses=(2,))
            self.assertEqual(json.loads((self.directory / "s.json").read_text()), SWEEP)

    def test_a_sweep_is_drawn_as_its_table_unless_an_option_is_about_one_run(self):
        self.orrery("draw", SWEEP, "-o", "table.dot")
        self.assertIn("outage, median", (self.directory / "table.dot").read_text())
        self.orrery("draw", SWEEP, "-o", "run.dot", "--to", "2s")
        self.assertNotIn("outage, median", (self.directory / "run.dot").read_text())

    def test_describe_defines_the_main_measurements_of_a_system(self):
        self.assertRegex(self.orrery("describe", None, "raft"), r'service.outage +main measurement "outage": for each')


if __name__ == "__main__":
    sys.exit(run_and_summarise())
