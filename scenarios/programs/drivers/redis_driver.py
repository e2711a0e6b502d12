"""Redis or Valkey through redis-py. Clients use whichever server says that it is the primary."""

from typing import Any

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

from orrery_kit import Driver, Rejected, Step, Unavailable

OPTIONS: dict[str, Any] = {"decode_responses": True, "retry": Retry(NoBackoff(), 0)}
COMPARE_AND_SET = "return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('set', KEYS[1], ARGV[2])"
TRANSFER = """
if tonumber(redis.call('hget', KEYS[1], ARGV[1])) < tonumber(ARGV[3]) then return false end
redis.call('hincrby', KEYS[1], ARGV[1], -ARGV[3])
return redis.call('hincrby', KEYS[1], ARGV[2], ARGV[3])
"""
SETS = 4  # so that a cluster has elements in every shard


def connect(server: str, port: int = 6379) -> Any:
    return redis.Redis(server, port, **OPTIONS)


def digest(server: str) -> str:
    """A hash of all keys and values. Raises Rejected for a replica that does not follow its primary."""
    with connect(server) as connection:
        if connection.info("replication").get("master_link_status") == "down":
            raise Rejected(f"{server} has no link to its primary")
        return str(connection.execute_command("DEBUG", "DIGEST"))


class Redis(Driver):
    def __init__(self, server: str, servers: list[str]) -> None:
        super().__init__(server, servers)
        self.redis = self.open()

    def open(self) -> Any:
        connection = connect(self.server)
        if connection.role()[0] != "master":
            raise Unavailable("it is a replica")
        return connection

    def close(self) -> None:
        self.redis.close()

    def classify(self, error: Exception) -> type[Rejected] | None:
        return Unavailable if isinstance(error, (redis.ReadOnlyError, redis.BusyLoadingError)) else None

    def setup(self) -> None:
        for server in self.servers:
            digest(server)

    def replica_state(self, server: str) -> object:
        return digest(server)

    def read(self, key: int) -> int | None:
        value = self.redis.get(f"register:{key}")
        return None if value is None else int(value)

    def write(self, key: int, value: int) -> None:
        self.redis.set(f"register:{key}", value)

    def compare_and_set(self, key: int, old: int, new: int) -> bool:
        return bool(self.redis.eval(COMPARE_AND_SET, 1, f"register:{key}", old, new))

    def add(self, element: int) -> None:
        self.redis.sadd(f"set:{element % SETS}", element)

    def read_set(self) -> list[int]:
        return [int(each) for index in range(SETS) for each in self.redis.smembers(f"set:{index}")]

    def increment(self, amount: int) -> None:
        self.redis.incrby("counter", amount)

    def read_counter(self) -> int:
        return int(self.redis.get("counter") or 0)

    def open_accounts(self, balances: dict[int, int]) -> None:
        self.redis.hset("accounts", mapping=balances)

    def transfer(self, source: int, target: int, amount: int) -> None:
        if self.redis.eval(TRANSFER, 1, "accounts", source, target, amount) is None:
            raise Rejected("insufficient funds")

    def balances(self) -> dict[int, int]:
        return {int(account): int(balance) for account, balance in self.redis.hgetall("accounts").items()}

    def transact(self, steps: list[Step]) -> list[Step]:
        with self.redis.pipeline(transaction=True) as pipeline:
            for kind, key, value in steps:
                if kind == "r":
                    pipeline.lrange(f"list:{key}", 0, -1)
                else:
                    pipeline.rpush(f"list:{key}", value)
            return [[kind, key, [int(each) for each in reply] if kind == "r" else value]
                    for (kind, key, value), reply in zip(steps, pipeline.execute(), strict=True)]
