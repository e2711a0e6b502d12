"""A base class for tests that put images in a private cache with `orrery doctor --image`.

PATH has only the programs that a test provides, so no real container engine or registry is ever contacted.
"""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

import needs


def contents(image: dict) -> dict[str, str]:
    """The regular files of a loaded image, by their paths in it."""
    paths = (pathlib.Path(parent, name) for parent, _, names in os.walk(image["root"]) for name in names)
    return {f"/{path.relative_to(image['root'])}": path.read_text() for path in paths if not path.is_symlink()}


class ImageLoads(unittest.TestCase):
    def setUp(self) -> None:
        self.orrery = str(pathlib.Path(sys.argv[1]).resolve())
        needs.seccomp(self.orrery)
        needs.mounts(self.orrery)
        self.directory = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.directory)
        self.cache = self.directory / "cache/images"
        (self.directory / "bin").mkdir()
        self.environment = {**os.environ, "PATH": str(self.directory / "bin"), "ORRERY_OFFLINE": "",
                            "ORRERY_CACHE": str(self.cache.parent)}

    def provide(self, program: str, script: str) -> None:
        """Puts a script on PATH that also appends its command line to the file `calls`."""
        path = self.directory / "bin" / program
        path.write_text(f'#!/bin/sh\nPATH=/usr/bin:/bin\necho {program} "$@" >>calls\n{script}\n')
        path.chmod(0o755)

    def calls(self, text: str) -> int:
        path = self.directory / "calls"
        return path.read_text().count(text) if path.exists() else 0

    def start(self, *arguments: str, wrapper: tuple = (), **variables: str) -> subprocess.Popen:
        return subprocess.Popen([*wrapper, self.orrery, "doctor", *arguments], cwd=self.directory, text=True,
                                env=self.environment | variables, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def finish(self, process: subprocess.Popen, status: int) -> str:
        """Returns the standard output, and leaves the standard error in `self.errors`."""
        output, self.errors = process.communicate(timeout=300)
        self.assertEqual(process.returncode, status, output + self.errors)
        return output

    def load(self, source: str, **variables: str) -> dict:
        return json.loads(self.finish(self.start("--json", "--image", source, **variables), 0))["images"][0]

    def refuses(self, source: str, message: str, **options: object) -> None:
        """The message names the source, and the cache has gained nothing."""
        before = set(self.cache.glob("*/*"))
        self.finish(self.start("--image", source, **options), 2)
        self.assertIn(f"{source}: ", self.errors)
        self.assertIn(message, self.errors)
        self.assertEqual(set(self.cache.glob("*/*")), before)
