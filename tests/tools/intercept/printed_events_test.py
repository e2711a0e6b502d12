"""A line that a pattern matches is an event: properties and faults see it before the print returns.

Usage: printed_events_test.py ORRERY
"""

import json
import pathlib
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

# n1 sends a datagram before the event and one after it, while another thread keeps ticking. n2 prints what arrives.
VOTER = """
def tick():
    while True:
        time.sleep(0.4)
        print("tick")
peer = _socket.socket(type=_socket.SOCK_DGRAM)
peer.bind((sys.argv[1], 7000))
if sys.argv[1] == "n1":
    _thread.start_new_thread(tick, ())
    time.sleep(1)
    peer.sendto(b"before", ("n2", 7000))
    os.write(1, b"voted\\n")
    peer.sendto(b"after", ("n2", 7000))
while True:
    print("got", peer.recv(9).decode())
"""

# Three threads that are runnable at the same time, and wake each other.
RIVALS = """
lock = _thread.allocate_lock()
def work(name):
    for step in range(20):
        with lock:
            print("step", step, "of", name)
        os.write(1, b"free\\n")
        time.sleep(0.001)
for name in "abc":
    _thread.start_new_thread(work, (name,))
time.sleep(99)
"""

ROLES = {"leader": r"leader of term (\d+)", "follower": r"follower of term (\d+)"}
VOTED = {"when": "fact Logged[what=='voted'] by n1", "for": "2s"}


def python(script: str, nodes: str = "n1, n2", **options: object) -> dict:
    return {"nodes": {nodes: f"exec {sys.executable} -S main.py {{node}}"},
            "files": {"main.py": "import os, sys, time, _socket, _thread" + script}, **options}


def brief_leader(lines: str) -> dict:
    return {"nodes": {"n1": "echo leader of term 4; sleep 99", "n2": f"sleep 1; {lines}; sleep 99"}, **ROLES}


class PrintedEvents(ScenarioRuns):
    dismissed = ("evidence.checks", "unchecked.network")

    def vote(self, **fault: object) -> None:
        self.passes(python(VOTER, facts={"voted": "voted"}), faults=[VOTED | fault], duration="3900ms")

    def seconds(self, text: str) -> list[int]:
        return [round(time) for time in self.times(text)]

    def test_properties_are_checked_after_each_line(self) -> None:
        for lines in ["echo leader of term 4; echo follower of term 5",
                      r"printf 'follower of term 3\nleader of term 4\nfollower of term 5\n'"]:
            with self.subTest(lines):
                self.violates("programs.one_leader", brief_leader(lines))

    def test_a_crash_comes_between_the_packets_before_and_after_the_line(self) -> None:
        for keys in [{}, {"lose": "nothing"}]:
            with self.subTest(keys):
                self.vote(crash="n1", **keys)
                self.assertEqual((self.seconds("got before"), self.seconds("got after")), ([1], []))

    def test_a_pause_holds_the_print(self) -> None:
        self.vote(pause="n1")
        self.assertEqual((self.seconds("got before"), self.seconds("got after")), ([1], [3]))
        self.assertNotIn(2, self.seconds("| tick"))

    def test_pause_thread_holds_the_thread_that_prints(self) -> None:
        self.vote(pause_thread="n1")
        self.assertEqual((self.seconds("got before"), self.seconds("got after")), ([1], [3]))
        self.assertIn(2, self.seconds("| tick"))

    def test_the_seed_chooses_between_the_triggering_print_and_the_next(self) -> None:
        def arrivals(**keys: object) -> set[int]:
            times = set()
            for seed in range(1, 7):
                fault = VOTED | {"pause_thread": "n1", "syscall": "print", **keys}
                self.passes(python(VOTER, facts={"voted": "voted"}), faults=[fault], duration="3900ms", seed=seed)
                times.update(self.seconds("got after"))
            return times

        self.assertEqual(arrivals(), {1, 3})
        self.assertEqual(arrivals(after="1us"), {1})

    def test_a_fault_that_waits_for_another_kind_of_call_lets_the_print_return(self) -> None:
        self.vote(crash="n1", syscall="send")
        self.assertEqual(self.seconds("got after"), [1])

    def test_a_crash_at_a_line_comes_before_the_next_line_of_the_write(self) -> None:
        system = brief_leader(r"printf 'follower of term 3\nleader of term 4\n'")
        self.passes(system, faults=[{"when": "fact Logged by n2", "crash": "n2"}])

    def test_events_do_not_change_the_order_of_threads(self) -> None:
        def log(**options: object) -> list[str]:
            self.passes(python(RIVALS, "n1", **options), duration="100ms")
            return [line for line in (self.directory / "s.log").read_text().splitlines() if "| " in line]

        plain = log()
        self.assertEqual(len(plain), 120)
        self.assertEqual(log(facts={"any": "step|free"}), plain)

    def test_entries_that_acquire_and_release_a_lock_are_events(self) -> None:
        invoke = {"process": "p", "type": "invoke", "workload": "lock", "key": "L"}
        done = {"process": "p", "type": "ok"}
        entries = [invoke | {"op": "acquire"}, done, invoke | {"op": "release"}, done]
        script = "".join(f"echo '{json.dumps(entry)}'; echo step {step}; " for step, entry in enumerate(entries))
        for fact, step in [("Holds", 1), ("LetsGo", 2)]:
            with self.subTest(fact):
                self.passes({"nodes": {"n1": "sh take.sh"}, "files": {"take.sh": f"sleep 1; {script} sleep 99"}},
                            faults=[{"when": f"fact {fact}", "pause": "n1", "for": "2s"}],
                            check=["!unchecked.liveness", "!evidence.load"])
                self.assertEqual(self.seconds(f"| step {step - 1}") + self.seconds(f"| step {step}"), [1, 3])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
