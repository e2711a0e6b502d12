"""Prints the state records of a PySyncObj server: after each tick, and before each message that it sends."""
import json
import os
import zlib


def print_records(server):
    private = lambda name: getattr(server, f"_SyncObj__{name}")
    host = lambda address: address and address.split(":")[0]
    printed = {"state": None, "log": []}

    def record():
        log = private("raftLog")[:]  # of (command, index, term)
        state = {"raft": ("follower", "candidate", "leader")[private("raftState")], "term": server.raftCurrentTerm,
                 "vote": host(private("votedForNodeId")), "commit": server.raftCommitIndex, "base": log[0][1] - 1}
        if printed == {"state": state, "log": log}:
            return
        known = set(printed["log"])
        start = next((entry[1] for entry in log if entry not in known), log[-1][1] + 1)
        entries = [[term, zlib.crc32(command)] for command, index, term in log if index >= start]
        printed.update(state=state, log=log)
        os.write(1, json.dumps({**state, "from": start, "entries": entries}).encode() + b"\n")

    transport, send = private("transport"), private("transport").send
    transport.send = lambda *message: record() or send(*message)
    server.addOnTickCallback(record)
