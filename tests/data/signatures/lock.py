"""`lock.py server` is a lock service whose locks expire after 2 s by the wall clock.
`lock.py worker [fails-open]` tries the lock twice a second, and prints state records."""
import json
import os
import socket
import sys
import time

if sys.argv[1] == "server":
    listener, owner, until = socket.create_server(("", 7000)), None, 0
    clock = time.monotonic if os.path.exists(os.path.dirname(__file__) + "/fixed") else time.time
    while True:
        try:
            with listener.accept()[0] as peer:
                peer.settimeout(0.5)
                verb, _, who = peer.recv(64).partition(b" ")
                if verb == b"take" and (owner is None or clock() > until):
                    owner, until = who, clock() + 2
                if verb == b"drop" and owner == who:
                    owner = None
                peer.sendall(b"yes" if owner == who else b"no")
        except OSError:
            pass
me = os.urandom(4).hex().encode()


def ask(verb):
    try:
        with socket.create_connection(("server", 7000), 0.3) as server:
            server.sendall(verb + b" " + me)
            return server.recv(8) == b"yes"
    except OSError:
        return "fails-open" in sys.argv


def record(state):
    os.write(1, json.dumps({"lock": state, "name": "job"}).encode() + b"\n")


while True:
    if ask(b"take"):
        record("held")
        time.sleep(0.7)
        record("released")
        ask(b"drop")
    time.sleep(0.5)
