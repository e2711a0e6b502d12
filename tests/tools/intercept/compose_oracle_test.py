#!/usr/bin/env python3
"""Compares the Compose importer with `docker-compose config`: a project and its resolved form give one scenario.

Usage: compose_oracle_test.py ORRERY
"""

import json
import pathlib
import re
import shutil
import subprocess
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from image_runs import ImageRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

APP = "services:\n  app:\n    image: x\n    command: sleep 99\n"
# For each project, its files. compose.yml is the main one.
ACCEPTED = {
    "the service's variables in an env file": {
        "compose.yml": APP + "    env_file: a.env\n    environment: {HOST: db}",
        "a.env": "HOST=localhost\nURL=pg://${HOST}/shop"},
    "the precedence of all variables": {
        "compose.yml": APP + "    env_file: [a.env, b.env]\n    environment: {S: service, P: service, N: null}",
        ".env": "P=project\nQ=project\nN=project",
        "a.env": "A=a\nQ=a\nS=a\nP=a\nN=a\nFIRST=$A,$Q,$S,$P,$N",
        "b.env": "A=b\nSECOND=$A,$Q,$S,$P,$N\nA=c\nTHIRD=$A"},
    "a variable that is set twice": {"compose.yml": APP + "    user: $Y", ".env": "X=1\nX=2\nY=$X"},
    "two documents": {"compose.yml": "x-u: &u '5'\n" + APP + "    init: true\n---\nservices: {app: {user: *u}}"},
    "extending a file of two documents": {
        "compose.yml": "services: {app: {extends: {file: base.yml, service: app}}}",
        "base.yml": APP + "---\nservices: {app: {user: '5'}}"},
    "punctuation in anchors": {
        "compose.yml": "x-a: &app.env {A: 'é &a.b'}\nx-b: &app/env {A: other}\n" + APP + "    environment: *app.env"},
    "overriding an included service": {
        "compose.yml": "include: [a.yml]\nservices: {app: {environment: {A: c}, user: !reset null}}",
        "a.yml": APP + "    user: '5'\n    environment: {A: b, B: b}"},
    "extending an included service": {
        "compose.yml": "include: [a.yml]\nservices: {other: {extends: app}}", "a.yml": APP},
    "two included files with one service": {
        "compose.yml": "include: [a.yml, b.yml]",
        "a.yml": APP + "    user: '1'", "b.yml": APP + "    user: '2'\n    working_dir: /tmp"},
    "the variables of an included project": {
        "compose.yml": "include: [sub/a.yml]", ".env": "X=outer",
        "sub/a.yml": APP + "    environment: {A: $X, B: $Y}", "sub/.env": "X=inner\nY=$X"},
    "hooks": {"compose.yml": APP + "    pre_start: [{command: 'true'}]"},
    "a declared volume": {"compose.yml": APP + "    volumes: ['data:/data']\nvolumes: {data: {name: data}}"},
}
REFUSED = {
    "a path without ./": APP + "    volumes: ['conf/app:/etc/app']",
    "an undeclared volume": APP + "    volumes: [{type: volume, source: data, target: /data}]",
    "a repeated container name": APP + "    container_name: web\n  other: {image: x, container_name: web}",
    "a container name with replicas": APP + "    container_name: web\n    scale: 2",
    "an empty second document": APP + "---\n",
    "an undefined anchor": APP + "    environment: *app.env",
}


class AgainstCompose(ImageRuns):
    def setUp(self):
        needs.program("docker-compose")
        version = subprocess.run(["docker-compose", "version", "--short"], capture_output=True, text=True, check=True)
        # conda-forge's build calls itself "dev".
        needs.that(not re.match(r"v?[1-4]\.", version.stdout), "docker-compose 5 or later")
        super().setUp()
        self.archive = self.image()
        self.project = self.directory / "shop"

    def resolve(self, files):
        shutil.rmtree(self.project, ignore_errors=True)
        for name, text in files.items():
            (self.project / name).parent.mkdir(exist_ok=True, parents=True)
            (self.project / name).write_text(text + "\n", encoding="utf-8")
        return subprocess.run(["docker-compose", "config", "--format", "json"], cwd=self.project, capture_output=True,
                              encoding="utf-8", check=False)

    def imported(self, file, status=0):
        shutil.rmtree(self.directory / "x", ignore_errors=True)
        self.call("new", "x", "--programs", f"shop/{file}", f"--image=x={self.archive}", "--driver", "idle=true",
                  status=status)
        return None if status else self.with_values((self.directory / "x/scenario.json").read_text(encoding="utf-8"))

    def with_values(self, text):
        """The scenario with the values that a node gets for its variables."""
        variables = json.loads(text)["system"].get("variables", {})
        if variables:
            script = "".join(f"printf %s {{var:{name}}} | od -An -v -tx1 | tr -d '\\n'; echo; " for name in variables)
            self.passes({"nodes": {"n1": script + "sleep 99"}, "variables": variables})
            for name, value in zip(variables, self.printed(), strict=True):
                text = text.replace(f"{{var:{name}}}", json.dumps(bytes.fromhex(value).decode())[1:-1])
        scenario = json.loads(text)
        scenario["system"].pop("variables", None)
        return scenario

    @slow
    def test_a_project_means_what_compose_resolves_it_to(self):
        for name, files in ACCEPTED.items():
            with self.subTest(name):
                resolved = self.resolve(files)
                self.assertEqual(resolved.returncode, 0, resolved.stderr)
                (self.project / "resolved.json").write_text(resolved.stdout, encoding="utf-8")
                ours, theirs = self.imported("compose.yml"), self.imported("resolved.json")
                self.assertEqual((ours["system"], ours.get("per_node")), (theirs["system"], theirs.get("per_node")))

    def test_what_compose_refuses_is_refused(self):
        for name, text in REFUSED.items():
            with self.subTest(name):
                self.assertNotEqual(self.resolve({"compose.yml": text}).returncode, 0)
                self.imported("compose.yml", status=2)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
