"""The driver for toy_server.py. The node db stands for all replicas."""

import functools
import json
import socket
import time

from orrery_kit.driver import Compacted, Driver, FencingToken, Rejected, WatchEvent

FORWARDED = """read write compare_and_set add read_set increment read_counter open_accounts transfer balances transact
               enqueue dequeue append poll release change replica_state maintain check_integrity""".split()


class Toy(Driver):
    def __init__(self, server, servers):
        super().__init__(server, servers)
        self.socket = socket.socket(type=socket.SOCK_DGRAM)
        self.socket.connect(("db", 7000))

    def request(self, *request):
        self.socket.send(json.dumps(request).encode())
        if (reply := json.loads(self.socket.recv(65536))) == "rejected":
            raise Rejected(request[0])
        return reply

    def acquire(self, key):
        token = self.request("acquire", key)
        return token and FencingToken(token)

    def watch(self, revision):
        while True:
            if isinstance(reply := self.request("events", revision), int):
                raise Compacted(reply)
            for event in reply:
                revision = event[0] + 1
                yield WatchEvent(*event)
            time.sleep(0.2)


for name in FORWARDED:
    setattr(Toy, name, functools.partialmethod(Toy.request, name))
