"""Lints our GitHub workflows and those that orrery writes for users, and runs each step that can run locally.

Usage: workflows_test.py ORRERY

Jobs run in a small checkout, where ORRERY stands in for the build. Every `run:` step must be listed in RUN or NOT_RUN.
Those of `orrery new` are run by generated_workflows_test.py.
"""

import json
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support")]
import needs  # noqa: E402
import small_checkout  # noqa: E402
from local_runner import JobRun, matrix_of, step_name  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

try:
    import yaml
except ImportError:
    pass  # setUp() skips every test

ORRERY = pathlib.Path(sys.argv[1]).resolve()
OURS = sorted(path.name for path in (ROOT / ".github/workflows").iterdir())
# Template -> the arguments with which orrery writes it, and where it then is.
TEMPLATES = {
    "tools/cli/templates/programs/ci.yml": ("new mine --programs 'n1=python3 -m http.server 8000'", "mine/ci.yml"),
    "tools/cli/templates/project/test.yml": ("new --project mine", ".github/workflows/test-mine.yml"),
    "tools/teach/labs/kit/lecturers/classroom.yml": ("lab new hashing --for lecturers -o lab", "lab/classroom.yml"),
}
PROGRAMS, PROJECT, CLASSROOM = TEMPLATES

SUMMARY = "Publish the summary"
RUN = {
    "fuzz.yml": {"Trust the checkout", "Build", "Choose the seeds", "Fuzz every swarm", "Merge the shards"},
    "release.yml": {"Trust the checkout", "Build the package", "Run the installed program", "Write the checksums"},
    "stages.yml": {"Trust the checkout"},
    "test.yml": {"Trust the checkout", "Choose the base commit", "Build and run"},
    "web.yml": {"Trust the checkout", "Make the site for students"},
    PROGRAMS: {"Fuzz", SUMMARY},
    PROJECT: {"Build", "Fuzz", SUMMARY},
    CLASSROOM: {"Grade", "Require full points"},
}
INSTALLS = "installs packages on the machine"
IS_CI = "is .ci/run, which runs this test; the names of its stages are checked"
NOT_RUN = {
    "fuzz.yml": {"Install git": INSTALLS, "Install the hosted library": INSTALLS},
    "release.yml": {"Install git": INSTALLS, "Install the package": INSTALLS,
                    "Build, test and save the image": "needs a Docker engine",
                    "Publish the release": "publishes on GitHub"},
    "stages.yml": {"Install git": INSTALLS, "Run the stage": IS_CI},
    "test.yml": {"Install git": INSTALLS, "Test": IS_CI},
    "web.yml": {"Install git": INSTALLS, "Build and test the page": IS_CI,
                "Build the manual": "installs mkdocs; manual_site_test.py runs its script"},
    PROGRAMS: {"Install the servers and Orrery": INSTALLS},
    PROJECT: {"Install what the build needs": INSTALLS, "Install Orrery": INSTALLS},
    CLASSROOM: {"Install the language and Orrery": INSTALLS},
}

BASE = "github.event.pull_request.base.sha || github.event.before"
EXPRESSIONS = {
    "github.event_name": "workflow_dispatch",
    "inputs.seeds": "1..8",
    "github.run_number": 7,
    "github.event.repository.default_branch": "main",
    BASE: "0" * 40,
}
FAKE_PACKAGE_SCRIPT = """mkdir -p -m 755 tree/DEBIAN
printf 'Package: orrery\\nVersion: 1\\nArchitecture: amd64\\nMaintainer: x\\nDescription: x\\n' >tree/DEBIAN/control
dpkg-deb --root-owner-group --build tree orrery_1_amd64.deb
touch orrery_linux_amd64.tar.gz
printf '%s\\n' "$PWD/orrery_linux_amd64.tar.gz" "$PWD/orrery_1_amd64.deb"
"""


def our_workflow(name):
    return yaml.safe_load((ROOT / ".github/workflows" / name).read_text())


def run_steps(job):
    return [step for step in job["steps"] if "run" in step]


def git(checkout, *arguments):
    identity = ["-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
    return subprocess.check_output(["git", *identity, *arguments], cwd=checkout, text=True).strip()


class WorkflowsTest(unittest.TestCase):
    def setUp(self):
        needs.module("yaml")
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.artifacts = self.directory / "artifacts"

    def checkout(self):
        path = pathlib.Path(tempfile.mkdtemp(dir=self.directory))
        small_checkout.create(path, ORRERY)
        small_checkout.write_script(path / "tools/run", 'exec orrery run "${@:-leader-crash}"')
        small_checkout.write_script(path / "tools/package", FAKE_PACKAGE_SCRIPT)
        (path / "tools/web").mkdir(exist_ok=True)
        small_checkout.write_script(path / "tools/web/pack", "touch packed.tgz && echo packed.tgz")
        return path

    def generate(self, template):
        """Returns a checkout in which orrery has written the template, and the path of that workflow."""
        checkout = self.checkout()
        (checkout / ".git").mkdir()
        arguments, written = TEMPLATES[template]
        done = subprocess.run([ORRERY, *shlex.split(arguments)], cwd=checkout, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        return checkout, checkout / written

    def all_workflows(self):
        return {name: ROOT / ".github/workflows" / name for name in OURS} | {
            template: self.generate(template)[1] for template in TEMPLATES}

    def job(self, name, job, checkout=None, matrix=None, values=None):
        needs.program("git")
        defaults = EXPRESSIONS | {f"matrix.{key}": value for key, value in (matrix or {}).items()}
        return JobRun(our_workflow(name), job, checkout or self.checkout(), defaults | (values or {}))

    def run_all(self, name, job):
        """Runs the job's steps that are in RUN. Returns the output of each that failed, by its name."""
        done = {each: job.run_step(each) for each in map(step_name, run_steps(job.job)) if each in RUN[name]}
        return {each: result.stdout for each, result in done.items() if result.returncode != 0}

    def test_every_step_is_run_or_has_a_reason_not_to_be(self):
        for name, path in self.all_workflows().items():
            jobs = yaml.safe_load(path.read_text())["jobs"].values()
            steps = {step_name(step) for job in jobs for step in run_steps(job)}
            self.assertCountEqual(steps, [*RUN.get(name, ()), *NOT_RUN.get(name, ())], name)

    def test_every_template_is_listed(self):
        files = [path for part in ("tools/cli/templates", "tools/teach/labs") for path in (ROOT / part).rglob("*.y*ml")]
        self.assertCountEqual([str(path.relative_to(ROOT)) for path in files if "runs-on:" in path.read_text()],
                              TEMPLATES)

    def test_actionlint_passes(self):
        needs.program("actionlint")
        done = subprocess.run(["actionlint", *self.all_workflows().values()], capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_every_stage_has_a_scheduled_job(self):
        scheduled = set()
        for name in OURS:
            workflow = our_workflow(name)
            if "schedule" not in workflow[True]:  # YAML 1.1 reads the key `on` as a Boolean
                continue
            for job_name, job in workflow["jobs"].items():
                for step in run_steps(job):
                    for stage in re.findall(r"\.ci/run +(\$\{\{.*?\}\}|\S+)", step["run"]):
                        scheduled |= {self.job(name, job_name, matrix=each).expand(stage) for each in matrix_of(job)}
        # A .ci/run that ignored the option would start a whole CI run, including this test.
        self.assertIn("--list-shards", (ROOT / ".ci/run").read_text())
        listed = subprocess.check_output([ROOT / ".ci/run", "--list-shards"], text=True)
        self.assertCountEqual(scheduled, listed.splitlines())

    def test_jobs_that_run_real_servers_have_the_container_options_of_the_template(self):
        template = yaml.safe_load(self.generate(PROGRAMS)[1].read_text())
        for name, job in (("test.yml", "test"), ("stages.yml", "stage")):
            self.assertIn(template["jobs"]["run"]["container"]["options"],
                          our_workflow(name)["jobs"][job]["container"]["options"])

    def fuzz_and_report(self, **swarm):
        """Runs both jobs of fuzz.yml. Returns the report job, and the steps that failed in either."""
        failed = {}
        for name, definition in our_workflow("fuzz.yml")["jobs"].items():
            for matrix in matrix_of(definition):
                job = self.job("fuzz.yml", name, matrix=matrix)
                small_checkout.write_swarm(job.workspace, "echo/chaos.json", **swarm)
                job.download(self.artifacts)
                failed |= self.run_all("fuzz.yml", job)
                job.upload(self.artifacts)
        return job, failed

    @slow
    def test_fuzz_runs_each_seed_once(self):
        report, failed = self.fuzz_and_report()
        self.assertEqual(failed, {})
        self.assertIn("3 passed, 0 failed, 0 skipped", (report.home / "GITHUB_STEP_SUMMARY").read_text())
        self.assertEqual(json.loads((self.artifacts / "report/echo-chaos/report.json").read_text())["seeds_run"], 8)

    @slow
    def test_fuzz_fails_on_a_bug_and_keeps_it(self):
        report, failed = self.fuzz_and_report(mutants=[small_checkout.SEEDED_BUG])
        self.assertCountEqual(failed, ["Fuzz every swarm", "Merge the shards"])
        self.assertIn("2 passed, 1 failed", (report.home / "GITHUB_STEP_SUMMARY").read_text())
        self.assertTrue(list(self.artifacts.glob("shard-1/echo-chaos/shard-1/echo.*.json")))

    def test_fuzz_uses_fixed_seeds_for_a_push_and_new_seeds_each_night(self):
        for event, seeds in (("push", "1..2000"), ("schedule", "700001..720000")):
            job = self.job("fuzz.yml", "fuzz", values={"github.event_name": event})
            job.run_step("Choose the seeds")
            self.assertEqual(job.written("GITHUB_ENV"), {"SEEDS": seeds})

    def test_the_short_run_gets_a_base_commit_that_exists(self):
        needs.program("git")
        checkout = self.checkout()
        git(checkout, "init", "-q", "-b", "main")
        commits = []
        for number in range(4):
            git(checkout, "commit", "-q", "--allow-empty", "-m", str(number))
            commits.append(git(checkout, "rev-parse", "HEAD"))
        git(checkout, "update-ref", "refs/remotes/origin/main", commits[1])
        # An ordinary push or pull request, a new branch, a force push, a new tag on main, the very first commit.
        for head, before, base in ((3, commits[2], 2), (3, "0" * 40, 1), (3, "f" * 40, 1), (1, "0" * 40, 0),
                                   (0, "0" * 40, 0)):
            git(checkout, "checkout", "-q", commits[head])
            job = self.job("test.yml", "test", checkout, values={BASE: before})
            self.assertEqual(self.run_all("test.yml", job), {})
            self.assertEqual(job.written("GITHUB_ENV"), {"CI_BASE": commits[base]})

    def test_stages(self):
        self.assertEqual(self.run_all("stages.yml", self.job("stages.yml", "stage")), {})

    def test_web_assembles_the_site(self):
        job = self.job("web.yml", "web")
        (job.workspace / "scenarios/programs/etcd-chaos.json").unlink()
        (job.workspace / "build-web").mkdir()
        (job.workspace / "build-web/orrery.html").write_text("the page")
        self.assertEqual(self.run_all("web.yml", job), {})
        self.assertEqual((job.workspace / "public/index.html").read_text(), "the page")
        self.assertTrue((job.workspace / "public/class/index.html").is_file())

    def test_release_collects_the_packages_the_archive_and_the_image(self):
        needs.program("dpkg-deb")
        for matrix in matrix_of(our_workflow("release.yml")["jobs"]["package"]):
            package = self.job("release.yml", "package", matrix=matrix)
            self.assertEqual(self.run_all("release.yml", package), {})
            package.upload(self.artifacts)
        image = self.job("release.yml", "image")
        image.download(self.artifacts)
        [copied] = re.findall(r"^COPY (\S+)", (ROOT / "tools/cluster/Dockerfile").read_text(), re.MULTILINE)
        self.assertEqual(len(list((image.workspace / "build-image").glob(copied))), 1)
        (image.workspace / "orrery_image_amd64.tar.gz").write_text("in place of `docker save`")
        image.upload(self.artifacts)
        publish = self.job("release.yml", "publish")
        publish.download(self.artifacts)
        self.assertEqual(self.run_all("release.yml", publish), {})
        self.assertCountEqual((publish.workspace / "dist/SHA256SUMS").read_text().split()[1::2],
                              ["orrery_debian-12_amd64.deb", "orrery_debian-13_amd64.deb",
                               "orrery_ubuntu-24.04_amd64.deb", "orrery_image_amd64.tar.gz",
                               "orrery_linux_amd64.tar.gz", "orrery_npm.tgz"])

    def test_release_saves_the_image_that_the_kubernetes_job_names(self):
        manifest = yaml.safe_load((ROOT / "tools/cluster/fuzz-job.yaml").read_text())
        image = manifest["spec"]["template"]["spec"]["containers"][0]["image"]
        self.assertIn(f"docker save {image} ", (ROOT / ".github/workflows/release.yml").read_text())

    def run_template(self, template, job_name, directory=".", failing=()):
        checkout, path = self.generate(template)
        # Keep the step's temporary files inside this test's directory.
        workflow = yaml.safe_load(path.read_text().replace(" /tmp/", f" {checkout}/"))
        job = JobRun(workflow, job_name, checkout / directory, {})
        job.env["PATH"] = f"{checkout}/build/tools:/usr/bin:/bin"  # the container has only Debian's python3
        failed = self.run_all(template, job)
        self.assertCountEqual(failed, failing, failed)
        return job

    @slow
    def test_the_classroom_template_reports_a_grade(self):
        needs.seccomp(ORRERY)
        job = self.run_template(CLASSROOM, "run-autograding-tests", "lab", failing=["Require full points"])
        job.upload(self.artifacts)
        self.assertEqual(json.loads((self.artifacts / "results/grade.json").read_text())["status"], "fail")
        self.assertRegex((job.home / "GITHUB_STEP_SUMMARY").read_text(), r"\b0 of \d+ points")


if __name__ == "__main__":
    sys.exit(run_and_summarise())
