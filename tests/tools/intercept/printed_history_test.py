"""How a run checks and exports the histories that programs print, and how it checks their error lines.

Usage: printed_history_test.py ORRERY
"""

import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402
from workload_histories import WRITE_SKEW, history_of  # noqa: E402

LOST = history_of("set", "a add 1 > ok; a read > ok []")
CHECK = ["programs", "suspicion.unchecked_history"]


def printing(lines: list[str], **options: str) -> dict:
    return {"nodes": {"n1": "cat lines; sleep 1; echo done; exec sleep 100"}, "files": {"lines": lines}, **options}


class PrintedHistories(ScenarioRuns):
    def assert_verdicts(self, system: dict, violated: str | None, status_of_check: int) -> str:
        """Returns the output of both the run and the check of its exported history."""
        self.write(system, check=CHECK)
        report = self.call("run", "s.json", "--history", "h.jsonl", status=1 if violated else 0)
        if violated:
            self.assertRegex(report, f"violation +{violated} ")
        return report + self.call("check", "h.jsonl", status=status_of_check)

    def test_transactions_are_checked_at_the_stated_level(self) -> None:
        for workload, violated in (("list-append", "programs.list_append"), ("", "programs.history")):
            lines = history_of(workload, WRITE_SKEW)
            self.assertIn("G2-item", self.assert_verdicts(printing(lines), violated, 1))
            self.assert_verdicts(printing(lines, isolation="snapshot"), None, 0)

    def test_an_allowed_anomaly_hides_no_other(self) -> None:
        script = "a enqueue 1 > ok; a drain > ok [1,1]"
        self.assert_verdicts(printing(history_of("queue", script)), "programs.queue", 1)
        self.assert_verdicts(printing(history_of("queue", script), allow="queue.duplicated"), None, 0)
        lines = history_of("queue", "a enqueue 2 > ok;" + script)
        self.assert_verdicts(printing(lines, allow="queue.duplicated"), "programs.queue", 1)

    def test_unique_ids(self) -> None:
        lines = history_of("unique-ids", "a generate > ok 1; b generate > ok 1")
        self.assert_verdicts(printing(lines), "programs.unique_ids", 1)

    def test_wrong_options_are_refused(self) -> None:
        self.assertIn("duplicated", self.refuses(printing(LOST, allow="queue.twice")))
        self.assertIn("read-committed", self.refuses(printing(LOST, isolation="high")))
        self.assertIn("harmless_errors", self.refuses(printing(LOST, harmless_errors="(")))

    @slow
    def test_invalid_lines_do_not_pass(self) -> None:
        for lines in (history_of("sett", "a add 1"), history_of("set", "a put 1"), history_of("set", "a read > ok 5"),
                      history_of("set", "a add 1 > ok; a ok"), [LOST[0][:-1]], [LOST[0].replace('"', "'")],
                      [LOST[0].replace("process", "client")], [LOST[0], "warning: " + LOST[1][:-1]],
                      [LOST[0], LOST[1].replace("ok", "fine")], [LOST[0], '{"type": "ok"}']):
            with self.subTest(lines):
                self.assert_verdicts(printing(lines), "programs.history_checked", 2)

    def test_the_logs_of_servers_are_not_entries(self) -> None:
        logs = ['{"type": "audit", "workload": "oltp"}', '{"process": 7, "msg": "started"}', "{ process exited"]
        self.assert_verdicts(printing(history_of("counter", "a read > ok 0") + logs), None, 0)

    def test_a_check_without_a_verdict_does_not_pass(self) -> None:
        self.assert_verdicts(printing(LOST[:2]), "programs.history_checked", 4)
        self.write(printing(LOST[:2]), check=["programs", "!programs.history_checked"])
        self.assertIn("no read succeeded", self.call("run", "s.json", status=4))

    def test_a_history_that_observes_nothing_does_not_pass(self) -> None:
        for workload, script in [("lock", "a acquire > ok false"), ("", "a read > fail"),
                                 ("set", "a add 1 > ok; a read > ok [1]; a read! > info"),
                                 ("set", "a add 1 > ok; a read > ok [1]; a add@k 1 > fail; a read@k > fail"),
                                 ("list-append", 'a txn [["append",1,1]] > ok [["append",1,1]]')]:
            with self.subTest(script):
                self.violates("programs.history_checked", printing(history_of(workload, script)), check=CHECK)

    def test_a_history_in_which_no_read_follows_a_write_gets_a_warning(self) -> None:
        for script, warns in [("a add 1 > fail; a read > ok 0", True), ("a read > ok 0; a add 1 > ok", True),
                              ("a add@k 1 > ok; a read > ok 0", True), ("a add 1 > ok; a read > ok 1", False)]:
            result = self.violates_nothing(printing(history_of("counter", script)), check=CHECK)
            self.assertEqual("no read followed" in str(result), warns)
        self.assertIn('no "read"', str(self.result(printing(history_of("", "a write 1 > ok; a read > fail")), 4)))

    def test_a_key_without_an_acknowledged_write_leaves_the_verdict_to_the_others(self) -> None:
        idle = history_of("set", "b add@k 1 > info; c read@k > ok []")
        self.violates("programs.history_checked", printing(idle), check=CHECK)
        self.passes(printing(idle + history_of("set", "a add 1 > ok; a read > ok [1]")))

    def test_an_excluded_workload_hides_no_other(self) -> None:
        bank = history_of("bank", 'b read > ok {"0":-1}')
        self.passes(printing(bank), check=["programs", "!programs.bank"])
        self.violates("programs.set", printing(bank + LOST), check=["programs", "!programs.bank"])

    def test_a_run_that_stops_early_is_checked(self) -> None:
        self.violates("programs.set", printing(LOST), stop="fact Printed[line=='done']")

    def test_entries_without_a_workload_are_exported(self) -> None:
        restarted = history_of("", "a put@x 0 > ok; a put@x 1; a get@x > ok 1")
        self.assertIn("3 operations", self.assert_verdicts(printing(restarted), None, 0))
        twice = history_of("", "a acquire > ok true; b acquire > ok true")
        self.assert_verdicts(printing(twice, history="mutex"), "programs.history", 1)
        mixed = history_of("counter", "c read > ok 0") + twice
        self.assert_verdicts(printing(mixed, history="mutex"), "programs.history", 1)

    def test_an_open_operation_does_not_hide_a_violation(self) -> None:
        self.assert_verdicts(printing(history_of("", "b put 1 > ok; a get; b get > ok")), "programs.history", 1)


class ErrorLines(ScenarioRuns):
    REPEATED = "for i in $(seq 15); do echo ERROR: bad page $i; sleep 2; done"

    def status(self, before: str, after: str, wait: int = 20, check: str = "suspicion.new_errors", exits: int = 0,
               **options: str) -> str:
        """The server runs one command before its crash, and another after it."""
        command = f"if [ -e started ]; then {after}; else touch started; {before}; fi; exec sleep 100"
        system = {"nodes": {"n1": command}, "final": {"idle": f"sleep {wait}"}, **options}
        crash = {"at": "2s", "crash": "n1", "lose": "nothing", "for": "1s"}
        rest = {"faults": [crash], "budget": "none", "check": [check]}
        claims = (self.result(system, exits, **rest) if exits else self.violates_nothing(system, **rest))["claims"]
        return next(each["status"] for each in claims if each["name"] == "programs.no_new_errors")

    def test_a_new_error_that_persists_is_a_violation(self) -> None:
        self.assertEqual(self.status("echo ERROR: no license", self.REPEATED, exits=1), "violated")
        unusual = self.REPEATED.replace("ERROR", "oops")
        self.assertEqual(self.status("true", unusual, exits=1, errors="^oops"), "violated")

    def test_the_warnings_of_redis_are_errors(self) -> None:
        redis = self.REPEATED.replace("ERROR:", "7:M 14 Nov 2023 22:13:20.010 '#'")
        self.assertEqual(self.status("true", redis, exits=1), "violated")

    def test_an_error_that_begins_with_a_clock_fault_is_not_learned_as_usual(self) -> None:
        system = {"nodes": {"n1": f"sleep 3; {self.REPEATED}"}, "final": {"idle": "sleep 20"}}
        self.violates("programs.no_new_errors", system, budget="none", check=["!defaults", "suspicion.new_errors"],
                      faults=[{"at": "2s", "clock_jump": "n1", "by": "1s"}])

    def test_other_errors_are_not(self) -> None:
        self.assertEqual(self.status("echo ERROR: bad page 99", self.REPEATED), "held")
        self.assertEqual(self.status("true", self.REPEATED.replace("15", "4")), "held")
        self.assertEqual(self.status("true", "sleep 15; for i in 1 2 3 4; do echo ERROR: timeout; done"), "held")
        self.assertEqual(self.status("true", self.REPEATED, harmless_errors="bad page"), "held")

    def test_an_error_that_stops_before_the_run_ends_was_part_of_the_recovery(self) -> None:
        self.assertEqual(self.status("true", self.REPEATED, wait=35, exits=1, final_timeout="1m"), "violated")
        self.assertEqual(self.status("true", self.REPEATED, wait=45, final_timeout="1m"), "held")

    def test_it_is_off_by_default_and_a_short_run_does_not_check_it(self) -> None:
        self.assertEqual(self.status("true", self.REPEATED, check="programs"), "ignored")
        self.assertEqual(self.status("true", self.REPEATED, wait=1), "not_judged")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
