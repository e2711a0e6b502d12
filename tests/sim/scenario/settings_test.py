"""Settings without effect, default deadlines and generated scenarios, as a user of the program sees them.

Usage: settings_test.py ORRERY
"""

import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "layout"))
from unittest_summary import components, run_and_summarise, slow  # noqa: E402

RAFT = {"name": "x", "duration": "2s", "system": {"kind": "raft", "nodes": 3},
        "workload": [{"kind": "kv", "rate": "20/s"}]}
SLOW_RAFT = {"system.election_timeout": "10s..20s", "system.heartbeat": "2s"}


class Commands(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.directory)

    def write(self, scenario, name="s.json"):
        (self.directory / name).write_text(json.dumps(scenario))

    def call(self, *arguments, status=0):
        ran = subprocess.run([pathlib.Path(sys.argv[1]).resolve(), *arguments], cwd=self.directory,
                             capture_output=True, text=True, check=False, timeout=300)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran

    def result(self, *arguments, status=0):
        return json.loads(self.call("run", *arguments, "--json", status=status).stdout)["results"][0]


class WithoutEffect(Commands):
    @components
    def test_a_setting_without_effect_is_noted_and_refused_if_strict(self):
        for patch, reason in (
                ({"system.drift_bound": 0.1}, "`drift_bound` has no effect unless `reads` is lease"),
                ({"per_node": {"c1": {"pre_vote": True}}}, 'only the nodes in "servers" use it'),
                ({"system.kind": "failover", "per_node": {"n1": {"shards": 1}}}, "all nodes share it"),
                ({"network": {"queue": "10B"}}, 'without "bandwidth"'),
                ({"network": {"ordered": True, "duplicate": 0.1}}, 'on "ordered" links'),
                ({"expect": [{"if": {"system.node": 3}, "state": {"n1.term": 99}}]}, 'unknown path "system.node"')):
            with self.subTest(reason):
                self.write({**RAFT, **patch})
                self.assertIn(reason, self.call("run", "s.json").stderr)
                self.assertRegex(self.call("run", "s.json", "--strict", status=2).stderr, r"s\.json:1:\d+: ")

    def test_an_effect_in_one_configuration_is_enough(self):
        for patch, target in (({"variants": {"a": {}, "b": {"system.reads": "lease"}}}, "s.json#a"),
                              ({"sweep": {"system.reads": ["log", "lease"]}}, "s.json"),
                              ({"system.reads": {"pick": [{"pick": ["log", "lease"]}, "log"]}}, "s.json"),
                              ({"per_node": {"n2": {"reads": "lease"}}}, "s.json")):
            with self.subTest(str(patch)):
                self.write({**RAFT, "system.drift_bound": 0.1, **patch})
                self.call("validate", target, "--strict")

    def test_a_base_file_and_an_unset_path_are_accepted(self):
        self.write({**RAFT, "system.drift_bound": 0.1}, "_base.json")
        self.write({"extends": "_base.json", "variants": {"a": {}, "b": {"system.pre_vote": True, "network.loss": 0.1}},
                    "expect": [{"if": {"system.pre_vote": True, "network.loss": 0.1}, "state": {"n1.term": 99}}]})
        self.call("validate", "s.json", "--strict")

    def test_an_error_in_per_node_is_reported_there(self):
        self.write({**RAFT, "per_node": {"n1": {"heartbeat": "60ms"}, "n2": {"heartbeat": "9s"}}})
        self.assertIn("/per_node/n2/heartbeat", self.call("run", "s.json", status=2).stderr)

    def test_flags(self):
        self.write(RAFT)
        for flags in (["--base", "500"], ["--shrink-time", "1s"]):
            fuzz = ["fuzz", "s.json", "--seeds", "1..2", *flags]
            self.assertIn(flags[0] + " has no effect", self.call(*fuzz).stderr)
            self.call(*fuzz, "--strict", status=2)
        self.assertNotIn("no effect", self.call("fuzz", "s.json", "--seeds", "2", "--base", "500").stderr)
        self.assertIn("--system has no effect", self.call("new", "--project", "p", "--system", "redlock").stderr)


class Deadlines(Commands):
    def test_the_deadline_follows_the_options_unless_it_is_given(self):
        self.write({**RAFT, **SLOW_RAFT, "duration": "60s"})
        self.assertIn("election_timeout 20s", self.result("s.json", "--strict")["deadlines"][0]["sum"])
        self.write({**RAFT, **SLOW_RAFT, "duration": "60s", "check": [{"property": "raft", "within": "5s"}]})
        self.assertIn("within 5s", self.call("run", "s.json", status=1).stdout)

    def test_a_violation_shows_the_sum(self):
        self.write({**RAFT, "duration": "9s", "faults": [{"drop": "RequestVote", "permanent": True}]})
        self.assertRegex(self.call("run", "s.json", status=1).stdout, "deadline .* x election_timeout 300ms")

    def test_a_run_that_is_too_short_is_undecided(self):
        self.write({**RAFT, **SLOW_RAFT, "duration": "8s", "workload": []})
        self.assertIn("election_timeout 20s", self.call("run", "s.json", "--strict", status=4).stdout)

    def test_the_deadline_starts_when_the_last_delayed_message_arrives(self):
        self.write({**RAFT, "duration": "9s", "network": {"latency": "1ms"},
                    "faults": [{"duplicate": "AppendEntries", "by": "3s", "for": "1s"}],
                    "check": [{"id": "high", "eventually": "n1.term > 99", "within": "1s"}]})
        self.assertAlmostEqual(self.result("s.json", status=1)["simulated_ns"] / 1e9, 5, delta=0.1)


class Generator(Commands):
    def resolved(self, target, seed):
        return json.loads(self.call("validate", "--resolve", target, "--seed", str(seed)).stdout)

    def test_a_seed_is_an_ordinary_scenario_with_the_same_run_and_no_unused_setting(self):
        digests = set()
        for seed in range(1, 9):
            scenario = self.resolved("generated:raft", seed)
            self.assertNotIn("generate", scenario)
            self.write(scenario)
            self.call("validate", "s.json", "--strict")
            digest = self.result("s.json")["digest"]
            self.assertEqual(digest, self.result("generated:raft", "--seed", str(seed))["digest"])
            digests.add(digest)
        self.assertEqual(len(digests), 8)

    def test_given_values_and_other_parts_stay(self):
        system = {"kind": "raft", "election_timeout": "1s..2s"}
        self.write({"name": "x", "generate": ["network", "faults"], "system": system, "network": {"loss": 0}})
        for seed in range(1, 5):
            scenario = self.resolved("s.json", seed)
            self.assertEqual((scenario["system"], scenario["network"]["loss"]), (system, 0))
            self.assertTrue(scenario["faults"] and scenario["network"]["latency"])
            self.assertFalse({"workload", "disk", "clock"} & set(scenario))

    @components
    def test_bad_input(self):
        self.assertIn('"raft"', self.call("fuzz", "generated:rafts", status=2).stderr)
        self.assertIn("expected a C++ system", self.call("fuzz", "generated:programs", status=2).stderr)
        for patch, text in (({"generate": "fault"}, '"faults"'), ({"system.hartbeat": "1s"}, '"heartbeat"'),
                            ({"network": 3}, "/network"), ({"system.nodes": -1}, "/system"), ({"check": 1}, "/check")):
            self.write({"name": "x", "generate": "all", "system": {"kind": "raft"}, **patch})
            self.assertIn(text, self.call("run", "s.json", status=2).stderr)

    @slow
    def test_a_saved_failure_has_only_the_options_that_it_needs(self):
        self.call("fuzz", "generated:raft", "--mutant", "raft.no_uptodate_check", "--max-failures", "1", "--jobs", "1",
                  "--out", "out", "--shrink-time", "20s", status=1)
        saved, = (self.directory / "out").glob("raft.*.json")
        self.call("run", str(saved))
        scenario = json.loads(saved.read_text())
        self.assertNotIn("generate", scenario)
        self.assertLessEqual(len(scenario["system"]), 4, scenario["system"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
