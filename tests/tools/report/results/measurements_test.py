"""Each main measurement equals a plain computation from the trace, and every report has the same table.

Usage: measurements_test.py ORRERY
"""

import csv
import fractions
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import components, run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
SECOND = 10**9

RAFT = {"name": "t", "duration": "30s", "system": {"kind": "raft", "election_timeout": "1s..2s", "heartbeat": "100ms"},
        "workload": [{"id": "kv", "kind": "kv", "clients": 2, "think": "200ms", "timeout": "700ms"}],
        "faults": [{"id": "kill", "at": "5s", "crash": "leader", "for": "5s"}]}
SWEEP = {**RAFT, "duration": "20s", "runs": 6, "sweep": {"system.election_timeout": ["150ms..300ms", "1s..2s"]}}


def percentile(samples, percent):
    return min(x for x in samples if 100 * sum(y <= x for y in samples) >= percent * len(samples))


class Trace:
    def __init__(self, path):
        self.records = [json.loads(line) for line in path.read_text().splitlines()[1:]]

    def where(self, kind, **keys):
        return [r for r in self.records if r["k"] == kind and all(r.get(key) == keys[key] for key in keys)]

    def facts(self, name):
        return self.where("fact", type=name)

    def fault_starts(self):
        return [r["t"] for r in self.where("fault", phase="start")]

    def operations(self):
        """(invoked, ended, outcome) of those that have ended."""
        begun = {r["id"]: r["t"] for r in self.where("op", phase="invoke")}
        return [(begun[r["id"]], r["t"], r["phase"]) for r in self.where("op") if r["phase"] != "invoke"]

    def outages(self):
        """REQUIRES: the run begins and ends with a success."""
        ends = {r["id"] for r in self.where("op") if r["phase"] != "invoke"}
        operations = self.operations()
        operations += [(r["t"], float("inf"), "open") for r in self.where("op") if r["id"] not in ends]
        successes = sorted({ended for _, ended, outcome in operations if outcome == "ok"})
        waits = [(max(last, min(asked for asked, ended, _ in operations if ended > last)), following)
                 for last, following in zip(successes, successes[1:])]
        starts = self.fault_starts()
        periods = [(0, float("inf")), *zip(starts, [*starts[1:], float("inf")])]
        longest = {max(waits, key=lambda wait: min(wait[1], until) - max(wait[0], start)) for start, until in periods}
        return [end - begin for begin, end in longest]

    def spans(self, begin, end, field):
        """For each fact `end`, the time since its node's last fact `begin` with the same field."""
        begun, lengths = {}, []
        for r in self.where("fact"):
            if r["type"] == begin:
                begun[r["n"], r["body"][field]] = r["t"]
            elif r["type"] == end:
                lengths.append(r["t"] - begun[r["n"], r["body"][field]])
        return lengths

    def delays(self, records):
        """From each fault to the first of these records after it."""
        return [min(r["t"] for r in records if r["t"] > start) - start for start in self.fault_starts()]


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
    def run_traced(self, scenario):
        self.result = self.results("run", scenario, "--trace", "t.jsonl")[0]
        self.unchecked = {each["name"]: each for each in self.result["measurements"]}
        self.assertIn(len(self.unchecked), (3, 4, 5))
        return Trace(self.directory / "t.jsonl")

    def check(self, name, samples):
        self.assertTrue(samples, name)
        actual = self.unchecked.pop(name)
        self.assertEqual([actual[key] for key in ("samples", "p50", "p99", "max")],
                         [len(samples), percentile(samples, 50),
                          percentile(samples, 99) if len(samples) >= 100 else None, max(samples)], name)

    def check_service(self, trace):
        operations = trace.operations()
        self.check("service.outage", trace.outages())
        self.check("service.latency", [ended - asked for asked, ended, outcome in operations if outcome == "ok"])
        self.check("service.failed", [10**6 * sum(outcome != "ok" for *_, outcome in operations) // len(operations)])

    def test_raft_whose_leader_crashes_is_isolated_and_pauses(self):
        faults = [{"at": at, verb: "leader", "for": "5s"}
                  for at, verb in (("5s", "crash"), ("15s", "isolate"), ("28s", "pause"))]
        trace = self.run_traced({**RAFT, "duration": "45s", "faults": faults})
        self.check_service(trace)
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
                self.check("lock.wait", trace.spans("Wanted", "HoldBegan", "lock"))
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
        self.check_service(trace)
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
        self.check_service(trace)
        heard = trace.where("deliver", **{"from": 0})
        self.check("failover.detection", [
            agreed["t"] - max(r["t"] for r in heard if r["n"] == agreed["n"] and r["t"] < agreed["t"])
            for agreed in trace.facts("Agreed")])
        self.check("failover.failovers", [len(trace.facts("Elected"))])
        self.assertEqual(self.unchecked, {})
        took_over = [r for r in trace.facts("TookOver") if r["t"] > 5 * SECOND]
        self.assertEqual([self.result["stats"]["failover.downtime.max_ns"]], trace.delays(took_over))

    def test_a_ring_that_a_node_leaves(self):
        trace = self.run_traced({"name": "t", "duration": "1s", "system": {"kind": "placement", "algorithm": "mod"},
                                 "workload": [{"clients": ["c1"], "ops": [{"at": "100ms", "op": "leave n1"}]}],
                                 "expect": "any"})
        moved = [r["body"] for r in trace.facts("KeysMoved")]
        self.check("hashing.moved_elsewhere", [sum(each["elsewhere"] for each in moved)])
        self.check("hashing.moved_share", [millionths(each["share"]) for each in moved])
        self.check("hashing.load_max_over_fair", [millionths(r["body"]["max_over_fair"])
                                                  for r in trace.facts("KeysPlaced")])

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
        stuck, = self.results("run", {**RAFT, "duration": "5s", "faults": [], "network": {"loss": 1}}, statuses=(0, 1))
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
                         [["met", "unchecked"], ["missed", "unchecked"]])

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
