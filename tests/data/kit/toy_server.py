"""An in-memory database with every workload of the driver kit. Usage: toy_server.py [SEEDED_BUG]

A request is a UDP datagram with a method's name and its arguments, as a JSON list.
"""

import collections
import copy
import json
import socket
import sys


class Database:
    def __init__(self, bug):
        self.bug = bug
        self.chances = 0
        self.registers, self.accounts = {}, {}
        self.elements, self.queue, self.changes = [], [], []
        self.lists, self.logs = collections.defaultdict(list), collections.defaultdict(list)
        self.counter = 0
        self.is_locked = False
        self.token = 0

    def strikes(self, bug):
        """The seeded bug takes every second chance."""
        self.chances += bug == self.bug
        return bug == self.bug and self.chances % 2 == 0

    def read(self, key):
        return self.registers.get(key)

    def write(self, key, value):
        if not self.strikes("register"):
            self.registers[key] = value

    def compare_and_set(self, key, old, new):
        if matches := self.read(key) == old:
            self.write(key, new)
        return matches

    def add(self, element):
        if not self.strikes("set"):
            self.elements.append(element)

    def read_set(self):
        return self.elements

    def increment(self, amount):
        if self.bug == "read-only":
            return "rejected"
        self.counter += 2 * amount if self.strikes("counter") else amount

    def read_counter(self):
        return "rejected" if self.bug == "write-only" else self.counter

    def open_accounts(self, balances):
        self.accounts = {int(account): balance for account, balance in balances.items()}

    def transfer(self, source, target, amount):
        if self.accounts.get(source, 0) < amount:
            return "rejected"
        self.accounts[source] -= amount
        self.accounts[target] += 0 if self.strikes("bank") else amount

    def balances(self):
        return self.accounts

    def transact(self, steps):
        for step in steps:
            if step[0] == "r":
                step[2] = list(self.lists.get(step[1], []))
            else:
                self.lists[step[1]].append(step[2])
        return "rejected" if self.strikes("list-append") else steps

    def enqueue(self, value):
        self.queue += [value] * (2 if self.strikes("queue") else 1)

    def dequeue(self):
        return self.queue.pop(0) if self.queue else None

    def append(self, key, value):
        self.logs[key].append(value)
        return len(self.logs[key]) - 1

    def poll(self, key, offset):
        return list(enumerate(self.logs.get(key, [])))[offset:1 if self.bug == "log" else None]

    def acquire(self, key):
        was_locked, self.is_locked = self.is_locked, True
        if was_locked and not self.strikes("lock"):
            return None
        self.token += 1
        return self.token

    def release(self, key):
        self.is_locked = False

    def change(self, key, value):
        self.changes.append([len(self.changes) + 1, key, value])
        return 0 if self.strikes("old-revision") else len(self.changes)

    def events(self, revision):
        events = [[0, 0, 0]] if self.bug == "early-event" and revision == 1 else []
        for event in self.changes[revision - 1:3 if self.bug == "silent-watch" else None]:
            if self.strikes("wrong-event"):
                event = [*event[:2], -1]
            if not self.strikes("missing-event") and not (self.bug == "missing-start" and event[0] == 1):
                events += [event] * (2 if self.strikes("repeated-event") else 1)
        return events

    def maintain(self):
        pass

    def check_integrity(self):
        return "an index lacks a row" if self.strikes("maintenance") else ""

    def replica_state(self, server):
        return self.counter + self.strikes("divergence")


class Server:
    """Has the seeded bugs that apply to every workload."""

    def __init__(self, bug):
        self.bug = bug
        self.database = Database(bug)
        self.earlier = []  # the database before each write
        self.final_host = socket.gethostbyname("audit")
        self.is_final = False
        self.withheld = 0  # the last revision that watchers were denied before the final job

    def serve(self, host, method, arguments):
        """Returns no bytes for no answer."""
        if not self.is_final and host == self.final_host:
            self.is_final = True
            if self.bug in ("loses-everything", "loses-one-write"):
                self.database = self.earlier[0 if self.bug == "loses-everything" else -1]
        if self.bug in ("freezes", "only-errors") and method != "open_accounts":
            return b"" if self.bug == "freezes" else b'"rejected"'
        if method == "events" and self.bug in ("late-events", "lost-events", "compacted-events"):
            if not self.is_final:
                self.withheld = len(self.database.changes)
                return b"[]"
            if self.bug == "compacted-events" and arguments[0] < self.withheld:
                return b"%d" % self.withheld
            if self.bug == "lost-events":
                arguments = [max(arguments[0], self.withheld + 1)]
        before = copy.deepcopy(self.database)
        reply = json.dumps(getattr(self.database, method)(*arguments))
        if vars(before) != vars(self.database):
            self.earlier.append(before)
            if self.bug == "applies-twice" and method != "dequeue":
                getattr(self.database, method)(*arguments)
        elif self.bug == "stale" and self.earlier:
            reply = json.dumps(getattr(copy.deepcopy(self.earlier[-3:][0]), method)(*arguments))
        return reply.encode()


def main():
    server = Server("".join(sys.argv[1:]))
    listener = socket.socket(type=socket.SOCK_DGRAM)
    listener.bind(("", 7000))
    while True:
        request, client = listener.recvfrom(65536)
        method, *arguments = json.loads(request)
        if reply := server.serve(client[0], method, arguments):
            listener.sendto(reply, client)


main()
