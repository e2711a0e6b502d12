"""ZooKeeper through kazoo. Each client has its own session with one server."""

import contextlib
import logging

from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError, NodeExistsError, NoNodeError

from orrery_kit import Driver, FencingToken, Rejected

SESSION_SECONDS = 10
logging.disable()  # kazoo logs a traceback for a lost connection


class ZooKeeper(Driver):
    def __init__(self, server: str, servers: list[str]) -> None:
        super().__init__(server, servers)
        self.client = KazooClient(server, timeout=SESSION_SECONDS, connection_retry={"max_tries": 0})
        self.client.start(timeout=1)

    def close(self) -> None:
        self.client.stop()
        self.client.close()

    def classify(self, error: Exception) -> type[Rejected] | None:
        return Rejected if isinstance(error, (BadVersionError, NodeExistsError, NoNodeError)) else None

    def catch_up(self) -> None:
        """Only a write makes the session's next read linearizable; sync() does not wait for a quorum."""
        self.client.set("/barrier", b"")

    def setup(self) -> None:
        for path in ("/barrier", "/locks", "/registers", "/set"):
            self.client.ensure_path(path)
        for server in self.servers:
            self.replica_state(server)

    def replica_state(self, server: str) -> object:
        with contextlib.closing(ZooKeeper(server, self.servers)) as replica:
            client = replica.client
            elements = frozenset(map(int, client.get_children("/set")))
            return {"elements": len(elements), "hash": hash(elements), "barriers": client.exists("/barrier").version,
                    "registers": {key: client.get(f"/registers/{key}")[0] for key in client.get_children("/registers")}}

    def read(self, key: int) -> int | None:
        self.catch_up()
        try:
            return int(self.client.get(f"/registers/{key}")[0])
        except NoNodeError:
            return None

    def write(self, key: int, value: int) -> None:
        try:
            self.client.set(f"/registers/{key}", b"%d" % value)
        except NoNodeError:
            self.client.create(f"/registers/{key}", b"%d" % value)

    def compare_and_set(self, key: int, old: int, new: int) -> bool:
        value, status = self.client.get(f"/registers/{key}")
        return int(value) == old and bool(self.client.set(f"/registers/{key}", b"%d" % new, status.version))

    def add(self, element: int) -> None:
        self.client.create(f"/set/{element}")

    def read_set(self) -> list[int]:
        self.catch_up()
        return [int(each) for each in self.client.get_children("/set")]

    def acquire(self, key: int) -> FencingToken:
        return FencingToken(self.client.create(f"/locks/{key}", ephemeral=True, include_data=True)[1].czxid)

    def release(self, key: int) -> None:
        self.client.delete(f"/locks/{key}")
