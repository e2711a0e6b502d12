"""Settings that do not do what their author expects: values outside their ranges, lock jobs, and the sample of keys.

Usage: unsuitable_settings_test.py ORRERY
"""

import collections
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TESTS / "layout"))
from unittest_summary import components, run_and_summarise, slow  # noqa: E402

ORRERY = pathlib.Path(sys.argv[1]).resolve()
MS = 1_000_000
Operation = collections.namedtuple("Operation", "verb object begin end outcome")


def changes(settings):
    return [f"--set={path}={json.dumps(value)}" for path, value in settings.items()]


class Commands(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(TESTS / "data/settings", self.directory, dirs_exist_ok=True)

    def call(self, *arguments, status=0):
        ran = subprocess.run([ORRERY, *arguments], cwd=self.directory, capture_output=True, text=True, check=False,
                             timeout=300)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran

    def results(self, file, settings=None, status=0):
        return json.loads(self.call("run", file, *changes(settings or {}), "--json", status=status).stdout)["results"]

    def warnings(self, file, settings, status=0):
        return "\n".join(self.results(file, settings, status)[0].get("warnings", {}))


class OutsideTheRange(Commands):
    SHORT_TIMEOUT = "the default `per_node_timeout` of 50ms is below the round trip of 92ms"

    def test_a_default_below_the_round_trip_heads_the_doubt(self):
        text = self.call("run", "redlock-regions.json", status=4).stdout
        self.assertTrue(text.startswith("undecided: " + self.SHORT_TIMEOUT), text)
        reasons = [each["reason"] for each in self.results("redlock-regions.json", status=4)[0]["doubts"]]
        self.assertEqual(sum(self.SHORT_TIMEOUT in each for each in reasons), 1)
        for flags in ([], ["--json"]):
            ran = self.call("fuzz", "redlock-regions.json", "--seeds=5", *flags, status=1)
            self.assertIn(self.SHORT_TIMEOUT, ran.stdout)

    def test_the_suggested_value_works(self):
        self.assertIn("at least 276ms", self.call("run", "redlock-regions.json", status=4).stdout)
        [result] = self.results("redlock-regions.json", {"system.per_node_timeout": "276ms"})
        self.assertEqual(result["verdict"], "passed")

    def test_a_fixed_election_timeout_is_named_first(self):
        text = self.call("run", "fixed-timeout.json", status=4).stdout
        self.assertEqual(text.count("  doubt  "), 1)
        self.assertRegex(text, r"^undecided: `election_timeout` of 1s needs a range such as 1s\.\.2s")

    def test_a_violated_liveness_property_has_it_as_a_warning(self):
        self.assertIn("needs a range", self.warnings("fixed-timeout.json", {"faults": []}, status=1))
        text = self.call("fuzz", "fixed-timeout.json", "--seeds=5", status=1).stdout
        self.assertIn("`election_timeout` of 1s needs a range", text)
        self.assertNotIn("--max-failures", text)

    def test_different_fixed_timeouts_need_no_range(self):
        own = {"n1": {"election_timeout": "800ms"}, "n2": {"election_timeout": "900ms"}}
        faults = [{"drop": "RequestVote", "permanent": True}]
        self.assertNotIn("range", self.warnings("fixed-timeout.json", {"per_node": own, "faults": faults}, status=1))

    def test_a_timeout_of_a_workload_is_named(self):
        settings = {"system.election_timeout": "1s..2s", "network.latency": "70ms", "workload.kv.timeout": "50ms",
                    "faults": []}
        self.assertIn('"timeout" of 50ms in the workload "kv" is below the round trip of 142ms',
                      self.call("run", "fixed-timeout.json", *changes(settings), status=4).stdout)

    def test_a_pass_in_which_operations_fail_has_a_warning(self):
        warnings = self.warnings("redlock-regions.json", {"network.latency": "15ms..40ms"})
        self.assertIn("operations failed, and the default `per_node_timeout` of 50ms is below", warnings)

    def test_a_run_that_works_has_no_remark(self):
        [result] = self.results("crash-or-not.json#crash", {"system.heartbeat": "100ms", "system.keep_timer": True})
        self.assertEqual((result["verdict"], result.get("warnings")), ("passed", None))

    def test_settings_that_the_seed_chooses_are_named_without_values(self):
        settings = {"faults": [], "system.election_timeout": {"pick": ["1s", "2s"]}}
        self.assertIn("`election_timeout` needs a range", self.warnings("fixed-timeout.json", settings, status=1))


class WithoutEffect(Commands):
    def assert_noted(self, file, settings, note):
        self.assertIn(note, self.call("validate", file, *changes(settings)).stderr)

    def test_a_disk_blocks_only_when_it_stalls(self):
        self.assert_noted("slow-fsync.json", {}, '"blocks" has no effect without the fault "disk_stall"')
        self.call("validate", "slow-fsync.json", '--fault={"at": "1s", "disk_stall": "n1", "for": "1s"}')

    @components
    def test_options_of_a_balancer(self):
        self.assert_noted("weight.json", {}, "`weight` has no effect unless `balancer.policy` is not round_robin")
        self.call("validate", "weight.json", "--set=system.balancer.policy=weighted_round_robin")
        for option, settings in (("slow_start.window", {"system.slow_start.window": "1s"}),
                                 ("balancer.bias", {"system.balancer": {"policy": "least_request", "bias": 2}}),
                                 ("balancer.panic", {"system.balancer.panic": 0.2, "system.health.checks": False,
                                                     "system.outlier.interval": "0s"})):
            with self.subTest(option):
                self.assert_noted("weight.json", {"per_node": None, **settings}, f"`{option}` has no effect")

    @components
    def test_options_of_swim(self):
        system = {"kind": "swim", "nodes": 2, "indirect": 1}
        self.assert_noted("ring.json", {"system": system}, "`indirect` has no effect")


class LockJobs(Commands):
    JOB = {"workload.w.job": "200ms", "duration": "20s"}
    RATE = {**JOB, "workload.w.think": None, "workload.w.rate": "3/s"}

    def jobs(self, settings, status=0):
        """The jobs of each client in turn. A job is the operations from one `acquire` up to the next."""
        ran = self.call("run", "lock-think.json", *changes(settings), "--trace=trace.jsonl", status=status)
        self.assertNotIn("note", ran.stderr)
        begun, clients = {}, collections.defaultdict(list)
        for line in map(json.loads, (self.directory / "trace.jsonl").read_text().splitlines()):
            if line.get("k") == "op" and line["phase"] == "invoke":
                begun[line["id"]] = line["t"]
            elif line.get("k") == "op":
                verb, name, *_ = line["label"].split()
                if verb == "acquire":
                    clients[line["n"]].append([])
                clients[line["n"]][-1].append(Operation(verb, name, begun[line["id"]], line["t"], line["phase"]))
        return list(clients.values())

    def assert_whole(self, job):
        self.assertEqual([(each.verb, each.outcome) for each in job],
                         [(verb, "ok") for verb in ("acquire", "hold", "write", "release")])
        self.assertEqual([each.begin for each in job[1:]], [each.end for each in job[:-1]])
        self.assertEqual(job[0].object, job[-1].object)

    def test_without_the_key_a_note_explains_the_lost_locks(self):
        ran = self.call("run", "lock-think.json", status=4)
        self.assertRegex(ran.stderr, r'holds each lock for about 1\.5s, although the `lease` is 1s.*"job"')
        self.assertIn("332 ok, 110 fail", ran.stdout)
        self.assertEqual(self.call("run", "lock-think.json", "--set=workload.w.think=20ms").stderr, "")

    def test_think_separates_whole_jobs(self):
        for jobs in self.jobs(self.JOB):
            for job, following in zip(jobs, jobs[1:]):
                self.assert_whole(job)
                self.assertEqual(job[1].end - job[1].begin, 200 * MS)
                self.assertEqual(following[0].begin - job[-1].end, 500 * MS)

    def test_rate_counts_jobs_and_the_last_one_ends_after_until(self):
        jobs = sum(self.jobs({**self.RATE, "workload.w.until": "10s", "workload.w.job": "100ms..300ms"}), [])
        self.assertEqual(len(jobs), 30)
        for job in jobs:
            self.assert_whole(job)
        self.assertGreater(len({job[1].end - job[1].begin for job in jobs}), 20)

    def test_a_change_of_rate_breaks_no_job(self):
        faults = [{"at": f"{at}ms", "load": "w", "rate": "12/s", "for": "1s"} for at in range(1100, 10_000, 2000)]
        jobs = sum(self.jobs({**self.RATE, "workload.w.until": "11s", "workload.w.keys": 16, "faults": faults}), [])
        self.assertAlmostEqual(len(jobs), 5 * 12 + 6 * 3, delta=15)
        for job in jobs:
            self.assert_whole(job)

    def test_a_job_ends_when_its_lock_is_refused_or_its_client_crashes(self):
        faults = [{"every": "700ms", "crash": "c1", "for": "100ms"}]
        for pace in (self.JOB, self.RATE):
            jobs = sum(self.jobs({**pace, "workload.w.timeout": "100ms", "faults": faults, "recovery": "6s"}), [])
            refused = [job for job in jobs if job[0].outcome == "fail"]
            interrupted = [job for job in jobs if any(each.outcome == "unknown" for each in job)]
            self.assertEqual({len(job) for job in refused}, {1})
            self.assertEqual({job[-1].outcome for job in interrupted}, {"unknown"})

    def test_every_lock_service_runs_jobs(self):
        for system, kind in (("redlock", "locks"), ("raft-lock", "mixed-locks"), ("session-lock", "shared-locks")):
            with self.subTest(system):
                settings = {**self.JOB, "system": {"kind": system, "lease": None},
                            "workload.w.kind": kind}
                self.assertEqual(self.results("lock-think.json", settings)[0]["verdict"], "passed")

    @components
    def test_a_kind_without_jobs_refuses_the_key(self):
        ran = self.call("run", "lock-think.json", *changes({**self.JOB, "workload.w.kind": "lock-pairs"}), status=2)
        self.assertIn('"lock-pairs" has no jobs; expected the kind locks', ran.stderr)
        self.assertIn("has no jobs", self.call("run", "weight.json", "--set=workload.web.job=1s", status=2).stderr)

    @slow
    def test_a_failure_with_jobs_is_minimized(self):
        faults = [{"every": "2s", "pause": "1 of clients", "for": "1500ms"}]
        self.call("fuzz", "lock-think.json", *changes({**self.JOB, "faults": faults, "recovery": "5s"}), "--jobs=1",
                  "--mutant=lock.release_without_compare", "--max-failures=1", "--out=out", status=1)
        [saved] = (self.directory / "out").glob("lock.*.json")
        self.call("run", saved, status=1)


class SampleOfKeys(Commands):
    @slow
    def test_the_default_sample_tells_numbers_of_virtual_nodes_apart(self):
        results = self.results("vnodes.json")
        few, some, many = (each["stats"]["hashing.load_max_over_mean.max_ppm"] / 1e6 for each in results)
        self.assertTrue(few > 1.3 > some > many + 0.03 and many < 1.1, (few, some, many))
        self.assertEqual([each.get("warnings") for each in results], [None] * 3)

    def test_a_small_cluster_keeps_its_sample(self):
        [default], [given] = (self.results("ring.json", {"system.nodes": 10, **keys})
                              for keys in ({}, {"system.keys": 10_000}))
        self.assertEqual(default["digest"], given["digest"])

    def test_a_small_sample_is_reported_with_its_noise(self):
        settings = {"system": {"kind": "placement", "nodes": 300, "algorithm": "jump", "keys": 10_000}}
        [result] = self.results("ring.json", settings)
        self.assertRegex("".join(result["warnings"]), r"10000 keys are too few .* about 51% more")
        self.assertAlmostEqual(result["stats"]["hashing.load_max_over_mean.max_ppm"] / 1e6, 1.5, delta=0.15)
        self.assertIn("at least 20000", self.warnings("ring.json", {"system.vnodes": 5000}))


class Runaways(Commands):
    LIMIT = "this is too frequent: up to 10000000000 times in 10s, but a run is limited to 100000000 events"
    LOAD = {"id": "w", "kind": "kv", "clients": 2, "rate": "10/s"}

    def validate(self, status, system=None, **keys):
        scenario = {"name": "x", "duration": "10s", "system": {"kind": "raft", "nodes": 3} | (system or {}), **keys}
        (self.directory / "x.json").write_text(json.dumps(scenario))
        ran = self.call("validate", "x.json", status=status)
        return ran.stdout + ran.stderr

    def assert_refused(self, place, limit, system=None, **keys):
        self.assertRegex(self.validate(2, system, **keys), rf"x\.json:1:\d+: {place}: .*{limit}")

    def test_a_timer_of_a_nanosecond_is_refused(self):
        self.assert_refused("/system/heartbeat", self.LIMIT, {"heartbeat": "1ns"})
        self.assert_refused("/per_node/n2/heartbeat", self.LIMIT, per_node={"n2": {"heartbeat": "1ns"}})
        self.assert_refused("/system/heartbeat/pick/1", self.LIMIT, {"heartbeat": {"pick": ["50ms", "1ns"]}})
        self.validate(0, {"heartbeat": "100ns"})

    @components
    def test_so_is_one_of_any_other_system(self):
        for kind, option in (("lease-lock", "renew"), ("swim", "gossip_interval"), ("failover", "ship_every")):
            with self.subTest(kind):
                self.assert_refused(f"/system/{option}", self.LIMIT, {"kind": kind, option: "1ns"})

    def test_a_fault_is_refused_unless_it_stops_recurring(self):
        fault = {"every": "1ns", "crash": "n1", "for": "1ns"}
        self.assert_refused("/faults/0/every", self.LIMIT, faults=[fault])
        self.assert_refused("/faults/0/every", self.LIMIT, faults=[fault | {"times": 1_000_000_000}])
        self.validate(0, faults=[fault | {"times": 3}])

    def test_a_rate_is_refused_unless_it_is_brief(self):
        rate = {"rate": "1000000000/s"}
        self.assert_refused("/workload/0/rate", self.LIMIT, workload=[self.LOAD | rate])
        self.assert_refused("/faults/0/rate", self.LIMIT, workload=[self.LOAD], faults=[{"load": "w"} | rate])
        self.validate(0, workload=[self.LOAD | rate | {"until": "1ms"}])
        self.validate(0, workload=[self.LOAD], faults=[{"load": "w", "for": "1ms"} | rate])

    def test_clients_that_neither_think_nor_wait_are_refused(self):
        load = {"kind": "kv", "clients": 1, "think": "0s"}
        self.assert_refused("/workload/0/think", self.LIMIT, workload=[load | {"timeout": "1ns"}])
        self.validate(0, workload=[load | {"timeout": "1s"}])

    def test_only_the_first_minute_counts(self):
        self.validate(0, {"heartbeat": "1ms"}, duration="1000h")
        self.assert_refused("/system/heartbeat", "60000000000 times in 60s", {"heartbeat": "1ns"}, duration="1000h")

    @components
    def test_sixty_million_ring_points_are_refused(self):
        for system in ({"kind": "placement", "nodes": 600, "vnodes": 100_000},
                       {"kind": "sharded-kv", "vnodes": 4000, "weight": 5000}):
            self.assert_refused("/system/vnodes", "at most 8388608", system)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
