"""The workloads. Each generates operations and records them; Orrery's checkers decide whether the history is valid.

Every value is written only once, so that a checker can tell which write a read has seen.
"""

import random
import time
from collections.abc import Iterator

from orrery_kit.client import Client, Outcome
from orrery_kit.driver import Driver, Rejected, Step

FINAL_READ_TIMEOUT = 20


def require(is_done: bool) -> None:
    if not is_done:
        raise Rejected("refused")


class Workload:
    """One instance serves all clients of a job. `values` yields numbers that no other job uses."""

    def __init__(self, values: Iterator[int]) -> None:
        self.values = values

    def setup(self, driver: Driver) -> None:
        """Retried until it returns."""

    def write(self, client: Client) -> Outcome:
        """An operation that changes something. After the faults, one must succeed."""
        raise NotImplementedError

    def read(self, client: Client) -> Outcome:
        raise NotImplementedError

    def step(self, client: Client) -> None:
        (self.write if random.random() < 0.6 else self.read)(client)

    def final_read(self, client: Client) -> Outcome:
        """Retried until it succeeds."""
        return self.read(client)

    def finish(self) -> None:
        """Called when the load is over."""


class Register(Workload):
    """Few keys, so that clients conflict. A key is replaced after some writes, as unknown ones slow the check."""

    KEYS = 2
    WRITES_PER_KEY = 100

    def __init__(self, values: Iterator[int]) -> None:
        super().__init__(values)
        self.writes = 0
        self.last_seen: dict[int, int] = {}

    def key(self) -> int:
        return self.writes // self.WRITES_PER_KEY + random.randrange(self.KEYS)

    def write(self, client: Client) -> Outcome:
        self.writes += 1
        key, new = self.key(), next(self.values)
        if (old := self.last_seen.pop(key, 0)) == 0:  # values start at 1
            return client.perform("write", lambda driver: driver.write(key, new), key=key, value=new)
        return client.perform("cas", lambda driver: require(driver.compare_and_set(key, old, new)), key=key,
                              value=[old, new])

    def read(self, client: Client) -> Outcome:
        key = self.key()
        outcome = client.perform("read", lambda driver: driver.read(key), key=key, on_error="fail")
        if outcome.result is not None:
            self.last_seen[key] = outcome.result
        return outcome


class Set(Workload):
    def write(self, client: Client) -> Outcome:
        element = next(self.values)
        return client.perform("add", lambda driver: driver.add(element), value=element)

    def read(self, client: Client) -> Outcome:
        return client.perform("read", lambda driver: sorted(driver.read_set()), on_error="fail")

    def step(self, client: Client) -> None:
        (self.write if random.random() < 0.95 else self.read)(client)

    def final_read(self, client: Client) -> Outcome:
        time.sleep(2)  # what a lagging replica lacks in this read counts as lost, not as stale
        return client.perform("read", lambda driver: sorted(driver.read_set()), on_error="fail",
                              timeout=FINAL_READ_TIMEOUT, final=True)


class Counter(Workload):
    def write(self, client: Client) -> Outcome:
        amount = random.randint(1, 5)
        return client.perform("add", lambda driver: driver.increment(amount), value=amount)

    def read(self, client: Client) -> Outcome:
        return client.perform("read", lambda driver: driver.read_counter(), on_error="fail")


class Bank(Workload):
    ACCOUNTS = 5
    BALANCE = 20

    def setup(self, driver: Driver) -> None:
        driver.open_accounts(dict.fromkeys(range(self.ACCOUNTS), self.BALANCE))

    def write(self, client: Client) -> Outcome:
        source, target = random.sample(range(self.ACCOUNTS), 2)
        amount = random.randint(1, 10)
        return client.perform("transfer", lambda driver: driver.transfer(source, target, amount),
                              value={"from": source, "to": target, "amount": amount})

    def read(self, client: Client) -> Outcome:
        return client.perform("read", lambda driver: driver.balances(), on_error="fail",
                              value={"total": self.ACCOUNTS * self.BALANCE, "accounts": self.ACCOUNTS})


class ListAppend(Workload):
    """As in Elle, a key is replaced after a few appends. That keeps lists short, and makes many appends inserts."""

    KEYS = 3
    APPENDS_PER_KEY = 8

    def __init__(self, values: Iterator[int]) -> None:
        super().__init__(values)
        self.appends_left = {next(values): self.APPENDS_PER_KEY for _ in range(self.KEYS)}

    def random_step(self, appends: bool) -> Step:
        key, left = random.choice(list(self.appends_left.items()))
        if not appends:
            return ["r", key, None]
        if left > 1:
            self.appends_left[key] = left - 1
        elif self.appends_left.pop(key, None):
            self.appends_left[next(self.values)] = random.randint(1, self.APPENDS_PER_KEY)
        return ["append", key, next(self.values)]

    def transaction(self, client: Client, appends: list[bool]) -> Outcome:
        steps = [self.random_step(each) for each in appends]
        return client.perform("txn", lambda driver: driver.transact([list(each) for each in steps]), value=steps,
                              on_error=None if any(appends) else "fail")

    def write(self, client: Client) -> Outcome:
        appends = [True] + [random.random() < 0.4 for _ in range(random.randrange(4))]
        random.shuffle(appends)
        return self.transaction(client, appends)

    def read(self, client: Client) -> Outcome:
        return self.transaction(client, [False] * random.randint(1, 3))


class Queue(Workload):
    EMPTY_POLLS = 10  # a broker may need some time to requeue what a dead client had taken

    def write(self, client: Client) -> Outcome:
        value = next(self.values)
        return client.perform("enqueue", lambda driver: driver.enqueue(value), value=value)

    def read(self, client: Client) -> Outcome:
        return client.perform("dequeue", lambda driver: driver.dequeue())

    def final_read(self, client: Client) -> Outcome:
        """Values are taken one by one, so that an error in between loses none of them."""
        for _ in range(self.EMPTY_POLLS):
            while (outcome := self.read(client)).result is not None:
                pass
            if outcome.type != "ok":
                return outcome
            time.sleep(0.5)
        return client.perform("drain", lambda driver: list(iter(driver.dequeue, None)), timeout=FINAL_READ_TIMEOUT)


class Log(Workload):
    KEYS = 2

    def __init__(self, values: Iterator[int]) -> None:
        super().__init__(values)
        self.positions: dict[tuple[str, int], int] = {}  # by client and key

    def write(self, client: Client) -> Outcome:
        key, value = random.randrange(self.KEYS), next(self.values)
        return client.perform("append", lambda driver: driver.append(key, value), key=key, value=value)

    def read(self, client: Client) -> Outcome:
        key = random.randrange(self.KEYS)
        offset = self.positions.get((client.name, key), 0)
        outcome = client.perform("poll", lambda driver: driver.poll(key, offset), key=key, value=offset,
                                 on_error="fail")
        if outcome.result:
            self.positions[client.name, key] = outcome.result[-1][0] + 1
        return outcome

    def read_all(self, client: Client, key: int) -> Outcome:
        def poll_to_end(driver: Driver) -> list[tuple[int, int]]:
            records: list[tuple[int, int]] = []
            while more := driver.poll(key, records[-1][0] + 1 if records else 0):
                records += more
            return records

        return client.perform("poll", poll_to_end, key=key, value=0, on_error="fail", timeout=FINAL_READ_TIMEOUT,
                              final=True)

    def final_read(self, client: Client) -> Outcome:
        outcomes = [self.read_all(client, key) for key in range(self.KEYS)]
        return next((each for each in outcomes if each.type != "ok"), outcomes[0])


class Lock(Workload):
    """A release that reports an error may still free the lock, if only because the server ends the session."""

    def write(self, client: Client) -> Outcome:
        outcome = client.perform("acquire", lambda driver: require(driver.acquire(0)), key=0)
        if outcome.type == "ok":
            time.sleep(random.uniform(0, 0.3))
            client.perform("release", lambda driver: driver.release(0), key=0, on_error="info")
        return outcome

    def read(self, client: Client) -> Outcome:
        return self.write(client)
