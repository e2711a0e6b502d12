"""A MongoDB replica set through PyMongo. Each client stays with one server, so some remain on a deposed primary.

Writes wait for a majority, reads of one document are linearizable, and transactions read from a snapshot.
"""

import contextlib
from collections.abc import Iterator
from typing import Any

import pymongo
from pymongo.errors import ConnectionFailure, PyMongoError
from pymongo.read_concern import ReadConcern

from orrery_kit import Driver, Rejected, Step, Unavailable

COLLECTIONS = {"accounts", "counters", "elements", "lists", "registers"}


def connect(server: str) -> Any:
    return pymongo.MongoClient(server, directConnection=True, w="majority", journal=True, retryWrites=False,
                               retryReads=False, serverSelectionTimeoutMS=1000, serverMonitoringMode="poll")


class MongoDb(Driver):
    def __init__(self, server: str, servers: list[str]) -> None:
        super().__init__(server, servers)
        with contextlib.ExitStack() as on_error:
            self.client = on_error.enter_context(connect(server))
            status = self.client.admin.command("isMaster")
            is_new = "setName" not in status and server == servers[0]
            if not status["ismaster"] and not is_new:
                raise Unavailable("it is not the primary")
            on_error.pop_all()
        self.db = self.client.get_database("test", read_concern=ReadConcern("linearizable"))

    def close(self) -> None:
        self.client.close()

    @contextlib.contextmanager
    def transaction(self) -> Iterator[Any]:
        with self.client.start_session() as session:
            try:
                with session.start_transaction(ReadConcern("snapshot")):
                    yield session
            except PyMongoError as error:
                if not error.has_error_label("TransientTransactionError"):  # the label says that it did not commit
                    raise
                raise (Unavailable if isinstance(error, ConnectionFailure) else Rejected)(error) from error

    def setup(self) -> None:
        if "setName" not in self.client.admin.command("isMaster"):
            members = [{"_id": index, "host": server} for index, server in enumerate(self.servers)]
            settings = {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500}
            self.client.admin.command("replSetInitiate", {"_id": "rs", "members": members, "settings": settings})
        for name in sorted(COLLECTIONS - set(self.db.list_collection_names())):
            self.db.create_collection(name, write_concern=pymongo.WriteConcern(len(self.servers)))

    def replica_state(self, server: str) -> object:
        with connect(server) as client:
            return client.test.command("dbHash")["md5"]

    def value(self, collection: str, key: int, session: Any = None) -> Any:
        return (self.db[collection].find_one({"_id": key}, session=session) or {}).get("value")

    def update(self, collection: str, key: int, operator: str, value: int, session: Any = None) -> None:
        self.db[collection].update_one({"_id": key}, {operator: {"value": value}}, upsert=True, session=session)

    def read(self, key: int) -> int | None:
        value: int | None = self.value("registers", key)
        return value

    def write(self, key: int, value: int) -> None:
        self.update("registers", key, "$set", value)

    def compare_and_set(self, key: int, old: int, new: int) -> bool:
        return bool(self.db.registers.update_one({"_id": key, "value": old}, {"$set": {"value": new}}).matched_count)

    def add(self, element: int) -> None:
        self.update("elements", 0, "$push", element)

    def read_set(self) -> list[int]:
        return self.value("elements", 0) or []

    def increment(self, amount: int) -> None:
        self.update("counters", 0, "$inc", amount)

    def read_counter(self) -> int:
        return self.value("counters", 0) or 0

    def open_accounts(self, balances: dict[int, int]) -> None:
        for account, balance in balances.items():
            self.update("accounts", account, "$setOnInsert", balance)

    def transfer(self, source: int, target: int, amount: int) -> None:
        with self.transaction() as session:
            for account, change in ((source, -amount), (target, amount)):
                if (balance := self.value("accounts", account, session) + change) < 0:
                    raise Rejected("insufficient funds")
                self.update("accounts", account, "$set", balance, session)

    def balances(self) -> dict[int, int]:
        with self.transaction() as session:
            return {each["_id"]: each["value"] for each in self.db.accounts.find(session=session)}

    def transact(self, steps: list[Step]) -> list[Step]:
        with self.transaction() as session:
            for step in steps:
                kind, key, value = step
                if kind == "r":
                    step[2] = self.value("lists", key, session) or []
                else:
                    self.update("lists", key, "$push", value, session)
        return steps
