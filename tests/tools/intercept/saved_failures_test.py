"""A saved failure is red while its bug exists and green once it is fixed, also where its programs are not installed.

Usage: saved_failures_test.py ORRERY
"""

import gzip
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tarfile
import unittest.mock
import xml.etree.ElementTree

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from test_images import host_program, tar_of  # noqa: E402
from unittest_summary import nightly, run_and_summarise, slow  # noqa: E402

LATE_CRASH = 'faults=[{"at": "700ms", "crash": "n1", "lose": "nothing", "for": "100ms"}]'
RAFT_WITHOUT_FAULTS = ["raft", "!evidence.faults", "!evidence.load"]


class SavedFailures(ScenarioRuns):
    def setUp(self):
        super().setUp()
        needs.file("/usr/bin/python3")
        self.enterContext(unittest.mock.patch.dict(os.environ, ORRERY_CACHE=str(self.directory / "cache")))
        self.directory = shutil.copytree(TESTS / "data/replay", self.directory / "project")

    def report(self, *arguments, status):
        return json.JSONDecoder().raw_decode(self.call(*arguments, "--json", status=status))[0]

    def edit(self, name, old, new):
        text = (self.directory / name).read_text()
        self.assertIn(old, text)
        (self.directory / name).write_text(text.replace(old, new))

    def save(self):
        group = self.report("fuzz", "changed-module.json", "--seeds", "1..3", "--out", "out", status=1)["groups"][0]
        for suffix in (".json", ".manifest"):
            shutil.copy(self.directory / "out" / (group["id"] + suffix), self.directory / ("saved" + suffix))

    def failing_seeds(self, target, seeds, *options):
        return [each["seed"] for each in self.report("fuzz", target, "--seeds", seeds, *options, status=1)["failures"]]

    def test_a_program_that_a_run_does_not_find_is_reported_with_its_file_and_node(self):
        (self.directory / "job").mkdir()
        (self.directory / "job/lost.json").write_text(json.dumps(
            {"name": "lost", "duration": "1s", "system": {"kind": "programs", "nodes": {"n1": "no-such-program"}}}))
        self.assertIn("job/lost.json, seed 1: n1: no-such-program is not installed",
                      self.call("fuzz", "job", "--seeds", "1", status=2))

    def test_a_changed_setting_fixes_a_counterexample_of_the_model_checker(self):
        scenario = json.loads((TESTS.parent / "scenarios/locking/every-order.json").read_text())
        del scenario["variants"], scenario["teach"]
        scenario["system"]["fencing"] = False
        (self.directory / "lock.json").write_text(json.dumps(scenario))
        self.call("explore", "lock.json", "-o", "saved.json", status=1)
        self.call("recheck", "saved.json", "--seeds", "3", status=1)
        self.edit("lock.json", '"fencing": false', '"fencing": true')
        self.assertIn('"system" has changed in lock.json', self.call("recheck", "saved.json", "--seeds", "3", status=0))
        # An override is part of the original, so it does not count as a changed setting.
        self.call("explore", "lock.json", "--set", "system.fencing=false", "-o", "set.json", status=1)
        self.call("recheck", "set.json", "--seeds", "3", status=1)

    @slow
    def test_a_failure_of_a_mutant_records_the_settings_of_its_scenario(self):
        shutil.copy(TESTS.parent / "scenarios/raft/chaos.json", self.directory / "chaos.json")
        self.call("mutants", "chaos.json", "--mutant", "raft.no_uptodate_check", "--strategy", "random",
                  "--out", "found", status=0)
        saved = self.directory / "found/raft.no_uptodate_check-random.json"
        self.assertEqual(json.loads(saved.read_text())["origin"]["original"]["system"]["kind"], "raft")

    @nightly
    def test_failures_survive_a_log_line_and_a_small_shift(self):
        seeds = self.failing_seeds("log-line.json#plain", "1..200", "--max-failures", "5")
        self.edit("log-line.json", "time.sleep(0.05)", "time.sleep(0.050001)")
        self.assertEqual(self.failing_seeds("log-line.json#logged", ",".join(map(str, seeds))), seeds)

    @slow
    def test_a_replay_says_what_has_changed(self):
        self.save()
        self.assertIn("the same run", self.call("run", "saved.json", status=1))
        self.edit("once.py", "import time", "import time; print('starting')")
        replay = self.report("run", "saved.json", status=1)["results"][0]["replay"]
        self.assertEqual((replay["result"], replay["changed"]), ("same_failure", ["once.py has changed"]))
        self.edit("once.py", '"x"', '"w"')
        (self.directory / "saved.manifest").unlink()
        self.assertRegex(self.call("run", "saved.json", "--expect", "pass", status=0),
                         "once.py has changed\n.*does not show that the bug is gone")
        self.assertIn("every seed gives the same run",
                      self.call("fuzz", "saved.json", "--seeds", "2", status=4))

    @slow
    def test_recheck_is_red_until_the_bug_is_fixed(self):
        self.edit("once.py", "sleep(0)", "sleep(0.01)")
        self.save()
        self.edit("once.py", "sleep(0.01)", "sleep(0.65)")
        self.call("run", "saved.json", "--expect", "pass", status=0)
        (result,) = self.report("recheck", "saved.json", "--junit", "r.xml", status=1)["results"]
        self.assertIn("the same run", self.call("run", result["fresh_file"], status=1))
        self.assertEqual(len(xml.etree.ElementTree.parse(self.directory / "r.xml").findall(".//failure")), 1)
        self.assertNotIn("can be removed", self.call("fuzz", "changed-module.json", "--seeds", "1..3", "--known",
                                                     "out", "--set", LATE_CRASH, status=4))
        self.edit("once.py", '"x"', '"w"')
        self.assertIn("against 3 of 3 before", self.call("recheck", result["fresh_file"], status=0))

    @nightly
    def test_recheck_fuzzes_the_original_when_the_saved_faults_are_harmless(self):
        self.save()
        self.edit("once.py", 'open("lock", "x")',
                  'open("n", "a").write("."); len(open("n").read()) > 1 and open("lock", "x")')
        original = self.directory / "changed-module.json"
        scenario = json.loads(original.read_text())
        for milder in ({"faults": []}, {"duration": "100ms"}):
            original.write_text(json.dumps(scenario | milder))
            printed = self.call("recheck", "saved.json", "saved.manifest", "--seeds", "5", status=1)
            self.assertIn("with its earlier faults", printed)
        self.assertIn("expected a saved failure", self.call("recheck", original.name, status=2))
        original.unlink()
        (result,) = self.report("recheck", "saved.json", status=1)["results"]
        self.assertIn("its copy in the manifest", str(result["warnings"]))
        self.assertEqual(result["stages"][-1]["stage"], "original")
        (self.directory / "saved.manifest").write_text("{")
        self.assertIn("saved.manifest", self.call("recheck", "saved.json", status=2))
        (self.directory / "saved.manifest").unlink()
        self.assertIn("was not found", self.call("recheck", "saved.json", status=4))

    @slow
    def test_recheck_also_tries_the_faults_that_the_original_has_now(self):
        system = {"nodes": {"n1": "sh {cwd}/start; mkdir lock && sleep 99"}}
        crash = {"crash": "n1", "lose": "nothing", "for": "100ms"}
        (self.directory / "start").write_text("sleep 1")
        self.write(system, duration="20s", budget="none", faults=[crash | {"at": "2s"}])
        self.fuzz("1", "--no-shrink", status=1)
        (self.directory / "start").write_text("sleep 7")
        self.write(system, duration="20s", budget="none", faults=[crash | {"at": "8s"}])
        self.assertRegex(self.call("recheck", "out", status=1), "the original scenario, s.json: 0 of")

    def test_a_seed_that_was_chosen_says_nothing_about_the_failure_rate(self):
        self.write({"kind": "raft"}, duration="1s", mutants=["raft.vote_not_durable"], check=RAFT_WITHOUT_FAULTS)
        self.fuzz("42..42", "--no-shrink", status=1)
        self.assertIn("none of 299 seeds", self.call("recheck", "out", "--set", "mutants=[]", status=0))

    @slow
    def test_recheck_does_not_pass_what_it_could_not_check(self):
        self.save()
        self.edit("once.py", '"x"', '"w"')
        self.assertIn("time ran out", self.call("recheck", "saved.json", "--time", "1ms", "--seeds", "9999", status=4))
        self.edit("once.py", "import time", """import time; print('{"assert": "unreachable", "name": "new"}')""")
        self.assertIn("in another way", self.call("recheck", "saved.json", "--set", 'check=["programs"]', status=1))
        self.edit("saved.json", '"kind": "programs"', '"kind": "programs", "needs": {"/no/server": "server"}')
        self.assertIn("not installed", self.call("recheck", ".", status=2))

    @slow
    def test_recheck_does_not_pass_an_assertion_that_is_no_longer_reached(self):
        (self.directory / "d.sh").write_text("""echo '{"assert": "always", "name": "ok", "holds": false}'""")
        self.write({"nodes": {"n1": "sleep 99"}, "drivers": {"d": "sh {cwd}/d.sh"}})
        self.fuzz("1", "--no-shrink", status=1)
        self.edit("d.sh", "echo", "sleep 99; echo")
        self.assertIn("no seed of the original scenario evaluated", self.call("recheck", "out", status=4))

    def test_a_pack_has_files_that_are_only_renamed(self):
        self.write({"nodes": {"n1": "cd {cwd}; mv once.py rare/new && grep lock rare/new && sleep 99"}})
        self.call("pack", "s.json", status=0)
        self.call("run", "s.pack", status=0)

    def test_recheck_of_a_cpp_system(self):
        self.write({"kind": "raft"}, duration="1s", check=RAFT_WITHOUT_FAULTS)
        self.fuzz("1..3", "--mutant", "raft.vote_not_durable", status=1)
        self.call("recheck", "out", status=1)
        self.call("recheck", "out", "--set", "mutants=null", "--seeds", "3", status=0)

    @slow
    def test_a_pack_replays_without_the_project_and_the_programs(self):
        (self.directory / ".env").write_text("KEY=1\n")
        (self.directory / "unread.txt").write_text("private\n")
        self.edit("once.py", "import time", "import time; open(__file__[:-7] + '.env')")
        self.save()
        report = self.report("pack", "saved.json", "-o", "../a.pack", "--include", ".env", status=0)
        self.assertEqual(list(report["secrets"]), [str(self.directory / ".env")])
        with tarfile.open(self.directory / "../a.pack") as archive:
            self.assertEqual(archive.getmember(f"host{self.directory}/unread.txt").size, 0)
        self.edit("once.py", '"x"', '"w"')
        self.assertIn("no longer shows", self.call("pack", "saved.json", status=2))
        shutil.rmtree(self.directory)
        self.directory = self.directory.parent
        without_programs = ["unshare", "-m" if os.geteuid() == 0 else "-Urm", "sh", "-c",
                            'mount -t tmpfs none /usr/bin && exec "$0" run a.pack', self.orrery]
        replayed = subprocess.run(without_programs, cwd=self.directory, text=True, stdout=subprocess.PIPE, check=False)
        self.assertEqual(replayed.returncode, 1)
        self.assertIn("the same run", replayed.stdout)
        whole = (self.directory / "a.pack").read_bytes()
        changed = gzip.compress(gzip.decompress(whole).replace(b"KEY=1", b"KEY=2"), 1)
        for damaged in (b"", b"{}", whole[:len(whole) // 2], changed):
            (self.directory / "b.pack").write_bytes(damaged)
            self.assertIn("b.pack: ", self.call("run", "b.pack", status=2))

    def test_a_pack_has_images_and_volumes(self):
        layer = tar_of(host_program("busybox", "/bin/busybox"))
        (self.directory / "root").mkdir()
        subprocess.run(["tar", "-x"], input=layer, cwd=self.directory / "root", check=True)
        self.write({"nodes": {"n1": "/bin/busybox wc /app/server.py /once"}, "image": "./root",
                    "volumes": {"/app": "./rare", "/once": "{cwd}/once.py"}})
        self.call("pack", "s.json", "-o", "../a.pack", status=0)
        shutil.rmtree(self.directory)
        self.directory = self.directory.parent
        self.assertRegex(self.call("run", "a.pack", status=1), "(?s)status 0.*the same run")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
