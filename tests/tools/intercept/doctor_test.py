"""`orrery doctor` names what a machine lacks, and its verdict agrees with what a run then does.

Usage: doctor_test.py ORRERY
"""

import json
import pathlib
import shutil
import subprocess
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from image_loads import ImageLoads  # noqa: E402
from test_images import Image, busybox  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402


class Doctor(ImageLoads):
    def problems(self, can_run_binaries: bool, can_run_images: bool, wrapper: tuple = ()) -> dict[str, str]:
        """The text of each check that has failed."""
        report = json.loads(self.finish(self.start("--json", wrapper=wrapper), 0 if can_run_images else 1))
        self.assertEqual((report["can_run_binaries"], report["can_run_images"]), (can_run_binaries, can_run_images))
        Image([busybox()]).write_docker_archive(self.directory / "a.tar")
        for options, can_run in (({}, can_run_binaries), ({"image": "a.tar"}, can_run_images)):
            scenario = {"orrery": 1, "name": "test", "duration": "1s", "check": ["programs"],
                        "system": {"kind": "programs", "nodes": {"n1": "/bin/sleep 9"}, **options}}
            ran = subprocess.run([*wrapper, self.orrery, "run", "-"], input=json.dumps(scenario), cwd=self.directory,
                                 env=self.environment, capture_output=True, text=True, check=False, timeout=300)
            self.assertEqual(ran.returncode, 0 if can_run else 2, ran.stdout + ran.stderr)
        return {check["name"]: json.dumps(check) for check in report["checks"] if check["status"] == "problem"}

    def test_a_suitable_machine(self) -> None:
        self.assertEqual(self.problems(True, True), {})
        self.assertIn("install the package skopeo", self.finish(self.start(), 0))

    def test_without_seccomp(self) -> None:
        wrapper = (sys.executable, "-B", TESTS / "support/without_seccomp.py")
        self.assertIn("seccomp=unconfined", self.problems(False, False, wrapper)["seccomp"])

    def test_without_mount_namespaces(self) -> None:
        needs.program("unshare")
        script = 'echo 0 >/proc/sys/user/max_mnt_namespaces && exec "$@"'  # a limit of the new user namespace alone
        wrapper = (shutil.which("unshare"), "--map-root-user", "/bin/sh", "-c", script, "sh")
        self.assertIn("user.max_mnt_namespaces=", self.problems(True, False, wrapper)["namespaces"])

    def test_without_a_cache(self) -> None:
        self.cache.parent.touch()
        self.assertIn("set ORRERY_CACHE", self.problems(True, False)["cache"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
