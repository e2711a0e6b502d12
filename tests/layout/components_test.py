#!/usr/bin/env python3
"""Components are built on first use: components_test.py ORRERY ORRERY-CORE [ORRERY-COMPONENT...]

The oracle is the whole program. The checkout here has the real build script, but its Ninja file only copies a program.
"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

from unittest_summary import run_and_summarise

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/support"))
import needs  # noqa: E402

WHOLE = pathlib.Path(sys.argv[1]).resolve()
PARTIAL = {path.rpartition("-")[2]: pathlib.Path(path).resolve() for path in sys.argv[2:]}
del sys.argv[1:]
LOCK = json.dumps({"name": "A lock", "duration": "100ms", "system": {"kind": "lease-lock"}})
ENV = json.dumps({"name": "env", "duration": "1s", "system": {"kind": "programs", "nodes": {"n1": "env; sleep 5"}}})
MISSING = re.compile(r"built without: (\w+);")


def run(program, *arguments, **options):
    return subprocess.run([program, *arguments], capture_output=True, text=True, timeout=300, **options)


def digests(report):
    return re.findall(r'"digest": "(\w+)"', report)


class OutsideACheckout(unittest.TestCase):
    def test_the_core_has_the_help_of_the_whole_program(self):
        self.assertEqual(run(PARTIAL["core"], "--help").stdout, run(WHOLE, "--help").stdout)

    def test_the_core_knows_the_names_of_all_systems(self):
        needs.seccomp(WHOLE)
        core, whole = (run(each, "run", "-", input='{"system": {}}').stderr for each in (PARTIAL["core"], WHOLE))
        self.assertIn("lease-lock", whole)
        self.assertEqual(core, whole)

    def test_every_command_and_system_is_in_the_core_or_in_the_component_that_it_asks_for(self):
        needs.no_sanitizer(WHOLE)
        commands = re.findall(r"^  ([a-z]+)  ", run(WHOLE, "--help").stdout, re.MULTILINE)
        systems = [term["name"] for term in json.loads(run(WHOLE, "list", "systems", "--json").stdout)["terms"]]
        self.assertIn("serve", commands)
        for arguments in [*(["-q", name, "--help"] for name in commands),
                          *(["list", "options", "--system", name] for name in systems)]:
            done = run(PARTIAL["core"], *arguments)
            if missing := MISSING.search(done.stderr):
                self.assertEqual(done.returncode, 2)
                done = run({**PARTIAL, "bench": WHOLE}[missing[1]], *arguments)
            self.assertEqual((done.returncode, done.stdout), (0, run(WHOLE, *arguments).stdout), arguments)

    def test_the_core_runs_fuzzes_and_minimizes_raft(self):
        with tempfile.TemporaryDirectory() as directory:
            bug = "scenarios/raft/chaos.json --mutant raft.no_uptodate_check"
            for status, line in [(0, "run leader-crash --trace t.jsonl"), (0, "describe raft"), (0, "new mine"),
                                 (0, "validate leader-crash"), (0, "list mutants --system raft"),
                                 (1, f"fuzz {bug} --seeds 1..3"),
                                 (0, f"shrink {bug} --seed 3 --jobs 1 -o small.json")]:
                done = run(PARTIAL["core"], *line.split(), cwd=directory)
                self.assertEqual(done.returncode, status, done.stderr)
                self.assertNotRegex(done.stderr, MISSING)

    def test_a_partial_description_says_so(self):
        notes = ["not built yet" in run(each, "describe", "linearizable").stderr for each in (PARTIAL["core"], WHOLE)]
        self.assertEqual(notes, [True, False])

    def test_an_option_asks_for_its_component_before_it_has_any_effect(self):
        for component, line in [("histories", "run leader-crash --trace t.jsonl --history h.jsonl"),
                                ("diagrams", "run leader-crash --trace t.jsonl --diagram a.svg"),
                                ("diagrams", "fuzz leader-crash --out out"),
                                ("lessons", "validate leader-crash --sheets"),
                                ("explore", "fuzz leader-crash --explore 10 --out out"),
                                ("programs", "new mine --programs n1=true"),
                                ("locking", "validate leader-crash scenarios/locking"),
                                ("locking", "mutants locking"), ("locking", "new mine --system redlock")]:
            with tempfile.TemporaryDirectory() as directory:
                done = run(PARTIAL["core"], *line.split(), cwd=directory)
                self.assertEqual((MISSING.findall(done.stderr), done.stdout, os.listdir(directory)),
                                 ([component], "", []), line)

    def test_diagrams_need_only_their_own_component_except_for_sheets(self):
        needs.no_sanitizer(WHOLE)
        with tempfile.TemporaryDirectory() as directory:
            done = run(PARTIAL["diagrams"], *"draw leader-crash --sheet student -o s.html".split(), cwd=directory)
            self.assertEqual((MISSING.findall(done.stderr), os.listdir(directory)), (["lessons"], []))
            done = run(PARTIAL["diagrams"], *"run leader-crash --diagram a.svg".split(), cwd=directory)
            self.assertEqual((done.returncode, os.listdir(directory)), (0, ["a.svg"]))

    def test_the_store_is_needed_before_a_run_whose_nodes_start_it(self):
        needs.no_sanitizer(WHOLE)
        needs.seccomp(WHOLE)
        done = run(PARTIAL["programs"], "validate", "scenarios/programs/orrery-power.json")
        self.assertEqual(MISSING.findall(done.stderr), ["store"])


class InACheckout(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for directory in ("build/tools", "tools/dev", "tools/web"):
            (self.root / directory).mkdir(parents=True)
        for script in ("build.py", "build_progress.py"):
            shutil.copy(ROOT / "tools/dev" / script, self.root / "tools/dev")
        self.orrery = self.root / "build/tools/orrery"
        shutil.copy(PARTIAL["core"], self.orrery)
        self.components = self.root / "build/components.ini"
        self.components.write_text("[properties]\norrery_components = []\n")
        self.build_with(f"echo built | tee -a builds && sleep 0.3 && cp '{WHOLE}' new && mv new $out")

    def build_with(self, command):
        (self.root / "build/build.ninja").write_text(
            f"rule link\n  command = {command}\nbuild tools/orrery: link components.ini\n")

    def test_a_scenario_on_standard_input_survives_the_build(self):
        done = run(self.orrery, "run", "-", "--json", input=LOCK)
        self.assertIn("building on first use: locking", done.stderr)
        self.assertIn("['locking']", self.components.read_text())
        self.assertTrue(json.loads(done.stdout) and digests(done.stdout))
        self.assertEqual(digests(done.stdout), digests(run(WHOLE, "run", "-", "--json", input=LOCK).stdout))
        self.assertNotIn("building", run(self.orrery, "run", "-", input=LOCK).stderr)

    def test_a_scenario_in_a_pipe_survives_the_build(self):
        done = run("bash", "-c", '"$0" run <(echo "$1")', self.orrery, LOCK)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("passed\n  scenario   A lock  /dev/fd/63,", done.stdout)

    def test_the_first_run_of_a_binary_is_the_same_as_later_ones(self):
        needs.seccomp(WHOLE)
        first, second = (digests(run(self.orrery, "run", "-", "--json", input=ENV).stdout) for _ in range(2))
        self.assertTrue(first)
        self.assertEqual(first, second)

    def test_commands_that_start_together_share_one_build(self):
        line = ["hash", "--nodes", "a,b", "key"]
        started = [subprocess.Popen([self.orrery, *line], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
                   for _ in range(4)]
        self.assertEqual([each.communicate()[0] for each in started], [run(WHOLE, *line).stdout] * 4)
        self.assertEqual((self.root / "build/builds").read_text(), "built\n")

    def test_a_failed_build_shows_why_and_changes_nothing(self):
        self.build_with("echo the compiler broke; false")
        done = run(self.orrery, "hash", "--list")
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertIn("the compiler broke", done.stderr)
        self.assertIn("= []", self.components.read_text())

    def test_killing_a_command_stops_its_build(self):
        os.mkfifo(self.root / "build/progress")
        self.build_with("exec >progress; sleep 60 && echo finished")
        with subprocess.Popen([self.orrery, "hash", "--list"], stderr=subprocess.PIPE) as command:
            with open(self.root / "build/progress") as progress:
                command.terminate()
                self.assertEqual(progress.read(), "")
            command.communicate()  # until the script has closed stderr too
        self.assertIn("= []", self.components.read_text())

    def test_a_build_without_an_effect_is_not_repeated(self):
        self.build_with("true")
        self.assertIn("could not build: hashing", run(self.orrery, "hash", "--list").stderr)

    def test_a_test_builds_nothing(self):
        done = run(self.orrery, "hash", "--list", env={**os.environ, "ORRERY_TESTED": str(self.root / "build")})
        self.assertIn("a test may not build", done.stderr)
        self.assertFalse((self.root / "build/builds").exists())

    def test_a_node_builds_nothing(self):
        needs.seccomp(WHOLE)
        run(WHOLE, "run", "-", "--log", self.root / "log", input=ENV)
        of_node = dict(re.findall(r"\b([A-Z_]+)=(.*)", (self.root / "log").read_text()))
        self.assertEqual(MISSING.findall(run(self.orrery, "hash", "--list", env=of_node).stderr), ["hashing"])

    def test_play_builds_the_web_page(self):
        script = self.root / "tools/web/build"
        script.write_text(f"#!/bin/sh\ncd '{self.root}'; mkdir build-web; echo '<!--run-->' >build-web/orrery.html\n")
        script.chmod(0o755)
        self.assertEqual(run(self.orrery, "play", "-", "-o", self.root / "page.html", input=LOCK).returncode, 0)
        self.assertIn("A lock", (self.root / "page.html").read_text())


if __name__ == "__main__":
    sys.exit(run_and_summarise())
