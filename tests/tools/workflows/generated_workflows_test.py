"""Runs the GitHub and GitLab jobs that `orrery new` writes, except for the installation of packages.

Usage: generated_workflows_test.py ORRERY TICKETS

Nothing is compiled: ORRERY stands in for the testbed of a project called echo, and TICKETS for the one-file project.
"""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support")]
import needs  # noqa: E402
from local_runner import JobRun, step_name  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

try:
    import yaml
except ImportError:
    pass  # setUp() skips every test

ORRERY, TICKETS = (pathlib.Path(each).resolve() for each in sys.argv[1:3])


class GitHubTest(unittest.TestCase):
    PROJECT_FILE = ".github/workflows/test.yml"
    PROGRAMS_FILE = "ci.yml"
    SCENARIOS_FILE = ".github/workflows/orrery-my-scenarios.yml"

    def setUp(self):
        needs.module("yaml")
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.checkout = self.directory / "echo"
        (self.checkout / ".git").mkdir(parents=True)
        self.uploaded = self.directory / "artifacts/orrery-out"
        # The container has only Debian's python3.
        self.path = f"{ORRERY.parent}:/usr/bin:/bin:{os.environ['PATH']}"

    def run_job(self, workflow, variables):
        """Runs the job and uploads its artifact. Returns the process of ci.sh, and the published summary."""
        [name] = workflow["jobs"]
        job = JobRun(workflow, name, self.checkout, {f"vars.{key}": value for key, value in variables.items()})
        job.env["PATH"] = self.path
        self.assertEqual([step["if"] for step in job.job["steps"][-2:]], ["always()"] * 2)
        names = [step_name(step) for step in job.job["steps"] if "run" in step]
        done = {each: job.run_step(each) for each in names if not each.startswith("Install")}
        fuzzed = done.pop("Fuzz")
        self.assertEqual([each.stdout for each in done.values() if each.returncode != 0], [])
        job.upload(self.uploaded.parent)
        return fuzzed, (job.home / "GITHUB_STEP_SUMMARY").read_text()

    def summary_of_job(self, status, reports, file=None, seeds="10"):
        for old in (self.uploaded, self.checkout / "orrery-out", self.checkout / "build"):
            shutil.rmtree(old, ignore_errors=True)
        workflow = yaml.safe_load((self.checkout / (file or self.PROJECT_FILE)).read_text())
        done, summary = self.run_job(workflow, {"ORRERY_SEEDS": seeds, "ORRERY_MINUTES": ""})
        self.assertEqual(done.returncode, status, done.stdout)
        self.assertCountEqual([each.stem for each in self.uploaded.glob("*.xml")], reports)
        for report in reports:
            self.assertIsNotNone(ElementTree.parse(self.uploaded / f"{report}.xml").find(".//testcase"))
        return summary

    def new_project(self, program, arguments, *flags):
        needs.program("meson")
        subprocess.run([ORRERY, "new", "-q", "--project", self.checkout, *flags], check=True)
        (self.checkout / "meson.build").write_text(
            f"project('echo')\nrun_command('ln', '-s', '{program}', meson.current_build_dir() / 'echo', check: true)\n"
            f"test('echo', find_program('{program}'), args: {arguments})\n")

    def change_scenario(self, file="scenarios/chaos.json", **keys):
        path = self.checkout / file
        path.write_text(json.dumps(json.loads(path.read_text()) | keys))

    def test_a_project_passes_with_empty_regressions(self):
        self.new_project(ORRERY, ["run", "../scenarios"])
        (self.checkout / "regressions").mkdir()
        (self.checkout / "regressions/.gitkeep").touch()
        self.assertIn("passed", self.summary_of_job(0, ["junit", "tests"]))

    def add_ci(self, *scenarios):
        (self.checkout / "my scenarios").mkdir()
        for name in scenarios:
            shutil.copy(ROOT / "tests/data/settings" / name, self.checkout / "my scenarios")
        subprocess.run([ORRERY, "new", "-q", "--ci", "my scenarios"], cwd=self.checkout, check=True)

    def test_a_directory_of_scenarios_is_run_and_fuzzed(self):
        self.add_ci("crash-or-not.json", "ring.json")
        self.assertNotRegex((self.checkout / self.SCENARIOS_FILE).read_text(), "privileged|SYS_ADMIN")
        self.summary_of_job(0, ["junit"], self.SCENARIOS_FILE)
        self.assertEqual(len(ElementTree.parse(self.uploaded / "junit.xml").findall(".//testsuite")), 3)

    def test_a_scenario_that_is_added_later_is_found(self):
        self.add_ci("ring.json")
        self.summary_of_job(0, ["junit"], self.SCENARIOS_FILE)
        shutil.copy(ROOT / "tests/data/settings/fixed-timeout.json", self.checkout / "my scenarios")
        self.assertIn("needs a range", self.summary_of_job(4, ["junit"], self.SCENARIOS_FILE))

    def test_the_script_of_an_earlier_release_still_works(self):
        self.add_ci("crash-or-not.json", "ring.json")
        shutil.copy(ROOT / "tests/data/settings/ci-6dbf2c02.sh", self.checkout / "my scenarios/ci.sh")
        self.assertIn("3 results: 3 passed", self.summary_of_job(0, ["junit", "run"], self.SCENARIOS_FILE))

    def test_a_project_in_a_subdirectory_has_its_workflow_at_the_top(self):
        subprocess.run([ORRERY, "new", "-q", "--project", "sub/tickets", "--one-file"], cwd=self.checkout, check=True)
        workflow = yaml.safe_load((self.checkout / ".github/workflows/test-tickets.yml").read_text())
        steps = workflow["jobs"]["test"]["steps"]
        self.assertEqual({step["working-directory"] for step in steps[1:] if "run" in step}, {"sub/tickets"})
        self.assertEqual(steps[-1]["with"]["path"], "sub/tickets/orrery-out/")

    def test_a_job_installs_the_version_of_node_that_the_project_names(self):
        for index, (name, text, release) in enumerate([
                ("package.json", '{"engines": {"node": ">=18"}}', "latest-v26.x"),
                ("package.json", '{"engines": {"node": "^24.1.0"}}', "latest-v24.x"),
                (".nvmrc", "v22.11.0\n", "v22.11.0")]):
            (self.checkout / name).write_text(text)
            subprocess.run([ORRERY, "new", "-q", f"shop{index}", "--programs", "n1=node server.ts"], cwd=self.checkout,
                           check=True)
            self.assertIn(f"/dist/{release}\n", (self.checkout / f"shop{index}" / self.PROGRAMS_FILE).read_text())

    def test_no_workflow_is_overwritten_or_added_without_scenarios(self):
        self.add_ci("ring.json")
        (self.checkout / "empty").mkdir()
        for directory, error in (("my scenarios", "already exists"), ("empty", "empty"), ("none", "expected a dir")):
            done = subprocess.run([ORRERY, "new", "--ci", directory], cwd=self.checkout, capture_output=True, text=True)
            self.assertEqual(done.returncode, 2)
            self.assertIn(error, done.stderr)
        self.assertEqual(len(list((self.checkout / ".github/workflows").iterdir())), 1)

    def install_orrery(self, workflow):
        [name] = workflow["jobs"]
        job = JobRun(workflow, name, self.checkout, {"vars.ORRERY_PACKAGE": ""})
        job.env.update(PATH=self.path, PKG_CONFIG_LIBDIR=str(self.directory))
        return job.run_step("Install Orrery")

    def test_a_project_without_orrery_says_what_it_needs(self):
        subprocess.run([ORRERY, "new", "-q", "--project", self.checkout], check=True)
        workflow = yaml.safe_load((self.checkout / self.PROJECT_FILE).read_text())
        done = self.install_orrery(workflow)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, "lacks Orrery.*ORRERY_PACKAGE.*Debian 13")
        (self.checkout / "subprojects").mkdir()
        (self.checkout / "subprojects/orrery.wrap").touch()
        self.assertEqual(self.install_orrery(workflow).returncode, 0)

    @slow
    def test_a_campaign_whose_fault_never_fires_fails_the_job(self):
        self.new_project(ORRERY, ["--version"])
        self.change_scenario(faults=[{"chance": 0.0001, "at": "1s", "crash": "n1", "for": "100ms"}])
        self.assertIn("no fault fired", self.summary_of_job(4, ["junit", "tests"]))

    @slow
    def test_a_failure_is_uploaded_and_then_rechecked(self):
        self.new_project(ORRERY, ["--version"])
        self.change_scenario(mutants=["echo.answer_before_durable"])
        self.assertIn("echo.remembers", self.summary_of_job(1, ["junit", "tests"], seeds="100"))
        (self.checkout / "regressions").mkdir()
        shutil.copy(min(self.uploaded.glob("echo.remembers-*.json")), self.checkout / "regressions")
        self.change_scenario(mutants=[])
        summary = self.summary_of_job(1, ["junit", "recheck", "tests"])
        self.assertRegex(summary, "^<!--.*\n## failed: regression tests\n\n.*the failure is still there")

    @slow
    def test_a_one_file_project_uploads_its_failure(self):
        self.new_project(TICKETS, [], "--one-file")
        self.assertIn('"unique" is violated', self.summary_of_job(1, ["tests"]))
        self.assertTrue(list(self.uploaded.glob("tickets/tickets.unique-*.svg")))

    @slow
    def test_real_servers_in_a_subdirectory_are_fuzzed(self):
        needs.seccomp(ORRERY)
        needs.program("curl", "/usr/bin")
        (self.checkout / "app").mkdir()
        subprocess.run([ORRERY, "new", "-q", "mine", "-o", "my tests", "--programs", "n1=python3 -m http.server 8000",
                        "--probe", "works=curl -fs http://n1:8000/"], cwd=self.checkout / "app", check=True)
        # Two seeds would leave out some of the generated faults.
        self.change_scenario("app/my tests/scenario.json", faults=[{"at": "2s", "crash": "n1", "for": "500ms"}])
        summary = self.summary_of_job(0, ["junit"], f"app/my tests/{self.PROGRAMS_FILE}", seeds="2")
        self.assertIn("passed", summary)
        self.assertEqual(json.loads((self.uploaded / "report.json").read_text())["seeds_run"], 2)


class GitLabTest(GitHubTest):
    PROJECT_FILE = ".gitlab-ci.yml"
    PROGRAMS_FILE = "gitlab-ci.yml"
    SCENARIOS_FILE = "my scenarios/gitlab-ci.yml"

    def install_orrery(self, workflow):
        [job] = workflow.values()
        return subprocess.run(["bash", "-eo", "pipefail", "-c", job["before_script"][-1]], cwd=self.checkout,
                              env={"PATH": self.path, "PKG_CONFIG_LIBDIR": self.directory}, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def run_job(self, workflow, variables):
        [job] = workflow.values()
        self.assertLess(int(job["variables"]["RUNNER_SCRIPT_TIMEOUT"][:-1]), int(job["timeout"].split()[0]))
        env = {"PATH": self.path, "CI_PROJECT_DIR": self.checkout, "ORRERY_PACKAGE": "unused",
               "ORRERY_ARCHIVE": "unused"}
        script = "\n".join(["apt-get() { :; }; curl() { :; }; tar() { :; }", *job["before_script"], *job["script"]])
        done = subprocess.run(["bash", "-eo", "pipefail", "-c", script], env=env | job["variables"] | variables,
                              cwd=self.checkout, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        artifacts = job["artifacts"]
        self.assertEqual(artifacts["when"], "always")
        self.assertTrue(list(self.checkout.glob(artifacts["reports"]["junit"])), done.stdout)
        shutil.copytree(self.checkout / artifacts["paths"][0], self.uploaded)
        return done, (self.uploaded / "summary.md").read_text()


if __name__ == "__main__":
    sys.exit(run_and_summarise())
