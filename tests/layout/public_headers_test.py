#!/usr/bin/env python3
"""The list of public headers is self-contained, and tools/dev/public_headers.py notices when it is not."""

import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/support"))
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402


def check(root: pathlib.Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run([sys.executable, str(ROOT / "tools/dev/public_headers.py"), str(root)], capture_output=True,
                          text=True, check=False)


def check_tree(listed: list[str], files: dict[str, str]) -> subprocess.CompletedProcess[str]:
    """Runs the check on a temporary tree that has these files and this list."""
    with tempfile.TemporaryDirectory() as directory:
        root = pathlib.Path(directory)
        for name, text in {**files, "tools/sdk/public_headers.txt": "\n".join(listed)}.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text, encoding="utf-8")
        return check(root)


class PublicHeaders(unittest.TestCase):
    def assert_rejected(self, ran: subprocess.CompletedProcess[str], message: str) -> None:
        self.assertEqual((ran.returncode, ran.stdout), (1, ""))
        self.assertIn(message, ran.stderr)

    def test_this_tree_passes(self) -> None:
        ran = check(ROOT)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        self.assertIn("algorithms/process/system.hpp", ran.stdout.splitlines())

    @slow
    def test_the_headers_compile_as_cpp20(self) -> None:
        needs.program("g++")
        interface = ROOT / "tools/sdk/include"
        headers = [*check(ROOT).stdout.splitlines(), *interface.glob("orrery/*.hpp")]
        ran = subprocess.run(["g++", "-std=c++20", "-pedantic-errors", "-fsyntax-only", f"-I{ROOT}", f"-I{interface}",
                              "-xc++", "-"], input="".join(f'#include "{header}"\n' for header in headers),
                             capture_output=True, text=True, check=False)
        self.assertEqual(ran.returncode, 0, ran.stderr)

    def test_only_listed_headers_are_printed(self) -> None:
        ran = check_tree(["# comment", "", "sim/b.hpp", "sim/a.hpp"], {
            "sim/a.hpp": '#include <string_view>\n#include "sim/b.hpp"\n// #include "sim/new.hpp"\n',
            "sim/b.hpp": "", "sim/new.hpp": ""})
        self.assertEqual((ran.returncode, ran.stdout), (0, "sim/a.hpp\nsim/b.hpp\n"))

    def test_a_missing_header_is_rejected(self) -> None:
        self.assert_rejected(check_tree(["sim/a.hpp"], {}), "sim/a.hpp: is listed in")

    def test_an_include_of_an_unlisted_header_is_rejected(self) -> None:
        for line in ('#include "sim/b.hpp"', '  #  include"sim/b.hpp"', "#include <sim/b.hpp>"):
            self.assert_rejected(check_tree(["sim/a.hpp"], {"sim/a.hpp": line, "sim/b.hpp": ""}), "sim/b.hpp")

    def test_an_include_of_another_library_is_rejected(self) -> None:
        for header in ("<fmt/format.h>", "<xxhash.h>", "<Eigen/Core>"):
            self.assert_rejected(check_tree(["sim/a.hpp"], {"sim/a.hpp": f"#include {header}"}),
                                 f"sim/a.hpp: includes {header}")

    def test_headers_in_tools_include_are_checked_but_not_printed(self) -> None:
        main, serve = "tools/sdk/include/orrery/main.hpp", "tools/sdk/include/orrery/serve.hpp"
        files = {main: '#include "sim/a.hpp"', serve: "#include <orrery/main.hpp>", "sim/a.hpp": ""}
        self.assertEqual(check_tree([main, serve, "sim/a.hpp"], files).stdout, "sim/a.hpp\n")
        self.assert_rejected(check_tree([main, serve], files), f'{main}: includes "sim/a.hpp"')


if __name__ == "__main__":
    sys.exit(run_and_summarise())
