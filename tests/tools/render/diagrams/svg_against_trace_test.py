"""Compares diagrams with their traces. It reads only those two files, and shares no code with the views.

Each SVG element has the classes of its mark: its kind, and `r12` for the record at index 12 of the trace.

Usage: svg_against_trace_test.py ORRERY
"""

import collections
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(TESTS / "layout"))
from unittest_summary import nightly, run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
SVG = "{http://www.w3.org/2000/svg}"
AT_LANE = 9  # points from a lane's line: an arrow ends at the edge of a bar
SAME_TIME = 3  # points along a lane
GENERATED = ["raft", "lease-lock", "redlock", "session-lock", "failover", "swim", "sharded-kv", "transactions"]

Element = collections.namedtuple("Element", "classes records start end")


def coordinates(text):
    return [(float(x), float(y)) for x, y in re.findall(r"(-?[\d.]+),(-?[\d.]+)", text)]


def elements_of(page):
    for group in ElementTree.parse(page).iter(SVG + "g"):
        classes = group.get("class", "").split()
        records = [int(word[1:]) for word in classes if re.fullmatch(r"r\d+", word)]
        start = end = None
        if "edge" in classes:
            line = coordinates(next(group.iter(SVG + "path")).get("d"))
            start, end = line[0], line[-1]
            for head in group.iter(SVG + "polygon"):
                end = max(coordinates(head.get("points")), key=lambda tip: distance(tip, line[-1]))
        yield Element(classes, records, start, end)


def distance(a, b):
    return ((a[0] - b[0]) ** 2 + (a[1] - b[1]) ** 2) ** 0.5


class Trace:
    def __init__(self, path):
        self.records = [json.loads(line) for line in path.read_text(encoding="utf-8").splitlines()[1:]]
        self.sends = {each["m"]: each for each in self.records if each["k"] == "send"}
        self.ends = {each["m"]: each for each in self.records if each["k"] in ("deliver", "lost")}


def arrow_faults(elements, trace):
    """Returns what is wrong with the arrows of a page with one set of lanes, and how many it has."""
    lanes = {int(word[1:]): each for each in elements if "lane" in each.classes and each.start
             for word in each.classes if re.fullmatch(r"n\d+", word)}
    arrows = [each for each in elements if "arrow" in each.classes and each.start and each.records]
    if not arrows or not lanes:
        return [], 0
    sample = next(iter(lanes.values()))
    across = 0 if sample.start[0] == sample.end[0] else 1
    along = 1 - across
    faults = []
    places = collections.defaultdict(list)  # (time, position) by node
    for arrow in arrows:
        send = trace.sends[trace.records[arrow.records[0]]["m"]]
        end = trace.ends.get(send["m"], {"k": "in flight"})
        name = f'"{send.get("label")}" sent at {send["t"]}'
        if "delivered" in arrow.classes and end["k"] != "deliver" or "lost" in arrow.classes and end["k"] != "lost":
            faults.append(f'{name} is drawn as {arrow.classes[-1]}, but its end is: {end["k"]}')
        if "clipped" in arrow.classes or send["n"] == send["to"]:
            continue
        source, target = (lanes[send[key]].start[across] for key in ("n", "to"))
        if abs(arrow.start[across] - source) > AT_LANE:
            faults.append(f"{name} does not start at its sender")
        places[send["n"]].append((send["t"], arrow.start[along], name))
        if "delivered" in arrow.classes:
            if abs(arrow.end[across] - target) > AT_LANE:
                faults.append(f"{name} does not end at its receiver")
            places[send["to"]].append((end.get("t", 0), arrow.end[along], "the delivery of " + name))
        elif not min(source, target) < arrow.end[across] < max(source, target):
            faults.append(f"{name} did not arrive, but does not end on the way to its receiver")
    for events in places.values():
        faults += [f"{later[2]} is drawn before {earlier[2]}" for earlier in events for later in events
                   if earlier[0] < later[0] and earlier[1] > later[1] + SAME_TIME]
    return faults, len(arrows)


def missing_citations(elements, trace):
    drawn = [trace.records[index] for each in elements for index in each.records]
    # The trace format gives an invocation the number of the event before the one that handles it.
    numbers = {each["e"] for each in drawn} | {each["e"] + 1 for each in drawn if each.get("phase") == "invoke"}
    faults = []
    for violation in (each for each in trace.records if each["k"] == "violation"):
        faults += [f"the cited event {event} is not drawn" for event in violation.get("events", [])
                   if event not in numbers]
        faults += [f"nothing is drawn at the cited time {time}" for time in violation.get("times", [])
                   if any(each["t"] == time and each["k"] in ("op", "fact") and each.get("n") in violation["nodes"]
                          for each in trace.records) and not any(each["t"] == time for each in drawn)]
    return faults


class SvgAgainstTrace(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.arrows = 0

    def orrery(self, *arguments, statuses=(0,)):
        result = subprocess.run([ORRERY, *map(str, arguments)], cwd=self.directory, capture_output=True,
                                encoding="utf-8", check=False)
        self.assertIn(result.returncode, statuses, result.stdout + result.stderr)

    def record(self, target, *options):
        self.orrery("run", target, "--trace", "t.jsonl", *options, statuses=(0, 1, 4))
        return Trace(self.directory / "t.jsonl")

    def pages(self, *options):
        for old in self.directory.glob("d*.svg"):
            old.unlink()
        self.orrery("draw", "t.jsonl", "-o", "d.svg", *options)
        files = sorted(self.directory.glob("d-*.svg")) or [self.directory / "d.svg"]
        return [list(elements_of(file)) for file in files]

    def check(self, target, views, *run_options):
        trace = self.record(target, *run_options)
        for view in views:
            with self.subTest(target=str(target), options=run_options, view=view):
                pages = self.pages("--size", "slide", *view.split())
                faults = [] if "space-time" in view else missing_citations(sum(pages, []), trace)
                for page in pages:
                    found, arrows = arrow_faults(page, trace)
                    faults += found
                    self.arrows += arrows
                self.assertEqual(faults, [])

    def test_a_false_diagram_is_noticed(self):
        trace = self.record(TESTS / "data/diagrams/cases/late-vote.json")
        page = self.pages("--view", "sequence")[0]
        self.assertEqual(arrow_faults(page, trace)[0], [])
        delivered = next(each for each in page if {"arrow", "delivered"} <= set(each.classes) and each.start)
        for false in (delivered._replace(start=delivered.end), delivered._replace(end=delivered.start),
                      delivered._replace(start=(delivered.start[0], 1e6), end=(delivered.end[0], 1e6))):
            self.assertNotEqual(arrow_faults([*page, false], trace)[0], [])
        trace.ends.clear()
        self.assertNotEqual(arrow_faults(page, trace)[0], [])
        trace.records.append({"k": "violation", "events": [10**9]})
        self.assertEqual(missing_citations(page, trace), ["the cited event 1000000000 is not drawn"])

    @slow
    def test_late_and_lost_messages(self):
        for name in ("late-vote", "rejoin", "redlock"):
            self.check(TESTS / f"data/diagrams/cases/{name}.json",
                       ["", "--view sequence --direction right", "--view space-time"])
        self.assertGreater(self.arrows, 50)

    @slow
    def test_lessons(self):
        for file in sorted((TESTS / "data/scenarios/views").glob("*.json")):
            for variant in json.loads(file.read_text(encoding="utf-8")).get("variants", [""]):
                self.check(f"{file}#{variant}" if variant else file, ["", "--view sequence"])
        self.assertGreater(self.arrows, 200)

    @slow
    def test_minimized_failures(self):
        for file in sorted((TESTS / "data/scenarios/minimized").glob("*.json")):
            self.check(file, [""])
        self.assertGreater(self.arrows, 100)

    @slow
    def test_generated_scenarios(self):
        for kind in GENERATED:
            self.check(f"generated:{kind}", ["--view sequence", "--view space-time"], "--seed", 1, "--until", 3000)
        self.assertGreater(self.arrows, 100)

    @nightly
    def test_shipped_scenarios(self):
        golden = (TESTS / "golden/digests.txt").read_text(encoding="utf-8")
        for target, seed in re.findall(r" (scenarios/\S+) seed (\d+)$", golden, re.MULTILINE):
            self.check(TESTS.parent / target, ["", "--view sequence"], "--seed", seed, "--until", 20000)
        self.assertGreater(self.arrows, 1000)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
