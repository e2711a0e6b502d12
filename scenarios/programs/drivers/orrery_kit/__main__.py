"""python3 -m orrery_kit setup|load|final: the three jobs of a database test."""

import itertools
import os
import random
import sys
import threading
import time
import traceback

from orrery_kit import workloads
from orrery_kit.client import Client, Outcome
from orrery_kit.driver import Driver
from orrery_kit.maintenance import Maintenance
from orrery_kit.output import always, print_line, sometimes
from orrery_kit.settings import Settings, read_settings
from orrery_kit.watch import Watch
from orrery_kit.workloads import FIRST_FINAL_VALUE, Workload

WORKLOADS: dict[str, type[Workload]] = {
    "bank": workloads.Bank, "counter": workloads.Counter, "list-append": workloads.ListAppend, "lock": workloads.Lock,
    "log": workloads.Log, "maintenance": Maintenance, "queue": workloads.Queue, "register": workloads.Register,
    "set": workloads.Set, "watch": Watch,
}
SLOW_CALL_TIMEOUT = 20


def set_up(settings: Settings, chosen: dict[str, Workload]) -> None:
    def prepare(driver: Driver) -> None:
        driver.setup()
        for workload in chosen.values():
            workload.setup(driver)

    client = Client(settings, "", "setup")
    if (outcome := client.insist(lambda: client.call(prepare, SLOW_CALL_TIMEOUT))).type != "ok":
        sys.exit(f"the setup did not succeed within {settings.patience:g}s: {outcome.error}")


def apply_load(settings: Settings, chosen: dict[str, Workload]) -> None:
    end = time.monotonic() + settings.seconds

    def run(client: Client) -> None:
        while time.monotonic() < end:
            time.sleep(random.expovariate(settings.rate))
            chosen[client.workload].step(client)

    clients = [Client(settings, name, f"{name}-{number + 1}", number + offset)
               for offset, name in enumerate(chosen) for number in range(settings.clients)]
    threads = [threading.Thread(target=run, args=(client,)) for client in clients]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    for name, workload in chosen.items():
        workload.finish()
        successes = sum(client.successes for client in clients if client.workload == name)
        print_line(f"{name}: {successes} operations succeeded")
        sometimes(f"{name}: operations succeed during the faults", successes > 0)


def check_workload(client: Client, workload: Workload) -> None:
    for name, attempt in (("a write is served again", lambda: workload.write(client)),
                          ("the final read is served", lambda: workload.final_read(client))):
        outcome = client.insist(attempt)
        always(name, outcome.type == "ok", workload=client.workload, last_error=outcome.error)


def compare_replicas(settings: Settings) -> None:
    """Nothing is written any more, so replicas that lag only need time."""
    if settings.driver.replica_state is Driver.replica_state:
        return
    client = Client(settings, "", "comparison")

    def attempt() -> Outcome:
        outcome = client.call(lambda driver: {each: driver.replica_state(each) for each in settings.servers},
                              SLOW_CALL_TIMEOUT)
        states = {server: state for server, state in (outcome.result or {}).items() if state is not None}
        if all(one == other for one, other in itertools.pairwise(states.values())):
            return outcome
        return Outcome("fail", error="; ".join(f"{server} has {str(state)[:200]}" for server, state in states.items()))

    outcome = client.insist(attempt)
    always("replicas agree", outcome.type == "ok", problem=outcome.error)


def check_finally(settings: Settings, chosen: dict[str, Workload]) -> None:
    for name, workload in chosen.items():
        check_workload(Client(settings, name, f"{name}-final"), workload)
    compare_replicas(settings)


def exit_with_traceback(failure: threading.ExceptHookArgs) -> None:
    traceback.print_exception(failure.exc_value)
    os._exit(1)


def main() -> None:
    jobs = {"setup": set_up, "load": apply_load, "final": check_finally}
    if len(sys.argv) != 2 or sys.argv[1] not in jobs:
        sys.exit(f"usage: {__doc__}")
    settings = read_settings()
    if unknown := [name for name in settings.workloads if name not in WORKLOADS]:
        sys.exit(f"KIT_WORKLOADS: expected some of {', '.join(WORKLOADS)}, found {unknown[0]}")
    threading.excepthook = exit_with_traceback
    values = itertools.count(FIRST_FINAL_VALUE if sys.argv[1] == "final" else 1)
    jobs[sys.argv[1]](settings, {name: WORKLOADS[name](values) for name in settings.workloads})
    os._exit(0)  # threads of the client library may still be waiting for a server


main()
