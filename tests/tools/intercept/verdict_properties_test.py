"""Two properties of verdicts, on generated inputs with fixed seeds.

Output that is not a record never turns a pass into a violation. A campaign without its load, its checks or its faults
never passes.

Usage: verdict_properties_test.py ORRERY
"""

import json
import pathlib
import random
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
from scenario_runs import ScenarioRuns  # noqa: E402
from small_service import ASK, ASSERT, FAULTY, doubts, repeated, service  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

TRACEBACK = 'Traceback (most recent call last):\n  File "@FILE", line 7, in @FUNCTION\n    run()\n' \
            '  File "/app/shop.py", line 3, in price\n    return prices[name]\n@PYTHON: @TEXT'
MESSAGES = [
    TRACEBACK, "Exception in thread Thread-1:\n" + TRACEBACK, "ERROR in app: Exception on /pay [GET]\n" + TRACEBACK,
    TRACEBACK + "\n\nDuring handling of the above exception, another exception occurred:\n\n" + TRACEBACK,
    "Task exception was never retrieved\n" + TRACEBACK,
    'Exception in thread "main" java.lang.@JAVA: @TEXT\n\tat shop.Cart.add(Cart.java:12)',
    "Uncaught exception in worker\njava.lang.@JAVA\n\tat shop.Cart.add(Cart.java:12)\n\t... 3 more",
    "# A fatal error has been detected by the Java Runtime Environment:",
    "/app/a.js:1\nthrow e\n^\n\n@NODE\n    at main (/app/a.js:1:7)\n\nNode.js v20.1.0", "@NODE\n    at f (a.js:2:1)",
    "panic: @TEXT\n\ngoroutine 1 [running]:\nmain.main()\n\t/app/main.go:8 +0x1d", "fatal error: concurrent map writes",
    "http: panic serving 10.0.0.2:4000: @TEXT", "[PANIC RECOVER] @TEXT", "thread 'main' panicked at a.rs:2:5:\n@TEXT",
    "==7==ERROR: AddressSanitizer: heap-use-after-free", "a.c:3:9: runtime error: signed integer overflow",
    "app.rb:3:in `charge': @TEXT (KeyError)", "@TEXT at app.pl line 3.", "Assertion failed: @TEXT",
    "Segmentation fault (core dumped)", "sh: 1: jq: not found", "ModuleNotFoundError: No module named 'x'",
    "not ok 1 - @TEXT", "--- FAIL: TestPay (0.00s)", "FAILED test_a.py::test_pay - @PYTHON", "FATAL @TEXT",
    '{"name": "lock", "holds": false}', '{"assert": "@TEXT", "name": "x"}', '{"assert": "always", "name": "cut',
    "{'assert': 'always', 'name': 'x', 'holds': False}", "assert=maybe holds=no", '{"antithesis_assert": 1}',
    '{"process": "mailer", "type": "ok", "sent": 3}', '{"process": "c", "type": "heartbeat"}',
    '{"type": "invoke", "op": "lambda"}', '{"process": "cron", "type": "invoke"}', "{'process': 'c', 'type': 'ok'}",
    '{\n  "event": "@TEXT",', "\x00\udcff\x1b[2J",
]
WORDS = {
    "@FILE": ["/app/main.py", "/usr/lib/python3/threading.py", "<string>"],
    "@FUNCTION": ["<module>", "_bootstrap_inner", "wsgi_app"],
    "@PYTHON": ["KeyError", "AssertionError", "ValueError", "ConnectionRefusedError"],
    "@JAVA": ["NullPointerException", "AssertionError", "IllegalStateException"],
    "@NODE": ["ReferenceError: x is not defined", "AssertionError [ERR_ASSERTION]: 1 == 2", "TypeError: fetch failed"],
    "@TEXT": ["no such card", "timed out", "größer als 7"],
}
LOGGERS = [
    lambda text: text,
    lambda text: text,
    lambda text: f"2027-01-02 10:00:00,123 ERROR shop: failed\n{text}",
    lambda text: f"INFO stored ticket 7: {text}",
    lambda text: "\n".join(f"web-1  | {line}" for line in text.split("\n")),
    lambda text: json.dumps({"level": "error", "msg": text}),
    lambda text: f"time=10:00:00 level=ERROR msg={json.dumps(text)}",
    lambda text: f"\x1b[31m{text}\x1b[0m\r",
]
WRITERS = ["cat @", "cat @ >&2", "dd if=@ bs=7 status=none", "sh -c 'cat @; exit 1' || true", "cat @ | grep -a ''"]
HISTORY = "; ".join(f"echo process=c {entry}" for entry in [
    "type=invoke op=write key=k value=1", "type=ok", "type=invoke op=read key=k", "type=ok result=1"])


def message(draw: random.Random) -> str:
    text = draw.choice(MESSAGES)
    for word, values in WORDS.items():
        text = text.replace(word, draw.choice(values))
    return draw.choice(LOGGERS)(text) + "\n"


class Output(ScenarioRuns):
    def noisy(self, seed: int, count: int, audit: str = ASSERT) -> dict:
        """Every kind of program prints `count` messages."""
        draw = random.Random(seed)

        def noise(name: str) -> str:
            text = "".join(message(draw) for _ in range(count))
            (self.directory / name).write_bytes(text.encode(errors="surrogateescape"))
            return draw.choice(WRITERS).replace("@", f"{{cwd}}/{name}")

        load = repeated(f"{ASK} && {{ {HISTORY}; }}", 3)
        return service(nodes={"web": f"{noise('web')}; exec python3 -S server.py 0"}, setup={"s": noise("s")},
                       drivers={"d": f"{load}; {noise('d')}; {load}"}, probes={"p": f"{noise('p')}; {ASK}"},
                       suites={"t": f"{noise('t')}; {ASK}"}, final={"f": f"{noise('f')}; {audit}"})

    @slow
    def test_it_never_turns_a_pass_into_a_violation(self) -> None:
        self.passes(self.noisy(0, 0), **FAULTY)
        raised = set()
        for seed in range(40):
            with self.subTest(seed):
                raised |= doubts(self.result(self.noisy(seed, 10), 4, **FAULTY))
        guesses = ("crash_report", "exception", "logged_error", "invalid_assertion", "unchecked_history")
        self.assertLessEqual({f"suspicion.{name}" for name in guesses}, raised)

    @slow
    def test_it_hides_no_violation(self) -> None:
        for seed in range(3):
            self.violates("assert: fine", self.noisy(seed, 10, ASSERT.replace("true", "false")), **FAULTY)


def random_fault(draw: random.Random, node: str) -> dict:
    """It lasts longer than the pause between two requests, so that a partition loses a message."""
    action = draw.choice([{"crash": node, "lose": "nothing"}, {"pause": node}, {"isolate": node}])
    return {**action, "at": f"{draw.randint(1000, 1500)}ms", "for": f"{draw.randint(550, 700)}ms"}


def without_faults(fault: dict, node: str) -> list[dict]:
    """Ways to keep a fault from firing."""
    anywhere = {key: "1 of servers" if value == node else value for key, value in fault.items()}
    return [{"faults": []}, {"faults": [{**fault, "chance": 0}]},
            {"faults": [{**fault, "chance": 1, "at": "9s..9000s"}]}, {"faults": [anywhere], "budget": {"nodes": 0}}]


class Evidence(ScenarioRuns):
    def campaign(self, scenario: dict, status: int) -> None:
        (self.directory / "s.json").write_text(json.dumps({"orrery": 1, "name": "test", **FAULTY, **scenario}))
        with self.subTest(str({**scenario, "system": {**scenario["system"], "files": ""}})):
            text = self.call("fuzz", "s.json", "--seeds", "1", "--no-baseline", status=status)
            self.assertEqual("confidence" in text, status == 0)

    @slow
    def test_unmodified_binaries_need_all_of_it(self) -> None:
        def jobs(check: str, ask: str = ASK, times: int = 16) -> dict:
            after = {"assertion": ASSERT, "history": HISTORY}.get(check, "true")
            return {"kind": "programs", **service(
                drivers={"d": repeated(f"{ask} && {{ {after}; }}", times)} if times else {},
                final={"f": f"{ASK} && {ASSERT if check == 'audit' else 'true'}"},
                probes={"p": ASK} if check == "probe" else {})}

        for seed, check in enumerate(["assertion", "history", "audit", "probe"] * 2):
            fault = random_fault(random.Random(seed), "web")
            whole = {"system": jobs(check), "faults": [fault]}
            self.campaign(whole, 0)
            systems = [jobs(check, times=0), jobs(check, times=1), jobs(check, f"{ASK} typo"), jobs(check, "false"),
                       jobs("none")]
            changes = [{"check": ["!programs.assertions", "!programs.history", "!programs.recovers"]}]
            for change in changes + [{"system": each} for each in systems] + without_faults(fault, "web"):
                self.campaign({**whole, **change}, 4)

    @slow
    def test_built_in_systems_need_all_of_it(self) -> None:
        kv, locks = {"kind": "kv"}, {"kind": "locks", "clients": 2, "keys": 1}
        for seed, (kind, load) in enumerate([("raft", kv), ("redlock", locks), ("sharded-kv", kv)] * 2):
            fault = random_fault(random.Random(seed), "n1")
            workload = {**load, "rate": "10/s"}
            whole = {"system": {"kind": kind}, "workload": [workload], "faults": [fault]}
            self.campaign(whole, 0)
            changes = [{"workload": []}, {"workload": [{**workload, "until": "400ms"}]},
                       {"workload": [{**workload, "from": "3s"}]}, {"check": ["!defaults"]}]
            for change in changes + without_faults(fault, "n1"):
                self.campaign({**whole, **change}, 4)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
