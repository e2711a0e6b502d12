"""Tests what only a node can show about files: metadata is the same in every run, and all writes obey power failures.

Usage: files_test.py ORRERY
"""

import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())

METADATA = """
touch a /tmp/b /run/c /dev/shm/d
stat -c '%n %d %i %h %b %x %y %z %w' a /tmp/b /run/c /dev/shm/d / /tmp /proc /proc/self /dev/null
stat -f -c '%n %T %i %b %f %d' . / /proc /dev/shm /usr
readlink /proc/self/fd/1 /proc/self/ns/net
ls -fi . /dev
echo tmp: $(ls -A /tmp)
"""

CHANGES = """
import ctypes, os, sys
if os.path.exists("source"):
    print(*(open(name).read().replace("\\0", ".") for name in "abcdef"))
    sys.exit()
files = {name: os.open(name, os.O_RDWR | os.O_CREAT) for name in ["source", *"abcdef"]}
for name, file in files.items():
    os.pwrite(file, name[0].encode() * 2, 0)
os.sync()
reader, writer = os.pipe()
os.write(writer, b"ppp")
libc = ctypes.CDLL(None)
os.sendfile(files["a"], files["source"], 0, 9)
os.copy_file_range(files["source"], files["b"], 9, 0, 1)
os.splice(reader, files["c"], 9)
libc.fallocate(files["d"], 16, ctypes.c_long(1), ctypes.c_long(2))  # FALLOC_FL_ZERO_RANGE
libc.renameat2(-100, b"e", -100, b"f", 2)  # RENAME_EXCHANGE
if sys.argv[1:]:
    os.sync()
"""


class Files(unittest.TestCase):
    def setUp(self) -> None:
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)

    def output_of(self, command: str, script: str, **more: Any) -> list[str]:
        system = {"kind": "programs", "nodes": {"n1": f"{command}; exec sleep 99"},
                  "files": {"script": script.splitlines()}}
        with tempfile.TemporaryDirectory() as directory:
            scenario, log = pathlib.Path(directory, "files.json"), pathlib.Path(directory, "run.log")
            scenario.write_text(json.dumps({"orrery": 1, "name": "files", "duration": "3s", "luck": "quiet",
                                            "system": system, "check": ["!evidence.checks"], **more}),
                                encoding="utf-8")
            ran = subprocess.run([ORRERY, "run", str(scenario), "--log", str(log)], cwd=TESTS,
                                 capture_output=True, text=True, check=False)
            self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
            return re.findall(r"(?m)^\s*\S+\s+n1\s+\| ?(.*)$", log.read_text(encoding="utf-8"))

    def test_metadata_is_the_same_in_every_run(self) -> None:
        first = self.output_of("sh script", METADATA)
        self.assertEqual(first, self.output_of("sh script", METADATA))
        self.assertEqual(first[-1], "tmp: b")

    def test_numbers_and_times_survive_a_power_failure(self) -> None:
        script = "[ -e a ] || touch a /tmp/b; sync; stat -c '%d %i %y' a /tmp/b"
        lines = self.output_of("sh script", script, faults=[{"at": "1s", "crash": "n1", "for": "1s"}])
        self.assertEqual(lines[:2], lines[2:])

    def test_changes_are_durable_only_after_a_sync(self) -> None:
        faults = [{"at": "1s", "crash": "n1", "for": "1s"}]
        self.assertEqual(self.output_of("python3 -S script", CHANGES, faults=faults), ["aa bb cc dd ee ff"])
        self.assertEqual(self.output_of("python3 -S script sync", CHANGES, faults=faults), ["ss bss ppp d.. ff ee"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
