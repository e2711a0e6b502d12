"""Keeps a uhashring ring equal to the registry's list of caches, and prints a state record after each change.

A router that misses some lists, or restarts, reaches the same members by other steps than its peers.
"""

import json
import socket
import time

from uhashring import HashRing

KEYS = [f"k{number}" for number in range(100)]


def report(ring: HashRing) -> None:
    print(json.dumps({
        "ring": {cache: settings["weight"] for cache, settings in ring.nodes.items()},
        "owners": {key: ring.get_node(key) for key in KEYS},
        "balance": 2,
        # For the diagram: the highest 32 of the hash's 128 bits.
        "points": [[position >> 96, cache] for position, cache in ring.get_points()],
        "positions": {key: ring.get_key(key) >> 96 for key in KEYS},
    }), flush=True)


def update(ring: HashRing, members: dict[str, int]) -> None:
    for cache, weight in members.items():
        if cache not in ring.nodes or ring.nodes[cache]["weight"] != weight:
            ring.add_node(cache, {"weight": weight})
    for cache in sorted(ring.nodes.keys() - members.keys()):
        ring.remove_node(cache)


def main() -> None:
    ring = HashRing(vnodes=40)
    known: dict[str, int] = {}
    while True:
        try:
            with socket.create_connection(("registry", 7000), timeout=0.5) as connection:
                members = json.loads(connection.recv(4096))
        except (OSError, ValueError):
            members = known
        if members != known:
            update(ring, members)
            report(ring)
            known = members
        time.sleep(0.3)


main()
