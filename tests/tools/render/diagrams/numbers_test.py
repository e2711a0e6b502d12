"""A number stands at its event, and red means harm. It reads only the slides that `orrery draw` writes.

Usage: numbers_test.py ORRERY
"""

import dataclasses
import json
import math
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree
from collections.abc import Iterator

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(TESTS / "layout"))
from unittest_summary import components, run_and_summarise  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
CASES = TESTS / "data/diagrams/subjects"
SVG = "{http://www.w3.org/2000/svg}"
RED = "#c8102e"
DISK_RADIUS = "6"
SAME_PLACE = 8  # points: events this close, such as a write and the violation that it causes, are drawn as one

Point = tuple[float, float]


@dataclasses.dataclass
class Shape:
    classes: list[str]
    records: list[str]
    points: list[Point]  # a center, or close together along a line
    text: str
    title: str
    is_disk: bool

    def distance(self, other: "Shape") -> float:
        return min(math.dist(a, b) for a in self.points for b in other.points)


def points_of(group: ElementTree.Element) -> list[Point]:
    def coordinates(text: str) -> list[Point]:
        return [(float(x), float(y)) for x, y in re.findall(r"(-?[\d.]+),(-?[\d.]+)", text)]

    for ellipse in group.iter(SVG + "ellipse"):
        return [(float(ellipse.attrib["cx"]), float(ellipse.attrib["cy"]))]
    for path in group.iter(SVG + "path"):
        line = coordinates(path.attrib["d"])
        return [(a[0] + (b[0] - a[0]) * i / 40, a[1] + (b[1] - a[1]) * i / 40)
                for a, b in zip(line, line[1:]) for i in range(41)]
    return [point for polygon in group.iter(SVG + "polygon") for point in coordinates(polygon.attrib["points"])]


def shapes_of(page: pathlib.Path) -> Iterator[Shape]:
    for group in ElementTree.parse(page).iter(SVG + "g"):
        classes = group.get("class", "graph").split()
        if "graph" not in classes and (points := points_of(group)):
            yield Shape(classes, [word for word in classes if re.fullmatch(r"r\d+", word)], points,
                        "".join(text.text or "" for text in group.iter(SVG + "text")),
                        "".join(link.get("{http://www.w3.org/1999/xlink}title", "") for link in group.iter(SVG + "a")),
                        any(each.get("rx") == DISK_RADIUS for each in group.iter(SVG + "ellipse")))


def disks_by_number(shapes: list[Shape]) -> dict[str, list[Shape]]:
    """The margin has a disk for each number, too."""
    disks: dict[str, list[Shape]] = {}
    for disk, digits in zip(shapes, shapes[1:]):
        if disk.is_disk and "entry" in disk.classes:
            disks.setdefault(digits.text, []).append(disk)
    return disks


def is_at_event(disk: Shape, own: list[Shape], events: list[Shape]) -> bool:
    others = [each for each in events if each not in own and
              ("arrow" in each.classes or all(each.distance(mark) > SAME_PLACE for mark in own))]
    nearest = min((disk.distance(mark) for mark in own), default=math.inf)
    return nearest < min((disk.distance(each) for each in others), default=math.inf)


def misplaced_on_lanes(shapes: list[Shape]) -> list[str]:
    """In a sequence diagram, a number heads the rows down to the next one."""
    events = [each for each in shapes if {"arrow", "point"} & set(each.classes)]
    brackets = [each for each in shapes if {"span", "entry"} <= set(each.classes)]
    lane = next(each for each in shapes if "lane" in each.classes)
    numbers = disks_by_number(shapes)
    tops = sorted(disks[0].points[0][1] - 2 * int(DISK_RADIUS) for disks in numbers.values()) + [math.inf]
    misplaced = []
    for number, disks in numbers.items():
        own = [each for each in events + brackets if disks[0].records[0] in each.records]
        if lane.points[0][0] == lane.points[-1][0]:
            top, bottom = tops[int(number) - 1:int(number) + 1]
            is_placed = any(top <= each.points[0][1] < bottom for each in own)
        else:
            is_placed = any(is_at_event(disk, own, events) for disk in disks)
        if not is_placed:
            misplaced.append(number)
    return misplaced


def misplaced_on_ring(shapes: list[Shape], show: list[str]) -> list[str]:
    """The last word of an entry's pattern is its key or its node. REQUIRES: the entries are in order of time."""
    names = [entry.split(":")[0].split()[-1] for entry in show]
    subjects = [[each for each in shapes if "key" in each.classes and each.title == name or
                 "token" in each.classes and each.title.startswith(name)] for name in names]
    keys = [each for own in subjects for each in own if "key" in each.classes]
    numbers = disks_by_number(shapes)
    return [str(number) for number, own in enumerate(subjects, 1)
            if not any("number" in disk.classes and is_at_event(disk, own, keys) for disk in numbers[str(number)])]


class Numbers(unittest.TestCase):
    def pages(self, target: object, *options: str) -> list[tuple[list[Shape], str]]:
        with tempfile.TemporaryDirectory() as name:
            directory = pathlib.Path(name)
            result = subprocess.run([ORRERY, "draw", str(target), "--size", "slide", "-o", "d.svg", *options],
                                    cwd=directory, capture_output=True, encoding="utf-8", check=False)
            self.assertEqual(result.returncode, 0, result.stderr)
            files = sorted(directory.glob("d-*.svg")) or [directory / "d.svg"]
            return [(list(shapes_of(file)), file.read_text(encoding="utf-8")) for file in files]

    @components
    def test_each_number_of_a_lesson_is_nearest_to_its_event(self) -> None:
        checked = 0
        for file in sorted((TESTS.parent / "scenarios").glob("*/*.json")):
            scenario = json.loads(file.read_text(encoding="utf-8"))
            for variant, patch in {"": scenario, **scenario.get("variants", {})}.items():
                draw = patch.get("draw") or {}
                if not draw.get("show") or draw.get("view") == "storyboard":  # a frame has only one number
                    continue
                with self.subTest(file=file.name, variant=variant):
                    [(shapes, _)] = self.pages(f"{file}#{variant}".rstrip("#"))
                    self.assertEqual(len(disks_by_number(shapes)), len(draw["show"]))
                    is_ring = any("token" in each.classes for each in shapes)
                    misplaced = misplaced_on_ring(shapes, draw["show"]) if is_ring else misplaced_on_lanes(shapes)
                    self.assertEqual(misplaced, [])
                    checked += 1
        self.assertGreater(checked, 10)

    def test_named_keys_replace_the_statistics(self) -> None:
        [(shapes, svg)] = self.pages(CASES / "newcomer.json")
        self.assertEqual(misplaced_on_ring(shapes, ["join D", "k2", "k1"]), [])
        self.assertEqual(sorted(each.text for each in shapes if each.text.isdigit()), list("112233"))
        self.assertNotIn("keys per node", svg)

    def test_each_named_key_has_its_walk_and_tokens_their_zones(self) -> None:
        keys = [f"k{i}" for i in range(6)]
        [(shapes, _)] = self.pages(CASES / "zones.json", *(word for key in keys for word in ("--show", key)))
        self.assertLessEqual({*keys, "A0 · east", "F1 · north"}, {each.text for each in shapes})
        self.assertEqual(sum("number" in each.classes and each.is_disk for each in shapes), len(keys))
        self.assertGreaterEqual(sum({"node", "walk"} <= set(each.classes) for each in shapes), 3 * len(keys))

    def test_a_lease_that_expires_and_a_fenced_write_are_no_harm(self) -> None:
        lesson = TESTS.parent / "scenarios/locking/write-delay.json"
        self.assertFalse(RED in self.pages(f"{lesson}#fenced")[0][1])
        self.assertTrue(RED in self.pages(f"{lesson}#unchecked")[0][1])

    def test_no_label_and_no_arrow_covers_a_cross(self) -> None:
        [(shapes, _)] = self.pages(TESTS.parent / "scenarios/raft/leader-crash.json")
        [lost] = [each for each in shapes if {"arrow", "lost"} <= set(each.classes)]
        cross = dataclasses.replace(lost, points=lost.points[-1:])
        self.assertGreater(min(cross.distance(each) for each in shapes if "delivered" in each.classes), 5)
        x, y = cross.points[0]
        last_stroke = max(i for i, each in enumerate(shapes) if "end" in each.classes and cross.distance(each) < 1)
        for backing in (each for each in shapes[last_stroke:] if "label" in each.classes and not each.text):
            xs, ys = zip(*backing.points)
            self.assertFalse(min(xs) - 3 < x < max(xs) + 3 and min(ys) - 3 < y < max(ys) + 3)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
