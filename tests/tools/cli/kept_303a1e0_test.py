"""Opens the files that commit 303a1e0 wrote (tests/data/formats/303a1e0/) and checks their content.

Usage: kept_303a1e0_test.py ORRERY LIBRARY_TEST_PROGRAM

The second program is that directory's library_test.cpp, built with the current library. No test compares a digest or
the wording of a report.
"""

import json
import pathlib
import re
import subprocess
import sys
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from kept_0640210_test import RAFT_FAILURE, Kept0640210  # noqa: E402
from kept_files_test import ORRERY  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

LIBRARY_TEST = pathlib.Path(sys.argv[2]).resolve()
TOTALS = ("seeds_run", "events", "verdict", "as_expected", "sometimes", "shortfalls", "failures")
UNDECIDED = 4


def doubts_in(result: Any) -> dict[str, list[Any]]:
    return {doubt["name"]: [doubt["kind"], doubt["runs"], doubt["seed"]] for doubt in result["doubts"]}


class Kept303a1e0(Kept0640210):
    commit = "303a1e0"

    def assert_contains(self, now: Any, kept: Any, path: str = "") -> None:
        """Later versions may add keys to objects."""
        if isinstance(kept, dict):
            for key, value in kept.items():
                self.assertIn(key, now, path)
                self.assert_contains(now[key], value, f"{path}.{key}")
        elif isinstance(kept, list):
            self.assertEqual(len(now), len(kept), path)
            for own, other in zip(now, kept):
                self.assert_contains(own, other, f"{path}[]")
        else:
            self.assertEqual(now, kept, path)

    def assert_same_campaign(self, kept_file: str, *arguments: str, status: int) -> Any:
        """Checks a command's report against the counts, verdict and doubts of the kept one, and returns it."""
        kept = json.loads(self.read(kept_file))
        report = self.report_like(kept_file, *arguments, status=status)
        self.assert_contains(report, {key: kept[key] for key in TOTALS})
        (result,), (kept_result,) = report["results"], kept["results"]
        for claim in kept_result["claims"]:  # that version said "held" of a liveness property that never came true
            if (claim["kind"], claim["status"], claim["reached"]) == ("eventually", "held", 0):
                claim["status"] = "not_judged"
        keys = ("verdict", "outcomes", "evidence", "faults", "claims")
        self.assert_contains(result, {key: kept_result[key] for key in keys})
        self.assertEqual(doubts_in(result), doubts_in(kept_result))
        return report


class Simulation(Kept303a1e0):
    def test_the_trace_is_drawn_to_its_end(self) -> None:
        self.orrery("draw", "trace.jsonl", "--view", "timeline", "-o", "timeline.svg")
        for text in ("Written for 303a1e0", "leader T1", "n2 crashes", "leader T2", "1 s"):
            self.assertIn(text, self.read("timeline.svg"))

    def test_merging_the_report_keeps_its_content(self) -> None:
        self.assert_same_campaign("report.json", "merge", "report.json", status=1)

    def test_resuming_the_finished_journal_gives_the_report(self) -> None:
        self.assert_same_campaign("report.json", "fuzz", "--resume", ".", status=1)

    def test_the_failure_replays(self) -> None:
        self.assert_replayed(self.run_scenario(RAFT_FAILURE), "raft.serial_applied_once")


class UndecidedCampaign(Kept303a1e0):
    def setUp(self) -> None:
        super().setUp()
        self.directory /= "undecided"

    def assert_undecided(self, *arguments: str) -> None:
        report = self.assert_same_campaign("whole/report.json", *arguments, status=UNDECIDED)
        self.assertEqual(report["verdict"], "undecided")
        self.assertEqual({doubt["kind"] for doubt in report["results"][0]["doubts"]},
                         {"no_evidence", "unexercised", "unfinished"})

    def test_its_shards_merge_in_either_order(self) -> None:
        self.assert_undecided("merge", "shard-1/report.json", "shard-2/report.json")
        self.assert_undecided("merge", "shard-2/report.json", "shard-1/report.json")

    def test_its_finished_journal_resumes(self) -> None:
        self.assert_undecided("fuzz", "--resume", "whole")


class Application(Kept303a1e0):
    """The server fails after any crash, so the exact time does not matter."""

    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        needs.program("python3")
        super().setUp()
        self.directory /= "application"

    def test_the_failure_of_the_probe_replays(self) -> None:
        (result,) = self.report_like("run.json", "run", "failure.json")["results"]
        self.assert_replayed(result, "programs.recovers")

    @slow
    def test_recheck_finds_the_bug(self) -> None:
        ran = self.orrery("recheck", "failure.json", "--jobs", "1", "--json", statuses=(1,))
        self.assertEqual(json.loads(ran.stdout)["results"][0]["verdict"], "present")


class StateRecords(Kept303a1e0):
    def setUp(self) -> None:
        super().setUp()
        self.directory /= "records"

    def records_in(self, trace: str, node: int) -> list[Any]:
        lines = map(json.loads, self.read(trace).splitlines())
        return [[line["type"], line["body"]] for line in lines
                if line.get("k") == "fact" and line["n"] == node and line["type"].endswith("Record")]

    def test_each_printed_record_has_the_same_meaning(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        for kind, count in (("raft", 16), ("lock", 13), ("ring", 3)):
            with self.subTest(kind):
                result = self.run_scenario(f"scenario.json#{kind}", "--trace", "now.jsonl")
                self.assertEqual(result["outcome"], "pass")
                kept = [self.records_in(f"{kind}.trace.jsonl", node) for node in (0, 1)]
                self.assertEqual(sum(map(len, kept)), count)
                self.assert_contains([self.records_in("now.jsonl", node) for node in (0, 1)], kept)

    def test_their_traces_are_drawn(self) -> None:
        for kind, view, text in (("raft", "log", "4711"), ("lock", "lock", "token 8"), ("ring", "ring", ">k2<")):
            with self.subTest(kind):
                self.orrery("draw", f"{kind}.trace.jsonl", "--view", view, "-o", "records.svg")
                self.assertIn(text, self.read("records.svg"))


class Library(Kept303a1e0):
    def output_of(self, *options: str, status: int = 0) -> str:
        ran = subprocess.run([LIBRARY_TEST, *options], cwd=self.directory, capture_output=True, text=True, check=False)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran.stdout

    def test_the_cpp_test_passes_except_where_it_accepts_an_undecided_campaign(self) -> None:
        output = self.output_of(status=1)
        self.assertRegex(output, r"test cases: +13 \| +11 passed")
        self.assertEqual(re.findall(r"library_test.cpp:(\d+): ERROR", output), ["135", "150"])  # they have no faults

    def test_its_failure_replays(self) -> None:
        output = self.output_of("--test-case=main replays*")
        (result,) = json.JSONDecoder().raw_decode(output, output.index("{"))[0]["results"]
        self.assert_replayed(result, "tickets.unique")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
