"""A base class for tests that run small scenarios of unmodified binaries in a temporary directory."""

import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import needs


class ScenarioRuns(unittest.TestCase):
    promoted: tuple[str, ...] = ()  # suspicions that write() adds to "check", for tests about their violations
    dismissed: tuple[str, ...] = ()  # doubts that write() dismisses, for tests that check a run's log themselves

    def setUp(self) -> None:
        self.orrery = str(pathlib.Path(sys.argv[1]).resolve())
        needs.seccomp(self.orrery)
        needs.mounts(self.orrery)
        self.directory = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.directory)

    def write(self, system: dict, **rest: object) -> None:
        scenario = {
            "orrery": 1,
            "name": "test",
            "duration": "10s",
            "system": {"kind": "programs", **system},
            "check": ["programs"],
            **rest,
        }
        if self.promoted:
            scenario["check"] = [*scenario["check"], *(f"suspicion.{name}" for name in self.promoted)]
        if self.dismissed and scenario["system"]["kind"] == "programs":
            scenario["check"] = [*scenario["check"], *(f"!{name}" for name in self.dismissed)]
        (self.directory / "s.json").write_text(json.dumps(scenario))

    def call(self, *arguments: str, status: int | None) -> str:
        """Runs orrery, and returns everything that it prints. A `status` of None accepts any verdict."""
        ran = subprocess.run(
            [self.orrery, *arguments],
            cwd=self.directory,
            capture_output=True,
            text=True,
            errors="replace",
            check=False,
            timeout=300,
        )
        self.assertIn(ran.returncode, (0, 1, 4) if status is None else (status,), ran.stdout + ran.stderr)
        return ran.stdout + ran.stderr

    def result(self, system: dict, status: int | None, **rest: object) -> dict:
        self.write(system, **rest)
        printed = self.call("run", "s.json", "--json", "--log", "s.log", status=status)
        return json.JSONDecoder().raw_decode(printed)[0]["results"][0]

    def passes(self, system: dict, **rest: object) -> dict:
        return self.result(system, 0, **rest)

    def violates_nothing(self, system: dict, **rest: object) -> dict:
        """For a scenario that may be too small to pass, or may raise a suspicion that is not promoted."""
        result = self.result(system, None, **rest)
        self.assertIn(result["verdict"], ("passed", "undecided"), result)
        return result

    def violates(self, claim: str, system: dict, **rest: object) -> dict:
        violation = self.result(system, 1, **rest)["violations"][0]
        self.assertEqual(violation["claim"], claim, violation)
        return violation

    def refuses(self, system: dict, **rest: object) -> str:
        self.write(system, **rest)
        return self.call("run", "s.json", status=2)

    def times(self, text: str) -> list[float]:
        """The times of the last log's lines that contain `text`, with single spaces."""
        lines = (
            re.sub(" +", " ", line) for line in (self.directory / "s.log").read_text(errors="replace").splitlines()
        )
        return [float(line.split()[0]) for line in lines if text in line]

    def fuzz(self, seeds: str, *arguments: str, status: int) -> tuple[str, dict]:
        """The text and the report of a campaign."""
        shutil.rmtree(self.directory / "out", ignore_errors=True)
        text = self.call("fuzz", "s.json", "--seeds", seeds, "--out", "out", *arguments, status=status)
        return text, json.loads((self.directory / "out" / "report.json").read_text())
