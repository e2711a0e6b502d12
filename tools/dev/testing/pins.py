"""Collects the seeds that tests had to search for, and pins them for the next run. See tests/support/pins.hpp."""

import pathlib
import re
from collections.abc import Mapping

FILE = pathlib.Path(__file__).resolve().parents[3] / "tests/golden/pinned_seeds.txt"
HEADING = "# The seed that each search in the tests tries first. `tools/test --update-pins` rewrites this file.\n"


def pins_in(text: str, prefix: str = "") -> dict[str, int]:
    return {name: int(seed) for name, seed in re.findall(rf"^{prefix}(.+) = (\d+)$", text, re.MULTILINE)}


def printed_in(output: str) -> dict[str, int]:
    return pins_in(output, "new pin: ")


def load() -> dict[str, int]:
    """Raises ValueError for a line that is not a pin, such as the marker of a merge conflict."""
    text = FILE.read_text(encoding="utf-8") if FILE.is_file() else ""
    for number, line in enumerate(text.splitlines(), 1):
        if line.strip() and not line.startswith("#") and not pins_in(line):
            raise ValueError(f"{FILE}:{number}: expected NAME = SEED; correct or delete the line")
    return pins_in(text)


def update(found: Mapping[str, int]) -> None:
    """Keeps the other pins, whose tests may not have run."""
    lines = [f"{name} = {seed}\n" for name, seed in sorted({**load(), **found}.items())]
    pending = FILE.with_suffix(".new")
    pending.write_text(HEADING + "".join(lines), encoding="utf-8")
    pending.replace(FILE)
