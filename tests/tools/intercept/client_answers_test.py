"""A server that stops serving after its restart is noticed in each style of protocol, and a correct one passes.

Usage: client_answers_test.py ORRERY
"""

import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ANSWERS = "programs.answers"
KILL = {"duration": "14s", "recovery": "11s", "budget": "none",
        "faults": [{"at": "2s", "crash": "n1", "lose": "nothing", "for": "500ms"}]}
SERVER = """import _thread, os, socket, time
restarted = os.path.exists('started'); open('started', 'w')
def serve(c, number):
  try:
    if restarted and number > 1: {later}
    else: {first}
  except OSError: pass
  c.close()
for number, (c, _) in enumerate(iter(socket.create_server(('', 8000)).accept, 0)):
  _thread.start_new_thread(serve, (c, number))
"""
DRIVER = """import socket, time
end, n = time.time() + 12, 0
while time.time() < end:
  n += 1
  try:
    with socket.create_connection(('n1', 8000), {timeout}) as c:
      {request}
      while c.recv(99999): pass
  except OSError: time.sleep(0.2)
  time.sleep({pause})
"""
GET = r"c.send(b'GET / HTTP/1.1\r\n\r\n')"
SIZED = r"c.recv(999); c.send(b'HTTP/1.1 200 OK\r\n'); c.send(b'content-length: 2\r\n\r\n')"
CHUNKED = r"c.recv(999); c.send(b'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n')"
WHOLE = SIZED + "; c.send(b'ok')"
ECHO = "c.send(c.recv(999))"
HANG = "time.sleep(99)"


def system(request, first, later=None, timeout=1, pause=0.3, drivers="d"):
    return {"nodes": {"n1": "exec python3 -S server.py"}, "drivers": {drivers: "exec python3 -S driver.py"},
            "drivers_must_end": False,
            "files": {"server.py": SERVER.format(first=first, later=later or first),
                      "driver.py": DRIVER.format(request=request, timeout=timeout, pause=pause)}}


class ClientAnswers(ScenarioRuns):
    promoted = ("no_answers", "port_closed")

    def warnings(self, programs, **more):
        return " ".join(self.violates_nothing(programs, **KILL, **more).get("warnings", []))

    def evidence(self, programs):
        return self.violates(ANSWERS, programs, **KILL)["evidence"]

    @slow
    def test_busy_drivers_need_not_be_idle_at_once(self):
        self.assertFalse(self.warnings(system(GET, f"time.sleep(0.2); {WHOLE}", pause=0, drivers="d1..d5")))

    @slow
    def test_busy_drivers_that_keep_their_connections(self):
        server = "[(time.sleep(0.1), c.send(each)) for each in iter(lambda: c.recv(9), b'')]"
        request = "while time.time() < end: c.send(b'?'); c.recv(9)"
        self.assertFalse(self.warnings(system(request, server, drivers="d1..d3")))

    def test_a_client_may_read_only_the_status(self):
        server = f"time.sleep(0.1); {SIZED}; time.sleep(0.1); c.send(b'ok')"
        self.assertFalse(self.warnings(system(f"{GET}; c.recv(9); continue", server)))

    @slow
    def test_a_response_needs_its_whole_body(self):
        self.assertFalse(self.warnings(system(GET, WHOLE), network={"latency": "1ms..50ms"}))
        self.assertFalse(self.warnings(system(GET.replace("GET", "HEAD"), SIZED)))
        self.assertFalse(self.warnings(system(GET, SIZED.replace("200", "304"))))
        self.assertIn("in the middle of its response", self.evidence(system(GET, WHOLE, SIZED)))
        self.assertIn("did not finish its response", self.evidence(system(GET, WHOLE, f"{SIZED}; {HANG}")))

    def test_one_endpoint_fails_while_another_works(self):
        request = r"c.send(b'GET /%s HTTP/1.1\r\n\r\n' % [b'up', b'v1/orders/%d?a' % n][n % 2])"
        partly = r"c.send(b'HTTP/1.1 %d\r\n\r\n' % (200 if b'/up' in c.recv(999) else 500))"
        self.assertIn("14 of 14 requests for GET /v1/orders/* failed", self.warnings(system(request, WHOLE, partly)))
        self.assertFalse(self.warnings(system(request, partly, WHOLE)))

    def test_a_chunked_body_may_be_a_stream(self):
        self.assertFalse(self.warnings(system(GET, CHUNKED + r"; c.send(b'0\r\n\r\n')")))
        self.assertFalse(self.warnings(system(GET, WHOLE, f"{CHUNKED}; {HANG}", timeout=0.3)))

    @slow
    def test_a_driver_without_a_timeout(self):
        hung = system(GET, WHOLE, HANG, timeout=None)
        for programs in (hung, {**hung, "final": {"f": "true"}}):
            self.assertRegex(self.evidence(programs), "waiting for n1|n1 did not answer")
        self.assertIn("requests failed from 3.3", self.evidence(system(GET, WHOLE, HANG, timeout=9)))
        self.assertIn("never answered the last", self.warnings(system("c.send(b'?')", ECHO, HANG, timeout=None)))

    def test_a_request_may_take_as_long_as_earlier_ones(self):
        self.violates_nothing(system(GET, f"time.sleep(7); {WHOLE}", timeout=None), duration="14s")

    def test_a_server_that_speaks_first(self):
        self.assertFalse(self.warnings(system("pass", "c.send(b'220 ready')")))
        self.assertIn("did not answer", self.evidence(system("pass", "c.send(b'220 ready')", HANG)))

    def test_a_client_that_closes_its_side_first(self):
        request = "c.send(b'?'); c.shutdown(socket.SHUT_WR)"
        self.assertFalse(self.warnings(system(request, ECHO)))
        # Data that gets no reply may need none, so it counts neither as a success nor as a failure.
        self.assertIn("2 of 2 requests succeeded", self.warnings(system(request, ECHO, "c.recv(9)")))
        self.assertIn("did not answer", self.evidence(system(request, ECHO, HANG)))

    def test_a_listener_on_port_0_comes_back_on_another_port(self):
        listens = "exec python3 -S -c 'import socket, time; s = socket.create_server((\"\", 0)); time.sleep(99)'"
        self.violates_nothing({"nodes": {"n1": listens}}, **KILL)
        self.violates("programs.comes_back", {"nodes": {"n1": f"[ -e f ] && sleep 99; touch f; {listens}"}}, **KILL)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
