#!/usr/bin/env python3
"""Builds the manual as a website with mkdocs, adding search, the generated reference and a gallery of diagrams."""

import argparse
import html
import json
import pathlib
import posixpath
import re
import shutil
import subprocess
import sys
import tempfile

from docs_check import INDEX, MANUAL, Page
from reference import PACKAGED_PAGES, write_packaged_pages

ROOT = pathlib.Path(__file__).resolve().parents[2]
IMAGES = (".svg", ".png", ".webp")
# Heading, scenario and view.
GALLERY = [
    ("A Raft election", "raft/leader-crash.json", "space-time"),
    ("Roles over time", "raft/split-vote.json", "timeline"),
    ("Replicated logs", "raft/figure-8.json#by-count", "log"),
    ("A hash ring", "hashing/ring-join-leave.json", "ring"),
    ("A lock with fencing tokens", "locking/gc-pause.json#fenced", "lock"),
    ("A failover", "cluster/primary-crash.json", "failover"),
]


def copy_page(page: Page, pages: pathlib.Path, source_url: str) -> None:
    """Copies a page with its images. Other links that leave the manual are pointed at `source_url`."""
    text, directory = page.text, posixpath.dirname(page.path)
    for offset, target in sorted(page.links(), reverse=True):
        path = posixpath.normpath(posixpath.join(directory, target))
        if path.startswith(MANUAL):
            continue
        url = f"{source_url}/{path}"
        if path.endswith(IMAGES):
            (pages / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(ROOT / path, pages / path)
            url = posixpath.relpath(MANUAL + path, directory)
        text = text[:offset] + url + text[offset + len(target):]
    copy = pages / page.path.removeprefix(MANUAL)
    copy.parent.mkdir(parents=True, exist_ok=True)
    # Python-Markdown accepts only a language after a fence, and takes a page's title from its first line.
    text = re.sub(r"(?m)^(```\w+) .*", r"\1", text)
    copy.write_text(re.sub(r"\A<!--.*-->\n", "", text), encoding="utf-8")


def write_gallery(orrery: str, pages: pathlib.Path) -> None:
    parts = ["# Gallery", "[Draw diagrams](how-to/draw-diagrams.md) explains how to draw these."]
    for heading, scenario, view in GALLERY:
        target, image = f"scenarios/{scenario}", f"{view}.svg"
        subprocess.run([orrery, "-q", "draw", target, "--view", view, "-o", pages / image], cwd=ROOT, check=True)
        source = html.escape((ROOT / target.partition("#")[0]).read_text(encoding="utf-8"))
        parts += [f"## {heading}", f"    orrery draw '{target}' --view {view} -o {image}", f"![{heading}]({image})",
                  f"<details><summary>The scenario</summary><pre><code>{source}</code></pre></details>"]
    (pages / "gallery.md").write_text("\n\n".join(parts) + "\n", encoding="utf-8")


def navigation() -> list[object]:
    """Follows the manual's index: each row of its tables is a section."""
    index = (ROOT / INDEX).read_text(encoding="utf-8")
    sections: dict[str, list[str]] = {}
    for topic, links in re.findall(r"(?m)^\| (.+?) \| (.+) \|$", index):
        sections[topic[0].upper() + topic[1:]] = re.findall(r"\]\((\w[^)#]+\.md)\)", links)
    sections["Generated reference"] = [f"reference/{name}" for name in PACKAGED_PAGES]
    return ["README.md", "how-to/install.md", "gallery.md",
            *({topic: paths} for topic, paths in sections.items() if paths)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=pathlib.Path, help="the program")
    parser.add_argument("out", type=pathlib.Path, help="a new or empty directory")
    parser.add_argument("--source", default=ROOT.as_uri(), help="the URL of the source tree (default: this checkout)")
    options = parser.parse_args()
    if not shutil.which("mkdocs"):
        parser.error("mkdocs is missing: apt-get install mkdocs mkdocs-material")
    if any(options.out.glob("*")):  # mkdocs would delete its contents
        parser.error(f"{options.out} is not empty")
    orrery = str(options.orrery.resolve())
    with tempfile.TemporaryDirectory() as temporary:
        pages = pathlib.Path(temporary, "docs")
        for path in (ROOT / MANUAL).rglob("*.md"):
            copy_page(Page(ROOT, path.relative_to(ROOT).as_posix()), pages, options.source)
        write_packaged_pages(orrery, pages / "reference")
        write_gallery(orrery, pages)
        config = pathlib.Path(temporary, "mkdocs.yml")
        config.write_text(json.dumps({
            "site_name": "Orrery", "site_dir": str(options.out.resolve()), "use_directory_urls": False,
            "theme": {"name": "material", "font": False},  # the fonts would come from a CDN
            "nav": navigation()}), encoding="utf-8")
        return subprocess.run(["mkdocs", "build", "--strict", "-f", config], check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
