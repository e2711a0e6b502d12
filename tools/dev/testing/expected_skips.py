"""Reads the list of skips that CI accepts, tests/expected_skips.txt."""

import pathlib
from collections.abc import Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from testing.results import Skip


class Entry(NamedTuple):
    test: str  # a shell pattern
    missing: str  # a shell pattern
    reason: str


def load(path: pathlib.Path) -> list[Entry]:
    """Raises ValueError for a malformed line, which includes one without a reason."""
    entries = []
    for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        fields = [field.strip() for field in line.split("|")]
        if len(fields) != 3 or not all(fields):
            raise ValueError(f"{path}:{number}: expected TEST | MISSING | REASON")
        entries.append(Entry(*fields))
    return entries


def is_expected(skip: Skip, entries: Sequence[Entry]) -> bool:
    """Every need that the test lacks must be listed for it."""
    return all(any(fnmatchcase(skip.test, entry.test) and fnmatchcase(missing, entry.missing) for entry in entries)
               for missing in skip.missing.split("; "))
