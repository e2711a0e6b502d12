"""Faults that start at a system call, and the fault `pause_thread`.

Usage: syscall_faults_test.py ORRERY
"""

import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

STEPS = """
print("finds", *sorted(f"{name}:{os.path.getsize(name)}" for name in os.listdir() if name != "main.py"), "only")
time.sleep(6)
print("begins")
file = os.open("a", os.O_CREAT | os.O_WRONLY)
os.write(file, b"x")
os.write(file, b"x")
os.fdatasync(file)
os.write(file, b"x")
try:
    os.rename("missing", "b")
except OSError:
    os.rename("a", "b")
os.ftruncate(file, 1)
os.unlink("b")
print("ends")
time.sleep(1000)
"""

# The two values differ only during one write, which is one in 51. Eight threads are idle.
RACE = """
def idle():
    while True:
        time.sleep(0.2)
def work():
    log, snapshot = (os.open(name, os.O_CREAT | os.O_WRONLY) for name in ("log", "snapshot"))
    while True:
        for _ in range(50):
            time.sleep(0.005)
            os.write(log, b"x")
        values[0] += 1
        os.write(snapshot, b"x")
        values[1] += 1
values = [0, 0]
for body in [idle] * 8 + [work]:
    _thread.start_new_thread(body, ())
while values[0] == values[1]:
    time.sleep(0.0371)
os._exit(3)
"""


def python(script: str, nodes: str = "n1") -> dict:
    return {"nodes": {nodes: f"exec {sys.executable} -S main.py"},
            "files": {"main.py": "import os, time, _thread" + script}}


class SyscallFaults(ScenarioRuns):
    dismissed = ("evidence.checks", "unchecked.network")

    def test_a_crash_comes_right_after_the_call(self) -> None:
        for kind, files in [("write", "a:1"), ("fsync", "a:2"), ("unlink, rename", "b:3"), ("truncate", "b:1")]:
            with self.subTest(kind):
                crash = {"at": "1s", "crash": "n1", "lose": "nothing", "syscall": kind, "for": "1s"}
                self.passes(python(STEPS), faults=[crash])
                self.assertEqual([round(time) for time in self.times(f"| finds {files} only")], [7])

    def test_pauses_count_from_the_call_and_are_no_deadlock(self) -> None:
        for verb, end in [("pause_thread", 8), ("pause", 8), ("isolate", 6)]:
            with self.subTest(verb):
                idle = ["!unchecked.fault", "!evidence.faults"] if verb == "isolate" else []  # n1 sends nothing
                self.passes(python(STEPS), faults=[{"at": "1s", verb: "n1", "syscall": "fsync", "for": "2s"}],
                            check=["programs", "programs.no_deadlock", *idle])
                self.assertEqual([round(time) for time in self.times("after fdatasync of a")], [6])
                self.assertEqual([round(time) for time in self.times("| ends")], [end])

    def test_a_paused_thread_counts_against_the_budget(self) -> None:
        faults = [{"at": "1s", "chance": 1, "pause_thread": node, "syscall": kind, "for": "2s"}
                  for node, kind in [("n1", "write"), ("n2", "unlink")]]
        self.passes(python(STEPS, "n1..n3"), faults=faults, disk={"sync": "10ms"})
        self.assertEqual([round(time) for time in self.times("| ends")], [6, 6, 8])

    def test_a_call_that_does_not_come_before_the_recovery_period(self) -> None:
        crash = {"crash": "n1", "syscall": "rename", "for": "1s"}
        self.write(python(STEPS), faults=[{"at": "1s", **crash}], calm="5s")
        self.assertIn("never fired", self.call("run", "s.json", status=4))
        self.violates_nothing(python(STEPS), faults=[{"every": "1s", **crash}], calm="5s", budget="none")
        self.assertEqual(len(self.times("| ends")), 1)

    def test_blind_pauses_find_a_race_in_rare_code_and_it_replays(self) -> None:
        self.passes(python(RACE), duration="4s")
        pauses = {"every": "300ms..500ms", "pause_thread": "n1", "for": "50ms"}
        self.write(python(RACE), duration="4s", faults=[pauses], budget="none")
        self.fuzz("1..3", "--jobs", "1", "--no-shrink", status=1)
        saved = next((self.directory / "out").glob("programs*.json"))
        self.call("run", str(saved), "--verify-determinism", "--log", "s.log", status=1)
        self.assertNotEqual(self.times("write of snapshot"), [])

    def test_bad_values_are_refused(self) -> None:
        for keys, message in [({"syscall": "fsnyc"}, "fsync, write"), ({"syscall": ","}, "fsync, write"),
                              ({"syscall": 1}, "a string"), ({"syscall": "read", "stagger": "1s"}, "stagger")]:
            with self.subTest(keys):
                self.assertIn(message, self.refuses(python(STEPS), faults=[{"crash": "n1", **keys}]))

    def test_built_in_systems_refuse_them(self) -> None:
        for fault in [{"pause_thread": "n1"}, {"crash": "n1", "syscall": "fsync"}, {"pause": "n1", "syscall": "send"}]:
            with self.subTest(fault):
                printed = self.refuses({"kind": "raft", "nodes": 3}, faults=[fault], check=["raft"])
                self.assertIn("only to unmodified binaries", printed)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
