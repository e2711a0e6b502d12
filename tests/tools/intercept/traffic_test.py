"""Tests what Orrery shows of real traffic: packet captures, diagrams, exports, and the output of `orrery why`.

Usage: traffic_test.py ORRERY
"""

import html
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
PYTHON = "/usr/bin/python3"

# Markup and escapes of HTML, DOT and Mermaid. It is sent with control characters and invalid UTF-8 after it.
MARKUP = r'<script>x("&amp;")</script> \N #1; %%'

SERVER = r"""
import socket, threading
def serve(port, reply):
    listener = socket.create_server(("", port))
    while True:
        connection, _ = listener.accept()
        request = b""
        while not request.endswith((b"\xff", b"\xff\r\n", b"\r\n\r\n")):
            request += connection.recv(1 << 20)
        connection.sendall(reply)
        connection.close()
threading.Thread(target=serve, args=[6379, b":1\r\n"]).start()
serve(80, b"HTTP/1.1 200 OK\r\nContent-Length: 200000\r\n\r\n" + b"x" * 200000)
"""

CLIENT = r"""
import json, socket, sys, time
def call(port, request):
    with socket.create_connection(("server", port)) as connection:
        connection.sendall(request)
        while connection.recv(1 << 20):
            pass
payload = b"k17 " + sys.argv[1].encode() + b"\x00\x1b\xff"
time.sleep(1)
socket.socket(type=socket.SOCK_DGRAM).sendto(b"\0\1\1\0\0\1\0\0\0\0\0\0\2db\4test\0\0\1\0\1", ("server", 53))
socket.socket().connect_ex(("server", 81))
time.sleep(0.5)
call(80, b"POST /a HTTP/1.1\r\nHost: server\r\nContent-Length: %d\r\n\r\n%s" % (len(payload), payload))
call(6379, b"*3\r\n$5\r\nRPUSH\r\n$1\r\nl\r\n$%d\r\n%s\r\n" % (len(payload), payload))
sys.stdout.buffer.write(payload + b"\n")
print(json.dumps({"assert": "always", "name": sys.argv[1], "holds": False, "details": {"key": "k17"},
                  "location": "client.py:12"}))
time.sleep(9)
"""

SCENARIO = {
    "orrery": 1,
    "name": "traffic",
    "duration": "3s",
    "system": {
        "kind": "programs",
        "nodes": {"server": f"exec {PYTHON} -S server.py", "client": f"exec {PYTHON} -S client.py '{MARKUP}'"},
        "files": {"server.py": SERVER.splitlines(), "client.py": CLIENT.splitlines()},
    },
    "faults": [{"at": "1400ms", "isolate": "server", "for": "300ms"}],
    "budget": "none",
    "check": ["programs"],
}


class Traffic(unittest.TestCase):
    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.file(PYTHON)
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.directory / "s.json").write_text(json.dumps(SCENARIO), encoding="utf-8")

    def orrery(self, *arguments: str, status: int = 0) -> str:
        ran = subprocess.run([ORRERY, *arguments], cwd=self.directory, capture_output=True, text=True, check=False)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran.stdout if status < 2 else ran.stderr

    def read(self, name: str) -> str:
        return (self.directory / name).read_text(encoding="utf-8")

    def tshark(self, display_filter: str, field: str = "frame.number") -> list[str]:
        checks = [word for name in ("ip", "tcp", "udp") for word in ("-o", f"{name}.check_checksum:TRUE")]
        command = ["tshark", "-n", "-r", "run.pcap", *checks, "-Y", display_filter, "-T", "fields", "-e", field]
        return subprocess.run(command, cwd=self.directory, capture_output=True, text=True, check=True).stdout.split()

    @slow
    def test_wireshark_dissects_the_capture(self) -> None:
        needs.program("tshark")
        self.orrery("run", "s.json", "--pcap", "run.pcap", status=1)
        self.assertEqual(self.tshark("_ws.malformed || _ws.expert.severity == error || tcp.analysis.lost_segment"), [])
        self.assertEqual(self.tshark("http.request && ip.src == 10.0.0.2", "http.request.uri"), ["/a"])
        self.assertEqual(self.tshark("http.response.code == 200", "http.content_length"), ["200000"])
        self.assertEqual(self.tshark('resp contains "RPUSH" && tcp.payload contains 00:1b:ff', "tcp.dstport"), ["6379"])
        self.assertEqual(self.tshark("dns || icmp.code == 3", "ip.proto"), ["17", "1,17"])
        self.assertEqual(self.tshark("tcp.flags.reset == 1", "tcp.srcport"), ["81"])
        self.assertEqual(self.tshark("tcp.analysis.retransmission && tcp.flags.syn == 1", "tcp.dstport"), ["80"])

    def test_a_capture_needs_one_run_of_binaries(self) -> None:
        raft = str(TESTS.parent / "scenarios/raft/leader-crash.json")
        self.assertIn("no TCP or UDP packets", self.orrery("run", raft, "--pcap", "run.pcap", status=2))
        self.assertIn("--pcap needs", self.orrery("run", "s.json", "--set", "runs=2", "--pcap", "run.pcap", status=2))
        self.assertFalse((self.directory / "run.pcap").exists())

    def test_a_stored_trace_gives_the_same_diagram_and_holds_no_decoded_text(self) -> None:
        self.orrery("run", "s.json", "--trace", "alone.jsonl", status=1)
        self.orrery("run", "s.json", "--trace", "t.jsonl", "--diagram", "run.dot", "--pcap", "run.pcap", status=1)
        self.orrery("draw", "t.jsonl", "-o", "trace.dot")
        self.assertEqual(self.read("run.dot"), self.read("trace.dot"))
        self.assertEqual(self.read("t.jsonl"), self.read("alone.jsonl"))
        self.assertNotIn("RPUSH l", self.read("t.jsonl"))
        self.orrery("draw", "t.jsonl", "--as", "mermaid", "--from", "0s", "-o", "requests.mmd")
        self.orrery("draw", "t.jsonl", "--as", "mermaid", "--from", "0s", "--packets", "on", "-o", "packets.mmd")
        for text in ("DNS A db.test", "port 53 unreachable", "connection refused", "connect to port 80 (lost"):
            self.assertIn(text, self.read("requests.mmd"))
        self.assertNotIn("ACK", self.read("requests.mmd"))
        self.assertIn("SYN-ACK", self.read("packets.mmd"))

    def test_payloads_stay_text(self) -> None:
        needs.program("neato")
        self.orrery("run", "s.json", "--trace", "t.jsonl", status=1)
        for view in ("requests", "space-time", "past"):
            self.orrery("draw", "t.jsonl", "--view", view, "-o", "d.svg")
            elements = list(ElementTree.fromstring(self.read("d.svg")).iter())
            self.assertEqual([each.tag for each in elements if each.tag.endswith("script")], [])
            texts = [each.text or "" for each in elements if each.tag.endswith("text")]
            self.assertTrue(any("VIOLATED" in text and MARKUP in text.replace("\xa0", " ") for text in texts), texts)
            if view == "requests":
                self.assertIn(f"POST /a k17 {MARKUP}" + r"\x00\x1b\xff", texts)
        for export in ("mermaid", "perfetto", "shiviz"):
            self.orrery("draw", "t.jsonl", "--as", export, "-o", export)
            self.assertIn("POST /a k17", self.read(export))
            self.assertNotRegex(self.read(export), r"[\x00-\x09\x0b-\x1f]")
        self.assertNotIn("<script", self.read("mermaid"))
        names = [event.get("name", "") for event in json.loads(self.read("perfetto"))["traceEvents"]]
        self.assertTrue(any(name.startswith(f"send POST /a k17 {MARKUP}") for name in names))

    @slow
    def test_why_names_requests_and_shows_the_last_lines(self) -> None:
        needs.program("neato")
        report = json.loads(self.orrery("why", "s.json", "--no-shrink", "--json", "-o", "why.html"))
        line = f"k17 {MARKUP}" + r"\x00\x1b"
        self.assertTrue(report["last_lines"]["client"][-1].startswith(line))
        self.assertIn("in reply to `RPUSH l", report["moments"][-1]["request"])
        self.assertIn("client.py:12", report["evidence"])
        self.assertTrue(any("POST /a k17" in each["text"] for each in report["requests"]), report["requests"])
        self.assertNotIn("Segment", report["said"])
        self.assertIn(line, html.unescape(self.read("why.html")))
        self.assertNotIn("<script>x", self.read("why.html"))
        text = self.orrery("why", "s.json", "--no-shrink")
        self.assertIn("in reply to `RPUSH l", text)
        self.assertIn(f"client  {line}", text)
        self.assertRegex(text, r"client -> \w+: POST /a k17")
        self.assertNotIn("\x1b", text)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
