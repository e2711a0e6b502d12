"""A violation is a fact, a pass has evidence, and everything else is undecided.

Usage: verdicts_test.py ORRERY
"""

import json
import pathlib
import shutil
import signal
import subprocess
import sys
from xml.etree import ElementTree

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from small_service import ASK, ASSERT, CRASH, FAULTY, doubts, repeated, service  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

LOAD = repeated(f"{ASK} && {ASSERT}", 16)
PANIC = "echo \"thread 'main' panicked at a.rs:1\""
RAFT = {"orrery": 1, "name": "raft", "duration": "3s", "recovery": "2s", "system": {"kind": "raft"},
        "workload": [{"kind": "kv", "rate": "20/s"}], "faults": [{"at": "500ms", "crash": "leader", "for": "100ms"}]}
FAILING = {**RAFT, "check": ["raft", {"id": "own", "never": "count(candidate) > 1"}]}  # in some seeds


class Inputs(ScenarioRuns):
    def expect(self, name: str, doubt: str | None) -> None:
        shutil.copytree(TESTS / "data/verdicts", self.directory, dirs_exist_ok=True)
        with self.subTest(name):
            report = json.loads(self.call("run", f"{name}.json", "--json", status=4 if doubt else 0))
            self.assertIn(doubt, doubts(report["results"][0]) or {None})

    @slow
    def test_a_pass_needs_evidence(self) -> None:
        needs.program("openssl")
        self.expect("control-all-fail", "suspicion.no_answers")
        self.expect("nothing-checked", "evidence.load")
        self.expect("tls-500", "evidence.checks")
        self.expect("undecided", "unchecked.linearizable")
        for name in ("one-endpoint", "one-server", "short-driver"):
            self.expect(name, "suspicion.failing_requests")

    @slow
    def test_correct_programs_violate_nothing(self) -> None:
        needs.program("redis-server")
        self.expect("quoted-exception", None)
        self.expect("only-sends", "suspicion.failing_requests")
        for name in ("final-too-early", "load-ends"):
            self.expect(name, "evidence.checks")
        for name in ("handled-keyerror", "handled-exception"):
            self.expect(name, "suspicion.logged_error")
        for name in ("name-holds", "process-ok"):
            self.expect(name, None)


class Suspicions(ScenarioRuns):
    @slow
    def test_one_line_promotes_or_dismisses_each(self) -> None:
        standby = "[ -e started ] && exec sleep 999; exec python3 -S server.py 0"
        final = {"final": {"f": ASSERT}, "drivers": {"d": repeated(ASK, 3)}}
        for name, claim, system in [
            ("crash_report", "no_report", service(drivers={"d": f"{PANIC}; {LOAD}"})),
            ("exception", "no_report", service(drivers={"d": f"python3 -S -c '[][1]'; {LOAD}"})),
            ("logged_error", "no_report", service(drivers={"d": f"echo KeyError; {LOAD}"})),
            ("invalid_assertion", "assertions", service(drivers={"d": f"echo assert=always name=x; {LOAD}"})),
            ("no_answers", "answers", service(99, drivers={"d": repeated(f"{ASK}; {ASSERT}", 24)})),
            ("failing_requests", "answers", service(99, drivers={"d": repeated(f"{ASK}; {ASSERT}")})),
            ("port_closed", "comes_back", service(nodes={"web": standby}, **final)),
            ("not_ready", "jobs_finish", service(nodes={"web": standby}, **final)),
        ]:
            with self.subTest(name):
                raised = doubts(self.result(system, 4, **FAULTY))
                self.assertIn(f"suspicion.{name}", raised)
                self.violates(f"programs.{claim}", system, **FAULTY, check=[f"suspicion.{name}"])
                self.assertEqual(self.passes(system, **FAULTY, check=[f"!{each}" for each in raised])["verdict"],
                                 "passed")

    def test_a_suspicion_hides_no_fact(self) -> None:
        self.violates("programs.jobs_pass", service(drivers={"d": f"{PANIC}; sleep 1; false"}), **FAULTY)
        self.violates("programs.no_report", service(drivers={"d": f"{PANIC}; sh -c 'kill -SEGV $$'; {LOAD}"}), **FAULTY)

    def test_a_stance_must_make_sense(self) -> None:
        for check, message in [(["evidence.load"], "only a suspicion"),
                               (["suspicion.exeption"], "suspicion.exception"),
                               (["suspicion.exception", "!suspicion.exception"], "found both"),
                               (["suspicion.exception", "!programs.no_report"], "cannot have")]:
            self.assertIn(message, self.refuses(service(), check=check))

    @slow
    def test_a_campaign_saves_its_run_and_shards_add_up(self) -> None:
        self.write(service(drivers={"d": f"{PANIC}; {LOAD}"}), **FAULTY)
        text, report = self.fuzz("3..4", "--summary", "summary.md", status=4)
        self.assertNotIn("confidence", text)
        self.assertRegex((self.directory / "summary.md").read_text(), r"(?s)\*\*Undecided\*\* .*replay: .* --seed 3`")
        (doubt,) = report["results"][0]["doubts"]
        self.assertEqual((report["verdict"], doubt["seed"], doubt["runs"]), ("undecided", 3, 2))
        self.assertIn(doubt["name"], self.call("run", f"out/{doubt['file']}", status=4))
        self.assertIn(doubt["name"], ElementTree.parse(self.directory / "out/junit.xml").find(".//error").text)
        self.assertEqual(json.loads(self.call("fuzz", "--resume", "out", "--json", status=4))["results"],
                         report["results"])
        for shard in "12":
            self.call("fuzz", "s.json", "--seeds", "3..4", "--shard", f"{shard}/2", "--out", shard, status=4)
        merged = json.loads(self.call("merge", "2/report.json", "1/report.json", "--json", status=4))
        self.assertEqual(merged["results"], report["results"])

    @slow
    def test_a_promoted_one_is_minimized_and_rechecked(self) -> None:
        self.write(service(99, drivers={"d": repeated(f"{ASK}; {ASSERT}")}), **FAULTY,
                   check=["suspicion.failing_requests"])
        (group,) = self.fuzz("1..2", status=1)[1]["groups"]
        self.assertTrue(group["shrunk"])
        self.call("recheck", "out", status=1)
        fixed = ("recheck", "out", "--seeds", "2", "--set", "system.nodes.web=exec python3 -S server.py 0")
        self.assertIn("it takes 10 to tell", self.call(*fixed, status=4))
        self.call(*fixed, "--set", f"system.drivers.d={LOAD}", status=0)
        self.assertIn("evidence.checks", self.call(*fixed, "--set", f"system.drivers.d={repeated(ASK)}", status=4))


class Campaigns(ScenarioRuns):
    def test_confidence_needs_evidence(self) -> None:
        (self.directory / "s.json").write_text(json.dumps(RAFT))
        text, report = self.fuzz("3", "-v", status=0)
        self.assertRegex(text, r"evidence +3 faults fired, \d+ operations succeeded, [\d,]+ checks after a fault")
        self.assertIn("confidence", text)
        text, report = self.fuzz("3", "--set", "faults=[]", status=4)
        self.assertEqual(report["verdict"], "undecided")
        self.assertNotIn("confidence", text)
        self.call("merge", "out/report.json", status=4)
        text, _ = self.fuzz("3", "--set", "faults=[]", "--set", 'check=["!evidence.faults"]', status=0)
        self.assertNotIn("confidence", text)

    @slow
    def test_what_was_not_exercised_is_no_violation(self) -> None:
        for system, rest, name in [
            (service(drivers={"d": LOAD}, assertions={"other": "always"}), {}, "unchecked.assertion"),
            (service(drivers={"d": LOAD}, assertions={"other": "reachable"}), {}, "unchecked.assertion"),
            (service(drivers={"d": LOAD}), {"faults": [CRASH, {"at": "2s", "drop": "Datagram", "for": "1ms"}]},
             "unchecked.fault"),
        ]:
            self.write(system, **{**FAULTY, **rest})
            self.assertEqual(doubts(self.fuzz("1", status=4)[1]["results"][0]), {name})

    @slow
    def test_it_first_runs_without_faults(self) -> None:
        self.write(service(drivers={"d": f"{LOAD}; false"}), **FAULTY)
        text, report = self.fuzz("50", "--no-shrink", status=1)
        self.assertIn("fails even without faults", text)
        self.assertEqual((report["seeds_run"], report["results"][0]["faults"]), (1, []))
        self.call("run", "out", status=1)
        self.assertEqual(self.fuzz("2", "--no-shrink", "--no-baseline", status=1)[1]["seeds_run"], 2)

    def test_fault_times_can_count_from_the_setup(self) -> None:
        system = service(setup={"s": "sleep 15"}, drivers={"d": LOAD})
        self.assertIn("evidence.faults", doubts(self.result(system, 4, **FAULTY)))
        result = self.passes({**system, "count_from_setup": True}, **FAULTY)
        self.assertAlmostEqual(self.times("* crash web")[0], 16, delta=0.1)
        self.assertAlmostEqual(result["simulated_ns"] / 1e9, 35, delta=0.1)

    @slow
    def test_the_shrinker_counts_from_the_setup_too(self) -> None:
        self.write(service(99, setup={"s": "sleep 15"}, final={"f": ASK}, count_from_setup=True),
                   **{**FAULTY, "faults": [{"every": "1s", "crash": "web", "lose": "nothing", "for": "100ms"}]})
        (group,) = self.fuzz("1", status=1)[1]["groups"]
        (fault,) = json.loads((self.directory / "out" / group["file"]).read_text())["faults"]
        self.assertEqual(fault["at"], "1s")

    def stopped_after_a_failure(self, how: signal.Signals) -> None:
        (self.directory / "s.json").write_text(json.dumps(FAILING))
        command = [self.orrery, "fuzz", "s.json", "--seeds", "1000000", "--jobs", "1", "--out", "out", "--no-baseline"]
        with subprocess.Popen(command, cwd=self.directory, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as fuzz:
            next(line for line in fuzz.stderr if line.startswith(b"seed "))
            fuzz.send_signal(how)
            fuzz.communicate()

    def test_a_killed_campaign_keeps_its_failure(self) -> None:
        self.stopped_after_a_failure(signal.SIGKILL)
        self.assertIn(" is violated", self.call("run", "out", status=1))

    def test_an_interruption_is_an_error_in_junit(self) -> None:
        self.stopped_after_a_failure(signal.SIGTERM)
        self.assertIn("interrupted", ElementTree.parse(self.directory / "out/junit.xml").find(".//error").text)

    def test_recheck_runs_as_many_seeds_as_fuzz_announces(self) -> None:
        (self.directory / "s.json").write_text(json.dumps(FAILING))
        group = self.fuzz("20", "--no-shrink", "--no-baseline", status=1)[1]["groups"][0]
        printed = self.call("recheck", f"out/{group['file']}", "--set",
                            'check=["raft", {"id": "own", "never": "count(leader) > 2"}]', "--json", "-q", status=0)
        (result,) = json.JSONDecoder().raw_decode(printed)[0]["results"]
        self.assertEqual(result["stages"][-1]["planned"], group["findability"]["clean_seeds_for_95"])
        self.assertEqual(result["test"]["verdict"], "passed")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
