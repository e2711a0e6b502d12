"""A minimized failure fails while the bug exists, and passes on the fixed program.

Usage: fixed_programs_test.py ORRERY
"""

import json
import pathlib
import shutil
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

FIXED = ("--set", 'system.environment={"FIXED": "1"}')
FAILS_AFTER_RESTART = 'if [ -e was ] && [ -z "$FIXED" ]; then exit 1; fi; : > was; sync; exec sleep 99'


class FixedPrograms(ScenarioRuns):
    def use(self, name: str) -> None:
        needs.file("/usr/bin/python3")
        shutil.copytree(TESTS / "data" / "shrinking", self.directory, dirs_exist_ok=True)
        (self.directory / name).rename(self.directory / "s.json")

    def minimized(self, *arguments: str) -> dict:
        """Minimizes the first seed that fails, and runs the result with and without the bug."""
        self.call("shrink", "s.json", "--set", "runs=30", "-o", "small.json", "--jobs", "1", *arguments, status=0)
        self.call("run", "small.json", status=1)
        self.call("run", "small.json", *FIXED, status=0)
        return json.loads((self.directory / "small.json").read_text())

    @slow
    def test_servers_stay(self) -> None:
        self.use("replicas.json")
        small = self.minimized()
        self.assertEqual((small["system"]["nodes"], len(small["faults"])), (3, 1))
        self.assertIn("n3 crashes (power failure)", small["about"])

    @slow
    def test_the_result_needs_its_fault_even_if_servers_may_be_removed(self) -> None:
        self.use("replicas.json")
        small = self.minimized("--set", 'shrink={"nodes": 1}', "--set", "budget=none",
                               "--set", 'faults=[{"at": "2s", "crash": "n1", "for": "100ms"}]')
        self.assertEqual((small["system"]["nodes"], len(small["faults"])), (3, 1))

    @slow
    def test_servers_are_removed_as_far_as_declared_and_within_the_fault_budget(self) -> None:
        for budget, nodes in (("none", 2), ({"nodes": "minority"}, 3)):
            self.write({"nodes": 5, "run": FAILS_AFTER_RESTART}, shrink={"nodes": 2}, budget=budget,
                       faults=[{"at": "1s", "crash": "n1", "for": "1s"}])
            self.assertEqual(self.minimized()["system"]["nodes"], nodes)

    @slow
    def test_a_driver_has_its_time_to_finish(self) -> None:
        self.use("mailer.json")
        small = self.minimized()
        self.assertEqual((small["duration"], small["recovery"]), ("60s", "50s"))
        self.assertIn("mailer crashes (kill)", small["about"])

    def test_a_fault_that_was_active_at_the_failure_still_ends(self) -> None:
        lookup = 'sleep 2; getent hosts n1 || { [ -n "$FIXED" ] && sleep 4 && getent hosts n1; }'
        self.write({"nodes": {"n1": "exec sleep 99"}, "drivers": {"load": lookup}},
                   faults=[{"at": "1s", "dns_fail": "load", "for": "4s"}])
        self.assertEqual(self.minimized()["faults"][0]["for"], "4s")

    def test_the_fixed_program_need_not_reach_the_fault(self) -> None:
        script = '[ -e was ] && exit 1; sleep 1; [ -n "$FIXED" ] || { : > new; mv new was; }; exec sleep 99'
        self.write({"nodes": {"n1": script}},
                   faults=[{"at": "500ms", "crash": "n1", "lose": "nothing", "syscall": "rename", "for": "1s"}])
        self.assertIn("never fired", self.call("run", "s.json", *FIXED, status=4))
        self.assertEqual(self.minimized()["faults"][0]["syscall"], "rename")

    def test_a_report_tells_a_kill_from_a_power_failure(self) -> None:
        self.write({"nodes": {"n1": "exec sleep 99"}}, check=["!evidence.checks"],
                   faults=[{"at": f"{2 * i + 1}s", "crash": "n1", "lose": lose, "for": "1s"}
                           for i, lose in enumerate(("nothing", "torn", "all"))])
        self.assertRegex(self.call("run", "s.json", status=0),
                         r"(?s)n1 crashes \(kill\).*n1 crashes \(power failure\).*n1 crashes \(disk lost\)")

    def test_a_bad_declaration_is_refused(self) -> None:
        for shrink in ({"count": "N"}, {"counts": 3}, {"nodes": 0}, {"duration": "1s"}, ["N"]):
            self.assertIn("/shrink", self.refuses({"nodes": {"n1": "exec sleep 99"}}, shrink=shrink))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
