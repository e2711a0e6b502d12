#!/usr/bin/env python3
"""Tests container images end to end, with the commands that a user would type and with images of real servers.

The project and the scenarios are in tests/data/images/, and images_build.py builds their images. This needs root: it
hides the host's servers from Orrery, switches to an ordinary user, and stays in a network namespace of its own, where
no registry is reachable but the one that it starts. `.ci/run images` runs this; tools/test does not.
"""

import argparse
import contextlib
import ctypes
import functools
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import images_build  # noqa: E402
import needs  # noqa: E402
from unittest_summary import run_and_summarise, suite_of  # noqa: E402

SECONDS_PER_COMMAND_MAX = 3600
CLONE_NEWNET = 0x40000000
ROOT, ORDINARY_USER = 0, 65534
REGISTRY_PORT = 5000
REGISTRY = f"localhost:{REGISTRY_PORT}"
SHOP_IMAGES = ("app", "nginx", "postgres", "redis")
# The shop reports no leader, lock holder or change of state, so these generated faults have nothing to aim at.
FAULTS_THAT_NEED_STATE_RECORDS = {"leader_partition", "leader_links", "leader_crash", "holder_pause", "stall_at_change",
                                  "crash_at_change"}
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
HIDE_SERVERS = """set -e
for path in /usr/lib/postgresql /usr/share/postgresql /etc/nginx /usr/lib/python3* /usr/bin/python3* /usr/bin/gunicorn \
    /usr/bin/redis-* /usr/bin/psql /usr/bin/pg_isready /usr/sbin/nginx /usr/sbin/gosu /usr/bin/tini; do
  if [ -d "$path" ]; then mount -t tmpfs -o ro none "$path"; fi
  if [ -f "$path" ]; then mount --bind /dev/null "$path"; fi
done
exec "$@"
"""


def as_user(user):
    return [] if user == ROOT else ["setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups"]


class Workspace:
    """A directory that every user can read, with copies of Orrery and the test data. Each user has a cache there."""

    def __init__(self, directory, arguments):
        self.directory, self.arguments = directory, arguments
        shutil.copytree(TESTS / "data/images", directory, dirs_exist_ok=True, ignore=shutil.ignore_patterns("recipes"))
        shutil.copy(arguments.orrery, directory / "orrery")
        subprocess.run(["chmod", "--recursive", "a+rX", directory], check=True)
        directory.chmod(0o1777)
        self.projects = 0

    def provide(self, *names):
        """Puts the archives of these images into the directory."""
        for name in names:
            if not (self.directory / f"{name}.tar").exists():
                with network_of_host():
                    archive = images_build.archive_of(name, self.arguments.images.resolve())
                shutil.copyfile(archive, self.directory / archive.name)

    def orrery(self, *words, user=ROOT, status=0, cache="cache"):
        """Runs Orrery where none of the servers is installed, and returns its standard output."""
        if user != ROOT:
            probe = [*as_user(user), "unshare", "--user", "--map-root-user", "--mount", "true"]
            needs.that(subprocess.run(probe, check=False).returncode == 0, "user namespaces for an ordinary user")
        home = self.directory / f"{cache}-{user}"
        home.mkdir(exist_ok=True)
        os.chown(home, user, user)
        done = subprocess.run(
            ["unshare", "--mount", "sh", "-c", HIDE_SERVERS, "sh", *as_user(user), self.directory / "orrery", *words],
            cwd=self.directory, env={"PATH": PATH, "HOME": str(home)}, stdin=subprocess.DEVNULL, capture_output=True,
            text=True, timeout=SECONDS_PER_COMMAND_MAX, check=False)
        assert done.returncode == status, f"orrery {' '.join(words)}: {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stdout

    def run(self, *words, **options):
        """Returns the result of a run that ends as its scenario expects."""
        (result,) = json.loads(self.orrery("run", *words, "--json", **options))["results"]
        return result

    def log_of(self, *words, user):
        self.run(*words, "--log", f"{user}.log", user=user)
        return (self.directory / f"{user}.log").read_text()

    def new_shop(self, *overrides, source="{}.tar", **options):
        """Imports the shop, with its images at `source` or else in the registry, and returns the project's name."""
        self.provide(*SHOP_IMAGES)
        self.projects += 1
        name = f"shop-{self.projects}"
        files = [word for override in overrides for word in ("-f", f"shop/{override}")]
        images = [f"--image={REGISTRY}/{image}={source.format(image)}" for image in SHOP_IMAGES if source]
        self.orrery("new", "shop", "-o", name, "--programs", "shop/compose.yml", *files, *images,
                    "--driver", "load", "--final", "audit", **options)
        return name

    def fuzz(self, project, *words, **options):
        return json.loads(self.orrery("fuzz", project, "--jobs", str(self.arguments.jobs), "--seed-time", "30m",
                                      "--json", *words, **options))


@functools.cache
def host_namespace():
    return os.open("/proc/self/ns/net", os.O_RDONLY)


def call_libc(function, *arguments):
    if getattr(ctypes.CDLL(None, use_errno=True), function)(*arguments) != 0:
        raise OSError(ctypes.get_errno(), function)


def leave_network_of_host():
    host_namespace()
    call_libc("unshare", CLONE_NEWNET)
    subprocess.run(["busybox", "ip", "link", "set", "lo", "up"], check=True)


@contextlib.contextmanager
def network_of_host():
    """For building images, which downloads packages."""
    with open("/proc/self/ns/net", "rb") as own:
        call_libc("setns", host_namespace(), CLONE_NEWNET)
        try:
            yield
        finally:
            call_libc("setns", own.fileno(), CLONE_NEWNET)


@contextlib.contextmanager
def registry(directory):
    configuration = directory / "registry.yml"
    configuration.write_text(json.dumps({"version": "0.1", "http": {"addr": f"127.0.0.1:{REGISTRY_PORT}"},
                                         "storage": {"filesystem": {"rootdirectory": str(directory / "registry")}}}))
    with subprocess.Popen(["docker-registry", "serve", configuration], stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as server:
        try:
            deadline = time.monotonic() + 300
            while True:
                with socket.socket() as probe:
                    if probe.connect_ex(("127.0.0.1", REGISTRY_PORT)) == 0:
                        break
                assert server.poll() is None and time.monotonic() < deadline, "docker-registry did not start"
                time.sleep(0.1)
            yield
        finally:
            server.kill()


def seeded_bug_is_found(workspace, user):
    project = workspace.new_shop(user=user)
    calm = workspace.run(project, "--set", "faults=[]", user=user)
    assert calm["outcome"] == "pass", "the bug must need a fault"
    report = workspace.fuzz(project, "--seeds", "1..100", "--max-failures", "1", "--out", f"{project}/out",
                            "--no-shrink", user=user, status=1)
    (failure,) = report["failures"]
    print(f"  seed {failure['seed']} violates {failure['claim']}", flush=True)
    (saved,) = (workspace.directory / project / "out").glob("programs*.json")
    assert "duplicate orders: order-" in workspace.orrery("run", str(saved), user=user, status=1)
    for name in SHOP_IMAGES:
        image = images_build.image_of(name, workspace.arguments.images.resolve())
        assert image.id in saved.read_text(), f"the saved failure lacks the digest of {name}"


def fixed_version_passes(workspace, user):
    seeds = workspace.arguments.seeds
    report = workspace.fuzz(workspace.new_shop("fixed.yml", user=user), "--seeds", f"1..{seeds}", user=user)
    (result,) = report["results"]
    assert result["outcomes"]["pass"] == seeds, result["outcomes"]
    assert not result.get("warnings"), result["warnings"]
    unfired = {fault["id"] for fault in result["faults"] if not fault["fired"]}
    assert unfired == FAULTS_THAT_NEED_STATE_RECORDS, unfired


def digest_repeats(workspace):
    """Ten runs as root, and ten as an ordinary user."""
    project = workspace.new_shop("fixed.yml")
    digests = [workspace.run(project, user=user)["digest"] for user in (ROOT, ORDINARY_USER) for _ in range(10)]
    print(f"  digest {digests[0]}", flush=True)
    assert len(set(digests)) == 1, f"{digests}; compare two runs with ORRERY_SYSCALL_LOG=FILE"


def forms_give_the_same_run(workspace):
    """Each form has a cache of its own, so that none finds what another has unpacked."""
    for program in ("docker-registry", "skopeo", "umoci"):
        needs.program(program)
    workspace.provide(*SHOP_IMAGES)
    directory = workspace.directory

    def digest(cache, source, *overrides):
        project = workspace.new_shop("fixed.yml", *overrides, source=source, cache=cache)
        return workspace.run(project, cache=cache)["digest"]

    with registry(directory):
        for name in SHOP_IMAGES:
            layout = directory / f"{name}.oci"
            images_build.image_of(name, workspace.arguments.images.resolve()).write_oci_layout(layout)
            images_build.run("umoci", "unpack", "--image", f"{layout}:latest", directory / f"{name}.bundle")
            images_build.run("skopeo", "copy", "--dest-tls-verify=false", f"docker-archive:{directory}/{name}.tar",
                             f"docker://{REGISTRY}/{name}", env={"PATH": PATH, "HOME": str(directory)})
        digests = {"archive": digest("cache", "{}.tar"), "layout": digest("layout", "./{}.oci"),
                   "directory": digest("directory", "./{}.bundle", "bundles.yml"), "registry": digest("pulled", None)}
    print(f"  digests {digests}", flush=True)
    assert len(set(digests.values())) == 1, digests


def committed_rows_survive(workspace, user):
    workspace.provide("postgres")
    recovery = "automatic recovery in progress"
    for variant, recoveries in {"power": 2, "torn": 2, "kill": 2, "terminate": 0}.items():
        log = workspace.log_of(f"durability.json#{variant}", user=user)
        assert "30 of 30 rows are stored" in log, variant
        assert log.count("created a cluster") == 1 and log.count("using the cluster") == 2, variant
        assert log.count(recovery) == recoveries, f"{variant}: {log.count(recovery)} recoveries"
    assert "20 of 30 rows are stored" in workspace.log_of("durability.json#unsynced", user=user)


def musl_and_scratch_run(workspace, user):
    workspace.provide("musl", "scratch")
    answers = re.findall(r"\| (\w+) asked (\S+): (.*)", workspace.log_of("greeters.json", user=user))
    musl, go = "musl, user 1000, process 1", "Go, user 65532, process 1"
    servers = {"musl": musl, "musl-server.example": musl, "go": go, "go-server": go}
    assert set(answers) == {(client, *server) for client in ("musl", "Go") for server in servers.items()}, answers


def checks():
    by_user = {"musl": musl_and_scratch_run, "durability": committed_rows_survive, "bug": seeded_bug_is_found,
               "fixed": fixed_version_passes}
    return {**{f"{name}-{suffix}": functools.partial(check, user=user) for name, check in by_user.items()
               for suffix, user in (("root", ROOT), ("user", ORDINARY_USER))},
            "digest": digest_repeats, "forms": forms_give_the_same_run}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=pathlib.Path, metavar="ORRERY")
    parser.add_argument("--images", type=pathlib.Path, default=images_build.DEFAULT_DIRECTORY, metavar="DIR",
                        help="where the images are built and kept (default: build-images)")
    parser.add_argument("--seeds", type=int, default=30, metavar="N", help="seeds of the fixed version (default: 30)")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), metavar="N", help="default: one per CPU")
    parser.add_argument("names", nargs="*", default=[], metavar="CHECK", help=f"default: {', '.join(checks())}")
    arguments = parser.parse_intermixed_args()
    if unknown := [name for name in arguments.names if name not in checks()]:
        parser.error(f"unknown check: {', '.join(unknown)}; expected one of: {', '.join(checks())}")
    os.umask(0o022)

    with tempfile.TemporaryDirectory(prefix="orrery-images-") as temporary:
        @functools.cache
        def workspace():
            needs.root()
            needs.seccomp(arguments.orrery)
            needs.mounts(arguments.orrery)
            needs.program("busybox")
            leave_network_of_host()
            return Workspace(pathlib.Path(temporary), arguments)

        def check(name):
            print(name, flush=True)
            checks()[name](workspace())

        names = arguments.names or checks()
        return run_and_summarise(suite_of({name: functools.partial(check, name) for name in names}))


if __name__ == "__main__":
    sys.exit(main())
