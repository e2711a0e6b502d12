"""Assertions and history entries are read however a logger or a runtime prints them.

Usage: printed_records_test.py ORRERY
"""

import json
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

RECORD = '{"assert": "always", "name": "in stock", "holds": HOLDS}'
PROPERTY = "assert: in stock"
FORMS = {
    "no newline": RECORD,
    "a prefix with braces and a quote": f'INFO request{{id=7}} {{"id": 7}} 3" nail: {RECORD} took=1ms\n',
    "colors and CRLF": f"\x1b[32m{RECORD}\x1b[0m\r\n",
    "capital keys": RECORD.replace("assert", "Assert").replace("name", "Name").replace("holds", "Holds") + "\n",
    "NaN": RECORD.replace("{", '{"details": {"stock": NaN, "least": -Infinity}, ') + "\n",
    "indented": "INFO " + RECORD.replace("{", "{\n  ").replace(", ", ",\n  ").replace("}", "\n}"),
    "the message of a JSON logger": json.dumps({"level": "info", "msg": RECORD}) + "\n",
    "two JSON loggers": json.dumps({"log": json.dumps({"msg": "checked " + RECORD})}) + "\n",
    "the fields of a JSON logger": f'{{"level": "INFO", "fields": {RECORD}}}\n',
    "the message of logfmt": f"level=info msg={json.dumps(RECORD)}\n",
    "the fields of logfmt": 'msg="a check" assert=always details=[1, 2] holds=HOLDS name="in stock"\n',
    "after another record": RECORD.replace("HOLDS", "true") + RECORD + "\n",
    "after an object that never closes": f'config: {{\n  "port": 80,\n  {RECORD}\n',
}
UNREADABLE = [
    "{'name': 'in stock', 'assert': 'always', 'holds': True}",
    "{\n  assert: 'always',\n  name: 'in stock',\n  holds: true\n}",
    '{:assert=>"always", :name=>"in stock", :holds=>true}',
    "map[assert:always holds:true name:in stock]",
    '{"name": "in stock", "assert": "always", "hol',
    '{"assertion": "always", "name": "in stock", "holds": true}',
    'INFO {\nINFO   "assert": "always",\nINFO   "name": "in stock"',
]
OTHER_OUTPUT = [
    '{"process": "worker", "type": "info", "message": "started"}',
    '{"process": {"pid": 7}, "type": "log", "asserts": {"regular": 0}}',
    '{"process": 7, "type": "request", "op": "get"} {"workload": "web", "op": "scale"}',
    '{"name": "lease", "holds": false}',
    '{"process": "backup", "type": "ok"}',
    "enable_assert=false thresholds=10,20",
    "test -s stock || echo '" + RECORD.replace("HOLDS", "false") + "'",
    "recovered: runtime error: index out of range\nfatal error: An error occurred (404)",
    "we assert that the lock holds, always",
    "+ emit " + RECORD.replace("HOLDS", "false"),
    f'  File "audit.py", line 3, in check\n    print(json.dumps({RECORD}))',
]
# These read the record from the variable R, print it without flushing, and keep running.
RUNTIMES = {
    "python3": "-S -c 'import logging, os, time; logging.warning(os.environ[\"R\"]); time.sleep(99)'",
    "node": "-e 'console.log(JSON.stringify(JSON.parse(process.env.R), null, 2)); setTimeout(() => {}, 1e5)'",
    "ruby": "--disable-gems -rlogger -e 'Logger.new(STDOUT).info(ENV[\"R\"]); STDOUT.tty? or sleep 99'",
    "perl": "-e 'print \"$ENV{R}\\n\"; -t STDOUT or sleep 99'",
}
C_PROGRAM = """#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
int main(void) { puts("started"); puts(getenv("R")); return isatty(1) || sleep(99); }
"""
THREADS = """import json, os, threading, time
together = threading.Barrier(4)
def work():
    for _ in range(10):
        together.wait()
        json.dump(json.loads(os.environ["R"]), os.sys.stdout, indent=1)
        print()
for _ in range(4):
    threading.Thread(target=work).start()
time.sleep(99)
"""


def printing(text: str) -> dict:
    return {"nodes": {"n1": 'printf %s "$R"; sleep 99'}, "environment": {"R": text}}


class PrintedRecords(ScenarioRuns):
    def check_both(self, system: dict) -> None:
        def saying(holds: str) -> dict:
            return json.loads(json.dumps({"environment": {"R": RECORD}, **system}).replace("HOLDS", holds))

        self.violates(PROPERTY, saying("false"))
        claims = self.passes(saying("true"))["claims"]
        self.assertEqual([each["status"] for each in claims if each["name"] == PROPERTY], ["held"])

    def test_each_form_is_read(self) -> None:
        for name, text in FORMS.items():
            with self.subTest(name):
                self.check_both(printing(text))

    def test_what_only_looks_like_an_assertion_is_a_suspicion(self) -> None:
        self.promoted = ("invalid_assertion",)
        for text in UNREADABLE:
            with self.subTest(text):
                self.violates("programs.assertions", printing(text + "\n"))

    def test_other_output_is_no_record(self) -> None:
        for text in OTHER_OUTPUT:
            with self.subTest(text):
                self.passes(printing(text + "\n"))

    def test_a_record_that_the_run_cuts_off_is_a_doubt(self) -> None:
        self.assertIn("was printing an assertion", str(self.result(printing(RECORD[:30]), 4)["doubts"]))

    def test_runtimes_do_not_keep_a_record_in_their_buffer_and_see_no_terminal(self) -> None:
        for program, arguments in RUNTIMES.items():
            needs.program(program)
            with self.subTest(program):
                self.check_both({"nodes": {"n1": f"exec {program} {arguments}"}})

    def test_nor_do_the_c_libraries(self) -> None:
        for compiler in (["cc"], ["cc", "-static"], ["musl-gcc"]):
            needs.program(compiler[0])
            with self.subTest(compiler):
                subprocess.run([*compiler, "-xc", "-"], input=C_PROGRAM, text=True, cwd=self.directory, check=True)
                self.check_both({"nodes": {"n1": "exec {cwd}/a.out"}})

    def test_a_failed_assertion_in_any_other_buffer_does_not_pass(self) -> None:
        needs.program("c++")
        needs.program("perl")
        source = ("#include <iostream>\n#include <unistd.h>\nint main(int, char** words) {"
                  " std::ios::sync_with_stdio(false); std::cout << words[1] << '\\n'; sleep(99); }")
        subprocess.run(["c++", "-xc++", "-"], input=source, text=True, cwd=self.directory, check=True)
        python = "python3 -S -c 'import io, sys, time; out = %s; print(sys.argv[1], file=out); time.sleep(99)' \"$R\""
        for command in ('{cwd}/a.out "$R"', python % 'open(1, "w")', python % "io.TextIOWrapper(sys.stdout.buffer)",
                        '(echo "$R"; sleep 99) | grep . | cat', "perl -le 'print shift; sleep 99' \"$R\" | cat"):
            with self.subTest(command):
                system = {"nodes": {"n1": command}, "environment": {"R": RECORD.replace("HOLDS", "false")}}
                self.write(system)
                self.assertIn("nothing was checked", self.fuzz("1..1", status=4)[0])

    def test_threads_that_print_in_pieces_do_not_mix_their_lines(self) -> None:
        self.check_both({"nodes": {"n1": "exec python3 -S app.py"}, "files": {"app.py": THREADS}})

    def test_a_script_builds_one_line_from_several_programs(self) -> None:
        start = RECORD.removesuffix("HOLDS}")
        self.check_both({"nodes": {"n1": f"printf '{start}'; /bin/echo -n HOLDS; echo }}; sleep 99"}})

    def test_history_entries_are_read_in_the_same_forms_and_exported(self) -> None:
        self.promoted = ("unchecked_history",)
        read = ('time="1" process=c1 type=invoke op=put key="x" value=1\nprocess=c1 type=ok\n'
                'INFO {"process": "c1", "type": "invoke", "op": "get", "key": "x"}\nprocess=c1 error_type=slow\n')
        answer = '{"process": "c1", "type": "ok", "result": 99}'
        for text in (f".{answer}", json.dumps({"msg": answer}), "level=INFO process=c1 type=ok result=99\n"):
            with self.subTest(text):
                self.passes(printing(read + text.replace("99", "1")))
                self.violates("programs.history", printing(read + text))
                self.call("run", "s.json", "--history", "h.jsonl", status=1)
                self.call("check", "h.jsonl", status=1)
        self.violates("programs.history_checked", printing(f"{read}{json.loads(answer)}\n"))

    def test_a_name_stays_text_in_diagrams_and_ci_logs(self) -> None:
        name = "a\n::warning::b ##[error]c \x1b[2J"
        self.write(printing(json.dumps({"assert": "unreachable", "name": name, "details": name})))
        printed = self.call("run", "s.json", "--diagram", "d.svg", status=1) + self.fuzz("1..2", "-v", status=1)[0]
        self.assertNotRegex(printed, r"(?m)^\s*::|##\[|\x1b")
        self.assertIn("::warning::b", (self.directory / "d.svg").read_text())


if __name__ == "__main__":
    sys.exit(run_and_summarise())
