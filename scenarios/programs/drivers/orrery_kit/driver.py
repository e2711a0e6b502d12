"""What a driver implements. It needs only the methods of the workloads that it supports.

A method that returns has succeeded. One that raises an exception has an unknown outcome, unless the exception is
`Rejected` or `classify()` turns it into one. A driver never retries a write, and needs no timeouts: the kit abandons a
call that takes too long.
"""

import dataclasses
from collections.abc import Iterator
from typing import Any

Step = list[Any]  # ["r", key, values] or ["append", key, value]; keys and values are integers


class Rejected(Exception):
    """The operation certainly had no effect, as after a serialization failure. The connection is still good."""


class Unavailable(Rejected):
    """Likewise, but the client should try another server, for example because this one is a replica."""


class Compacted(Exception):
    """A watch cannot start or go on, because the server has only the revisions from `revision` on."""

    def __init__(self, revision: int) -> None:
        super().__init__(revision)
        self.revision = revision


@dataclasses.dataclass(frozen=True)
class WatchEvent:
    """Without a key it is a progress report: no event up to that revision is still to come."""

    revision: int
    key: int | None = None
    value: int | None = None  # None: the key was deleted


@dataclasses.dataclass(frozen=True)
class FencingToken:
    """What acquire() returns instead of True, if each holder of the lock gets a higher number than the one before."""

    number: int


class Driver:
    """One client's connection. Only one thread uses it. The constructor connects, or raises any exception."""

    def __init__(self, server: str, servers: list[str]) -> None:
        self.server = server
        self.servers = servers

    def close(self) -> None:
        """Releases the connection. Exceptions are ignored."""

    def classify(self, error: Exception) -> type[Rejected] | None:
        """Says whether an exception of the client library proves that the operation had no effect."""
        return None

    def setup(self) -> None:
        """Forms the cluster and creates tables. It is retried, also on other servers, until it returns."""

    def replica_state(self, server: str) -> object:
        """The data that one server holds, for comparing replicas. None: this server holds no replica."""
        return None

    # register
    def read(self, key: int) -> int | None:
        raise NotImplementedError

    def write(self, key: int, value: int) -> None:
        raise NotImplementedError

    def compare_and_set(self, key: int, old: int, new: int) -> bool:
        raise NotImplementedError

    # set
    def add(self, element: int) -> None:
        raise NotImplementedError

    def read_set(self) -> list[int]:
        raise NotImplementedError

    # counter
    def increment(self, amount: int) -> None:
        raise NotImplementedError

    def read_counter(self) -> int:
        raise NotImplementedError

    # bank
    def open_accounts(self, balances: dict[int, int]) -> None:
        """Must be idempotent."""
        raise NotImplementedError

    def transfer(self, source: int, target: int, amount: int) -> None:
        """Raises Rejected if the source has less than the amount."""
        raise NotImplementedError

    def balances(self) -> dict[int, int]:
        raise NotImplementedError

    # list-append
    def transact(self, steps: list[Step]) -> list[Step]:
        """Runs the steps in one transaction, and returns them with a list in each read."""
        raise NotImplementedError

    # queue
    def enqueue(self, value: int) -> None:
        raise NotImplementedError

    def dequeue(self) -> int | None:
        """Takes and acknowledges a value. None: the queue is empty."""
        raise NotImplementedError

    # log
    def append(self, key: int, value: int) -> int:
        """Returns the record's offset."""
        raise NotImplementedError

    def poll(self, key: int, offset: int) -> list[tuple[int, int]]:
        """The first records at or after the offset, each as (offset, value). Empty only if there are none."""
        raise NotImplementedError

    # lock
    def acquire(self, key: int) -> bool | FencingToken:
        raise NotImplementedError

    def release(self, key: int) -> None:
        raise NotImplementedError

    # maintenance
    def maintain(self) -> None:
        """Does one routine task of an operator, chosen at random. It must not change the data."""
        raise NotImplementedError

    def check_integrity(self) -> str:
        """Runs the database's own check. Returns what is damaged, or an empty string."""
        raise NotImplementedError

    # watch
    def change(self, key: int, value: int | None) -> int | None:
        """Sets or deletes a watched key. Returns the revision of the change; None if there was nothing to delete."""
        raise NotImplementedError

    def watch(self, revision: int) -> Iterator[WatchEvent]:
        """Yields the changes from that revision on. May raise Compacted."""
        raise NotImplementedError

    def compact(self, revision: int) -> None:
        """Discards the revisions before this one, if the system can."""
