"""Which ends of processes are violations: with restart policies, in workers, and during a graceful stop.

Usage: process_ends_test.py ORRERY
"""

import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

NO_CRASH = "programs.no_report"
# A command that crashes, and a pattern for its evidence.
CRASHES = {
    "echo 'panic: index out of range' >&2; exit 2": "panic: index",
    "python3 -S -c 'int(\"x\")'": "ValueError",
    "python3 -S -c 'raise ExceptionGroup(\"tasks\", [OSError()])'": "ExceptionGroup",
    "node -e 'throw new RangeError(\"far\")'": "RangeError",
    "ruby --disable-gems -e 'raise \"no card\"'": "no card",
    "printf 'loading... '; echo 'panic: no room'; exit 2": "panic: no room",
    "python3 -S -c 'raise OSError(\"long\" + \"\\n.\" * 20)'": "OSError: long",
    "kill -ABRT $$": "killed by SIGABRT",
}
WORKER = "sh -c 'sleep 2; kill -SEGV $$'; sleep 99"
STOP = {"budget": "none", "faults": [{"at": "2s", "terminate": "n1", "for": "1s"}]}


def once(command: str, delay: int = 2, **options: str) -> dict:
    line = f"[ -e started ] && exec sleep 99; : > started; sleep {delay}; {command}"
    return {"nodes": {"n1": line}, "restart": "always", **options}


def on_sigterm(code: str) -> dict:
    script = f"import os, signal, time\ndef stop(*_): {code}\nsignal.signal(15, stop)\ntime.sleep(99)"
    return {"nodes": {"n1": "exec python3 -S server.py"}, "files": {"server.py": script}}


class ProcessEnds(ScenarioRuns):
    def test_a_restart_hides_no_crash_unless_it_is_expected(self) -> None:
        needs.program("node")
        needs.program("ruby")
        for command, evidence in CRASHES.items():
            with self.subTest(command):
                self.assertIn(evidence, self.violates(NO_CRASH, once(command, expected_ends="other"))["evidence"])
                self.passes(once(command, expected_ends=evidence))
                self.violates("programs.runs_on", once(command, restart="no"))

    def test_excluding_exits_does_not_exclude_crashes(self) -> None:
        self.violates(NO_CRASH, once("kill -SEGV $$", restart="no"), check=["programs", "!programs.runs_on"])

    def test_a_plain_exit_is_a_warning_with_a_restart_policy_and_can_be_expected_without(self) -> None:
        self.assertIn("status 3 and was restarted", str(self.passes(once("exit 3"))["warnings"]))
        self.passes(once("exit 3", restart="no", expected_ends="status 3$"))
        self.violates("programs.runs_on", once("exit 4", restart="no", expected_ends="status 3$"))
        self.assertIn("expected_ends", self.refuses(once("exit 3", expected_ends="(")))

    def test_a_service_may_fail_to_connect_only_during_the_setup(self) -> None:
        connect = "python3 -S -c 'import socket; socket.create_connection((\"127.0.0.1\", 1))'"
        self.passes(once(connect, delay=0))
        self.violates(NO_CRASH, once(connect))
        self.violates(NO_CRASH, once(f"{connect}; python3 -S -c 'assert False'; sleep 99"))

    def test_a_logged_exception_is_no_crash_but_one_after_a_logged_error_is(self) -> None:
        script = "python3 -S -c 'import logging\ntry: int(\"x\")\nexcept ValueError: logging.%s'"
        self.passes(once(script % "exception(0); raise SystemExit(1)"))
        self.violates(NO_CRASH, once(script % "error(0); raise"))
        self.violates(NO_CRASH, once("python3 -S -c 'int(\"x\")' 2>&1 | cat"))

    def test_a_worker_must_not_crash_even_just_before_a_fault_or_the_end(self) -> None:
        system = {"nodes": {"n1": WORKER}}
        self.assertIn("sh was killed by SIGSEGV", self.violates(NO_CRASH, system)["evidence"])
        self.violates(NO_CRASH, system, duration="2050ms")
        self.violates(NO_CRASH, system, duration="3s", budget="none",
                      faults=[{"at": "2050ms", "crash": "n1", "for": "100ms"}])
        self.passes({**system, "expected_ends": "sh was killed"})
        for signal in ("KILL", "PIPE", "TERM"):
            self.passes({"nodes": {"n1": WORKER.replace("SEGV", signal)}})

    def test_exceptions_of_workers_probes_and_handlers(self) -> None:
        def running(code: str) -> dict:
            return {"nodes": {"n1": "python3 -S a.py; sleep 99"}, "files": {"a.py": code}}

        self.violates(NO_CRASH, running("int('x')"))
        self.violates(NO_CRASH, running("print('the request timed out')\nint('x')"))
        self.violates(NO_CRASH, running("print('http: panic serving 10.0.0.2:4711: runtime error: nil map')"))
        self.passes(running("import logging\ntry: {}[1]\nexcept KeyError: logging.exception('skipped')\n"
                            "logging.os.system('false')"))
        for code in ("import socket; socket.create_connection(('127.0.0.1', 1))",
                     "import threading; threading.Timer(99, print).start(); int('x')"):
            self.assertIn("reached the top of a script", str(self.passes(running(code))["warnings"]))

    def test_a_job_that_succeeds_may_still_have_crashed(self) -> None:
        self.violates(NO_CRASH, {"nodes": {"n1": "sleep 99"}, "final": {"audit": "echo 'a.c:1:2: runtime error: x'"}})

    def test_a_graceful_stop_must_not_crash(self) -> None:
        self.violates(NO_CRASH, on_sigterm("os.abort()"), **STOP)
        self.violates(NO_CRASH, on_sigterm("raise OSError"), **STOP)
        self.assertIn("status 3 after its stop", str(self.passes(on_sigterm("os._exit(3)"), **STOP)["warnings"]))
        self.assertFalse(self.passes({**on_sigterm("pass"), "stop_signal": "SIGINT"}, **STOP).get("warnings"))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
