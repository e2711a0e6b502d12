"""Each line of a run's summary has its own text in the run's sequence diagram.

It reads only what the commands write. A label has the class `r12` if it stands for the record at index 12 of the trace.

Usage: summary_against_svg_test.py ORRERY
"""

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
from unittest_summary import components, nightly, run_and_summarise  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
SVG = "{http://www.w3.org/2000/svg}"
NANOSECONDS = {"ms": 10**6, "s": 10**9, "m": 60 * 10**9, "h": 3600 * 10**9, "d": 86400 * 10**9}
PART_OF_TIME = r"([\d.]+)(ms|s|m|h|d)"
EVENTS_MAX = 5000  # a longer run has only more of the same
ROUNDING = 10**6  # a summary prints whole milliseconds


def summary_lines(report):
    """Returns the time and the text of each line, without an entry's number."""
    lines = re.finditer(rf"^  (?P<time>(?:{PART_OF_TIME})+) +(?:\(\d+\) )?(?P<text>.*)$", report, re.MULTILINE)
    return [(sum(float(number) * NANOSECONDS[unit] for number, unit in re.findall(PART_OF_TIME, line["time"])),
             line["text"]) for line in lines]


def words_of(text):
    return " ".join(re.findall(r"\w+", text.lower()))


class Diagram:
    def __init__(self, pages, trace):
        times = [json.loads(line).get("t") for line in trace.read_text(encoding="utf-8").splitlines()[1:]]
        self.labels = []  # for each, the times of its records
        texts = []
        for group in (group for page in pages for group in ElementTree.parse(page).iter(SVG + "g")):
            own = [text.text for text in group.findall(SVG + "text") if text.text]
            texts += own
            records = re.findall(r"\br(\d+)\b", group.get("class", ""))
            if records and not all(text.isdigit() for text in own):
                self.labels.append([times[int(record)] for record in records])
        self.words = words_of(" ".join(texts))

    def lines_without_text(self, lines):
        """A line is drawn in its own words, or as a label at its time that no other line needs."""
        taken = {}

        def take_label(line, tried):
            for label, times in enumerate(self.labels):
                if label not in tried and any(abs(time - line[0]) <= ROUNDING for time in times):
                    tried.add(label)
                    if label not in taken or take_label(taken[label], tried):
                        taken[label] = line
                        return True
            return False

        return [line[1] for line in lines if words_of(line[1]) not in self.words and not take_label(line, set())]


class SummaryAgainstSvg(unittest.TestCase):
    def orrery(self, directory, *arguments):
        result = subprocess.run([ORRERY, *arguments], cwd=directory, capture_output=True, encoding="utf-8", check=False)
        self.assertIn(result.returncode, (0, 1, 4), result.stdout + result.stderr)
        return result.stdout

    def run_and_draw(self, target, *options):
        """A scenario's `draw` key may select a part of the run. Of that key, a summary follows only `show`."""
        with tempfile.TemporaryDirectory() as name:
            directory = pathlib.Path(name)
            report = self.orrery(directory, "run", target, "--trace", "t.jsonl", "--until", str(EVENTS_MAX), *options)
            subject = [target, *options] if " (1) " in report else ["t.jsonl"]
            self.orrery(directory, "draw", *subject, "--view", "sequence", "-o", "d.svg")
            pages = sorted(directory.glob("d-*.svg")) or [directory / "d.svg"]
            lines = summary_lines(report)
            if subject != ["t.jsonl"]:  # with `show`, only the summary has a sentence for each fault of the network
                lines = [line for line in lines if not re.search("the network|the link|isolated", line[1])]
            return lines, Diagram(pages, directory / "t.jsonl")

    def test_a_missing_line_is_noticed(self):
        lines, diagram = self.run_and_draw(TESTS / "data/diagrams/cases/late-vote.json")
        self.assertGreater(len(lines), 3)
        self.assertEqual(diagram.lines_without_text(lines), [])
        self.assertEqual(diagram.lines_without_text([*lines, (10**15, "n1 is rebuilt")]), ["n1 is rebuilt"])
        self.assertNotEqual(diagram.lines_without_text([(lines[-1][0], "n1 is rebuilt")] * 50), [])

    @components
    def test_a_failure_has_the_same_events_in_both(self):
        lines, diagram = self.run_and_draw(TESTS / "data/scenarios/minimized/cluster.ejection_cut_short.json")
        self.assertIn("n1 ejects b1 as an outlier", [text for _, text in lines])
        self.assertEqual(diagram.lines_without_text(lines), [])
        for words in ("backend ejected", "readmitted"):
            self.assertIn(words, diagram.words)

    @components
    def test_a_failure_shows_the_count_that_is_wrong(self):
        _, diagram = self.run_and_draw(TESTS / "data/scenarios/minimized/cluster.active_kept_on_error.json")
        self.assertIn("ends timeout 1 active", diagram.words)

    def test_a_failure_shows_what_its_last_event_changed(self):
        for name, change in (("commit_regress", "commit index 1 0"), ("prevote_clears_vote", "voted for n1 none")):
            _, diagram = self.run_and_draw(TESTS / f"data/scenarios/minimized/raft.{name}.json")
            self.assertIn(change, diagram.words)

    @nightly
    def test_shipped_scenarios(self):
        golden = (TESTS / "golden/digests.txt").read_text(encoding="utf-8")
        for target, seed in dict(re.findall(r" (scenarios/\S+) seed (\d+)$", golden, re.MULTILINE)[::-1]).items():
            with self.subTest(target=target, seed=seed):
                lines, diagram = self.run_and_draw(TESTS.parent / target, "--seed", seed)
                self.assertEqual(diagram.lines_without_text(lines), [])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
