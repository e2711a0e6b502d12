"""Names in any script, the options rename, hide and order, and the wording of labels and run summaries.

Usage: display_names_test.py ORRERY
"""

import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import components, run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
PASSED, BAD_INPUT = 0, 2


class ScenarioTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.use("split-vote")

    def use(self, name, **changes):
        scenario = json.loads((TESTS / "data/display_names" / f"{name}.json").read_bytes())
        (self.directory / "test.json").write_text(json.dumps(scenario | changes))

    def orrery(self, *arguments, status=PASSED, **environment):
        result = subprocess.run([ORRERY, *arguments], cwd=self.directory, stdout=subprocess.PIPE, encoding="utf-8",
                                stderr=subprocess.STDOUT, env=os.environ | environment, check=False)
        self.assertEqual(result.returncode, status, result.stdout)
        return result.stdout

    def draw(self, *options):
        (self.directory / "out.dot").unlink(missing_ok=True)  # an export does not replace a diagram
        self.orrery("draw", "test.json", "-o", "out.dot", *options)
        return (self.directory / "out.dot").read_text(encoding="utf-8")

    def labels(self, message_type):
        self.orrery("run", "test.json", "--trace", "out.jsonl")
        records = map(json.loads, (self.directory / "out.jsonl").read_bytes().splitlines())
        return {record["label"] for record in records if record.get("type") == message_type}


class NamesTest(ScenarioTest):
    def test_names_in_selectors_links_and_conditions(self):
        self.use("chinese-names", groups={"南方": ["上海", "深圳"]},
                 faults=[{"pin": "北京.election_timeout#1", "to": "150ms"},
                         {"when": "北京.term >= 1 and 北京 is leader", "cut": "北京<->南方 & !深圳", "for": "100ms"}],
                 steps=[{"at": "300ms", "op": "put x 1", "client": "Zoë"}])
        self.assertRegex(self.orrery("run", "test.json"), "the link between 北京 and 上海 is cut")
        self.assertIn("Zoë", self.draw("--as", "shiviz"))

    @components
    def test_the_loader_and_the_schema_agree_on_names(self):
        pattern = json.loads(self.orrery("schema"))["definitions"]["name"]["pattern"]
        valid = ["Москва_1", "दिल्ली", "サーバー", "𠮷", "_a"]
        for name in valid + ["1号", "a b", "a\u00a0b", "a→b", "北，京", "北、京", "a-b", "a^", "a×"]:
            with self.subTest(name):
                self.use("chinese-names", system={"kind": "raft", "nodes": [name, "b", "c"]})
                self.orrery("validate", "test.json", status=PASSED if name in valid else BAD_INPUT)
                self.assertEqual(bool(re.match(pattern, name)), name in valid)

    @components
    def test_no_enum_of_the_schema_has_duplicates(self):
        def check(schema):
            values = schema.get("enum", [])
            self.assertEqual(len(values), len(set(values)))
            return schema
        json.loads(self.orrery("schema"), object_hook=check)

    def test_a_missing_font_is_reported(self):
        needs.program("fc-list")
        fonts = pathlib.Path("/usr/share/fonts/truetype/dejavu")
        needs.that(fonts.is_dir(), "fonts-dejavu-core")
        config = self.directory / "fonts.conf"
        config.write_text(f"<fontconfig><dir>{fonts}</dir><cachedir>{self.directory}</cachedir></fontconfig>")
        self.assertNotIn("font", self.orrery("draw", "test.json", "-o", "out.pdf", FONTCONFIG_FILE=str(config)))
        self.use("chinese-names")
        self.assertIn("fonts-noto-cjk", self.orrery("draw", "test.json", "-o", "out.pdf", FONTCONFIG_FILE=str(config)))


class PresentationTest(ScenarioTest):
    def test_rename_in_views_and_exports(self):
        views = [("--view", view) for view in ("space-time", "timeline", "log", "links")]
        for options in views + [("--as", export) for export in ("mermaid", "perfetto", "shiviz")]:
            with self.subTest(options):
                text = self.draw(*options, "--rename", "S1=X9,leader=chief,RequestVote=Poll")
                self.assertIn("X9", text)
                self.assertNotRegex(text, r"\b(S1|RequestVote|leader T2)\b")

    @components
    def test_views_still_find_the_nodes_that_facts_name(self):
        self.use("ring-leave")
        self.assertIn("leave 10.0.0.3:6379", self.draw("--view", "ring", "--rename", "C=10.0.0.3:6379"))
        self.use("failover")
        phases = re.findall(r"detect [\d.]+ ms", self.draw("--view", "failover"))
        self.assertTrue(phases)
        self.assertIn(phases[0], self.draw("--view", "failover", "--rename", "primary=master,NodeBeat=Ping"))

    def test_other_options_use_the_names_of_the_run(self):
        text = self.draw("--as", "mermaid", "--rename", "S1=Ann,RequestVote=Poll", "--nodes", "S1,S2",
                         "--only", "RequestV*")
        self.assertEqual(re.findall(r"participant \w+ as (.*)", text), ["Ann", "S2"])
        self.assertIn("Poll T1", text)

    def test_a_scenario_renames_in_every_view_and_the_command_line_adds_to_it(self):
        self.use("split-vote", draw={"view": "log", "rename": {"S1": "Ann, 1", "S2": "Bob"}})
        text = self.draw("--view", "timeline", "--rename", "S2=Eve")
        self.assertEqual([name in text for name in ("Ann, 1", "Bob", "Eve")], [True, False, True])

    def test_a_shiviz_host_has_no_spaces(self):
        self.assertRegex(self.draw("--as", "shiviz", "--rename", "S1=Node 1"), r'\nNode_1 \d+ \w+ \{"Node_1":')

    @slow
    def test_hide(self):
        for word, text in (("S3", "S3"), ("RequestVote*", "vote T1"), ("heartbeat", "heartbeat T"),
                           ("Committed", "commit 1")):
            for options in (("--as", "shiviz"), ("--view", "space-time", "--to", "600ms", "--messages", "200")):
                with self.subTest(word=word, options=options):
                    self.assertIn(text, self.draw(*options))
                    without_legend = self.draw(*options, "--hide", word).replace(f"hidden: {word}", "")
                    self.assertNotIn(text, without_legend)

    def test_order_moves_lanes_with_their_messages(self):
        def read(text):
            names = dict(re.findall(r"participant (\w+) as (.*)", text))
            arrows = re.findall(r"(p\d)-+>>(p\d)(.*)", text)
            return list(names.values()), [(names[sender], names[to], label) for sender, to, label in arrows]
        lanes, arrows = read(self.draw("--as", "mermaid", "--order", "S3,S1"))
        self.assertEqual(lanes, ["S3", "S1", "S2", "S4"])
        self.assertEqual(arrows, read(self.draw("--as", "mermaid"))[1])

    def test_bad_options(self):
        for option, value, message in (("--rename", "S1", "expected OLD=NEW"), ("--rename", "S1=", "expected OLD=NEW"),
                                       ("--rename", "S1=S2", 'two would be called "S2"'),
                                       ("--rename", "leeder=x", 'did you mean "leader"'),
                                       ("--hide", "Comitted", 'did you mean "Committed"'),
                                       ("--hide", "S*", "at least one node"), ("--order", "S9", "expected a node"),
                                       ("--direction", "up", "expected one of down, right")):
            with self.subTest(value):
                self.assertIn(message, self.orrery("draw", "test.json", "-o", "x.dot", option, value, status=BAD_INPUT))

    def test_an_unknown_name_in_a_scenario_is_a_warning(self):
        self.use("split-vote", draw={"hide": "S9"})
        self.assertRegex(self.orrery("draw", "test.json", "-o", "out.dot"), 'warning: .*draw.hide: .*"S9"')

    def test_a_scenario_may_list_nodes_that_only_some_seeds_have(self):
        self.use("chinese-names", system={"kind": "raft", "nodes": {"pick": [3, 5]}}, luck="seed",
                 draw={"view": "timeline", "nodes": ["n1", "n5"]})
        self.assertEqual({">n5<" in self.draw("--seed", str(seed)) for seed in range(1, 7)}, {True, False})


class WordingTest(ScenarioTest):
    @components
    def test_a_balanced_request_shows_its_command(self):
        self.use("ejected-backend")
        self.assertIn("put k10 12.0", self.labels("BalancedRequest") & self.labels("Serve"))
        self.assertEqual(self.labels("NodeBeat"), {"heartbeat"})

    def test_the_summary_names_the_candidates_of_a_split_vote(self):
        summary = self.orrery("run", "test.json")
        self.assertIn("S1, S4 are candidates in term 1", summary)
        self.assertNotRegex(summary, r"\bpin\b")

    def test_the_summary_reports_the_keys_that_moved(self):
        self.use("ring-leave")
        summary = self.orrery("run", "test.json")
        self.assertIn("leave C: 156 keys move", summary)
        self.assertNotIn("holder", summary)

    def test_a_probability_is_not_taken_for_a_duration(self):
        for fault, advice in (({"drop": "AppendEntries", "likelihood": 0.1}, '"probability": 0.1}'),
                              ({"crash": "S1", "probability": 0.1}, '"chance": 0.1}')):
            self.use("split-vote", faults=[fault])
            self.assertIn(advice, self.orrery("validate", "test.json", status=BAD_INPUT))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
