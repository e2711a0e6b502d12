"""Where the built-in clients send their requests, and what they send.

Usage: built_in_clients_test.py ORRERY
"""

import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

REDIS = "exec redis-server --protected-mode no --save ''"
# n1 has all slots, and is migrating that of the key b to n2.
MIGRATION = """
redis-cli -h n1 cluster addslotsrange 0 16383
redis-cli -h n1 cluster meet {ip:n2} 6379
sleep 3
slot=$(redis-cli -h n1 cluster keyslot b)
redis-cli -h n2 cluster setslot $slot importing $(redis-cli -h n1 cluster myid)
redis-cli -h n1 cluster setslot $slot migrating $(redis-cli -h n2 cluster myid)
"""
PARROT = """
import socket
listener = socket.create_server(("", 80))
while True:
    connection = listener.accept()[0]
    print("got", connection.recv(999))
    connection.send(open("response", "rb").read())
"""
# It answers with the given statuses and bodies in turn.
SEQUENCE = """
import itertools, socket
listener, replies = socket.create_server(("", 80)), itertools.cycle(%r)
while True:
    connection = listener.accept()[0]
    while connection.recv(999):
        status, body = next(replies)
        connection.send(f"HTTP/%s {status}\\r\\nContent-Length: {len(body)}\\r\\n\\r\\n{body}".encode())
"""


def http_server(*replies: tuple[int, str], version: str = "1.1", **options: str) -> dict:
    verbs = ("get", "put", "delete", "acquire", "release", "add", "sum", "dequeue")
    return {"nodes": {"n1": f"exec {sys.executable} -S s.py"}, "files": {"s.py": SEQUENCE % (replies, version)},
            "client": "http", "port": 80, "requests": dict.fromkeys(verbs, "POST /"), **options}


def script(*operations: tuple[str, str, str]) -> list[dict]:
    """A workload from operations, each with its server and its expected outcome."""
    ops = [{"op": op, "to": to, "expect": outcome} for op, to, outcome in operations]
    return [{"id": "script", "clients": "ann", "ops": [{**ops[0], "at": "5s"}, *ops[1:]]}]


def parrot(response: str) -> dict:
    return {"nodes": {"n1": f"exec {sys.executable} -S parrot.py"}, "port": 80,
            "files": {"parrot.py": PARROT, "response": response}}


class BuiltInClients(ScenarioRuns):
    def test_a_run_in_which_every_operation_fails_is_undecided(self) -> None:
        needs.program("redis-server")
        for command, fails in [(REDIS, False), (REDIS + " --protected-mode yes", True)]:
            result = self.result({"nodes": {"n1": command}, "client": "redis"}, 4 if fails else 0, duration="2s",
                                 workload=[{"id": "load", "kind": "kv", "rate": "10/s", "from": "500ms"}])
            self.assertEqual("workload:load" in [each["id"] for each in result["doubts"]], fails)

    def test_a_scripted_operation_goes_to_its_server(self) -> None:
        needs.program("redis-server")
        workload = script(("put x 1", "n1", "ok"), ("put x 2", "n2", "ok"), ("get x", "n1", "ok 1"))
        self.passes({"nodes": {"n1, n2": REDIS}}, workload=workload, duration="6s", check=["!linearizable"])

    def test_the_history_is_checked_by_default(self) -> None:
        forgetful = http_server((204, ""), (404, ""))
        workload = script(("put x 1", "n1", "ok"), ("get x", "n1", "ok"))
        self.violates("linearizable", forgetful, workload=workload)

    def test_each_way_to_frame_an_http_response(self) -> None:
        for response in ("HTTP/1.1 200 OK\r\ncontent-length:2\r\n\r\n42",
                         "HTTP/1.1 200 OK\nContent-Length: 2\n\n42",
                         "HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n42",
                         "HTTP/1.1 200 OK\r\nContent-Length: 1\r\nTransfer-Encoding: Chunked\r\n\r\n"
                         "1;a=b\r\n4\r\n1\r\n2\r\n0\r\nSum: 6\r\n\r\n"):
            with self.subTest(response):
                self.passes({**parrot(response), "client": "http", "requests": {"get": "GET /{key}"}},
                            workload=script(("get x", "n1", "ok 42")))

    def test_the_meaning_of_http_responses(self) -> None:
        for operations, server in [
            ({"add n 2": "ok", "sum n": "ok 2"}, http_server((204, ""), (200, "2\n"))),
            ({"put x 1": "fail", "get x": "ok"}, http_server((409, ""), (404, ""))),
            ({"put x 1": "ok", "get x": "fail"}, http_server((200, ""), (423, ""))),
            ({"put x 1": "ok", "get x": "ok 1"}, http_server((204, "null"), (200, "1"))),
            ({"put x 1": "ok", "delete x": "ok"}, http_server((204, ""), answer="/value")),
            ({"put x 1": "ok", "delete x": "ok"}, http_server((200, '{"value": null}'), answer="/value")),
            ({"dequeue q": "fail"}, http_server((409, ""))),
            ({"dequeue q": "ok"}, http_server((204, ""))),
        ]:
            with self.subTest(operations):
                workload = script(*((op, "n1", outcome) for op, outcome in operations.items()))
                self.passes(server, workload=workload, check=["!defaults", "linearizable", "!unchecked.property"])

    def test_a_lock_is_tried_again_on_a_new_connection(self) -> None:
        self.passes(http_server((409, ""), (200, "7"), version="1.0"), workload=script(("acquire l", "n1", "ok")))

    def test_a_lock_is_still_held_after_a_failed_release(self) -> None:
        workload = script(("acquire l", "n1", "ok"), ("release l", "n1", "fail"), ("release l", "n1", "ok"))
        self.passes(http_server((200, ""), (429, "")), workload=workload,
                    check=["!defaults", "linearizable", "!unchecked.property"])

    def test_a_fencing_token_may_end_with_a_newline(self) -> None:
        workload = script(*((f"{op} l", "n1", "ok") for op in ("acquire", "release", "acquire")))
        self.violates("linearizable", http_server((200, "7\n")), workload=workload, check=["!defaults", "linearizable"])

    def test_one_kind_of_operation_always_fails(self) -> None:
        workload = script(*[("put x 1", "n1", "fail"), ("get x", "n1", "ok")] * 3)
        server = http_server((415, ""), (404, ""))
        self.assertEqual(self.passes(server, workload=workload)["doubts"], [])  # the script expects that
        for operation in workload[0]["ops"]:
            del operation["expect"]
        self.assertIn("`put x 1` failed", str(self.result(server, 4, workload=workload)["doubts"]))

    def test_printed_results_in_the_forms_of_jepsen_and_redis(self) -> None:
        entries = "".join(f'{{"process": "a", "type": "{kind}", "op": "{op}", "value": 1}}\n'
                          for op in ("write", "read") for kind in ("invoke", "ok"))
        entries += '{"process": "a", "type": "invoke", "op": "delete"}\n{"process": "a", "type": "ok", "result": 1}\n'
        self.passes({"nodes": {"n1": "cat entries; sleep 99"}, "files": {"entries": entries}})

    def test_moved_and_ask_are_followed(self) -> None:
        needs.program("redis-server")
        needs.program("redis-cli")
        workload = script(("put a 1", "n2", "ok"), ("put b 2", "n1", "ok"),
                          ("get b", "n2", "ok 2"), ("get a", "n2", "ok 1"))
        self.passes({"nodes": {"n1, n2": REDIS + " --cluster-enabled yes"}, "setup": {"admin": MIGRATION},
                     "final": {"audit": "sleep 3; echo keys $(redis-cli -h n2 dbsize)"}}, workload=workload)
        self.assertEqual(len(self.times("| keys 1")), 1)

    def test_redirects_that_lead_nowhere_fail(self) -> None:
        for target, requests in [("n1:80", 6), (":80", 6), ("?:80", 1), ("", 1)]:
            with self.subTest(target):
                self.passes(parrot(f"-MOVED 1 {target}\r\n"), workload=script(("put a 1", "n1", "fail")),
                            check=["!defaults", "programs.runs_on"])
                self.assertEqual(len(self.times("| got")), requests)

    def test_the_time_to_answer_counts_from_the_first_request(self) -> None:
        self.promoted = ("no_answers",)
        self.passes(parrot("+OK\r\n"), workload=script(("put a 1", "n1", "ok")))
        silent = {**parrot(""), "timeout": "6s"}
        violation = self.violates("programs.answers", silent, workload=script(("put a 1", "n1", "unknown")),
                                  duration="12s")
        self.assertIn("within 5s: 1 of 1 requests failed from 5s", violation["evidence"])

    def test_a_template_in_lines_adds_no_newline(self) -> None:
        for template, end in [(["PUT /", "", "{value}"], r"1\r\n\r\n7'"), ("PUT /\n\n{value}\n", r"2\r\n\r\n7\n'"),
                              (["PUT /", "A: b"], r"b\r\n\r\n'"), (["PUT /", "A: b", ""], r"b\r\n\r\n'")]:
            with self.subTest(template):
                system = {**parrot("HTTP/1.1 204 OK\r\n\r\n"), "client": "http", "requests": {"put": template}}
                self.passes(system, workload=script(("put a 7", "n1", "ok")))
                self.assertEqual(len(self.times(end)), 1)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
