#!/usr/bin/env python3
"""Runs each preset and its real product under the same faults and load, and compares what their clients measure.

The scenarios are in tests/data/presets/. `.ci/run presets` provides the servers; tools/test does not run this.
"""

import argparse
import dataclasses
import functools
import json
import pathlib
import pwd
import resource
import subprocess
import sys
from typing import Any

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, suite_of  # noqa: E402

SCENARIOS = TESTS / "data/presets"
SECONDS_PER_COMMAND_MAX = 1800
TOLERANCE = 0.2
# If both sides are below these, clients noticed nothing, and a ratio would compare only noise.
NEGLIGIBLE_OUTAGE_SECONDS = 0.05
NEGLIGIBLE_FAILURES = 0.001

Patch = dict[str, Any]  # values by their paths in a scenario


@dataclasses.dataclass(frozen=True)
class Setting:
    """One configuration of a product, in its own terms and in the model's."""

    name: str
    real: Patch
    model: Patch
    both: Patch = dataclasses.field(default_factory=dict)
    restart_after: str = ""  # a downtime that is too short for a failover
    own_faults: tuple["Setting", ...] = ()  # faults that only this product is tested with, as further patches


def rolling_restart(nodes: str, downtime: int, pause: int) -> Patch:
    """Kills one node after another. Times are in milliseconds."""
    return {"crash": nodes, "lose": "nothing", "for": f"{downtime}ms", "stagger": f"{downtime + pause}ms"}


def etcd(election_timeout: int, heartbeat_interval: int) -> Setting:
    flags = f"--election-timeout {election_timeout} --heartbeat-interval {heartbeat_interval}"
    ticks = election_timeout // heartbeat_interval
    downtime = 3 * election_timeout
    one_round = 3 * (downtime + 2000)
    shortest, longest = (ticks - 1) * heartbeat_interval, (2 * ticks - 1) * heartbeat_interval
    return Setting(flags, {"system.environment": {"SETTINGS": flags}},
                   {"system.election_timeout": f"{shortest}ms..{longest}ms",
                    "system.heartbeat": f"{heartbeat_interval}ms"},
                   {"faults.fault.for": f"{downtime}ms", "duration": f"{13 * (downtime + 4500)}ms",
                    "faults.fault.every": f"{downtime + 4000}ms..{downtime + 4500}ms"},
                   own_faults=(Setting("rolling-restart", {}, {}, {
                       "faults": [{**rolling_restart("[n1,n2,n3]", downtime, 2000), "at": f"{6000 + i * one_round}ms"}
                                  for i in range(3)], "duration": f"{6000 + 3 * one_round}ms"}),))


def sentinel_faults(down_after: int) -> tuple[Setting, ...]:
    def fault(name: str, duration: int, *faults: Patch) -> Setting:
        return Setting(name, {}, {}, {"faults": faults, "duration": f"{duration}ms"})

    def with_primary(name: str, duration: int, crashed: str, of_monitors: Patch) -> Setting:
        return fault(name, duration, {"id": "first", "at": "8s..9s", "crash": crashed, "permanent": True},
                     {"when": "fault first started", **of_monitors})

    turn = down_after + 12_000  # each host has a server and a Sentinel, and is down for long enough to fail over
    restarts = [{"at": f"{4000 + i * turn}ms..{5000 + i * turn}ms", "crash": f"[n{i + 1},m{i + 1}]", "lose": "nothing",
                 "for": f"{down_after + 4000}ms"} for i in range(3)]
    split_vote = with_primary("split-vote", down_after + 35_000, "[n1,m1]",
                              {"degrade": "m2<->m3", "latency": "900ms", "for": f"{down_after + 7000}ms"})
    settings = [f"sentinel down-after-milliseconds store {down_after}", "sentinel failover-timeout store 8000"]
    return (fault("rolling-restart", 3 * turn, *restarts),
            with_primary("monitors-down", down_after + 20_000, "n1", {"crash": "[m1,m2,m3]", "for": "5s"}),
            with_primary("monitors-paused", 48_000, "n1", {"pause": "[m2,m3]", "for": "3500ms"}),
            dataclasses.replace(split_vote, real={"system.files": {"settings.conf": settings}},
                                model={"system.failover_timeout": "8s"}))


def sentinel(down_after: int) -> Setting:
    ping_period = min(down_after, 1000)
    return Setting(f"down-after-milliseconds {down_after}",
                   {"system.files": {"settings.conf": f"sentinel down-after-milliseconds store {down_after}"}},
                   {"system.dead_after": f"{down_after + ping_period}ms", "system.heartbeat": f"{ping_period}ms"},
                   {"duration": f"{down_after + 10_000}ms"}, f"{down_after // 2}ms", sentinel_faults(down_after))


def patroni_faults(ttl: int, loop_wait: int, retry_timeout: int) -> tuple[Setting, ...]:
    def etcd_fails(name: str, downtime: int, lose: str) -> Setting:
        fault = {"at": f"15s..{15 + loop_wait}s", "for": f"{downtime}ms", "lose": lose}
        return Setting(name, {"faults": [{**fault, "crash": "etcd"}]},
                       {"faults": [{**fault, "crash": "monitors"}], "check": ["!unchecked.property"]},
                       {"duration": f"{1000 * (20 + 2 * loop_wait) + downtime}ms"})

    downtime = 500 * (ttl - loop_wait)
    return (Setting("rolling-restart", {}, {}, {
                "faults": [{**rolling_restart("[n1,n2]", downtime, 5000), "at": "15s..16s"}],
                "duration": f"{25_000 + 2 * downtime}ms"}),
            etcd_fails("monitors-down", 1000 * (loop_wait + retry_timeout + 10), "unsynced"),
            etcd_fails("monitors-restart", 500 * retry_timeout, "nothing"))


def patroni(ttl: int, loop_wait: int, retry_timeout: int) -> Setting:
    text = f"ttl: {ttl}, loop_wait: {loop_wait}, retry_timeout: {retry_timeout}"
    return Setting(text, {"system.files": {"settings.yml": f"bootstrap: {{dcs: {{{text}}}}}"}},
                   {"system.dead_after": f"{ttl}s", "system.heartbeat": f"{loop_wait}s",
                    "system.lease": f"{loop_wait + retry_timeout}s"},
                   {"faults.fault.at": f"15s..{15 + loop_wait}s", "duration": f"{20 + loop_wait + ttl}s"},
                   f"{(ttl - loop_wait) // 2}s", patroni_faults(ttl, loop_wait, retry_timeout))


def error_replies(name: str, backends: str, *affected: str) -> Setting:
    """For 10 s, these backends answer "requests", "checks" or both with an error."""
    files = " ".join(f"{each}.fail" for each in affected)
    errors = {"share": 1, "from": "3.3s", "until": "13.3s", "affects": "both" if affected[1:] else affected[0]}
    return Setting(name, {"faults": [{"at": "3.3s", "exec": backends,
                                      "command": f"touch {files}; sleep 10; rm {files}"}]},
                   {"faults": [], "per_node": {node: {"errors": errors} for node in backends.strip("[]").split(",")}})


BALANCER_FAULTS = (
    error_replies("errors", "b1", "requests"),
    error_replies("broken", "b1", "requests", "checks"),
    error_replies("unhealthy", "[b1,b2,b3]", "checks"),
    Setting("rolling-restart", {}, {}, {"faults.fault.crash": "[b1,b2,b3]", "faults.fault.lose": "nothing",
                                        "faults.fault.for": "2500ms", "faults.fault.stagger": "3s"}),
    Setting("only-backend", {"system.environment.OMIT": "# other"}, {"system.backends": 1},
            {"faults.fault.lose": "nothing", "faults.fault.for": "2500ms"}),
    Setting("impatient-clients", {"system.environment.RETRY": "0.3", "system.environment.TIMEOUT": "0.3"},
            {"workload.load.timeout": "300ms"}))


def nginx(timeout: int, max_fails: int, fail_timeout: int, tries: int) -> Setting:
    server = f"max_fails={max_fails} fail_timeout={fail_timeout}s"
    proxy = f"proxy_connect_timeout {timeout}ms; proxy_read_timeout {timeout}ms; proxy_next_upstream_tries {tries};"
    return Setting(f"timeouts {timeout}ms, {server}, tries {tries}",
                   {"system.environment": {"SERVER": server, "PROXY": proxy}},
                   {"system.balancer.timeout": f"{timeout}ms", "system.balancer.max_fails": max_fails,
                    "system.balancer.fail_timeout": f"{fail_timeout}s", "system.retry.attempts": tries - 1},
                   own_faults=BALANCER_FAULTS)


def haproxy(timeout: int, inter: int, fall: int, retries: int) -> Setting:
    return Setting(f"timeouts {timeout}ms, inter {inter}ms, fall {fall}, retries {retries}",
                   {"system.environment": {"WAIT": f"{timeout}ms", "INTER": f"{inter}ms", "FALL": str(fall),
                                           "RETRIES": str(retries)}},
                   {"system.balancer.timeout": f"{timeout}ms", "system.health.interval": f"{inter}ms",
                    "system.health.unhealthy": fall, "system.retry.attempts": retries}, own_faults=BALANCER_FAULTS)


@dataclasses.dataclass(frozen=True)
class Product:
    settings: tuple[Setting, ...]
    held_out: tuple[Setting, ...]  # not to be looked at while a model is changed
    runs: int  # of the real servers
    programs: tuple[str, ...]
    modules: tuple[str, ...] = ()
    limits: tuple[str, ...] = ()  # the faults for which the manual says that the model differs


PRODUCTS = {
    "etcd": Product((etcd(1000, 100), etcd(500, 50)), (etcd(1200, 200), etcd(1600, 100)), 3, ("etcd",)),
    "redis-sentinel": Product((sentinel(1000), sentinel(5000)), (sentinel(500), sentinel(12_000)), 7,
                              ("redis-server",), ("redis",)),
    "patroni": Product((patroni(30, 10, 10), patroni(20, 2, 3)), (patroni(45, 5, 15), patroni(25, 7, 6)), 3,
                       ("patroni", "etcd", "initdb"), ("psycopg2",), limits=("monitors-down",)),
    "nginx": Product((nginx(1000, 1, 10, 3), nginx(2000, 3, 5, 1)), (nginx(800, 2, 4, 2), nginx(2500, 1, 2, 1)), 3,
                     ("nginx",)),
    "haproxy": Product((haproxy(1000, 2000, 3, 3), haproxy(2000, 1000, 2, 0)),
                       (haproxy(700, 1200, 4, 0), haproxy(2500, 2500, 2, 1)), 3,
                       ("haproxy", "nginx")),
}
OWN_FAULTS = {fault.name: None for product in PRODUCTS.values() for fault in product.settings[0].own_faults}
FAULTS = ("crash", "isolate", "pause", "kill", "restart")
MODEL_RUNS_PER_REAL_RUN = 20


@dataclasses.dataclass(frozen=True)
class Result:
    outage: float  # the median, in seconds
    failed: float  # the median fraction of a run's operations
    cpu: float  # seconds per run


def fault_patch(product: str, setting: Setting, kind: str) -> Patch:
    """Turns the scenario's crash, which is a power failure, into another fault."""
    if kind in ("isolate", "pause"):
        target = json.loads((SCENARIOS / f"{product}.json").read_text())["faults"][0]["crash"]
        return {"faults.fault.crash": None, f"faults.fault.{kind}": target}
    if kind == "restart":
        return {"faults.fault.permanent": None, "faults.fault.for": setting.restart_after}
    return {"faults.fault.lose": "nothing"} if kind == "kill" else {}


def cpu_seconds_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(orrery: pathlib.Path, scenario: str, patch: Patch, runs: int) -> Result:
    settings = [f"--set={path}={json.dumps(value)}" for path, value in {**patch, "runs": runs}.items()]
    cpu_before = cpu_seconds_of_children()
    ran = subprocess.run([orrery, "run", scenario, "--json", *settings], cwd=SCENARIOS, capture_output=True, text=True,
                         timeout=SECONDS_PER_COMMAND_MAX, check=False)
    cpu = cpu_seconds_of_children() - cpu_before
    assert ran.returncode == 0, f"{ran.args}\n{ran.stdout}{ran.stderr}"
    (result,) = json.loads(ran.stdout)["results"]
    medians = {each["name"]: each["p50"] for each in result["measurements"]}
    assert medians["service.failed"] != 1_000_000, f"no operation succeeded: {ran.args}"
    return Result(medians["service.outage"] / 1e9, medians["service.failed"] / 1e6, cpu / runs)


def difference(model: float, real: float, negligible: float) -> tuple[str, bool]:
    """The difference as text, and whether it is acceptable."""
    if max(model, real) < negligible:
        return "both negligible", True
    if real == 0:
        return "only in the model", False
    return f"{model / real - 1:+.0%}", abs(model / real - 1) <= TOLERANCE


def require(orrery: pathlib.Path, name: str) -> None:
    needs.seccomp(orrery)
    needs.mounts(orrery)
    for program in ("python3", *PRODUCTS[name].programs):
        needs.program(program)
    for module in PRODUCTS[name].modules:  # the client uses the python3 on PATH, which need not be this one
        imported = subprocess.run(["python3", "-c", f"import {module}"], capture_output=True, check=False)
        needs.that(imported.returncode == 0, f"the Python module {module}")
    if name == "patroni":
        needs.root()
        needs.that(any(account.pw_name == "postgres" for account in pwd.getpwall()), "the user postgres")


def compare(orrery: pathlib.Path, name: str, setting: Setting, fault: str, runs: int) -> None:
    require(orrery, name)
    both = {**setting.both, **fault_patch(name, setting, fault)}
    real = measure(orrery, f"{name}.json#real", {**both, **setting.real}, runs)
    model = measure(orrery, f"{name}.json#model", {**both, **setting.model}, runs * MODEL_RUNS_PER_REAL_RUN)
    outage, outage_agrees = difference(model.outage, real.outage, NEGLIGIBLE_OUTAGE_SECONDS)
    failed, failed_agrees = difference(model.failed, real.failed, NEGLIGIBLE_FAILURES)
    is_limit = fault in PRODUCTS[name].limits
    print(f"{name}, {setting.name}, {fault}{' (a stated limit)' if is_limit else ''}\n"
          f"  outage  model {model.outage:.3f} s, real {real.outage:.3f} s: {outage}\n"
          f"  failed  model {model.failed:.2%}, real {real.failed:.2%}: {failed}\n"
          f"  CPU     model {model.cpu * 1000:.1f} ms, real {real.cpu * 1000:.0f} ms: 1/{real.cpu / model.cpu:.0f}",
          flush=True)
    assert is_limit or (outage_agrees and failed_agrees), f"the model differs by more than {TOLERANCE:.0%}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=pathlib.Path, metavar="ORRERY")
    parser.add_argument("names", nargs="*", default=[], metavar="PRODUCT", help=f"default: {', '.join(PRODUCTS)}")
    parser.add_argument("--fault", action="append", choices=(*FAULTS, *OWN_FAULTS),
                        help="only this fault; repeatable")
    parser.add_argument("--held-out", action="store_true", help="use the settings of the benchmarks page")
    arguments = parser.parse_intermixed_args()
    if unknown := [name for name in arguments.names if name not in PRODUCTS]:
        parser.error(f"unknown product: {', '.join(unknown)}; expected one of: {', '.join(PRODUCTS)}")
    checks = {}
    for name in arguments.names or PRODUCTS:
        product = PRODUCTS[name]
        for setting in product.held_out if arguments.held_out else product.settings:
            for fault in arguments.fault or FAULTS:
                if fault in FAULTS and (fault != "restart" or setting.restart_after):
                    checks[f"{name}, {setting.name}, {fault}"] = functools.partial(
                        compare, arguments.orrery.resolve(), name, setting, fault, product.runs)
            for own in setting.own_faults:
                if own.name in (arguments.fault or [own.name]):
                    patched = Setting(setting.name, setting.real | own.real, setting.model | own.model, own.both)
                    checks[f"{name}, {setting.name}, {own.name}"] = functools.partial(
                        compare, arguments.orrery.resolve(), name, patched, own.name, product.runs)
    return run_and_summarise(suite_of(checks))


if __name__ == "__main__":
    sys.exit(main())
