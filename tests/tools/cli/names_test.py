"""The names of directories, files and variants stay text: in generated scripts and workflows, in printed commands and
in saved failures. Scripts and commands are run with dash, the strictest sh that users have.

Usage: names_test.py ORRERY
"""

import html
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = pathlib.Path(sys.argv[1]).resolve()
del sys.argv[1:]

PIECES = [*"ab1 -+#[]'\"\\$`%*?!~&;|<>(){}=:,@\t\n\r\x1b\x7f\x85\u2028é名", " [", " [seed=1]", " #", "$(touch MARK)",
          "`touch MARK`", "'; touch MARK; '", "${{ github.actor }}", "$HOME", "%s", "\\n", "##[error]", "::a::",
          ".json"]
# Every seed fails at once, so that a campaign is short.
FAILING = {"name": "No leader may be elected", "duration": "8s", "recovery": "6s",
           "system": {"kind": "raft", "nodes": 3}, "workload": [{"kind": "kv", "clients": 1, "rate": "1/s"}],
           "faults": [{"at": "1s", "crash": "leader", "for": "200ms"}],
           "check": ["!defaults", {"id": "no_leader", "never": "leader.term >= 1"}]}
# Stands in for orrery, and logs its arguments.
RECORDER = "#!/bin/sh\nprintf '%s\\0' \"$@\" >>\"$ARGUMENTS\"\n"


def random_name(chooser):
    return "".join(chooser.choices(PIECES, k=chooser.randint(1, 4)))


class NamesTest(unittest.TestCase):
    def setUp(self):
        needs.program("dash")
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enter("first")

    def tearDown(self):
        self.assertEqual(list(self.root.rglob("MARK")), [])

    def enter(self, name):
        self.here = self.root / name
        (self.here / ".git").mkdir(parents=True)

    def write(self, path, **keys):
        (self.here / path).parent.mkdir(exist_ok=True)
        (self.here / path).write_text(json.dumps(FAILING | keys))

    def call(self, *words, status=0, **variables):
        env = os.environ | {"PATH": f"{ORRERY.parent}:{os.environ['PATH']}"} | variables
        done = subprocess.run(words, cwd=self.here, env=env, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        output = done.stdout.decode()
        self.assertEqual(done.returncode, status, (words, output))
        return output

    def selected_by(self, command, status):
        """The file, variant and sweep point of each run that a printed command makes."""
        self.assertTrue(command.isprintable(), command)
        self.call("dash", "-c", f"{command} --json >results.txt", status=status)
        results = json.loads((self.here / "results.txt").read_text())["results"]
        return [(os.path.normpath(each["file"]), each["variant"], each["sweep"]) for each in results]

    def check_job(self, directory, file, variant):
        self.write(f"{directory}/{file}", variants={variant: {}, "calm": {"faults": None}})
        self.call(ORRERY, "new", "--ci", f"./{directory}")
        self.write(f"{directory}/_regressions/saved.json")
        (self.here / "bin").mkdir()
        (self.here / "bin/orrery").write_text(RECORDER)
        (self.here / "bin/orrery").chmod(0o755)
        import yaml
        [github] = (self.here / ".github/workflows").iterdir()
        steps = yaml.safe_load(github.read_text())["jobs"]["run"]["steps"]
        [gitlab] = yaml.safe_load((self.here / directory / "gitlab-ci.yml").read_text()).values()
        for script in (next(step["run"] for step in steps if step.get("name") == "Fuzz"), *gitlab["script"]):
            self.assertNotIn("${{", script)
            log = self.here / "arguments"
            log.write_bytes(b"")
            self.call("dash", "-c", script, PATH=f"{self.here}/bin:{os.environ['PATH']}", ARGUMENTS=str(log))
            words = log.read_bytes().decode().split("\0")
            for command, expected in (("fuzz", directory), ("recheck", f"{directory}/_regressions")):
                operand = words[words.index(command) + 1]
                self.assertEqual(operand.removeprefix("./"), expected)
                self.assertFalse(operand.startswith("-"), operand)

    def check_replay_and_recheck(self, directory, file, variant):
        path = f"{directory}/{file}"
        self.write(path, variants={variant: {}, f"{variant} [seed=1]": {"network.loss": 0.01}}, sweep={"seed": [1, 2]})
        for name in (variant, f"{variant} [seed=1]"):
            text = self.call(ORRERY, "run", f"./{path}#{name}", "-k", "[seed=1]", status=1)
            [command] = re.findall(r"^(orrery run .*)$", text, re.MULTILINE)
            self.assertEqual(self.selected_by(command, 1), [(path, name, "seed=1")])
        text = self.call(ORRERY, "fuzz", f"./{path}#{variant}", "--seeds", "1", "--jobs", "1",
                         "--no-shrink", f"--out={directory}.out", status=1)
        [command] = re.findall(r"^ +replay +(.*)$", text, re.MULTILINE)
        [(saved, _, _)] = self.selected_by(command, 1)
        self.assertEqual(os.path.dirname(saved), f"{directory}.out")
        original = json.loads((self.here / saved).read_text())["origin"]["original"]
        self.assertEqual((original["file"], original["variant"]), (f"./{path}", variant))
        self.check_recheck(saved)

    def check_recheck(self, saved):
        """Without its manifest, a saved failure has no copy of the original to fall back on."""
        (self.here / saved).with_suffix(".manifest").unlink(missing_ok=True)
        output = self.call(ORRERY, "recheck", f"./{saved}", "--jobs", "1", "--seeds", "1",
                           "--set", "check.no_leader.never=leader.term >= 99")
        self.assertIn("the failure is gone", output)

    def for_random_names(self, check, seeds):
        for seed in seeds:
            chooser = random.Random(seed)
            names = random_name(chooser), f"a{random_name(chooser)}.json", random_name(chooser)
            with self.subTest(seed=seed, names=names):
                self.enter(str(seed))
                check(*names)

    def test_a_job_passes_names_as_text(self):
        needs.module("yaml")
        for index, names in enumerate([("checks", "a.json", "Ann's $(touch MARK) #1\tslow"), ("-x", "a.json", "b\n\n"),
                                       ("${{ github.actor }}", "a.json", "b"), ("+x", "a.json", "-\u2028")]):
            self.enter(str(index))
            self.check_job(*names)

    def test_a_working_directory_that_a_workflow_would_expand_is_refused(self):
        self.here = self.here / "${{ github.actor }}"
        self.here.mkdir()
        self.write("checks/a.json")
        self.assertIn("at the top of the repository", self.call(ORRERY, "new", "--ci", "checks", status=2))
        self.assertEqual(list(self.root.rglob("*.yml")), [])

    def test_the_marks_of_selectors_may_be_in_names(self):
        self.check_replay_and_recheck("-c#", "a [1].json", "issue #12\t[50ms]")

    def test_a_failure_with_only_a_label_is_rechecked(self):
        self.write("c#/a.json", variants={"slow [50ms] #1": {}})
        self.call(ORRERY, "fuzz", "c#/a.json", "--seeds", "1", "--jobs", "1", "--no-shrink", "--out", "out", status=1)
        [saved] = self.here.glob("out/no_leader*.json")
        scenario = json.loads(saved.read_text())
        for key in ("file", "variant"):
            scenario["origin"]["original"].pop(key, None)
        saved.write_text(json.dumps(scenario))
        self.check_recheck(saved.relative_to(self.here))

    def test_a_name_that_no_command_can_select_is_refused(self):
        self.write("a.json", variants={"a\0b": {}})
        self.assertRegex(self.call(ORRERY, "validate", "a.json", status=2), r"a\.json:1:\d+: .*expected")

    @slow
    def test_the_page_of_why_selects_the_point_of_a_sweep(self):
        needs.program("dot")
        self.write("a.json", variants={"a #1": {}}, sweep={"network.loss": [0.01]})
        self.call(ORRERY, "why", "a.json", "--seed", "1", "--no-shrink", "-o", "why.html")
        [command] = re.findall(r"To reproduce</h2>\n<pre>(.*)</pre>", (self.here / "why.html").read_text())
        self.assertEqual(self.selected_by(html.unescape(command), 1), [("a.json", "a #1", "network.loss=0.01")])

    @slow
    def test_random_names_come_back_from_jobs(self):
        needs.module("yaml")
        self.for_random_names(self.check_job, range(60))

    @slow
    def test_random_names_come_back_from_replay_commands_and_recheck(self):
        self.for_random_names(self.check_replay_and_recheck, range(100, 120))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
