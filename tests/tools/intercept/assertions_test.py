"""Assertions that programs print, and how failures are reported and kept.

Usage: assertions_test.py ORRERY
"""

import json
import pathlib
import shlex
import sys
import xml.etree.ElementTree as ET

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

COIN = "[ $(od -An -N1 -tu1 /dev/urandom) -lt 128 ]"


def printed(kind: str, name: str, **fields: object) -> str:
    return "printf '%s\\n' " + shlex.quote(json.dumps({"assert": kind, "name": name, **fields}))


def sent(kind: str, must_hit: bool, hit: bool, condition: bool) -> str:
    fields = {
        "id": "p",
        "message": "p",
        "assert_type": kind,
        "must_hit": must_hit,
        "hit": hit,
        "condition": condition,
        "location": {"file": "a.go", "function": "main", "begin_line": 7},
        "details": None,
    }
    return f"echo {shlex.quote(json.dumps({'antithesis_assert': fields}))} >> $ANTITHESIS_OUTPUT_DIR/sdk.jsonl"


def node(*commands: str) -> dict:
    return {"nodes": {"n1": "; ".join([*commands, "sleep 100"])}}


class Assertions(ScenarioRuns):
    def test_a_violation_has_the_name_details_and_location(self) -> None:
        line = printed(
            "always", "total is conserved", holds=False, details={"total": 310, "a": 1}, location="audit.py:12"
        )
        violation = self.violates("assert: total is conserved", node("echo checking", line, "exit 1"))
        self.assertEqual(
            violation["evidence"], '"total is conserved" is false on n1 at audit.py:12: {"total":310,"a":1}'
        )
        self.assertEqual(violation["last_lines"], {"n1": ["checking"]})

    def test_the_tabs_of_a_stack_trace_are_shown_as_spaces(self) -> None:
        self.write(node(r"printf 'at\tmain\n'", printed("always", "p", holds=False)))
        self.assertIn("n1 | at    main", self.call("run", "s.json", status=1))

    def test_each_kind_has_its_status(self) -> None:
        claims = self.passes(
            node(
                printed("always", "a", holds=True),
                printed("sometimes", "s", holds=False),
                printed("sometimes", "t", holds=True),
                printed("reachable", "r"),
            )
        )["claims"]
        self.assertEqual(
            {each["name"]: each["status"] for each in claims if each["name"].startswith("assert")},
            {"assert: a": "held", "assert: s": "not_reached", "assert: t": "reached", "assert: r": "reached"},
        )
        self.violates("assert: u", node("printf 'INFO '", printed("unreachable", "u")))

    def test_check_and_expect_can_name_one(self) -> None:
        system = node(printed("always", "a", holds=False), "sleep 1", printed("always", "b", holds=False))
        self.violates("assert: b", system, check=["programs", "!assert: a"])
        self.violates("assert: b", system, check=["!defaults", "assert: b"])
        self.passes(system, check=["programs", "!programs.assertions"])
        self.passes(system, expect={"violates": "assert: a"})
        self.passes(node(printed("reachable", "r")), expect={"sometimes": "assert: r"})

    def test_names_and_needed_files_may_have_dots(self) -> None:
        (self.directory / "lib.so").touch()
        names = {"assertions": {"v1.2 starts": "reachable"}, "needs": {str(self.directory / "lib.so"): "libc6"}}
        self.passes({**node(printed("reachable", "v1.2 starts")), **names}, expect={"sometimes": "assert: v1.2 starts"})

    def test_a_mistake_in_an_assertion_is_no_pass(self) -> None:
        self.promoted = ("invalid_assertion",)
        for line, message in (
            (printed("alwyas", "a", holds=False), "to be always"),
            (printed("always", "a"), "true or false"),
            (printed("always", "a", holds="false"), "true or false"),
            (printed("always", "", holds=True), "a string"),
            ("""echo "{'assert': 'always', 'holds': False}" """, "one JSON object"),
            (printed("always", "a", holds=True) + ";" + printed("reachable", "a"), "names both"),
        ):
            with self.subTest(line):
                self.assertIn(message, self.violates("programs.assertions", node(line))["evidence"])
        self.passes(
            node("""echo '{"msg": "assert", "attr": {"assert": 1}}'; echo '{"assert": 3}'; echo 'assert {x}'""")
        )

    @slow
    def test_sdk_messages_give_the_results_of_antithesis(self) -> None:
        for kind, must_hit, hit, condition, outcome in (
            ("always", True, True, True, "pass"),
            ("always", True, True, False, "violation"),
            ("always", True, False, False, "shortfall"),
            ("always", False, False, False, "pass"),
            ("always", False, True, False, "violation"),
            ("sometimes", True, True, True, "pass"),
            ("sometimes", True, True, False, "shortfall"),
            ("sometimes", True, False, True, "shortfall"),
            ("reachability", True, True, False, "pass"),
            ("reachability", True, False, True, "shortfall"),
            ("reachability", False, True, True, "violation"),
            ("reachability", False, True, False, "violation"),
            ("reachability", False, False, False, "pass"),
        ):
            with self.subTest(kind=kind, must_hit=must_hit, hit=hit, condition=condition):
                self.write(node(sent(kind, must_hit, hit, condition)))
                text, report = self.fuzz("1..1", "--no-shrink", status=1 if outcome == "violation" else 4)  # no faults
                doubts = {each["name"] for each in report["results"][0]["doubts"]}
                self.assertEqual("unchecked.assertion" in doubts, outcome == "shortfall")
                self.assertEqual("a.go:7 in main" in text, outcome == "violation")
                self.assertEqual(len(report["groups"]), outcome == "violation")

    def test_a_campaign_says_how_often_one_was_evaluated(self) -> None:
        self.write(node(f"if {COIN}; then {printed('always', 'a', holds=True)}; fi"), check=["programs", "assert: a"])
        text, report = self.fuzz("1..12", status=4)
        (own,) = [each for each in report["results"][0]["obligations"] if each["id"] == "property:assert: a"]
        self.assertTrue(0 < own["runs_met"] < 12)
        self.assertEqual(own["runs_unmet"], 12 - own["runs_met"])
        self.assertNotIn("confidence", text)  # there are no faults
        self.write(node("true"), check=["programs", "assert: a"])
        text, _ = self.fuzz("1..2", status=4)
        self.assertIn('the assertion "a" was never evaluated', text)
        self.assertNotIn("confidence", text)

    def test_several_runs_are_counted_by_name(self) -> None:
        one, other = printed("reachable", "one"), printed("reachable", "other")
        result = self.passes(node(f"if {COIN}; then {one}; else {other}; fi"), runs=1)
        self.assertEqual(len(result["sometimes"]), 1)
        runs = json.loads(self.call("run", "s.json", "--set", "runs=8", "--json", status=0))["results"][0]["sometimes"]
        self.assertEqual((len(runs), sum(each["runs"] for each in runs)), (2, 8))


class Failures(ScenarioRuns):
    @slow
    def test_each_name_and_each_last_message_is_a_failure_of_its_own(self) -> None:
        for one, other in (
            (printed("unreachable", "a/b"), printed("unreachable", "a b")),
            ("echo money is not conserved: $$$(date +%N); exit 1", "echo a job was done twice; exit 1"),
        ):
            self.write(node(f"if {COIN}; then {one}; else {other}; fi"))
            self.assertEqual(len(self.fuzz("1..8", "--no-shrink", status=1)[1]["groups"]), 2)

    @slow
    def test_the_files_of_a_campaign_have_the_words_of_the_program(self) -> None:
        name = 'no <b>"money"</b> is lost ../\x1b[2J'
        self.write(
            {
                "nodes": {"db": r"printf 'saved \377 t17\n'; sleep 100"},
                "final": {"audit": printed("always", name, holds=False, details={"id": "t17"})},
            },
            faults=[{"every": "2s", "pause": "db", "for": "100ms"}],
            budget={"nodes": 1},
        )
        text, report = self.fuzz("1..2", "--no-baseline", status=1)
        (group,) = report["groups"]
        self.assertNotIn("\x1b", text)
        self.assertEqual(group["failure"]["claim"], "assert: " + name)
        self.assertRegex(group["failure"]["last_lines"]["db"][0], "saved . t17")
        self.assertRegex(group["file"], r"^assert-no-b-money-b-is-lost-2J-\w{6}\.json$")
        self.assertTrue(group["shrunk"])
        self.assertIn(f"orrery shell out/{group['file']} --node", text)
        self.assertIn(b"saved \xff t17", (self.directory / "out" / group["log"]).read_bytes())
        failure = ET.parse(self.directory / "out" / "junit.xml").find(".//failure")
        self.assertIn('{"id":"t17"}', failure.get("message"))
        self.assertIn("db | saved", failure.text)
        self.assertIn("every seed ended at a known failure",
                      self.call("fuzz", "s.json", "--seeds", "1..2", "--known", "out", "--no-baseline", status=4))

    def test_a_kept_failure_is_a_regression_test(self) -> None:
        script = self.directory / "audit.sh"
        script.write_text(printed("always", "a", holds=False))
        self.write({**node("true"), "final": {"audit": "sh {cwd}/audit.sh"}})
        kept = "out/" + self.fuzz("1..1", status=1)[1]["groups"][0]["file"]
        self.call("run", kept, status=1)
        script.write_text("sleep 1000")
        self.assertIn("programs.jobs_finish", self.call("run", kept, status=1))
        script.write_text(printed("always", "a", holds=True))
        self.call("run", kept, status=0)

    def test_evidence_of_a_pattern_is_the_line(self) -> None:
        violation = self.violates(
            "conserved",
            {**node("echo 'BROKEN: total is 310, not 300'"), "facts": {"broken": "BROKEN"}},
            check=["!defaults", {"id": "conserved", "never": "fact Logged[what=='broken']"}],
        )
        self.assertIn('n1 printed "BROKEN: total is 310, not 300"', violation["evidence"])

    def test_evidence_says_that_an_event_came_too_early(self) -> None:
        violation = self.violates(
            "finishes",
            {**node("sleep 1; echo done"), "facts": {"done": "done"}},
            faults=[{"at": "2s", "pause": "n1", "for": "500ms"}],
            check=["!defaults", {"id": "finishes", "eventually": "fact Logged[what=='done']", "within": "2s"}],
        )
        self.assertIn("it was true at 1s, before the faults ended at 2.5s", violation["evidence"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
