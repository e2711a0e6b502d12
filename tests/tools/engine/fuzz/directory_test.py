"""`orrery fuzz DIR` is a whole CI job, with one verdict, one summary and one JUnit report.

Usage: directory_test.py ORRERY    (from the repository root)
"""

import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(TESTS / "layout"))
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
PAUSE = {"id": "pause", "at": "20ms", "pause": "n1", "for": "10ms"}
BUG, NO_BUG = "fault rare started", "n1.heard > 100000"
ECHO = {"name": "echo", "duration": "100ms", "system": {"kind": "echo", "nodes": 1}, "faults": [PAUSE],
        "workload": [{"id": "w", "kind": "words", "clients": 1, "think": "10ms"}],
        "check": [{"id": "bounded", "never": NO_BUG}]}


def buggy(name):
    """Violates a property of this name in half of the seeds."""
    return {"faults": [PAUSE, {**PAUSE, "id": "rare", "at": "5ms", "chance": 0.5}],
            "budget": "none", "check": [{"id": name, "never": BUG}]}


class Directory(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "s/known").mkdir(parents=True)

    def write(self, name, **changes):
        (self.root / f"s/{name}.json").write_text(json.dumps({**ECHO, **changes}))

    def orrery(self, status, command):
        done = subprocess.run([ORRERY, *command.split()], cwd=self.root, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout

    def results(self, status, command):
        return {each["file"]: each for each in json.loads(self.orrery(status, command + " --json"))["results"]}

    def save_failure(self, name, path):
        self.write(name, **buggy(name))
        self.orrery(1, f"fuzz s/{name}.json --seeds 20 --no-shrink --out {name}")
        group = json.loads((self.root / name / "report.json").read_text())["groups"][0]
        shutil.copy(self.root / name / group["file"], self.root / path)

    def test_the_first_lines_of_the_summary_have_what_is_new_undecided_known_and_fixed(self):
        self.save_failure("old", "s/known/old.json")
        self.save_failure("gone", "s/known/gone.json")
        for path in (self.root / "s/gone.json", self.root / "s/known/gone.json"):
            path.write_text(path.read_text().replace(BUG, NO_BUG))
        self.write("new", **buggy("new"))
        self.write("unsure", faults=[PAUSE, {"id": "late", "when": NO_BUG, "pause": "n1", "for": "1ms"}])
        for i in range(16):
            self.write(f"a{i}")
        job = "fuzz s --seeds 20 --known s/known --shrink-time 5s"
        self.assertTrue(self.orrery(1, f"{job} --out s/out --summary whole.md").startswith("failed: new is violated"))
        shutil.move(self.root / "s/out", self.root / "out")
        for shard in "12":
            self.orrery(1, f"{job} --shard {shard}/2 --out {shard}")
        self.orrery(1, "merge 2/report.json 1/report.json --summary merged.md --junit merged.xml")

        for summary, junit in (("whole.md", "out/junit.xml"), ("merged.md", "merged.xml")):
            lines = (self.root / summary).read_text().split("\n## Measurements")[0].splitlines()
            self.assertRegex("\n".join(lines[:20]),
                             r"(?s)\n# failed: new .*New failure\*\* in `s/new.json`.*steps: .*replay: `orrery run "
                             r".*Undecided\*\* `s/unsure.json`.*Known failure\*\* in `s/old.json`"
                             r".*Fixed\*\* `s/known/gone.json`")
            self.assertLess(len(lines), 80)
            self.assertEqual(sum("s/a7.json" in line for line in lines), 1)
            cases = ElementTree.parse(self.root / junit).findall(".//testcase")
            self.assertEqual(len({(case.get("classname"), case.get("name")) for case in cases}), len(cases))
            self.assertEqual([case.get("classname") for case in cases if case.find("failure") is not None],
                             ["fuzz.s.new"])

    def test_a_file_without_faults_is_the_good_case_unless_it_is_named(self):
        self.write("calm", faults=[])
        self.assertIn("s/calm.json: passed, 3 seeds, only the good case", self.orrery(0, "fuzz s --seeds 3"))
        self.assertTrue(self.orrery(4, "fuzz s/calm.json --seeds 3").startswith("undecided: no fault fired"))

    def test_a_file_without_randomness_runs_once_over_all_shards_and_resumptions(self):
        self.write("quiet", randomness="quiet")
        self.write("random")
        whole = self.results(0, "fuzz s --seeds 4 --time 10m --out whole")
        self.assertEqual({file: each["seeds_run"] for file, each in whole.items()},
                         {"s/quiet.json": 1, "s/random.json": 4})
        for shard in "12":
            self.orrery(0, f"fuzz s --seeds 4 --jobs 1 --shard {shard}/2 --out {shard}")
        self.assertEqual(self.results(0, "merge 2/report.json 1/report.json"), whole)
        self.assertEqual(self.results(0, "fuzz --resume whole"), whole)

    def test_a_shard_that_fails_without_faults_is_the_result_of_the_merge(self):
        self.write("slow", network={"latency": {"pick": ["1ms", "20ms"]}},
                   check=[{"id": "few", "never": "n1.heard > 3"}])
        fuzz = "fuzz s/slow.json --seeds 3,4,8,6 --no-shrink"
        self.orrery(0, f"{fuzz} --shard 1/2 --out 1")
        self.orrery(1, f"{fuzz} --shard 2/2 --out 2")
        self.assertRegex(self.orrery(1, "merge 1/report.json 2/report.json").splitlines()[0],
                         "^failed: few is violated.*fails without faults$")

    def test_a_saved_failure_runs_once_and_means_what_it_says(self):
        self.save_failure("bug", "s/saved.json")
        (self.root / "s/bug.json").unlink()
        path = self.root / "s/saved.json"
        for status, expect in ((0, {"violates": "bug"}), (1, "pass")):
            path.write_text(json.dumps({**json.loads(path.read_text()), "expect": expect}))
            self.assertEqual(self.results(status, "fuzz s --seeds 5")["s/saved.json"]["seeds_run"], 1)

    def limit(self, name, stats, **changes):
        self.write(name, expect={"stats": stats}, **changes)

    def save_miss(self, name, path):
        self.orrery(1, f"fuzz s/{name}.json --seeds 4 --out {name}")
        group, = json.loads((self.root / name / "report.json").read_text())["groups"]
        shutil.copy(self.root / name / group["file"], self.root / path)

    def test_the_replay_of_the_worst_seed_shows_the_miss_of_a_pooled_limit(self):
        for changes in ({}, {"runs": 3}, {"runs": 3, "check": ["!unchecked.limit"]}):
            self.limit("slow", {"w.latency.mean": "< 1us"}, **changes)
            replay = re.search(r"replay +orrery (.*)\n +this checks the limit on that seed alone, not on all 4\n",
                               self.orrery(1, "fuzz s --seeds 4"))
            self.assertTrue(self.orrery(1, replay[1]).startswith("failed: the limit on w.latency.mean is missed"))

    def test_recheck_does_not_pass_while_the_original_misses_a_pooled_limit(self):
        self.save_failure("bug", "saved.json")
        saved = self.root / "saved.json"
        saved.write_text(saved.read_text().replace(BUG, NO_BUG))
        fixed = {**buggy("bug"), "check": [{"id": "bug", "never": NO_BUG}]}
        self.limit("bug", {"w.latency.mean": "< 1s"}, **fixed)
        self.orrery(0, "recheck saved.json --seeds 8")
        self.limit("bug", {"w.latency.mean": "< 1us"}, **fixed)
        self.assertRegex(self.orrery(4, "recheck saved.json --seeds 8"),
                         r"misses its limit on w.latency.mean: expected < 1us, got \S+ over 8 seeds")

    def test_a_count_holds_for_each_seed_unless_it_is_a_total_over_runs(self):
        for status, test, state in ((0, "1..10", "met"), (1, "> 10", "missed")):  # a seed has fewer than 10 requests
            self.limit("few", {"w.latency.count": test})
            whole = self.results(status, "fuzz s --seeds 4")["s/few.json"]
            self.assertEqual(whole["limits"][0]["state"], state)
            for shard in "12":
                self.orrery(status, f"fuzz s --seeds 4 --shard {shard}/2 --out {state}{shard}")
            merged = self.results(status, f"merge {state}1/report.json {state}2/report.json")["s/few.json"]
            self.assertEqual(merged["limits"], whole["limits"])
        self.limit("few", {"w.latency.count": "> 10"}, runs=3)
        report = self.orrery(4, "fuzz s --seeds 4")
        self.assertIn('remove "runs" and write the limit for one run', report)
        self.assertNotIn("replay", report)

    def test_a_saved_seed_has_no_limit_on_a_total_over_runs(self):
        self.limit("slow", {"w.latency.count": "> 10", "w.latency.max": "< 1us"}, runs=3)
        self.save_miss("slow", "saved.json")
        self.assertEqual(json.loads((self.root / "saved.json").read_text())["expect"],
                         {"stats": {"w.latency.max": "< 1us"}})

    def test_a_ratio_is_pooled_unless_rounding_could_decide_it(self):
        network = {"latency": "2ms..3ms"}
        for status, test in ((0, "< 100"), (1, "> 100")):
            self.limit("ratio", {"w.latency.p99_over_p50": test}, network=network)
            actual = self.results(status, "fuzz s --seeds 4")["s/ratio.json"]["limits"][0]["actual"]
        self.limit("ratio", {"w.latency.p99_over_p50": f"<= {actual}"}, network=network)
        self.assertIn("too close to its limit", self.orrery(4, "fuzz s --seeds 4"))

    def test_a_known_miss_excuses_no_other_limit_and_no_other_file(self):
        known = {"w.latency.max": "< 1us"}
        self.limit("a", known)
        self.save_miss("a", "s/known/a.json")

        def groups(status):
            report = json.loads(self.orrery(status, "fuzz s --seeds 4 --known s/known --json"))
            return sorted((report["results"][each["scenario"]]["file"], each["known"]) for each in report["groups"])

        self.assertEqual(groups(0), [("s/a.json", True)])
        self.limit("b", known)
        self.assertEqual(groups(1), [("s/a.json", True), ("s/b.json", False)])
        (self.root / "s/b.json").unlink()
        self.limit("a", {**known, "w.latency.min": "> 1s"})
        self.assertEqual(groups(1), [("s/a.json", False)])

    def test_a_scenario_that_cannot_run_is_a_doubt(self):
        self.write("good")
        system = {"kind": "programs", "nodes": {"n1": "no-such-program"}, "needs": {"no-such-program": "none"}}
        self.write("missing", system=system, workload=[], check=[])
        self.assertRegex(self.orrery(4, "fuzz s --seeds 2 --out out"), r"^undecided: .*no-such-program.*s/missing.json")
        self.orrery(4, "merge out/report.json")

    @slow
    def test_a_seed_that_never_ends_does_not_starve_the_other_files(self):
        shutil.copy(TESTS / "data/obligations/spin.json", self.root / "s/a.json")
        shutil.copy(TESTS / "data/obligations/spin.py", self.root)
        self.write("b")
        results = self.results(4, "fuzz s --time 2s --jobs 2")
        self.assertEqual([each["verdict"] for each in results.values()], ["undecided", "passed"])
        self.assertGreater(results["s/b.json"]["seeds_run"], 10)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
