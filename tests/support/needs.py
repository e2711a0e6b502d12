"""Declares what a Python test needs, like needs.hpp for C++. Each function raises unittest.SkipTest if it is missing.

The probes run no code of the product, so a bug in the product fails a test instead of skipping it.
"""

import functools
import importlib.util
import os
import pathlib
import shutil
import subprocess
import sys
import unittest

ELF_MACHINE_X86_64 = b"\x3e\x00"

StrPath = str | os.PathLike[str]


def that(is_present: object, description: str) -> None:
    """The general form. `description` completes "skipped: ...: needs"; tests/expected_skips.txt matches it."""
    if not is_present:
        raise unittest.SkipTest(description)


def program(name: str, path: str | None = None) -> None:
    """An executable on PATH, or on `path` if that is given."""
    that(shutil.which(name, path=path), f"the program {name}")


def file(path: StrPath) -> None:
    """A file or directory."""
    that(os.path.exists(path), f"the path {os.fspath(path)}")


def module(name: str) -> None:
    that(importlib.util.find_spec(name), f"the Python module {name}")


def root() -> None:
    that(os.geteuid() == 0, "root privileges")


def no_sanitizer(orrery: StrPath) -> None:
    # Instrumented code calls this, with inline and with outlined checks. Every build has __asan_init, as a weak symbol.
    that(b"__asan_handle_no_return" not in pathlib.Path(orrery).read_bytes(), "a build without sanitizers")


def seccomp(orrery: StrPath) -> None:
    """What `orrery` needs to run unmodified binaries."""
    that(_kernel_has("seccomp", orrery), "seccomp filters and ptrace access on x86-64 Linux")


def mounts(orrery: StrPath) -> None:
    """What `orrery` needs to give each node its own file system and PIDs."""
    that(_kernel_has("mounts", orrery), "PID and mount namespaces")


@functools.cache
def _kernel_has(feature: str, orrery: StrPath) -> bool:
    with open(orrery, "rb") as executable:
        if sys.platform != "linux" or executable.read(20)[18:] != ELF_MACHINE_X86_64:
            return False
    probe = pathlib.Path(__file__).with_name("kernel_features.py")
    done = subprocess.run([sys.executable, probe, feature], stdout=subprocess.PIPE, text=True, check=True)
    return done.stdout.strip() == "yes"
