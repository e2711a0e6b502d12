"""Serves a list of caches with their weights, and changes one of them every half second.

With REWEIGH=1, a cache that stays may also get another weight.
"""

import json
import os
import random
import socket
import time

WEIGHTS = {"a": 1, "b": 1, "c": 2, "d": 1, "e": 2}


def change(members: dict[str, int]) -> None:
    cache = random.choice(list(WEIGHTS))
    if cache not in members:
        members[cache] = WEIGHTS[cache]
    elif os.environ.get("REWEIGH") and random.random() < 0.5:
        members[cache] = 3 - members[cache]
    elif len(members) > 2:
        del members[cache]


def main() -> None:
    members, changed = dict(WEIGHTS), time.monotonic()
    listener = socket.create_server(("", 7000))
    while True:
        connection, _ = listener.accept()
        if time.monotonic() > changed + 0.5:
            change(members)
            changed = time.monotonic()
        with connection:
            connection.sendall(json.dumps(members).encode())


main()
