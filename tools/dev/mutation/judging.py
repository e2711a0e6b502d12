"""Who notices a change: golden digests (or it does not count), then tests, then the shipped swarms; the quickest first.

What the program does without any change says which scenarios and test cases run a change at all: no others are tried.
Limits are in processor time, so that a busy machine changes no verdict.
"""

import json
import os
import pathlib
import re
import resource
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from concurrent.futures import Executor
from dataclasses import asdict, dataclass, field

from families import Tests

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from golden_digests import FIRST, golden_lines, lines_of, name_of, target_of  # noqa: E402

EVENTS_MAX = 300_000  # scenarios whose first runs have more events are skipped
MEMORY_MAX = 4 << 30
SAME_DIGESTS, REFUSED, SURVIVED = "no golden digest changes", "does not compile", "survived"
NOT_COUNTED = (SAME_DIGESTS, REFUSED)
ROUNDS = (20, 200)  # seeds per round; every swarm finishes a round before the next one starts
SEED_TIME = "5s"  # CPU time, 50 times that of a typical seed; longer counts as a hang
QUICK = 0.1  # seconds; test cases faster than this may share a process


@dataclass
class Trial:
    """A command that can detect a change: its baseline output, its cost, and the changes that it executes."""
    name: str
    command: list[str]
    seconds: float = 0
    said: str = ""
    reached: list[int] = field(default_factory=list)
    caught: int = 0  # changes detected so far; trials that detect many run first


@dataclass(frozen=True)
class Verdict:
    """`outcome` is "test" or "swarm" if one detected the change, and `by` names it. See above for other outcomes."""
    outcome: str
    by: str = ""


@dataclass(frozen=True)
class Ran:
    status: int  # negative: ended by a signal, such as that of a limit
    said: str
    seconds: float


def run(command: Sequence[str], folder: pathlib.Path, seconds: float, **variables: str) -> Ran:
    def limit() -> None:
        resource.setrlimit(resource.RLIMIT_CPU, (int(seconds) + 1, int(seconds) + 1))
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY_MAX, MEMORY_MAX))
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))

    with tempfile.TemporaryFile() as out:
        child = subprocess.Popen(command, cwd=folder, stdout=out, stderr=subprocess.DEVNULL, preexec_fn=limit,
                                 env={**os.environ, **variables})
        _, status, used = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
        out.seek(0)
        return Ran(child.returncode, out.read().decode(errors="replace"), used.ru_utime + used.ru_stime)


class Judge:
    """Tests the changes in the program that is built in `copy`."""

    def __init__(self, copy: pathlib.Path, tests: Sequence[Tests], seeds: int, pool: Executor):
        self.copy, self.tests, self.seeds, self.pool = copy, tests, seeds, pool
        self.scenarios: list[Trial] = []
        self.cases: list[Trial] = []
        self.swarms: list[Trial] = []

    def learn(self, file: pathlib.Path) -> None:
        """Runs everything once with no change enabled, or reads the cached baseline from `file`."""
        if file.is_file():
            known = json.loads(file.read_text(encoding="utf-8"))
            self.scenarios = [Trial(**trial) for trial in known["scenarios"]]
        else:
            known = {"tests": ""}
            self.scenarios = self.learn_scenarios()
        tests = " ".join(str(os.stat(self.copy / "build" / tests.program).st_mtime_ns) for tests in self.tests)
        self.cases = [Trial(**trial) for trial in known["cases"]] if known.get("tests") == tests else self.learn_cases()
        file.write_text(json.dumps({"scenarios": [asdict(trial) for trial in self.scenarios], "tests": tests,
                                    "cases": [asdict(trial) for trial in self.cases]}), encoding="utf-8")
        swarms = [trial for trial in self.scenarios if "chaos" in trial.name and " pass " in trial.said]
        # Some changes execute in every program, when it lists its systems. A swarm of this family executes many more.
        many = max((len(trial.reached) for trial in swarms), default=0) / 4
        self.swarms = [trial for trial in swarms if len(trial.reached) >= many]

    def first_time(self, trial: Trial) -> Ran:
        with tempfile.NamedTemporaryFile() as reached:
            ran = run(trial.command, self.copy, 600, ORRERY_REACHED=reached.name)
            trial.reached = [int(number) for number in reached.read().split()]
        trial.seconds = ran.seconds
        return ran

    def learn_scenarios(self) -> list[Trial]:
        """Returns the scenarios that execute any change, fastest first."""
        os.chdir(self.copy)  # where the golden file is
        golden = golden_lines()
        wanted: dict[str, dict[str, str]] = {}
        for name, line in golden.items():
            if name + FIRST not in golden:
                wanted.setdefault(target_of(name), {})[name.removesuffix(FIRST)] = line
        trials = [Trial(target, ["build/tools/orrery", "run", target, "--json", "--set", "runs=1"])
                  for target, lines in wanted.items()
                  if sum(int(line.split(" ", 2)[1]) for line in lines.values()) <= EVENTS_MAX]
        for trial, ran in zip(trials, self.pool.map(self.first_time, trials)):
            trial.said = self.digests(ran)
            if trial.said != self.told(wanted[trial.name]):
                raise RuntimeError(f"{trial.name}: with no change on, the copy does not give the golden digests")
        return sorted((trial for trial in trials if trial.reached), key=lambda trial: trial.seconds)

    @staticmethod
    def told(lines: dict[str, str]) -> str:
        """Returns digest, outcome and name of each run, from lines of the golden file."""
        return "\n".join(sorted(f"{line.split(' ')[0]} {line.split(' ')[2]} {name}" for name, line in lines.items()))

    def digests(self, ran: Ran) -> str:
        """Returns a line for each run, or how the program exited if it printed no digests."""
        try:
            return self.told(lines_of({name_of(result): result for result in json.loads(ran.said)["results"]}))
        except (ValueError, KeyError, TypeError):
            return f"ended with status {ran.status}"

    def learn_cases(self) -> list[Trial]:
        trials = []
        for tests in self.tests:
            program = [f"build/{tests.program}", "--no-colors", f"--source-file=*tests/{tests.directory}/*"]
            listed = run([*program, "--list-test-cases"], self.copy, 60).said
            for name in dict.fromkeys(line for line in listed.splitlines() if line and not line.startswith(("[", "="))):
                pattern = re.sub(r"[,\\\"]", "?", name)
                trials.append(Trial(f"{tests.directory}: {name}",
                                    [*program, "--abort-after=1", f"--test-case={pattern}"]))
        for trial, ran in zip(trials, self.pool.map(self.first_time, trials)):
            if ran.status != 0:
                raise RuntimeError(f"{trial.name}: fails with no change switched on")
        return [trial for trial in trials if trial.reached]

    def judge(self, number: int) -> Verdict:
        if not self.changes_digest(number):
            return Verdict(SAME_DIGESTS)
        return self.test(number) or self.fuzz(number)

    def changes_digest(self, number: int) -> bool:
        """Runs the scenarios in growing batches to see whether the change alters a digest."""
        trials = [trial for trial in self.scenarios if number in trial.reached]
        at, size = 0, 1
        while at < len(trials):
            some = trials[at:at + size]
            command = ["build/tools/orrery", "run", *(trial.name for trial in some), "--json", "--set", "runs=1"]
            seconds = 10 * sum(trial.seconds for trial in some) + 5
            said = self.digests(run(command, self.copy, seconds, ORRERY_CHANGE=str(number)))
            if said != "\n".join(sorted("\n".join(trial.said for trial in some).split("\n"))):
                return True
            at, size = at + size, 3 * size
        return False

    def test(self, number: int) -> Verdict | None:
        """Runs a program's fast test cases together, then the slower ones individually."""
        reached = [trial for trial in self.cases if number in trial.reached]
        together: dict[str, list[Trial]] = {}
        for trial in reached:
            if trial.seconds < QUICK and "mutant" not in trial.name:
                together.setdefault(" ".join(trial.command[:-1]), []).append(trial)
        groups = list(together.values())
        # A test of seeded bugs also fails when one of them is no longer found, so such tests run last.
        groups += [[trial] for trial in sorted(reached, key=lambda trial: (
            "mutant" in trial.name, trial.seconds / (1 + trial.caught))) if trial not in sum(together.values(), [])]
        for group in groups:
            names = ",".join(trial.command[-1].partition("=")[2] for trial in group)
            command = [*group[0].command[:-1], f"--test-case={names}"]
            seconds = 10 * sum(trial.seconds for trial in group) + 5
            ran = run(command, self.copy, seconds, ORRERY_CHANGE=str(number))
            if ran.status != 0:
                group[0].caught += 1
                failed = re.search(r"^TEST CASE: +(.*)$", ran.said, re.MULTILINE)
                return Verdict("test", f"{group[0].name.split(':')[0]}: {failed[1]}" if failed else group[0].name)
        return None

    def fuzz(self, number: int) -> Verdict:
        """Shares the seeds among the swarms whose first seed runs the change; among all if none does."""
        near = [trial for trial in self.swarms if number in trial.reached]
        swarms = [trial.name for trial in near or self.swarms]
        most = self.seeds // max(len(swarms), 1)
        ends = [0, *(end for end in ROUNDS if end < most), most]
        for first, last in zip(ends, ends[1:]):
            for swarm in swarms:
                seeds = f"{first + 1}..{last}"
                command = ["build/tools/orrery", "fuzz", swarm, "--seeds", seeds, "--jobs", "1", "--max-failures", "1",
                           "--no-shrink", "--seed-time", SEED_TIME, "--json"]
                ran = run(command, self.copy, 3600, ORRERY_CHANGE=str(number))
                if ran.status == 2:
                    raise RuntimeError(f"orrery fuzz {swarm} --seeds {seeds}: bad input")
                if ran.status != 0:
                    return Verdict("swarm", f"{swarm} --seeds {seeds}")
        return Verdict(SURVIVED, f"{most} seeds of {', '.join(swarms) or 'no swarm'}")
