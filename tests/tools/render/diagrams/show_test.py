"""Tests `show` as a lecturer uses it. It reads only what the commands write.

Usage: show_test.py ORRERY [--update]

--update rewrites the golden files of the shipped lessons. Look at each slide that changes.
"""

import json
import os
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
from unittest_summary import components, run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
UPDATE = "--update" in sys.argv
CASES = TESTS / "data/diagrams/subjects"
GOLDEN = TESTS / "golden/slides"
SVG = "{http://www.w3.org/2000/svg}"
RENEWALS = ["extend by Holder: Renews", "extend until expired: No renewal", "granted Waiter: Passes on"]


class Slide:
    def __init__(self, path):
        self.groups = [(group.get("class", "").split(), list(group.iter(SVG + "text")))
                       for group in ElementTree.parse(path).iter(SVG + "g") if "graph" not in group.get("class", "")]
        self.texts = [text.text for _, texts in self.groups for text in texts if text.text]
        self.text = " ".join(self.texts)

    def count(self, kind):
        return sum(kind in classes and "edge" in classes for classes, _ in self.groups)

    def sizes(self, is_entry):
        return {float(text.get("font-size")) for classes, texts in self.groups for text in texts
                if "label" in classes and ("entry" in classes) == is_entry and not text.text.isdigit()}

    def labels(self):
        return {" ".join(classes) for classes, texts in self.groups
                if "label" in classes and texts and any(re.fullmatch(r"r\d+", each) for each in classes)}

    def outline(self):
        """Each text and each arrow, without positions and record numbers."""
        lines = []
        for classes, texts in self.groups:
            kind = " ".join(each for each in classes if not re.fullmatch(r"r\d+|node|edge", each))
            lines += [f"{kind or 'text'}: {text.text}" for text in texts if text.text and kind != "axis"]
            if "arrow" in classes and "edge" in classes:
                lines.append(kind)
        return "\n".join(lines) + "\n"


def lessons():
    """The shipped scenarios and variants that have a `show`, with its entries."""
    for file in sorted((TESTS.parent / "scenarios").glob("*/*.json")):
        scenario = json.loads(file.read_text(encoding="utf-8"))
        for variant, patch in {"": scenario, **scenario.get("variants", {})}.items():
            if show := (patch.get("draw") or {}).get("show"):
                yield f"{file.relative_to(TESTS.parent)}#{variant}".rstrip("#"), show


class Show(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)

    def orrery(self, *arguments, statuses=(0,)):
        result = subprocess.run([ORRERY, *map(str, arguments)], cwd=TESTS.parent, capture_output=True,
                                encoding="utf-8", check=False)
        self.assertIn(result.returncode, statuses, result.stdout + result.stderr)
        return result.stdout + result.stderr

    def slides(self, target, *options, show=()):
        for old in self.directory.glob("d*.svg"):
            old.unlink()
        if not os.path.isabs(target) and not str(target).startswith("scenarios/"):
            target = CASES / target
        entries = [word for entry in show for word in ("--show", entry)]
        self.orrery("draw", target, "--size", "slide", "-o", self.directory / "d.svg", *options, *entries)
        files = sorted(self.directory.glob("d-*.svg"), key=lambda file: int(file.stem[2:]))
        return [Slide(file) for file in files or [self.directory / "d.svg"]]

    def slide(self, target, *options, show=()):
        slides = self.slides(target, *options, show=show)
        self.assertEqual(len(slides), 1)
        return slides[0]

    def mermaid(self, target, *options):
        self.orrery("draw", CASES / target, "--as", "mermaid", "-o", self.directory / "d.mmd", *options)
        return (self.directory / "d.mmd").read_text(encoding="utf-8")

    def test_entries_replace_the_key_events(self):
        slide = self.slide("watchdog.json", show=RENEWALS)
        self.assertEqual(slide.count("arrow"), 5)
        for entry in ("1 Renews", "2 No renewal", "3 Passes on"):
            self.assertIn(entry, slide.text)
        self.assertIn("Holder crashes", slide.text)
        self.assertNotIn("unknown", slide.text)
        self.assertGreater(min(slide.sizes(is_entry=True)), max(slide.sizes(is_entry=False)))

    def test_patterns_select_what_the_trace_has(self):
        self.orrery("run", CASES / "minority.json", "--trace", self.directory / "t.jsonl")
        records = [json.loads(line) for line in (self.directory / "t.jsonl").read_text(encoding="utf-8").splitlines()]
        lost = {each["m"] for each in records if each.get("k") == "lost"}
        votes = [each for each in records if each.get("type") == "RequestVote"]
        second = [each for each in votes if each["body"]["term"] == 2]
        expected = {"requestvote": votes, "REQUEST_VOTE": votes, "RequestVote[term>1]": second,
                    "sent RequestVote[term!=1]": second, "RequestVote#2..3": votes[1:3], "RequestVote by C": second,
                    "lost RequestVote": [each for each in votes if each["m"] in lost],
                    "delivered RequestVote C->*": [each for each in second if each["m"] not in lost],
                    "RequestVote *->[D,E]": [each for each in votes if each["to"] in (3, 4)],
                    "RequestVote E or RequestVote#1": [each for each in votes if each["to"] == 4] + votes[:1]}
        for entry, sends in expected.items():
            with self.subTest(entry=entry):
                slide = self.slide(self.directory / "t.jsonl", "--view", "sequence", show=[entry])
                drawn = {records[int(classes[-2][1:]) + 1]["m"] for classes, _ in slide.groups
                         if classes[:2] == ["edge", "arrow"]}
                self.assertEqual(drawn, {each["m"] for each in sends})

    def test_operations_roles_and_faults(self):
        expected = {"put x 2": "put x 2", "op second ok": "put x 2: ok", "op first unknown": "outcome unknown",
                    "second": "put x 2", "C is leader": "leader T2", "partition": "is partitioned",
                    "fault split ended": "heals", "healed": "heals", "fact EntriesTruncated by B": "truncate"}
        for entry, text in expected.items():
            with self.subTest(entry=entry):
                slide = self.slide("minority.json", show=[entry])
                self.assertIn(text, " ".join(each.text for classes, texts in slide.groups if "entry" in classes
                                             for each in texts))

    def test_an_interval_has_its_length(self):
        self.assertIn("3 s", self.slide("watchdog.json", show=["extended until expired"]).texts)

    def test_no_match_lists_names_that_work(self):
        output = self.directory / "d.svg"
        error = self.orrery("draw", CASES / "queue.json", "--show", "watch", "-o", output, statuses=(2,))
        self.assertFalse(output.exists())
        self.assertRegex(error,
                         r'queue.json: show "watch": nothing in this run is called "watch".\sClosest:\s+AwaitGone')
        names = set(re.findall(r"^ {4}(\S+) +\d+×", error, re.MULTILINE))
        self.assertGreater(len(names), 15)
        for name in names:
            self.orrery("draw", CASES / "queue.json", "--show", name, "-o", self.directory / "d.dot")

    def test_bad_entries(self):
        for entry in ["", ": caption", "put until", "Ping[", "sent", "A is", "not healed", "op first == 1", "put by",
                      "put#0", "leader or Bogus", "put#3",
                      "put\nx", "put x 9", "healed until partition", "RequestVote[nothing==1]"]:
            with self.subTest(entry=entry):
                self.assertIn("show", self.orrery("draw", CASES / "minority.json", "--show", entry, "-o",
                                                  self.directory / "d.svg", statuses=(2,)))

    @slow
    def test_every_view_of_a_run_has_every_entry(self):
        for view in ("sequence", "space-time", "timeline", "lock", "history", "states", "links", "performance",
                     "storyboard"):
            with self.subTest(view=view):
                text = " ".join(each.text for each in self.slides("watchdog.json", "--view", view, show=RENEWALS))
                for caption in ("Renews", "No renewal", "Passes on"):
                    self.assertIn(caption, text)

    def test_each_entry_is_a_step_and_a_frame(self):
        captions = [entry.split(": ")[1] for entry in RENEWALS]
        for options, is_cumulative in ((["--build", "all"], True), (["--view", "sequence", "--build", "9"], True),
                                       (["--view", "storyboard"], False)):
            shown = [[each for each in captions if each in slide.text]
                     for slide in self.slides("watchdog.json", *options, show=RENEWALS)]
            self.assertEqual(shown, [captions[0 if is_cumulative else step:step + 1] for step in range(3)])

    def test_summary_and_mermaid_have_the_entries(self):
        setting = ["--set", "draw=" + json.dumps({"show": RENEWALS})]
        for text in (self.orrery("run", CASES / "watchdog.json", *setting), self.mermaid("watchdog.json", *setting)):
            self.assertRegex(text, r"(?s)\(1\) Renews.*\(2\) No renewal.*Holder crashes.*\(3\) Passes on")

    def test_a_caption_stays_text(self):
        caption = "<b>&amp; `x` {} 1.23456s: \\N"
        self.assertIn(caption, self.slide("watchdog.json", show=["expired: " + caption]).text)

    def test_the_note_is_drawn(self):
        self.assertIn("One sentence.", self.slide("watchdog.json", "--set", "draw.note=One sentence.").texts)

    @components
    def test_another_failure_gets_its_own_diagram(self):
        slide = self.slide("two-primaries.json#no-fencing", "--set", 'draw.show=["FencingEnded: Fenced"]')
        self.assertIn("VIOLATED", slide.text)
        self.assertTrue(slide.sizes(is_entry=True))

    def test_a_network_fault_has_a_sentence_only_if_an_entry_names_it(self):
        self.assertNotIn("link", self.slide("quorum.json").text)
        text = self.slide("quorum.json", show=["cut#1", "new"]).text
        self.assertEqual(re.findall(r"link between (\w)", text), ["C"])

    def test_a_partition_keeps_its_shape(self):
        slide = self.slide("minority.json", show=["put x 1", "put x 2"])
        self.assertIn("partitioned", slide.texts)
        self.assertNotIn("the network", slide.text)

    def test_a_named_fault_has_no_selector(self):
        text = self.slide("scenarios/locking/lost-release.json#compares", show=["delay"]).text
        self.assertIn("delays the first Free from c1", text)

    def test_an_event_is_said_once(self):
        texts = self.slide("quorum.json").texts
        self.assertEqual([each for each in texts if "ok" in each or "get x:" in each], ["put x 2: ok", "get x: 2"])
        self.assertEqual(self.slide("snapshot.json").text.count("restarts"), 1)

    def test_an_idle_node_has_a_lane_only_on_request(self):
        self.assertNotIn("S3", self.slide("commit-lag.json", show=["write"]).texts)
        self.assertIn("S3", self.slide("commit-lag.json", "--nodes", "S1,S3,Client", show=["write"]).texts)

    def test_a_label_has_the_field_that_its_entry_tests(self):
        texts = self.slide("commit-lag.json").texts
        for label in ("heartbeat T1 (leader commit 2)", "commit 2", "AppendEntries T1 [2:put x 1]"):
            self.assertIn(label, texts)

    def test_a_reply_belongs_to_the_entry_of_its_result(self):
        steps = self.slides("commit-lag.json", "--build", "all")
        self.assertEqual([("put x 1: ok" in each.texts, "The client is answered" in each.text) for each in steps],
                         [(False, False)] * 3 + [(True, True)] * 2)

    def test_the_exact_spelling_wins(self):
        self.assertEqual(self.slide("quorum.json", show=["Read#7..9"]).count("arrow"), 3)
        self.assertIn("get x", self.slide("quorum.json", show=["read"]).texts)

    def test_an_entry_that_is_not_drawn_is_an_error(self):
        for setting, reason in (('hide=["AppendEntries"]', "not drawn"), ('nodes=["S1","S2"]', "not drawn"),
                                ("from=510ms", "outside the time")):
            with self.subTest(setting=setting):
                self.assertIn(reason, self.orrery("draw", CASES / "commit-lag.json", "--set", "draw." + setting, "-o",
                                                  self.directory / "d.svg", statuses=(2,)))

    def test_a_view_of_part_of_a_run_has_every_entry(self):
        self.slides("scenarios/raft/happy-election.json", "--view", "history")
        self.assertIn("returns", self.slides("scenarios/raft/leader-crash.json", "--view", "history")[0].text)

    def test_a_point_of_a_ring_can_be_renamed(self):
        output = self.orrery("draw", "tests/data/scenarios/views/ring-leave.json", "--set", 'draw.rename={"A0":"Oslo"}',
                             "-o", self.directory / "d.svg")
        self.assertNotIn("warning", output)
        self.assertIn("Oslo", Slide(self.directory / "d.svg").texts)

    def test_a_lease_has_its_renewals(self):
        slide = self.slide("watchdog.json")
        self.assertEqual((slide.count("arrow"), "extend job" in slide.texts), (10, True))

    def test_highlight_and_only_add_their_events(self):
        self.assertIn("watch key 2", self.slide("queue.json", "--view", "sequence", "--highlight", "watch").text)
        self.assertNotIn("commit", self.slide("queue.json", "--view", "sequence", "--only", "Request").text)
        self.assertEqual(self.slide("watchdog.json", "--view", "timeline", "--only", "Extend").count("arrow"), 10)

    def test_hiding_asserts_nothing_new(self):
        text = self.slide("minority.json", "--hide", "D,E").text
        self.assertRegex(text, "vote T2 from D, E.*hidden: D, E|hidden: D, E.*vote T2 from D, E")
        whole = self.slide("minority.json").labels()
        self.assertLess(self.slide("minority.json", "--hide", "ack,ok,vote,RequestVote").labels(), whole)

    def test_mermaid_has_the_key_events(self):
        self.assertIn("the partition heals", self.mermaid("minority.json"))

    def test_logs_stand_beside_the_refusals(self):
        self.assertRegex(self.slide("backtrack.json").text, "rejected.*1 1 2 2 3 3|1 1 2 2 3 3.*rejected")

    @components
    def test_each_failed_check_before_the_decision_is_drawn(self):
        self.assertIn("health check failed 2 times", self.slide("probe-gap.json").texts)

    def test_a_key_is_shown_by_its_walk(self):
        self.assertNotIn("k2", self.slide("copies.json").texts)
        self.assertIn("k2", self.slide("copies.json", show=["k2: Its walk"]).texts)

    def test_a_fact_brings_the_message_that_caused_it(self):
        self.assertEqual(self.slide("backtrack.json", show=["EntriesTruncated: Repaired"]).count("arrow"), 1)

    def test_frames_follow_their_numbers(self):
        show = ["RequestVote[term==2]: One", "candidate by C: Zero", "RequestVoteReply[term==2]: Two",
                "C is leader: Three"]
        frames = self.slides("minority.json", "--view", "storyboard", show=show)
        self.assertEqual([re.search(r"\d (Zero|One|Two|Three)", each.text)[0] for each in frames],
                         ["1 Zero", "2 One", "3 Two", "4 Three"])

    @components
    def test_two_primaries(self):
        text = self.slides("two-primaries.json")[0].text
        self.assertIn("both primary", text)
        self.assertNotRegex(text, "settled|f1")
        self.assertEqual(self.orrery("run", CASES / "two-primaries.json").count("B is primary in epoch 2"), 2)

    def test_a_note_heads_its_own_events(self):
        frames = [each for each in self.slides("survives.json", "--view", "storyboard") if "so C refuses" in each.text]
        self.assertIn("no vote T2", frames[-1].texts)
        self.assertTrue(all("candidate T2" in frame.texts and "candidate T3" not in frame.texts for frame in frames))

    def test_harm_and_faults_have_their_own_words(self):
        text = self.slide("scenarios/raft/corrupt-log.json#replaced").text
        self.assertIn("halts: a record", text)
        self.assertNotIn("disk_rot", text)
        self.assertRegex(self.slide("scenarios/raft/lost-fsync.json#lying").text, "1 fsync lies on.*n1, n2, n3 crash")

    @components
    def test_shipped_lessons(self):
        names = set()
        for target, show in lessons():
            with self.subTest(target=target):
                slides = self.slides(target)
                for entry in show:
                    self.assertIn(entry.split(": ", 1)[1], " ".join(each.text for each in slides))
                golden = GOLDEN / (target.split("/")[-1].replace(".json", "").replace("#", "-") + ".txt")
                outline = "\n".join(each.outline() for each in slides)
                if UPDATE:
                    golden.write_text(outline, encoding="utf-8")
                self.assertEqual(outline, golden.read_text(encoding="utf-8"))
                names.add(golden.name)
        self.assertEqual(names, {each.name for each in GOLDEN.iterdir()})


if __name__ == "__main__":
    sys.exit(run_and_summarise())
