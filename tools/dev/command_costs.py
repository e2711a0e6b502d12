#!/usr/bin/env python3
"""A benchmark: the CPU time and memory of each main command, at a usual size and at ten times that.

With --against, it also fuzzes the main swarms of another checkout with both programs, side by side.
CPU time includes child processes. Memory is the peak of the largest process.
"""

import argparse
import concurrent.futures
import functools
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

Scenario = dict[str, Any]
Command = Sequence[str | pathlib.Path]

KV = {"id": "load", "kind": "kv", "clients": 4, "rate": "100/s"}
LOCKS = {"id": "load", "kind": "locks", "clients": 4, "rate": "100/s", "job": "10ms..30ms"}
SYSTEMS = {"sharded-kv": KV, "raft": KV, "lease-lock": LOCKS, "failover": KV}
SWARMS = ["raft/chaos-full", "locking/lease-lock-chaos", "locking/redlock-chaos", "locking/session-lock-chaos",
          "hashing/chaos", "hashing/chaos-placement", "cluster/failover-chaos", "cluster/cluster-chaos"]
PROGRAM = "build/tools/orrery"
VERDICT_STATUSES = (0, 1, 4)


class Cost(NamedTuple):
    seconds: float
    megabytes: float


def measure(command: Command, directory: pathlib.Path) -> Cost:
    """The command's standard output goes to the file `printed`."""
    with (directory / "printed").open("w") as output, (directory / "errors").open("w+") as errors:
        with subprocess.Popen(command, cwd=directory, stdout=output, stderr=errors) as child:
            _, status, usage = os.wait4(child.pid, 0)
        if os.waitstatus_to_exitcode(status) not in VERDICT_STATUSES:
            errors.seek(0)
            sys.exit(f"{' '.join(map(str, command))} failed:\n{errors.read()}")
    return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def scenario(kind: str, seconds: int, keys: int = 10) -> Scenario:
    return {"name": kind, "duration": f"{seconds}s", "system": {"kind": kind}, "network": {"latency": "1ms..5ms"},
            "workload": [{**SYSTEMS[kind], "keys": keys}],
            "faults": [{"id": "crash", "at": f"{seconds * 400}ms", "crash": "n1", "for": "100ms"}]}


class Jobs:
    """Each public method prepares its input in a fresh directory, and measures one command. `scale` is 1 or 10."""

    def __init__(self, program: pathlib.Path, directory: pathlib.Path, kind: str, scale: int) -> None:
        self.program, self.directory, self.kind, self.scale = program, directory, kind, scale

    def _call(self, *arguments: str) -> Cost:
        return measure([self.program, *arguments], self.directory)

    def _save(self, content: Scenario, name: str = "s.json") -> str:
        (self.directory / name).write_text(json.dumps(content), encoding="utf-8")
        return name

    def _long(self) -> str:
        return self._save(scenario(self.kind, 10 * self.scale))

    def _short(self, **more: Any) -> Scenario:
        return {**scenario(self.kind, 1), "workload": [{**SYSTEMS[self.kind], "rate": "10/s"}], **more}

    def run(self) -> Cost:
        return self._call("run", self._long())

    def quiet_run(self) -> Cost:
        return self._call("run", self._long(), "-q")

    def keys(self) -> Cost:
        return self._call("run", self._save(scenario(self.kind, 10 * self.scale, 1000 * self.scale)), "-q")

    def runs(self) -> Cost:
        return self._call("run", self._save(self._short(runs=100 * self.scale)))

    def sweep(self) -> Cost:
        points = [i / 100_000 for i in range(100 * self.scale)]
        return self._call("run", self._save(self._short(sweep={"network.loss": points})))

    def files(self) -> Cost:
        for seed in range(10 * self.scale):
            self._save(self._short(seed=seed), f"s{seed}.json")
        return self._call("run", ".")

    def fuzz(self) -> Cost:
        return self._call("fuzz", self._save(self._short()), f"--seeds={100 * self.scale}", "--jobs=1", "--out=out")

    def resume(self) -> Cost:
        self.fuzz()
        return self._call("fuzz", "--resume", "out")

    def merge(self) -> Cost:
        shards = range(1, 3 * self.scale + 1)
        for i in shards:
            self._call("fuzz", self._save(self._short()), f"--seeds={5 * len(shards)}", f"--shard={i}/{len(shards)}",
                       "--jobs=1", f"--out=out{i}")
        return self._call("merge", *map(str, sorted(self.directory.glob("out*/**/report.json"))))

    def shrink(self) -> Cost:
        failing = {**scenario(self.kind, 2 * self.scale), "check": [{"id": "all_up", "never": "fault crash ended"}]}
        return self._call("shrink", self._save(failing), "--jobs=1", "--output=small.json")

    def recheck(self) -> Cost:
        self.shrink()
        return self._call("recheck", "small.json", "--jobs=1")

    def draw(self) -> Cost:
        return self._call("draw", self._long(), "--view=timeline", "-o", "timeline.svg")

    def check(self) -> Cost:
        self._call("run", self._long(), "-q", "--history=history.json")
        return self._call("check", "history.json")

    def hash(self) -> Cost:
        for name, count in [("node", 100), ("key", 10_000)]:
            lines = "".join(f"{name}{i}\n" for i in range(count * self.scale))
            (self.directory / f"{name}s.txt").write_text(lines, encoding="utf-8")
        return self._call("hash", "--nodes=@nodes.txt", "--keys=keys.txt", "--json")

    def cpp_test(self) -> Cost:
        """REQUIRES: the program is in a build directory that has the target tests/tools/sdk/testing/sample."""
        sample = self.program.parents[1] / "tests/tools/sdk/testing/sample"
        return measure([sample, "fuzz", f"--seeds={100 * self.scale}", "--jobs=1", "--out=out"], self.directory)


def jobs_and_systems() -> Iterator[tuple[Callable[[Jobs], Cost], str]]:
    only_for = {Jobs.hash: [""], Jobs.cpp_test: [""], Jobs.check: ["sharded-kv", "raft", "failover"]}
    for name, job in vars(Jobs).items():
        if not name.startswith("_"):
            yield from ((job, kind) for kind in only_for.get(job, SYSTEMS))


def print_row(name: str, usual: Cost, tenfold: Cost) -> None:
    print(f"{name:24}{usual.seconds:8.2f}{tenfold.seconds:8.2f}{tenfold.seconds / usual.seconds:7.1f}"
          f"{usual.megabytes:9.0f}{tenfold.megabytes:7.0f}{tenfold.megabytes / usual.megabytes:7.1f}", flush=True)


def measure_commands(program: pathlib.Path, only: Sequence[str], work: pathlib.Path) -> None:
    print(f"{'':24}{'CPU s':>8}{'10x':>8}{'ratio':>7}{'MB':>9}{'10x':>7}{'ratio':>7}")
    tenfold: dict[tuple[Callable[[Jobs], Cost], str], Cost] = {}
    for job, kind in jobs_and_systems():
        if not only or job.__name__ in only:
            costs = [job(Jobs(program, pathlib.Path(tempfile.mkdtemp(dir=work)), kind, scale)) for scale in (1, 10)]
            print_row(f"{job.__name__} {kind}", *costs)
            tenfold[job, kind] = costs[1]
    for job, floor, field in [(Jobs.run, Jobs.quiet_run, "seconds"), (Jobs.sweep, Jobs.runs, "seconds"),
                              (Jobs.resume, Jobs.fuzz, "megabytes")]:
        ratios = [f"{kind} {getattr(tenfold[job, kind], field) / getattr(tenfold[floor, kind], field):.2f}"
                  for kind in SYSTEMS if {(job, kind), (floor, kind)} <= tenfold.keys()]
        if ratios:
            print(f"{job.__name__} against {floor.__name__}, {field} at 10x: {', '.join(ratios)}")


def fuzz_swarm(program: pathlib.Path, swarm: pathlib.Path, seeds: range, work: pathlib.Path) -> tuple[float, int]:
    """Returns the CPU seconds and the events."""
    directory = pathlib.Path(tempfile.mkdtemp(dir=work))
    cost = measure([program, "fuzz", swarm, "--jobs=1", "--json", "--no-shrink", f"--seeds={seeds[0]}..{seeds[-1]}",
                    "--out=out"], directory)
    return cost.seconds, json.loads((directory / "printed").read_bytes())["results"][0]["events"]


def measure_swarms(program: pathlib.Path, checkout: pathlib.Path, seeds: range, work: pathlib.Path) -> None:
    """The programs share one processor, so that both meet the same load on the machine."""
    os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})
    print(f"{'':28}{'ms a seed':>10}{'theirs':>8}{'ratio':>7}{'seeds/s':>9}{'events/s':>11}{'events ratio':>14}")
    ratios = []
    for swarm in SWARMS:
        fuzz = functools.partial(fuzz_swarm, swarm=checkout / f"scenarios/{swarm}.json", seeds=seeds, work=work)
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            (seconds, events), (their_seconds, their_events) = pool.map(fuzz, [program, checkout / PROGRAM])
        ratios.append(seconds / their_seconds)
        print(f"{swarm:28}{seconds * 1000 / len(seeds):10.1f}{their_seconds * 1000 / len(seeds):8.1f}{ratios[-1]:7.2f}"
              f"{len(seeds) / seconds:9.0f}{events / seconds:11,.0f}{events / their_events:14.3f}", flush=True)
    print(f"geometric mean of the ratios: {statistics.geometric_mean(ratios):.2f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=pathlib.Path, help="such as build/tools/orrery")
    names = [*dict.fromkeys(job.__name__ for job, _ in jobs_and_systems()), "swarms"]
    parser.add_argument("--only", nargs="+", default=[], choices=names)
    parser.add_argument("--against", type=pathlib.Path, metavar="CHECKOUT", help="one that is built in the same way")
    parser.add_argument("--seeds", type=int, default=500, help="for each swarm (default: 500)")
    parser.add_argument("--base", type=int, default=1, help="the first of those seeds")
    options = parser.parse_args()
    program = options.program.resolve()
    with tempfile.TemporaryDirectory() as work:
        if options.only != ["swarms"]:
            measure_commands(program, options.only, pathlib.Path(work))
        if options.against and (not options.only or "swarms" in options.only):
            seeds = range(options.base, options.base + options.seeds)
            measure_swarms(program, options.against.resolve(), seeds, pathlib.Path(work))


if __name__ == "__main__":
    main()
