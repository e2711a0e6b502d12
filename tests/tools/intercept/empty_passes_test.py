"""Runs that check nothing, or in which a program fails without exiting, are not reported as plain passes.

Usage: empty_passes_test.py ORRERY
"""

import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

PYTHON = "/usr/bin/python3"
# Answers with status 200 until the time in its argument, and then as the second argument says.
SERVER = """import socket, sys, time
began, held = time.monotonic(), []
with socket.create_server(("", 80)) as listener:
    while True:
        client, _ = listener.accept()
        client.recv(999)
        status = b"200" if time.monotonic() - began < float(sys.argv[1]) else sys.argv[2].encode()
        if status == b"hang":
            held.append(client)
        elif status == b"close":
            client.close()
        else:
            client.sendall(b"HTTP/1.1 %s X\\r\\nContent-Length: 0\\r\\nConnection: close\\r\\n\\r\\n" % status)
            client.close()"""
CLIENT = """import socket, sys, time
while True:
    try:
        with socket.create_connection(("web", int(sys.argv[1])), float(sys.argv[2])) as connection:
            connection.sendall(b"GET / HTTP/1.1\\r\\n\\r\\n")
            connection.recv(999)
    except OSError:
        pass
    time.sleep(0.2)"""
SESSION_CLIENT = """import socket, time
def log_in():
    time.sleep(0.2)
    with socket.create_connection(("web", 80)) as connection:
        connection.sendall(b"login")
        return b"200" in connection.recv(999)
began = time.monotonic()
while True:
    if log_in():
        print('{"process": "p", "type": "invoke", "op": "get", "key": "k"}')
        print('{"process": "p", "type": "%s"}' % ("info" if time.monotonic() < began + 3 else "ok"))"""


class PythonPrograms(ScenarioRuns):
    def setUp(self) -> None:
        super().setUp()
        needs.file(PYTHON)


class Answers(PythonPrograms):
    promoted = ("no_answers",)
    PAUSE = ({"at": "2s", "pause": "web", "for": "2s"},)

    @staticmethod
    def system(server: str, client: str = "80 1", group: str = "drivers") -> dict:
        system = {
            "nodes": {"web": f"exec {PYTHON} -S server.py {server}"},
            "files": {"server.py": SERVER, "client.py": CLIENT},
            "drivers_must_end": False,
        }
        system.setdefault(group, {})["user"] = f"exec {PYTHON} -S client.py {client}"
        return system

    def test_a_client_that_is_answered_passes(self) -> None:
        for group in ("nodes", "drivers"):
            claims = self.violates_nothing(self.system("0 404", group=group), faults=self.PAUSE)["claims"]
            self.assertEqual([each["status"] for each in claims if each["name"] == "programs.answers"], ["held"])

    def test_a_client_that_is_not_answered_after_the_faults(self) -> None:
        for group in ("nodes", "drivers"):
            for server, reason in (("3 500", "HTTP/1.1 500"), ("3 hang", "web")):
                with self.subTest(group=group, server=server):
                    violation = self.violates("programs.answers", self.system(server, group=group), faults=self.PAUSE)
                    self.assertIn(reason, violation["evidence"])

    def test_one_answer_does_not_excuse_the_failures_after_it(self) -> None:
        for faults in ((), self.PAUSE):
            violation = self.violates("programs.answers", self.system("5 500"), faults=faults, duration="12s")
            self.assertIn("not served again within 5s", violation["evidence"])
        patient = ["programs", {"claim": "programs.answers", "within": "9s"}]
        for rest in ({"check": patient}, {"faults": [{"at": "7s", "pause": "web", "for": "1s"}]}):
            self.assertIn("requests failed", str(self.violates_nothing(self.system("2 500"), **rest)["warnings"]))

    def test_a_client_whose_login_is_refused_after_the_faults(self) -> None:
        system = self.system("3 403", group="nodes")
        system["files"]["client.py"] = SESSION_CLIENT
        self.assertIn("keeps reconnecting", self.violates("programs.answers", system, faults=self.PAUSE)["evidence"])
        system["nodes"]["web"] = self.system("3 200")["nodes"]["web"]
        self.violates_nothing(system, faults=self.PAUSE)

    def test_only_a_driver_may_not_wait_for_ever(self) -> None:
        for server in ("0 hang", "3 hang"):
            violation = self.violates("programs.answers", self.system(server, "80 999"), faults=self.PAUSE)
            self.assertIn("waiting for web", violation["evidence"])
            self.violates_nothing(self.system(server, "80 999", "nodes"), faults=self.PAUSE)

    def test_a_client_that_is_never_answered_in_a_short_run(self) -> None:
        for group in ("nodes", "drivers"):
            for server, client, reason in (("0 500", "80 1", "HTTP/1.1 500"), ("0 200", "81 1", "refused")):
                violation = self.violates("programs.answers", self.system(server, client, group), duration="3s")
                self.assertIn(reason, violation["evidence"])

    def test_a_server_that_only_closes_connections(self) -> None:
        violation = self.violates("programs.answers", self.system("0 close"), duration="3s")
        self.assertIn("closed the connection without an answer", violation["evidence"])

    def test_a_client_that_waits_for_a_port_and_expects_no_answer(self) -> None:
        for server in ("0 close", "0 hang"):
            system = self.system(server)
            system["nodes"]["web"] = f"sleep 3; {system['nodes']['web']}"
            system["files"]["client.py"] = CLIENT.replace("connection.recv(999)", "pass")
            self.violates_nothing(system)

    def test_built_in_clients_that_get_only_errors(self) -> None:
        system = {
            "nodes": {"web": f"exec {PYTHON} -S server.py 0 500"},
            "files": {"server.py": SERVER},
            "client": "http",
            "port": 80,
            "requests": {"get": "GET /{key}"},
        }
        workload = [{"kind": "kv", "mix": {"get": 1}, "rate": "10/s", "from": "500ms"}]
        self.assertIn("500", self.violates("programs.answers", system, workload=workload, duration="3s")["evidence"])

    def test_silence_gets_a_warning(self) -> None:
        self.assertNotIn("warnings", self.passes(self.system("0 200", group="nodes"), duration="2s"))
        system = self.system("0 200", group="nodes")
        system["nodes"]["replica"] = "sleep 100"
        self.assertEqual(
            list(self.passes(system, duration="2s")["warnings"]), ["replica exchanged no data with any other node"]
        )
        self.write({"nodes": {"n1..n3": "sleep 100"}})
        self.assertRegex(self.call("run", "s.json", status=0), "WARNING +the nodes exchanged no data")
        self.assertIn("unchecked.network", self.call("run", "s.json", "--fault", '{"isolate": "n1"}', status=4))
        self.assertIn("in 2 of 2 seeds: the nodes exchanged no data", self.fuzz("1..2", status=4)[0])
        self.assertIn("exchanged no data", (self.directory / "out" / "junit.xml").read_text())


class Exceptions(PythonPrograms):
    promoted = ("crash_report", "exception")

    @staticmethod
    def system(source: str, command: str = f"{PYTHON} -S a.py", name: str = "a.py") -> dict:
        return {"nodes": {"n1": command + "; sleep 100"}, "files": {name: source}}

    def test_a_python_thread_that_dies(self) -> None:
        source = """import threading
def f():
    try: {}[1]
    except KeyError: raise OSError("disk")
threading.Thread(target=f).start()"""
        self.assertIn(
            'OSError: disk (File "/node/a.py", line 4, in f)',
            self.violates("programs.no_report", self.system(source))["evidence"],
        )
        self.violates(
            "programs.no_report",
            {"nodes": {"n1": "sleep 100"}, "files": {"a.py": source}, "final": {"f": f"{PYTHON} -S a.py"}},
        )

    def test_a_handler_counts_only_for_a_programming_error(self) -> None:
        source = """import socket, socketserver
class Handler(socketserver.BaseRequestHandler):
    def handle(self): raise %s
server = socketserver.TCPServer(("", 80), Handler)
client = socket.create_connection(("127.0.0.1", 80))
server.handle_request()"""
        self.violates("programs.no_report", self.system(source % "KeyError('id')"))
        self.violates_nothing(self.system(source % "ConnectionResetError()"))
        self.assertEqual(len(self.times("Traceback")), 1)

    def test_one_just_before_the_final_checks_end(self) -> None:
        system = self.system("import time; time.sleep(2); assert False")
        self.violates("programs.no_report", {**system, "final": {"f": "sleep 1.05"}})

    def test_a_logged_exception_does_not_count(self) -> None:
        self.violates_nothing(
            self.system("import traceback\ndef f():\n  try: {}[1]\n  except KeyError: traceback.print_exc()\nf()")
        )
        self.assertEqual(len(self.times("Traceback")), 1)

    def test_a_node_that_dies_of_one_is_reported_for_its_exit(self) -> None:
        self.violates("programs.runs_on", self.system("assert False", f"exec {PYTHON} -S a.py"))
        self.violates("programs.no_report", self.system("assert False"))

    def test_node_js(self) -> None:
        needs.program("node")
        for source in (
            "setTimeout(() => { throw new Error('job done twice') }, 5)",
            "Promise.reject(new Error('job done twice'))",
        ):
            violation = self.violates("programs.no_report", self.system(source, "node a.js", "a.js"))
            self.assertRegex(violation["evidence"], r"Error: job done twice \(.*a\.js:1")
        self.violates_nothing(self.system("console.error(new TypeError('fetch failed'))", "node a.js", "a.js"))

    @slow
    def test_the_jvm(self) -> None:
        needs.program("javac")
        (self.directory / "A.java").write_text(
            "class A { public static void main(String[] a) { new Exception().printStackTrace();"
            ' new Thread(() -> { throw new IllegalStateException("twice"); }).start(); } }'
        )
        subprocess.run(["javac", "A.java"], cwd=self.directory, check=True)
        violation = self.violates("programs.no_report", {"nodes": {"n1": "java -cp {cwd} A; sleep 100"}})
        self.assertRegex(violation["evidence"], r"IllegalStateException: twice \(A\.lambda.*A\.java:1")


class RolePatterns(ScenarioRuns):
    def test_the_term_is_the_group_of_that_name(self) -> None:
        def leading(second_term: int) -> dict:
            return {
                "nodes": {"n1": "echo 1 leads in 7; sleep 100", "n2": f"echo 2 leads in {second_term}; sleep 100"},
                "leader": r"(\d+) leads in (?<term>\d+)",
            }

        self.passes(leading(8))
        self.violates("programs.one_leader", leading(7))

    def test_a_leader_pattern_that_never_matches(self) -> None:
        system = {"nodes": {"n1": "echo n1 leads; sleep 100"}}
        self.passes({**system, "leader": "leads"})
        self.assertIn("no line matched", str(self.result({**system, "leader": "laeds"}, 4)["doubts"]))

    def test_leaders_without_a_term_are_undecided(self) -> None:
        system = {"nodes": {"n1, n2": "echo I lead; sleep 100"}, "leader": "I lead"}
        self.assertIn("captured no term", str(self.result(system, 4)["doubts"]))
        self.passes(system, check=["programs", "!programs.one_leader"])

    def test_patterns_that_hide_the_leader_or_its_term(self) -> None:
        for patterns, reason in (({"leader": "leader", "candidate": "candidate"}, "no node became the leader"),
                                 ({"leader": r"leader (?<term>\S+)"}, "not a number")):
            with self.subTest(patterns):
                result = self.result({"nodes": {"n1": "echo candidate is leader 1, now; sleep 100"}, **patterns}, 4)
                self.assertIn(reason, str(result["doubts"]))


class BadInput(ScenarioRuns):
    def test_settings_without_effect_are_named(self) -> None:
        system = {"nodes": {"n1": "sleep 100"}, "client": "redis"}
        workload = {"kind": "kv", "clients": 1, "think": "1s"}
        self.write(system, disk={"blocks": False}, workload=[workload])
        self.assertNotIn("no effect", self.call("validate", "s.json", status=0))
        self.write(system, disk={"blocks": True}, workload=[{**workload, "retry": {"attempts": 3}}])
        for key in ("blocks", "retry"):
            self.assertIn(f'"{key}" has no effect', self.call("validate", "s.json", status=0))

    def test_an_unknown_pattern_name(self) -> None:
        system = {"nodes": {"n1": "sleep 100"}, "facts": {"broken": "BROKEN"}, "leader": "leads"}
        for rest in (
            {"check": ["!defaults", {"id": "p", "never": "fact Logged[what=='borken']"}]},
            {"faults": [{"when": "fact Logged[what==borken]", "pause": "n1", "for": "1s"}]},
        ):
            self.assertIn('did you mean "broken"', self.refuses(system, **rest))
        result = self.result(
            system, 4,
            check=["!defaults", {"id": "p", "never": "fact Logged[what==broken] or fact Logged[what==leader]"}]
        )
        self.assertIn("no program printed anything", " ".join(result["warnings"]))

    def test_a_command_that_is_not_installed(self) -> None:
        idle = {"n1": "sleep 100"}
        for system in (
            {"nodes": {"n1": "no-such-server -p 1"}},
            {"nodes": {"n1": "sleep 1; exec env A=1 no-such-server"}},
            {"nodes": idle, "final": {"f": "exec no-such-server"}},
            {"nodes": idle, "ready": {"n1": "no-such-server"}},
        ):
            with self.subTest(system):
                self.assertRegex(self.refuses(system), "no-such-server.? is not installed")
        self.assertIn("not installed", self.call("fuzz", "s.json", "--seeds", "1..3", status=2))
        self.assertIn(
            "not installed", next(iter(self.passes({"nodes": {"n1": "no-such-server & sleep 100"}})["warnings"]))
        )
        self.violates("programs.runs_on", {"nodes": {"n1": "exit 127"}})


if __name__ == "__main__":
    sys.exit(run_and_summarise())
