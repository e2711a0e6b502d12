"""Opens the files that commit 0640210 wrote (tests/data/formats/0640210/) and checks their content.

Usage: kept_0640210_test.py ORRERY

No test compares a digest or requires a replay to be the same run, because another version or machine may run
differently.
"""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest.mock
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from kept_files_test import ENDS_BEFORE_RECOVERY, ORRERY, Campaign, KeptFiles  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

RAFT_FAILURE = "raft.serial_applied_once-792ae3.json"
KEYED_BY_DATA = ("deeds", "files", "stats")  # the keys in these objects depend on the run or the machine


def key_paths(value: Any, path: str = "") -> set[str]:
    """Returns the path of every key in a JSON value, such as `.results[].verdict`."""
    paths: set[str] = set()
    if isinstance(value, list):
        for item in value:
            paths |= key_paths(item, f"{path}[]")
    elif isinstance(value, dict):
        for key, item in value.items():
            paths.add(f"{path}.{key}")
            if key not in KEYED_BY_DATA:
                paths |= key_paths(item, f"{path}.{key}")
    return paths


class Kept0640210(KeptFiles):
    commit = "0640210"

    def setUp(self) -> None:
        temporary = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.directory = shutil.copytree(TESTS / "data/formats" / self.commit, temporary / "kept")
        self.enterContext(unittest.mock.patch.dict(
            os.environ, ORRERY_CACHE=str(temporary / "cache"), ORRERY_OUT=str(temporary / "out"), ORRERY_SEED=""))

    def report_like(self, kept_file: str, *arguments: str, status: int = 0) -> Any:
        """Returns a command's JSON report, which must have the schema and all keys of the kept one."""
        kept = json.loads(self.read(kept_file))
        report = json.loads(self.orrery(*arguments, "--json", statuses=(status,)).stdout)
        self.assertEqual(report["schema"], kept["schema"])
        self.assertEqual(key_paths(kept) - key_paths(report), set())
        return report

    def assert_replayed(self, result: Any, claim: str, evidence: str = "") -> None:
        self.assertIn(result["replay"]["result"], ("same_run", "same_failure"))
        self.assertEqual(result["violations"][0]["claim"], claim)
        self.assertIn(evidence, result["violations"][0]["evidence"])


class Simulation(Kept0640210, Campaign):
    def test_the_trace_is_drawn_to_its_end(self) -> None:
        self.orrery("draw", "trace.jsonl", "--view", "timeline", "-o", "timeline.svg")
        for text in ("Written for 0640210", "leader T1", "n2 crashes", "leader T2", "1 s"):
            self.assertIn(text, self.read("timeline.svg"))

    def test_the_fuzzing_report_keeps_its_keys(self) -> None:
        self.report_like("report.json", "fuzz", "--resume", ".", status=1)

    def test_the_replay_is_compared_with_its_origin(self) -> None:
        self.assert_replayed(self.run_scenario(RAFT_FAILURE), "raft.serial_applied_once")

    def test_recheck_finds_the_bug_in_the_replay(self) -> None:
        (result,) = self.report_like("recheck.json", "recheck", RAFT_FAILURE, "--jobs", "1", status=1)["results"]
        self.assertEqual((result["verdict"], [each["stage"] for each in result["stages"]]), ("present", ["replay"]))

    def test_recheck_confirms_the_fix_with_the_scenario_in_the_manifest(self) -> None:
        (self.directory / "scenario.json").unlink()
        command = ("recheck", RAFT_FAILURE, "--set", "mutants=[]", *ENDS_BEFORE_RECOVERY, "--seeds", "2", "--jobs", "1")
        (result,) = self.report_like("recheck-fixed.json", *command)["results"]
        last = result["stages"][-1]
        self.assertEqual((result["verdict"], last["stage"], last["passed"]), ("gone", "original", 2))
        (self.directory / RAFT_FAILURE).with_suffix(".manifest").unlink()
        self.orrery(*command, statuses=(4,))


class UnmodifiedBinaries(Kept0640210):
    """Both servers fail after any restart, so the exact time of the crash does not matter."""

    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        super().setUp()

    def test_the_applications_failure_replays(self) -> None:
        needs.program("python3")
        self.directory /= "application"
        (result,) = self.report_like("run.json", "run", "failure.json")["results"]
        self.assert_replayed(result, "assert: the element is kept", "client.py:22")

    def test_the_manifest_shows_which_file_was_edited(self) -> None:
        needs.program("python3")
        self.directory /= "application"
        failure = json.loads(self.read("failure.json"))
        del failure["origin"]["files"]  # so that only the manifest lists them
        (self.directory / "failure.json").write_text(json.dumps(failure), encoding="utf-8")
        (self.directory / "client.py").write_text(self.read("client.py").replace("add 7", "add 88"), encoding="utf-8")
        replay = self.run_scenario("failure.json")["replay"]
        self.assertEqual(replay["result"], "same_failure")
        self.assertIn("client.py", str(replay["changed"]))
        self.assertNotIn("server.py", str(replay["changed"]))

    def test_the_pack_replays_with_its_own_image_and_files(self) -> None:
        shutil.rmtree(self.directory / "pack")
        self.assert_replayed(self.run_scenario("failure.pack", statuses=(1,)), "assert: the lock is free", "stale")

    def test_the_report_of_pack_keeps_its_keys(self) -> None:
        self.directory /= "pack"
        subprocess.run([sys.executable, "make_image.py"], cwd=self.directory, check=True)
        self.report_like("../packed.json", "pack", "scenario.json")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
