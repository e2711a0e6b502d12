"""Remembers the C++ files that clang-tidy has passed, so that tools/lint does not check them again.

A record holds until the file, a header of the project that it includes, or the settings change. It depends on
contents alone, so clones and worktrees share their records, as they share ccache's objects.
"""

import hashlib
import os
import pathlib
import re


def shared_directory() -> pathlib.Path:
    return pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "orrery-lint")


class LintRecords:
    def __init__(self, directory: pathlib.Path, settings: str) -> None:
        """`settings` is all else that a verdict depends on. Paths are relative to the current directory."""
        self.directory = directory
        self.settings = settings
        self.digests: dict[str, str] = {}  # as first read, so an edit during the check is not recorded as passed
        directory.mkdir(exist_ok=True, parents=True)

    def digest(self, path: str) -> str:
        if path not in self.digests:
            self.digests[path] = ""  # ends an include cycle
            file = pathlib.Path(path)
            text = file.read_text(encoding="utf-8", errors="replace") if file.is_file() else ""
            included = map(self.digest, re.findall(r'^#include "(.+?)"', text, re.MULTILINE))
            self.digests[path] = hashlib.sha256("\0".join([self.settings, path, text, *included]).encode()).hexdigest()
        return self.digests[path]

    def has_passed(self, path: str) -> bool:
        return (self.directory / self.digest(path)).exists()

    def add(self, path: str) -> None:
        (self.directory / self.digest(path)).touch()
