"""Probes and test suites, by which a user says what "working" means.

Usage: probes_test.py ORRERY
"""

import json
import pathlib
import shutil
import subprocess
import sys
from xml.etree import ElementTree

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from small_service import ASK, CRASH, FAULTY, doubts, repeated, service  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

RECOVERS = "programs.recovers"
LATER = {"at": "4s", "pause": "web", "for": "1ms"}
LOAD = {"drivers": {"d": repeated(ASK, 3)}}


class Probes(ScenarioRuns):
    def test_faults_and_final_checks_wait_for_it(self) -> None:
        late = f"[ -e once ] && {ASK} || {{ touch once; sleep 2; false; }}"
        result = self.passes(service(6, probes={"p": late}, final={"f": ASK}, count_from_setup=True, **LOAD), **FAULTY)
        self.assertEqual(result["evidence"]["checks_after_fault"], 10)
        before, after, *_, last = self.times("p | status 200")
        self.assertAlmostEqual(self.times("* crash web")[0], before + 1, delta=0.1)
        self.assertGreater(after, before + 7.5)
        self.assertAlmostEqual(self.times("f | status 200")[0], last, delta=0.1)

    def test_it_has_a_deadline(self) -> None:
        self.passes(service(19, probes={"p": ASK}, recovery_timeout="20s", **LOAD), **FAULTY)
        violation = self.violates(RECOVERS, service(21, probes={"p": ASK}, recovery_timeout="20s"), **FAULTY)
        self.assertIn("after the faults: it exited with status 1: status 500", violation["evidence"])

    def test_it_must_succeed_before_the_faults(self) -> None:
        for probe, reason in [(f"{ASK} typo", "status 404"), ("sleep 999", "killed after 10s")]:
            violation = self.violates("programs.jobs_finish", service(probes={"p": probe}), **FAULTY)
            self.assertRegex(violation["evidence"], f"before any fault: .*{reason}")
            self.assertFalse(self.times("* crash"))

    def test_an_attempt_may_hang_or_throw(self) -> None:
        for failure in ("sleep 999", "python3 -S -c 'assert False'"):
            self.passes(service(3, probes={"p": f"{ASK} || {failure}"}, **LOAD), **FAULTY)

    def test_one_that_tests_nothing_is_no_evidence(self) -> None:
        for probe in ("true", f"{ASK}; echo 'ok 1 - a # SKIP no server'"):
            self.assertEqual(doubts(self.result(service(probes={"p": probe}, **LOAD), 4, **FAULTY)),
                             {"unchecked.probe", "evidence.checks"})

    def test_one_that_ignores_server_errors_is_no_evidence(self) -> None:
        self.assertIn("unchecked.probe", doubts(self.result(service(99, probes={"p": f"{ASK}; true"}), 4, **{
            **FAULTY, "faults": [CRASH, LATER]})))

    def test_bad_options(self) -> None:
        self.assertIn("probe_timeout", self.refuses(service(probes={"p": ASK}, probe_timeout="0s")))
        self.assertIn("no probe or suite", self.refuses(service(probes={"p": ASK}, waits_for={"web": "p"})))
        self.assertIn("tolerated_failures", self.refuses(service(suites={"s": ASK}, tolerated_failures="(")))

    def test_a_ready_command_backs_off(self) -> None:
        system = {"nodes": {"n1": "sleep 45; wc -l <tries; touch up; sleep 99"}, "ready_interval_max": "2s",
                  "ready": {"n1": "echo >>tries; test -e up"}}
        self.passes(system, duration="48s")
        self.assertRegex((self.directory / "s.log").read_text(), r"\| [34]\d\n")


class Suites(ScenarioRuns):
    def test_it_is_the_load_and_may_fail_during_the_faults(self) -> None:
        (self.directory / "in-project").touch()
        suite = f"test -e in-project && echo id $(cat /proc/sys/kernel/random/uuid) && {ASK}"
        result = self.passes(service(suites={"s": suite}, suite_pause="200ms"), **FAULTY)
        self.assertIn("Connection refused", str(result["warnings"]))
        ids = [line.split()[-1] for line in (self.directory / "s.log").read_text().splitlines() if "| id " in line]
        self.assertTrue(len(set(ids)) == len(ids) > 5, ids)

    def test_tolerated_failures(self) -> None:
        system = service(1, suites={"s": ASK}, suite_pause="200ms")
        rest = {**FAULTY, "faults": [CRASH, LATER]}
        self.passes({**system, "tolerated_failures": "refused|status 500"}, **rest)
        violation = self.violates("programs.jobs_pass", {**system, "tolerated_failures": "refused"}, **rest)
        self.assertIn("status 500", violation["evidence"])

    def test_the_whole_message_of_a_test_counts_and_its_name_does_not(self) -> None:
        def system(report: str) -> dict:
            return service(suites={"s": f"{ASK} || {{ printf '{report}'; false; }}"}, suite_pause="200ms",
                           tolerated_failures="^refused$")

        self.passes(system("not ok 1 a\\n  " + "long " * 99 + "\\n  refused\\n"), **FAULTY)
        self.violates("programs.jobs_pass", system("not ok 1 refused\\n"), **FAULTY)

    @slow
    def test_each_test_that_fails_the_run_is_a_junit_case(self) -> None:
        tap = "not ok 1 - sign up\\n# conflict\\nnot ok 2 - pay\\n# refused\\nok 3 - browse\\n"
        suite = f"{ASK} || {{ printf '{tap}'; false; }}"
        both = {"test s: sign up": "seed 1: conflict", "test s: pay": "seed 1: refused"}
        for system, expected in [
            (service(999, suites={"s": suite}, recovery_timeout="1s"), both),
            (service(999, suites={"s": suite}, suite_pause="200ms", tolerated_failures="refused"),
             {"test s: sign up": "seed 1: conflict"}),
            (service(999, final={"s": suite}), both),
        ]:
            self.write(system, **FAULTY)
            self.fuzz("1", "--no-shrink", status=1)
            self.call("run", "s.json", "--junit", "run.xml", status=1)
            for file in ("out/junit.xml", "run.xml"):
                cases = ElementTree.parse(self.directory / file).iterfind(".//testcase[failure]")
                self.assertEqual({each.get("name"): each.find("failure").get("message") for each in cases
                                  if each.get("name").startswith("test ")}, expected, file)

    @slow
    def test_only_a_failed_request_excuses_a_failed_test(self) -> None:
        rest = {**FAULTY, "faults": [CRASH, LATER]}
        self.passes(service(1, suites={"s": ASK}, suite_pause="200ms"), **rest)
        fails = "{ echo not ok 1 reset; echo '# lost'; false; }"
        wrong_once = f"{ASK} && echo >>/node/n && [ $(wc -l </node/n) != 2 ] || {fails}"
        system = service(suites={"s": wrong_once}, suite_pause="200ms")
        self.assertEqual(doubts(self.result(system, 4, **rest)), {"suspicion.test_failure"})
        self.violates("programs.jobs_pass", system, **rest, check=["suspicion.test_failure"])
        self.violates("programs.jobs_pass", {**system, "tolerated_failures": "reset"}, **rest)

    def test_a_test_that_now_skips_itself_has_not_recovered(self) -> None:
        suites = {"s": f"echo ok 1; {ASK} && echo ok 2 || echo 'ok 2 # SKIP'"}
        self.assertIn("unchecked.probe", doubts(self.result(service(999, suites=suites), 4, **FAULTY)))
        suites = {"s": f'{ASK} && t="<testcase/>"; echo "<testsuite><testcase/>$t</testsuite>" >{{junit}}'}
        self.passes(service(3, suites=suites), **FAULTY)
        self.assertIn("only 1 of its 2", self.violates(RECOVERS, service(999, suites=suites), **FAULTY)["evidence"])

    def test_it_may_take_longer_than_the_recovery_timeout(self) -> None:
        self.passes(service(suites={"s": f"{ASK} && sleep 15"}, recovery_timeout="5s", count_from_setup=True), **FAULTY)

    def test_a_report_counts_once_and_outweighs_the_status(self) -> None:
        report = "<testsuite><testcase name=\"pay\"><failure message=\"a &lt; b\"/></testcase></testsuite>"
        suites = {"s": f"{ASK} || echo '{report}' >{{junit}}"}
        self.passes(service(3, suites=suites), **FAULTY)
        self.assertIn("pay: a < b", self.violates(RECOVERS, service(999, suites=suites), **FAULTY)["evidence"])


class RealRunners(ScenarioRuns):
    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(TESTS / "data/suites", self.directory, dirs_exist_ok=True)

    def check(self, command: str, test: str, tests: int) -> None:
        """The server is killed once. `volatile` then forgets its notes, and `sleep` never answers again."""
        def generated(option: str, line: str, server: str, outage: str = "100ms") -> tuple[str, ...]:
            shutil.rmtree(self.directory / "x", ignore_errors=True)
            self.assertIn("not checked", self.call("new", "x", "--programs", f"api={server}", option, line, status=0))
            kill = {"at": "1.3s", "crash": "api", "lose": "nothing", "for": outage}
            return "x", "--set", f"faults={json.dumps([kill])}", "--set", "system.recovery_timeout=1s"

        def signature(server: str, outage: str) -> str:
            text = self.call("fuzz", *generated("--driver", f"suite=PAUSE=1 {command}", server, outage), "--seeds", "1",
                             "--no-baseline", status=1)
            return "\n".join(line for line in text.splitlines() if line.startswith("  signature "))

        good = "python3 notes.py"
        self.assertRegex(self.call("run", *generated("--suite", f"suite={command}", good), "-v", status=0),
                         f" {max(10, 2 * tests)} checks after a fault")
        dead = f"[ -e started ] && exec sleep 999; touch started; exec {good}"
        self.assertIn(test, self.call("run", *generated("--suite", f"suite={command}", dead), status=1))
        self.assertIn("no fault fired while the load ran",
                      self.call("run", *generated("--driver", f"suite={command}", good), status=4))
        self.assertNotEqual(signature(f"{good} volatile", "100ms"), signature(good, "2s"))

    @slow
    def test_pytest(self) -> None:
        needs.file("/usr/lib/python3/dist-packages/pytest")
        self.check("/usr/bin/python3 -m pytest -q -k '0 or 1'", "test_a_note_is_kept[0]", 2)

    @slow
    def test_node(self) -> None:
        needs.program("node")
        self.check("node --test --test-reporter=tap notes.test.js", "note 0 is kept", 10)

    @slow
    def test_go(self) -> None:
        needs.program("go")
        subprocess.run(["go", "test", "-c", "-o", "notes.bin"], cwd=self.directory, check=True)
        self.check("./notes.bin", "TestNotesAreKept", 1)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
