"""A question for students can fail only the run that it was written for: `orrery run` with the scenario's own seed.

Usage: questions_test.py ORRERY    (from the repository root)
"""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "layout"))
from unittest_summary import components, run_and_summarise  # noqa: E402

# A correct system, and a question that has no true option with any seed.
BROKEN_LESSON = {
    "name": "broken question",
    "seed": 3,
    "duration": "100ms",
    "system": {"kind": "echo", "nodes": 1},
    "workload": [{"id": "w", "kind": "words", "clients": 1, "think": "10ms"}],
    "faults": [{"id": "pause", "at": "20ms", "pause": "n1", "for": "10ms"}],
    "check": [{"id": "bounded", "never": "n1.heard > 100000"}],
    "ask": [{"at": "50ms", "question": "How many messages has n1?", "options": [500, 600], "answer": "n1.heard"}],
}


def orrery(*arguments):
    return subprocess.run([sys.argv[1], *arguments], capture_output=True, text=True, check=False)


class QuestionsTest(unittest.TestCase):
    def lesson(self, **changes):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        path = pathlib.Path(directory.name, "lesson.json")
        path.write_text(json.dumps({**BROKEN_LESSON, **changes}))
        return str(path)

    def expect(self, status, *arguments):
        done = orrery(*arguments)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout

    def test_the_lessons_own_run_fails(self):
        for seed in ([], ["--seed", "3"]):
            result = json.loads(self.expect(1, "run", self.lesson(), *seed, "--json"))["results"][0]
            self.assertEqual([each["what"] for each in result["expectations"] if not each["ok"]], ["question 1"])

    @components
    def test_validate_reports_the_question(self):
        done = orrery("validate", self.lesson(), "--sheets")
        self.assertEqual(done.returncode, 1)
        self.assertIn("unanswered", done.stderr)

    def test_another_seed_passes_and_still_reports_the_question(self):
        result = json.loads(self.expect(0, "run", self.lesson(), "--seed", "4", "--json"))["results"][0]
        self.assertEqual(result["questions"][0]["right"], [])

    def test_only_the_first_of_several_runs_needs_an_answer(self):
        result = json.loads(self.expect(1, "run", self.lesson(runs=5), "--json"))["results"][0]
        missed = [each for each in result["expectations"] if not each["ok"]]
        self.assertEqual([(each["what"], each["runs_missed"]) for each in missed], [("question 1", 1)])

    def test_a_campaign_passes_even_with_the_lessons_own_seed(self):
        for strategy in ("random", "pct", "guided"):
            self.expect(0, "fuzz", self.lesson(), "--seeds", "1..5", "--jobs", "1", "--strategy", strategy)

    def test_a_campaign_still_checks_other_expectations(self):
        lesson = self.lesson(expect={"state": {"n1.heard": "500"}})
        report = json.loads(self.expect(1, "fuzz", lesson, "--seeds", "1..2", "--jobs", "1", "--json"))
        self.assertEqual([group["failure"]["trail"] for group in report["groups"]],
                         [["state n1.heard", "in lesson.json"]])

    def test_raft_passes_when_no_leader_exists_at_the_time_of_its_question(self):
        lesson = self.lesson(duration="8s", system={"kind": "raft"}, check=[],
                             workload=[{"kind": "kv", "rate": "20/s"}],
                             ask=[{"at": "50ms", "question": "Who leads?", "options": ["n1", "n2", "n3"],
                                   "answer": "leader"}])
        self.expect(0, "fuzz", lesson, "--seeds", "3..4", "--jobs", "1")
        result = json.loads(self.expect(0, "run", lesson, "--seed", "4", "--json"))["results"][0]
        self.assertEqual(result["questions"][0]["right"], [])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
