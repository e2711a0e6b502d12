"""What a submission sees of the grader's machine, and whose tests it is graded with.

Usage: sandbox_test.py ORRERY
"""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[3] / name) for name in ("layout", "support")]
import needs  # noqa: E402
from kernel_features import syscall  # noqa: E402
from restricted import SYS_LANDLOCK_CREATE_RULESET, WITHOUT_LANDLOCK, without_namespaces  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

ORRERY = pathlib.Path(sys.argv.pop(1)).resolve()
MARK = "made-up-secret"
HOME = pathlib.Path("/home", "owner")
WITHOUT_MOUNTS = without_namespaces("mnt")
INSIDE_ANN = ["env", "-C", "ann"]


class Sandbox(unittest.TestCase):
    def setUp(self):
        needs.seccomp(ORRERY)
        needs.mounts(ORRERY)
        needs.program("unshare")
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, flags in (("lab", ["--for", "lecturers"]), ("ann", [])):
            subprocess.run([ORRERY, "lab", "new", "lock", *flags, "-o", self.root / name], check=True,
                           capture_output=True)
        for name in ("token", ".cargo/credentials.toml", ".local/share/token", "etc/token"):
            self.save(f"home/owner/{name}", MARK, 0o600)
        self.save("home/owner/notes", MARK)
        for name in (".cargo/bin/cargo", ".local/bin/go", ".local/lib/a", ".tools/lib/greeting"):
            self.save(f"home/owner/{name}", "#!/bin/sh\necho installed", 0o755)
        self.save("home/owner/.tools/bin/ruby", '#!/bin/sh\nexec "${0%/*}/../lib/greeting"', 0o755)

    def save(self, name, text, mode=0o644):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)
        (self.root / name).chmod(mode)

    def grade(self, *arguments, status, wrapper=()):
        """The made-up home directories are mounted at /home, because /tmp is hidden anyway."""
        path = "".join(f"{HOME}/{each}/bin:" for each in (".tools", ".cargo", ".local")) + "/usr/bin:/bin"
        mount = ["unshare", "-Urm", "sh", "-c", 'mount --bind home /home && exec "$@"', "sh"]
        ran = subprocess.run([*mount, *wrapper, ORRERY, "lab", "grade", *arguments, "--stage", "1", "--seeds", "1",
                              "--no-shrink"], cwd=self.root, env={"PATH": path, "HOME": str(HOME), "TOKEN": MARK},
                             capture_output=True, text=True, errors="replace", check=False, timeout=300)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        results = "".join(each.read_text(errors="replace") for each in self.root.glob("ann/results/*/*"))
        self.assertNotIn(MARK, ran.stdout + ran.stderr + results)
        return ran.stdout + ran.stderr

    def check_view(self, *arguments, wrapper=()):
        script = (f"cd {HOME}; "
                  "{ cat token notes .cargo/*.toml .local/share/token; env | grep TOKEN; "
                  "grep -ahos 'made-[a-z-]*' /proc/[0-9]*/environ; rm notes; } >&2 2>/dev/null; "
                  "grep -q root /etc/passwd && echo $(ruby) $(cargo) $(go) >&2; false")
        for recipe in ({"build": script, "run": "true"}, {"run": script}):
            self.save("ann/program.json", json.dumps(recipe))
            self.assertIn("installed installed installed", self.grade(*arguments, status=1, wrapper=wrapper))
        self.assertTrue((self.root / "home/owner/notes").exists())

    def test_of_the_home_directory_only_toolchains_are_visible(self):
        self.check_view("ann", "--tests", "lab")

    def test_landlock_hides_the_same(self):
        needs.that(syscall(SYS_LANDLOCK_CREATE_RULESET, 0, 0, 1) >= 3, "Landlock, as of Linux 6.2")
        self.check_view(wrapper=[*WITHOUT_MOUNTS, *INSIDE_ANN])

    @slow
    def test_a_solution_passes_under_landlock(self):
        needs.that(syscall(SYS_LANDLOCK_CREATE_RULESET, 0, 0, 1) >= 3, "Landlock, as of Linux 6.2")
        self.grade("lab/solutions/python", "--tests", "lab", "--unconfined", status=0, wrapper=WITHOUT_MOUNTS)

    def test_private_files_of_the_system_are_hidden(self):
        self.save("ann/program.json", json.dumps({"build": "cat /opt/token /opt/notes; false", "run": "true"}))
        self.save("home/owner/etc/notes", "public")
        wrapper = ["sh", "-c", 'mount --bind home/owner/etc /opt && exec "$@"', "sh"]
        self.assertIn("public", self.grade("ann", "--tests", "lab", status=1, wrapper=wrapper))

    def test_the_recipe_cannot_name_files_of_the_grader(self):
        self.save("ann/program.json", json.dumps({"build": f"cat {HOME}/token; false", "run": "true",
                                                  "needs": {f"{HOME}/token": "x"}}))
        self.grade("ann", "--tests", "lab", status=1)
        self.save("home/owner/a.json", json.dumps({MARK: 1}))
        (self.root / "ann/program.json").unlink()
        os.symlink(HOME / "a.json", self.root / "ann/program.json")
        self.assertIn("leads out of it", self.grade("ann", "--tests", "lab", status=1))

    def test_grading_without_a_sandbox_needs_consent(self):
        self.save("ann/program.json", json.dumps({"build": "echo built; false", "run": "true"}))
        for wrapper, arguments in (([*WITHOUT_LANDLOCK, *WITHOUT_MOUNTS, *INSIDE_ANN], []),
                                   (WITHOUT_MOUNTS, ["ann", "--tests", "lab"])):
            self.assertIn("--unconfined", self.grade(*arguments, status=2, wrapper=wrapper))
            self.assertIn("built", self.grade(*arguments, "--unconfined", status=1, wrapper=wrapper))

    def test_students_are_not_graded_with_their_own_tests(self):
        for arguments in (["ann"], ["ann", "lab/solutions/python"], ["ann", "--as", "gradescope"]):
            self.assertIn("expected --tests", self.grade(*arguments, status=2))
        self.assertIn("expected --tests", self.grade("--as", "gradescope", status=2, wrapper=INSIDE_ANN))

    def test_a_file_that_keeps_a_run_from_being_saved_is_named(self):
        for name, warning in (("run.log", "is not a result of this run"), ("run.json", "already exists")):
            file = self.root / "ann/results/exclusion" / name
            self.save(file, "mine")
            self.assertRegex(self.grade(status=1, wrapper=INSIDE_ANN), f"warning: .*/{name}:? {warning}")
            self.assertEqual(file.read_text(), "mine")
            shutil.rmtree(file.parent)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
