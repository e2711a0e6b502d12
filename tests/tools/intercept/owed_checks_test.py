"""A check that did not run is no pass, and a limit of this machine is no violation.

Usage: owed_checks_test.py ORRERY
"""

import json
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from image_runs import ImageRuns, test_images  # noqa: E402
from small_service import ASSERT  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

SILENT = "exec python3 -S -c 'import socket, time; s = socket.create_server((\"\", 8000)); time.sleep(99)'"
ASKS = "python3 -S -c 'import socket; s = socket.create_connection((\"n1\", 8000)); s.send(b\"?\"); s.recv(1)'"


def answering(status: int) -> str:
    loop = f'[(c.recv(999), c.send(b"HTTP/1.0 {status} \\n\\n"), c.close()) for c, _ in iter(s.accept, 0)]'
    return SILENT.replace("time.sleep(99)", loop)


class OwedChecks(ImageRuns):
    def with_template(self, audit: str) -> dict:
        commands = {"parallel_driver_load": "sleep 1", "finally_audit": audit}
        layer = [test_images.file(f"/opt/test/main/{name}", f"#!/bin/sh\n{line}\n".encode(), 0o755)
                 for name, line in commands.items()]
        return {"nodes": {"n1": "sleep 99"}, "image": self.image(layer), "test_commands": {"n1": "/opt/test"}}

    def in_shell(self, setup: str, *before: str) -> None:
        """Makes later calls run orrery after this shell command."""
        wrapper = self.directory / "wrapper"
        shell = f"sh -c '{setup} && exec \"$@\"' -"
        wrapper.write_text(f"#!/bin/sh\nexec {' '.join(before)} {shell} '{self.orrery}' \"$@\"")
        wrapper.chmod(0o755)
        self.orrery = str(wrapper)

    def test_a_history_that_the_checker_gives_up_on_gets_a_warning(self) -> None:
        # Raft's commit order decides what is too much for the search.
        for kind, reply, keys, warns in [("sharded-kv", "Answer", 1, True), ("sharded-kv", "Answer", 64, False),
                                         ("raft", "Reply", 1, False)]:
            self.write({"kind": kind, "client_timeout": "20ms"}, duration="5s", faults=[{"at": "1s", "drop": reply}],
                       workload=[{"kind": "kv", "clients": 4, "rate": "200/s", "keys": keys}],
                       check=["!defaults", "linearizable"])
            self.assertEqual("linearizability is undecided" in self.call("run", "s.json", status=None), warns)

    def test_a_final_check_does_not_excuse_a_driver_that_was_never_answered(self) -> None:
        self.promoted = ("no_answers",)
        self.violates("programs.answers", {"nodes": {"n1": SILENT}, "drivers": {"d": ASKS}, "final": {"f": "true"}})

    def test_a_driver_that_times_out_is_unanswered_but_one_that_only_sends_is_not(self) -> None:
        self.promoted = ("no_answers",)

        def repeating(count: int, step: str) -> dict:
            code = ("import select, socket, time\ndef connect(): return socket.create_connection(('n1', 8000))\n"
                    f"s = connect()\nfor _ in range({count}): s.send(b'?'); {step}")
            return {"nodes": {"n1": SILENT}, "drivers": {"d": "python3 -S d.py"}, "files": {"d.py": code}}

        wait = "select.select([s], [], [], 1)"
        self.violates("programs.answers", repeating(2, f"{wait}; s.close(); s = connect()"))
        in_thread = f"time.sleep(0.1); (t := __import__('threading').Thread(target=lambda: {wait})).start(); t.join()"
        self.violates("programs.answers", repeating(3, f"{in_thread}; s.close(); s = connect()"))
        for system in (repeating(1, wait), repeating(5, wait),
                       repeating(3, "time.sleep(0.1); s.close(); s = connect()"),
                       repeating(5, "time.sleep(1); select.select([s], [], [], 0.001)")):
            self.assertIn("d sent data, but never got an answer", self.violates_nothing(system)["warnings"])

    def test_one_server_s_answers_do_not_hide_the_errors_of_another(self) -> None:
        needs.program("curl")
        system = {"nodes": {"n1": answering(200), "n2": answering(500)},
                  "drivers": {"d": "for i in 1 2 3; do curl -s n2:8000 n1:8000; sleep 1; done"}}
        self.assertIn("3 of 3 requests to n2 failed", str(self.result(system, 4)["warnings"]))

    def test_an_interim_response_is_no_answer(self) -> None:
        self.promoted = ("no_answers",)
        needs.program("curl")
        for code, status in [(200, 0), (500, 1)]:
            server = answering(code).replace("HTTP/1.0", r"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1")
            self.result({"nodes": {"n1": server}, "drivers": {"d": "curl -s 'n1:8000/[1-9]'"}}, status)

    def test_faults_that_no_job_can_notice_leave_the_run_undecided(self) -> None:
        crash = {"budget": "none", "faults": [{"at": "4s", "crash": "n1", "for": "1s"}]}
        for jobs in [{}, {"drivers": {"d": "sleep 5"}}, {"final": {"f": "true"}}]:
            result = self.result({"nodes": {"n1": "sleep 99"}, "drivers": {"d": "true"}, **jobs}, 4, **crash)
            self.assertIn("evidence.checks", [each["name"] for each in result["doubts"]])

    def test_a_false_assertion_is_a_violation_unless_it_is_excluded(self) -> None:
        system = {"nodes": {"n1": "echo assert=always name=x holds=false; sleep 99"}}
        self.violates("assert: x", system, check=["programs.runs_on"])
        self.assertIn('"x" failed', str(self.passes(system, check=["!defaults", "programs.runs_on"])["warnings"]))
        self.assertFalse(self.passes(system, check=["programs", "!assert: x"]).get("warnings"))

    @slow
    def test_the_generated_driver_waits_for_a_web_server_to_recover(self) -> None:
        needs.program("curl")
        self.call("new", "p", "--programs", "n1=python3 -m http.server 8000", status=0)
        run = ("run", "p", "--set", 'faults=[{"at": "19s", "crash": "n1", "lose": "nothing", "for": "3s"}]', "--set")
        for code, status in [(404, 0), (500, 1)]:
            command = f"[ -e started ] && {answering(code)}; touch started; {answering(200)}"
            self.call(*run, f"system.nodes.n1={json.dumps(command)}", status=status)

    def test_generated_scenarios_name_the_schema(self) -> None:
        self.call("new", "p", "--programs", "n1=sleep 999", status=0)
        self.call("new", "q", status=0)
        for name in ("p/scenario.json", "q.json"):
            schema = pathlib.Path(json.loads((self.directory / name).read_text())["$schema"])
            self.assertFalse(schema.is_absolute())
            schema = (self.directory / name).parent / schema
            self.assertIn("json-schema.org", json.loads(schema.read_text())["$schema"])

    def test_a_driver_that_hangs_fails_a_generated_scenario(self) -> None:
        self.call("new", "p", "--programs", "n1=sleep 999", "--driver", "d=sleep 999", status=0)
        self.assertIn("programs.jobs_finish", self.call("run", "p", status=1))
        self.call("run", "p", "--set", "system.drivers_must_end=false", status=4)

    def test_the_commands_of_an_image_run(self) -> None:
        self.violates("programs.jobs_pass", self.with_template("exit 1"), duration="2s")

    def test_a_final_command_that_runs_in_no_seed_is_a_doubt(self) -> None:
        self.write(self.with_template("true"), duration="3s")
        self.assertNotIn("was never reached", self.fuzz("1..2", status=4)[0])  # it has no faults
        self.write(self.with_template("true"), duration="3s", budget="none",
                   faults=[{"at": "2s", "crash": "n1", "for": "100ms"}])
        self.assertIn("finally_audit did not run", self.call("run", "s.json", status=4))
        self.assertIn('finally_audit" was never reached', self.fuzz("1..2", status=4)[0])

    def test_a_campaign_that_checked_nothing_is_undecided(self) -> None:
        self.write({"nodes": {"n1": "sleep 99"}}, check=["!defaults", "programs.one_leader"])
        self.assertIn('one_leader is in "check", but was never', self.call("run", "s.json", status=4))
        text, report = self.fuzz("1..2", status=4)
        self.assertNotIn("confidence", text)
        self.assertIn("evidence.checks", [each["name"] for each in report["results"][0]["doubts"]])
        self.assertIn("<error", (self.directory / "out/junit.xml").read_text())

    def test_a_campaign_warns_of_a_named_invariant_that_it_never_checked(self) -> None:
        self.write({"nodes": {"n1": "sleep 99"}}, check=["programs", "programs.set"])
        self.assertIn('programs.set is in "check", but was never', self.fuzz("1..2", status=4)[0])

    @slow
    def test_an_answer_counts_if_the_fin_overtakes_it(self) -> None:
        answers = "[(c.recv(1), c.send(b\"!\"), c.close()) for c, _ in iter(s.accept, 0)]"
        driver = " && ".join([ASKS, ASKS, ASKS, ASSERT])
        system = {"nodes": {"n1": SILENT.replace("time.sleep(99)", answers)}, "drivers": {"d": driver}}
        self.write(system, network={"latency": "1ms..50ms"}, check=["programs", "!evidence.faults"])
        self.fuzz("1..30", "--no-shrink", status=0)

    def test_the_summary_shows_scripted_operations_that_failed(self) -> None:
        self.write({"kind": "lease-lock"}, check=["lock"], workload=[{"clients": "c1", "ops": [{"op": "write R v"}]}])
        self.assertIn("`write R v` by c1: fail not_held", self.call("run", "s.json", status=4))

    def test_timing_out_on_a_stuck_lock_is_no_progress(self) -> None:
        workload = [{"clients": "c1", "ops": [{"at": "1s", "op": "acquire L0"}]},
                    {"kind": "locks", "clients": "c2", "keys": 1, "think": "50ms", "from": "2s"}]
        for kind in ("raft-lock", "session-lock"):
            self.write({"kind": kind}, duration="30s", check=["!defaults", "lock.progress"], workload=workload,
                       faults=[{"at": "3s", "crash": "c1", "for": "100ms"}])
            self.call("run", "s.json", status=0)
            self.assertIn("no client holds", self.call("run", "s.json", "--mutant", "lock.never_expires", status=1))

    def test_the_header_of_a_table_is_no_list_of_nodes(self) -> None:
        (self.directory / "nodes.csv").write_text("Node,weight,zone\r\n")
        self.assertIn("no nodes", self.call("hash", "--nodes", "@nodes.csv", "a", status=2))

    def test_a_full_dev_shm_is_no_violation(self) -> None:
        needs.that(subprocess.run(["unshare", "-m", "true"], check=False).returncode == 0, "a mount namespace")
        self.write({"nodes": {"n1": "dd if=/dev/zero of=f bs=1M count=20 || { rm f; exit 1; }; sleep 99"}})
        self.in_shell("mount -t tmpfs -o size=8m small /dev/shm", "unshare", "-m")
        for command in ("run", "fuzz"):
            self.assertIn("/dev/shm on this machine", self.call(command, "s.json", status=2))

    def test_nor_are_exhausted_descriptors(self) -> None:
        opens = "import socket, time; all = [socket.socket() for _ in range(200)]; time.sleep(99)"
        self.passes({"nodes": {"n1": f"exec python3 -S -c '{opens}'"}})
        self.in_shell("ulimit -n 128")
        for command in ("run", "fuzz"):
            self.assertIn("run out of file descriptors", self.call(command, "s.json", status=2))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
