#!/usr/bin/env python3
"""Which connections tcp_reset, tcp_truncate and tcp_drop_idle hit. linux/two_hosts_test.py compares what they then do.

Usage: tcp_faults_test.py ORRERY
"""

import pathlib
import re
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

REPLY = 100
SERVER = f"""
import socket, threading
def serve(peer):
    try:
        while peer.recv(1):
            peer.sendall(b"x" * {REPLY})
    except ConnectionResetError:
        print("server was reset")
listener = socket.create_server(("", 7000))
while True:
    threading.Thread(target=serve, args=listener.accept()[:1]).start()
"""
CLIENT = f"""
import socket, time
def connect(timeout=2):
    return socket.create_connection(("s", 7000), timeout)
def ask(server):
    size = 0
    try:
        server.send(b"?")
        while size < {REPLY} and (part := server.recv({REPLY})):
            size += len(part)
    except OSError as error:
        return f"{{type(error).__name__}}:{{size}}"
    return "ok" if size == {REPLY} else "EOF"
"""
THREE = "all = [connect() for _ in range(3)]\ntime.sleep(2)\nprint('saw', *map(ask, all), ask(connect()))"
RESET, TIMEOUT = "ConnectionResetError:0", "TimeoutError:0"


class TcpFaults(ScenarioRuns):
    dismissed = ("evidence.checks", "evidence.faults", "evidence.load", "unchecked.fault", "suspicion.failing_requests")

    def python(self, name: str, code: str) -> str:
        (self.directory / f"{name}.py").write_text(code)
        return f"exec /usr/bin/python3 -Su {{cwd}}/{name}.py"

    def system(self, **drivers: str) -> dict:
        return {"nodes": {"s": self.python("s", SERVER)}, "drivers_must_end": False,
                "drivers": {name: self.python(name, CLIENT + code) for name, code in drivers.items()}}

    def seen(self, system: dict, *faults: dict, **rest: object) -> list[list[str]]:
        self.passes(system, faults=faults, check=["!defaults", "programs.runs_on"], **rest)
        return [line.split() for line in re.findall(r"saw (.*)", (self.directory / "s.log").read_text())]

    def test_the_seed_chooses_one_connection_to_reset_at_both_ends(self):
        victims = set()
        for seed in range(1, 7):
            (results,) = self.seen(self.system(d=THREE), {"at": "1s", "tcp_reset": "s"}, seed=seed)
            self.assertCountEqual(results, [RESET, "ok", "ok", "ok"])
            self.assertAlmostEqual(*self.times("server was reset"), 1, delta=0.01)
            victims.add(results.index(RESET))
        self.assertGreater(len(victims), 1)

    def test_of_selects_the_peers(self):
        system = self.system(d=THREE, e="time.sleep(1)\n" + THREE)
        for fault in ({"tcp_reset": "s"}, {"tcp_truncate": "s"}, {"tcp_drop_idle": "s", "idle": "100ms"}):
            with self.subTest(fault):
                first, second = self.seen(system, {"at": "1500ms", "of": "e", **fault}, duration="20s")
                self.assertEqual(first, ["ok"] * 4)
                self.assertNotEqual(second, ["ok"] * 4)

    def test_a_reset_without_a_connection_does_nothing(self):
        self.assertEqual(self.seen(self.system(d="time.sleep(3)\n" + THREE), {"at": "1s", "tcp_reset": "s"},
                                   {"at": "1500ms", "crash": "s", "for": "1s"}, {"at": "2s", "tcp_reset": "s"}),
                         [["ok"] * 4])

    def test_one_reply_is_truncated_at_a_byte_that_the_seed_chooses(self):
        sizes = set()
        for seed in range(1, 9):  # in some of them the RST overtakes the data
            ((first, *others),) = self.seen(self.system(d=THREE), {"at": "1s", "tcp_truncate": "s"}, seed=seed)
            size = first.removeprefix("ConnectionResetError:")
            self.assertEqual(len(self.times(f"a connection with d: reset after {size} of {REPLY} bytes")), 1, first)
            self.assertEqual(others, ["ok"] * 3)
            self.assertLess(*self.times("server was reset"), self.times("saw")[0])
            sizes.add(first)
        self.assertGreater(len(sizes), 1)

    def test_a_truncation_that_has_ended_does_nothing(self):
        self.assertEqual(self.seen(self.system(d=THREE), {"at": "1s", "tcp_truncate": "s", "for": "500ms"}),
                         [["ok"] * 4])

    def test_only_connections_without_traffic_or_keepalive_are_dropped(self):
        system = self.system(d="""
idle, busy, probed = connect(), connect(), connect()
probed.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
probed.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, 1)
for _ in range(5):
    time.sleep(1)
    ask(busy)
print("saw", ask(busy), ask(probed), ask(connect()), ask(idle))
""")
        for node, lasting, result in [("s", "9s", TIMEOUT), ("d", "9s", TIMEOUT), ("s", "3s", TIMEOUT),
                                      ("s", "1s", "ok")]:
            with self.subTest(node=node, lasting=lasting):
                fault = {"at": "500ms", "tcp_drop_idle": node, "idle": "2s", "for": lasting}
                self.assertEqual(self.seen(system, fault), [["ok", "ok", "ok", result]])

    def test_a_crash_does_not_revive_a_dropped_connection(self):
        system = self.system(d="server = connect(5)\ntime.sleep(3.5)\nprint('saw', ask(server))")
        for lose in ("nothing", "unsynced"):
            with self.subTest(lose):
                self.assertEqual(self.seen(system, {"at": "500ms", "tcp_drop_idle": "s", "idle": "2s"},
                                           {"at": "3s", "crash": "s", "lose": lose, "for": "2s"}), [[TIMEOUT]])
                self.assertAlmostEqual(*self.times("a connection with d: dropped as idle"), 2.5, delta=0.01)

    @slow
    def test_a_hang_names_the_dropped_connection_and_is_minimized(self):
        system = self.system(d="server = connect(None)\nask(server)\ntime.sleep(3)\nask(server)")
        self.write({**system, "drivers_must_end": True}, duration="20s", check=["!defaults", "programs.jobs_finish"],
                   faults=[{"at": "0s..500ms", "tcp_drop_idle": "s", "idle": "2s", "for": "5s"},
                           {"at": "8s", "tcp_truncate": "s", "for": "1s"}])
        text, _ = self.fuzz("1..1", "--jobs", "1", status=1)
        self.assertIn("a request waits on a dropped connection", text)
        saved = next((self.directory / "out").glob("programs*.json"))
        self.assertNotIn('"tcp_truncate"', saved.read_text())
        self.call("run", str(saved), "--verify-determinism", "--diagram", "s.svg", status=1)
        for text in ("idle connections are dropped at s", "a connection with d: dropped as idle"):
            self.assertIn(text, (self.directory / "s.svg").read_text())

    def test_bad_faults_are_refused(self):
        for fault, message in [({"tcp_drop_idle": "s"}, 'needs "idle"'),
                               ({"tcp_drop_idle": "s", "idle": "0s"}, "a duration above 0"),
                               ({"tcp_reset": "s", "idle": "1s"}, "is not a parameter of tcp_reset")]:
            with self.subTest(fault):
                self.assertIn(message, self.refuses(self.system(), faults=[{"at": "1s", **fault}]))
        self.assertIn("only to unmodified binaries",
                      self.refuses({"kind": "raft", "nodes": 3}, faults=[{"tcp_reset": "n1"}], check=["raft"]))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
