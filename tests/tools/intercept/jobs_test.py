"""Setup jobs, drivers, final checks, readiness, preparation and Antithesis' test commands.

Usage: jobs_test.py ORRERY
"""

import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

IDLE = {"n1": "sleep 1000"}


class Jobs(ScenarioRuns):
    dismissed = ("evidence.checks", "unchecked.network")

    def test_a_job_may_end(self) -> None:
        self.passes({"nodes": IDLE, "drivers": {"tests": "sleep 1; echo all tests passed"}})
        self.assertEqual(len(self.times("all tests passed")), 1)

    def test_a_node_that_ends_is_told_about_jobs(self) -> None:
        self.assertIn('"drivers"', self.violates("programs.runs_on", {"nodes": {"n1": "true"}})["evidence"])

    def test_a_failed_job_is_reported_with_its_last_lines(self) -> None:
        for group in ("setup", "drivers", "final"):
            with self.subTest(group):
                violation = self.violates(
                    "programs.jobs_pass",
                    {"nodes": IDLE, group: {"j": "echo total is 310; exit 3"}},
                    check=["!defaults", "programs.runs_on"],
                )
                self.assertEqual(violation["evidence"], "j exited with status 3. Last output: total is 310")
                self.assertEqual(violation["last_lines"], {"j": ["total is 310"]})

    def test_phases_come_in_order(self) -> None:
        system = {
            "nodes": IDLE,
            "setup": {"a": "sleep 1; echo end", "b": "echo begin; sleep 1; echo x > shared"},
            "drivers": {"d": "echo begin; cat shared"},
            "final": {"f": "echo begin; cat shared"},
        }
        result = self.passes(system, faults=[{"at": "500ms", "pause": "n1", "for": "2s"}])
        for text, time in (("a | end", 2), ("b | begin", 2), ("d | x", 3), ("* pause n1", 3), ("f | x", 5)):
            self.assertAlmostEqual(self.times(text)[0], time, delta=0.1, msg=text)
        self.assertAlmostEqual(result["simulated_ns"] / 1e9, 5, delta=0.1)

    def test_faults_end_and_drivers_are_killed_at_the_duration(self) -> None:
        system = {
            "nodes": IDLE,
            "drivers": {"d": "while sleep 1; do echo tick; done"},
            "final": {"f": "sleep 5; echo end"},
        }
        self.assertIn("driver d did not end", str(self.result(system, 4)["doubts"]))
        self.passes(system, check=["programs", "!unchecked.driver"])
        self.passes({**system, "drivers_must_end": False}, faults=[{"at": "2s", "pause": "n1"}])
        self.assertAlmostEqual(self.times("f | end")[0], 16, delta=0.1)  # the setup took a second
        self.assertLess(max(self.times("tick")), 11.1)

    def test_a_slow_setup_does_not_use_up_the_time_for_faults(self) -> None:
        system = {"nodes": IDLE, "setup": {"s": "sleep 7"}, "final": {"f": "echo begin"}}
        self.passes(system, calm="6s", budget="none", faults=[{"every": "1500ms", "pause": "n1", "for": "100ms"}])
        self.assertEqual([round(each, 1) for each in self.times("* pause n1")], [9.5, 11])
        self.assertAlmostEqual(self.times("f | begin")[0], 18, delta=0.15)
        self.violates("programs.jobs_finish", {**system, "setup": {"s": "sleep 12"}})

    def test_a_final_check_that_does_not_finish_is_no_pass(self) -> None:
        system = {"nodes": IDLE, "final": {"audit": "echo waiting; sleep 100"}, "final_timeout": "7s"}
        violation = self.violates("programs.jobs_finish", system)
        self.assertIn("did not finish within 7s: audit is still running: it waits in clock_nanosleep, and none of its "
                      "requests is overdue. Last output: waiting", violation["evidence"])
        self.passes(system, check=["programs", "!programs.jobs_finish"])

    def test_a_final_check_that_cannot_start_is_no_pass(self) -> None:
        self.violates(
            "programs.jobs_finish",
            {"nodes": IDLE, "final": {"audit": "true"}, "setup": {"s": "sleep 1"}},
            faults=[{"at": "1s", "crash": "audit", "stays": True}],
            budget="none",
        )

    def test_a_setup_that_does_not_finish_is_no_pass(self) -> None:
        violation = self.violates("programs.jobs_finish", {"nodes": IDLE, "setup": {"schema": "sleep 100"}})
        self.assertIn("schema is still running", violation["evidence"])

    def test_groups_select_jobs_and_are_no_names_without_them(self) -> None:
        self.passes(
            {"nodes": IDLE, "drivers": {"d1..d2": "sleep 3"}}, faults=[{"at": "2s", "pause": "drivers", "for": "1s"}]
        )
        self.assertEqual(len(self.times("* pause d1 d2")), 1)
        self.passes({"nodes": {"setup, final": "sleep 100"}}, groups={"drivers": ["final"]})

    def test_a_driver_is_run_again_after_a_crash_unless_it_had_ended(self) -> None:
        self.passes(
            {"nodes": IDLE, "drivers": {"d": "echo begin; sleep 2"}},
            faults=[{"at": time, "crash": "d", "for": "100ms"} for time in ("2s", "7s")],
        )
        self.assertEqual(len(self.times("d | begin")), 2)

    def test_mistakes_are_refused(self) -> None:
        for system, message in (
            ({"ready": {"n2": "true"}}, 'found "n2"; did you mean "n1"'),
            ({"waits_for": {"n1": "n1"}}, "n1 would wait for itself"),
            ({"drivers": {"d": "true"}, "waits_for": {"n1": "d"}}, "starts in a later phase"),
            ({"drivers": {"d": "true"}, "ready": {"d": "true"}}, "d is a job"),
            ({"drivers": ["true"]}, "maps names to command lines"),
            ({"drivers": {"n1": "true"}}, "already in use"),
            ({"final": {"f": "true"}, "final_timeout": "0s"}, "above 0s"),
            ({"test_commands": {"n1": "missing"}}, "No such file"),
        ):
            with self.subTest(message):
                self.assertIn(message, self.refuses({"nodes": IDLE, **system}))
        self.assertIn('cannot have "stop"', self.refuses({"nodes": IDLE, "final": {"f": "true"}}, stop="healed"))


class Readiness(ScenarioRuns):
    dismissed = ("evidence.checks", "unchecked.network")
    SLOW = {
        "nodes": {"db": "rm -f up; sleep 2; touch up; sleep 1000", "app": "echo begin; sleep 1000"},
        "ready": {"db": "test -e up"},
        "waits_for": {"app": "db"},
    }

    def test_others_wait_for_the_check(self) -> None:
        self.passes(self.SLOW)
        self.assertAlmostEqual(self.times("app | begin")[0], 2.1, delta=0.15)

    def test_a_setup_job_can_run_between_two_nodes(self) -> None:
        self.passes({**self.SLOW, "setup": {"migrate": "sleep 1"}, "waits_for": {"app": "migrate"}})
        self.assertAlmostEqual(self.times("app | begin")[0], 3.1, delta=0.15)

    def test_final_checks_wait_for_a_node_that_has_restarted(self) -> None:
        self.passes({**self.SLOW, "final": {"f": "echo begin"}}, faults=[{"at": "5s", "crash": "db", "for": "1s"}])
        self.assertAlmostEqual(self.times("f | begin")[0], 8.1, delta=0.15)

    def test_a_node_that_is_never_ready_is_named(self) -> None:
        for check, reason in (
            ("echo starting up; false", "status 1: starting up"),
            ("sleep 100", "did not end within 5s"),
        ):
            violation = self.violates("programs.jobs_finish", {"nodes": IDLE, "ready": {"n1": check}})
            self.assertIn("n1 is not ready", violation["evidence"])
            self.assertIn(reason, violation["evidence"])


class Preparation(ScenarioRuns):
    SYSTEM = {
        "nodes": {"n1": "cat data/id data/link; date +%s%N -r data/id; echo changed > data/id; sleep 100"},
        "prepare": {"n1": "sleep 20; mkdir data; od -N8 -An /dev/urandom > data/id; ln -s id data/link"},
    }

    def test_every_run_starts_from_the_same_files(self) -> None:
        alone = self.passes(self.SYSTEM, seed=3)
        self.assertEqual(self.times("n1 |"), [0, 0, 0])
        self.assertEqual(self.passes(self.SYSTEM, seed=3)["digest"], alone["digest"])
        self.call("run", "s.json", "--verify-determinism", status=0)  # the second run finds the cache filled
        digests = {self.fuzz("1..6", "--jobs", jobs, status=4)[1]["results"][0]["digest"] for jobs in ("1", "2")}
        self.assertEqual(len(digests), 1)

    def test_a_later_command_prepares_again(self) -> None:
        for text in ("first", "second"):
            (self.directory / "source").write_text(text + "\n")
            self.passes({"nodes": {"n1": "cat built; sleep 100"}, "prepare": {"n1": "cp {cwd}/source built"}})
            self.assertEqual(len(self.times("n1 | " + text)), 1)

    def test_a_failure_is_bad_input(self) -> None:
        message = self.refuses({"nodes": IDLE, "prepare": {"n1": "echo no space; exit 4"}})
        self.assertIn("on n1 exited with status 4. Last output: no space", message)
        self.assertIn("no space", self.call("fuzz", "s.json", "--seeds", "1..4", status=2))
        self.assertIn("did not end", self.refuses({"nodes": IDLE, "prepare": {"n1": "sleep infinity"}}))


class TestCommands(ScenarioRuns):
    dismissed = ("evidence.checks",)
    SYSTEM = {"nodes": IDLE, "test_commands": {"n1": "v1"}}

    def add(self, template: str = "t", **commands: str) -> None:
        for name, script in commands.items():
            path = self.directory / "v1" / template / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(f"#!/bin/sh\necho begin {name}\n{script}\necho end {name}\n")
            path.chmod(0o755)

    @slow
    def test_each_prefix_runs_in_its_phase(self) -> None:
        self.add(
            first_a="sleep 1",
            parallel_driver_a="sleep 0.5",
            serial_driver_a="sleep 0.3",
            anytime_a="",
            finally_a="",
            helper_a="exit 1",
        )
        self.passes(self.SYSTEM, faults=[{"at": "0s", "clock_jump": "n1", "by": "1s"}])
        self.call("run", "s.json", "--verify-determinism", status=0)
        (first_end,) = self.times("end first_a")
        self.assertGreaterEqual(
            min(self.times("begin parallel") + self.times("begin anytime") + self.times("* clock")), first_end
        )
        parallel = list(zip(self.times("begin parallel"), self.times("end parallel"), strict=True))
        serial = list(zip(self.times("begin serial"), self.times("end serial"), strict=True))
        self.assertGreater(len(serial), 1)
        self.assertTrue(any(later[0] < earlier[1] for earlier, later in zip(parallel, parallel[1:], strict=False)))
        for begin, end in serial:
            self.assertFalse(
                [other for other in parallel + serial if begin < other[0] < end or other[0] < begin < other[1]]
            )
        self.assertGreaterEqual(self.times("begin finally")[0], max(end for _, end in parallel + serial))

    def test_eventually_kills_commands_and_finally_is_then_left_out(self) -> None:
        self.add(singleton_driver_a="sleep 100", eventually_a="", finally_a="")
        self.passes(self.SYSTEM, faults=[{"at": "3s", "crash": "n1", "for": "1s"}])
        self.assertEqual(
            [len(self.times("begin " + name)) for name in ("singleton", "eventually", "finally")], [1, 1, 0]
        )

    def test_a_failing_command_is_a_violation(self) -> None:
        self.add(parallel_driver_a="echo wrong total; exit 2")
        self.assertIn(
            "parallel_driver_a exited with status 2", self.violates("programs.jobs_pass", self.SYSTEM)["evidence"]
        )

    def test_a_run_uses_one_template(self) -> None:
        self.add("t1", singleton_driver_one="")
        self.add("t2", singleton_driver_two="")
        seen = set()
        for seed in range(1, 9):
            self.passes(self.SYSTEM, seed=seed)
            seen.add((len(self.times("begin singleton_driver_one")), len(self.times("begin singleton_driver_two"))))
        self.assertEqual(seen, {(1, 0), (0, 1)})

    def test_faults_can_wait_for_the_setup_message(self) -> None:
        message = """echo '{"antithesis_setup": {"status": "complete"}}' >> $ANTITHESIS_OUTPUT_DIR/sdk.jsonl"""
        self.passes(
            {"nodes": {"n1": f"sleep 4; {message}; sleep 100"}, "wait_for_setup": True},
            faults=[{"at": "1s", "pause": "n1", "for": "1s"}],
        )
        self.assertAlmostEqual(self.times("* pause")[0], 4, delta=0.1)
        self.assertIn(
            "setup is complete",
            self.violates("programs.jobs_finish", {"nodes": IDLE, "wait_for_setup": True})["evidence"],
        )


if __name__ == "__main__":
    sys.exit(run_and_summarise())
