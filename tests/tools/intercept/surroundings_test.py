"""A run does not depend on who starts it, where, or with which PATH and limits.

Usage: surroundings_test.py ORRERY
"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import unittest.mock

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

AS_OTHER_USER = ["setpriv", "--reuid", "4321", "--regid", "4321", "--clear-groups"]
SOURCES = {
    "a.py": "import os, tempfile; print(__file__, id(object()), os.getuid(), os.stat(__file__), tempfile.mktemp())",
    "a.js": "console.log(__filename, process.getuid(), Math.random(), require('fs').statSync(__filename), process.env)",
    "a.go": 'package main\nimport "os"\nfunc main() { a, _ := os.Executable(); println(a, os.Getuid(), &a) }',
    "A.java": "class A { public static void main(String[] a) { System.out.println(new A() + \"\" + Math.random()"
              " + System.getProperties()); } }",
}


class Surroundings(ScenarioRuns):
    def lines(self, command, **options):
        self.passes({"nodes": {"n1": f"{command}; exec sleep 99"}, **options})
        return re.findall(r"(?m)^\s*\S+\s+n1\s+\| ?(.*)$", (self.directory / "s.log").read_text())

    def check_one_digest(self, program, command, build=()):
        needs.program(program)
        for name, text in SOURCES.items():
            (self.directory / name).write_text(text)
        if build:
            needs.program(build[0])
            subprocess.run(build, cwd=self.directory, check=True)
        first = self.passes({"nodes": {"n1": f"{command} && echo ran && exec sleep 99"}}, duration="2s")
        self.assertTrue(self.times("| ran"))
        (self.directory / "s.log").unlink()
        clone = shutil.copytree(self.directory, f"{self.directory} and a clone/with another name",
                                copy_function=shutil.copy)
        self.addCleanup(shutil.rmtree, os.path.dirname(clone))
        subprocess.run("chmod -R g+w,o+rX .; touch -d 2020-01-01 *", shell=True, cwd=clone, check=True)
        launcher = ["prlimit", "--nofile=4096", "--memlock=65536", "--core=0",
                    "env", f"PATH=/opt/nothing:{os.environ['PATH']}:{clone}"]
        probe = [*AS_OTHER_USER, "unshare", "-Um", "test", "-x", self.orrery, "-a", "-x", shutil.which(program)]
        if subprocess.run(probe, capture_output=True, check=False).returncode == 0:
            subprocess.run(["chown", "-R", "4321:4321", clone], check=True)
            launcher += AS_OTHER_USER
        printed = subprocess.check_output([*launcher, self.orrery, "run", "s.json", "--json"], cwd=clone)
        self.assertEqual(json.loads(printed)["results"][0]["digest"], first["digest"])

    def test_the_shell(self):
        self.check_one_digest("sh", "cd {cwd}; pwd -P; id; ulimit -Ha; ls -lAi; cat /proc/self/limits /proc/self/stat*")

    def test_python(self):
        self.check_one_digest("python3", "python3 {cwd}/a.py")

    def test_node(self):
        self.check_one_digest("node", "node {cwd}/a.js")

    def test_go(self):
        self.check_one_digest("go", "{cwd}/a", ["go", "build", "a.go"])

    def test_redis(self):
        self.check_one_digest("redis-server", "redis-server & sleep 1; redis-cli info")

    @slow
    def test_java(self):
        self.check_one_digest("java", "java -cp {cwd} A", ["javac", "A.java"])

    def test_a_chroot_makes_no_difference(self):
        first = self.passes({"nodes": {"n1": "echo a > f; sync f; cat /proc/uptime /proc/self/maps; sleep 99"}})
        script = 'mount --rbind / /mnt && exec /usr/sbin/chroot /mnt env -C "$PWD" "$0" run s.json --json'
        printed = subprocess.check_output(["unshare", "-m" if os.geteuid() == 0 else "-Urm", "sh", "-c", script,
                                           self.orrery], cwd=self.directory)
        self.assertEqual(json.loads(printed)["results"][0]["digest"], first["digest"])

    def test_own_outputs_are_no_inputs(self):
        self.write({"nodes": {"n1": "ls {cwd}; sleep 99"}})
        self.call("run", "s.json", "--verify-determinism", "--log", "s.log", "--trace", "t.jsonl", status=0)
        self.assertEqual((len(self.times("| s.json")), self.times("| s.log"), self.times("| t.jsonl")), (1, [], []))

    def test_commands_that_find_their_files_from_their_own_path(self):
        needs.file("/usr/bin/python3")
        subprocess.run(["/usr/bin/python3", "-m", "venv", "--without-pip", self.directory / "venv"], check=True)
        scripts = {"venv/bin/start": 'dirname "$0"', "shims/uname": 'PATH=${PATH#*:} exec "${0##*/}"'}
        for name, text in scripts.items():
            (self.directory / name).parent.mkdir(exist_ok=True)
            (self.directory / name).write_text(f"#!/bin/sh\n{text}\n")
            (self.directory / name).chmod(0o755)
        path = f"{self.directory}/shims:{self.directory}/venv/bin:{os.environ['PATH']}"
        with unittest.mock.patch.dict(os.environ, PATH=path):
            project, *rest = self.lines("echo {cwd}; python3 -c 'import sys; print(sys.prefix)'; start; uname")
            self.assertEqual(self.lines("grep -c ^home $(dirname $(command -v start))/../pyvenv.cfg"), ["1"])
        self.assertEqual(rest, [f"{project}/venv", f"{project}/venv/bin", "Linux"])

    def test_real_paths_and_neighbors_of_the_project_still_work(self):
        (self.directory / "a/b").mkdir(parents=True)
        (self.directory / "a/lib").write_text("one\n")
        (self.directory / "etc").write_text("two\n")
        self.directory /= "a/b"
        self.assertEqual(self.lines(f"cd {{cwd}}; echo new > f; cat ../lib ../../etc {self.directory}/f"),
                         ["one", "two", "new"])

    def test_a_stale_build_is_not_taken_for_a_current_one(self):
        needs.program("make")
        files = {"Makefile": "stale fresh: source; echo $@\n", "stale": "", "binary": "\0", "source": "", "fresh": ""}
        for age, (name, text) in enumerate(files.items()):
            (self.directory / name).write_text(text)
            os.utime(self.directory / name, (1.8e9 + age,) * 2)
        self.assertEqual(self.lines("cd {cwd}; make -s stale fresh; [ source -nt binary ] && echo binary"),
                         ["stale", "binary"])

    def test_a_private_key_stays_private(self):
        (self.directory / "key").touch(0o600)
        self.assertEqual(self.lines("stat -c '%a %U' {cwd}/key"), ["600 nobody"])

    def test_the_default_user_may_do_what_scripts_of_root_do(self):
        script = "touch f; chown daemon f; stat -c %U f; ulimit -n 65536; ulimit -n; runuser -u daemon -- id -un"
        self.assertEqual(self.lines(script), ["daemon", "65536", "daemon"])
        self.assertEqual(self.lines("ulimit -n 65536 2>/dev/null || echo refused", user="daemon"), ["refused"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
