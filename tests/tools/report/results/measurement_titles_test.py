"""Each main measurement is what its title says, also where the measured thing never happens or never ends.

Usage: measurement_titles_test.py ORRERY
"""

import sys
from typing import Any

sys.dont_write_bytecode = True
from measurements_test import SECOND, ScenarioTest  # noqa: E402
from plain_measurements import Trace, percentile  # noqa: E402
from unittest_summary import components, run_and_summarise  # noqa: E402

Json = dict[str, Any]
LOCKS = ("lease-lock", "redlock", "raft-lock", "session-lock")


class Titles(ScenarioTest):
    def simulate(self, system: Json, seconds: int, *faults: Json, **more: Any) -> Trace:
        scenario = {"name": "t", "duration": f"{seconds}s", "budget": "none", "system": system, "faults": faults}
        result, = self.results("run", {**scenario, **more}, "--trace", "t.jsonl", statuses=(0, 4))
        self.end = result["simulated_ns"]
        self.measured = {each["name"]: each for each in result["measurements"]}
        return Trace(self.directory / "t.jsonl")

    def check(self, name: str, ended: list[int], lower_bounds: tuple[int, ...] = ()) -> None:
        samples = [*ended, *lower_bounds]
        actual = self.measured[name]
        self.assertEqual([actual[key] for key in ("samples", "unfinished", "p50", "max")],
                         [len(samples), len(lower_bounds), percentile(samples, 50) if samples else None,
                          max(samples, default=None)], name)

    def check_leaders(self, kind: str) -> None:
        trace = self.simulate({"kind": kind}, 6, {"at": "3s", "crash": "leader"})
        self.check("raft.leaderless", trace.delays(trace.facts("BecameLeader")))
        self.check("raft.leader_changes", [len(trace.facts("BecameLeader"))])
        self.simulate({"kind": kind}, 6, {"at": "3s", "crash": "1 of follower"})
        self.check("raft.leaderless", [])
        self.simulate({"kind": kind}, 3, network={"loss": 1})
        self.check("raft.leaderless", [], (self.end,))
        self.check("raft.leader_changes", [0])

    def test_leaders_of_raft(self) -> None:
        self.check_leaders("raft")

    @components
    def test_leaders_of_the_systems_that_use_raft(self) -> None:
        self.check_leaders("keyspace")
        self.check_leaders("transactions")

    @components
    def test_a_primary_is_detected_from_its_fault_and_replaced_once(self) -> None:
        for fault in ({"crash": "n1"}, {"pause": "n1"}, {"isolate": "n1"}, {"cut": "n1->monitors"},
                      {"crash": "n1", "for": "50ms"}):
            with self.subTest(fault):
                trace = self.simulate({"kind": "failover"}, 4, {"at": "1050ms", **fault})
                self.check("failover.detection", trace.delays(trace.facts("Agreed")))
                self.check("failover.failovers", [trace.promotions()])
                self.assertEqual(trace.promotions(), 0 if "for" in fault else 1)

    @components
    def test_other_faults_of_failover_leave_nothing_to_detect(self) -> None:
        for fault in ({"crash": "n2"}, {"isolate": "m1"}, {"cut": "n1<->[n2,n3]"}):
            with self.subTest(fault):
                self.simulate({"kind": "failover"}, 3, {"at": "1s", **fault})
                self.check("failover.detection", [])
                self.check("failover.failovers", [0])

    @components
    def test_a_primary_that_no_quorum_misses_is_a_lower_bound(self) -> None:
        self.simulate({"kind": "failover"}, 3, {"at": "1s", "crash": "[n1,m1,m2]"})
        self.check("failover.detection", [], (self.end - SECOND,))
        self.check("failover.failovers", [0])

    @components
    def test_the_crash_of_a_deposed_primary_leaves_nothing_to_detect(self) -> None:
        trace = self.simulate({"kind": "failover", "preset": "redis-sentinel-7", "dead_after": "2s"}, 10,
                              {"at": "1500ms", "pause": "n1", "for": "4s"}, {"at": "5s", "drop": "*->n1"},
                              {"at": "5600ms", "crash": "n1"}, check=["!failover.one_writer"])
        self.check("failover.detection", [trace.facts("Agreed")[0]["t"] - trace.fault_starts()[0]])

    @components
    def test_an_earlier_suspicion_hides_no_unnoticed_crash(self) -> None:
        for kind, name, pause in (("heartbeats", "heartbeats.detection", "5s"), ("swim", "swim.declared_dead", "12s")):
            self.simulate({"kind": kind}, 40, {"at": "2s", "pause": "n1", "for": pause},
                          {"at": "35s", "crash": "n1", "for": "1s"})
            self.assertEqual((self.measured[name]["samples"], self.measured[name]["unfinished"]), (1, 1))
            self.assertAlmostEqual(self.measured[name]["max"], SECOND, delta=SECOND / 50)  # a member first rejoins

    @components
    def test_swim_need_not_declare_an_outsider_dead(self) -> None:
        trace = self.simulate({"kind": "swim", "spares": 1}, 20, {"at": "5s", "crash": "spare1"},
                              network={"loss": 0.05})
        self.check("swim.declared_dead", [])
        self.check("swim.messages_per_member_period", trace.sends_per_period())

    @components
    def test_a_handoff_lasts_through_a_restart_of_the_coordinator_and_a_further_change(self) -> None:
        leave = [{"clients": ["admin"], "ops": [{"at": "1s", "op": "leave n5"}]}]
        for victim in ({"crash": "coordinator", "after": "2ms"}, {"crash": "[n1,n2]"}):
            fault = {"from": "900ms", "when": "fact RingChanged", "for": "3s", **victim}
            trace = self.simulate({"kind": "sharded-kv", "nodes": 5}, 8, fault, workload=leave)
            self.check("store.handoff_time", trace.handoffs(self.end).samples)
            self.assertGreater(self.measured["store.handoff_time"]["max"], 3 * SECOND)

    @components
    def test_locks_that_are_never_acquired_or_never_taken_over(self) -> None:
        load = {"kind": "locks", "clients": 1, "think": "50ms", "keys": 1, "timeout": "1s"}
        for kind in LOCKS:
            with self.subTest(kind):
                trace = self.simulate({"kind": kind}, 4, workload=[load], network={"loss": 1})
                self.check("lock.takeover", [])
                self.check("lock.wait", [], tuple(trace.lock_waits(self.end).samples))
                for name, count in (("taken", 0), ("lost", 0), ("forgone", len(trace.facts("Forgone")))):
                    self.check(f"lock.{name}", [count])
                trace = self.simulate({"kind": kind}, 4, {"when": "fact HoldBegan", "crash": "trigger"},
                                      workload=[load])
                self.check("lock.takeover", [], (self.end - trace.fault_starts()[0],))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
