"""Whole programs that use orrery::Test: the examples, compile errors, debugging, and real sockets.

Usage: programs_test.py ORRERY SAMPLE TICKETS EXAMPLE...
"""

import os
import pathlib
import socket
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[4]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

ORRERY, SAMPLE, TICKETS, *EXAMPLES = map(os.path.abspath, sys.argv[1:])
del sys.argv[1:]

# Each mistake, and words of the one error that it must give.
MISTAKES = {
    "struct A { int a, b; ORRERY_DESCRIBE(A, a); }; void f(Node& n) { n.send({}, A{}); }": "list every member",
    "struct A { int a, b; ORRERY_DESCRIBE(A, a, a); }; void f(Node& n) { n.send({}, A{}); }": "twice",
    "struct A { std::map<int, int*> a; ORRERY_DESCRIBE(A, a); }; void f(Node& n) { n.send({}, A{}); }":
        "unsupported type",
    "struct A { std::unordered_map<int, int> a; ORRERY_DESCRIBE(A, a); }; void f(Node& n) { n.append(A{}); }":
        "unsupported type",
    "struct A { int a; }; void f(Node& n) { n.observe(A{}); }": "struct with ORRERY_DESCRIBE",
    'struct A { ORRERY_DESCRIBE(A); using Messages = Handles<A>; }; void f(Test& t) { t.node("a", A{}); }':
        "has no `void on(",
    "struct A { ORRERY_DESCRIBE(A); }; Task<> f(Node& n) { A a; co_await submit<A>(n, a, {}); }": "Result apply(",
    'void a(Node&); void f(Test& t) { t.node("a", a); }': "a node is a function",
    'struct A {}; Task<> a(Node&, A&); void f(Test& t) { t.node("a", a); }': "the state of a node",
    'void f(Test& t) { t.always("a", [](auto) { return true; }); }': "not `auto`",
    'void f(Test& t, int n) { t.always("a", [&](const Cluster&) { return ++n < 9; }); }': "capture by reference",
}


class ProgramsTest(unittest.TestCase):
    def setUp(self):
        self.directory = self.enterContext(tempfile.TemporaryDirectory())

    def output_of(self, *command, status=0, **variables):
        done = subprocess.run(command, cwd=self.directory, env=os.environ | variables, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def test_the_examples_pass_and_find_their_bugs(self):
        needs.no_sanitizer(ORRERY)
        for example in EXAMPLES:
            self.assertIn("2 passed", self.output_of(example))

    def test_the_tutorial_shows_the_real_report(self):
        tutorial = (ROOT / "tools/docs/tutorials/own-algorithm.md").read_text()
        shown = tutorial.split("```text\n")[1].split("rerun:")[0]
        self.assertIn(shown, self.output_of(TICKETS, status=1))

    def test_each_mistake_gives_one_compile_error(self):
        needs.program("g++")
        source = "#include <unordered_map>\n#include <orrery/built_in.hpp>\n#include <orrery/test.hpp>\n"
        source += "using namespace orrery;\n"
        source += "".join(f"namespace n{i} {{ {code} }}\n" for i, code in enumerate(MISTAKES))
        pathlib.Path(self.directory, "a.cpp").write_text(source)
        output = self.output_of("g++", "-std=c++20", "-fsyntax-only", f"-I{ROOT}", f"-I{ROOT}/tools/sdk/include",
                                "a.cpp", status=1, LC_ALL="C")
        errors = [line for line in output.splitlines() if " error: " in line]
        self.assertEqual(len(errors), len(MISTAKES), errors)
        for words in MISTAKES.values():
            self.assertIn(words, "".join(errors))

    def test_the_two_file_form_of_catch2_needs_no_other_header(self):
        needs.program("g++")
        headers = self.output_of("g++", "-std=c++20", "-xc++", "-M", "-MG", "-DCATCH_TEST_MACROS_HPP_INCLUDED",
                                 "-DCATCH_AMALGAMATED_HPP_INCLUDED", ROOT / "sim/property/test_frameworks.hpp")
        self.assertNotIn("catch2/", headers)

    def test_one_line_gives_all_commands(self):
        for command in ("run", "fuzz --seeds 5", "draw -o a.svg", "show --at 1s", "validate"):
            self.output_of(SAMPLE, *command.split())
        self.assertIn("unchecked.choices", self.output_of(SAMPLE, "explore", status=4))  # the client's sleep is random

    def test_a_seed_runs_in_the_same_process(self):
        needs.no_sanitizer(ORRERY)
        self.assertIn("passed (seed 7)", self.output_of(SAMPLE, ORRERY_SEED="7"))
        self.output_of(SAMPLE, status=-11, ORRERY_SEED="7", SAMPLE_CRASHES="1")
        self.assertIn("expected a number", self.output_of(SAMPLE, status=1, ORRERY_SEED="seven"))

    def test_the_environment_limits_the_time_of_fuzzing(self):
        self.assertIn("passed (10 seeds", self.output_of(SAMPLE, ORRERY_FUZZ_TIME="1h"))
        self.assertIn("ORRERY_FUZZ_TIME soon: expected", self.output_of(SAMPLE, status=1, ORRERY_FUZZ_TIME="soon"))

    def test_a_crash_shows_its_stack(self):
        needs.no_sanitizer(ORRERY)
        for arguments in ([], ["run"]):
            self.assertRegex(self.output_of(SAMPLE, *arguments, status=1, SAMPLE_CRASHES="1"),
                             r"amount_of.* at sample.cpp:\d+.*\n.*server.* at sample.cpp")

    def test_gdb_hits_breakpoints_and_prints_messages(self):
        needs.no_sanitizer(ORRERY)
        needs.program("gdb")
        for arguments in ([], ["run"]):
            output = self.output_of("gdb", "-batch", "-x", ROOT / "tools/sdk/liborrery-gdb.py", "-ex",
                                    "break amount_of", "-ex", "run", "-ex", "print add", "--args", SAMPLE, *arguments)
            self.assertIn("message = Add {amounts = ", output)

    def test_coroutines_survive_a_kill_on_real_processes(self):
        self.output_of(SAMPLE, "live", "--set", "faults=[]", "--set", "duration=3s",
                       "--fault", '{"at": "1s", "crash": "all", "for": "100ms"}')

    def test_coroutines_talk_over_real_sockets(self):
        with socket.create_server(("127.0.0.1", 0)) as a, socket.create_server(("127.0.0.1", 0)) as b:
            nodes = f"server=127.0.0.1:{a.getsockname()[1]},client=127.0.0.1:{b.getsockname()[1]}"
        for name in ("server", "client"):
            node = self.enterContext(subprocess.Popen(
                [SAMPLE, "serve", "--nodes", nodes, "--node", name], cwd=self.directory, stdout=subprocess.PIPE,
                stderr=subprocess.DEVNULL, text=True, env=os.environ | {"SAMPLE_PRINTS": "1"}))
            self.addCleanup(node.kill)
        self.assertTrue(any(line.startswith("total ") for line in node.stdout))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
