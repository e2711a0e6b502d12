"""Three raftos servers in one process. The caller fires their timers and decides which messages arrive."""
import asyncio
import logging
import sys
import tempfile
import types

logging.disable()
sys.modules.update(msgpack=types.ModuleType("msgpack"), cryptography=None)  # neither is used here
asyncio.futures.InvalidStateError = asyncio.InvalidStateError  # moved in Python 3.8

import raftos  # noqa: E402
from raftos.serializers import JSONSerializer  # noqa: E402
from raftos.state import State  # noqa: E402

CONTROL = "--control" in sys.argv
directory = tempfile.TemporaryDirectory()
raftos.configure({"log_path": directory.name, "serializer": JSONSerializer, "heartbeat_interval": 3600})
loop = asyncio.new_event_loop()
asyncio.set_event_loop(loop)
servers, in_flight = {}, []


class Server:
    def __init__(self, name):
        self.host, self.port, self.loop = name, 1, loop
        self.cluster, self.cluster_count = [(peer, 1) for peer in "abc" if peer != name], 2
        servers[name] = State(self)
        servers[name].start()

    async def send(self, data, destination):
        in_flight.append((self.host, destination[0], {**data, "sender": (self.host, 1)}))

    def broadcast(self, data):
        for destination in self.cluster:
            loop.create_task(self.send(data, destination))


def take(source, target):
    loop.run_until_complete(asyncio.sleep(0.01))
    taken = [each for each in in_flight if each[:2] == (source, target)]
    in_flight[:] = [each for each in in_flight if each[:2] != (source, target)]
    return [message for _, _, message in taken]


def deliver(source, target):
    for message in take(source, target):
        servers[target].request_handler(message)


def exchange(one, other):
    deliver(one, other)
    deliver(other, one)


def is_leader(name):
    return isinstance(servers[name].state, raftos.state.Leader)


def heartbeats(name, peer):
    for _ in range(3):
        if is_leader(name):
            servers[name].state.heartbeat()
        exchange(name, peer)


def write(name, value):
    """Returns a task that is done when the write is acknowledged."""
    task = loop.create_task(servers[name].state.execute_command({"x": value}))
    loop.run_until_complete(asyncio.sleep(0.01))
    return task


def log(name):
    return [entry["command"]["x"] for entry in servers[name].log.cache]
