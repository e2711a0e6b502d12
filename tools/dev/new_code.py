"""Selects the files that CI lints and sanitizes: the new ones, those that have changed, and a slice of the others."""

import os
import subprocess
from collections.abc import Sequence

BASE = "8385e27"  # the last commit before these checks
SLICES = 32


def git_paths(command: str, *arguments: str) -> list[str]:
    return [path for path in subprocess.check_output(["git", command, "-z", *arguments], text=True).split("\0") if path]


def untracked_files() -> list[str]:
    return git_paths("ls-files", "--others", "--exclude-standard")


def changed_files(commit: str) -> list[str]:
    """Returns the files that differ from `commit`, including uncommitted and untracked ones."""
    return git_paths("diff", "--name-only", commit, "--") + untracked_files()


def new_files() -> list[str]:
    """Returns the files added since BASE, sorted. A file that was only moved or copied is not new."""
    added = git_paths("diff", "--diff-filter=A", "-M30%", "-C50%", "-l0", "--name-only", BASE, "--")
    return sorted(path for path in added + untracked_files() if os.path.isfile(path))


def slice_of(paths: Sequence[str], commit_hash: str) -> list[str]:
    """Returns one of SLICES parts. Neighbors stay together, because they are compiled and tested together."""
    index = int(commit_hash, 16) % SLICES
    return list(paths[index * len(paths) // SLICES:(index + 1) * len(paths) // SLICES])


def current_slice(paths: Sequence[str]) -> list[str]:
    """The slice that HEAD chooses: some of the C++ files, and some of the others."""
    head = subprocess.check_output(["git", "rev-parse", "HEAD"], text=True)
    cpp = [path for path in paths if path.endswith((".cpp", ".hpp"))]
    return slice_of(cpp, head) + slice_of(sorted(set(paths).difference(cpp)), head)
