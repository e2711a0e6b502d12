"""What a node sees of the host and can change on it, when Orrery runs as root and as an ordinary user.

Usage: isolation_test.py ORRERY
"""

import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
AS_NOBODY = ["setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups"]


class Isolation(unittest.TestCase):
    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        self.directory = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.directory)
        self.directory.chmod(0o777)
        self.launchers = [[ORRERY]]
        if os.geteuid() == 0 and subprocess.run([*AS_NOBODY, "unshare", "-Um", ORRERY, "--version"],
                                                capture_output=True, check=False).returncode == 0:
            self.launchers.append([*AS_NOBODY, ORRERY])

    def output_of(self, launcher: list[str], script: str, **options: str) -> list[str]:
        """Runs a shell script as a node, and returns the lines that it prints."""
        system = {"kind": "programs", "nodes": {"n1": "sh script"}, "files": {"script": script.splitlines()}, **options}
        scenario = {"orrery": 1, "name": "isolation", "duration": "10s", "check": ["programs", "!programs.runs_on"],
                    "system": system}
        (self.directory / "run.json").write_text(json.dumps(scenario))
        log = self.directory / "run.log"
        log.unlink(missing_ok=True)
        ran = subprocess.run([*launcher, "run", "run.json", "--log", log.name], cwd=self.directory,
                             capture_output=True, text=True, check=False, timeout=60)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        return re.findall(r"(?m)^\s*\S+\s+n1\s+\| ?(.*)$", log.read_text(errors="replace"))

    def expect(self, script: str, lines: list[str], **options: str) -> None:
        for launcher in self.launchers:
            with self.subTest(launcher[0]):
                self.assertEqual(self.output_of(launcher, script, **options), lines)

    def test_proc_and_sys_are_the_same_in_two_runs(self) -> None:
        script = """cd /proc
            cat stat uptime loadavg meminfo vmstat diskstats cpuinfo interrupts zoneinfo sys/fs/file-nr
            cat sys/kernel/random/uuid sys/kernel/random/boot_id 1/stat 1/status 1/environ
            cd $$; cat stat status statm maps smaps io sched schedstat mountinfo cgroup fdinfo/1 task/$$/stat
            find /sys -type f | sort | xargs cat"""
        for launcher in self.launchers:
            self.assertEqual(self.output_of(launcher, script), self.output_of(launcher, script))

    def test_the_host_and_the_simulator_are_hidden(self) -> None:
        script = """readlink /proc/1/exe; cat /proc/1/comm /proc/1/task/1/comm; ls /proc/1 | grep -x mem
            cat /sys/class/net/eth0/address; tail -n 1 /etc/hosts"""
        self.expect(script, ["/sbin/init", "init", "init", "02:00:0a:00:00:01", "::1 ip6-localhost ip6-loopback"])

    def test_the_directory_of_orrery_makes_no_difference(self) -> None:
        copy = self.directory / "a directory with a long name" / pathlib.Path(ORRERY).name
        copy.parent.mkdir()
        shutil.copy(ORRERY, copy)
        script = f'echo "$PATH"; cut -d " " -f 28 /proc/self/stat; test -x "$(command -v {copy.name})" && echo found'
        lines = self.output_of([ORRERY], script)
        self.assertEqual(lines[2:], ["found"])
        self.assertEqual(self.output_of([str(copy)], script), lines)

    def test_fstat_agrees_with_stat(self) -> None:
        needs.program("python3")
        compare = "import os, sys; print(os.fstat(0) == os.stat(sys.argv[1]))"
        script = f"touch own; for each in own /etc/passwd; do python3 -S -c '{compare}' $each < $each; done"
        self.expect(script, ["True"] * 2)
        self.expect(script, ["True"] * 2, user="77:78")

    def test_kernel_settings_are_not_writable(self) -> None:
        self.expect("find /proc/[a-z]* /sys -type f -perm -u+w -writable 2>/dev/null; echo end", ["end"])

    def test_writes_succeed_and_stay_private(self) -> None:
        name = self.directory.name + ".written"
        places = ["/tmp", "/var/tmp", "/var/lib", "/var/log", "/run", "/run/lock", str(self.directory)]
        self.expect("".join(f"touch {place}/{name}\n" for place in places) + "echo end", ["end"])
        self.assertEqual([place for place in places if pathlib.Path(place, name).exists()], [])

    def test_a_working_directory_with_a_mount_below_it_is_writable(self) -> None:
        (self.directory / "a/mounted").mkdir(parents=True)
        (self.directory / "a/old").write_text("old\n")
        mount = 'mount -t tmpfs none a/mounted && echo below > a/mounted/file && exec "$@"'
        unshare = ["unshare", "-m" if os.geteuid() == 0 else "-Urm", "sh", "-c", mount, "sh"]
        self.launchers = [unshare + launcher for launcher in self.launchers]
        self.expect(f"cd {self.directory}; touch new a/new a/mounted/new; echo new >> a/old; cat a/old a/mounted/file",
                    ["old", "new", "below"])
        self.assertEqual((self.directory / "a/old").read_text(), "old\n")

    def test_a_socket_of_the_host_is_not_reachable(self) -> None:
        path = self.directory / "socket"
        with socket.socket(socket.AF_UNIX) as listener:
            listener.bind(str(path))
            listener.listen()
            path.chmod(0o777)
            connect = f"import socket; print(socket.socket(socket.AF_UNIX).connect_ex('{path}') != 0)"
            self.expect(f'python3 -c "{connect}"', ["True"])

    def test_a_node_runs_as_the_given_user(self) -> None:
        script = "touch own /tmp/own.$$ /run/lock/own; echo $(id -u):$(id -g) > /dev/stdout"
        self.expect(script, ["65534:65534"], user="nobody")
        self.expect(script, ["1234:567"], user="1234:567")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
