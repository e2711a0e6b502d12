"""No command destroys a file that it did not make, or loses its work to a bad destination.

Usage: outputs_test.py ORRERY
"""

import contextlib
import json
import os
import pathlib
import re
import resource
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from typing import NamedTuple

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[4]
sys.path[:0] = [str(ROOT / "tests" / name) for name in ("layout", "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = pathlib.Path(sys.argv[1]).resolve()
BAD_INPUT = 2
INTERRUPTED = 130
PASSING = {"name": "Passing", "duration": "1s", "system": {"kind": "raft", "nodes": 3},
           "workload": [{"kind": "kv", "clients": 1, "rate": "10/s"}]}
FAILING = {**PASSING, "name": "Failing", "check": [{"id": "no_leader", "never": "count(leader) > 0"}]}
PROGRAMS = {"name": "Programs", "duration": "1s", "check": ["programs.runs_on"],
            "system": {"kind": "programs", "nodes": {"n1": "sh -c 'echo up; exec sleep 9'"}}}
# What Orrery might take for its own, by its name.
FOREIGN = ("notes.txt", "upload.2024.tmp", "CNAME", ".git/HEAD", "node-logs/mine.log", "_undecided/mine.json",
           "figures/mine.svg")
NODE = """#!/bin/sh
while read -r line; do
  id=${line#*\\"msg_id\\":}; id=${id%%[!0-9]*}; to=${line#*\\"src\\":\\"}; to=${to%%\\"*}
  case $line in *'"init"'*) body='"type":"init_ok"' ;; *) body='"type":"echo_ok","echo":"wrong"' ;; esac
  echo "{\\"src\\":\\"n0\\",\\"dest\\":\\"$to\\",\\"body\\":{$body,\\"in_reply_to\\":$id}}"
done
"""
MAELSTROM = "maelstrom test -w echo --bin ./node --node-count 1 --time-limit 1"


class Writer(NamedTuple):
    """A command line. Its last word is the destination, and its input is s.json, unless `prepare` makes another."""

    command: str
    status: int = 0
    scenario: dict = PASSING
    prepare: str = ""
    own_file: str = ""  # for a directory: a file that the command writes there
    input: str = "s.json"
    is_slow: bool = False


CAMPAIGN = "fuzz s.json --seeds 2 --jobs 1"
MERGE = {"prepare": f"{CAMPAIGN} --out shard", "input": "shard/report.json"}
LAB = {"status": 1, "scenario": PROGRAMS, "prepare": "lab new lock -o lab", "input": "lab/lab.json", "is_slow": True}
FILE_WRITERS = {
    "run_trace": Writer("run s.json --trace t.jsonl"),
    "run_history": Writer("run s.json --history h.jsonl"),
    "run_junit": Writer("run s.json --junit r.xml"),
    "run_csv": Writer("run s.json --csv r.csv"),
    "run_diagram": Writer("run s.json --diagram d.svg"),
    "run_log": Writer("run s.json --log run.log", scenario=PROGRAMS),
    "run_pcap": Writer("run s.json --pcap run.pcap", scenario=PROGRAMS),
    "fuzz_summary": Writer(f"{CAMPAIGN} --summary s.md"),
    "fuzz_csv": Writer(f"{CAMPAIGN} --csv r.csv"),
    "merge_summary": Writer("merge shard/report.json --summary s.md", **MERGE),
    "merge_csv": Writer("merge shard/report.json --csv r.csv", **MERGE),
    "shrink": Writer("shrink s.json --jobs 1 -o small.json", scenario=FAILING),
    "recheck_junit": Writer("recheck small.json --jobs 1 --junit r.xml", 1, FAILING,
                            "shrink s.json --jobs 1 -o small.json", input="small.json"),
    "why": Writer("why s.json --jobs 1 --futures 10 -o why.html", scenario=FAILING),
    "draw_dot": Writer("draw s.json -o d.dot"),
    "draw_png": Writer("draw s.json --to 200ms -o d.png"),
    "draw_pdf": Writer("draw s.json --to 200ms -o d.pdf"),
    "draw_pages": Writer("draw s.json --view space-time -o d.svg", is_slow=True),
    "draw_perfetto": Writer("draw s.json --as perfetto -o d.json"),
    "draw_mermaid": Writer("draw s.json --as mermaid --to 300ms -o d.mmd"),
    "draw_shiviz": Writer("draw s.json --as shiviz -o d.log"),
    "diff": Writer("diff s.json --other-seed 8 --diagram d.dot", 1),
    "check": Writer("check stale.jsonl --diagram d.dot", 1, input="stale.jsonl"),
    "explore": Writer("explore s.json -o found.json", 1, FAILING),
    "explore_keep": Writer("explore s.json --states 50 --keep search", 4),
    "pack": Writer("pack s.json -o run.pack", scenario=PROGRAMS, is_slow=True),
    "debug_core": Writer("debug s.json --at 500ms --core core", scenario=PROGRAMS),
    "live_trace": Writer("live s.json --seeds 1 --trace t.jsonl", is_slow=True),
    "live_history": Writer("live s.json --seeds 1 --history h.jsonl", is_slow=True),
    **{f"lab_{form}": Writer(f"lab grade lab --tests lab --stage 1 --seeds 1 --no-shrink --as {form} -o grade", **LAB)
       for form in ("json", "junit", "gradescope", "classroom")},
}
# These write only where the file is new, or need something that a checkout may lack, so only their refusals are tested.
REFUSING_WRITERS = {
    "new": Writer("new mine -o mine.json"),
    "play": Writer("play s.json -o page.html"),
    "figures": Writer("figures s.json -o page.html"),
    "draw_sheet": Writer("draw s.json --sheet student -o sheet.html"),
    "live_diagram": Writer("live s.json --diagram d.svg"),
    "serve_record": Writer("serve --nodes n1=127.0.0.1:1 --record events"),
}
DIRECTORY_WRITERS = {
    "fuzz": Writer(f"{CAMPAIGN} --out out", own_file="report.json"),
    "fuzz_journal": Writer(f"{CAMPAIGN} --out out", own_file="journal.jsonl"),
    "fuzz_failure": Writer(f"{CAMPAIGN} --no-shrink --out out", 1, FAILING, own_file="junit.xml"),
    "mutants": Writer(f"mutants {ROOT}/scenarios/raft/chaos.json --mutant raft.no_uptodate_check --strategy random "
                      "--seeds 50 --jobs 1 --out out", own_file="raft.no_uptodate_check-random.json", is_slow=True),
    "maelstrom": Writer(f"{MAELSTROM} --no-shrink --out out", 1, PROGRAMS, own_file="scenario.json"),
}


class OutputsCase(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.chdir(self.directory))

    def orrery(self, command, status, launcher=(), **options):
        options = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **options}
        done = subprocess.run([*launcher, ORRERY, *shlex.split(command)], text=True, check=False, **options)
        self.assertEqual(done.returncode, status, f"{command}\n{done.stdout}{done.stderr}")
        return done

    def into_closed_pipe(self, command, status):
        reader, writer = os.pipe()
        os.close(reader)
        with open(writer, "wb") as pipe:
            self.orrery(command, status, stdout=pipe, stderr=pipe)

    def write(self, name, text):
        path = self.directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text if isinstance(text, str) else json.dumps(text))
        return path

    def plant_foreign_files(self, *directories):
        for directory in directories:
            for name in FOREIGN:
                self.write(f"{directory}/{name}", f"my {name}")

    def files(self):
        return {str(path.relative_to(self.directory)): path.read_bytes() if path.is_file() else None
                for path in self.directory.rglob("*")}

    def assert_kept(self, before):
        after = self.files()
        self.assertEqual([name for name in before if after.get(name, "missing") != before[name]], [])
        self.assertEqual([name for name in after if name.endswith(".tmp") and name not in before], [])

    def assert_refused(self, command, reason):
        """An endless scenario would use up the CPU limit if the command began its work."""
        seconds = 10
        before, start = self.files(), sum(os.times()[2:4])
        done = self.orrery(command, BAD_INPUT,
                           preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds)))
        self.assertRegex(done.stderr, reason)
        self.assertEqual(done.stdout, "")
        self.assertLess(sum(os.times()[2:4]) - start, seconds / 2)
        self.assertEqual(self.files(), before)

    def prepare(self, writer):
        if writer.scenario is PROGRAMS:
            needs.seccomp(ORRERY)
            needs.mounts(ORRERY)
        self.write("s.json", writer.scenario)
        self.write("node", NODE).chmod(0o755)
        self.write("stale.jsonl", '{"process": 0, "op": "write", "key": "x", "value": 1, "start": 1, "end": 2}\n'
                                  '{"process": 1, "op": "read", "key": "x", "result": 2, "start": 3, "end": 4}\n')
        if writer.prepare:
            self.orrery(writer.prepare, 0)
        self.plant_foreign_files(".")

    def make_endless(self, writer):
        if writer.scenario is not PROGRAMS:
            self.write("s.json", {**PASSING, "duration": "1000h"})


class EveryWriter(OutputsCase):
    def check_refusals(self, writer):
        self.prepare(writer)
        self.make_endless(writer)
        command, name = writer.command.rsplit(" ", 1)
        self.write(f"taken/{name}", PASSING)
        self.assert_refused(f"{command} taken/{name}", f"taken/{name}: already exists and was not changed")
        (self.directory / "directory" / name).mkdir(parents=True)
        self.assert_refused(f"{command} directory/{name}", "Is a directory|already exists")
        self.assert_refused(f"{command} absent/{name}", f"absent/{name}: cannot be written: No such file")
        (self.directory / name).symlink_to(writer.input)
        self.assert_refused(writer.command, "is an input of this command|already exists and was not changed")

    def check_file(self, writer):
        self.prepare(writer)
        before = self.files()
        self.into_closed_pipe(writer.command, writer.status)
        self.assertNotEqual(self.files()[writer.command.split()[-1]], b"")
        self.orrery(writer.command, writer.status)  # it replaces its own output
        self.assert_kept(before)

    def check_directory(self, writer):
        self.prepare(writer)
        self.plant_foreign_files("out")
        before = self.files()
        self.into_closed_pipe(writer.command, writer.status)
        self.assertIn(f"out/{writer.own_file}", self.files())
        self.orrery(writer.command, writer.status)
        self.assert_kept(before)
        self.make_endless(writer)
        command = writer.command.removesuffix("out")
        self.write(f"taken/{writer.own_file}", "{}\n")
        self.assert_refused(f"{command} taken", f"taken/{writer.own_file}: already exists and was not changed")
        self.assert_refused(f"{command} notes.txt/out", "notes.txt/out: cannot be written: Not a directory")


def add_cases(check, writers):
    for name, writer in writers.items():
        def case(self, writer=writer):
            check(self, writer)
        setattr(EveryWriter, f"test_{name}_{check.__name__.removeprefix('check_')}",
                slow(case) if writer.is_slow else case)


add_cases(EveryWriter.check_refusals, FILE_WRITERS | REFUSING_WRITERS)
add_cases(EveryWriter.check_file, FILE_WRITERS)
add_cases(EveryWriter.check_directory, DIRECTORY_WRITERS)


class Files(OutputsCase):
    def setUp(self):
        super().setUp()
        self.write("s.json", PASSING)
        self.write("failing.json", FAILING)

    def test_an_input_of_the_same_kind_is_not_replaced(self):
        self.orrery("shrink failing.json --jobs 1 -o small.json", 0)
        self.assert_refused("shrink small.json -o ./small.json", "is an input of this command")

    def test_a_summary_replaces_the_placeholder_of_a_generated_script(self):
        script = (ROOT / "tools/cli/templates/ci.sh.in").read_text()
        self.write("summary.md", re.findall(r"printf '(.*)' >", script)[0])
        self.orrery(f"{CAMPAIGN} --summary summary.md", 0)

    def test_two_outputs_cannot_share_a_path(self):
        self.assert_refused("run s.json --trace x --junit ./x", "named for both a trace and a JUnit report")

    def test_the_files_that_go_with_an_output_are_checked_too(self):
        self.write("small.manifest", "mine")
        self.assert_refused("shrink failing.json -o small.json", "small.manifest: already exists")
        self.write("found.svg", "<svg/>")
        self.assert_refused("explore failing.json -o found.json", "found.svg: already exists")

    def test_a_default_name_avoids_a_file_of_the_users(self):
        for command, status, name in (("shrink failing.json --jobs 1", 0, "failing-no_leader-1"),
                                      ("explore failing.json", 1, "failing-no_leader"),
                                      ("recheck failing-no_leader-1-2.json --jobs 1 --out re", 1,
                                       "re/failing-no_leader-1-2")):
            self.write(f"{name}.json", PASSING)
            before = self.files()
            self.assertIn(f"{name}-2.json", self.orrery(command, status).stdout)
            self.assert_kept(before)

    def test_a_file_keeps_its_permissions_and_a_link_its_target(self):
        self.write("old.xml", "").chmod(0o640)
        pathlib.Path("link.xml").symlink_to("old.xml")
        pathlib.Path("dangling.csv").symlink_to("new.csv")
        self.orrery("run s.json --junit link.xml --csv dangling.csv", 0)
        self.assertEqual(os.stat("old.xml").st_mode & 0o777, 0o640)
        self.assertTrue(self.files()["old.xml"] and self.files()["new.csv"])

    def test_redirected_standard_output_is_not_replaced(self):
        with self.write("all.txt", "earlier\n").open("a") as out:
            self.orrery("run s.json --junit /dev/stdout", 0, stdout=out)
        self.assertRegex(self.files()["all.txt"].decode(), r"(?s)^earlier\n.*<testsuites>")

    def test_a_closed_pipe_loses_no_report_of_many_scenarios(self):
        self.into_closed_pipe("run s.json failing.json --junit r.xml", 1)
        self.assertEqual(self.files()["r.xml"].count(b"<testsuite "), 2)

    def test_a_file_is_synced_before_its_rename_and_its_directory_after(self):
        needs.program("strace")
        needs.no_sanitizer(ORRERY)
        needs.seccomp(ORRERY)
        calls = self.orrery("fmt s.json -q", 0, ["strace", "-e", "trace=/^(fsync|rename.*)$"]).stderr
        self.assertEqual(re.findall("^(fsync|rename)", calls, re.MULTILINE), ["fsync", "rename", "fsync"])

    def kill_while_tracing(self, launcher):
        self.write("long.json", {**PASSING, "duration": "1000h"})
        before = self.files()
        with subprocess.Popen([*launcher, ORRERY, "run", "long.json", "--trace", "t.jsonl"],
                              start_new_session=True) as run:
            def has_written():
                with contextlib.suppress(FileNotFoundError):
                    return any(each.readlink().is_relative_to(self.directory) and each.stat().st_size > 10_000
                               for each in pathlib.Path(f"/proc/{run.pid}/fd").iterdir())
            while run.poll() is None and not has_written():
                time.sleep(0.01)
            os.killpg(run.pid, signal.SIGKILL)
        return before

    def test_sigkill_leaves_nothing_after_the_next_run(self):
        before = self.kill_while_tracing([])
        self.orrery("run s.json --trace t.jsonl", 0)
        self.assertEqual(self.files().keys() - before.keys(), {"t.jsonl"})

    def test_a_named_temporary_file_is_removed_by_the_next_run(self):
        needs.mounts(ORRERY)
        needs.no_sanitizer(ORRERY)
        # An unnamed file gets its name through /proc, so this has the effect of a file system without O_TMPFILE.
        before = self.kill_while_tracing(["unshare", "-m" if os.geteuid() == 0 else "-Urm", "sh", "-c",
                                          'mount -t tmpfs none /proc/$$/fd && exec "$@"', "sh"])
        self.assertEqual(len(self.files().keys() - before.keys()), 1)
        self.orrery("run s.json --trace t.jsonl", 0)
        self.assertEqual(self.files().keys() - before.keys(), {"t.jsonl"})

    def test_a_read_only_directory_loses_no_verdict(self):
        launcher = ["setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"] if os.geteuid() == 0 else []
        self.orrery("shrink failing.json --jobs 1 -o small.json", 0)
        self.directory.chmod(0o555)
        self.addCleanup(self.directory.chmod, 0o700)
        self.assertRegex(self.orrery("recheck small.json --jobs 1", 1, launcher).stdout,
                         "(?s)still there.*warning: the run was not saved")
        explored = self.orrery("explore failing.json", 1, launcher)
        self.assertIn("no_leader", explored.stdout)
        self.assertIn("was not saved", explored.stderr)
        for command in ("shrink failing.json", "recheck small.json --out out"):
            self.assertIn("Permission denied", self.orrery(command, BAD_INPUT, launcher).stderr)

    @slow
    def test_an_interrupted_shrink_blames_no_time_limit(self):
        self.write("late.json", {**PASSING, "duration": "300s",
                                 "faults": [{"id": "crash", "at": "200s", "crash": "n1"}],
                                 "check": [{"id": "up", "never": "since(crash) > 1s"}]})
        with subprocess.Popen([ORRERY, "shrink", "late.json", "--jobs", "1"], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True) as run:
            children = pathlib.Path(f"/proc/{run.pid}/task/{run.pid}/children")
            while run.poll() is None and not children.read_text():
                time.sleep(0.01)
            run.send_signal(signal.SIGINT)
            printed = run.stdout.read()
        self.assertEqual(run.returncode, INTERRUPTED, printed)
        self.assertIn("interrupted", printed)
        self.assertNotRegex(printed, "time limit|--time")


class Directories(OutputsCase):
    def test_a_site_keeps_foreign_files_and_drops_its_old_lessons(self):
        for name in ("one", "old/two"):
            self.write(f"lessons/{name}.json", {**PASSING, "duration": "300ms"})
        self.orrery("catalogue lessons --jobs 1 -o site", 0)
        self.plant_foreign_files("site")
        shutil.rmtree("lessons/old")
        foreign = {name: text for name, text in self.files().items() if text and text.startswith(b"my ")}
        self.into_closed_pipe("catalogue lessons --jobs 1 -o site", 0)
        self.assert_kept(foreign)
        self.assertEqual([name for name in self.files() if "old" in name or "part" in name], [])
        self.write("site/three.html", "mine")
        self.write("lessons/three.json", {**PASSING, "duration": "1000h"})
        self.assert_refused("catalogue lessons -o site", "site/three.html: not created by")

    def test_a_site_whose_journal_lists_no_pages_is_rebuilt(self):
        self.write("lessons/one.json", {**PASSING, "duration": "300ms"})
        self.orrery("catalogue lessons -o site", 0)
        before = self.files()
        self.write("site/orrery-catalogue", re.sub(r'\{"pages".*\n', "", before["site/orrery-catalogue"].decode()))
        self.orrery("catalogue lessons -o site", 0)
        self.assertEqual(self.files(), before)

    def test_a_record_cannot_name_a_file_outside_its_directory(self):
        self.write("lessons/one.json", {**PASSING, "duration": "300ms"})
        self.write("site/orrery-catalogue", {"pages": ["../notes.txt", str(self.write("notes.txt", "mine"))]})
        self.orrery("catalogue lessons -o site", 0)
        self.assertEqual(self.files()["notes.txt"], b"mine")

    def test_a_campaign_does_not_replace_the_failure_that_it_reads(self):
        self.write("s.json", FAILING)
        report = json.loads(self.orrery(f"{CAMPAIGN} --no-shrink --out out --json", 1).stdout)
        self.assert_refused(f"fuzz out/{report['groups'][0]['file']} --out out", "is an input of this command")

    def test_a_campaign_keeps_an_earlier_failure_only_if_it_was_edited(self):
        self.write("s.json", FAILING)
        for _ in range(2):
            report = json.loads(self.orrery(f"{CAMPAIGN} --no-shrink --out out --json", 1).stdout)
        self.assertFalse(os.path.exists("out/.earlier"))
        name = report["groups"][0]["file"]
        with open(f"out/{name}", "a") as failure:
            failure.write("// edited\n")
        later = os.stat("out/report.json").st_mtime + 1  # the clock of a file system is coarse
        os.utime(f"out/{name}", (later, later))
        self.orrery(f"{CAMPAIGN} --no-shrink --out out", 1)
        self.assertIn("// edited", (self.directory / "out/.earlier/1" / name).read_text())

    @slow
    def test_a_maelstrom_test_keeps_an_earlier_failure_and_an_edited_scenario(self):
        self.prepare(DIRECTORY_WRITERS["maelstrom"])
        self.orrery(f"{MAELSTROM} --shrink-time 2s --out out", 1)
        with open("out/scenario.json", "a") as scenario:
            scenario.write("// edited\n")
        before = self.files()
        self.orrery(f"{MAELSTROM} --no-shrink --out out", 1)
        self.assertNotIn("out/small.json", self.files())
        for name in ("small.json", "small.manifest", "small.svg", "scenario.json"):
            kept = self.directory.glob(f"out/.earlier/*/{name}")
            self.assertEqual([path.read_bytes() for path in kept], [before[f"out/{name}"]])

    def test_a_maelstrom_directory_without_a_record_is_reused(self):
        self.prepare(DIRECTORY_WRITERS["maelstrom"])
        self.orrery(f"{MAELSTROM} --no-shrink --out out", 1)
        os.remove("out/.orrery-files")
        self.orrery(f"{MAELSTROM} --no-shrink --seed 2 --out out", 1)

    @slow
    def test_grading_removes_only_its_own_results(self):
        self.prepare(Writer("", **LAB))
        command = "lab grade lab --tests lab --stage 1 --seeds 1 --no-shrink"
        self.orrery(command, 1)
        [stage] = self.directory.glob("lab/results/*")
        notes = self.write(stage / "notes.txt", "mine")
        self.orrery(command, 1)
        self.assertEqual(notes.read_text(), "mine")
        self.assertTrue((stage / "run.log").exists() and not (stage / ".earlier").exists())

    def test_new_directories_replace_nothing(self):
        self.write("s.json", PASSING)
        self.plant_foreign_files("out")
        self.write("out/ci.sh", "mine")
        self.write("out/s.json", PASSING)
        for command in ("new --project out", "new mine --programs n1=true -o out", "lab new lock -o out",
                        "catalogue s.json -o out", "live s.json --data out"):
            self.assert_refused(command, "out: ")
        shutil.rmtree("out/_undecided")
        self.assert_refused("new --ci out", "ci.sh: already exists")


class Sources(unittest.TestCase):
    CHANGES_A_FILE = re.compile(r"\b(ofstream|O_CREAT|create_director(y|ies)|remove_all|resize_file|mkdir|unlink|fopen)"
                                r"\b|\b(fs|filesystem|std)::(remove|rename|copy|copy_file)\(")
    EXEMPT = {
        "base/output/": "the owner",
        "base/console/browser.cpp": "the directory for the pages of `orrery play`",
        "dev/": "benchmarks",
        "engine/campaign/folder_lock.cpp": "a lock file",
        "engine/explore/spilling_memory.cpp": "an unlinked temporary file",
        "intercept/containers/": "the files of nodes",
        "intercept/debug/gdb_connection.cpp": "a socket",
        "intercept/debug/run_sessions.cpp": "copies of the files of nodes, in a new directory",
        "intercept/images/": "the cache of images",
        "intercept/jobs/preparation.cpp": "the cache of prepared files",
        "intercept/linux/": "the files of nodes",
        "intercept/nodes/": "the files of nodes",
        "real/host/": "a node's data directory",
        "real/live/real_nodes.cpp": "the nodes' data directories",
        "sdk/testing/c_library": "it replaces these functions",
        "sdk/testing/file_changes.cpp": "it replaces these functions",
        "sdk/testing/interposition.cpp": "it tests that they are replaced",
        "teach/labs/kit/": "students' programs",
        "teach/pages/site_folder.cpp": "the temporary directory SITE.part",
    }

    def test_only_the_owner_of_outputs_changes_files(self):
        tools = ROOT / "tools"
        self.assertEqual([str(path) for path in tools.rglob("*.[ch]pp")
                          if not str(path.relative_to(tools)).startswith(tuple(self.EXEMPT))
                          and self.CHANGES_A_FILE.search(re.sub('"[^"\n]*"|//.*', "", path.read_text()))], [])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
