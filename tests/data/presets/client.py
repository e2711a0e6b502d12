"""client.py PRODUCT CLIENTS SERVER...: the load on the real servers. It prints a history.

It waits and retries as the models' clients do in these scenarios, so that differences come from the servers: a client
performs one operation at a time and then thinks. For a store, it makes one attempt every RETRY seconds, each at the
next server, until TIMEOUT. For a balancer, it makes one attempt.
"""

import itertools
import json
import os
import select
import socket
import sys
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

START, THINK, RETRY, TIMEOUT = (float(os.environ[name]) for name in ("START", "THINK", "RETRY", "TIMEOUT"))

Attempt = Callable[[], object]  # raises an exception unless the operation succeeded


def http(host: str, port: int, request: str, body: str = "") -> Attempt:
    def attempt() -> None:
        with socket.create_connection((address, port), RETRY) as connection:
            connection.sendall(f"{request} HTTP/1.0\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
            if b" 200 " not in connection.recv(4096)[:16]:
                raise OSError("not 200")

    address = socket.gethostbyname(host)
    return attempt


def balancer(servers: list[str]) -> list[Attempt]:
    return [http(servers[0], 80, "GET /")]


def etcd(servers: list[str]) -> list[Attempt]:
    return [http(server, 2379, "POST /v3/kv/put", '{"key": "aw==", "value": "dg=="}') for server in servers]


def sentinel(servers: list[str]) -> list[Attempt]:
    """redis-py asks the Sentinels for the primary after every error."""
    import redis

    primary = redis.Sentinel([(server, 26379) for server in servers], socket_timeout=RETRY).master_for("store")
    return [lambda: primary.set("k", "v")]


def postgresql(servers: list[str]) -> list[Attempt]:
    """A standby rejects the write."""
    import psycopg2.extensions

    def wait(connection: Any) -> None:  # libpq has no timeout for a query whose server is unreachable
        while (state := connection.poll()) != psycopg2.extensions.POLL_OK:
            waited = ([connection], []) if state == psycopg2.extensions.POLL_READ else ([], [connection])
            if not any(select.select(*waited, [], RETRY)):
                raise TimeoutError

    def attempt(server: str) -> None:
        connection = connections.pop(server, None) or psycopg2.connect(host=server, user="postgres", sslmode="disable",
                                                                       gssencmode="disable")
        connection.autocommit = True
        try:
            connection.cursor().execute("select pg_logical_emit_message(true, 'k', 'v')")
        except psycopg2.Error:
            if not connection.closed:
                connections[server] = connection
            raise
        connections[server] = connection

    connections: dict[str, Any] = {}
    psycopg2.extensions.set_wait_callback(wait)
    return [lambda server=server: attempt(server) for server in servers]


def record(**entry: object) -> None:
    os.write(1, json.dumps(entry).encode() + b"\n")


def sleep_until(moment: float) -> None:
    time.sleep(max(0, moment - time.monotonic()))


def run(process: int, attempts: Iterator[Attempt]) -> None:
    attempt = next(attempts)
    while True:
        record(process=process, type="invoke", op="put", key=str(process), value="v")
        began, outcome = time.monotonic(), "info"
        for number in range(round(TIMEOUT / RETRY)):
            try:
                attempt()
                outcome = "ok"
                break
            except Exception:  # each client library has exceptions of its own
                attempt = next(attempts)
                if time.monotonic() >= began + TIMEOUT:  # an attempt may wait for several servers
                    break
                if RETRY < TIMEOUT:
                    sleep_until(began + (number + 1) * RETRY)
        record(process=process, type=outcome)
        time.sleep(THINK)


def main(product: str, clients: str, *servers: str) -> None:
    began = time.monotonic()
    connect = {"balancer": balancer, "etcd": etcd, "sentinel": sentinel, "postgresql": postgresql}[product]
    for process in range(int(clients)):
        attempts = itertools.cycle(connect(list(servers)))
        sleep_until(began + START)
        threading.Thread(target=run, args=(process, attempts)).start()


if __name__ == "__main__":
    main(*sys.argv[1:])
