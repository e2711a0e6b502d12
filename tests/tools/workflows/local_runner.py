"""Runs the `run:` steps of a GitHub workflow job on this machine, the way GitHub's runner would.

It supports what our workflows use: a matrix, env, shells, working-directory, GITHUB_ENV and artifacts. Conditions
(`if:`) and all other actions are ignored. Expressions are not evaluated: the caller supplies the value of each one.
"""

import glob
import itertools
import os
import pathlib
import re
import shutil
import subprocess
from typing import Any

Node = dict[str, Any]  # a mapping of the parsed YAML


def step_name(step: Node) -> str:
    return str(step.get("name") or step["run"])


def matrix_of(job: Node) -> list[Node]:
    """Returns each combination of the job's matrix, or one empty combination if it has none."""
    matrix = job.get("strategy", {}).get("matrix", {})
    if list(matrix) == ["include"]:
        return list(matrix["include"])
    assert not {"include", "exclude"} & set(matrix), "not supported together with other matrix keys"
    return [dict(zip(matrix, values)) for values in itertools.product(*matrix.values())]


class JobRun:
    """One job in `workspace`. Its home directory and the runner's files are next to the workspace."""

    def __init__(self, workflow: Node, job: str, workspace: pathlib.Path, values: Node) -> None:
        self.workflow = workflow
        self.job: Node = workflow["jobs"][job]
        self.workspace = workspace
        self.values = values
        self.home = workspace.with_name(workspace.name + "-home")
        self.home.mkdir(exist_ok=True)
        self.env = {"PATH": f"{workspace}/build/tools:{os.environ['PATH']}", "HOME": str(self.home), "CI": "true"}
        for name in ("GITHUB_ENV", "GITHUB_OUTPUT", "GITHUB_STEP_SUMMARY"):
            self.env[name] = str(self.home / name)
            (self.home / name).write_text("")

    def expand(self, text: object) -> str:
        """Substitutes each ${{ expression }}. Raises KeyError for one that has no value."""
        def value(match: re.Match[str]) -> str:
            scope, _, name = match[1].partition(".")
            return self.expand(self.job["env"][name]) if scope == "env" else str(self.values[match[1]])

        return re.sub(r"\$\{\{ *(.*?) *\}\}", value, str(text))

    def written(self, name: str) -> dict[str, str]:
        """Returns what the steps have appended to GITHUB_ENV or GITHUB_OUTPUT."""
        return dict(line.split("=", 1) for line in (self.home / name).read_text().splitlines())

    def run_step(self, name: str) -> subprocess.CompletedProcess[str]:
        step = next(each for each in self.job["steps"] if "run" in each and step_name(each) == name)
        env = self.env | self.written("GITHUB_ENV")
        shell = None
        for level in (self.workflow, self.job, step):
            env |= {key: self.expand(value) for key, value in level.get("env", {}).items()}
            shell = level.get("shell") or level.get("defaults", {}).get("run", {}).get("shell") or shell
        # Only an explicit `shell: bash` sets pipefail, and the default in a container is sh.
        default = ["sh" if "container" in self.job else "bash", "-e"]
        command = {None: default, "bash": ["bash", "-eo", "pipefail"]}[shell]
        return subprocess.run([*command, "-c", self.expand(step["run"])], env=env, text=True, check=False,
                              cwd=self.workspace / step.get("working-directory", "."), stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def upload(self, artifacts: pathlib.Path) -> None:
        """Performs the job's upload-artifact steps. Paths are stored relative to the part before any wildcard."""
        for inputs in self._inputs_of("actions/upload-artifact"):
            patterns = inputs["path"].split()
            base = pathlib.Path(self.workspace, patterns[0].split("*")[0])
            base = base if base.is_dir() else base.parent
            files: set[pathlib.Path] = set()
            for pattern in patterns:
                found = self._files_matching(pattern.removeprefix("!"))
                files = files - found if pattern.startswith("!") else files | found
            assert files, f"nothing to upload: {patterns}"
            for file in files:
                copy = artifacts / inputs["name"] / file.relative_to(base)
                copy.parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(file, copy)

    def download(self, artifacts: pathlib.Path) -> None:
        """Performs the job's download-artifact steps."""
        for inputs in self._inputs_of("actions/download-artifact"):
            found = list(artifacts.glob(inputs.get("name", inputs.get("pattern", "*"))))
            assert found, f"nothing to download: {inputs}"
            is_merged = "name" in inputs or inputs.get("merge-multiple") == "True"
            for artifact in found:
                target = self.workspace / inputs["path"] / ("" if is_merged else artifact.name)
                shutil.copytree(artifact, target, dirs_exist_ok=True)

    def _inputs_of(self, action: str) -> list[dict[str, str]]:
        return [{key: self.expand(value) for key, value in step["with"].items()}
                for step in self.job["steps"] if step.get("uses", "").startswith(action + "@")]

    def _files_matching(self, pattern: str) -> set[pathlib.Path]:
        matches = [self.workspace / each for each in glob.glob(pattern, root_dir=self.workspace, recursive=True)]
        return {path for match in matches for path in (match, *match.rglob("*")) if path.is_file()}
