"""Reads the list of skips that CI accepts, tests/expected_skips.txt."""

import pathlib
import platform
from collections.abc import Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from testing.results import Skip


class Entry(NamedTuple):
    test: str  # a shell pattern
    missing: str  # a shell pattern
    reason: str


def this_release() -> str:
    """Returns a name such as "debian:12", or nothing on a system without /etc/os-release."""
    try:
        release = platform.freedesktop_os_release()
    except OSError:
        return ""
    return f"{release['ID']}:{release.get('VERSION_ID', '')}"


def load(path: pathlib.Path, release: str = this_release()) -> list[Entry]:
    """Returns the entries for `release`. Raises ValueError for a malformed line, such as one without a reason."""
    entries = []
    applies = True
    for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        if line.startswith("[") and line.endswith("]"):
            applies = release in line[1:-1].split()
            continue
        fields = [field.strip() for field in line.split("|")]
        if len(fields) != 3 or not all(fields):
            raise ValueError(f"{path}:{number}: expected TEST | MISSING | REASON")
        if applies:
            entries.append(Entry(*fields))
    return entries


def is_expected(skip: Skip, entries: Sequence[Entry]) -> bool:
    """Every need that the test lacks must be listed for it."""
    return all(any(fnmatchcase(skip.test, entry.test) and fnmatchcase(missing, entry.missing) for entry in entries)
               for missing in skip.missing.split("; "))
