"""Builds the manual's site, and checks its links and its search index.

Usage: manual_site_test.py ORRERY
"""

import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support"), str(ROOT / "tools/dev")]
import docs_check  # noqa: E402
import needs  # noqa: E402
import reference  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = sys.argv[1]


class ManualSite(unittest.TestCase):
    def setUp(self) -> None:
        self.out = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def build(self) -> subprocess.CompletedProcess[str]:
        needs.program("mkdocs")
        needs.that(b"material" in subprocess.check_output(["mkdocs", "build", "--help"]), "mkdocs-material")
        return subprocess.run([sys.executable, ROOT / "tools/dev/manual_site.py", ORRERY, self.out],
                              capture_output=True, text=True, check=False)

    @slow
    def test_links_resolve_and_generated_pages_are_searchable(self) -> None:
        built = self.build()
        self.assertEqual(built.returncode, 0, built.stderr)
        broken = []
        for page in self.out.rglob("*.html"):
            for name, anchor in re.findall(r'(?:href|src)="(?!\w+:|/)([^"#]*)#?([^"]*)"', page.read_text("utf-8")):
                target = page.parent / name if name else page
                if not target.exists() or anchor and f'id="{anchor}"' not in target.read_text("utf-8"):
                    broken.append(f"{page.name}: {name}#{anchor}")
        self.assertEqual(broken, [])
        index = (self.out / "search/search_index.json").read_text("utf-8")
        for name in (*reference.PACKAGED_PAGES, "gallery.md"):
            self.assertTrue(name.replace(".md", ".html#") in index, name)

    def test_existing_files_are_not_deleted(self) -> None:
        (self.out / "mine").touch()
        self.assertEqual(self.build().returncode, 2)
        self.assertTrue((self.out / "mine").exists())

    def test_generated_pages_have_no_retired_words(self) -> None:
        reference.write_packaged_pages(ORRERY, self.out)
        for name in reference.PACKAGED_PAGES:
            self.assertEqual(list(docs_check.check_words(docs_check.Page(self.out, name))), [])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
