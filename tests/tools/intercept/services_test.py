"""Host names, environment variables, restart policies and the fault `terminate`.

Usage: services_test.py ORRERY
"""

import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

GRACEFUL = "trap 'sleep 1; echo stops; exit' TERM; echo starts; while :; do read -t 100 < /dev/ptmx; done"
NODE = {"nodes": {"n1": "exec bash script"}, "files": {"script": GRACEFUL}}


def terminate(at: str, lasting: str) -> dict:
    return {"at": at, "terminate": "n1", "for": lasting}


class Services(ScenarioRuns):
    dismissed = ("evidence.checks", "unchecked.network")

    def assert_times(self, text: str, expected: list[float]) -> None:
        self.assertEqual([round(time, 1) for time in self.times(f"| {text}")], expected)

    def test_aliases_resolve_through_the_hosts_file_and_dns(self) -> None:
        needs.program("busybox")
        ask = "echo $(getent hosts my-db; busybox nslookup -type=a web.local | grep -c 'Address: 10')"
        self.passes({"nodes": {"db, web1..web2": "sleep 1000"}, "drivers": {"d": ask},
                     "aliases": {"db": "other, my-db", "web1..web2": "web.local"}})
        self.assertEqual(len(self.times("| 10.0.0.1 my-db 2")), 1)

    def test_the_host_name_and_the_environment(self) -> None:
        system = {"nodes": {"n1": 'echo "$(uname -n) $A $B $(getent hosts my-db)"; sleep 1000'},
                  "environment": {"A": "1"}}
        self.passes(system, per_node={"n1": {"hostname": "my-db", "environment": {"B": "$(x) {node}"}}})
        self.assertEqual(len(self.times("| my-db 1 $(x) n1 10.0.0.1 my-db")), 1)

    def test_bad_values_are_refused(self) -> None:
        for option, value in [("aliases", {"n1": "a b"}), ("hostname", "a/b"), ("environment", {"A=": ""}),
                              ("stop_signal", "SIGNONE"), ("restart", "often")]:
            with self.subTest(option):
                self.assertIn(option, self.refuses({**NODE, option: value}))

    def test_a_policy_restarts_with_growing_delays(self) -> None:
        command = "echo starts; echo >> count; [ $(wc -l < count) -ge 4 ] && sleep 1000; exit 3"
        result = self.passes({"nodes": {"n1": command}, "restart": "on_failure", "drivers": {"d": "echo begins"}})
        self.assert_times("starts", [0, 0.1, 0.3, 0.7])
        self.assert_times("begins", [1.7])
        self.assertIn("n1 exited with status 3 and was restarted", result["warnings"])

    def test_on_failure_does_not_restart_after_success(self) -> None:
        self.violates("programs.runs_on", {"nodes": {"n1": "sleep 2"}, "restart": "on_failure"})
        self.passes({"nodes": {"n1": "sleep 2"}, "restart": "always"})

    def test_a_server_that_never_starts_is_no_pass(self) -> None:
        violation = self.violates("programs.jobs_finish", {"nodes": {"n1": "echo bad; exit 1"}, "restart": "always"})
        self.assertRegex(violation["evidence"], r"n1 is not ready after \d+ restarts. Last output: bad")

    def test_the_clock_goes_on_across_a_restart(self) -> None:
        self.passes({"nodes": {"n1": "echo up $(cut -d . -f 1 /proc/uptime); sleep 4"}, "restart": "always"})
        self.assertEqual([self.times(f"| up {second}") != [] for second in (100000, 100004, 100008)], [True] * 3)

    def test_terminate_stops_gracefully_and_starts_again(self) -> None:
        self.passes(NODE, faults=[terminate("2s", "3s")], budget="none")
        self.assert_times("stops", [3])
        self.assert_times("starts", [0, 5])

    def test_a_slow_stop_delays_the_start_and_the_final_checks(self) -> None:
        self.passes({**NODE, "final": {"f": "echo checks"}}, faults=[terminate("2s", "100ms")], budget="none")
        self.assert_times("starts", [0, 3])
        self.assertGreaterEqual(self.times("| checks")[0], 4)

    def test_a_server_that_does_not_stop_is_killed(self) -> None:
        result = self.passes({**NODE, "stop_timeout": "500ms"}, faults=[terminate("2s", "100ms")], budget="none")
        self.assert_times("stops", [])
        self.assert_times("starts", [0, 2.5])
        self.assertIn("n1 did not exit within 500ms after its stop signal, and was killed", result["warnings"])

    def test_the_server_of_a_script_gets_the_signal(self) -> None:
        needs.program("perl")
        server = """perl -e '$SIG{INT} = sub { print "stops\\n"; exit }; sleep'; echo script ends"""
        self.passes({"nodes": {"n1": server}, "stop_signal": "INT"}, faults=[terminate("2s", "1s")], budget="none")
        self.assert_times("stops", [2])
        self.assert_times("script ends", [2])

    def test_a_crash_does_not_end_a_termination(self) -> None:
        self.passes(NODE, faults=[terminate("2s", "5s"), {"at": "4s", "crash": "n1", "for": "1s"}], budget="none")
        self.assert_times("starts", [0, 7])

    def test_a_terminated_node_counts_against_the_budget(self) -> None:
        self.passes({**NODE, "nodes": {"n1..n3": "exec bash script"}},
                    faults=[{"every": "500ms", "times": 4, "terminate": "1 of servers", "for": "5s"}])
        self.assertEqual(len(self.times("| stops")), 1)

    def test_terminate_is_only_for_binaries(self) -> None:
        self.assertIn("only to unmodified binaries",
                      self.refuses({"kind": "raft"}, faults=[terminate("2s", "1s")], check=["raft"]))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
