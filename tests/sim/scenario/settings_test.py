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
        """A `status` of None accepts passed and undecided."""
        ran = subprocess.run([pathlib.Path(sys.argv[1]).resolve(), *arguments], cwd=self.directory,
                             capture_output=True, text=True, check=False, timeout=300)
        self.assertIn(ran.returncode, (0, 4) if status is None else (status,), ran.stdout + ran.stderr)
        return ran

    def result(self, *arguments, status=0):
        return json.loads(self.call("run", *arguments, "--json", status=status).stdout)["results"][0]


class SavedFailures(Commands):
    RAFT = {"name": "x", "duration": "1s", "system": {"kind": "raft", "nodes": 3}}

    def test_one_fails_until_its_bug_is_fixed(self):
        self.write({**self.RAFT, "mutants": ["raft.vote_not_durable"]})
        self.call("fuzz", "s.json", "--seeds", "42..42", "--no-shrink", "--out", "out", status=1)
        saved, = (self.directory / "out").glob("raft.*.json")
        scenario = json.loads(saved.read_text())
        self.assertNotIn("expect", scenario)
        result = self.result(str(saved), "--junit", "r.xml", status=1)
        self.assertEqual(result["violations"][0]["claim"], scenario["origin"]["violates"])
        self.assertIn("<failure", (self.directory / "r.xml").read_text())
        idle = json.dumps({"when": "n1.term > 99", "crash": "n1", "for": "1ms"})
        self.call("run", str(saved), "--set", "mutants=[]", "--fault", idle)

    def test_recheck_takes_the_settings_of_the_original(self):
        scenario = {**self.RAFT, "check": ["raft", {"id": "patient", "never": "count(leader) > 0"}]}
        self.write(scenario)
        self.call("fuzz", "s.json", "--seeds", "1", "--no-shrink", "--out", "out", status=1)
        saved, = (self.directory / "out").glob("patient-*.json")
        saved.with_suffix(".manifest").unlink()
        self.assertRegex(self.call("recheck", str(saved), status=1).stdout, "^failed: ")
        self.write({**scenario, "system": {**scenario["system"], "election_timeout": "5s..6s"}})
        ran = subprocess.run([pathlib.Path(sys.argv[1]).resolve(), "recheck", saved, "--seeds", "1", "--json"],
                             cwd=self.directory, capture_output=True, check=False)
        stages = json.loads(ran.stdout)["results"][0]["stages"]
        self.assertEqual([each["passed"] for each in stages], [1, 120, 1])

    def test_recheck_does_not_ask_for_what_chance_leaves_out_of_its_few_seeds(self):
        load, crash = {"kind": "kv", "rate": "20/s"}, {"at": "400ms", "crash": "n1", "for": "50ms"}
        rare = {"id": "rare", "chance": 0.0001}
        scenario = {**self.RAFT, "duration": "3s", "mutants": ["raft.vote_not_durable"],
                    "workload": [load, {**load, **rare}], "faults": [crash, {**crash, **rare}]}
        self.write(scenario)
        self.call("fuzz", "s.json", "--seeds", "42..42", "--no-baseline", "--no-shrink", "--out", "out", status=1)
        saved, = (self.directory / "out").glob("raft.*.json")
        self.call("recheck", str(saved), "--set", "mutants=[]", "--seeds", "3")

    def test_a_skipped_scenario_is_undecided(self):
        self.write(self.RAFT)
        self.write({**self.RAFT, "system": {"kind": "programs", "needs": {"no-such-tool": "tools"}}}, "t.json")
        report = json.loads(self.call("run", ".", "--json", "--junit", "r.xml", status=4).stdout)
        self.assertEqual((report["verdict"], report["summary"]["skipped"]), ("undecided", 1))
        self.assertIn("no-such-tool", report["skipped"][0]["reason"])
        self.assertRegex((self.directory / "r.xml").read_text(), "<error.*no-such-tool")


class WithoutEffect(Commands):
    @components
    def test_a_setting_without_effect_is_a_doubt(self):
        for patch, reason in (
                ({"system.drift_bound": 0.1}, "`drift_bound` has no effect unless `reads` is lease"),
                ({"per_node": {"c1": {"pre_vote": True}}}, 'only the nodes in "servers" use it'),
                ({"system.kind": "failover", "per_node": {"n1": {"shards": 1}}}, "all nodes share it"),
                ({"network": {"queue": "10B"}}, 'without "bandwidth"'),
                ({"network": {"ordered": True, "duplicate": 0.1}}, 'on "ordered" links'),
                ({"system.kind": "raft-lock", "workload": [], "system.sessions_max": 9},
                 "`sessions_max` has no effect"),
                ({"expect": [{"if": {"system.node": 3}, "state": {"n1.term": 99}}]}, 'unknown path "system.node"')):
            with self.subTest(reason):
                self.write({**RAFT, **patch})
                ran = self.call("run", "s.json", "--json", status=4)
                self.assertRegex(ran.stderr, r"s\.json:1:\d+: ")
                doubts = json.loads(ran.stdout)["results"][0]["doubts"]
                self.assertIn(reason, "".join(each["reason"] for each in doubts if each["name"] == "unchecked.setting"))

    def test_only_the_variant_with_the_setting_is_undecided_unless_it_accepts_that(self):
        self.write({**RAFT, "variants": {"a": {}, "b": {"system.drift_bound": 0.1}}})
        results = json.loads(self.call("run", "s.json", "--json", status=4).stdout)["results"]
        self.assertEqual([each["verdict"] for each in results], ["passed", "undecided"])
        self.call("run", "s.json", "--set", 'check=["raft", "!unchecked.setting"]')

    def test_the_command_line_may_turn_off_what_a_setting_needs(self):
        self.write({**RAFT, "system.drift_bound": 0.1, "system.reads": "lease"})
        self.assertEqual(self.call("run", "s.json", "--set", "system.reads=log").stderr, "")

    def test_strict_is_accepted_and_changes_nothing(self):
        self.write({**RAFT, "strict": False})
        ran = self.call("fuzz", "s.json", "--seeds", "1", "--strict", "--json", status=4)  # it has no faults
        self.assertEqual(json.loads(ran.stdout)["overrides"], [])

    def test_an_effect_in_one_configuration_is_enough(self):
        for patch, target in (({"variants": {"a": {}, "b": {"system.reads": "lease"}}}, "s.json#a"),
                              ({"sweep": {"system.reads": ["log", "lease"]}}, "s.json"),
                              ({"system.reads": {"pick": [{"pick": ["log", "lease"]}, "log"]}}, "s.json"),
                              ({"per_node": {"n2": {"reads": "lease"}}}, "s.json")):
            with self.subTest(str(patch)):
                self.write({**RAFT, "system.drift_bound": 0.1, **patch})
                self.assertNotIn("no effect", self.call("validate", target).stderr)

    def test_a_base_file_and_an_unset_path_are_accepted(self):
        self.write({**RAFT, "system.drift_bound": 0.1}, "_base.json")
        self.write({"extends": "_base.json", "variants": {"a": {}, "b": {"system.pre_vote": True, "network.loss": 0.1}},
                    "expect": [{"if": {"system.pre_vote": True, "network.loss": 0.1}, "state": {"n1.term": 99}}]})
        self.assertEqual(self.call("validate", "s.json").stderr, "")

    def test_an_error_in_per_node_is_reported_there(self):
        self.write({**RAFT, "per_node": {"n1": {"heartbeat": "60ms"}, "n2": {"heartbeat": "9s"}}})
        self.assertIn("/per_node/n2/heartbeat", self.call("run", "s.json", status=2).stderr)

    def test_flags(self):
        self.write(RAFT)
        for flags in (["--base", "500"], ["--shrink-time", "1s"]):
            fuzz = ["fuzz", "s.json", "--seeds", "1..2", *flags]
            self.assertIn(flags[0] + " has no effect", self.call(*fuzz, status=4).stderr)  # it has no faults
        self.assertNotIn("no effect", self.call("fuzz", "s.json", "--seeds", "2", "--base", "500", status=4).stderr)
        self.assertIn("--system has no effect", self.call("new", "--project", "p", "--system", "redlock").stderr)


class Deadlines(Commands):
    def test_the_deadline_follows_the_options_unless_it_is_given(self):
        self.write({**RAFT, **SLOW_RAFT, "duration": "60s"})
        self.assertIn("election_timeout 20s", self.result("s.json")["deadlines"][0]["sum"])
        self.write({**RAFT, **SLOW_RAFT, "duration": "60s", "check": [{"property": "raft", "within": "5s"}]})
        self.assertIn("within 5s", self.call("run", "s.json", status=1).stdout)

    def test_a_violation_shows_the_sum(self):
        self.write({**RAFT, "duration": "9s", "faults": [{"drop": "RequestVote", "permanent": True}]})
        self.assertRegex(self.call("run", "s.json", status=1).stdout, "deadline .* x election_timeout 300ms")

    def test_a_run_that_is_too_short_is_undecided(self):
        self.write({**RAFT, **SLOW_RAFT, "duration": "8s", "workload": []})
        self.assertIn("election_timeout 20s", self.call("run", "s.json", status=4).stdout)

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
            self.assertNotIn("no effect", self.call("validate", "s.json").stderr)
            digest = self.result("s.json", status=None)["digest"]
            self.assertEqual(digest, self.result("generated:raft", "--seed", str(seed), status=None)["digest"])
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
        self.call("run", str(saved), status=1)
        scenario = json.loads(saved.read_text())
        self.assertNotIn("generate", scenario)
        self.assertLessEqual(len(scenario["system"]), 4, scenario["system"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
