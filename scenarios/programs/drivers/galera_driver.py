"""MariaDB with Galera through PyMySQL. Clients read and write on every server, at REPEATABLE READ."""

import contextlib
from collections.abc import Iterator
from typing import Any

import pymysql

from orrery_kit import Driver, Rejected, Unavailable

TABLES = ["accounts", "counters", "elements", "registers"]
CONFLICTS = {1020, 1213}  # a row changed since it was read; a deadlock or a failed certification


class Galera(Driver):
    def __init__(self, server: str, servers: list[str]) -> None:
        super().__init__(server, servers)
        self.connection = pymysql.connect(host=server, user="root", database="test", autocommit=True, ssl_disabled=True)
        self.cursor = self.connection.cursor()
        if self.query("show status like 'wsrep_ready'")[0][1] != "ON":
            self.close()
            raise Unavailable("it is not in the primary component")

    def close(self) -> None:
        self.connection.close()

    def classify(self, error: Exception) -> type[Rejected] | None:
        return Rejected if isinstance(error, pymysql.OperationalError) and error.args[0] in CONFLICTS else None

    def query(self, text: str, *values: object) -> list[Any]:
        self.cursor.execute(text, values)
        return list(self.cursor.fetchall())

    def value(self, table: str, key: int) -> Any:
        return next((row[0] for row in self.query(f"select value from {table} where id = %s", key)), None)

    @contextlib.contextmanager
    def transaction(self) -> Iterator[None]:
        self.connection.begin()
        try:
            yield
        except Exception:
            self.connection.rollback()
            raise
        self.connection.commit()

    def setup(self) -> None:
        for server in self.servers:
            Galera(server, self.servers).close()
        for name in TABLES:
            self.query(f"create table if not exists {name} (id int primary key, value int)")

    def replica_state(self, server: str) -> object:
        with contextlib.closing(Galera(server, self.servers)) as replica:
            return dict(replica.query(f"checksum table {', '.join(TABLES)}"))

    def read(self, key: int) -> int | None:
        value: int | None = self.value("registers", key)
        return value

    def write(self, key: int, value: int) -> None:
        self.query("insert into registers values (%s, %s) on duplicate key update value = %s", key, value, value)

    def compare_and_set(self, key: int, old: int, new: int) -> bool:
        self.query("update registers set value = %s where id = %s and value = %s", new, key, old)
        return bool(self.cursor.rowcount)

    def add(self, element: int) -> None:
        self.query("insert into elements (id) values (%s)", element)

    def read_set(self) -> list[int]:
        return [row[0] for row in self.query("select id from elements")]

    def increment(self, amount: int) -> None:
        self.query("insert into counters values (0, %s) on duplicate key update value = value + %s", amount, amount)

    def read_counter(self) -> int:
        return self.value("counters", 0) or 0

    def open_accounts(self, balances: dict[int, int]) -> None:
        for account, balance in balances.items():
            self.query("insert ignore into accounts values (%s, %s)", account, balance)

    def transfer(self, source: int, target: int, amount: int) -> None:
        with self.transaction():
            old = dict(self.query("select id, value from accounts where id in (%s, %s) for update", source, target))
            if old[source] < amount:
                raise Rejected("insufficient funds")
            for account, change in ((source, -amount), (target, amount)):
                self.query("update accounts set value = %s where id = %s", old[account] + change, account)

    def balances(self) -> dict[int, int]:
        return dict(self.query("select id, value from accounts"))
