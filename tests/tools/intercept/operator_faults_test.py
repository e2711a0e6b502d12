"""The faults `exec` and `dns_*`, restarts that change a node, and liveness without a budget.

Usage: operator_faults_test.py ORRERY
"""

import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from image_runs import ImageRuns  # noqa: E402
from test_images import directory, script  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

IDLE = {"nodes": {"n1": "echo mine > file; exec sleep 1000"}}
SHOW = {"nodes": {"n1": "exec sh show first"}, "files": {"show": 'echo "$@"; exec sleep 1000'}}
RESTARTS = [{"terminate": "n1"}, {"crash": "n1"}, {"crash": "n1", "lose": "nothing"}]
WEB = "exec busybox httpd -f -p {ip}:80"
CLIENT = """
import socket, time
def attempt(action, *arguments):
    began = time.monotonic()
    try:
        result = action(*arguments)
    except OSError as error:
        result = {socket.EAI_AGAIN: "again", socket.EAI_NONAME: "unknown"}.get(error.errno, type(error).__name__)
    print(result, round(time.monotonic() - began))
def look_up(name):
    attempt(lambda: socket.getaddrinfo(name, 80)[0][4][0])
def connect(host):
    return socket.create_connection((host, 80), 1)
time.sleep(1)
"""


def with_client(steps: str) -> dict:
    needs.program("busybox")
    return {"nodes": {"n1, n2": WEB}, "drivers": {"d": f"{sys.executable} -S client.py"},
            "files": {"client.py": CLIENT + steps}}


class Exec(ImageRuns):
    dismissed = ("evidence.checks",)

    def test_a_command_runs_in_its_node(self) -> None:
        fault = {"every": "4s", "times": 2, "exec": "n1", "command": "echo {node} $(cat file)"}
        result = self.passes(IDLE, faults=[fault])
        self.assertEqual([round(time) for time in self.times("| n1 mine")], [4, 8])
        self.assertFalse(result.get("warnings"))

    def test_a_command_without_a_time_runs_at_the_start(self) -> None:
        self.passes(IDLE, faults=[{"exec": "n1", "command": "echo runs"}])
        self.assertEqual(self.printed(), ["runs"])

    def test_a_failure_is_a_doubt_and_a_fact(self) -> None:
        faults = [{"id": "admin", "at": "1s", "exec": "n1", "command": "exit 3"}]
        self.assertIn("fault admin exited with status 3 on n1", str(self.result(IDLE, 4, faults=faults)["doubts"]))
        self.violates("ok", IDLE, faults=faults, check=["!defaults", {"id": "ok", "never": "fact Executed[status!=0]"}])

    def test_a_command_on_a_node_that_is_down_is_a_doubt(self) -> None:
        for restart in RESTARTS:
            with self.subTest(restart):
                faults = [{"at": "1s", "for": "2s", **restart}, {"at": "2s", "exec": "n1", "command": "echo runs"}]
                self.assertIn("did not finish", str(self.result(IDLE, 4, faults=faults)["doubts"]))
                self.assertEqual(self.printed(), [])


class Restarts(ImageRuns):
    dismissed = ("evidence.checks", "unchecked.network")

    def test_faults_of_a_stopped_program_are_skipped(self) -> None:
        others = [{"exec": "n1", "command": "true"}, {"tcp_reset": "n1"}, {"pause": "n1", "for": "100ms"},
                  {"dns_fail": "n1", "for": "100ms"}, {"disk_error": "n1", "for": "100ms"}]
        for restart in RESTARTS:
            with self.subTest(restart):
                faults = [{"at": "1s", "for": "2s", **restart}]
                faults += [{"every": "2s", "times": 2, **each} for each in others]
                result = self.result(IDLE, 4, faults=faults, budget="none")
                self.assertEqual([(each["fired"], each["skipped"]) for each in result["faults"]],
                                 [(1, 0), (1, 1), (0, 2), (1, 1), (0, 2), (0, 2)])  # it has no sockets or files

    def test_a_new_command_stays(self) -> None:
        for restart in RESTARTS:
            with self.subTest(restart):
                changes = [{"new_command": "{command} {node}"}, {}, {"new_command": "{command} third"}]
                self.passes(SHOW, faults=[{"at": f"{at}s", "for": "500ms", **restart, **change}
                                          for at, change in enumerate(changes, 1)])
                self.assertEqual(self.printed(), ["first", "first n1", "first n1", "first third"])

    def test_processes_and_threads_report_when_they_started(self) -> None:
        """Patroni compares this time with the one in a PID file, to recognize a PID that has been reused."""
        program = """if True:
            import threading, time
            def show(task):
                ticks = int(open(f"/proc/{task}/stat").read().split()[21])
                print(round(float(open("/proc/uptime").read().split()[0]) - ticks / 100), flush=True)
            time.sleep(1)
            show("self")
            threading.Thread(target=lambda: show(threading.get_native_id())).start()
            time.sleep(1000)"""
        system = {"nodes": {"n1": f"exec {sys.executable} -S ages.py"}, "files": {"ages.py": program}}
        for restart in RESTARTS:
            with self.subTest(restart):
                self.passes(system, faults=[{"at": "3s", "for": "2s", **restart}])
                self.assertEqual(self.printed(), ["1", "0", "1", "0"])

    def test_a_new_image_keeps_only_the_volumes(self) -> None:
        body = 'echo $V "$@" $(stat -c %n:%u /data/* /left 2>&-); touch /data/a /left; chown 7 /data/a; sync; sleep 99'
        old, new = (self.image([script(f"/{name}", body), directory("/data")], name=f"{name}.tar", Env=[f"V={name}"],
                               Cmd=[f"/{name}"], Volumes={"/data": {}}) for name in ("old", "new"))
        for restart in RESTARTS:
            with self.subTest(restart):
                changes = [{"new_image": new}, {"new_command": "{command} flag"}]
                faults = [{"at": f"{at}s", "for": "500ms", **restart, **change} for at, change in enumerate(changes, 2)]
                self.passes_for_all_users({"images": {"n1": old}, "init": True}, faults=faults)
                self.assertEqual(self.printed(), ["old", "new /data/a:7", "new flag /data/a:7 /left:0"])

    def test_a_rolling_restart_waits_until_each_node_is_ready(self) -> None:
        system = {"nodes": {"n1..n3": "echo starts; exec sleep 1000"}, "ready": {"n1..n3": "sleep 2"}}
        for verb in ("terminate", "crash"):
            with self.subTest(verb):
                self.passes(system, duration="15s",
                            faults=[{"at": "3s", verb: "servers", "rolling": True, "for": "1s"}])
                self.assertEqual([round(time) for time in self.times("| starts")], [0, 0, 0, 4, 7, 10])

    @slow
    def test_a_server_can_count_against_the_budget_until_it_is_ready_again(self) -> None:
        system = {"nodes": {"n1..n3": "exec sleep 1000"}, "ready": {"n1..n3": "sleep 2"}}
        second = {"every": "1s", "from": "4200ms", "crash": "n2", "for": "100ms"}
        for verb in ("crash", "terminate", "pause", "isolate"):
            for option, expected in ((False, 5), (True, 6)):
                with self.subTest(verb=verb, option=option):
                    self.passes({**system, "faulty_until_ready": option}, duration="15s", calm="5s",
                                faults=[{"at": "3s", verb: "n1", "for": "1s"}, second],
                                check=["!unchecked.fault"] if verb == "isolate" else [])  # nobody sends anything
                    self.assertEqual(int(self.times("* crash n2")[0]), expected)

    def test_the_former_address_is_dead(self) -> None:
        steps = ("old = connect('n1'); time.sleep(3); old.send(b'x'); attempt(old.recv, 1)\n"
                 "attempt(connect, '10.0.0.1')\n"
                 "print(connect('n1').getpeername()[0], socket.gethostbyaddr('10.1.0.1')[0])")
        system = {**with_client(steps), "ready": {"n1": "busybox ip address | grep {ip}/"}, "final": {"f": "true"}}
        self.passes(system, faults=[{"at": "2s", "crash": "n1", "new_address": True, "for": "1s"}],
                    check=["programs", "!programs.answers", "!evidence.load"])
        self.assertEqual(self.printed("d"), ["TimeoutError 1", "TimeoutError 1", "10.1.0.1 n1"])

    def test_liveness_is_checked_without_a_budget_once_all_faults_have_healed(self) -> None:
        self.promoted = ("port_closed",)
        needs.program("busybox")
        system, crash = {"nodes": {"n1, n2": WEB}}, {"at": "1s", "crash": "servers", "for": "1s"}
        broken = {**crash, "new_command": "sleep 1000"}
        self.passes(system, duration="15s", budget="none", faults=[crash])
        self.violates("programs.comes_back", system, duration="15s", budget="none", faults=[broken])
        for other in [{"cut": "n1->n2", "stays": True}, {"at": "1s", "disk_wipe": "n1"}]:
            self.passes(system, duration="15s", budget="none", faults=[broken, other],
                        check=["programs", "!unchecked.fault"])


class Dns(ImageRuns):
    dismissed = ("evidence.checks", "unchecked.network")

    @slow
    def test_faults_affect_the_given_names_while_they_last(self) -> None:
        system = with_client("look_up('n2'); look_up('n1'); time.sleep(20); look_up('n1')")
        move = {"at": "200ms", "terminate": "servers", "new_address": True, "for": "100ms"}
        for fault, line in [({"dns_slow": "d", "by": "2s"}, "10.1.0.1 2"), ({"dns_fail": "d"}, "again 0"),
                            ({"dns_fail": "d", "error": "nxdomain"}, "unknown 0"), ({"dns_stale": "d"}, "10.0.0.1 0"),
                            ({"dns_fail": "d", "error": "timeout"}, "again 10"), ({"dns_fail": "n2"}, "10.1.0.1 0")]:
            with self.subTest(fault):
                self.passes(system, duration="40s", faults=[{"of": "n1", "for": "15s", **fault}, move],
                            check=["programs", "!unchecked.fault"])
                self.assertEqual(self.printed("d"), ["10.1.0.2 0", line, "10.1.0.1 0"])


class Scenarios(ImageRuns):
    @slow
    def test_a_failure_is_minimized_and_replays(self) -> None:
        ask = "getent hosts n1 || ! getent hosts n2 | grep 10.1.0.2"
        faults = [{"at": "1s..2s", "terminate": ["n1", "n2"], "rolling": True, "new_address": True, "for": "100ms"},
                  {"at": "4s..5s", "dns_fail": "n3", "of": "n1", "for": "3s"},
                  {"every": "2s", "dns_slow": "n1", "by": "1s", "for": "1s"},
                  {"at": "6s", "exec": "n3", "command": ask}]
        self.write({"nodes": {"n1..n3": "exec sleep 1000"}}, faults=faults,
                   check=["!defaults", {"id": "resolves", "never": "fact Executed[status!=0]"}])
        self.fuzz("1..1", "--jobs", "1", status=1)
        saved = next((self.directory / "out").glob("resolves*.json"))
        self.assertNotIn('"dns_slow"', saved.read_text())
        self.call("run", str(saved), "--verify-determinism", "--diagram", "s.svg", status=1)
        self.assertIn("DNS lookups fail on n3", (self.directory / "s.svg").read_text())

    def test_faults_that_cannot_work_are_refused(self) -> None:
        boxed = {"images": {"n1": self.image(Cmd=["sleep", "1000"])}}
        for system, fault, message in [(IDLE, {"crash": "n1", "new_image": "image.tar"}, "and n1 is not"),
                                       (IDLE, {"crash": "1 of servers", "new_image": "image.tar"}, "there are none"),
                                       (boxed, {"crash": "n1", "new_image": "./missing.tar"}, "missing.tar"),
                                       (boxed, {"crash": "n1", "new_command": "a 'b"}, "new_command"),
                                       (IDLE, {"exec": "n1", "command": "no-such-program"}, "is not installed"),
                                       (IDLE, {"crash": "n1", "rolling": True}, 'needs "for"')]:
            with self.subTest(fault):
                self.assertIn(message, self.refuses(system, faults=[{"at": "1s", **fault}]))

    def test_built_in_systems_refuse_them(self) -> None:
        changes = [{"new_command": "x"}, {"new_image": "x"}, {"new_address": True}, {"rolling": True}]
        for fault in [{"exec": "n1", "command": "true"}, {"dns_slow": "n1", "by": "1s"}, {"dns_fail": "n1"},
                      {"dns_stale": "n1"}, *({"crash": "n1", **change} for change in changes)]:
            with self.subTest(fault):
                printed = self.refuses({"kind": "raft", "nodes": 3}, faults=[fault], check=["raft"])
                self.assertIn("only to unmodified binaries", printed)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
