"""An obligation is met by an effect: a fault that changes nothing counts as skipped, and a command has to succeed.

Usage: faults_without_effect_test.py ORRERY
"""

import json
import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TESTS / "layout"))
from settings_test import Commands  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

PAUSE_DEAD = TESTS / "data/scenarios/pause-dead.json"
DOWN = {"id": "down", "at": "1s", "crash": "n1", "for": "1s"}
FIRED, SKIPPED = (1, 0), (0, 1)
# These act on n1 only while it runs.
LASTING = [
    {"slow": "n1", "factor": 2}, {"flaky": "n1", "probability": 1}, {"isolate": "n1"}, {"cut": "servers->n1"},
    {"partition": [["n1"], ["rest"]]}, {"degrade": "servers->n1", "loss": 1}, {"disk_lie": "n1"}, {"disk_stall": "n1"},
    {"disk_slow": "n1", "sync": "5ms"}, {"disk_full": "n1"},
]
KV = {"id": "kv", "kind": "kv", "clients": 2, "rate": "20/s"}
# n4 is no member.
RAFT = {"name": "x", "duration": "8s", "system": {"kind": "raft", "nodes": 4, "members": ["n1", "n2", "n3"]},
        "workload": [KV]}
CRASH = {"id": "crash", "at": "1s", "crash": "n1", "for": "100ms"}


class FaultsWithoutEffect(Commands):
    def counts(self, *faults, **rest):
        """How often the last fault fired, and how often it was skipped."""
        self.write({"name": "x", "duration": "3s", "system": {"kind": "raft", "nodes": 3},
                    "workload": [{"kind": "kv", "rate": "20/s"}], "budget": "none", "faults": list(faults),
                    "check": ["!defaults", "raft.election_safety", "!unchecked.fault", "!evidence.faults",
                              "!evidence.checks", "!unchecked.property"],
                    **rest})
        last = self.result("s.json")["faults"][-1]
        return last["fired"], last["skipped"]

    def test_the_pause_of_a_crashed_node_is_undecided(self):
        result = self.result(PAUSE_DEAD, status=4)
        self.assertEqual([(each["fired"], each["skipped"]) for each in result["faults"]], [FIRED, SKIPPED])
        self.assertEqual([doubt["name"] for doubt in result["doubts"]], ["unchecked.fault"])
        self.assertEqual(result["evidence"]["faults_fired"], 1)
        report = json.loads(self.call("fuzz", PAUSE_DEAD, "--seeds", "1..2", "--jobs", "1", "--json", status=4).stdout)
        (result,) = report["results"]
        self.assertEqual([(each["fired"], each["skipped"]) for each in result["faults"]], [(2, 0), (0, 2)])

    def test_a_lasting_fault_fires_only_if_its_node_runs_meanwhile(self):
        for fault in [*LASTING, {"crash": "n1"}]:
            with self.subTest(fault):
                self.assertEqual(self.counts(DOWN, {**fault, "at": "1200ms", "for": "500ms"}), SKIPPED)
                self.assertEqual(self.counts(DOWN, {**fault, "at": "1200ms", "for": "1700ms"}), FIRED)
                self.assertEqual(self.counts(DOWN, {**fault, "at": "100ms", "for": "1200ms"}), FIRED)

    def test_a_pause_needs_a_node_that_would_otherwise_run(self):
        paused = {"at": "1s", "pause": "n1", "for": "1s"}
        self.assertEqual(self.counts(DOWN, {"at": "1200ms", "pause": "n1", "for": "1s"}), SKIPPED)
        self.assertEqual(self.counts(paused, {"at": "1200ms", "pause": "n1", "for": "500ms"}), SKIPPED)
        self.assertEqual(self.counts(paused, {"at": "1200ms", "pause": "n1", "for": "1s"}), FIRED)
        self.assertEqual(self.counts(paused, {"at": "1200ms", "crash": "n1", "for": "500ms"}), FIRED)

    def test_one_affected_node_is_enough(self):
        for stagger in ("0s", "100ms"):
            fault = {"at": "1200ms", "pause": "[n1, n2]", "stagger": stagger, "for": "200ms"}
            self.assertEqual(self.counts(DOWN, fault), FIRED)

    def test_a_restart_needs_a_node_that_is_down(self):
        self.assertEqual(self.counts(DOWN, {"at": "1200ms", "restart": "n1"}), FIRED)
        self.assertEqual(self.counts(DOWN, {"at": "1200ms", "restart": "n2"}), SKIPPED)

    def test_damage_needs_records_but_no_running_node(self):
        for verb in ("disk_rot", "disk_lose", "disk_misdirect", "disk_wipe"):
            with self.subTest(verb):
                self.assertEqual(self.counts(DOWN, {"at": "1200ms", verb: "n1"}, duration="2001ms"), FIRED)
                self.assertEqual(self.counts({**DOWN, "lose": "all"}, {"at": "1200ms", verb: "n1"}), SKIPPED)

    def test_the_wall_clock_of_a_crashed_node_still_runs(self):
        jump = {"at": "1200ms", "clock_jump": "n1", "by": "1s"}
        self.assertEqual(self.counts(DOWN, jump), FIRED)
        self.assertEqual(self.counts(DOWN, {**jump, "clock": "monotonic"}), SKIPPED)
        self.assertEqual(self.counts(DOWN, {"at": "1200ms", "clock_drift": "n1", "ppm": 100, "for": "500ms"}), FIRED)

    def test_a_fault_that_is_in_force_from_the_start_fires(self):
        for fault in LASTING:
            with self.subTest(fault):
                self.assertEqual(self.counts({**fault, "until": "1s"}), FIRED)

    def test_each_occurrence_counts_once_toward_times(self):
        fault = {"every": "300ms", "times": 8, "pause": "n1", "for": "10ms"}
        self.assertEqual(self.counts(DOWN, fault), (5, 3))

    def test_a_step_without_effect_is_still_taken(self):
        self.assertEqual(self.counts(steps=[{"crash": "n1"}, {"pause": "n1"}]), SKIPPED)


class Effects(Commands):
    def doubts(self, status, command, **scenario):
        """The doubts by their IDs."""
        self.write({**RAFT, **scenario})
        options = ["--seeds", "1..3", "--jobs", "1"] if command == "fuzz" else []
        (result,) = json.loads(self.call(command, "s.json", *options, "--json", status=status).stdout)["results"]
        return {each["id"]: each for each in result["doubts"]}

    def test_a_fault_that_touches_nothing_is_undecided(self):
        for fault, why in [
            ({"isolate": "n4", "for": "1s"}, "the partition lost no message"),
            ({"cut": "c1<->c2", "for": "1s"}, "the cut lost no message"),
            ({"pause": "leader", "for": "0s"}, '"for" is 0s'),
            ({"degrade": "servers<->servers", "loss": 0, "for": "1s"}, "no message"),
            ({"delay": "servers<->servers", "by": "0s", "for": "1s"}, "change nothing"),
            ({"slow": "n1", "factor": 1, "for": "1s"}, "change nothing"),
            ({"flaky": "n1", "probability": 0, "for": "1s"}, "lost no message"),
            ({"crash": "n4", "for": "1s"}, "takes no part"),
            ({"clock_jump": "n4", "by": "1s"}, "takes no part"),
            ({"disk_stall": "n4", "for": "1s"}, "synced nothing"),
            ({"disk_full": "n4", "for": "1s"}, "wrote nothing"),
            ({"disk_rot": "n1", "at": "7999ms"}, "never restarted"),
        ]:
            with self.subTest(fault):
                doubts = self.doubts(4, "run", faults=[{"id": "idle", "at": "1s", **fault}])
                self.assertIn(why, doubts["fault:idle"]["reason"])
                self.assertIn("evidence.faults", doubts)

    def test_a_non_member_that_turns_a_client_away_takes_no_part(self):
        faults = [{"id": "idle", "at": "3s", "crash": "n4", "for": "1s"}]
        self.write({**RAFT, "seed": 5, "duration": "15s", "workload": [{"kind": "kv", "clients": 2, "rate": "10/s"}],
                    "faults": faults})
        self.call("run", "s.json", "--trace", "t.jsonl", status=4)
        self.assertIn('"believed_leader":"n4"', (self.directory / "t.jsonl").read_text())

    def test_a_client_and_an_only_member_take_part(self):
        self.doubts(0, "run", faults=[{"at": "1s", "crash": "c1"}])
        self.doubts(0, "run", faults=[CRASH], system={**RAFT["system"], "members": ["n1"]})

    def test_an_instant_restart_and_overlapping_losses_are_effects(self):
        self.doubts(0, "run", faults=[{**CRASH, "for": "0s"}])
        losses = [{"cut": "servers<->n1"}, {"isolate": "n1"}, {"drop": "servers<->n1"}, {"drop": "all<->n1"}]
        self.doubts(0, "run", faults=[{"at": "1s", "for": "1s", **each} for each in losses])

    def test_a_change_of_members_or_of_the_load_is_evidence(self):
        self.doubts(0, "fuzz", faults=[{"at": "2s", "op": "add_server n4"}])
        self.doubts(0, "fuzz", faults=[{"at": "2s", "load": "kv", "rate": "60/s", "for": "1s"}])
        doubt = self.doubts(4, "fuzz", faults=[{"at": "2s", "op": "put x 1"}])["evidence.faults"]
        self.assertNotIn('add "faults"', doubt["remedy"])
        self.assertIsNone(doubt["seed"])  # one run would pass

    def test_a_change_to_what_is_already_so_is_no_evidence(self):
        voters = {"at": "2s", "op": "set_voters n1 n2 n3"}
        transfers = [{"id": "first", "at": "2s", "op": "transfer n1"}, {"id": "again", "at": "4s", "op": "transfer n1"}]
        for fault in [voters, {**voters, "op": "add_server n2"}, {**voters, "op": "remove_server n4"}]:
            self.assertIn("changed nothing", self.doubts(4, "run", faults=[{"id": "a", **fault}])["script:a"]["reason"])
            self.doubts(4, "fuzz", faults=[fault])
        self.doubts(0, "run", faults=[{**voters, "expect": "ok"}])
        self.doubts(4, "run", faults=transfers, system={**RAFT["system"], "members": ["n1"]})

    def test_a_change_of_a_ring_has_to_change_it(self):
        for kind, load, idle in [("sharded-kv", [KV], "join n1"), ("placement", [], "weight n1 1")]:
            ring = {"system": {"kind": kind, "nodes": 4}, "workload": load}
            self.doubts(4, "run", faults=[{"at": "2s", "op": idle}], **ring)
            self.doubts(0, "run", faults=[{"at": "2s", "op": "weight n1 2"}], **ring)

    def test_limits_without_faults_ask_about_the_good_case(self):
        self.doubts(0, "fuzz", expect={"stats": {"kv.ops.ok": ">= 1"}})

    def test_a_campaign_needs_a_seed_that_has_each_fault(self):
        rare = {"id": "rare", "chance": 0.000001, "at": "2s", "pause": "n2", "for": "10ms"}
        self.doubts(0, "run", faults=[CRASH, rare])
        self.assertIn('"chance"', self.doubts(4, "fuzz", faults=[CRASH, rare])["fault:rare"]["reason"])
        never = {"id": "never", "chance": 0.5, "when": "n1.term > 1000", "pause": "n2", "for": "10ms"}
        self.assertIn("never fired", self.doubts(4, "fuzz", faults=[CRASH, never])["fault:never"]["reason"])

    def test_a_scripted_operation_has_to_succeed_unless_it_expects_otherwise(self):
        operation = {"id": "move", "at": "2s", "op": "transfer n4"}
        for place in (lambda each: {"faults": [each]}, lambda each: {"steps": [{**each, "client": "c9"}]},
                      lambda each: {"workload": [KV, {"clients": "admin", "ops": [each]}]}):
            with self.subTest(place(operation)):
                self.assertIn("`transfer n4`", self.doubts(4, "run", **place(operation))["script:move"]["reason"])
                self.doubts(0, "run", **place({**operation, "expect": "fail | unknown | open"}))

    def test_an_unknown_node_in_a_command_is_refused(self):
        for command in ("add_server m4", "set_voters n1 n2 m4"):
            self.write({**RAFT, "faults": [{"at": "2s", "op": command}]})
            self.assertRegex(self.call("run", "s.json", status=2).stderr, 'unknown node "m4".*did you mean "n4"')

    def test_a_command_with_a_chance_that_names_an_unknown_node_leaves_every_run_undecided(self):
        """The swarm of the sharded store had such a command in 6dbf2c02, so it still loads."""
        for seed in range(1, 7):
            doubts = self.doubts(4, "run", seed=seed, system={"kind": "sharded-kv"},
                                 faults=[{"id": "nobody", "chance": 0.3, "at": "2s", "op": "join n99"}])
            self.assertIn('unknown node "n99"', doubts["setting:/faults/0/op"]["reason"])

    def test_a_script_has_to_run_every_round(self):
        script = {"clients": "a", "ops": [{"op": "put x 1"}, {"op": "get x"}]}
        doubts = self.doubts(4, "run", duration="2s", workload=[{**script, "repeat": 1000}])
        self.assertEqual([each["reason"] for each in doubts.values()],
                         ["the run ended before the scripted operation `get x` had begun 1000 times"])
        self.assertEqual(self.doubts(0, "run", duration="2s", workload=[{**script, "repeat": 10}]), {})

    def test_the_rest_of_a_long_script_has_one_cause_and_is_printed_once(self):
        script = [{"clients": "a", "ops": [{"op": "put x 1"}] * 1000}]
        doubts = self.doubts(4, "run", duration="2s", workload=script)
        self.assertGreater(len(doubts), 500)
        self.assertEqual(len([each for each in doubts.values() if not each.get("cause")]), 1)
        self.assertEqual(self.call("run", "s.json", status=4).stdout.count("also: "), 1)

    def test_a_command_needs_no_workload_and_no_client(self):
        for command in ("run", "fuzz"):
            self.doubts(0, command, system={"kind": "placement", "nodes": 5, "algorithm": "ring"}, workload=[],
                        faults=[{"at": "1s", "op": "leave n2"}])

    def test_a_lock_may_be_held_to_the_end(self):
        self.doubts(0, "run", duration="120s", faults=[{"at": "30s", "crash": "holder"}],
                    system={"kind": "session-lock", "nodes": 3, "recipe": "revision", "ttl": "15s", "renew": "5s"},
                    workload=[{"kind": "locks", "clients": 3, "job": "1h", "think": "1s", "keys": 1, "timeout": "1h"}])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
