#!/usr/bin/env python3
"""What the seed chooses in a node's network stack, and how hangs are told apart.

Usage: network_choices_test.py ORRERY
"""

import pathlib
import re
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

MSS = 1448
# Answers a line of sizes with one write of each size.
SERVER = """
import socket, threading
def serve(peer):
    for line in peer.makefile():
        for size in line.split():
            peer.sendall(b"x" * int(size))
listener = socket.create_server(("", 7000))
while True:
    threading.Thread(target=serve, args=listener.accept()[:1]).start()
"""
CONNECT = "import socket, threading, time\nserver = socket.create_connection(('s', 7000))\n"
READER = CONNECT + """
for sizes in [(1448,), (10, 20), (6000,)] * 12:
    server.send(" ".join(map(str, sizes)).encode() + b"\\n")
    first = len(server.recv(9999))
    print("read", first, "of", sum(sizes))
    if first < sum(sizes):
        server.recv(sum(sizes) - first, socket.MSG_WAITALL)
"""
GIVES_UP = CONNECT + """
server.send(b"\\n")
time.sleep(1)
other = socket.create_connection(("s", 7000))
other.send(b"1\\n")
other.recv(1)
threading.Event().wait()
"""
ONE_AT_A_TIME = """
import contextlib, socket
listener = socket.create_server(("", 7000))
while True:
    with listener.accept()[0] as peer, contextlib.suppress(OSError):
        peer.send(peer.recv(1))
"""
RETRIES = """
import contextlib, socket, time
time.sleep(1)
while True:
    with contextlib.suppress(OSError), socket.create_connection(("s", 7000), 0.5) as server:
        server.send(b"x")
        if server.recv(1):
            break
"""
# After a restart it closes its connections, or leaves them unanswered.
BREAKS = """
import os, socket
is_broken, keeps, kept = os.path.exists("ran"), os.urandom(1)[0] % 2, []
open("ran", "w").close()
listener = socket.create_server(("", 7000))
while True:
    kept.append(listener.accept()[0])
    kept[-1].send(kept[-1].recv(1) * (not is_broken))
    if not keeps:
        kept.pop().close()
"""
PROXY = CONNECT + """
peer = socket.create_server(("", 7000)).accept()[0]
server.send(peer.recv(1))
server.recv(1)
"""
PORT = "import socket, time\nprint('port', socket.create_server(('', 0)).getsockname()[1])\ntime.sleep(99)"
# These programs only print what they see, and the test checks that.
ONLY_OBSERVED = ["programs", "!evidence.checks"]


class NetworkChoices(ScenarioRuns):
    def python(self, name: str, code: str) -> str:
        (self.directory / f"{name}.py").write_text(code)
        return f"exec /usr/bin/python3 -S {{cwd}}/{name}.py"

    def pair(self, driver: str) -> dict:
        return {"nodes": {"s": self.python("s", SERVER)}, "drivers": {"d": self.python("d", driver)}}

    def numbers(self, pattern: str) -> list[int]:
        return [int(each) for each in re.findall(pattern, (self.directory / "s.log").read_text())]

    @slow
    def test_a_read_ends_after_a_write_or_a_full_segment(self):
        seen: dict[int, set[int]] = {1448: set(), 30: set(), 6000: set()}
        for seed in range(1, 9):
            self.passes(self.pair(READER), seed=seed)
            for total, sizes in seen.items():
                sizes.update(self.numbers(rf"read (\d+) of {total}\n"))
        self.assertEqual(seen, {1448: {1448}, 30: {10, 30}, 6000: {MSS, 2 * MSS, 3 * MSS, 4 * MSS, 6000}})

    def test_default_choices_cut_nothing(self):
        self.passes(self.pair(READER), randomness="quiet")
        self.assertEqual(set(self.numbers(r"read (\d+)")), {1448, 30, 6000})

    def test_port_0_differs_between_starts_and_seeds(self):
        ports = []
        for seed in (1, 2):
            self.passes({"nodes": {"n1": self.python("n1", PORT)}}, seed=seed, check=ONLY_OBSERVED,
                        faults=[{"at": "1s", "crash": "n1", "for": "1s"}])
            ports += self.numbers(r"port (\d+)")
        self.assertEqual(len(set(ports)), 4, ports)
        self.assertTrue(all(32768 <= port <= 60999 for port in ports), ports)

    def test_a_slow_reader_gets_all_data_while_the_killed_server_is_down(self):
        driver = CONNECT + "server.send(b'1500000\\n')\ntime.sleep(2)\nprint('read', len(server.makefile().read()))"
        self.passes(self.pair(driver), faults=[{"at": "1s", "crash": "s", "lose": "nothing", "permanent": True}],
                    check=[*ONLY_OBSERVED, "!evidence.load", "!unchecked.liveness"])
        self.assertEqual(self.numbers(r"read (\d+)"), [1_500_000])

    def test_a_missing_answer_is_explained_by_a_half_open_connection(self):
        self.promoted = ("no_answers",)
        driver = CONNECT + "for line in (b'1\\n', b'\\n'):\n    server.send(line)\n    server.recv(1)"
        violation = self.violates("programs.answers", self.pair(driver), duration="20s", budget={"nodes": 1},
                                  faults=[{"at": "1s", "crash": "s", "for": "1s"}])
        self.assertIn("which has lost the connection", violation["evidence"])

    def test_a_request_that_was_given_up_is_not_blamed_for_a_hang(self):
        system = self.pair(GIVES_UP)
        violation = self.violates("programs.jobs_finish", {**system, "drivers_must_end": True},
                                  check=["!defaults", "programs.jobs_finish"])
        self.assertIn("It waits for the futex", violation["evidence"])
        self.assertIn("got no reply, but a later one did", violation["evidence"])

    @slow
    def test_hangs_with_different_causes_are_different_failures(self):
        # An empty line gets no reply. After a kill the read returns, and the driver hangs for another reason.
        system = self.pair(CONNECT + "server.send(b'\\n')\nserver.recv(1)\nthreading.Event().wait()")
        fault = {"at": "1s", "for": "1s"}
        self.write({**system, "drivers_must_end": True}, check=["!defaults", "programs.jobs_finish"],
                   faults=[{"pick": [{**fault, "crash": "s"}, {**fault, "crash": "s", "lose": "nothing"},
                                     {**fault, "pause": "s"}]}])
        text, _ = self.fuzz("1..12", "--no-shrink", "--no-baseline", status=1)
        self.assertCountEqual(re.findall(r"signature +output: d does not end: (.*)", text),
                              ["a request is not answered", "a request waits on a half-open connection",
                               "it waits for a lock or a thread"])
        self.assertIn("for a reply from s, which has lost the connection", text)

    @slow
    def test_a_read_without_an_open_request_is_diagnosed(self):
        system = self.pair(CONNECT + "server.send(b'1\\n')\nserver.recv(2, socket.MSG_WAITALL)")
        fault = {"at": "1s", "for": "1s"}
        self.write({**system, "drivers_must_end": True}, check=["!defaults", "programs.jobs_finish"],
                   faults=[{"pick": [{**fault, "crash": "s"}, {**fault, "pause": "s"}]}])
        text, _ = self.fuzz("1..8", "--no-shrink", "--no-baseline", status=1)
        self.assertCountEqual(re.findall(r"signature +output: d does not end: (.*)", text),
                              ["a read waits for data that is not sent", "a read waits on a half-open connection"])

    def test_a_half_open_connection_of_an_event_loop_or_a_proxy_is_named(self):
        loop = self.pair(CONNECT + "import select\nloop = select.epoll()\nloop.register(server, 1)\nloop.poll()")
        asker = self.python("a", CONNECT.replace("'s'", "'p'") + "server.send(b'\\n')\nserver.recv(1)")
        proxied = {"nodes": {**loop["nodes"], "p": self.python("p", PROXY)}, "drivers": {"d": asker},
                   "waits_for": {"p": "s"}}
        for node, system in (("d", loop), ("p", proxied)):
            violation = self.violates("programs.jobs_finish", {**system, "drivers_must_end": True},
                                      check=["!defaults", "programs.jobs_finish"],
                                      faults=[{"at": "1s", "crash": "s", "for": "1s"}])
            self.assertIn(f"{node} has not noticed that s lost their connection", violation["evidence"])

    @slow
    def test_requests_that_fail_in_different_ways_are_different_failures(self):
        self.promoted = ("no_answers",)
        driver = RETRIES.replace("break", "pass") + "    time.sleep(0.3)"
        self.write({"nodes": {"s": self.python("s", BREAKS)}, "drivers": {"d": self.python("d", driver)}},
                   duration="20s", budget={"nodes": 1},
                   faults=[{"at": "2s", "crash": "s", "lose": "nothing", "for": "1s"}])
        text, _ = self.fuzz("1..10", "--no-shrink", status=1)
        self.assertCountEqual(re.findall(r"signature +output: (.*)", text),
                              ["a server did not answer", "a server closed the connection without an answer"])

    def test_a_loop_that_ignores_eof_is_named_and_does_not_stall_the_run(self):
        system = self.pair(CONNECT + "server.settimeout(9)\nwhile True:\n    server.recv(1)")
        violation = self.violates("programs.jobs_finish", {**system, "drivers_must_end": True},
                                  faults=[{"at": "1s", "crash": "s", "lose": "nothing", "for": "1s"}])
        self.assertIn("a busy loop whose reads return 0", violation["evidence"])
        self.assertLess(violation["event"], 4000)

    @slow
    def test_a_loop_that_does_work_between_reads_at_eof_keeps_its_speed(self):
        driver = CONNECT + ("import os\nfile = os.open('f', os.O_CREAT | os.O_WRONLY)\n"
                            "for _ in range(30000):\n    server.recv(1)\n    os.write(file, b'x')")
        self.passes({**self.pair(driver), "drivers_must_end": True},
                    check=[*ONLY_OBSERVED, "!evidence.load", "!unchecked.network"],
                    faults=[{"at": "1s", "crash": "s", "lose": "nothing", "for": "1s"}])

    def test_a_killed_client_does_not_reset_its_unfinished_handshake(self):
        server = self.python("s", ONE_AT_A_TIME.replace("peer.send(peer.recv(1))", "print('got', *peer.recv(1))"))
        client = self.python("c", CONNECT + "server.send(b'x')\ntime.sleep(99)")
        self.passes({"nodes": {"s": server, "c": client}}, check=["!defaults", "programs.runs_on", "!evidence.checks"],
                    duration="20s", faults=[{"drop": "Segment[kind==data] c->s", "from": "0s", "for": "600ms"},
                                            {"at": "100ms", "crash": "c", "lose": "nothing", "for": "2s"}])
        self.assertEqual(self.numbers(r"got (\d+)"), [ord("x")] * 2)

    def test_a_handshake_that_the_client_gave_up_does_not_block_the_server(self):
        self.passes({"nodes": {"s": self.python("s", ONE_AT_A_TIME)}, "drivers": {"d": self.python("d", RETRIES)},
                     "drivers_must_end": True}, check=[*ONLY_OBSERVED, "!unchecked.liveness"],
                    faults=[{"drop": "Segment s->d", "from": "500ms", "for": "2s"}])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
