"""Redis or Valkey in cluster mode. The client library follows redirections to the primary of each key."""

import socket
from typing import Any

import redis

from orrery_kit import Rejected
from redis_driver import OPTIONS, Redis, connect, digest


def cluster_command(server: str, *arguments: object) -> Any:
    with connect(server) as connection:
        return connection.execute_command("CLUSTER", *arguments)


def shards(server: str) -> dict[tuple[int, int], list[str]]:
    """For each range of slots, the addresses of its primary and then of its replicas, as this server sees them."""
    return {(first, last): [primary[0], *sorted(each[0] for each in replicas)]
            for first, last, primary, *replicas in cluster_command(server, "SLOTS")}


class RedisCluster(Redis):
    def open(self) -> Any:
        return redis.RedisCluster(self.server, 6379, **OPTIONS)

    def setup(self) -> None:
        for server in self.servers:
            self.replica_state(server)

    def replica_state(self, server: str) -> object:
        """All servers must agree on who has which slots, and each must have the data of its primary."""
        owners = shards(server)
        primary = next((each[0] for each in owners.values() if socket.gethostbyname(server) in each), None)
        if primary is None:
            raise Rejected(f"{server} is in no shard")
        if digest(server) != digest(primary):
            raise Rejected(f"{server} differs from its primary")
        return owners
