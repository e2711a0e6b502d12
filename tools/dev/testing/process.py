"""Runs one test process under a time limit that catches hangs but does not expire early on a busy machine.

The limit counts load-adjusted time: while five processes compete for each core, one second counts as a fifth.
"""

import contextlib
import os
import pathlib
import signal
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

SLOWDOWN_MAX = 20.0  # so that a hang ends on any machine
POLL_SECONDS_MAX = 0.1

# Set to kill all running tests. Each is in its own session, which a terminal's Ctrl-C does not reach.
cancelled = threading.Event()


@dataclass(frozen=True)
class Command:
    arguments: Sequence[str]
    directory: str
    environment: Mapping[str, str]  # added to the runner's own
    limit_seconds: float  # 0: no limit


@dataclass(frozen=True)
class Exit:
    status: int  # negative: killed by this signal
    output: str  # stdout and stderr
    cpu_seconds: float  # includes the children that it waited for
    timed_out: bool = False

    def describe(self) -> str:
        if self.timed_out:
            return "ran out of time"
        return f"was killed by signal {-self.status}" if self.status < 0 else f"exited with status {self.status}"


def slowdown() -> float:
    """Returns the number of runnable threads per core at this instant, between 1 and SLOWDOWN_MAX."""
    try:
        runnable = int(pathlib.Path("/proc/loadavg").read_text(encoding="ascii").split()[3].split("/")[0]) - 1
        cores = len(os.sched_getaffinity(0))
    except (OSError, AttributeError, IndexError, ValueError):
        return 1.0
    return min(max(runnable / cores, 1.0), SLOWDOWN_MAX)


def exits_in_time(pid: int, limit_seconds: float, progress: Callable[[], int]) -> bool:
    """Waits for the process without reaping it, so that its process group ID can't be reused yet."""
    used, pause, seen, before = 0.0, 0.002, progress(), time.monotonic()
    while os.waitid(os.P_PID, pid, os.WEXITED | os.WNOHANG | os.WNOWAIT) is None:
        if cancelled.wait(pause) or 0 < limit_seconds < used:
            return False
        pause = min(1.5 * pause, POLL_SECONDS_MAX)
        now, latest = time.monotonic(), progress()
        used = used + (now - before) / slowdown() if latest == seen else 0.0
        seen, before = latest, now
    return True


def run(command: Command, progress: Callable[[], int] = lambda: 0) -> Exit:
    """Runs `command`, then kills what is left of its process group. The limit restarts when `progress()` changes."""
    with tempfile.TemporaryFile() as output:
        try:
            child = subprocess.Popen(command.arguments, cwd=command.directory,
                                     env={**os.environ, **command.environment}, stdin=subprocess.DEVNULL,
                                     stdout=output, stderr=subprocess.STDOUT, start_new_session=True)
        except OSError as error:
            return Exit(127, str(error), 0.0)
        try:
            in_time = exits_in_time(child.pid, command.limit_seconds, progress)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(child.pid, signal.SIGKILL)
            _, status, usage = os.wait4(child.pid, 0)
            child.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        text = output.read().decode(errors="replace")
    return Exit(child.returncode, text, usage.ru_utime + usage.ru_stime, timed_out=not in_time)
