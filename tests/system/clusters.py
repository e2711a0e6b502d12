#!/usr/bin/env python3
"""Runs real clusters through a partition and a crash, several times each. Every run must pass with the same digest.

The scenarios are in tests/data/clusters/. `.ci/run clusters` provides the servers; tools/test does not run this.
"""

import argparse
import dataclasses
import json
import pathlib
import pwd
import re
import resource
import subprocess
import sys
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, suite_of  # noqa: E402

SECONDS_PER_RUN_MAX = 1800


@dataclasses.dataclass(frozen=True)
class Cluster:
    """What a scenario needs from the machine."""

    version_command: str  # its first word is a required program
    programs: tuple[str, ...] = ()
    modules: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    user: str | None = None


CLUSTERS = {
    "etcd": Cluster("etcd --version"),
    "etcd-3.4.3": Cluster("etcd-3.4.3 --version"),
    "galera": Cluster("mariadbd --version", ("mariadb-install-db", "rsync", "ss"), ("pymysql",),
                      ("/usr/lib/galera/libgalera_smm.so",), user="mysql"),
    "mongodb": Cluster("mongod --version", modules=("pymongo",)),
    "nats": Cluster("nats-server --version"),
    "patroni": Cluster("patroni --version", ("etcd", "postgres"), ("psycopg2",), user="postgres"),
    "postgresql": Cluster("postgres --version", ("initdb", "pg_basebackup"), ("psycopg2",), user="postgres"),
    # `rabbitmqctl version` would leave an epmd running on the host, which listens on every interface.
    "rabbitmq": Cluster("dpkg-query --show rabbitmq-server", ("rabbitmq-server",), ("pika",)),
    "seaweedfs": Cluster("weed version"),
    "valkey": Cluster("valkey-server --version", ("valkey-cli",), ("redis",)),
}


def require(orrery: pathlib.Path, cluster: Cluster) -> None:
    needs.seccomp(orrery)
    needs.mounts(orrery)
    for program in (cluster.version_command.split()[0], "python3", *cluster.programs):
        needs.program(program)
    for path in cluster.files:
        needs.file(path)
    for module in cluster.modules:  # clients use the python3 on PATH, which need not be the one that runs this script
        imported = subprocess.run(["python3", "-c", f"import {module}"], capture_output=True, check=False)
        needs.that(imported.returncode == 0, f"the Python module {module}")
    if cluster.user is not None:
        needs.root()
        needs.that(any(account.pw_name == cluster.user for account in pwd.getpwall()), f"the user {cluster.user}")


def version_of(cluster: Cluster) -> str:
    printed = subprocess.run(cluster.version_command.split(), capture_output=True, text=True, check=False).stdout
    match = re.search(r"\d+(\.\d+)+", printed)
    return match[0] if match else "unknown"


def cpu_seconds_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def run_once(orrery: pathlib.Path, name: str) -> Any:
    ran = subprocess.run([orrery, "run", f"{name}.json", "--json"], cwd=TESTS / "data/clusters", capture_output=True,
                         text=True, timeout=SECONDS_PER_RUN_MAX, check=False)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    (result,) = json.loads(ran.stdout)["results"]
    assert result["outcome"] == "pass", ran.stdout
    return result


def check(orrery: pathlib.Path, name: str, runs: int) -> None:
    require(orrery, CLUSTERS[name])
    print(f"{name}: version {version_of(CLUSTERS[name])}", flush=True)
    digests = set()
    for _ in range(runs):
        cpu_before = cpu_seconds_of_children()
        result = run_once(orrery, name)
        digests.add(result["digest"])
        print(f"  digest {result['digest']}, {result['simulated_ns'] / 1e9:.1f} s simulated, "
              f"{cpu_seconds_of_children() - cpu_before:.1f} s of CPU time", flush=True)
    assert len(digests) == 1, f"{len(digests)} digests in {runs} runs; compare two runs with ORRERY_SYSCALL_LOG=FILE"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=pathlib.Path, metavar="ORRERY")
    parser.add_argument("--runs", type=int, default=2, metavar="N", help="runs of each cluster (default: 2)")
    parser.add_argument("names", nargs="*", default=[], metavar="NAME", help=f"default: {', '.join(CLUSTERS)}")
    arguments = parser.parse_intermixed_args()
    if arguments.runs < 1:
        parser.error("--runs must be at least 1")
    if unknown := [name for name in arguments.names if name not in CLUSTERS]:
        parser.error(f"unknown cluster: {', '.join(unknown)}; expected one of: {', '.join(CLUSTERS)}")
    orrery = arguments.orrery.resolve()
    checks = {name: lambda name=name: check(orrery, name, arguments.runs) for name in arguments.names or CLUSTERS}
    return run_and_summarise(suite_of(checks))


if __name__ == "__main__":
    sys.exit(main())
