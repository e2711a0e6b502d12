"""The history of a client whose operations overlap is checked for linearizability like any other.

Usage: open_loop_test.py ORRERY
"""

import json
import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TESTS / "layout"))
from settings_test import Commands  # noqa: E402
from unittest_summary import components, run_and_summarise  # noqa: E402

OPEN_LOOP = TESTS / "data/failover/open-loop.json"
STALE_READS = ("--set", "system.replication=async", "--set", "system.reads=any", "--set", "system.ship_every=100ms")


class OpenLoop(Commands):
    def assert_checked(self, result, workload="kv"):
        claim = next(each for each in result["claims"] if each["name"] == "linearizable")
        self.assertEqual(claim["status"], "held")
        self.assertGreaterEqual(claim["checks"], result["stats"][f"{workload}.ops.ok"])

    def check_history(self, status):
        return json.loads(self.call("check", "h.jsonl", "--json", status=status).stdout)["results"][0]

    @components
    def test_a_correct_history_passes(self):
        result = self.result(OPEN_LOOP, "--history", "h.jsonl")
        self.assert_checked(result)
        checked = self.check_history(status=0)
        self.assertTrue(checked["linearizable"])
        self.assertGreater(checked["processes"], 2)

    @components
    def test_it_is_checked_by_default(self):
        self.assert_checked(self.result(OPEN_LOOP, "--set", "check=null"))

    @components
    def test_a_stale_read_is_a_violation_at_its_client(self):
        (violation,) = self.result(OPEN_LOOP, *STALE_READS, "--history", "h.jsonl", "--diagram", "d.svg",
                                   status=1)["violations"]
        self.assertEqual(violation["claim"], "linearizable")
        self.assertIn(violation["node"], ("c1", "c2"))
        self.assertFalse(self.check_history(status=1)["linearizable"])

    @components
    def test_requests_outside_the_history_do_not_end_an_operation_of_their_client(self):
        self.write({"name": "x", "duration": "2s",
                    "system": {"kind": "cluster", "backends": 2, "stores": 3, "sentinels": 3,
                               "store": {"replication": "sync"}},
                    "workload": [{"id": "kv", "kind": "kv", "clients": ["c1"], "rate": "50/s", "keys": 2},
                                 {"id": "web", "kind": "requests", "clients": ["c1"], "rate": "50/s"}]})
        self.assert_checked(self.result("s.json"))
        self.assert_checked(self.result("s.json", "--set", 'check=["linearizable"]', "--history", "h.jsonl"))
        self.assertTrue(self.check_history(status=0)["linearizable"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
