"""A system that stays broken after the faults never passes, however Orrery learns of its requests.

Usage: recovery_test.py ORRERY
"""

import json
import pathlib
import shutil
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import nightly, run_and_summarise, slow  # noqa: E402

APP = "exec python3 -S {cwd}/app.py"
DAMAGES = ("all", "half", "quarter", "client", "server", "writes", "relapse")
FEEDS = ("workload", "requests", "history", "lock", "probe", "suite")
# What may notice the damage. Anything else would be an accident.
SIGNS = {"programs.recovers", "lock.progress", "unchecked.probe", "unchecked.liveness", "suspicion.no_answers",
         "suspicion.failing_requests", "suspicion.starvation"}


def scenario(feed, damage):
    """The history and the lock records are the only sign of their damage, because those replies have status 200."""
    is_probe = feed in ("probe", "suite")
    system = {
        "kind": "programs",
        "nodes": {"s1, s2": f"{APP} server {damage} {200 if feed in ('history', 'lock') else 500}"},
        "environment": {"VICTIM": "c1", "RELAPSE": "3" if is_probe else "50"},
        "recovery_timeout": "20s",
        "drivers_must_end": False,
    }
    whole = {
        "orrery": 1, "name": feed, "duration": "40s", "recovery": "29s", "system": system,
        "faults": [{"at": "10s", "crash": "servers", "lose": "nothing", "for": "100ms"}],
        "check": ["programs", "!evidence.checks", "!evidence.load", "!suspicion.test_failure"],
    }
    if feed == "workload":
        system.update(client="http", port=80, requests={"get": "GET /{key}", "put": "POST /{key}"})
        whole["check"].append("!linearizable")  # the servers store nothing
        whole["workload"] = [{"kind": "kv", "clients": 2, "mix": {"get": 1, "put": 1}, "rate": "10/s", "from": "1s"}]
    else:
        system[f"{feed}s" if is_probe else "drivers"] = {"c1, c2": f"{APP} {feed}"}
    if is_probe:
        whole.update(duration="3s", recovery="1s")
        whole["faults"][0]["at"] = "1500ms"
    return whole


class Recovery(ScenarioRuns):
    def setUp(self):
        super().setUp()
        shutil.copytree(TESTS / "data" / "recovery", self.directory, dirs_exist_ok=True)

    def run_file(self, name, status):
        return json.JSONDecoder().raw_decode(self.call("run", name, "--json", status=status))[0]["results"][0]

    def findings(self, whole):
        (self.directory / "s.json").write_text(json.dumps(whole))
        result = json.JSONDecoder().raw_decode(self.call("run", "s.json", "--json", status=None))[0]["results"][0]
        return {each["claim"] for each in result.get("violations", [])} | {each["name"] for each in result["doubts"]}

    def check_table(self, cells):
        for feed, damage in cells:
            with self.subTest(feed=feed, damage=damage):
                found = self.findings(scenario(feed, damage))
                self.assertLessEqual(found, SIGNS)
                # A built-in client turns to the next server after an error, so it is served.
                is_harmless = damage == "none" or (feed, damage) == ("workload", "server")
                self.assertEqual(bool(found), not is_harmless, found)

    @nightly
    def test_each_damage_against_each_feed(self):
        self.check_table((feed, damage) for feed in FEEDS for damage in DAMAGES)

    @slow
    def test_each_feed_with_a_quarter_of_the_requests_failing_and_with_none(self):
        self.check_table((feed, damage) for feed in FEEDS for damage in ("quarter", "none"))

    def doubt(self, name):
        (doubt,) = self.run_file(name, 4)["doubts"]
        return doubt

    def violation(self, name):
        return self.run_file(name, 1)["violations"][0]

    def test_a_client_that_gives_up_and_retries_is_still_waiting(self):
        self.assertEqual(self.violation("lock-wedged.json")["claim"], "lock.progress")
        starved = self.doubt("lock-starved.json")
        self.assertEqual(starved["name"], "suspicion.starvation")
        self.assertIn("w1", starved["reason"])

    def test_two_live_processes_are_two_clients(self):
        violation = self.violation("lock-prefork.json")
        self.assertEqual(violation["claim"], "lock.belief_exclusion")
        self.assertIn("/2", violation["evidence"])

    def test_the_processes_of_a_script_are_one_client(self):
        states = ("waiting", "held", "held", "released")
        records = "; ".join(f"""/bin/echo '{{"lock": "{state}"}}'""" for state in states)
        self.passes({"nodes": {"n1": f"while sleep 1; do {records}; done"}}, duration="4s")

    @slow
    def test_one_success_of_a_probe_is_no_recovery(self):
        self.assertEqual(self.violation("pool-mostly-dead.json")["claim"], "programs.recovers")

    @slow
    def test_requests_that_wait_for_nothing_are_not_stuck(self):
        for name in ("stuck-at-start.json", "stuck-one-way.json"):
            self.run_file(name, 0)

    def test_leftover_test_data_is_named_as_a_cause(self):
        self.assertIn("left test data behind", self.violation("suite-leftover.json")["evidence"])

    def test_a_load_that_has_ended_is_undecided(self):
        reasons = [each["reason"] for each in self.run_file("load-ends.json", 4)["doubts"]]
        self.assertIn("no client asked after 3s", " ".join(reasons))

    def test_a_cluster(self):
        self.assertEqual(self.violation("dead-backend.json")["claim"], "cluster.recovers")
        self.assertIn("failed without any fault", self.doubt("overload.json")["reason"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
