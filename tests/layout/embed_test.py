"""embed.py leaves its output alone unless the text changes, because a rewrite compiles a whole library again."""

import os
import pathlib
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "tools/dev"))
import embed  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402


class Embedding(unittest.TestCase):
    def test_the_output_is_written_only_when_it_changes(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        written = []
        for text in ("one", "one", "two"):
            (root / "file").write_text(text)
            embed.main(f"{root}/out.cpp", f"{root}/out.d", "files", str(root), f"{root}/file")
            written.append((root / "out.cpp").stat().st_mtime != 0)
            os.utime(root / "out.cpp", (0, 0))
        self.assertEqual(written, [True, False, True])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
