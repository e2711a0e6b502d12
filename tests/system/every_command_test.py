"""Runs an example of every command, so that the quick tier covers each, whichever tier its other tests are in.

Usage: every_command_test.py ORRERY

The examples are those that check the package.
"""

import contextlib
import functools
import pathlib
import sys
import tempfile

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS / name) for name in ("layout", "outside", "support")]
import installed_commands  # noqa: E402
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow, suite_of  # noqa: E402

ORRERY = pathlib.Path(sys.argv[1]).resolve()
# A checkout need not have the web page, and `play` would build it. play_test.cpp checks that command without it.
NEEDS_THE_PAGE = "play"
installed_commands.EXAMPLES["catalogue"] = (installed_commands.EXAMPLES["catalogue"][0], "index.html")


def check(command):
    if command in ("pack", "shell", "debug", "maelstrom", "doctor"):
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
    if command == "debug":
        needs.program("gdb")
    if command == "serve":
        installed_commands.check_serve()
    else:
        installed_commands.check_example(command)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory, contextlib.chdir(directory):
        commands = [each for each in installed_commands.prepare(ORRERY.parent) if each != NEEDS_THE_PAGE]
        checks = {each: functools.partial(check, each) for each in commands}
        sys.exit(run_and_summarise(suite_of(checks | {each: slow(checks[each]) for each in ("pack", "shrink", "why")})))
