"""A pass is earned: whatever a scenario asks for and no run did keeps it from passing, in every command and output.

Usage: obligations_test.py ORRERY    (from the repository root)
"""

import json
import pathlib
import random
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import components, nightly, run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
SYSTEMS = ("cluster echo failover heartbeats keyspace lease-lock placement raft raft-lock redlock session-lock "
           "sharded-kv swim transactions").split()
RAFT = {"name": "raft", "duration": "6s", "recovery": "4s", "system": {"kind": "raft", "nodes": 3},
        "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "10/s"}],
        "faults": [{"id": "pause", "at": "1s", "pause": "n1", "for": "100ms"}]}


class Commands(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(TESTS / "data" / "obligations", self.directory, dirs_exist_ok=True)

    def write(self, scenario, name="own.json"):
        (self.directory / name).write_text(json.dumps(scenario))
        return name

    def orrery(self, *words):
        return subprocess.run([ORRERY, *words], cwd=self.directory, capture_output=True, text=True, check=False,
                              timeout=600)

    def result(self, status, *words):
        done = self.orrery(*words, "--json")
        self.assertEqual(done.returncode, status, done.stderr + done.stdout[:1000])
        return json.loads(done.stdout)["results"][0]

    def open_ids(self, status, *words):
        return {each["id"] for each in self.result(status, *words)["doubts"]}

    def junit(self, path):
        """The outcome of each case."""
        cases = ElementTree.parse(self.directory / path).iter("testcase")
        return {case.get("name"): case[0].tag if len(case) else "passed" for case in cases}


class CheckedProperties(Commands):
    def checked(self, **more):
        result = json.loads(self.orrery("run", self.write({**RAFT, **more}), "--json").stdout)["results"][0]
        return {each["name"] for each in result["claims"] if each["status"] != "ignored"}

    def violated(self, scenario):
        return self.result(1, "run", self.write(scenario))["violations"][0]["claim"]

    def test_a_list_adds_to_the_defaults(self):
        defaults = self.checked()
        self.assertLessEqual({"raft.log_matching", "linearizable"}, defaults)
        self.assertEqual(self.checked(check=[]), defaults)
        self.assertEqual(self.checked(check=[{"id": "own", "always": "n1.term < 99"}]), defaults | {"own"})

    def test_a_name_beats_a_group(self):
        self.assertEqual(self.checked(check=["!raft", "raft.log_matching"]), {"raft.log_matching", "linearizable"})
        self.assertEqual(self.checked(check=["!defaults", "raft.log_matching"]), {"raft.log_matching"})
        self.assertEqual(self.checked() - self.checked(check=["raft", "!raft.log_matching"]), {"raft.log_matching"})

    def test_a_list_is_complete_where_a_violation_is_expected(self):
        own = {"id": "own", "never": "count(leader) > 0"}
        self.assertEqual(self.checked(check=[own], expect={"violates": "own"}), {"own"})

    def test_a_history_is_no_default_where_reads_may_be_stale(self):
        system = {**RAFT["system"], "reads": "local"}
        self.assertNotIn("linearizable", self.checked(system=system, check=["!raft.answers_are_fresh"]))

    @components
    def test_a_named_property_is_checked_although_it_is_not_promised(self):
        lost = "failover.no_acknowledged_write_lost"
        scenario = {"name": "async", "duration": "30s", "workload": [{"kind": "kv", "clients": 3, "rate": "50/s"}],
                    "system": {"kind": "failover", "nodes": 3, "replication": "async", "ship_every": "200ms"},
                    "faults": [{"at": "5450ms", "crash": "primary", "for": "10s"}]}
        self.assertEqual(self.violated({**scenario, "check": [lost]}), lost)
        self.result(0, "run", self.write({**scenario, "expect": {"violates": lost}}))
        self.result(0, "run", self.write({**scenario, "check": ["failover"]}))


class BuiltInSystems(Commands):
    def test_a_fault_that_only_some_seeds_have_and_none_fires(self):
        for words in (("fuzz", "--seeds=1..8"), ("run", "--set=seed=1", "--set=runs=8")):
            result = self.result(4, *words, "fault-never-fires.json")
            self.assertEqual([each["id"] for each in result["doubts"]], ["fault:crash_on_snapshot"])
            fired = {each["id"]: each["fired"] for each in result["faults"]}
            self.assertEqual(fired["crash_on_snapshot"], 0)
            self.assertGreater(fired["isolate"], 0)

    def test_what_generate_leaves_out_is_named_in_every_output(self):
        done = self.orrery("fuzz", "generated-lock.json", "--seeds=3", "--out=out", "--summary=summary.md")
        self.assertEqual(done.returncode, 4)
        for text in (done.stdout, (self.directory / "summary.md").read_text(),
                     (self.directory / "out" / "junit.xml").read_text()):
            self.assertIn("lock.belief_exclusion, because a replica that has missed a grant", text)
            self.assertNotIn("passed, 3 seeds", text)
            self.assertNotIn("95%", text)
        self.assertEqual(self.junit("out/junit.xml")["lock.belief_exclusion"], "skipped")

    def test_a_seed_makes_up_for_what_generate_leaves_out_of_another(self):
        def scenario(*algorithms):
            return self.write({"name": "ring", "duration": "3s", "runs": 8, "generate": "system", "check": ["hashing"],
                               "system": {"kind": "placement", "algorithm": {"pick": algorithms}, "bounded_load": 0},
                               "workload": [{"kind": "membership", "clients": "admin", "rate": "4/s"}]})

        self.assertEqual(self.open_ids(0, "run", scenario("mod", "ring")), set())
        self.assertIn("property:hashing.monotone", self.open_ids(4, "run", scenario("mod", "mod")))

    def test_a_lost_majority_is_one_doubt(self):
        for zones in ({"east": ["n1", "n2", "n3"]}, {"east": ["n3", "n4", "n5"]}, {"east": ["n1", "n2", "n5"]}):
            done = self.orrery("run", "zone-outage.json", "--junit=junit.xml", "--set=zones=" + json.dumps(zones))
            self.assertEqual(done.returncode, 4, done.stdout)
            self.assertEqual(done.stdout.count("  doubt "), 1, done.stdout)
            self.assertIn(", ".join(zones["east"]) + " are out of service", done.stdout)
            self.assertEqual(self.junit("junit.xml")["raft.leader_elected"], "skipped")

    @components
    def test_other_systems_that_lose_their_majority(self):
        for system, load, target in (({"kind": "failover"}, "kv", "majority of monitors"),
                                     ({"kind": "session-lock"}, "locks", "majority of servers"),
                                     ({"kind": "raft-lock"}, "locks", "majority of servers"),
                                     ({"kind": "redlock"}, "locks", "majority of servers")):
            with self.subTest(system=system):
                scenario = {"name": "lost", "duration": "40s", "system": {**system, "nodes": 3},
                            "budget": {"nodes": 3},
                            "workload": [{"kind": load, "clients": 2, "rate": "2/s"}],
                            "faults": [{"at": "5s", "crash": target, "permanent": True}]}
                self.assertIn("unchecked.liveness",
                              [each["name"] for each in self.result(4, "run", self.write(scenario))["doubts"]])

    def test_a_limit_on_a_maximum_holds_for_each_seed_and_its_replay(self):
        for words in (("fuzz", "--seeds=2", "--out=out", "--no-shrink"), ("fuzz", "--seeds=2"), ("run", "--runs=2")):
            done = self.orrery(*words, "failover-limit.json")
            self.assertEqual(done.returncode, 1)
            replay = next(line for line in done.stdout.splitlines() if "orrery run " in line)
            self.assertEqual(self.orrery(*shlex.split(replay[replay.index("run "):])).returncode, 1, replay)
        self.assertEqual(self.junit("out/junit.xml")["limit raft.leaderless.max"], "failure")
        self.result(0, "fuzz", "failover-limit.json", "--seeds=2",
                    '--set=expect={"stats": {"raft.leaderless.max": "< 9s"}}')

    def test_a_limit_on_a_mean_needs_all_runs(self):
        mean = '--set=expect={"stats": {"raft.leaderless.mean": "< 500ms"}}'
        limit, = self.result(1, "fuzz", "failover-limit.json", "--seeds=2", mean)["limits"]
        replay = self.result(1, "run", "failover-limit.json", "--runs=2", mean)["reproduce"]
        self.assertIn(f"--seed {limit['seed']} ", replay)
        self.assertEqual(self.open_ids(4, *shlex.split(replay)[1:]), {"limit:raft.leaderless.mean"})

    def test_a_statistic_without_a_sample(self):
        self.assertEqual(self.open_ids(4, "run", "isolated-leader.json", "--set=faults.cut.isolate=c1"),
                         {"statistic:raft.leaderless.max"})
        limited = self.write({**RAFT, "faults": [{"at": "1s", "pause": "1 of follower", "for": "1ms"}],
                              "expect": {"stats": {"raft.leaderless.max": "< 1s"}}})
        for words in (("run",), ("fuzz", "--seeds=2")):
            self.assertEqual(self.open_ids(4, *words, limited), {"limit:raft.leaderless.max"})

    def test_a_fault_without_effect_is_a_doubt_whatever_strict_says(self):
        self.assertEqual(self.open_ids(4, "run", "pause-dead.json"), {"fault:gc"})
        self.assertEqual(self.open_ids(4, "run", "pause-dead.json", "--set=strict=false"), {"fault:gc"})

    def test_a_fault_without_effect_is_no_evidence(self):
        scenario = {**RAFT, "workload": [{**RAFT["workload"][0], "until": "500ms", "rate": "40/s", "keys": 1}],
                    "faults": [*RAFT["faults"], {"id": "idle", "drop": "InstallSnapshot"}],
                    "check": ["!defaults", "linearizable"]}
        self.assertEqual(self.open_ids(4, "run", self.write(scenario)),
                         {"evidence.load", "evidence.checks", "fault:idle"})

    def test_a_step_or_a_pin_without_effect(self):
        for more in ({"steps": [{"id": "idle", "drop": "InstallSnapshot"}]},
                     {"faults": [{"id": "idle", "pin": "n3.election_timeout#9000", "to": "150ms"}]}):
            self.assertEqual(self.open_ids(4, "run", self.write({**RAFT, **more})), {"fault:idle"})

    def test_a_kind_of_operation_that_is_never_drawn(self):
        load = {**RAFT["workload"][0], "mix": {"put": 1, "append": 0.0001, "get": 0}}
        self.assertEqual(self.open_ids(4, "run", self.write({**RAFT, "workload": [load]})), {"operation:append_to"})

    def test_a_workload_that_its_chance_leaves_out(self):
        name = self.write({**RAFT, "runs": 2, "workload": [{**RAFT["workload"][0], "chance": 0.0001}]})
        result = self.result(4, "run", name)
        self.assertEqual([each["id"] for each in result["doubts"]], ["evidence.load"])
        self.assertIn(("workload:kv", "waived"), [(each["id"], each["state"]) for each in result["obligations"]])
        self.assertEqual(self.open_ids(4, "fuzz", name, "--seeds=2"), {"evidence.load", "workload:kv"})

    def test_an_invariant_that_never_has_a_value_to_compare(self):
        def scenario(timeout):
            read = {"id": "read", "at": "2s", "op": "get x", "timeout": timeout}
            return self.write({**RAFT, "workload": [*RAFT["workload"], {"clients": "ann", "ops": [read]}],
                               "check": ["!defaults", {"id": "unset", "never": "op read == 1"},
                                         {"id": "bounded", "never": "servers[term>500].commit_index > 0"}]})

        self.result(0, "run", scenario("1s"))
        self.assertIn("property:unset", self.open_ids(4, "run", scenario("1us"), "--junit=junit.xml"))
        self.assertEqual(self.junit("junit.xml")["unset"], "skipped")

    def test_a_dismissed_doubt_keeps_its_reason(self):
        result = self.result(0, "run", "pause-dead.json", '--set=check=["!unchecked.fault"]')
        waived = next(each for each in result["obligations"] if each["id"] == "fault:gc")
        self.assertEqual((waived["state"], waived["unmet"]["name"]), ("waived", "unchecked.fault"))

    def test_merge_refuses_shards_of_different_contents(self):
        for shard, duration in ((1, "6s"), (2, "7s")):
            self.result(0, "fuzz", self.write({**RAFT, "duration": duration}), "--seeds=2", f"--shard={shard}/2",
                        f"--out={shard}")
        done = self.orrery("merge", "1/report.json", "2/report.json")
        self.assertEqual(done.returncode, 2)
        self.assertIn("content", done.stderr)


class Situations(Commands):
    """A property that had no chance to fail was not checked."""

    LOCK = {"name": "lock", "duration": "40s", "recovery": "30s", "system": {"kind": "lease-lock", "lease": "2s"},
            "faults": [{"at": "1s", "pause": "n1", "for": "300ms"}]}

    def reasons(self, *words):
        return {each["id"]: each["reason"] for each in self.result(4, *words)["doubts"] if not each["cause"]}

    def lock(self, *changes, **more):
        load = {"kind": "locks", "clients": 1, "job": "100ms", "think": "50ms", "keys": 1}
        return self.write({**self.LOCK, "workload": [{**load, **each} for each in changes], **more})

    def test_a_lock_that_no_two_clients_want_at_once(self):
        for load in ([{}], [{"clients": 2, "keys": 1000000}]):
            with self.subTest(load=load):
                reasons = self.reasons("fuzz", self.lock(*load), "--seeds=2")
                self.assertIn("no two clients ever wanted the same lock", reasons["property:lock.belief_exclusion"])
        self.result(0, "fuzz", self.lock({"clients": 2}), "--seeds=2")
        self.result(0, "fuzz", self.lock({}, check=["lock", "!unchecked.property"]), "--seeds=2")

    def test_a_run_needs_the_situation_if_it_names_the_property_or_has_faults(self):
        self.result(0, "run", self.lock({}, faults=[]))
        for more in ({"faults": [], "check": ["lock.belief_exclusion"]}, {}):
            self.assertEqual(self.open_ids(4, "run", self.lock({}, **more)), {"property:lock.belief_exclusion"})

    def test_a_history_in_which_no_read_follows_a_write(self):
        for change in ({"mix": {"put": 1}}, {"mix": {"get": 1}}, {"mix": {"put": 1, "get": 1}, "keys": 1000000}):
            name = self.write({**RAFT, "workload": [{**RAFT["workload"][0], **change}], "check": ["linearizable"]})
            for words in (("run",), ("fuzz", "--seeds=2")):
                with self.subTest(change=change, words=words):
                    self.assertIn("no read followed", self.reasons(*words, name)["property:linearizable"])

    def test_a_campaign_that_only_writes_and_does_not_name_linearizable(self):
        self.result(0, "fuzz", self.write({**RAFT, "workload": [{**RAFT["workload"][0], "mix": {"put": 1}}]}),
                    "--seeds=2")

    def test_election_safety_needs_a_second_candidate(self):
        scenario = {**RAFT, "per_node": {"n1": {"election_timeout": "100ms..110ms"}}, "check": ["raft.election_safety"]}
        self.assertEqual(self.open_ids(4, "run", self.write({**scenario, "faults": []})),
                         {"property:raft.election_safety"})
        self.result(0, "run", self.write({**scenario, "faults": [{"at": "1s", "crash": "leader", "for": "600ms"}]}))

    def test_a_selector_that_selects_no_node(self):
        for condition in ("n1 & n2 is leader", "n1 is servers & !servers", "count(leader & !leader) > 0",
                          "count(clients & leader) > 1", "fact BecameLeader by n1 & n2"):
            with self.subTest(condition):
                name = self.write({**RAFT, "check": ["raft", {"id": "own", "never": condition}]})
                self.assertIn("never selected a node", self.reasons("run", name)["property:own"])
        own = {"id": "own", "always": "count(holder(L7)) <= 1"}
        self.assertEqual(self.open_ids(4, "run", self.lock({"clients": 2}, check=[own])), {"property:own"})

    def test_a_property_may_say_that_no_node_matches(self):
        conditions = ("c1 is leader", "count(clients & leader) > 0", "count(servers[term>500]) > 1", "leader.term > 99")
        own = [{"id": f"own{i}", "never": each} for i, each in enumerate(conditions)]
        self.result(0, "run", self.write({**RAFT, "check": ["raft", *own]}))

    def test_an_if_that_applies_to_no_run(self):
        scenario = {**RAFT, "expect": [{"if": {"system.nodes": 5}, "state": {"count(servers)": 5}}]}
        self.assertIn("applies to no run", " ".join(self.reasons("run", self.write(scenario)).values()))
        self.result(0, "run", self.write({**scenario, "variants": {"a": {}, "b": {"system.nodes": 5}}}) + "#a")

    def test_a_dead_cluster_is_reported_by_its_cause(self):
        scenario = {"name": "dead", "duration": "20s", "system": {"kind": "raft", "nodes": 4},
                    "workload": RAFT["workload"], "faults": [{"at": "1s", "crash": ["n1", "n2"], "permanent": True}]}
        self.assertIn("undecided: no leader was elected after the faults: 2 of 4 voters are left",
                      self.orrery("run", self.write(scenario)).stdout.splitlines()[0])


class UnmodifiedBinaries(Commands):
    def setUp(self):
        super().setUp()
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)

    @slow
    def test_a_server_that_rejects_every_write(self):
        self.assertIn("operation:put", self.open_ids(4, "fuzz", "no-write-succeeds.json", "--seeds=1..6"))

    @slow
    def test_a_misspelled_field(self):
        doubts = self.result(4, "fuzz", "misspelled-field.json", "--seeds=1..10")["doubts"]
        self.assertEqual({each["cause"] or each["id"] for each in doubts}, {"field:epok"})

    @components
    def test_a_pattern_that_never_matches_is_one_doubt(self):
        scenario = {"name": "silent", "duration": "3s", "recovery": "1s",
                    "system": {"kind": "programs", "nodes": {"n1": "sleep 99"}, "leader": r"leads (?<term>\d+)"},
                    "faults": [{"at": "1s", "crash": "leader", "for": "1ms"}],
                    "check": ["programs", {"id": "bounded", "never": "leader.term > 9"}]}
        doubts = self.result(4, "run", self.write(scenario))["doubts"]
        self.assertEqual({each["cause"] or each["id"] for each in doubts}, {"pattern:leader"})

    @components
    def test_a_violation_still_warns_of_a_missing_image(self):
        self.assertIn("container image", " ".join(self.result(1, "run", "missing-image.json")["warnings"]))

    @slow
    def test_the_time_limit_ends_a_running_seed(self):
        self.assertIn("unchecked.seeds:stalled", self.open_ids(4, "fuzz", "spin.json", "--time=1s", "--jobs=1"))

    @components
    def test_a_template_s_faults_need_no_leader(self):
        scenario = json.loads((self.directory / "misspelled-field.json").read_text())
        scenario["check"] = ["!defaults", "ring"]
        scenario["faults"][-1]["chance"] = 1
        scenario["faults"] += [{"id": name, "chance": 1, "every": "300ms", "pause": name, "for": "10ms"}
                               for name in ("leader", "holder")]
        done = self.orrery("fuzz", self.write(scenario), "--seeds=1")
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertNotIn("leader", done.stdout)
        del scenario["faults"][-1]["chance"]
        self.assertEqual(self.open_ids(4, "fuzz", self.write(scenario), "--seeds=1"), {"fault:holder"})


def generated(kind, draw):
    """Each seed has its own configuration, one of two faults, and by chance a third."""
    def pause(name, **more):
        return {"id": name, "at": f"{draw.randint(100, 900)}ms", "pause": "1 of servers", "for": "1ms", **more}

    return {"name": kind, "seed": 1, "runs": 8, "duration": "3s", "recovery": "1s", "budget": "none",
            "generate": ["system", "network", "disk", "workload"], "system": {"kind": kind},
            "faults": [pause("plain"), {"pick": [pause("first"), pause("second")]}, pause("maybe", chance=0.7)],
            "check": ["!defaults", {"id": "someone", "always": "count(servers) >= 0"},
                      {"id": "paused", "sometimes": "fault plain started"}]}


def fault_named(scenario, name):
    every = [each for fault in scenario["faults"] for each in fault.get("pick", [fault])]
    return next(each for each in every if each["id"] == name)


def broken_versions(scenario):
    """Each way to disable one thing: its name, the obligation that has to stay open, and the scenario."""
    changes = {"its trigger never holds": {"at": None, "when": "count(servers) > 1000"},
               "it comes after the end": {"at": None, "every": "1h"},
               "it never has a target": {"pause": "servers & !servers"},
               "its target is misspelled": {"pause": "1 of severs"}}
    for name in ("plain", "first", "maybe"):
        for way, change in changes.items():
            own = json.loads(json.dumps(scenario))
            fault = fault_named(own, name)
            fault.update(change)
            if fault["at"] is None:
                del fault["at"]
            yield way, f"fault:{name}", own
    yield "it is never reached", "property:paused", {
        **scenario, "check": [*scenario["check"][:2], {"id": "paused", "sometimes": "count(servers) > 1000"}]}


class GeneratedScenarios(Commands):
    def disable_each(self, kind, share):
        draw = random.Random(kind)
        scenario = generated(kind, draw)
        whole = json.loads(self.orrery("fuzz", self.write(scenario), "--seeds=8", "--json").stdout)["results"][0]
        met = {each["id"] for each in whole["obligations"] if each["state"] == "met"}
        for way, obligation, broken in broken_versions(scenario):
            if draw.random() >= share:
                continue
            with self.subTest(kind=kind, way=way, obligation=obligation):
                self.assertIn(obligation, met)
                command = draw.choice((("fuzz", "--seeds=8"), ("run",)))
                if obligation == "fault:maybe":  # only a campaign owes a fault with a chance
                    command = ("fuzz", "--seeds=8")
                done = self.orrery(*command, self.write(broken), "--json")
                self.assertIn(done.returncode, (2, 4), done.stderr)
                if done.returncode == 4:
                    self.assertIn(obligation, [each["id"] for each in json.loads(done.stdout)["results"][0]["doubts"]])

    def disable_the_load(self, kind):
        scenario = generated(kind, random.Random(kind))
        scenario["generate"] = ["network", "disk"]
        own_loads = {"echo": "words", "placement": "membership", "transactions": "transactions"}
        load = own_loads.get(kind, "locks" if "lock" in kind else "kv")
        for way, change in {"it comes after the end": {"from": "2999ms", "rate": "1/m"},
                            "it always fails": {"timeout": "1ns"}}.items():
            if kind in ("echo", "placement") and "timeout" in change:  # their clients have none
                continue
            with self.subTest(kind=kind, way=way):
                scenario["workload"] = [{"id": "idle", "kind": load, "clients": 1, "rate": "20/s", **change}]
                self.assertIn("workload:idle", self.open_ids(4, "fuzz", self.write(scenario), "--seeds=3"))

    def compare_commands(self, kind):
        def counts(result):
            return {"verdict": result["verdict"], "evidence": result["evidence"], "obligations": result["obligations"],
                    "faults": sorted((each["id"], each["fired"], each["skipped"]) for each in result["faults"]),
                    "checks": sorted((each["name"], each["checks"]) for each in result["claims"])}

        draw = random.Random(kind)
        for scenario in (generated(kind, draw), draw.choice(list(broken_versions(generated(kind, draw)))[4:6])[2],
                         {"name": kind, "seed": 1, "runs": 8, "generate": "all",
                          "system": {"kind": kind}}):
            name = self.write(scenario)
            shards = draw.randint(2, 4)
            for index in range(1, shards + 1):
                self.orrery("fuzz", name, "--seeds=8", "--no-baseline", f"--shard={index}/{shards}", f"--out={index}")
            reports = [f"{index}/report.json" for index in draw.sample(range(1, shards + 1), shards)]
            done = [self.orrery(*words, "--json")
                    for words in (("run", name), ("fuzz", name, "--seeds=8", "--no-baseline"), ("merge", *reports))]
            self.assertEqual([each.stderr for each in done if not each.stdout], [])
            results = [counts(json.loads(each.stdout)["results"][0]) for each in done]
            for result in results:
                for each in result["obligations"]:
                    each.get("unmet", {}).pop("file", None)
                    if each["id"] == "fault:maybe":  # only a campaign counts the seeds that leave it out
                        each.update(runs_unmet=None, unmet=None)
            with self.subTest(kind=kind, scenario=scenario):
                self.assertEqual(len({each.returncode for each in done}), 1)
                self.assertEqual(results[0], results[1])
                self.assertEqual(results[1], results[2])

    def test_disabling_one_thing_never_passes(self):
        self.disable_each("raft", 0.4)
        self.disable_the_load("raft")

    def test_run_fuzz_and_merge_agree(self):
        self.compare_commands("lease-lock")

    @nightly
    def test_every_system(self):
        for kind in SYSTEMS:
            self.disable_each(kind, 1)
            self.compare_commands(kind)
            if kind not in ("heartbeats", "swim"):
                self.disable_the_load(kind)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
