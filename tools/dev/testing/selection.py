"""The options that choose tests: by tier, by name or path, and by fixed shard."""

import argparse
import fnmatch
import pathlib
import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple, TypeVar

TIERS = ("quick", "components", "slow", "nightly")
# The quick tier needs no others. The tier `components` has the quick cases that do.
QUICK_COMPONENTS = ("diagrams", "hashing", "locking")

Item = TypeVar("Item")


def other_components() -> list[str]:
    """Returns the components that the quick tier leaves out: those that the program's stand-ins can ask for."""
    stand_ins = pathlib.Path(__file__).resolve().parents[3] / "tools/cli/commands/stand_ins.cpp"
    found = re.findall(r'(?:program, |stand_in_system\("[\w-]+", )"(\w+)"', stand_ins.read_text(encoding="utf-8"))
    return sorted(set(found) - set(QUICK_COMPONENTS))


def tier_of(suites: Iterable[str]) -> str:
    """Returns the tier of a test with these doctest or Meson suites."""
    return next((suite for suite in suites if suite in TIERS), "quick")


def parse_tiers(text: str) -> Sequence[str]:
    names = TIERS if text == "all" else tuple(text.split(","))
    if not set(names) <= set(TIERS):
        raise argparse.ArgumentTypeError(f'expected all, or some of {",".join(TIERS)}; found "{text}"')
    return names


def matches(pattern: str, name: str, source: str) -> bool:
    """Whether a pattern of --only selects the Meson test `name`, or its `source` file."""
    return fnmatch.fnmatchcase(name, pattern) or fnmatch.fnmatchcase(source, pattern.removeprefix("./") + "*")


class Part(NamedTuple):
    """One of several parts of a long job, as in `--shard 2/4`."""

    number: int = 1
    total: int = 1

    @staticmethod
    def parse(text: str) -> "Part":
        match = re.fullmatch(r"([0-9]+)/([0-9]+)", text)
        if not match or not 1 <= int(match[1]) <= int(match[2]):
            raise argparse.ArgumentTypeError(f'expected K/N with K from 1 to N, such as 2/4; found "{text}"')
        return Part(int(match[1]), int(match[2]))

    def of(self, items: Sequence[Item]) -> list[Item]:
        """REQUIRES: every part is given the same items in the same order."""
        return list(items[self.number - 1::self.total])


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--tier", type=parse_tiers, default=TIERS, metavar="TIERS",
                        help=f"all (the default), or some of {','.join(TIERS)}")
    parser.add_argument("--only", action="append", default=[], metavar="PATTERN",
                        help="only this Meson test, or the test sources with this path prefix; repeatable, and "
                             "wildcards are allowed")
    parser.add_argument("--shard", type=Part.parse, default=Part(), metavar="K/N",
                        help="only every Nth test file, starting with the Kth")
