"""Runs the commands of the README and of the manual's pages, and compares the output that they show.

Usage: manual_test.py ORRERY [--update]

Each page is one test. It runs in its own temporary directory, which has a link to scenarios/, with ORRERY on PATH.
In a ```console block, each line that begins with "$ " is run by its own shell, and the lines below it are its stdout
and stderr. Only "$ cd DIRECTORY" affects later commands. A line "..." stands for any number of lines. Other kinds of
block, such as ```sh, are not run.

A comment on the line before a block, such as <!-- test: needs=seccomp status=1 -->, takes these words:

    file=PATH      write the block to this file
    excerpt=PATH   the block must occur in this file
    needs=WHAT     skip the rest of the page without it: "seccomp", "mounts", "no-sanitizer", a program or a path;
                   repeatable
    diagram=NAME   the block writes this SVG file, whose text must be that of the one in scenarios/pictures/
    status=N       the exit status of the block's last command; all others must exit with 0

--update rewrites the diagrams, and the output that differs in blocks without a "..." line. The other blocks must be
edited by hand.
"""

import dataclasses
import difflib
import functools
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Callable

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import nightly, run_and_summarise, slow, suite_of  # noqa: E402

PAGES_THAT_FUZZ_SERVERS = ("inspect-requests.md", "own-application.md", "own-raft-library.md", "own-server.md")
SLOW_PAGES = ("README.md", "find-a-bug.md", "keep-a-regression-test.md")
ROOT = TESTS.parent
ANY_LINES = "..."
COMMAND_TIMEOUT_S = 600  # for sanitized builds on a busy machine
BLOCK = re.compile(r"^(?:<!-- test:(?P<words>[^\n]*)-->\n)?```(?P<language>\w*)\n(?P<body>.*?)^```$", re.M | re.S)

# What differs between two runs of a command, or between two builds.
MASKS = [
    (re.compile(r"( events?, in |^took: +)[\d.,]+ ?(?:ns|us|ms|s|min)\b"), r"\1<wall-clock time>"),
    (re.compile(r"orrery \d+\.\d+\.\d+ \([^)]*\)"), "<build>"),
]


@dataclasses.dataclass
class Command:
    line: int
    text: str
    shown: list[str]


@dataclasses.dataclass
class Block:
    line: int  # of the first line inside the fence, counted from 1
    language: str
    body: str
    words: dict[str, list[str]]

    def commands(self) -> list[Command]:
        commands: list[Command] = []
        for number, line in enumerate(self.body.splitlines(), self.line):
            if line.startswith("$ "):
                commands.append(Command(number, line[2:], []))
            else:
                assert commands, f'line {number}: a console block must begin with "$ "'
                commands[-1].shown.append(line)
        return commands


def blocks_of(text: str) -> list[Block]:
    blocks = []
    for match in BLOCK.finditer(text):
        block = Block(text.count("\n", 0, match.start("body")) + 1, match["language"], match["body"], {})
        for word in (match["words"] or "").split():
            key, _, value = word.partition("=")
            is_known = key in ("file", "excerpt", "needs", "diagram", "status")
            assert is_known and value, f"line {block.line}: unknown word {word!r}"
            block.words.setdefault(key, []).append(value)
        blocks.append(block)
    # Otherwise a misplaced comment or an indented block would silently go untested.
    assert text.count("<!-- test") == sum(bool(block.words) for block in blocks), "a test comment precedes no block"
    assert text.count("```console") == sum(block.language == "console" for block in blocks), "a malformed console block"
    return blocks


def masked(lines: list[str]) -> list[str]:
    for pattern, replacement in MASKS:
        lines = [pattern.sub(replacement, line) for line in lines]
    return [line.rstrip() for line in lines]


def difference(shown: list[str], printed: list[str]) -> str:
    """Returns a unified diff, which is empty if `printed` matches `shown`."""
    shown, printed = masked(shown), masked(printed)
    pattern = "".join(r"(?:.*\n)*?" if line == ANY_LINES else re.escape(line) + r"\n" for line in shown)
    if re.fullmatch(pattern, "".join(line + "\n" for line in printed)):
        return ""
    # Expand each "..." whose neighbors match, so that the diff marks only the lines that are at fault.
    expanded: list[str] = []
    for _, begin, end, printed_begin, printed_end in difflib.SequenceMatcher(None, shown, printed, False).get_opcodes():
        expanded += printed[printed_begin:printed_end] if shown[begin:end] == [ANY_LINES] else shown[begin:end]
    return "\n".join(difflib.unified_diff(expanded, printed, "shown in the page", "printed", lineterm=""))


def require(need: str, orrery: pathlib.Path) -> None:
    if need == "seccomp":
        needs.seccomp(orrery)
    elif need == "mounts":
        needs.mounts(orrery)
    elif need == "no-sanitizer":  # for output that changes if a limit on CPU time is reached
        needs.no_sanitizer(orrery)
    else:
        (needs.file if need.startswith("/") else needs.program)(need)


def run(command: str, directory: pathlib.Path, orrery: pathlib.Path) -> tuple[int, list[str]]:
    """Returns the exit status and the output, in which the working directory is written as $PWD."""
    environment = {**os.environ, "PATH": f"{orrery.parent}{os.pathsep}{os.environ['PATH']}", "LC_ALL": "C"}
    ran = subprocess.run(["bash", "-o", "pipefail", "-c", command], cwd=directory, env=environment, check=False,
                         stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8",
                         timeout=COMMAND_TIMEOUT_S)
    return ran.returncode, ran.stdout.replace(str(directory), "$PWD").splitlines()


@dataclasses.dataclass
class PageRun:
    """Goes through the blocks of one page, and collects its mismatches."""

    name: str
    directory: pathlib.Path
    orrery: pathlib.Path
    update: bool
    problems: list[str] = dataclasses.field(default_factory=list)
    updates: list[tuple[Command, list[str]]] = dataclasses.field(default_factory=list)

    def check_block(self, block: Block) -> None:
        for need in block.words.get("needs", []):
            require(need, self.orrery)
        for path in block.words.get("file", []):
            (self.directory / path).write_text(block.body, encoding="utf-8")
        for path in block.words.get("excerpt", []):
            if block.body not in (self.directory / path).read_text(encoding="utf-8"):
                self.problems.append(f"{self.name}:{block.line}: {path} does not contain this block:\n{block.body}")
        if block.language == "console":
            commands = block.commands()
            last_status = int(block.words.get("status", ["0"])[-1])
            may_update = self.update and ANY_LINES not in block.body.splitlines()
            for command in commands:
                self.check_command(command, last_status if command is commands[-1] else 0, may_update)
        for name in block.words.get("diagram", []):
            self.check_diagram(self.directory / name, ROOT / "scenarios/pictures" / name)

    def check_diagram(self, drawn: pathlib.Path, kept: pathlib.Path) -> None:
        def texts_of(path: pathlib.Path) -> list[str]:
            return re.findall(r"<text[^>]*>([^<]*)", path.read_text(encoding="utf-8")) if path.exists() else []

        if texts_of(drawn) and texts_of(drawn) == texts_of(kept):
            return
        if self.update:
            kept.write_bytes(drawn.read_bytes())
        else:
            self.problems.append(f"{self.name}: {kept.relative_to(ROOT)} is not what the page's command draws")

    def check_command(self, command: Command, expected_status: int, may_update: bool) -> None:
        if command.text.startswith("cd ") and not command.shown:
            self.directory = (self.directory / command.text.removeprefix("cd ")).resolve(strict=True)
            return
        where = f"{self.name}:{command.line}: $ {command.text}"
        status, printed = run(command.text, self.directory, self.orrery)
        if status != expected_status:
            self.problems.append("\n".join([where, f"exit status {status}, expected {expected_status}:", *printed]))
        elif diff := difference(command.shown, printed):
            if may_update:
                self.updates.append((command, printed))
            else:
                self.problems.append(f"{where}\n{diff}")


def check_page(page: pathlib.Path, orrery: pathlib.Path, update: bool) -> None:
    text = page.read_text(encoding="utf-8")
    blocks = blocks_of(text)
    assert any(block.language == "console" for block in blocks), "the page has no console block"
    with tempfile.TemporaryDirectory() as temporary:
        checkout = pathlib.Path(temporary, "checkout").resolve()  # nested, so that a page may write next to it
        checkout.mkdir()
        (checkout / "scenarios").symlink_to(ROOT / "scenarios")
        page_run = PageRun(str(page.relative_to(ROOT)), checkout, orrery, update)
        try:
            for block in blocks:
                page_run.check_block(block)
        finally:  # a later skip or error must not hide the mismatches before it
            if page_run.updates:
                lines = text.splitlines()
                for command, printed in reversed(page_run.updates):
                    lines[command.line:command.line + len(command.shown)] = printed
                page.write_text("\n".join(lines) + "\n", encoding="utf-8")
                print(f"updated {page_run.name}")
            assert not page_run.problems, "\n\n" + "\n\n".join(page_run.problems)


class Comparison(unittest.TestCase):
    """The pages are only as well tested as the comparison is strict."""

    def test_an_ellipsis_stands_for_any_number_of_lines(self) -> None:
        for printed in (["a", "z"], ["a", "b", "z"], ["a", "z", "", "z"]):
            self.assertEqual(difference(["a", "...", "z"], printed), "")

    def test_extra_missing_and_reordered_lines_differ(self) -> None:
        for printed in (["a", "z", "b"], ["b", "a", "z"], ["a"], ["z", "a"], ["a", "zz"], [""]):
            self.assertNotEqual(difference(["a", "...", "z"], printed), "", printed)

    def test_the_diff_marks_only_the_wrong_line(self) -> None:
        diff = difference(["...", "a", "old", "z", "..."], ["1", "2", "a", "new", "z", "3"]).splitlines()[2:]
        self.assertEqual([line for line in diff if line[0] in "+-"], ["-old", "+new"])

    def test_wall_clock_time_is_masked_but_simulated_time_is_not(self) -> None:
        shown = ["5s simulated, 9 events, in 6.41 ms"]
        self.assertEqual(difference(shown, ["5s simulated, 9 events, in 764 us"]), "")
        self.assertNotEqual(difference(shown, ["6s simulated, 9 events, in 6.41 ms"]), "")


def main() -> int:
    if len(sys.argv) < 2 or sys.argv[2:] not in ([], ["--update"]):
        print("usage: manual_test.py ORRERY [--update]", file=sys.stderr)
        return 2
    orrery, update = pathlib.Path(sys.argv[1]).resolve(), "--update" in sys.argv

    def check_of(page: pathlib.Path) -> Callable[[], None]:
        check = functools.partial(check_page, page, orrery, update)
        if page.name in PAGES_THAT_FUZZ_SERVERS:
            return nightly(check)
        return slow(check) if page.name in SLOW_PAGES else check

    pages = [ROOT / "README.md", *sorted(ROOT.glob("tools/docs/tutorials/*.md"))]
    pages.remove(ROOT / "tools/docs/tutorials/own-class.md")  # it needs the installed library: see tests/outside/build
    pages += [page for page in sorted(ROOT.glob("tools/docs/how-to/*.md")) if b"```console" in page.read_bytes()]
    pages += sorted(ROOT.glob("tools/docs/systems/*.md"))
    suite = suite_of({str(page.relative_to(ROOT)): check_of(page) for page in pages})
    suite.addTests(unittest.defaultTestLoader.loadTestsFromTestCase(Comparison))
    return run_and_summarise(suite)


if __name__ == "__main__":
    sys.exit(main())
