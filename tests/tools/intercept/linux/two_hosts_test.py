#!/usr/bin/env python3
"""What each end of a connection sees after a fault of a host or a firewall, on Linux and in Orrery.

Usage: two_hosts_test.py ORRERY
"""

import functools
import pathlib
import sys
import tempfile
from typing import NamedTuple

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
import oracle  # noqa: E402
from unittest_summary import run_and_summarise, suite_of  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
PEERS = f"/usr/bin/python3 -Su {oracle.DATA}/two_hosts/peers.py"
UNSHARE = ["unshare", "--map-root-user", "--net", "--pid", "--mount-proc", "--fork", "--kill-child"]
IN_USE, FREE = "bind EADDRINUSE", "bind None"
UNNOTICED = ["unnoticed EAGAIN", "send 1", "bytes until EOF ECONNRESET"]
FIREWALL_FAULTS = {"reset": {"at": "1s", "tcp_reset": "s"},
                   "forget": {"at": "0s", "tcp_drop_idle": "s", "idle": "1s"}}


def watched(error: str) -> list[str]:
    return 2 * ["poll True", "recv b'early'", f"recv {error}", "recv b''", "send EPIPE"]


class Case(NamedTuple):
    state: str  # of the server's socket
    faults: str
    action: str  # of the client, afterwards
    results: list[str]  # the server's first


CASES = {
    "a kill sends a FIN": Case("idle", "kill", "read", [IN_USE, "bytes until EOF 0"]),
    "a kill with unread data sends a RST": Case("unread", "kill", "read", [FREE, "bytes until EOF ECONNRESET"]),
    "a kill with SO_LINGER 0 sends a RST": Case("abort", "kill", "read", [FREE, "bytes until EOF ECONNRESET"]),
    "written data outlives the process": Case("unsent", "kill", "read", [IN_USE, "bytes until EOF 60000"]),
    "a lost FIN is sent again": Case("idle", "partition kill heal", "read", [IN_USE, "bytes until EOF 0"]),
    "lost data is sent again": Case("unsent", "partition kill heal", "read", [IN_USE, "bytes until EOF 60000"]),
    "a lost RST is not sent again": Case("abort", "partition kill heal", "send", [FREE, *UNNOTICED]),
    "a power failure sends nothing": Case("idle", "power", "send", [FREE, *UNNOTICED]),
    "a reset comes after the data that has arrived": Case("watch", "reset", "watch", watched("ECONNRESET")),
    "keepalive notices a dropped connection": Case("watch", "forget", "watch", watched("ETIMEDOUT")),
}


def results_in(lines: list[str]) -> list[str]:
    return [line.removeprefix("result ") for line in lines if line.startswith("result ")]


def execute_in_namespaces(*command: str) -> tuple[int | None, str, str]:
    with tempfile.TemporaryDirectory() as empty:
        return oracle.execute([*UNSHARE, *command], pathlib.Path(empty), {"PATH": oracle.SYSTEM_PATH},
                              oracle.TIME_LIMIT)


def check_linux(case: Case) -> None:
    for program in ("ip", "nft", "nsenter", "unshare"):
        needs.program(program, oracle.SYSTEM_PATH)
    probe = "ip link add name near type veth peer name far && nft add table ip probe"
    needs.that(execute_in_namespaces("sh", "-c", probe)[0] == 0, "user namespaces with veth and nftables")
    status, out, err = execute_in_namespaces(sys.executable, str(pathlib.Path(__file__).with_name("native_hosts.py")),
                                             f"{PEERS} server {case.state}", f"{PEERS} client {case.action}",
                                             *case.faults.split())
    assert (status, results_in(out.splitlines())) == (0, case.results), out + err


def faults_of(case: Case) -> list[dict[str, str]]:
    if case.faults in FIREWALL_FAULTS:
        return [FIREWALL_FAULTS[case.faults]]
    faults = [{"at": "2s", "crash": "s", "lose": "unsynced" if "power" in case.faults else "nothing", "for": "500ms"}]
    if "partition" in case.faults:
        faults.append({"at": "1s", "isolate": "s", "for": "3s"})
    return faults


def check_orrery(case: Case) -> None:
    needs.seccomp(ORRERY)
    needs.mounts(ORRERY)
    scenario = {"orrery": 1, "name": "two hosts", "duration": "60s", "faults": faults_of(case),
                "check": ["!defaults", "programs.runs_on"],
                "system": {"kind": "programs", "nodes": {"s": f"exec {PEERS} server {case.state}"},
                           "drivers": {"c": f"{PEERS} client {case.action}"}}}
    run = oracle.run_scenario(ORRERY, scenario, oracle.DATA)
    assert results_in(run.printed("s") + run.printed("c")) == case.results, run.stdout + run.stderr + run.log


if __name__ == "__main__":
    sys.exit(run_and_summarise(suite_of({
        f"{name} ({side})": functools.partial(check, case)
        for name, case in CASES.items() for side, check in (("Linux", check_linux), ("Orrery", check_orrery))})))
