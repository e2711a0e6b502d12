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
from unittest_summary import run_and_summarise, slow  # noqa: E402

NO_CRASH = "programs.no_report"
# A command that crashes, and a pattern for its evidence.
CRASHES = {
    "echo 'panic: index out of range' >&2; exit 2": "panic: index",
    "python3 -S -c 'int(\"x\")'": "ValueError",
    "python3 -S -c 'raise ExceptionGroup(\"tasks\", [OSError()])'": "ExceptionGroup",
    "node -e 'throw new RangeError(\"far\")'": "RangeError",
    "ruby --disable-gems -e 'raise \"no card\"'": "no card",
    "ruby --disable-gems -e raise": "unhandled exception",
    r"""printf '[app] Exception in thread "main" java.io.IOException\n[app] \tat A.b(A.java)\n'""": "IOException",
    "printf 'loading... '; echo 'panic: no room'; exit 2": "panic: no room",
    "python3 -S -c 'raise OSError(\"long\" + \"\\n.\" * 20)'": "OSError: long",
    "python3 -S -c 'int(\"x\")' 2>&1 | sed 's/^/[app] /'": "ValueError",
    "perl -e 'die \"no card\"'": "no card",
    "perl -e 'open(F, \"missing\") or die \"no file: $!\"'": "no file",
    "kill -ABRT $$": "killed by SIGABRT",
}
RICH_TRACEBACK = """╭─── Traceback (most recent call last) ───╮
│ /app/a.py:3 in <module>                 │
│                                         │
│ ❱ 3 int("x")                            │
╰─────────────────────────────────────────╯
ValueError: invalid literal
"""
WORKER = "sh -c 'sleep 2; kill -SEGV $$'; sleep 99"
STOP = {"budget": "none", "faults": [{"at": "2s", "terminate": "n1", "for": "1s"}]}


def once(command: str, delay: int = 2, **options: str) -> dict:
    line = f"[ -e started ] && exec sleep 99; : > started; sleep {delay}; {command}"
    return {"nodes": {"n1": line}, "restart": "always", **options}


def worker(code: str, interpreter: str = "python3 -S") -> dict:
    return {"nodes": {"n1": f"{interpreter} worker & exec sleep 99"}, "files": {"worker": code}}


def on_sigterm(code: str) -> dict:
    script = f"import os, signal, time\ndef stop(*_): {code}\nsignal.signal(15, stop)\ntime.sleep(99)"
    return {"nodes": {"n1": "exec python3 -S server.py"}, "files": {"server.py": script}}


class ProcessEnds(ScenarioRuns):
    promoted = ("crash_report", "exception")

    @slow
    def test_a_restart_hides_no_crash_unless_it_is_expected(self) -> None:
        needs.program("node")
        needs.program("ruby")
        for command, evidence in CRASHES.items():
            with self.subTest(command):
                self.assertIn(evidence, self.violates(NO_CRASH, once(command, expected_ends="other"))["evidence"])
                self.violates_nothing(once(command, expected_ends=evidence))
                self.violates("programs.runs_on", once(command, restart="no"))

    def test_excluding_exits_does_not_exclude_crashes(self) -> None:
        self.violates(NO_CRASH, once("kill -SEGV $$", restart="no"), check=["programs", "!programs.runs_on"])

    def test_a_plain_exit_is_a_warning_with_a_restart_policy_and_can_be_expected_without(self) -> None:
        self.assertIn("status 3 and was restarted", str(self.violates_nothing(once("exit 3"))["warnings"]))
        self.violates_nothing(once("exit 3", restart="no", expected_ends="status 3$"))
        self.violates("programs.runs_on", once("exit 4", restart="no", expected_ends="status 3$"))
        self.assertIn("expected_ends", self.refuses(once("exit 3", expected_ends="(")))

    def test_a_service_may_fail_to_connect_only_during_the_setup(self) -> None:
        connect = "python3 -S -c 'import socket; socket.create_connection((\"127.0.0.1\", 1))'"
        self.violates_nothing(once(connect, delay=0))
        self.violates(NO_CRASH, once(connect))
        self.violates(NO_CRASH, once(f"{connect}; python3 -S -c 'assert False'; sleep 99"))

    def test_a_logged_exception_is_no_crash_but_one_after_a_logged_error_is(self) -> None:
        script = "python3 -S -c 'import logging\ntry: int(\"x\")\nexcept ValueError: logging.%s'"
        self.violates_nothing(once(script % "exception(0); raise SystemExit(1)"))
        self.violates(NO_CRASH, once(script % "error(0); raise"))
        self.violates(NO_CRASH, once("python3 -S -c 'int(\"x\")' 2>&1 | cat"))

    def test_a_worker_must_not_crash_even_just_before_a_fault_or_the_end(self) -> None:
        system = {"nodes": {"n1": WORKER}}
        self.assertIn("sh was killed by SIGSEGV", self.violates(NO_CRASH, system)["evidence"])
        self.violates(NO_CRASH, system, duration="2050ms")
        self.violates(NO_CRASH, system, duration="3s", budget="none",
                      faults=[{"at": "2050ms", "crash": "n1", "for": "100ms"}])
        self.violates_nothing({**system, "expected_ends": "sh was killed"})
        for signal in ("KILL", "PIPE", "TERM"):
            self.violates_nothing({"nodes": {"n1": WORKER.replace("SEGV", signal)}})

    def test_exceptions_of_workers_probes_and_handlers(self) -> None:
        def running(code: str) -> dict:
            return {"nodes": {"n1": "python3 -S a.py; sleep 99"}, "files": {"a.py": code}}

        self.violates(NO_CRASH, running("int('x')"))
        self.violates(NO_CRASH, running("print('the request timed out')\nint('x')"))
        self.violates(NO_CRASH, running("print('http: panic serving 10.0.0.2:4711: assignment to entry in nil map')"))
        self.violates_nothing(running("import logging\ntry: {}[1]\nexcept KeyError: logging.exception('skipped')\n"
                                      "logging.os.system('false')"))
        for code in ("import socket; socket.create_connection(('127.0.0.1', 1))",
                     "import threading, traceback\nthreading.Timer(99, print).start()\n"
                     "try: int('x')\nexcept ValueError: traceback.print_exc()"):
            self.assertIn("reached the top of a script", str(self.violates_nothing(running(code))["warnings"]))

    def test_a_programming_error_counts_if_it_escapes_from_the_user_s_code(self) -> None:
        serve = ("import io, sys, wsgiref.handlers\ndef app(*_): %s\n"
                 "wsgiref.handlers.SimpleHandler(None, io.BytesIO(), sys.stderr, {'SERVER_PROTOCOL': ''}).run(app)")
        group = ("import asyncio\nasync def check(): %s\nasync def work():\n"
                 "  async with asyncio.TaskGroup() as group: group.create_task(check())\n"
                 "async def main(): asyncio.create_task(work()); await asyncio.sleep(1)\nasyncio.run(main())")
        for code in (serve, group):
            self.assertIn("KeyError", self.violates(NO_CRASH, worker(code % "{}[1]"))["evidence"])
            self.violates_nothing(worker(code % "raise TimeoutError"))
        self.assertIn("SyntaxError", self.violates(NO_CRASH, worker("def work()"))["evidence"])

    def test_a_failed_assertion_counts_however_it_is_logged(self) -> None:
        needs.program("node")
        self.violates(NO_CRASH, worker("import json, traceback\ntry: assert False\n"
                                       "except Exception: print(json.dumps({'exc_info': traceback.format_exc()}))"))
        for logged in ("e", "'audit failed:', e", "{e}", "JSON.stringify({err: {stack: e.stack}})"):
            code = "try { %s } catch (e) { console.error(" + logged + ") }"
            self.violates(NO_CRASH, worker(code % "require('assert').strictEqual(290, 300)", "node"))
        self.violates_nothing(worker(code % "throw new Error('refused')", "node"))
        self.assertIn(
            "a failed assertion", str(self.violates_nothing(worker("console.assert(false)", "node"))["warnings"]))

    def test_a_handled_programming_error_is_a_warning_in_any_log_format(self) -> None:
        code = "import logging\nlogging.basicConfig(format='%(message)s')\ntry: {}[1]\nexcept KeyError as e: logging."
        for call in ("exception('skipped')", "error(repr(e))"):
            self.assertIn("mentions KeyError", str(self.violates_nothing(worker(code + call))["warnings"]))

    def test_a_script_may_handle_its_errors(self) -> None:
        code = "import os, traceback\ndef main(): {}[1]\ntry: %s\nexcept KeyError: traceback.print_exc()"
        self.assertIn("KeyError", str(self.violates_nothing(worker(code % "[os.environ[x] for x in 'X']"))["warnings"]))
        self.assertIn("KeyError", str(self.violates_nothing(worker(code % "main()"))["warnings"]))
        for ending in ("|| true", "2>&1 | cat"):
            self.violates(NO_CRASH, {"nodes": {"n1": "sleep 99"}, "drivers": {"d": f"python3 -S -c '[][1]' {ending}"}})

    def test_a_handler_of_last_resort_hides_nothing(self) -> None:
        java = "print('ERROR %s\\njava.lang.NullPointerException\\n\\tat Shop.run(Shop.java:3)')"
        self.violates(NO_CRASH, worker(java % "Uncaught exception in thread worker-1"))
        self.violates_nothing(worker(java % "skipping a record"))
        hook = "import logging, sys\nsys.excepthook = lambda *e: logging.critical('fatal', exc_info=e)\nint('x')"
        self.assertIn("after logging ValueError", str(self.violates_nothing(worker(hook))["warnings"]))
        task = ("import asyncio\nasync def work(): raise RuntimeError\n"
                "async def main(): asyncio.create_task(work()); await asyncio.sleep(1)\nasyncio.run(main())")
        self.assertIn("uncaught exception", str(self.violates_nothing(worker(task))["warnings"]))

    def test_only_multiprocessing_reports_the_death_of_a_process(self) -> None:
        code = "import multiprocessing, traceback\ndef work():\n  try: int('x')\n  except ValueError: "
        self.violates_nothing(
            worker(code + "print('Process order 1 failed:', flush=True); traceback.print_exc()\nwork()"))
        self.violates(NO_CRASH, worker(code + "raise OSError\nmultiprocessing.Process(target=work).start()"))

    def test_a_filter_hides_no_crash_of_node(self) -> None:
        needs.program("node")
        for command in ("grep .", "sed 's/^/[app] /'"):
            self.violates(NO_CRASH, once(f"node -e 'throw new Error()' 2>&1 | {command}"))

    def test_an_application_may_handle_an_error_that_its_framework_has_caught(self) -> None:
        code = ("import logging, sys, unittest\nresult = unittest.TestResult()\n"
                "result.addError = lambda _, error: logging.%s('no such item', exc_info=error)\n"
                "unittest.FunctionTestCase(lambda: {}[1]).run(result)")
        self.violates_nothing(worker(code % "warning"))
        self.violates(NO_CRASH, worker(code % "error"))

    def test_ordinary_log_lines_that_resemble_a_crash(self) -> None:
        self.violates_nothing(worker("print('starting\\nNode.js v20.1.0')"))
        self.violates_nothing(worker("import logging\ndef handle():\n  try: {}[1]\n"
                                     "  except KeyError: logging.exception('Error handling request')\nhandle()"))

    def test_the_main_thread_must_not_die_while_others_live(self) -> None:
        needs.that(sys.version_info < (3, 13), "a Python that prints tracebacks in C")
        code = "import threading; threading.Timer(99, print).start(); raise ValueError(1)"
        for script in ("a.py", f"-c '{code}'"):
            self.violates(NO_CRASH, {"nodes": {"n1": f"exec python3 -S {script}"}, "files": {"a.py": code}})

    def test_a_probe_with_a_thread_is_no_dead_server(self) -> None:
        code = "import socket, threading; threading.Timer(9, print).start(); socket.create_connection(('n1', 1))"
        self.violates_nothing({"nodes": {"n1": "timeout 2 python3 -S a.py; sleep 99"}, "files": {"a.py": code}})

    def test_only_perl_dies_at_a_line(self) -> None:
        self.violates_nothing(once("python3 -S -c 'print(\"Truncated at line 12.\"); raise SystemExit(2)'"))

    def test_a_decorated_traceback_counts_only_if_something_has_died(self) -> None:
        script = "python3 -S -c 'print(open(\"text\").read()); raise SystemExit(%d)'"
        self.violates(NO_CRASH, {**once(script % 1), "files": {"text": RICH_TRACEBACK}})
        self.violates_nothing({**once(script % 0), "files": {"text": RICH_TRACEBACK}})
        prefixed = "python3 -S -c 'import logging, threading\n%s' 2>&1 | sed 's/^/app: /'"
        self.violates(NO_CRASH, once(prefixed % "threading.Thread(target=int, args=\"x\").start()"))
        self.violates_nothing(
            once(prefixed % "try: [][1]\nexcept IndexError: logging.exception(0); raise SystemExit(1)"))

    def test_a_warning_of_perl_is_no_crash(self) -> None:
        for rest in ("exit 1", "sleep 1; exit 2"):
            self.violates_nothing(once(f"perl -e 'warn \"no card\"; {rest}'"))

    def test_a_panic_has_a_stack_or_ends_its_process(self) -> None:
        self.violates_nothing(once("echo 'panic: false'; echo 'fatal error: none'; /bin/false; sleep 1; exit 2"))
        self.violates(NO_CRASH, once("printf 'panic: false\\n\\ngoroutine 1 [running]:\\n'; sleep 99"))

    def test_a_probe_may_assert_if_the_command_waits_for_it_or_it_is_expected(self) -> None:
        def running(command: str, **options: object) -> dict:
            return {"nodes": {"n1": command}, "files": {"a.py": "import os; assert os.path.exists('up')"}, **options}

        self.violates_nothing(running("until python3 -S a.py; do sleep 1; touch up; done; sleep 99"))
        self.violates_nothing(running("sleep 1; touch up; sleep 99", ready={"n1": "python3 -S a.py"}))
        self.violates_nothing(running("while sleep 4; do python3 -S a.py; done", expected_ends="a[.]py"))
        self.violates(NO_CRASH, running("until python3 -S a.py; do sleep 1; done"))
        self.violates(NO_CRASH, running("until python3 -S a.py; do sleep 1; done 2>&1"))
        self.violates(NO_CRASH, running("until true wait_for_a.py; do sleep 1; done; python3 -S a.py; sleep 99"))
        self.violates(NO_CRASH, running("until true; do sleep 1; done; python3 -S a.py; sleep 99"))

    def test_a_job_that_succeeds_may_still_have_crashed(self) -> None:
        self.violates(NO_CRASH, {"nodes": {"n1": "sleep 99"}, "final": {"audit": "echo 'a.c:1:2: runtime error: x'"}})

    def test_a_graceful_stop_must_not_crash(self) -> None:
        self.violates(NO_CRASH, on_sigterm("os.abort()"), **STOP)
        self.violates(NO_CRASH, on_sigterm("raise OSError"), **STOP)
        self.assertIn(
            "status 3 after its stop", str(self.violates_nothing(on_sigterm("os._exit(3)"), **STOP)["warnings"]))
        self.assertFalse(self.violates_nothing({**on_sigterm("pass"), "stop_signal": "SIGINT"}, **STOP).get("warnings"))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
