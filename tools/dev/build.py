#!/usr/bin/env python3
"""Runs Ninja in a configured build directory, one build at a time, and reports the time left on stderr.

Ninja's output goes to DIRECTORY/compile.log, which is shown if the build fails. JOBS=N limits the parallel jobs.
"""

import argparse
import contextlib
import fcntl
import os
import pathlib
import re
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence

from build_progress import STATUS, Progress

ROOT = pathlib.Path(__file__).resolve().parents[2]
KILOBYTES_PER_JOB = 3_000_000
COMPONENTS = re.compile(r"^orrery_components = .*$", re.MULTILINE)
EDITED = re.compile(r"^orrery_edited = .*\n", re.MULTILINE)
REPORT_SECONDS = 30  # when stderr is not a terminal


class BuildFailed(Exception):
    """Its text is Ninja's output."""


def default_jobs() -> int:
    """One for each processor, as far as memory allows."""
    available = re.search(r"^MemAvailable: *(\d+)", pathlib.Path("/proc/meminfo").read_text(), re.MULTILINE)
    processors = len(os.sched_getaffinity(0))
    return max(1, min(processors, int(available[1]) // KILOBYTES_PER_JOB)) if available else processors


def lock(directory: pathlib.Path) -> int:
    """Returns a descriptor that holds the lock until every process has closed it."""
    descriptor = os.open(directory, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        print(f"orrery: waiting for another build in {directory.name}/", file=sys.stderr)
        fcntl.flock(descriptor, fcntl.LOCK_EX)
    return descriptor


@contextlib.contextmanager
def components_added(directory: pathlib.Path, names: Sequence[str]) -> Iterator[None]:
    """Adds to the list that tools/meson.build reads. A failed or interrupted build leaves the list as it was."""
    file = directory / "components.ini"
    before = file.read_text() if names else ""
    wanted = sorted({*re.findall(r"'(\w+)'", before), *names})
    after = COMPONENTS.sub(f"orrery_components = {wanted}", before)  # without that line, the program has them all
    if after != before:
        file.write_text(after)
    try:
        yield
    except BaseException:
        if after != before:
            file.write_text(before)
        raise


def set_edited(directory: pathlib.Path, paths: Sequence[str]) -> None:
    """Lists the C++ sources under `paths` for meson.build, which then compiles each of them by itself."""
    sources = sorted({source.relative_to(ROOT).as_posix() for path in paths
                      for source in [ROOT / path, *(ROOT / path).rglob("*")] if source.suffix == ".cpp"})
    file = directory / "components.ini"
    before = file.read_text()
    after = EDITED.sub("", before) + (f"orrery_edited = {sources}\n" if sources else "")
    if after != before:
        file.write_text(after)


def report_until_done(ninja: subprocess.Popen[bytes], progress: Progress, log: pathlib.Path) -> None:
    terminal = sys.stderr.isatty()
    started, pause = time.monotonic(), 2
    try:
        while True:
            with contextlib.suppress(subprocess.TimeoutExpired):
                ninja.wait(pause)
                return
            line = "orrery: " + progress.describe(log.read_text(errors="replace"), time.monotonic() - started)
            print(f"\r{line}\x1b[K" if terminal else f"{line}\n", end="", file=sys.stderr, flush=True)
            pause = 1 if terminal else REPORT_SECONDS
    finally:
        ninja.terminate()  # if this script was interrupted; Ninja then stops its compilers
        if terminal:
            print("\r\x1b[K", end="", file=sys.stderr, flush=True)


def build(directory: pathlib.Path, targets: Sequence[str], jobs: int, held_lock: int) -> None:
    log = directory / "compile.log"
    with log.open("w") as output:
        def start(*arguments: str) -> subprocess.Popen[bytes]:
            # Ninja inherits the lock, so it is held even if this script is killed.
            return subprocess.Popen(["ninja", *arguments], cwd=directory, stdout=output, stderr=output,
                                    pass_fds=[held_lock])

        # Meson updates the Ninja file first, or the steps could not be listed.
        if (directory / "meson-private").is_dir() and start("build.ninja").wait() != 0:
            raise BuildFailed(log.read_text(errors="replace"))
        progress = Progress.of_build(directory, targets, jobs)
        with start(f"-j{jobs}", *targets) as ninja:
            report_until_done(ninja, progress, log)
    text = log.read_text(errors="replace")
    if ninja.returncode != 0:
        raise BuildFailed(text)
    if "warning: " in text:
        print(f"orrery: the compiler's warnings are in {log}", file=sys.stderr)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=pathlib.Path, metavar="DIRECTORY")
    parser.add_argument("targets", nargs="*", metavar="TARGET", help="default: all")
    parser.add_argument("--add", action="append", default=[], metavar="COMPONENT",
                        help="link this component into the program from now on; `all` adds every one")
    parser.add_argument("--edited", nargs="*", metavar="PATH",
                        help="from now on, compile the sources under these paths, and no others, outside their units")
    options = parser.parse_intermixed_args()
    jobs = os.environ.get("JOBS") or str(default_jobs())
    if not jobs.isdecimal():
        parser.error(f'JOBS: expected a number, found "{jobs}"')
    if os.environ.get("ORRERY_TESTED") == os.path.realpath(options.directory):  # set by run_tests.py
        parser.exit(1, "a test may not build: one that needs further components belongs in the tier `components`\n")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    os.environ["NINJA_STATUS"] = STATUS
    os.environ.setdefault("CCACHE_BASEDIR", str(ROOT))  # so that clones and worktrees share compiled objects
    try:
        held_lock = lock(options.directory)
        if options.edited is not None:
            set_edited(options.directory, options.edited)
        with components_added(options.directory, options.add):
            build(options.directory, options.targets, int(jobs), held_lock)
    except (BuildFailed, OSError) as error:
        print(error, file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
    return 0


if __name__ == "__main__":
    sys.exit(main())
