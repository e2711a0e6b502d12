"""The checkers of workloads, through `orrery check`: each anomaly, valid histories close to it, and Jepsen's files.

Usage: workloads_test.py ORRERY
"""

import json
import pathlib
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from unittest_summary import run_and_summarise, slow  # noqa: E402
from workload_histories import WRITE_SKEW, history_of  # noqa: E402

TWO_RECORDS = "a append 7 > ok 0; a append 8 > ok 5;"
# By workload: a history, and its anomalies or its verdict.
# No anomaly, but a doubt, such as a kind of operation that never succeeded.
UNDECIDED = "valid, but undecided"
CASES = {
    "bank": [
        ('a read > ok {"0":5,"1":5}; a read > ok {"0":10}', "valid"),
        ('a read > ok {"0":5,"1":5}; a read > ok {"0":5,"1":4}', "wrong-total"),
        ('a read {"total":9} > ok {"0":5,"1":5}', "wrong-total"),
        ('a read {"total":-2} > ok {"0":9223372036854775807,"1":9223372036854775807}', "wrong-total"),
        ('a read {"total":5,"accounts":2} > ok {"0":5}', "wrong-accounts"),
        ('a read > ok {"0":5}; a read > ok {"1":5}', "wrong-accounts"),
        ('a read > ok {"0":5}; a transfer {"from":0,"to":1} > ok; a read > ok {"0":4,"1":1}', "valid"),
        ('a read > ok {"0":null}', "wrong-accounts"),
        ('a read > ok {"0":-1,"1":5}', "negative"),
        ("a transfer > ok; a read > fail", "unknown"),
    ],
    "counter": [
        ("a add 2 > info; b read > ok 0; b read > ok 2", UNDECIDED),
        ("b read; a add 2 > ok; a add -5 > ok; b ok 2; b read > ok -3", "valid"),
        ("a add@x 2 > ok; b read@y > ok 0", UNDECIDED),
        ("a add 2 > ok; b read > ok 1", "too-low"),
        ("a add 2 > fail; b read > ok 2", "too-high"),
        ("b read > ok 2; a add 2 > ok", "too-high"),
    ],
    "list-append": [
        ('a txn [["append",0,1]] > info; a txn [["r",0,null]] > ok [["r",0,[]]];'
         'a txn [["r",0,null]] > ok [["r",0,[1]]]', UNDECIDED),
        (WRITE_SKEW, "G2-item"),
        ('a txn! [["r",0,null]] > fail; a txn! [["r",1,null]] > ok [["r",1,[]]]', "unknown"),
        ('a txn [["append",0,1]] > fail; a txn [["r",0,null]] > ok [["r",0,[1]]]', "G1a"),
        ('a txn [["append",0,1]] > ok [["append",0,1]]; a txn [["append",0,1]] > ok [["append",0,1]]', "unknown"),
    ],
    "lock": [
        ("a acquire > ok 1; b acquire; a release; b ok 2; a info; c acquire > ok false", UNDECIDED),
        ("a acquire > info; b acquire > ok", UNDECIDED),
        ("a acquire > ok true; b acquire > ok null; a release > ok", UNDECIDED),
        ("a acquire > ok true; b acquire > ok null; b release > ok; a release > ok", "two-holders"),
        ("a acquire > ok true; b acquire > ok null; b release > ok false; a release > ok", UNDECIDED),
        ("a acquire > ok; b acquire > ok; a release > ok 0; b release > ok 1", "expired"),
        ('a acquire > ok "10"; a release > ok; b acquire > ok "9"', "stale-token"),
        ("a acquire > ok; b acquire > ok; a release > fail; a release > ok; b release > ok", "two-holders"),
        ("a acquire > ok true; b acquire > ok true", "expired"),
        ("a acquire > ok null; a release > ok; a acquire > ok null; b acquire > ok null", "expired"),
        ("a acquire > ok; b acquire > ok; b release > ok; a release > ok", "two-holders"),
        ("a acquire > ok; b acquire > ok; b release > ok; a release > info", "expired"),
        ("a acquire > ok 2; a release > ok; b acquire > ok 2", "stale-token"),
    ],
    "log": [
        (TWO_RECORDS + "b poll 1 > ok [[5,8]]; b poll! 0 > ok [[0,7],[5,8]]; a append 9 > ok 6", "valid"),
        (TWO_RECORDS + "b poll 0 > ok [[0,7],[5,8]]; b poll! 0 > ok [[0,7]]", "lost"),
        (TWO_RECORDS + "b poll > ok [[5,8]]", "lost"),
        (TWO_RECORDS + "b poll 0 > ok []; b poll > ok [[5,8]]; c poll > ok [[0,7]]", "poll-skip"),
        (TWO_RECORDS + "b poll@x! 0 > fail; b poll! 0 > ok [[0,7],[5,8]]", "unknown"),
        (TWO_RECORDS + "b poll > ok [[0,7]]", "unseen"),
        (TWO_RECORDS + "b poll > ok [[0,7],[5,8],[6,8]]", "duplicated"),
        (TWO_RECORDS + "b poll > ok [[0,7],[5,8],[6,9]]", "unexpected"),
        (TWO_RECORDS + "b poll > ok [[5,8],[0,7]]", "int-nonmonotonic-poll"),
        (TWO_RECORDS + "b poll 1 > ok [[0,7],[5,8]]", "nonmonotonic-poll"),
        (TWO_RECORDS + "b poll 0 > ok [[5,8]]; b poll 0 > ok [[0,7]]", "poll-skip"),
        (TWO_RECORDS + "a append 9 > ok 6; b poll > ok [[0,7],[6,9]]", "lost int-poll-skip"),
        (TWO_RECORDS + "a append 9 > ok 3; b poll > ok [[0,7],[3,9],[5,8]]", "nonmonotonic-send"),
        (TWO_RECORDS + "c append 9 > ok 3; b poll > ok [[0,7],[3,9],[5,8]]", "reordered"),
        (TWO_RECORDS + "c append 9 > ok 5; b poll! > ok [[0,7],[5,9]]", "lost inconsistent-offsets"),
        ("a append 7 > ok 5; a append 8 > info; a append 9 > ok 4; b poll > ok [[4,9],[5,7]]", "nonmonotonic-send"),
        ("a append 7 > ok 5; a assign [] > ok; a append 9 > ok 4; b poll > ok [[4,9],[5,7]]", "reordered"),
        ("b poll > ok [[0,7]]; a append 7 > ok 0", "unexpected"),
        ("a append 7 > fail; b poll > ok [[0,7]]", "aborted"),
    ],
    "queue": [
        ("a enqueue 1 > ok; a enqueue 2 > info; a enqueue 3 > info; b dequeue > ok 2; b drain > ok [1]", "valid"),
        ("a enqueue 1 > ok; a enqueue 1 > ok; b drain > ok [1,1]", "valid"),
        ("a enqueue 1 > ok; b dequeue > info; b drain > ok []", UNDECIDED),
        ("b drain; a enqueue 1 > ok; b ok []", "valid"),
        ("a enqueue 1 > ok; a enqueue 2 > ok; b dequeue > info; b drain > ok []", "lost"),
        ("a enqueue 1 > ok; b dequeue > ok 1; b drain > ok [1]", "duplicated"),
        ("b dequeue > ok 1; a enqueue 1 > ok", "unexpected"),
        ("a enqueue 1 > fail; b dequeue > ok 1", "aborted"),
        ("a enqueue 1 > ok; b dequeue > ok", "unknown"),
        ("a enqueue 1 > ok; b drain > info; b drain > ok []", "unknown"),
    ],
    "register": [
        ("a write 1 > info; b read > ok; b cas [1,2] > ok; b cas [2,3] > fail; b read > ok 2", UNDECIDED),
        ("a write 1 > ok; b cas [5,2] > ok false; b read@x > ok", "valid"),
        ("a write [1,0.5] > ok; b read > ok [1.0,0.5]", "valid"),
        ("a write 1 > ok; b read > ok 1.5", "not-linearizable"),
        ("a write 1 > ok; b cas [5,2] > ok", "not-linearizable"),
        ("a write 1 > ok; a write 2 > ok; b read > ok 1", "not-linearizable"),
    ],
    "set": [
        ("b read; a add 1 > ok; b ok []; a add 2 > info; a add 3 > info; b read! > ok [1,3]", "valid"),
        ("a add 1 > ok; b read > ok []", "lost"),
        ("a add 1 > info; b read > ok [1]; b read > ok []", "lost"),
        ("a add 1 > ok; b read! > ok []; c read! > ok [1]", "lost"),
        ("a add 1 > ok; b read > ok []; b read > ok [1]", "stale"),
        ("b read > ok [1]; a add 1 > ok", "unexpected"),
        ("a add 1 > fail; b read > ok [1]", "aborted"),
        ("a add 1 > fail; b read > ok [1]; a add 1 > ok; b read > ok [1]", "aborted"),
        ("a add 1 > ok; b read > ok [1,1]", "duplicated"),
        ("b read > ok []; a add 1 > ok", "unknown"),
    ],
    "unique-ids": [
        ('a generate > ok 1; a generate > ok "1"; a generate > info', "valid"),
        ("a generate > ok 1; b generate > ok 1.0", "duplicated"),
        ("a generate > ok [1,2]; b generate > ok [1,2]", "duplicated"),
    ],
}


def edn(*operations: tuple[str, str, str]) -> str:
    """Each operation has a name, the value of its invocation and that of its completion."""
    return "{:type :info, :process :nemesis, :f :start}\n" + "".join(
        f"{{:type :invoke, :process 0, :f :{name}, :value {value}}}\n"
        f"{{:type :ok, :process 0, :f :{name}, :value {result}}}\n"
        for name, value, result in operations)


def records(*operations: dict) -> str:
    """One operation after the other, each as a single record without a process."""
    return "\n".join(json.dumps({"start": 2 * i, "end": 2 * i + 1, **each}) for i, each in enumerate(operations))


class Workloads(unittest.TestCase):
    def check(self, text: str, *options: str, status: int) -> str:
        ran = subprocess.run([sys.argv[1], "check", "-", *options], input=text, capture_output=True, text=True,
                             check=False)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran.stdout + ran.stderr

    def test_a_nil_read_of_a_counter(self) -> None:
        text = edn(("add", "1", "1"), ("read", "nil", "nil"))
        self.check(text, "--model", "counter", status=1)
        self.check(text, "--model", "counter", "--nil", "any", status=0)
        self.check(edn(("read", "nil", "nil")), "--model", "counter", status=0)

    def test_a_timeout_with_a_message_has_an_unknown_outcome(self) -> None:
        for timeout, status in (("no reply", 0), (True, 0), ("5s", 1), (5, 1), ("", 1), ("false", 1)):
            self.check(records({"op": "write", "value": 1}, {"op": "write", "value": 2, "timeout": timeout},
                               {"op": "read", "result": 1}), status=status)

    def test_a_history_of_reads_alone_gets_a_verdict(self) -> None:
        for second, status in (("a", 0), ("b", 1)):
            self.check(records({"op": "get", "result": "a"}, {"op": "get", "result": second}), "--initial-unknown",
                       status=status)

    def test_found_is_the_result_of_contains(self) -> None:
        for value, found, status in ((1, True, 0), (1, False, 1), (2, True, 1), (2, False, 0)):
            self.check(records({"op": "add", "value": 1}, {"op": "contains", "value": value, "found": found}),
                       status=status)

    def test_transactions_without_a_process_share_no_session(self) -> None:
        for session, status in (({}, 4), ({"process": 0}, 1)):
            text = records({"f": "txn", "value": [["w", 1, 1], ["w", 2, 1]], **session},
                           {"f": "txn", "value": [["r", 1, None], ["r", 2, None]], **session})
            self.check(text, "--isolation", "strong-session-serializable", status=status)

    def test_arguments_and_increments(self) -> None:
        for seen, status in ((1, 0), (2, 1)):
            self.check(records({"op": "add", "args": [1]}, {"op": "get", "result": [seen]}), "--workload=set",
                       status=status)
            self.check(records({"op": "inc"}, {"op": "get", "result": seen}), "--workload=counter", status=status)

    def test_a_history_without_a_success_gets_a_remark(self) -> None:
        text = edn(("write", "1", "1"))
        self.assertNotIn("no operation succeeded", self.check(text, status=0))
        self.assertIn("no operation succeeded", self.check(text.replace(":ok", ":fail"), status=4))

    def test_weaker_is_not_ignored_silently(self) -> None:
        text = edn(("txn", "[[:append 0 1] [:r 0 nil]]", "[[:append 0 1] [:r 0 [1]]]"))
        self.assertIn("--weaker does not apply", self.check(text, "--weaker", status=0))

    @slow
    def test_anomalies(self) -> None:
        for workload, cases in CASES.items():
            for script, expected in cases:
                with self.subTest(workload=workload, script=script):
                    status = {"valid": 0, "unknown": 4, UNDECIDED: 4}.get(expected, 1)
                    report = json.loads(self.check("\n".join(history_of(workload, script)), "--json", status=status))
                    (result,) = report["results"][0]["workloads"]
                    found = " ".join(each["name"].partition(".")[2] for each in result["anomalies"])
                    self.assertEqual(found or result["verdict"], "valid" if expected == UNDECIDED else expected)

    def test_a_final_read_must_have_what_was_seen(self) -> None:
        script = ('a txn [["append",0,1]] > info; b txn [["r",0,null]] > ok [["r",0,[1]]];'
                  'c txn! [["r",0,null]] > ok [["r",0,[]]]')
        text = "\n".join(history_of("list-append", script))
        self.assertIn("list-append.lost", self.check(text, "--isolation", "serializable", status=1))

    def test_a_repeated_argument_is_no_fencing_token(self) -> None:
        text = "\n".join(history_of("lock", 'a acquire "2" > ok "2"; a release > ok; b acquire "1" > ok "1"'))
        self.check(text.replace('"result"', '"value"'), status=0)

    def test_evidence_names_the_lines_of_a_file_saved_on_windows(self) -> None:
        lines = ["\ufeff# a comment", *history_of("set", "a add 1 > ok; a add 2 > ok; b read! > ok []")]
        self.assertIn("set.lost (2 cases): a added 1, which was acknowledged on line 3, but the final read by b "
                      "on line 6 lacks it", self.check("\r\n".join(lines), status=1))

    def test_results_of_the_wrong_form(self) -> None:
        for workload, script in (("bank", 'a read > ok {"0":"5"}'), ("counter", "a read > ok 1.5"),
                                 ("log", "a poll > ok [[1]]"), ("list-append", 'a txn [["append",0,1]] > ok []'),
                                 ("set", "a read > ok " + "[" * 100 + "]" * 100)):
            self.assertIn("standard input:2:1: expected", self.check("\n".join(history_of(workload, script)), status=2))

    def test_a_member_workload_with_another_meaning_is_ignored(self) -> None:
        self.assertIn("linearizable", self.check("\n".join(history_of("ycsb", "a put 1 > ok")), status=4))

    def test_jepsen_bank(self) -> None:
        self.assertIn("valid (bank", self.check(edn(("read", "nil", "{0 7, 1 3}")), status=0))
        overdrawn = edn(("transfer", "{:from 0, :to 1, :amount 8}", "nil"), ("read", "nil", "{0 -1, 1 11}"))
        self.assertIn("bank.negative", self.check(overdrawn, status=1))
        self.assertIn("pass --total", self.check(overdrawn, "--allow", "bank.negative", status=0))
        self.assertIn("10, not 9", self.check(overdrawn, "--allow", "bank.negative", "--total", "9", status=1))

    def test_what_jepsen_tolerates_is_allowed_by_default(self) -> None:
        stale = edn(("add", "1", "1"), ("read", "nil", "#{}"), ("read", "nil", "#{1}"))
        self.assertIn("--workload set", self.check(stale, status=1))
        self.assertIn("allowed: set.stale", self.check(stale, "--workload", "set-full", status=0))
        self.check(stale, "--workload", "set-full", "--allow", "none", status=1)
        self.check(edn(("enqueue", "1", "1"), ("drain", "nil", "[1 1]")), status=0)
        self.check(edn(("enqueue", "1", "1"), ("drain", "nil", "[]")), status=1)

    def test_unlike_in_jepsen_a_failed_write_must_not_be_seen(self) -> None:
        for workload, write, read in (("set", "add", "read"), ("queue", "enqueue", "drain")):
            failed = "".join(f"{{:process 7 :type :{kind} :f :{write} :value 2}}\n" for kind in ("invoke", "fail"))
            text = failed + edn((write, "1", "1"), (read, "nil", "[1 2]"))
            self.assertIn(f"{workload}.aborted", self.check(text, "--workload", workload, status=1))
            self.check(text, "--workload", workload, "--allow", f"{workload}.aborted", status=0)

    def test_jepsen_independent_keys_and_ids(self) -> None:
        text = edn(("add", "[:x 2]", "[:x 2]"), ("read", "[:y nil]", "[:y 2]"))
        self.assertIn("counter.too-high: key y", self.check(text, "--workload", "counter", status=1))
        self.assertIn("unique-ids.duplicated", self.check(edn(*[("generate", "nil", "5")] * 2), status=1))

    def test_jepsen_kafka(self) -> None:
        send = ("txn", "[[:send 1 5] [:send 1 6]]", "[[:send 1 [0 5]] [:send 1 [1 6]]]")
        poll = ("poll", "[[:poll]]", "[[:poll {1 [[0 5] [1 6]]}]]")
        subscribe = ("subscribe", "[1]", "[1]")
        self.assertIn("G1c) are not checked", self.check(edn(send, poll), status=4))
        self.assertIn("log.nonmonotonic-poll", self.check(edn(send, poll, ("assign", "[1]", "[1]"), poll), status=1))
        self.check(edn(send, poll, ("assign", "[2]", "[2]"), poll), status=4)
        self.assertIn("because consumers subscribe", self.check(edn(subscribe, send, poll, poll), status=4))
        backward = [("send", f"[[:send 1 {value}]]", f"[[:send 1 [{value - 5} {value}]]]") for value in (6, 5)]
        self.assertIn("log.nonmonotonic-send", self.check(edn(subscribe, *backward, poll), status=1))
        own = ("txn", "[[:send 1 5] [:poll]]", "[[:send 1 [0 5]] [:poll {1 [[0 5]]}]]")
        self.assertIn("log.precommitted-read", self.check(edn(own), status=1))

    def test_kafka_transactions_that_are_not_acknowledged(self) -> None:
        def polls(records: str, outcome: str = ":ok") -> str:
            return edn(("txn", "[[:poll]]", f"[[:poll {{1 [{records}]}}]]")).replace(":ok", outcome)

        sends = edn(("txn", "[[:send 1 5] [:send 1 6] [:send 1 7]]",
                     "[[:send 1 [0 5]] [:send 1 [1 6]] [:send 1 [2 7]]]")).replace(":ok", ":info")
        self.assertIn("log.lost", self.check(sends + polls("[1 6]"), status=1))
        self.check(sends + polls("[0 5]") + polls("[1 6]", ":fail") + polls("[1 6]"), status=4)
        self.assertIn("log.poll-skip", self.check(sends + polls("[0 5]") + polls("[2 7]", ":fail"), status=1))

    def test_causal_tests_are_refused_by_name(self) -> None:
        self.assertIn("jepsen.tests.causal\n", self.check(edn(("read-init", "[0 nil]", "[0 0]")), status=2))
        reverse = edn(("write", "[0 1]", "[0 1]"), ("read", "[0 nil]", "[0 #{1}]"))
        self.assertIn("jepsen.tests.causal-reverse", self.check(reverse, status=2))

    def test_a_workload_that_is_ignored_gets_a_warning_with_the_reason(self) -> None:
        text = "\n" + "\n".join(history_of("counter", "a add 2 > ok; a read > ok 2"))
        self.assertNotIn("warning", self.check(text, status=0))
        misspelled = text.replace("counter", "countr")
        self.assertRegex(self.check(misspelled, status=4), 'warning: standard input:2:1: .*"countr"')
        self.assertNotIn("warning", self.check(misspelled, "--model", "counter", status=0))

    def test_operations_without_a_workload_are_pointed_out(self) -> None:
        entries = [json.loads(line) for line in history_of("set", "a add 1 > ok; a add 2 > ok; b read! > ok [1]")]
        del entries[2]["workload"]
        for options in ([], ["--workload", "set"]):
            self.assertRegex(self.check("\n".join(map(json.dumps, entries)), *options, status=4),
                             "not part of this verdict: 2 lines .* line 3")

    def test_comment_lines_in_json(self) -> None:
        self.assertIn("G2-item", self.check("# one\n" + "\n// two\n".join(history_of("", WRITE_SKEW)), status=1))

    def test_options_that_do_not_apply_are_refused(self) -> None:
        for option in ("--total=3", "--total=x", "--isolation=snapshot", "--weaker", "--allow=lost",
                       "--workload=causal"):
            self.assertIn(option.split("=")[0], self.check(edn(("drain", "nil", "[]")), option, status=2))
        self.assertIn("needs --workload", self.check(edn(("add", "1", "1")), "--allow=set.stale", status=2))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
