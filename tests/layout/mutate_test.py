#!/usr/bin/env python3
"""Tests tools/dev/mutate: a seed fixes the mutations, a stopped run resumes, and surviving mutants are listed.

Nothing is compiled here. Finding places needs libclang (100 MB), which only those who use the command install: without
it that is skipped.
"""

import json
import pathlib
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/dev/mutation"))
sys.path.insert(0, str(ROOT / "tests/support"))
import main  # noqa: E402
import needs  # noqa: E402
from judging import SAME_DIGESTS, SURVIVED, Verdict  # noqa: E402
from parsing import has_algorithm, places_of  # noqa: E402
from places import Place, drawn, fitting, id_of, lines_with, numbered  # noqa: E402
from records import Record, explain, explanations, report  # noqa: E402
from rewriting import Rewritten, blamed  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

SOURCE = """#define ENSURE(condition) do { if (!(condition)) throw 1; } while (false)
struct Context { void observe(int); void send(int); };
struct Server {
  int term = 0;
  bool mutant(int) const;
  void on(Context& context, int other) {
    if (other < term) return;
    if (mutant(3)) term = 7;
    context.observe(term + 1);
    ENSURE(other > 5);
    context.send(term);
    term = other;
  }
};
"""


def place(text: str, old: str, new: str, kind: str) -> Place:
    start = text.index(old)
    before, after = lines_with(text, start, start + len(old), new)
    line = text.count("\n", 0, start) + 1
    return Place("algorithms/a/a.cpp", "f", kind, start, start + len(old), new, before, after, line)


def some_places(count: int) -> list[Place]:
    text = "".join(f"a{i} < b;\n" for i in range(count))
    places: list[Place] = numbered(place(text, f"a{i} < b", f"a{i} <= b", "comparison") for i in range(count))
    return places


class Drawing(unittest.TestCase):
    def test_the_same_seed_draws_the_same_places(self) -> None:
        places = some_places(40)
        self.assertEqual(drawn(places, 7), drawn(reversed(places), 7))
        self.assertNotEqual(drawn(places, 7), drawn(places, 8))

    def test_places_that_come_leave_the_order_of_the_others(self) -> None:
        few, many = some_places(20), some_places(40)
        self.assertEqual([p.key for p in drawn(few, 1)], [p.key for p in drawn(many, 1) if p in few])

    def test_changes_that_overlap_in_part_are_not_in_one_program(self) -> None:
        text = "a(); b(); c();"
        pairs = [place(text, "a(); b();", "b(); a();", "swapped"), place(text, "b(); c();", "c(); b();", "swapped")]
        self.assertEqual(fitting(pairs, 2), pairs[:1])

    def test_alike_lines_of_a_function_have_keys_of_their_own(self) -> None:
        text = "x = 1;\nx = 1;\n"
        second = Place("a.cpp", "f", "left out", 7, 13, "", "x = 1;", "", 2)
        first = Place("a.cpp", "f", "left out", 0, 6, "", "x = 1;", "", 1)
        self.assertEqual(len({p.key for p in numbered([second, first])}), 2, text)


class Rewriting(unittest.TestCase):
    def setUp(self) -> None:
        self.text = "if (a < b) {\n  c();\n}\n"
        self.file = Rewritten(self.text, [(1, place(self.text, "a < b", "!(a < b)", "negated")),
                                          (2, place(self.text, "a < b", "a <= b", "comparison")),
                                          (3, place(self.text, "c();", "", "left out"))])

    def test_each_change_stands_behind_its_switch(self) -> None:
        compare = "(::orrery::changes::on(2) ? (a <= b) : (a < b))"
        self.assertIn(f"if ((::orrery::changes::on(1) ? !(a < b) : static_cast<bool>({compare}))) {{", self.file.text)
        self.assertIn("{ if (::orrery::changes::on(3)) {  } else { c(); } }", self.file.text)

    def test_an_error_is_blamed_on_the_innermost_change(self) -> None:
        column = self.file.text.splitlines()[1].index("a <= b") + 1
        files = {"algorithms/a/a.cpp": self.file}
        self.assertEqual(blamed(f"../algorithms/a/a.cpp:2:{column}: error: no", files), {2})
        self.assertEqual(blamed(f"/x/build/../algorithms/a/a.cpp:3:{10}: error: no", files), {3})
        self.assertEqual(blamed(f"../algorithms/a/a.cpp:2:{column}: warning: no", files), set())
        called = f"../algorithms/a/a.cpp:2:{column}:   required from here\n/usr/include/vector:9:1: error: no"
        self.assertEqual(blamed(called, files), {2})


class Judging(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.file = pathlib.Path(folder.name, "results.jsonl")
        self.places = some_places(9)
        self.judged: list[int] = []

    def judge(self, number: int) -> Verdict:
        self.judged.append(number)
        return [Verdict(SAME_DIGESTS), Verdict("test", "raft: votes"), Verdict(SURVIVED)][number % 3]

    def go_on(self, wanted: int) -> Record:
        record = Record(self.file)
        with mock.patch.object(main, "say"), ThreadPoolExecutor(1) as pool:
            main.judge_all(self.places, wanted, self.judge, record, pool)
        return record

    def test_a_stopped_run_goes_on_where_it_was(self) -> None:
        self.assertEqual(self.go_on(2).counted(), 2)
        with self.file.open("a", encoding="utf-8") as file:
            file.write('{"key": "cut sh')  # as a full disk or a signal leaves it
        self.assertEqual(self.go_on(6).counted(), 6)
        self.assertEqual(self.judged, list(range(1, len(self.judged) + 1)))

    def test_what_changes_no_digest_does_not_count(self) -> None:
        self.go_on(4)
        self.assertEqual(self.judged, [1, 2, 3, 4, 5])

    def test_survivors_are_listed_until_somebody_explains_them(self) -> None:
        record = self.go_on(3)
        told = report("raft", record, {})
        survivor = id_of(self.places[1].key)
        self.assertIn(f"algorithms/a/a.cpp:2: f: comparison ({survivor})\n  - a1 < b;\n  + a1 <= b;\n", told)
        self.assertIn("2 fail a test, 0 a swarm, 1 survive, 0 of them explained", told)
        file = self.file.with_name("equivalent.json")
        file.write_text("[]", encoding="utf-8")
        explain(record, survivor, "b is never a1", file)
        explained = report("raft", record, explanations(file))
        self.assertNotIn("a1", explained)
        self.assertIn("1 of them explained", explained)

    def test_the_explanations_can_be_read(self) -> None:
        for change, row in explanations().items():
            self.assertTrue((ROOT / row["path"]).is_file(), change)
            self.assertGreater(len(row["why"]), 10, change)


class Finding(unittest.TestCase):
    def test_places_are_what_an_algorithm_does(self) -> None:
        needs.module("clang")
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder).resolve()
            (root / "algorithms/a").mkdir(parents=True)
            (root / "build").mkdir()
            (root / "algorithms/a/a.cpp").write_text(SOURCE, encoding="utf-8")
            (root / "build/a-unity0.cpp").write_text(f"#include<{root}/build/../algorithms/a/a.cpp>", encoding="utf-8")
            unit = {"file": "a-unity0.cpp", "output": "tools/liba.a.p/a.o", "command": "g++ -std=c++23 -c a.cpp"}
            (root / "build/compile_commands.json").write_text(json.dumps([unit]), encoding="utf-8")
            found = {(p.kind, p.before, p.after) for p in places_of(root, root / "build", "algorithms/a")}
        self.assertIn(("comparison", "if (other < term) return;", "if (other <= term) return;"), found)
        self.assertIn(("negated", "if (other < term) return;", "if (!(other < term)) return;"), found)
        self.assertIn(("left out", "context.send(term);", ""), found)
        self.assertIn(("swapped", "context.send(term);\nterm = other;", "term = other; context.send(term);"), found)
        for word in ("mutant", "observe", "ENSURE"):
            self.assertFalse([each for each in found if word in each[1]], word)

    def test_judges_are_left_alone(self) -> None:
        self.assertFalse(has_algorithm("algorithms/raft/invariants/logs.cpp"))
        self.assertTrue(has_algorithm("algorithms/raft/log.hpp"))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
