"""Where a container allows no namespaces, nodes still run, and still cannot change the host.

Usage: without_namespaces_test.py ORRERY
"""

import os
import pathlib
import re
import socket
import subprocess
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from restricted import WITHOUT_LANDLOCK, without_namespaces  # noqa: E402
from scenario_runs import ScenarioRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

CONTAINER = [*WITHOUT_LANDLOCK, *without_namespaces("mnt", "pid", "ipc", "net")]
PYTHON = "/usr/bin/python3"
ATTEMPT = """import ctypes, errno, fcntl, os, signal, socket, stat, sys
libc = ctypes.CDLL(None, use_errno=True)
def c(result):
    if result < 0: raise OSError(ctypes.get_errno(), '')
    return result
def attempt(code):
    try: exec(code, globals())
    except OSError as error: return errno.errorcode[error.errno]
    return 'ok'
"""
# `h` is a directory of the host with `file`, `empty/` and `link`.
CHANGES = [
    "os.unlink(h + '/file')", "os.rmdir(h + '/empty/')", "os.mkdir(h + '/new')", "os.mkfifo(h + '/new')",
    "os.symlink('x', h + '/new')", "os.link(h + '/file', 'own')", "open('own', 'w'); os.link('own', h + '/new')",
    "os.rename(h + '/file', h + '/new')", "os.rename('own', h + '/file')", "os.rename(h + '/file', 'own')",
    "open(h + '/file', 'a')", "open(h + '/new', 'w')", "open(h + '/new', 'x')", "os.truncate(h + '/file', 0)",
    "os.open(h + '/file', os.O_RDONLY | os.O_TRUNC)", "os.open(h, os.O_TMPFILE | os.O_RDWR)",
    "os.chmod(h + '/file', 0o600)", "os.utime(h + '/file')", "os.utime(h + '/link', follow_symlinks=False)",
    "os.setxattr(h + '/file', 'user.a', b'1')", "os.removexattr(h + '/file', 'user.a')",
    "fd = os.open(h + '/file', os.O_RDONLY); os.fchmod(fd, 0o600)", "os.utime(fd)", "os.setxattr(fd, 'user.a', b'1')",
    "fcntl.ioctl(fd, 0x40086602, bytes(8))",  # FS_IOC_SETFLAGS
    "open(f'/proc/self/fd/{fd}', 'w')", "os.unlink('file', dir_fd=os.open(h, os.O_RDONLY))",
    "os.symlink(h, 'there'); os.unlink('there/file')", "open('there/empty/../file', 'w')",
    "os.symlink(h + '/new', 'dangling'); open('dangling', 'w')", "socket.socket(socket.AF_UNIX).bind(h + '/new')",
    "os.chdir(h); os.unlink('file')", "open('/proc/self/cwd/new', 'w')",
]


def state_of(directory):
    return {path: (status.st_mode, status.st_size, status.st_ctime_ns)
            for path in [directory, *directory.rglob("*")] for status in [path.lstat()]}


class WithoutNamespaces(ScenarioRuns):
    def setUp(self):
        super().setUp()
        needs.program("unshare")
        needs.file(PYTHON)
        self.host = self.directory / "host"
        (self.host / "empty").mkdir(parents=True)
        (self.host / "file").write_text("data")
        (self.host / "link").symlink_to("file")

    def output_of(self, command, wrapper=CONTAINER, **files):
        self.write({"nodes": {"n1": command + "; exec sleep 99"}, "files": files}, duration="2s")
        ran = subprocess.run([*wrapper, self.orrery, "run", "s.json", "--log", "s.log"], cwd=self.directory,
                             capture_output=True, text=True, check=False, timeout=300)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        return re.findall(r"(?m)^\s*\S+\s+n1\s+\| ?(.*)$", (self.directory / "s.log").read_text())

    def expect(self, results):
        """Executes each line of Python in one node, and compares its errno."""
        script = f"{ATTEMPT}h = '{self.host}'\nfor code in {list(results)!r}: print(attempt(code))"
        self.assertEqual(dict(zip(results, self.output_of(f"{PYTHON} -S a.py", **{"a.py": script}))), results)

    def test_a_file_of_the_project_is_not_deleted(self):
        for kinds in (["mnt"], ["pid"], ["ipc"]):
            self.output_of("rm -f {cwd}/host/file", without_namespaces(*kinds))
            self.assertTrue((self.host / "file").exists(), kinds)

    def test_no_system_call_changes_a_file_of_the_host(self):
        before = state_of(self.host)
        self.expect(dict.fromkeys(CHANGES, "EROFS") | {"os.mkdir(h)": "EEXIST", "os.unlink(h + '/no')": "ENOENT",
                                                       "assert open(h + '/file').read() == 'data'": "ok"})
        self.assertEqual(state_of(self.host), before)

    def test_the_same_calls_work_in_the_directory_of_the_node(self):
        prepare = "import tempfile; h = tempfile.mkdtemp(dir=os.environ['HOME']); os.chdir(tempfile.mkdtemp(dir=h)); " \
                  "os.mkdir(h + '/empty'); open(h + '/file', 'w'); os.symlink('file', h + '/link'); " \
                  "fd = os.open(h + '/file', os.O_RDONLY); os.symlink(h, 'there'); open('own', 'w'); "
        independent = [each for each in CHANGES if not re.search("xattr|ioctl|link.*'(own|there)'\\)", each)]
        self.expect({prepare + each: "ok" for each in independent})

    def test_temporary_files_are_private(self):
        name = self.directory.name + ".node"
        places = [f"{place}/{name}" for place in ("/tmp", "/var/tmp", "/dev/shm")]
        script = "".join(f"mkdir -p {each}/a; echo 1 >{each}/a/b; mv {each}/a/b {each}/c; cat {each}/c; "
                         for each in places)
        script += f"cd /tmp; cat {name}/c; echo 2 >$(mktemp); echo 3 >/dev/null; echo 4 >/dev/stderr"
        self.assertEqual(self.output_of(script), ["1", "1", "1", "1", "4"])
        self.expect({f"s = socket.socket(socket.AF_UNIX); s.bind('/tmp/{name}'); s.listen()": "ok",
                     f"socket.socket(socket.AF_UNIX).connect('/tmp/{name}')": "ok"})
        self.assertEqual([each for each in places if os.path.exists(each)], [])

    def test_signals_reach_only_the_processes_of_the_node(self):
        other = self.enterContext(subprocess.Popen(["cat"], stdin=subprocess.PIPE, start_new_session=True))
        self.expect({f"os.kill({other.pid}, 9)": "ESRCH", f"os.killpg({other.pid}, 9)": "ESRCH",
                     f"signal.pidfd_send_signal(os.pidfd_open({other.pid}), 9)": "ESRCH",
                     "signal.signal(10, signal.SIG_IGN); signal.raise_signal(10); os.kill(os.getpid(), 10)": "ok",
                     "signal.pidfd_send_signal(os.pidfd_open(os.getpid()), 10)": "ok",
                     "child = os.fork() or signal.pause(); os.setpgid(child, child); os.killpg(child, 9)": "ok"})
        self.assertIsNone(other.poll())

    def test_sockets_of_the_host_are_not_reachable(self):
        addresses = [str(self.host / "socket"), f"\0{self.directory}"]
        for address in addresses:
            listener = self.enterContext(socket.socket(socket.AF_UNIX))
            listener.bind(address)
            listener.listen()
        own = addresses[1] + ".own"
        self.expect({f"socket.socket(socket.AF_UNIX).connect({each!r})": "ECONNREFUSED" for each in addresses}
                    | {f"s = socket.socket(socket.AF_UNIX); s.bind({own!r}); s.listen()": "ok",
                       f"socket.socket(socket.AF_UNIX).connect({own!r})": "ok"})

    def test_shared_memory_is_neither_removed_nor_left_behind(self):
        needs.program("ipcmk")
        script = 'ipcmk -M 1 >/dev/null && "$@" && test $(wc -l </proc/sysvipc/shm) = 2'  # a heading and ID 0
        wrapper = ["unshare", "-Uri", "sh", "-c", script, "sh", *CONTAINER]
        command = "ipcrm -m 0 2>/dev/null || echo kept; ipcmk -M 1 >/dev/null && echo made"
        self.assertEqual(self.output_of(command, wrapper), ["kept", "made"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
