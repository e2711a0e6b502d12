"""Checks that nodes behave like Linux where a native run can't be the oracle: faults, several machines, real servers.

Usage: scenarios_test.py ORRERY [PART_OF_A_NAME...]

The scenarios are in tests/data/linux/scenarios/, and the "about" of each states what Linux does.
"""

import json
import os
import pathlib
import pwd
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
import oracle  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
SCENARIOS = oracle.DATA / "scenarios"
GRAVE_SUSPICIONS = {f"suspicion.{name}"
                    for name in ("crash_report", "exception", "no_answers", "port_closed", "unsupported_call")}


def load(name: str) -> Any:
    return json.loads((SCENARIOS / f"{name}.json").read_text(encoding="utf-8"))


def scenario_of(nodes: Any, check: Any = ("programs", "!programs.runs_on"), **options: Any) -> Any:
    return {"orrery": 1, "name": "test", "duration": "5s", "check": check,
            "system": {"kind": "programs", "nodes": nodes, **options}}


class Case(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        needs.program("python3")
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.directory = pathlib.Path(scratch.name)
        shutil.copytree(SCENARIOS, self.directory, dirs_exist_ok=True)

    def build(self, source: pathlib.Path) -> None:
        needs.program("cc" if source.suffix == ".c" else "c++")
        oracle.compile_program(source, self.directory)

    def start(self, scenario: Any, **environment: str) -> oracle.Run:
        """Runs a scenario, or the file of that name."""
        scenario = load(scenario) if isinstance(scenario, str) else scenario
        return oracle.run_scenario(ORRERY, scenario, self.directory, environment=environment)

    def passes(self, scenario: Any, **environment: str) -> oracle.Run:
        run = self.start(scenario, **environment)
        self.assertEqual(run.result["outcome"], "pass", f"{run.result['violations']}\n{run.stderr}{run.log[-2000:]}")
        self.assertFalse({each["name"] for each in run.result["doubts"]} & GRAVE_SUSPICIONS, run.result["doubts"])
        return run

    def violates(self, scenario: Any, claim: str) -> str:
        """Returns the evidence."""
        violations = self.start(scenario).result["violations"]
        self.assertEqual([violation["claim"] for violation in violations], [claim])
        return str(violations[0]["evidence"])

    def assert_repeats(self, scenario: Any, runs: int = 3) -> None:
        first, *others = (self.start(scenario) for _ in range(runs))
        self.assertTrue(first.printed(), first.stderr)
        for other in others:
            self.assertEqual(other.printed(), first.printed())
            self.assertEqual(other.result["digest"], first.result["digest"])

    def assert_all_right(self, name: str, count: int) -> None:
        lines = self.passes(name).printed()
        self.assertEqual([line for line in lines if not line.startswith("right ")], [])
        self.assertEqual(len(lines), count)


class Network(Case):
    def assert_connection_ends(self, name: str, how: str) -> None:
        self.assertEqual(self.passes(name).printed("c"), ["got b'hello'", how])

    def test_keepalive_times_out_in_a_partition(self) -> None:
        self.assert_connection_ends("keepalive-cut", "ETIMEDOUT after 4 s")

    def test_a_rebooted_peer_resets_a_keepalive_probe(self) -> None:
        self.assert_connection_ends("keepalive-reboot", "ECONNRESET after 2 s")

    def test_a_rebooted_peer_resets_data(self) -> None:
        self.assert_connection_ends("reset-after-reboot", "ECONNRESET after 2 s")

    def test_tcp_user_timeout(self) -> None:
        self.assert_connection_ends("user-timeout", "ETIMEDOUT after 5 s")

    def test_a_server_on_loopback_refuses_other_nodes(self) -> None:
        self.assertIn("ConnectionRefusedError", "".join(self.passes("loopback-is-reached").printed("c")))
        self.assertEqual(self.passes("loopback-open").printed("n2"), ["refused"])

    def handshake_milliseconds(self, **options: str) -> int:
        scenario = load("pause-handshake") | {"duration": "12s", "check": ["programs"]}
        scenario["system"] |= options
        (line,) = self.passes(scenario).printed("app")
        return int(line.split()[2])

    def test_the_kernel_of_a_paused_process_accepts_connections(self) -> None:
        self.assertLess(self.handshake_milliseconds(), 100)
        self.assertLess(self.handshake_milliseconds(pause="process"), 100)

    def test_a_paused_machine_accepts_connections_only_after_the_pause(self) -> None:
        self.assertGreater(self.handshake_milliseconds(pause="machine"), 2400)


class Processes(Case):
    def test_signals_wake_waiting_threads(self) -> None:
        self.assert_all_right("signals", 4)

    def test_kill_0_stays_in_its_node(self) -> None:
        self.passes("kill-own-group")

    def test_a_node_ends_with_its_main_process(self) -> None:
        self.violates("dead-server-unnoticed", "programs.runs_on")

    def test_a_spinning_thread_is_preempted(self) -> None:
        needs.program("cc")
        self.assertEqual(self.passes("spin").printed(), ["done"])

    @slow
    def test_a_loop_that_counts_is_reported_as_a_limit_of_orrery(self) -> None:
        self.build(SCENARIOS / "counting.c")
        (self.directory / "s.json").write_text(json.dumps(scenario_of({"n1": "exec {cwd}/counting"})))
        status, out, err = oracle.execute([ORRERY, "fuzz", "s.json", "--seeds", "1..1"], self.directory,
                                          os.environ, oracle.TIME_LIMIT)
        self.assertEqual(status, 1, out + err)
        self.assertRegex(out, r"failure: hang.*\n.*a limit of Orrery: n1: .* in wait_and_count \(counting\+0x\w+\)")

    @slow
    def test_the_search_for_a_spin_loop_does_not_leave_the_trap_flag_set(self) -> None:
        self.build(SCENARIOS / "flags.c")
        self.assertEqual(self.passes(scenario_of({"n1": "exec {cwd}/flags"})).printed(), ["done"])

    def test_a_deadlock_is_reported_with_what_each_thread_waits_for(self) -> None:
        self.build(SCENARIOS / "deadlock.cc")
        evidence = self.violates(scenario_of({"n1": "exec {cwd}/deadlock"}, ["programs.no_deadlock"]),
                                 "programs.no_deadlock")
        self.assertEqual(len(re.findall(r"thread \d+ \(deadlock\) waits", evidence)), 3, evidence)
        self.assertEqual(evidence.count("futex"), 2, evidence)
        self.assertIn("waits in read", evidence)

    def test_by_default_a_deadlock_is_only_a_fact(self) -> None:
        self.build(SCENARIOS / "deadlock.cc")
        nodes = {"n1": "exec {cwd}/deadlock"}
        self.passes(scenario_of(nodes, ["programs"]))
        self.violates(scenario_of(nodes, [{"id": "seen", "never": "fact Deadlocked"}]), "seen")

    def test_idle_servers_are_not_deadlocked(self) -> None:
        self.passes(scenario_of({"n1": "exec python3 {cwd}/server.py {ip}", "n2": "sleep 100 | cat"},
                                ["programs", "programs.no_deadlock"]))

    def test_a_refused_call_is_a_fact_and_not_a_violation(self) -> None:
        self.build(oracle.DATA / "programs/io-setup.cc")
        nodes = {"n1": "{cwd}/io-setup; exec sleep 100"}
        self.assertEqual(self.passes(scenario_of(nodes, ["programs"])).printed(),
                         ["io_setup: Function not implemented"])
        self.violates(scenario_of(nodes, [{"id": "seen", "never": "fact RefusedCall[call=='io_setup']"}]), "seen")


class Users(Case):
    COMMAND = "echo data > file && echo $(id -u):$(id -g) $(stat -c %u:%g file)"

    def test_a_user_by_name(self) -> None:
        nobody = [f"{each.pw_uid}:{each.pw_gid}" for each in pwd.getpwall() if each.pw_name == "nobody"]
        needs.that(nobody, "the user nobody")
        run = self.passes(scenario_of({"n1": self.COMMAND}, user="nobody"))
        self.assertEqual(run.printed(), [f"{nobody[0]} {nobody[0]}"])

    def test_the_user_of_a_node_overrides_that_of_the_system(self) -> None:
        scenario = scenario_of({"n1, n2": self.COMMAND}, user="1234:5678")
        run = self.passes(scenario | {"per_node": {"n2": {"user": "2001:2002"}}})
        self.assertEqual(run.printed("n1") + run.printed("n2"), ["1234:5678 1234:5678", "2001:2002 2001:2002"])

    def test_an_unknown_user_is_an_error(self) -> None:
        run = self.start(scenario_of({"n1": "true"}, user="no-such-user"))
        self.assertNotIn(run.status, (0, None))
        self.assertRegex(run.stdout + run.stderr, "UID:GID.*no-such-user")


class Machine(Case):
    def test_proc_dev_and_addresses(self) -> None:
        self.assert_all_right("machine", 15)

    def test_a_new_script_can_be_run(self) -> None:
        self.assertEqual(self.passes("text-file-busy").printed(), ["right"])

    def test_temporary_directories_are_writable(self) -> None:
        self.assertEqual([os.path.dirname(line) for line in self.passes("var-tmp").printed()],
                         ["/tmp", "/var/tmp", "/run/lock"])

    def test_a_clock_jump_moves_absolute_deadlines(self) -> None:
        self.assertEqual(sorted(self.passes("clock-jump").printed()),
                         ["semaphore after 1 s", "sleep after 1 s", "timerfd after 1 s"])

    def test_memory_survives_a_kill_but_not_a_power_failure(self) -> None:
        line = "POSIX shared memory: {0} | SysV: {0} | /run/my.pid: {0} | monotonic: {1}".format
        self.assertEqual(self.passes("restart").printed(),
                         [line("new", 100_000), line("still there", 100_061), line("new", 30)])


class Determinism(Case):
    def test_files_show_nothing_of_the_host(self) -> None:
        self.assert_repeats("host-files")

    @slow
    def test_system_calls_show_nothing_of_the_host(self) -> None:
        self.build(SCENARIOS / "leaks.cc")
        self.assert_repeats("leaks")

    def test_rdtsc_is_simulated(self) -> None:
        self.build(SCENARIOS / "rdtsc-coin.c")
        self.assert_repeats(scenario_of({"n1": "exec {cwd}/rdtsc-coin"}), runs=12)

    def test_verify_determinism_names_the_first_system_call_that_differs(self) -> None:
        needs.that("rdrand" in pathlib.Path("/proc/cpuinfo").read_text(encoding="utf-8"), "a processor with RDRAND")
        self.build(SCENARIOS / "rdrand.c")
        (self.directory / "x.json").write_text(json.dumps(scenario_of({"n1": "exec {cwd}/rdrand"})), encoding="utf-8")
        ran = subprocess.run([ORRERY, "run", "x.json", "--verify-determinism"], cwd=self.directory, capture_output=True,
                             text=True, check=False)
        self.assertEqual(ran.returncode, 3, ran.stdout + ran.stderr)
        self.assertRegex(ran.stdout + ran.stderr, r"first system call that differs.*\n +n1 \S+ 2 write\(0x3, .* = 8 ")

    def test_libstdcxx_is_patched_whichever_register_holds_the_vendor(self) -> None:
        comparisons = b"\x81\xfbGenu \x81\xfaAuth \x3dHygo Author"  # with ebx, edx and eax; then some text
        (self.directory / "libstdc++.so.6").write_bytes(comparisons)
        run = self.passes(scenario_of({"n1": "tr -cd 'A-Za-z? ' < {cwd}/libstdc++.so.6; echo"}))
        self.assertEqual(run.printed(), ["?enu ?uth ?ygo Author"])

    def test_the_system_call_log_has_the_call_after_a_long_computation(self) -> None:
        log = self.directory / "calls.log"
        program = "import mmap; sum(range(10**7)); mmap.mmap(-1, 0x7b000, mmap.MAP_PRIVATE)"
        self.passes(scenario_of({"n1": f"exec python3 -c '{program}'"}), ORRERY_SYSCALL_LOG=str(log))
        self.assertTrue("mmap(0x0, 0x7b000," in log.read_text(encoding="utf-8"))

    def test_the_system_call_log_has_each_execve_once(self) -> None:
        log = self.directory / "calls.log"
        self.passes(scenario_of({"n1..n2": "exec /usr/bin/env /bin/true"}), ORRERY_SYSCALL_LOG=str(log))
        lines = log.read_text(encoding="utf-8").splitlines()
        for node in ("n1", "n2"):
            own = [line for line in lines if line.startswith(f"{node} ") and " execve(" in line]
            self.assertEqual([line.rsplit(" = ", 1)[1] for line in own], ["0", "0"], own)

    def test_the_system_call_log_is_appended_to_and_leaves_the_digest_alone(self) -> None:
        scenario, log = scenario_of({"n1": "echo hello; sleep 1; echo again"}), self.directory / "calls.log"
        log.write_text("an earlier line\n", encoding="utf-8")
        self.assertEqual(self.passes(scenario, ORRERY_SYSCALL_LOG=str(log)).result["digest"],
                         self.passes(scenario).result["digest"])
        first, *lines = log.read_text(encoding="utf-8").splitlines()
        self.assertEqual(first, "an earlier line")
        for line in lines:
            self.assertRegex(line, r"^n1 \d+\.\d+ \d+ \w+\(.*\) = \S+")
        self.assertRegex("\n".join(lines), r"(?s) write\(0x1, [^\n]* = 6 [^\n]*hello.*nanosleep\(.*again")


class Servers(Case):
    def test_redis_listens_on_two_addresses(self) -> None:
        needs.program("redis-server")
        self.passes("redis-two-addresses")

    def test_redis_serves_with_few_descriptors(self) -> None:
        needs.program("redis-server")
        self.passes("redis-maxclients")

    def test_redis_on_loopback_serves_no_other_node(self) -> None:
        needs.program("redis-server")
        scenario = load("redis-loopback-only")
        scenario["check"] = [*scenario.get("check", ["programs"]), "suspicion.no_answers"]
        self.assertIn("loopback only", self.violates(scenario, "programs.answers"))

    def test_redis_in_protected_mode_serves_a_local_client(self) -> None:
        needs.program("redis-server")
        needs.program("redis-cli")
        self.assertEqual(self.passes("redis-cli-on-loopback").printed(), ["PONG"])

    def test_the_nginx_master_replaces_a_worker_and_obeys_sigterm(self) -> None:
        needs.program("nginx")
        self.assertRegex("\n".join(self.passes("nginx-master").printed()),
                         r"(?s)start worker process \d.*exited on signal 9.*start worker process \d.*"
                         r"signal 15 \(SIGTERM\) received.*nginx.pid': No such file")

    def test_a_go_program_exits_in_a_command_substitution(self) -> None:
        needs.program("etcd")
        self.assertEqual(self.passes("go-in-substitution").printed(), [str(number) for number in range(1, 11)])

    @slow
    def test_a_jvm_does_not_run_out_of_random_bytes(self) -> None:
        needs.program("java")
        needs.program("javac")
        subprocess.run(["javac", "Ids.java"], cwd=self.directory, check=True)
        self.assertEqual(self.passes("jvm-uuid").printed(), ["made 20000"])


if __name__ == "__main__":
    unittest.defaultTestLoader.testNamePatterns = [f"*{part}*" for part in sys.argv[2:]] or None
    sys.exit(run_and_summarise())
