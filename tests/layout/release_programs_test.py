#!/usr/bin/env python3
"""The templates, tutorials and examples of the release still compile, and include only public headers.

Never change the archive to make this test pass. It has the C++ files of algorithms/echo/ (which `orrery new --project`
copies), tools/cli/templates/project/one_file/test.cpp, tools/sdk/examples/, tests/outside/examples/ and
tests/outside/raft_host.cpp, as `git archive 6dbf2c02` writes them.
"""

import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/support"))
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ARCHIVE = ROOT / "tests/data/programs-6dbf2c02.tar.gz"
INCLUDE = re.compile(r'^#include [<"](.+)[>"]$', re.MULTILINE)
# What protoc would generate for the mailbox example.
LETTER = """#include <string>
struct Letter {
  unsigned number() const;
  bool is_receipt() const;
  void set_number(unsigned), set_text(std::string), set_is_receipt(bool), clear_text(), ParseFromString(std::string);
  std::string SerializeAsString() const, ShortDebugString() const;
};
"""


class ReleasePrograms(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run(["tar", "-xzf", ARCHIVE], cwd=self.directory, check=True)

    def test_they_include_only_public_headers(self) -> None:
        public, _ = (ROOT / "tools/sdk/public_headers.txt").read_text(encoding="utf-8").split("# Internal")
        included = {header for path in self.directory.rglob("*pp")
                    for header in INCLUDE.findall(path.read_text(encoding="utf-8"))
                    if header.startswith(("algorithms/", "sim/", "orrery/")) and not (self.directory / header).exists()}
        self.assertIn("orrery/test.hpp", included)
        self.assertEqual(included - set(public.replace("tools/sdk/include/", "").splitlines()), set())

    @slow
    def test_they_compile(self) -> None:
        """They form one unit, so that the headers are parsed once. Each program gets a namespace of its own."""
        needs.program("g++")
        (self.directory / "letter.pb.h").write_text(LETTER, encoding="utf-8")
        unit = ""
        for number, path in enumerate(sorted(self.directory.rglob("*.cpp"))):
            text = path.read_text(encoding="utf-8")
            unit += "".join(f'#include "{header}"\n' for header in INCLUDE.findall(text))
            body = f'#line 1 "{path.relative_to(self.directory)}"\n{INCLUDE.sub("", text)}'
            unit += body if path.parent.name == "echo" else f"namespace program{number} {{\n{body}}}\n"
        directories = (self.directory, self.directory / "tools/sdk/examples/mailbox", ROOT, ROOT / "tools/sdk/include")
        ran = subprocess.run(["g++", "-std=c++20", "-fsyntax-only", "-w", *(f"-I{each}" for each in directories),
                              "-xc++", "-"], input=unit, cwd=self.directory, capture_output=True, text=True,
                             check=False)
        self.assertEqual(ran.returncode, 0, ran.stderr)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
