"""`orrery shell`, `orrery debug`, `orrery run --terminal` and `--keep-files`, as root and as an ordinary user.

Usage: debugging_test.py ORRERY
"""

import fcntl
import json
import os
import pathlib
import pty
import re
import select
import shutil
import struct
import subprocess
import sys
import tempfile
import termios
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
AS_NOBODY = ["setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups"]
ENVIRONMENT = {**os.environ, "PATH": "/usr/bin:/bin", "TERM": "dumb", "HOME": "/nonexistent"}

COUNTING = "i=0; while :; do echo $i > count; sleep 1; i=$((i + 1)); done"
SERVER = """import socket
listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as connection:
        connection.send(b"served")
""".splitlines()
CLIENT = ["import socket", "print(socket.create_connection(('web', 80), timeout=3).recv(9).decode())"]


class Terminal:
    """A command whose controlling terminal is a pseudo-terminal of the test's."""

    def __init__(self, command: list[str], directory: pathlib.Path) -> None:
        self.master, self.slave = pty.openpty()
        self.settings = termios.tcgetattr(self.slave)
        self.resize(30, 100)
        self.unread = ""
        self.process = subprocess.Popen(["setsid", "--ctty", *command], cwd=directory, env=ENVIRONMENT,
                                        stdin=self.slave, stdout=self.slave, stderr=self.slave)

    def resize(self, rows: int, columns: int) -> None:
        fcntl.ioctl(self.master, termios.TIOCSWINSZ, struct.pack("4H", rows, columns, 0, 0))

    def type(self, keys: str, then: str) -> re.Match[str]:
        """Types, and reads until the output matches `then`."""
        os.write(self.master, keys.encode())
        while not (match := re.search(then, self.unread)):
            assert select.select([self.master], [], [], 60)[0], f"no {then!r} in {self.unread!r}"
            self.unread += os.read(self.master, 65536).decode(errors="replace")
        self.unread = self.unread[match.end():]
        return match

    def close(self) -> None:
        self.process.kill()
        self.process.wait()
        os.close(self.master)
        os.close(self.slave)


class Debugging:
    """The tests. A subclass says who runs them."""

    launcher: list[str]

    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        self.directory = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.directory)
        self.directory.chmod(0o777)
        self.scenario({"app": COUNTING, "web": "exec python3 server.py"})

    def scenario(self, nodes: dict[str, str], *faults: dict, **files: list[str]) -> None:
        files = {"server.py": SERVER, "client.py": CLIENT, **files}
        scenario = {"orrery": 1, "name": "debugging", "duration": "10s", "check": ["programs"], "faults": faults,
                    "system": {"kind": "programs", "nodes": nodes, "files": files}}
        (self.directory / "run.json").write_text(json.dumps(scenario))

    def debuggee(self, *faults: dict) -> None:
        needs.program("cc")
        needs.program("gdb")
        subprocess.run(["cc", "-g", "-pthread", "-o", self.directory / "debuggee", TESTS / "data/programs/debuggee.c"],
                       check=True)
        self.scenario({"n1": "cp {cwd}/debuggee own && ./own"}, *faults)

    def orrery(self, command: str, *words: str, typed: str = "", status: int = 0) -> subprocess.CompletedProcess[str]:
        ran = subprocess.run([*self.launcher, command, "run.json", *words], cwd=self.directory, env=ENVIRONMENT,
                             input=typed, capture_output=True, text=True, check=False, timeout=120)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran

    def gdb(self, at: str, *commands: str) -> str:
        ran = self.orrery("debug", "--at", at, "--", "-batch", *(word for each in commands for word in ("-ex", each)))
        return ran.stdout + ran.stderr

    def terminal(self, command: str, *words: str) -> Terminal:
        terminal = Terminal([*self.launcher, command, "run.json", *words], self.directory)
        self.addCleanup(terminal.close)
        return terminal

    def test_a_command_has_the_files_and_network_of_the_node_at_that_time(self) -> None:
        ran = self.orrery("shell", "--at", "3.5s", "--node", "app", "--",
                          "cat count; python3 client.py; sleep 20; cat count; echo oops >&2; exit 7", status=7)
        self.assertEqual(ran.stdout.split(), ["3", "served", "23"])
        self.assertRegex(ran.stderr, r"^app at 3.5s, event \d+\noops\n$")
        ran = self.orrery("shell", "-q", "--node", "app", "--", "printf", "%s|", "it's\ntwo", "$HOME", "--seed")
        self.assertEqual((ran.stdout, ran.stderr), ("it's\ntwo|$HOME|--seed|", ""))

    def test_pipes_carry_any_amount_and_end(self) -> None:
        text = "0123456789\n" * 30_000
        self.assertEqual(self.orrery("shell", "--node", "app", "--", "cat", typed=text).stdout, text)
        self.assertEqual(self.orrery("shell", "--node", "app", typed="echo ~\nexit 4\n", status=4).stdout, "/node\n")
        ran = subprocess.run(["sh", "-c", '"$@" shell run.json --node app -- yes | head -n 1', "sh", *self.launcher],
                             cwd=self.directory, env=ENVIRONMENT, capture_output=True, check=True, timeout=120)
        self.assertEqual(ran.stdout, b"y\n")

    def test_the_default_is_the_violation_and_its_node(self) -> None:
        self.scenario({"idle": "sleep infinity", "job": "sleep 2; echo left > behind; exit 3"})
        self.assertIn("orrery shell run.json --seed 1 --node job", self.orrery("run", status=1).stdout)
        for words in [], ["--at", "9s"]:
            ran = self.orrery("shell", *words, "--", "sleep 1; cat behind")
            self.assertEqual(ran.stdout, "left\n")
            self.assertRegex(ran.stderr, r'job at 2.* "programs.runs_on" is violated\njob has exited with status 3')
        self.assertIn("wait forever", self.orrery("shell", "--", "sleep infinity", status=2).stderr)

    def test_jobs_can_be_entered_once_they_have_started(self) -> None:
        jobs = ["--set", 'system.drivers={"load": "echo left > behind; sleep 99"}',
                "--set", 'system.final={"audit": "exit 1"}']
        self.assertEqual(self.orrery("shell", *jobs, "--", "cat behind; python3 client.py").stdout, "left\nserved\n")
        self.assertIn("load has been stopped", self.orrery("shell", *jobs, "--node", "load", "--", "cat behind").stderr)
        self.assertIn("not started yet", self.orrery("shell", *jobs, "--node", "audit", "--at", "3s", status=2).stderr)

    @slow
    def test_faults_stay_as_they_are_unless_healed(self) -> None:
        for fault, note in ("pause", "web is paused"), ("isolate", "app is partitioned from web"):
            self.scenario({"app": COUNTING, "web": "exec python3 server.py"}, {"at": "2s", fault: "web", "for": "1s"})
            words = ["--node", "app", "--", "sleep 5; python3 client.py"]
            self.assertIn(note, self.orrery("shell", "--at", "2.5s", *words, status=1).stderr)
            self.assertEqual(self.orrery("shell", "--at", "2.5s", "--heal", *words).stdout, "served\n")
            self.orrery("shell", "--at", "1.5s", "--node", "app", "--", "sleep 0.6; timeout 0.2 python3 client.py")

    def test_a_paused_or_crashed_node_has_its_files_and_network(self) -> None:
        for fault, note in [({"pause": "app"}, "app is paused"), ({"crash": "app", "lose": "nothing"}, "has crashed"),
                            ({"crash": "app", "lose": "unsynced"}, "has crashed")]:
            self.scenario({"app": COUNTING.replace("sleep", "sync; sleep"), "web": "exec python3 server.py"},
                          {"at": "2.5s", **fault, "for": "2s"})
            ran = self.orrery("shell", "--at", "4s", "--node", "app", "--", "sleep 9; cat count; python3 client.py")
            self.assertEqual(ran.stdout.split(), ["2", "served"])
            self.assertIn(note, ran.stderr)

    def test_a_shell_survives_the_command_of_its_node(self) -> None:
        self.scenario({"n1": "exec sleep infinity"})
        self.assertEqual(self.orrery("shell", "--", "kill -9 2; sleep 1; echo alive").stdout, "alive\n")

    def test_time_stands_still_at_the_prompt_of_a_terminal(self) -> None:
        shell = self.terminal("shell", "--at", "3.5s", "--node", "app")
        prompt = r"app:~[#$] "
        shell.type("", prompt)
        select.select([], [], [], 0.3)  # if time passed, that would be enough for many seconds
        shell.type("tty; cat count; stty size\n", r"/dev/pts/0\s+3\s+30 100\s+" + prompt)
        shell.resize(40, 90)
        shell.type("python3 -q\n", ">>> ")
        select.select([], [], [], 0.3)
        shell.type("exit()\n", prompt)
        shell.type("sleep 2; cat count; stty size\n", r"\s5\s+40 90\s+" + prompt)
        shell.type("python3 -c 'print(200000 * \"x\")'; cat count\n", r"x\s+5\s+" + prompt)
        for key, result in ("\x03", "130"), ("\x1a", "148"):
            shell.type("sh -c 'echo is$((1 + 1)); exec sleep infinity'\n", "is2")
            shell.type(key, prompt)
            shell.type("echo $?\n", result)
        shell.type("kill -9 %1; wait; exit 5\nexit 5\n", "exit")
        self.assertEqual(shell.process.wait(60), 5)
        self.assertEqual(termios.tcgetattr(shell.slave), shell.settings)

    def test_a_command_that_waits_for_the_user_and_for_more_gets_to_respond(self) -> None:
        script = """if True:
            import select, socket
            select.select([0], [], [], 0.1)
            connection = socket.create_connection(("web", 80))
            select.select([0, connection], [], [])
            print(connection.recv(9))
            print("early" if select.select([0], [], [], 5)[0] else "late")"""
        shell = self.terminal("shell", "--node", "app", "--", "python3", "-c", script)
        shell.type("", "b'served'")
        select.select([], [], [], 0.3)
        self.assertEqual(shell.type("\n", "early|late")[0], "early")

    def test_the_terminal_is_restored_when_orrery_is_terminated(self) -> None:
        shell = self.terminal("shell", "--node", "app")
        shell.type("", "app:~")
        shell.process.terminate()
        self.assertEqual(shell.process.wait(60), 130)
        self.assertEqual(termios.tcgetattr(shell.slave), shell.settings)

    def test_stacks_name_each_thread_and_its_functions(self) -> None:
        self.debuggee()
        stacks = self.orrery("debug", "--at", "2.5s", "--stacks").stdout
        self.assertRegex(stacks, r"(?s)process \d+ \(./own\).*waits in clock_nanosleep.* main \(\) at .*debuggee.c"
                                 r".*waits in pause.* wait_forever \(")

    def test_gdb_steps_through_the_same_run_until_the_crash(self) -> None:
        self.debuggee()
        output = self.gdb("2.5s", "print total", "break deposit", "continue", "next", "print total", "finish",
                          "continue", "delete", "continue", "print total", "continue")
        self.assertRegex(output, r"(?s)\$1 = 3\n.*deposit \(amount=3\).*\$2 = 6\n.*deposit \(amount=4\)"
                                 r".*SIGSEGV.*\*nowhere.*\$3 = 15\n.*exited with code")

    def test_breakpoints_do_not_change_the_run(self) -> None:
        self.debuggee()
        self.scenario({"n1": "exec {cwd}/debuggee"}, {"at": "4.5s", "pause": "n1", "for": "1h"})
        end = self.orrery("shell", "--", "true").stderr.splitlines()[0]
        self.assertIn(f"The run is over: {end}.",
                      self.gdb("1.5s", "break write", "continue", "stepi 300", "ignore 1 99", "continue"))

    def test_gdb_learns_of_a_kill(self) -> None:
        self.debuggee({"at": "3.5s", "crash": "n1", "for": "1s"})
        self.assertIn("The process has ended at 3.5s.", self.gdb("1.5s", "continue"))

    def test_gdb_works_on_a_terminal_and_can_be_interrupted(self) -> None:
        needs.program("gdb")
        self.scenario({"n1": "exec python3 -c 'import time\nwhile True: time.sleep(0.001)'"})
        gdb = self.terminal("debug", "--at", "1s", "--set", "duration=10h")
        gdb.type("", r"\(gdb\) ")
        gdb.type("continue\n", "Continuing")
        select.select([], [], [], 0.5)
        gdb.type("\x03", r"(?s)Stopped at .*\(gdb\) ")
        gdb.type("quit 9\n", r"y or n")
        gdb.type("y\n", "y")
        self.assertEqual(gdb.process.wait(60), 9)

    def test_a_core_file_has_the_threads_and_the_memory(self) -> None:
        self.debuggee()
        self.orrery("debug", "--at", "3.5s", "--core", "core")
        read = subprocess.run(["gdb", "-batch", "debuggee", "core", "-ex", "print total", "-ex", "thread apply all bt"],
                              cwd=self.directory, capture_output=True, text=True, check=True)
        self.assertRegex(read.stdout, r"(?s)\$1 = 6\n.* wait_forever \(.* main \(\)")

    def test_bad_input_says_what_was_expected(self) -> None:
        self.scenario({"one": "sleep 99 & sleep 98", "two": "sleep 2; exit 1"})
        for words, message in [(["shell", "--at", "1s"], "--node with one of one, two"),
                               (["shell", "--node", "twoo"], 'did you mean "two"'),
                               (["shell", "--at", "soon"], "expected an event number or a time"),
                               (["debug", "--core", "core"], "there is no process on two"),
                               (["debug", "--core", "core", "--node", "one"], "(sleep 98)"),
                               (["debug", "--core", "core", "--node", "one", "--process", "77"], "PID or name"),
                               (["debug", "--core", "core", "--stacks"], "cannot be used with --stacks"),
                               (["run", "--keep-files", "."], "a new or empty directory"),
                               (["run", "--terminal", "one", "--verify-determinism"], "repeat the run")]:
            self.assertIn(message, self.orrery(*words, status=2).stderr)

    def test_a_breakpoint_gets_the_terminal(self) -> None:
        self.scenario({"n1": "exec python3 a"}, a=["import time", "total = 310", "breakpoint()", "time.sleep(99)"])
        self.assertIn("terminal: orrery run run.json --seed 1 --terminal n1", self.orrery("run", status=1).stdout)
        self.assertIn("(Pdb) 311\n", self.orrery("run", "--terminal", "n1", typed="p total + 1\nc\n").stdout)
        pdb = self.terminal("run", "--terminal", "n1")
        pdb.type("", r"\(Pdb\) ")
        pdb.type("p total + 2\n", r"312\s+\(Pdb\) ")
        pdb.type("c\n", "passed")
        self.assertEqual(pdb.process.wait(60), 0)

    def test_a_terminal_that_is_not_read_does_not_change_the_run(self) -> None:
        self.scenario({"n1": "date +%N; python3 -c 'import os; print(os.isatty(0), os.isatty(1))'; sleep 99"})
        reports = [self.orrery("run", "--json", *words) for words in ([], ["--terminal", "n1"])]
        self.assertEqual(len({json.loads(each.stdout)["results"][0]["digest"] for each in reports}), 1)
        self.assertIn("False False", reports[1].stderr)

    def test_kept_files_are_those_that_each_node_wrote(self) -> None:
        (self.directory / "untouched").write_text("host")
        self.scenario({"n1, n2": "for place in . /tmp /var/tmp {cwd}; do echo {node} > $place/own; done; "
                                 "ln -s /etc link; mkfifo pipe; mkdir shut; touch shut/in; chmod 0 shut/in shut; "
                                 "sleep 1; exit 1"})
        self.orrery("run", "--keep-files", "kept", status=1)
        for node in "n1", "n2":
            root = self.directory / "kept" / node
            kept = {f"{place}/{name}".removeprefix(str(root)) for place, _, names in os.walk(root) for name in names}
            kept -= {"/node/server.py", "/node/client.py"}
            self.assertEqual(kept, {"/node/own", "/node/shut/in", "/tmp/own", "/var/tmp/own", f"{self.directory}/own"})
            self.assertEqual((root / "tmp/own").read_text(), node + "\n")
            self.assertEqual(os.readlink(root / "node/link"), "/etc")


class AsThisUser(Debugging, unittest.TestCase):
    launcher = [ORRERY]


if os.geteuid() == 0 and subprocess.run([*AS_NOBODY, "unshare", "-Um", ORRERY, "--version"], capture_output=True,
                                        check=False).returncode == 0:

    class AsNobody(Debugging, unittest.TestCase):
        launcher = [*AS_NOBODY, ORRERY]


if __name__ == "__main__":
    sys.exit(run_and_summarise())
