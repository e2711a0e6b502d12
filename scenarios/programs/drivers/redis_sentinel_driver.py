"""Redis or Valkey with a Sentinel next to each server. A client asks one Sentinel for the primary."""

from typing import Any

from orrery_kit import Rejected, Unavailable
from redis_driver import Redis, connect, digest

SENTINEL_PORT = 26379


def view_of_sentinel(server: str) -> Any:
    with connect(server, SENTINEL_PORT) as sentinel:
        return sentinel.execute_command("SENTINEL MASTER", "store")


class RedisSentinel(Redis):
    def open(self) -> Any:
        primary = view_of_sentinel(self.server)["ip"]
        connection = connect(primary)
        if connection.role()[0] != "master":
            raise Unavailable(f"the Sentinel names {primary}, which is a replica")
        return connection

    def setup(self) -> None:
        super().setup()
        for view in map(view_of_sentinel, self.servers):
            if min(view["num-slaves"], view["num-other-sentinels"]) < len(self.servers) - 1:
                raise Rejected("the Sentinels have not discovered all servers")

    def replica_state(self, server: str) -> object:
        return {"primary": view_of_sentinel(server)["ip"], "data": digest(server)}
