"""Successive random choices within a node are independent of each other.

Usage: random_draws_test.py ORRERY
"""

import json
import pathlib
import re
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

# Four processes become runnable together twice a second, and the parent prints the order in which they wrote.
RACE = """
start, order = (), os.pipe()
for name in b"abcd":
    own = os.pipe()
    start += own[1:]
    if os.fork() == 0:
        while True:
            os.read(own[0], 1)
            time.sleep(0.5 - time.time() % 0.5)
            os.write(order[1], bytes([name]))
while True:
    for each in start:
        os.write(each, b"!")
    print("drew", "".join(os.read(order[0], 1).decode() for _ in range(4)))
"""

TOSSES = """
for _ in range(300):
    print("drew", "".join(str(os.urandom(1)[0] % 2) for _ in range(5)))
time.sleep(99)
"""

# It exits without answering, so that a lab's grade shows what it has printed.
NODE = """#!/usr/bin/python3 -S
import os, sys
series = {tuple(os.urandom(1)[0] % 2 for _ in range(5)) for _ in range(600)}
sys.exit(f"drew {len(series)} series")
"""


class IndependentChoices(ScenarioRuns):
    def drawn(self, script: str, options: dict, **rest: object) -> list[str]:
        files = {"main.py": "import os, time" + script}
        self.passes({"nodes": {"n1": f"exec {sys.executable} -S main.py"}, "files": files, **options}, **rest)
        return re.findall(r"drew (\w+)", (self.directory / "s.log").read_text())

    def test_runnable_processes_go_in_every_order(self) -> None:
        for strategy in ["random", "pct"]:
            with self.subTest(strategy):
                self.assertEqual(len(set(self.drawn(RACE, {"threads": strategy}, duration="200s"))), 24)

    def test_random_bytes_give_every_series(self) -> None:
        self.assertEqual(len(set(self.drawn(TOSSES, {}))), 32)

    def write_node(self, name: str) -> None:
        needs.file("/usr/bin/python3")
        (self.directory / name).write_text(NODE)
        (self.directory / name).chmod(0o755)

    def test_a_maelstrom_node_gets_every_series(self) -> None:
        self.write_node("node.py")
        self.call("maelstrom", "test", "-w", "echo", "--bin", "./node.py", "--node-count", "1", "--time-limit", "2",
                  "--out", "out", "--no-shrink", status=None)
        [log] = self.directory.glob("out/node-logs/n*.log")
        self.assertIn("drew 32 series", log.read_text())

    def test_the_node_of_a_lab_gets_every_series(self) -> None:
        self.call("lab", "new", "lock", "-o", "student", status=0)
        self.write_node("student/node.py")
        (self.directory / "student/program.json").write_text(json.dumps({"run": "/usr/bin/python3 -S node.py"}))
        grade = self.call("lab", "grade", "student", "--tests", "student", "--stage", "1", "--seeds", "1",
                          "--no-shrink", status=1)
        self.assertIn("drew 32 series", grade)

    def test_a_saved_failure_of_any_format_gets_the_same_bytes(self) -> None:
        saved = self.drawn(TOSSES, {}, origin={"format": 4, "build": "orrery 0.1.0 (303a1e0, g++ 12.2.0)"})
        self.assertEqual(saved, self.drawn(TOSSES, {}))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
