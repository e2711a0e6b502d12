"""Minimizing and explaining failures of unmodified binaries, which can afford only a few attempts.

Usage: minimizing_test.py ORRERY
"""

import json
import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

# The node fails when it starts for the second time.
FRAGILE = "if [ -e was ]; then echo found a stale lock; exit 1; fi; : > was; sync; exec sleep 99"
FAULTS = [
    {"id": "noise", "every": "300ms..700ms", "pause": "n2", "for": "100ms"},
    {"id": "cause", "at": "4s..5s", "crash": "n1", "for": "3s"},
]
SERVER = """
import socket
listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as client:
        try:
            client.send(b"ok")
        except OSError:
            pass
"""
DRIVER = """
import os, socket, time
end = time.monotonic() + int(os.environ["KIT_SECONDS"])
while time.monotonic() < end:
    try:
        with socket.create_connection(("n1", 80), timeout=0.3) as server:
            server.recv(2)
    except OSError:
        open("timeout", "w").close()
    time.sleep(0.2)
open("done", "w").close()
"""
COUNTED_DRIVER = """
import socket, sys, time
failed = False
for _ in range(int(sys.argv[1])):
    try:
        with socket.create_connection(("n1", 80), timeout=0.3) as server:
            server.recv(2)
    except OSError:
        failed = True
    time.sleep(0.002)
sys.exit(failed)
"""
NO_TIMEOUT = "test ! -e timeout"


class Minimizing(ScenarioRuns):
    def write_fragile(self) -> None:
        self.write({"nodes": {"n1": FRAGILE, "n2": "exec sleep 99"}}, faults=FAULTS, budget="none")

    def shrink(self, *arguments: str) -> tuple[dict, dict]:
        """The report and the minimized scenario."""
        printed = self.call("shrink", "s.json", "-o", "small.json", "--json", *arguments, status=0)
        self.call("run", "small.json", status=1)
        return json.JSONDecoder().raw_decode(printed)[0], json.loads((self.directory / "small.json").read_text())

    @slow
    def test_one_of_many_faults_is_found_in_few_attempts_with_any_number_of_jobs(self) -> None:
        self.write_fragile()
        report, small = self.shrink("--jobs", "1")
        self.assertGreater(report["actions"]["before"], 10)
        self.assertEqual([fault.get("crash") for fault in small["faults"]], ["n1"])
        self.assertEqual(small["randomness"], "quiet")
        self.assertLess(report["events"]["after"], report["events"]["before"])
        self.assertLessEqual(report["tries"], 15)
        in_parallel, same = self.shrink("--jobs", "3")
        self.assertEqual(same, small)
        self.assertEqual(in_parallel["tries"], report["tries"])

    @slow
    def test_the_summary_has_no_internal_timer(self) -> None:
        leader = """echo '{"raft": "follower"}'; sleep 1; echo '{"raft": "leader", "term": 1}'; exec sleep 99"""
        self.write({"nodes": {"n1..n2": leader}})
        _, small = self.shrink("--jobs", "1")
        self.assertIn("n2 is leader in term 1", str(small["origin"]["key_events"]))
        self.assertNotRegex(str(small["origin"]["key_events"]), "timer|reports its state")

    def test_a_minimized_scenario_needs_no_load_during_its_fault(self) -> None:
        scenario = {"name": "early load", "duration": "3s", "system": {"kind": "raft"},
                    "workload": [{"kind": "kv", "clients": 1, "think": "50ms", "until": "800ms"}],
                    "faults": [{"at": "1s", "crash": "n1", "for": "100ms"}],
                    "check": ["!defaults", "raft.election_safety", "!evidence.checks"]}
        (self.directory / "s.json").write_text(json.dumps(scenario))
        self.assertIn("evidence.load", self.call("run", "s.json", status=4))
        scenario["origin"] = {"format": 4, "scenario": "s.json", "seed": 1, "actions": {"before": 9, "after": 1}}
        (self.directory / "small.json").write_text(json.dumps(scenario))
        self.call("run", "small.json", status=0)

    @slow
    def test_the_failure_is_reported_before_it_is_minimized(self) -> None:
        self.write_fragile()
        text, report = self.fuzz("1..1", status=1)
        group = report["groups"][0]
        self.assertTrue(group["shrunk"])
        early = text[text.index("seed 1: programs.runs_on"):text.index(f"minimizing {group['id']}")]
        self.assertIn("found a stale lock", early)
        self.assertRegex(early, rf"log +out/{group['log']}\n +replay +\S+ run out/{group['file']}\n")
        self.assertNotIn('"system"', text)
        self.assertRegex(self.call("shrink", "s.json", "--set", "duration=9s", status=0),
                         r"programs.runs_on is violated at .*\n.*run s.json --seed 1 --set duration=9s --log run.log")

    @slow
    def test_a_fault_moves_into_the_few_requests_that_are_left(self) -> None:
        needs.file("/usr/bin/python3")
        (self.directory / "server.py").write_text(SERVER)
        (self.directory / "driver.py").write_text(COUNTED_DRIVER)
        self.write({"nodes": {"n1": "exec /usr/bin/python3 -S {cwd}/server.py"},
                    "drivers": {"load": "/usr/bin/python3 -S {cwd}/driver.py $REQUESTS"},
                    "environment": {"REQUESTS": "160"}}, shrink={"counts": "REQUESTS"},
                   network={"latency": "0.5ms"}, faults=[{"at": "450ms", "pause": "n1", "for": "1s"}], budget="none")
        _, small = self.shrink("--jobs", "1")
        self.assertLessEqual(int(small["system"]["environment"]["REQUESTS"]), 10)

    @slow
    def test_a_drivers_count_is_lowered_unless_it_causes_the_failure(self) -> None:
        # The first argument counts rounds. With another second argument, the driver fails even without a fault.
        (self.directory / "driver.sh").write_text(
            'i=0; while [ $i -lt "$1" ]; do sleep 0.1; i=$((i + 1)); done\n'
            '[ "$2" -eq 64 ] && getent hosts n1\n')
        self.write({"nodes": {"n1": "exec sleep 99"}, "drivers": {"load": "sh {cwd}/driver.sh $A $B 99"},
                    "environment": {"A": "32", "B": "64", "C": "99"}}, shrink={"counts": ["A", "B"]},
                   faults=[{"at": "0s", "dns_fail": "load", "for": "8s"}], budget="none")
        _, small = self.shrink("--jobs", "1")
        self.assertRegex(small["system"]["drivers"]["load"], r" 99$")
        self.assertEqual(small["system"]["environment"], {"A": "2", "B": "64", "C": "99"})
        self.assertEqual(len(small["faults"]), 1)

    def write_counting(self, driver: str, audit: str, shrink: dict, calm: int = 20, **system: object) -> None:
        """A pause of the server makes the driver note a timeout, for the audit to find."""
        needs.file("/usr/bin/python3")
        (self.directory / "server.py").write_text(SERVER)
        (self.directory / "orrery_kit.py").write_text(DRIVER)
        self.write(
            {"nodes": {"n1": "exec /usr/bin/python3 -S {cwd}/server.py"}, "drivers": {"load": driver},
             "final": {"audit": audit}, **system},
            duration=f"{20 + calm}s", calm=f"{calm}s", budget="none", shrink=shrink,
            check=["programs", "suspicion.no_answers", {"claim": "programs.answers", "within": "35s"}],
            faults=[{"id": "noise", "every": "2s..3s", "clock_jump": "n1", "by": "-1s..1s"},
                    {"id": "cause", "at": "9s..10s", "pause": "n1", "for": "1s"}])

    @slow
    def test_a_driver_is_ended_soon_after_the_fault_that_matters(self) -> None:
        self.write_counting("KIT_SECONDS=20 /usr/bin/python3 -S {cwd}/orrery_kit.py", NO_TIMEOUT,
                            {"duration": True}, calm=1)
        report, small = self.shrink("--jobs", "1")
        self.assertEqual([fault.get("pause") for fault in small["faults"]], ["n1"])
        self.assertLess(float(small["duration"].removesuffix("s")), 4)
        self.assertEqual(small["recovery"], "1s")
        self.assertLess(4 * report["events"]["after"], report["events"]["before"])

    @slow
    def test_the_kit_gets_less_time_and_is_not_killed(self) -> None:
        self.write_counting("/usr/bin/python3 -S {cwd}/orrery_kit.py", NO_TIMEOUT, {"seconds": "KIT_SECONDS"},
                            environment={"KIT_SECONDS": "20"})
        _, small = self.shrink("--jobs", "1")
        self.assertEqual([fault.get("pause") for fault in small["faults"]], ["n1"])
        self.assertLess(int(small["system"]["environment"]["KIT_SECONDS"]), 4)
        self.assertEqual(small["duration"], "40s")

    @slow
    def test_a_driver_is_not_killed_if_that_fails_the_final_check(self) -> None:
        self.write_counting("KIT_SECONDS=20 /usr/bin/python3 -S {cwd}/orrery_kit.py", f"test -e done && {NO_TIMEOUT}",
                            {"duration": True}, calm=2)
        report, small = self.shrink("--jobs", "1")
        self.assertGreater(float(small["duration"].removesuffix("s")), 20)
        self.assertIn("n1", [fault.get("pause") for fault in small["faults"]])
        self.assertLessEqual(report["events"]["after"], report["events"]["before"])

    def test_a_failure_with_another_message_is_another_failure(self) -> None:
        script = ("if [ -e was ]; then echo found stale lock file; exit 1; fi; : > was; sync; sleep 6; "
                  "echo license server unreachable; exit 1")
        self.write({"nodes": {"n1": script}}, faults=[{"at": "4s", "crash": "n1", "for": "3s"}], budget="none")
        _, small = self.shrink("--jobs", "1")
        self.assertEqual(len(small["faults"]), 1)

    @slow
    def test_why_makes_few_reruns(self) -> None:
        self.write_fragile()
        report = json.JSONDecoder().raw_decode(self.call("why", "s.json", "--json", status=0))[0]
        self.assertEqual(report["futures"], 5)
        self.assertLessEqual(len(report["moments"]), 5)
        self.assertIn("almost certain from the start", report["said"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
