#!/usr/bin/env python3
"""tools/dev/run_tests.py must never count a failure or a skip as a pass. See also doctest_runner_test.py."""

import contextlib
import io
import os
import pathlib
import select
import sys
import tempfile
import unittest
from unittest import mock

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/dev"))
import run_tests  # noqa: E402
from testing import costs, expected_skips, pins, process, scripts, shards  # noqa: E402
from testing.results import Cost, Result, Skip  # noqa: E402
from unittest_summary import nightly, run_and_summarise, slow, suite_of  # noqa: E402


def counts(output, status=0, timed_out=False):
    result = scripts.result_of("a.py", process.Exit(status, output, 0.0, timed_out))
    return result.passed, result.failed, len(result.skips)


def meson_test(name, suite="unit", prints="1 passed, 0 failed"):
    return {"name": name, "suite": [f"orrery:{suite}"], "timeout": 120, "workdir": "/",
            "cmd": ["sh", "-c", f"printf '{prints}\\n'", f"/elsewhere/tests/{name}/a_test.py"]}


def shell(script, limit_seconds):
    return process.Command(["sh", "-c", script], "/", {}, limit_seconds)


class Counting(unittest.TestCase):
    def test_scripts_print_their_counts_in_one_line(self):
        self.assertEqual(counts("7 passed, 0 failed\n"), (7, 0, 0))
        self.assertEqual(counts("7 passed, 2 failed\n", 1), (7, 2, 0))
        self.assertEqual(counts("skipped: a: needs b\n0 passed, 0 failed, 1 skipped\n"), (0, 0, 1))

    def test_a_skip_must_be_both_named_and_counted(self):
        self.assertEqual(counts("1 passed, 0 failed, 1 skipped\n"), (1, 1, 0))
        self.assertEqual(counts("skipped: a: needs b\n1 passed, 0 failed\n"), (1, 1, 1))

    def test_a_bad_end_is_a_failure_even_after_a_summary(self):
        self.assertEqual(counts("", -11), (0, 1, 0))
        for status in (-6, 23):
            self.assertEqual(counts("4 passed, 0 failed\n", status), (4, 1, 0))
        self.assertEqual(counts("4 passed, 0 failed\n", timed_out=True), (4, 1, 0))

    def test_a_script_that_checks_nothing_or_prints_no_summary_is_a_failure(self):
        for output in ("0 passed, 0 failed\n", "hello"):
            self.assertEqual(counts(output), (0, 1, 0))

    def test_a_program_that_is_not_there_is_a_failure(self):
        self.assertEqual(scripts.run(process.Command(["/no/such/program"], "/", {}, 1), "gone").failed, 1)

    def test_unittest_skips_are_counted_as_skips(self):
        class Sample(unittest.TestCase):
            def test_passes(self):
                pass

            def test_skips_one_subtest(self):
                with self.subTest(row=1):
                    self.skipTest("a row")

            def test_fails_two_subtests(self):
                for row in (1, 2):
                    with self.subTest(row=row):
                        self.fail()

        suite = unittest.defaultTestLoader.loadTestsFromTestCase(Sample)
        suite.addTest(suite_of({"plain": lambda: self.skipTest("etcd")}))
        with contextlib.redirect_stdout(io.StringIO()) as output, contextlib.redirect_stderr(io.StringIO()):
            status = run_and_summarise(suite)
        self.assertEqual(counts(output.getvalue(), status), (1, 1, 2))
        self.assertIn("skipped: plain: needs etcd\n", output.getvalue())

    def test_each_unittest_case_runs_in_its_tier_or_is_counted_as_left_out(self):
        @slow
        class Sample(unittest.TestCase):
            def test_a(self):
                pass

            @nightly
            def test_b(self):
                pass

        for tiers, names in (("quick", "c"), ("slow", "ad"), ("nightly", "b"), ("quick,slow", "acd")):
            suite = unittest.defaultTestLoader.loadTestsFromTestCase(Sample)
            suite.addTest(suite_of({"c": lambda: None, "d": slow(lambda: None)}))
            with contextlib.redirect_stdout(io.StringIO()) as output, contextlib.redirect_stderr(io.StringIO()), \
                    mock.patch.dict(os.environ, ORRERY_TIERS=tiers):
                status = run_and_summarise(suite)
            result = scripts.result_of("a.py", process.Exit(status, output.getvalue(), 0.0))
            self.assertEqual("".join(cost.test[-1] for cost in result.costs), names)
            self.assertEqual((result.passed, result.failed, result.cases_left_out), (len(names), 0, 4 - len(names)))


class TimeLimits(unittest.TestCase):
    def test_a_hang_is_a_failure(self):
        result = scripts.run(shell("echo 1 passed, 0 failed; sleep 600", 0.2), "hang")
        self.assertEqual(result.failed, 1)
        self.assertIn("ran out of time", result.failures[0])

    def test_no_process_of_the_group_survives(self):
        with tempfile.TemporaryDirectory() as directory:
            os.mkfifo(f"{directory}/fifo")
            reader = os.open(f"{directory}/fifo", os.O_RDONLY | os.O_NONBLOCK)
            self.addCleanup(os.close, reader)
            self.assertEqual(process.run(shell(f"exec 3>'{directory}/fifo'; sleep 600 &", 0)).status, 0)
            self.assertEqual(select.select([reader], [], [], 100)[0], [reader])  # end of file: the writer is gone

    def test_load_and_progress_extend_the_limit(self):
        with mock.patch.object(process, "slowdown", return_value=1e6):
            self.assertFalse(process.run(shell("sleep 0.3", 0.01)).timed_out)
        self.assertFalse(process.run(shell("sleep 0.3", 0.01), progress=iter(range(10**6)).__next__).timed_out)


class Planning(unittest.TestCase):
    def plan(self, *arguments):
        tests = [meson_test("layout", "tree"), meson_test("sim"), meson_test("digests", "golden")]
        with mock.patch.object(shards, "tests_of", lambda build: tests if build in "ab" else []):
            chosen, errors = shards.plan(*arguments)
        return [f"{build} {test['name']}" for build, test in chosen], errors

    def test_a_directory_that_was_not_built_or_has_no_tests_is_a_failure(self):
        self.assertEqual(self.plan([], ["gone"])[1], ["gone: was not built"])
        self.assertEqual(self.plan(["empty"], [])[1], ["empty: has no tests"])

    def test_the_tree_is_checked_once(self):
        self.assertEqual(self.plan(["a"], ["b"])[0], ["a layout", "a sim", "a digests"])
        self.assertEqual(self.plan([], ["b"])[0], ["b layout"])

    def test_only_golden_tests_run_where_only_the_program_was_built(self):
        self.assertEqual(self.plan([], [], ["a", "empty"]), (["a digests"], ["empty: has no tests"]))

    def test_the_slowest_shards_start_first(self):
        with tempfile.TemporaryDirectory() as build:
            costs.save(build, ["quick"], {"quick.py: x": [Cost("a", "quick", 0.1, 0.1)]})
            costs.save(build, ["quick"], {"slow.cpp: x": [Cost("a", "quick", 500, 500)]})
            costs.save(build, ["nightly"], {"quick.py: x": [Cost("b", "nightly", 900, 900)], "slow.cpp: x": []})
            listed = [shards.Shard(build, "x", source, Result) for source in ("quick.py", "new.cpp", "slow.cpp")]
            self.assertEqual([each.source for each in costs.slowest_first(listed, ["quick"])],
                             ["slow.cpp", "new.cpp", "quick.py"])


class CommandLine(unittest.TestCase):
    def run_main(self, *arguments, missing="the program etcd", ci="", more=()):
        """Returns the exit status and the lines printed for one test that passes and one that skips."""
        tests = [meson_test("sim"), *more,
                 meson_test("serve", prints=f"skipped: x: needs {missing}\\n0 passed, 0 failed, 1 skipped")]
        with tempfile.TemporaryDirectory() as build, mock.patch.object(shards, "tests_of", return_value=tests), \
                mock.patch.dict(os.environ, CI=ci), contextlib.redirect_stdout(io.StringIO()) as output:
            status = run_tests.main([build, *arguments])
        return status, output.getvalue().replace(build, "build").splitlines()

    def test_skips_are_listed_before_the_last_line(self):
        status, lines = self.run_main("--times")
        self.assertEqual((status, lines[-2:]), (0, [
            "skipped: build: tests/serve/a_test.py: x: needs the program etcd", "1 passed, 0 failed, 1 skipped"]))

    def test_ci_accepts_only_listed_skips(self):
        listed = "a build without sanitizers"
        for missing, expected in [("the program etcd", (1, "1 passed, 1 failed, 0 skipped")),
                                  (f"{listed}; the program etcd", (1, "1 passed, 1 failed, 0 skipped")),
                                  (listed, (0, "1 passed, 0 failed, 1 skipped"))]:
            status, lines = self.run_main(missing=missing, ci="true")
            self.assertEqual((status, lines[-1]), expected)

    def test_only_selects_by_name_or_path_prefix(self):
        self.assertEqual(self.run_main("--only=sim")[1][-1], "1 passed, 0 failed, 0 skipped")
        self.assertEqual(self.run_main("--only=tests/serve/")[1][-1], "0 passed, 0 failed, 1 skipped")
        self.assertEqual(self.run_main("--only=tests/serve/", "--only=sim")[1][-1], "1 passed, 0 failed, 1 skipped")
        self.assertEqual(self.run_main("--only=typo")[0], 1)

    def test_what_a_tier_leaves_out_is_counted_and_is_not_a_pass(self):
        more = [meson_test("long", "nightly"), meson_test("mixed", prints="left out: 2\\n0 passed, 0 failed")]
        status, lines = self.run_main("--tier=quick", more=more)
        self.assertEqual((status, lines[-1]), (0, "1 passed, 0 failed, 1 skipped"))
        self.assertIn("left out: 2 cases and 1 whole test; to run them: tools/test --tier components,slow,nightly",
                      lines)
        status, lines = self.run_main("--tier=quick", "--only=mixed", more=more)
        self.assertEqual((status, lines[1]),
                         (1, "left out: 2 cases; to run them: tools/test --tier components,slow,nightly --only=mixed"))
        self.assertEqual(self.run_main("--tier=nightly", "--only=long", more=more)[0], 0)
        self.assertEqual(self.run_main("--tier=slow", "--only=short", more=[meson_test("short", "quick")])[0], 1)

    def test_the_quick_tier_names_the_components_that_it_leaves_out(self):
        more = [meson_test("labs", "components")]
        self.assertIn("components left out: bench, clusters, explore, failover, histories, hosted, labs, lessons, "
                      "membership, programs, store; to test them: tools/test --tier components",
                      self.run_main("--tier=quick", more=more)[1])
        self.assertEqual(self.run_main("--tier=components", "--only=labs", more=more)[0], 0)

    def test_the_suite_components_is_the_tier_of_unmarked_cases_only(self):
        for tiers, marks in [("quick", ""), ("components", "quick components"), ("quick,slow", "slow")]:
            self.assertEqual(shards.marks_to_run(tiers.split(","), meson_test("labs", "components")), marks.split())

    def test_skips_with_one_reason_take_one_line(self):
        more = [meson_test("other", prints="skipped: y: needs the program etcd\\n0 passed, 0 failed, 1 skipped")]
        self.assertEqual([line for line in self.run_main(more=more)[1] if "needs" in line],
                         ["skipped: build: tests/other/a_test.py: y and 1 more: needs the program etcd"])

    def test_the_shards_have_every_test_once(self):
        self.assertCountEqual([self.run_main(f"--shard={number}/2")[1][-1] for number in (1, 2)],
                              ["1 passed, 0 failed, 0 skipped", "0 passed, 0 failed, 1 skipped"])

    def test_new_pins_are_shown_and_written_only_on_request(self):
        more = [meson_test("search", prints="new pin: a = 7\\n1 passed, 0 failed")]
        with tempfile.TemporaryDirectory() as directory, mock.patch.object(pins, "FILE", pathlib.Path(directory, "p")):
            pins.update({"a": 1, "b": 2})
            self.assertIn("new pin: a = 7", self.run_main(more=more)[1])
            self.assertEqual(pins.load(), {"a": 1, "b": 2})
            self.run_main("--update-pins", more=more)
            self.assertEqual(pins.load(), {"a": 7, "b": 2})
            pins.FILE.write_text("a = 1\nb 2\n")
            with contextlib.redirect_stderr(io.StringIO()) as error:
                self.assertEqual(self.run_main("--update-pins", more=more), (2, []))
            self.assertIn("p:2: expected NAME = SEED", error.getvalue())


class SkipList(unittest.TestCase):
    def test_an_entry_needs_a_reason(self):
        with tempfile.NamedTemporaryFile("w") as file:
            print("* | etcd |", file=file, flush=True)
            self.assertRaisesRegex(ValueError, ":1: expected", expected_skips.load, pathlib.Path(file.name))

    def test_entries_below_a_list_of_releases_apply_only_there(self):
        with tempfile.NamedTemporaryFile("w") as file:
            print("a | x | always\n[debian:13 ubuntu:24.04]\nb | y | later", file=file, flush=True)
            for release, tests in (("debian:12", ["a"]), ("debian:13", ["a", "b"])):
                self.assertEqual([each.test for each in expected_skips.load(pathlib.Path(file.name), release)], tests)

    def test_an_entry_applies_only_to_its_tests(self):
        entries = [expected_skips.Entry("a.cpp: *", "etcd", "a reason")]
        self.assertTrue(expected_skips.is_expected(Skip("a.cpp: x", "etcd"), entries))
        self.assertFalse(expected_skips.is_expected(Skip("b.cpp: x", "etcd"), entries))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
