"""Three PySyncObj servers in one process. The caller decides who ticks and which messages arrive."""
import collections
import sys
import tempfile
import time

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated
from pysyncobj.node import Node
from pysyncobj.transport import Transport

CONTROL = "--control" in sys.argv
directory = tempfile.TemporaryDirectory()
links = collections.defaultdict(collections.deque)  # ordered, like TCP
servers = {}
acknowledged = []


class Queues(Transport):
    def __init__(self, name):
        super().__init__(None, None, None)
        self.name = name

    def send(self, node, message):
        links[self.name, node.id].append(message)
        return True


class Server(SyncObj):
    def __init__(self, name, **options):
        self.network = Queues(name)
        peers = [Node(peer) for peer in "abc" if peer != name]
        path = f"{directory.name}/{name}"
        conf = SyncObjConf(autoTick=False, journalFile=path + ".journal", fullDumpFile=path + ".dump", useFork=False,
                           raftMinTimeout=0.4, raftMaxTimeout=0.41, **options)
        super().__init__(Node(name), peers, conf, nodeClass=Node, transport=self.network)
        self.values = []
        for peer in peers:
            self.network._onNodeConnected(peer)
        servers[name] = self

    @replicated
    def append(self, value):
        self.values.append(value)


def deliver(source, target, count=None):
    for _ in range(count or len(links[source, target])):
        servers[target].network._onMessageReceived(Node(source), links[source, target].popleft())


def disconnect(one, other):
    """The connection breaks with what is in flight, and is opened again."""
    links[one, other].clear()
    links[other, one].clear()


def heartbeat(name):
    time.sleep(0.11)
    servers[name].doTick()


def exchange(name, peers):
    heartbeat(name)
    for peer in peers:
        deliver(name, peer)
        deliver(peer, name)


def campaign(name, peers):
    time.sleep(0.42)
    exchange(name, peers)
    return servers[name]._isLeader()


def settle(name, peers):
    for _ in range(5):
        exchange(name, peers)
        for peer in peers:
            servers[peer].doTick()


def write(name, value):
    servers[name].append(value, callback=lambda _, error: error == FAIL_REASON.SUCCESS and acknowledged.append(value))
    servers[name].doTick()


def finish(names):
    """Elects one of these servers, and exits with status 1 if it lacks an acknowledged write."""
    leader = next(name for name in names * 2 if campaign(name, names.replace(name, "")))
    settle(leader, names.replace(leader, ""))
    print(f"acknowledged: {acknowledged}; the new leader has: {servers[leader].values}")
    sys.exit(not set(acknowledged) <= set(servers[leader].values))
