"""Selects the files that CI lints: the new ones, and those that have changed."""

import os
import subprocess

BASE = "8385e27"  # the last commit before these checks
RECENT_COMMITS = 100  # about a day's work


def git_paths(command: str, *arguments: str) -> list[str]:
    return [path for path in subprocess.check_output(["git", command, "-z", *arguments], text=True).split("\0") if path]


def untracked_files() -> list[str]:
    return git_paths("ls-files", "--others", "--exclude-standard")


def changed_files(commit: str) -> list[str]:
    """Returns the files that differ from `commit`, including uncommitted and untracked ones."""
    return git_paths("diff", "--name-only", "--no-renames", commit, "--") + untracked_files()


def new_files() -> list[str]:
    """Returns the files added since BASE, sorted. A file that was only moved or copied is not new."""
    added = git_paths("diff", "--diff-filter=A", "-M30%", "-C50%", "-l0", "--name-only", BASE, "--")
    return sorted(path for path in added + untracked_files() if os.path.isfile(path))


def base_of_change() -> str:
    """Returns CI_BASE, or else where HEAD left the default branch of `origin`, or else a recent commit."""
    if given := os.environ.get("CI_BASE"):
        return given
    recent = subprocess.check_output(["git", "rev-list", "--first-parent", f"-{RECENT_COMMITS + 1}", "HEAD"],
                                     text=True).split()
    fork = subprocess.run(["git", "merge-base", "HEAD", "origin/HEAD"], capture_output=True, text=True,
                          check=False).stdout.strip()
    # In a fresh clone the two are equal, which says nothing about what has been checked.
    return fork if fork not in ("", recent[0]) else recent[-1]
