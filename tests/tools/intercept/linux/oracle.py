"""Runs a shell command on Linux and as a node, for the tests in which Linux is the oracle.

In a command, {cwd} is the directory that the caller passes. Both sides start the command in an empty directory.
"""

import contextlib
import functools
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

DATA = pathlib.Path(__file__).resolve().parents[3] / "data/linux"
SYSTEM_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
NAMESPACES = "unshare(1) with network, PID, mount and IPC namespaces"
# Wall-clock seconds after which a run counts as stalled. No working run comes near the default.
TIME_LIMIT = float(os.environ.get("ORRERY_TEST_TIME_LIMIT", "300"))


class Output(NamedTuple):
    lines: list[str]
    stalled: bool  # it was killed at the time limit
    report: str = ""  # what orrery itself printed


class Run(NamedTuple):
    """A run of a scenario."""

    status: int | None  # None: it was killed at the time limit
    stdout: str
    stderr: str
    log: str

    @property
    def result(self) -> Any:
        assert self.status is not None, f"orrery stalled. The log ends with:\n{self.log[-2000:]}"
        assert self.stdout.startswith("{"), f"orrery exited with {self.status}: {self.stdout}{self.stderr}"
        (result,) = json.loads(self.stdout)["results"]
        return result

    def printed(self, node: str = "n1") -> list[str]:
        return re.findall(rf"(?m)^ *\S+ +{node} +\| ?(.*)$", self.log)


def execute(command: Sequence[str], cwd: pathlib.Path, environment: Mapping[str, str], seconds: float,
            merge_stderr: bool = False) -> tuple[int | None, str, str]:
    """Returns the exit status (None at the time limit), stdout and stderr. The command has a session of its own."""
    if setpriv := shutil.which("setpriv", path=SYSTEM_PATH):  # so that a killed test leaves no process behind
        command = [setpriv, "--pdeathsig", "KILL", *command]
    with tempfile.TemporaryFile("a+", errors="replace") as out, tempfile.TemporaryFile("a+", errors="replace") as err:
        process = subprocess.Popen(command, cwd=cwd, env=environment, stdin=subprocess.DEVNULL, stdout=out,
                                   stderr=out if merge_stderr else err, start_new_session=True)
        try:
            status: int | None = process.wait(seconds)
        except subprocess.TimeoutExpired:
            status = None
        finally:
            if process.returncode is None:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)
                process.wait()
        out.seek(0)
        err.seek(0)
        return status, out.read(), err.read()


def run_natively(command: str, directory: pathlib.Path, seconds: float = TIME_LIMIT) -> Output:
    """Runs `command` in private namespaces whose only network interface is loopback."""
    unshare = ["unshare", "--net", "--pid", "--mount-proc", "--ipc", "--uts", "--fork", "--kill-child"]
    if os.geteuid() != 0:
        unshare += ["--map-current-user", "--keep-caps"]
    init = [sys.executable, "-S", str(pathlib.Path(__file__).with_name("native_init.py"))]
    with tempfile.TemporaryDirectory() as empty:
        environment = {"PATH": SYSTEM_PATH, "HOME": empty, "PYTHONUNBUFFERED": "1"}
        status, text, _ = execute([*unshare, *init, command.replace("{cwd}", str(directory))], pathlib.Path(empty),
                                  environment, seconds, merge_stderr=True)
    return Output(text.splitlines(), status is None)


@functools.cache
def can_run_natively() -> bool:
    return bool(shutil.which("unshare", path=SYSTEM_PATH)) and run_natively("echo yes", DATA).lines == ["yes"]


def run_scenario(orrery: str, scenario: Mapping[str, Any], directory: pathlib.Path, seconds: float = TIME_LIMIT,
                 environment: Mapping[str, str] | None = None) -> Run:
    inherited = {name: value for name, value in os.environ.items() if name == "PATH" or name.endswith("SAN_OPTIONS")}
    with tempfile.TemporaryDirectory() as scratch:
        path, log = pathlib.Path(scratch, "scenario.json"), pathlib.Path(scratch, "run.log")
        path.write_text(json.dumps(scenario), encoding="utf-8")
        status, out, err = execute([orrery, "run", str(path), "--json", "--log", str(log)], directory,
                                   {**inherited, **(environment or {})}, seconds)
        return Run(status, out, err, log.read_text(encoding="utf-8", errors="replace") if log.exists() else "")


def run_as_node(orrery: str, command: str, directory: pathlib.Path, seconds: float = TIME_LIMIT,
                duration: str = "10m") -> Output:
    # The exit of the command violates programs.runs_on, which ends the run.
    scenario = {"orrery": 1, "name": "one node", "duration": duration, "check": ["!defaults", "programs.runs_on"],
                "system": {"kind": "programs", "nodes": {"n1": command}}}
    run = run_scenario(orrery, scenario, directory, seconds, {"PATH": SYSTEM_PATH})
    ended_normally = run.status in (0, 1, 4) and run.result["outcome"] in ("pass", "violation")
    report = "" if ended_normally else f"orrery ended with status {run.status}: {run.stdout}{run.stderr}"
    return Output(run.printed(), run.status is None, report)


def compile_program(source: pathlib.Path, directory: pathlib.Path) -> None:
    """Builds a C or C++ program into `directory`, under the stem of its source."""
    compiler = "cc" if source.suffix == ".c" else "c++"
    subprocess.run([compiler, "-w", "-pthread", source, "-o", directory / source.stem], check=True)
