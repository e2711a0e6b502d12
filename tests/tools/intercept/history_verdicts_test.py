"""A run and `orrery check` read a history alike, and what they cannot decide is undecided in both.

Usage: history_verdicts_test.py ORRERY
"""

import json
import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402
from workload_histories import history_of  # noqa: E402

REGISTER = history_of("register", "a write 1 > ok; a read > ok 1")
# A correct register. Every third write takes effect, but gets the reply in the first argument.
SERVER = r"""import itertools, socket, sys
value, writes, listener = None, itertools.count(1), socket.create_server(("", 6379))
while client := listener.accept()[0]:
    while words := client.recv(999).split()[2::2]:
        if words[0] == b"SET":
            value = words[2]
            client.send(b"+OK\r\n" if next(writes) % 3 else sys.argv[1].encode() + b"\r\n")
        else:
            client.send(b"$%d\r\n%s\r\n" % (len(value), value) if value else b"$-1\r\n")
"""


def plain(script: str) -> list[str]:
    return history_of("", script)


def printing(lines: list[str], **options: str) -> dict:
    return {"nodes": {"n1": "cat lines; exec sleep 100"}, "files": {"lines": lines}, **options}


class HistoryVerdicts(ScenarioRuns):
    def assert_statuses(self, lines: list[str], run: int, check: int, **options: str) -> None:
        self.write(printing(lines, **options))
        self.call("run", "s.json", "--history", "h.jsonl", status=run)
        self.call("check", "h.jsonl", status=check)

    def test_spellings_do_not_change_the_verdict(self) -> None:
        for script, right, wrong in [("a write 82 > ok; a write 83 > ok", '"83"', '"82"'),
                                     ('a SET "a" > ok; a del > ok', "null", '"a"'),
                                     ("a write 1 > ok; a write 2 > ok false", "1", "null"),
                                     ("a write 1 > ok; a write 2 > info", "2", "3"),
                                     ("a write 1 > ok; a cas [5,6] > ok 0; a cas [1,2] > ok 1", "2", "1"),
                                     (f"a write {2**70} > ok", 2**70, 2**70 + 1)]:
            for result, status in [(right, 0), (wrong, 1)]:
                with self.subTest(script, result=result):
                    lines = [each.replace("info", "timeout") for each in plain(f"{script}; b get > ok {result}")]
                    self.assert_statuses(lines, status, status)

    def test_one_point_zero_is_the_key_one(self) -> None:
        lines = plain("a put@x 5 > ok; a get@y > ok 5")
        self.assert_statuses([each.replace('"x"', "1").replace('"y"', "1.0") for each in lines], 0, 0)

    def test_a_result_of_another_type_does_not_pass(self) -> None:
        wrapped = f"a write {2**64 - 1} > ok; a read > ok -1"
        self.assert_statuses(plain(wrapped), 4, 2)
        self.assert_statuses(history_of("register", wrapped), 1, 1)
        self.assert_statuses(plain('a write [1,2] > ok; a read > ok "[1,2]"'), 4, 2)

    def test_null_is_a_grant_only_if_a_release_shows_it(self) -> None:
        for workload in ("", "lock"):
            for script, status in [("a acquire > ok true; b acquire > ok null; a release > ok", 4),
                                   ("a acquire > ok null; a acquire > ok null", 4),
                                   ("a acquire > ok null; a release > ok; b acquire > ok null", 0),
                                   ("a acquire > ok null; b acquire > ok null; b release > ok", 1)]:
                with self.subTest(script, workload=workload):
                    self.assert_statuses(history_of(workload, script), status, status, history="mutex")

    def test_an_operation_that_lacks_its_workload_is_undecided(self) -> None:
        self.assert_statuses(REGISTER + plain("b read > ok null"), 4, 4)
        self.assert_statuses(plain("b write 1 > ok") + REGISTER[2:], 4, 4)
        self.assert_statuses(REGISTER + plain("b read@other > ok null"), 0, 0)

    def test_a_kind_of_operation_that_never_succeeds_is_undecided(self) -> None:
        for workload in ("", "register"):
            self.assert_statuses(history_of(workload, "a write 1 > fail; a read > ok null"), 4, 4)
        self.assert_statuses(plain("a write 1 > fail"), 4, 4)

    def test_a_skipped_write_is_no_violation(self) -> None:
        lines = plain("a write 1 > ok; a wirte 2; b read > ok 2")
        unreadable = [each.replace('"wirte"', "write") for each in lines]
        for check in (["programs"], ["programs.history"]):
            self.result(printing(lines), 4, check=check)
            self.result(printing(unreadable), 4, check=check)

    def test_an_invalid_entry_does_not_hide_an_earlier_violation(self) -> None:
        lines = history_of("register", "a write 1 > ok; a read > ok 2; a wirte 2")
        self.violates("programs.register", printing(lines))

    def test_a_long_history_stops_the_run_soon_after_its_cause(self) -> None:
        lines = plain("".join(f"a write {i} > ok;" for i in range(2000)) + "a read > ok 7")
        system = {"nodes": {"n1": "cat lines; while sleep 1; do echo tick; done"}, "files": {"lines": lines}}
        self.assertIn("could only have been 1999", self.violates("programs.history", system)["evidence"])
        self.assertLess(max(self.times("tick"), default=0), 2)

    def test_check_shows_the_evidence(self) -> None:
        nemesis = [json.dumps({"process": "nemesis", "type": "info", "f": f}) for f in ["start"] * 2 + ["stop"] * 2]
        transaction = history_of("", 'a txn [["w",1,1],["r",1,null]] > ok [["w",1,1],["r",1,1]]')
        for lines in (plain("a write 1 > ok") + nemesis + plain("a read > ok 1"),
                      transaction + nemesis + [each.replace("1", "2") for each in transaction],
                      REGISTER[:2] + ['{"type": "fault", "id": "f"}'] + REGISTER[2:]):
            (self.directory / "h.jsonl").write_text("\n".join(lines))
            self.assertIn("passed: 1 fault fired, 2 operations succeeded, 1 check after a fault",
                          self.call("check", "h.jsonl", status=0))
            report = json.loads(self.call("check", "h.jsonl", "--json", status=0))
            self.assertEqual((report["verdict"], report["results"][0]["test"]["verdict"]), ("passed", "passed"))

    def test_a_truncated_file_is_undecided(self) -> None:
        (self.directory / "h.jsonl").write_text("\n".join(plain("a write 1 > ok; a write 2"))[:-3])
        self.assertIn("\nundecided: ", self.call("check", "h.jsonl", status=4))

    def test_only_some_errors_rule_out_an_effect(self) -> None:
        load = [{"id": "load", "kind": "kv", "clients": 1, "keys": 1, "rate": "20/s", "from": "200ms"}]
        for error, status in (("-TIMEOUT", 0), ("-READONLY", 1)):
            system = {"nodes": {"n1": f"exec {sys.executable} -S server.py {error}"}, "files": {"server.py": SERVER}}
            self.result(system, status, workload=load, duration="3s", check=["programs", "linearizable"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
