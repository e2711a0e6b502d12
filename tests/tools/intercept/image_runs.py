"""A base class for tests that run nodes in small container images, as root and as an ordinary user."""

import os
import pathlib
import re
import subprocess

import needs
import test_images
from scenario_runs import ScenarioRuns

AS_NOBODY = ["setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups"]
PROGRAMS = pathlib.Path(__file__).resolve().parents[2] / "data/programs"


class ImageRuns(ScenarioRuns):
    def setUp(self) -> None:
        super().setUp()
        self.directory.chmod(0o777)
        os.environ.update(ORRERY_CACHE=str(self.directory / "cache"), ORRERY_OFFLINE="1")

    def image(self, *layers: list, name: str = "image.tar", **config: object) -> str:
        """Writes an image with busybox below these layers."""
        test_images.Image([test_images.busybox(), *layers], config).write_docker_archive(self.directory / name)
        return name

    def compiled(self, name: str) -> test_images.Entry:
        """A static program of tests/data/programs, as a file in /bin."""
        needs.program("cc")
        subprocess.run(["cc", "-static", "-pthread", "-o", self.directory / name, PROGRAMS / f"{name}.c"], check=True)
        return test_images.file(f"/bin/{name}", (self.directory / name).read_bytes(), 0o755)

    def printed(self, node: str = "n1") -> list[str]:
        """The lines that a node has printed in the last run."""
        return re.findall(rf"(?m)^\s*\S+\s+{node}\s+\| ?(.*)$", (self.directory / "s.log").read_text(errors="replace"))

    def passes_for_all_users(self, system: dict, **rest: object) -> None:
        """If the tests run as root, an ordinary user must get the same run."""
        digest = self.passes(system, **rest)["digest"]
        probe = [*AS_NOBODY, "unshare", "-Um", self.orrery, "--version"]
        if os.geteuid() != 0 or subprocess.run(probe, capture_output=True, check=False).returncode != 0:
            return
        command = [*AS_NOBODY, "env", "ORRERY_CACHE=cache-of-nobody", self.orrery, "run", "s.json", "--json"]
        ran = subprocess.run(command, cwd=self.directory, capture_output=True, text=True, check=False, timeout=300)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        self.assertIn(digest, ran.stdout)

    def expect(self, image: str, script: str, lines: list[str], faults: tuple = (), **options: object) -> None:
        """Runs a script as PID 1 of a node, and compares what it prints."""
        files = {"/script": f"{script}\nexec sleep 1000", **options.pop("files", {})}
        system = {"images": {"n1": image}, "nodes": {"n1": "sh /script"}, "files": files, **options}
        self.passes_for_all_users(system, faults=list(faults), budget="none", luck="quiet")
        self.assertEqual(self.printed(), lines)
