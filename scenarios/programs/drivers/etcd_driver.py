"""etcd through gRPC, with the stubs of python-etcd3."""

import contextlib
import random
import time
from collections.abc import Iterator
from typing import Any

import grpc
from etcd3 import etcdrpc as rpc

import etcd_watch
from orrery_kit import Driver, FencingToken, WatchEvent
from orrery_kit.output import always

CHANNEL_OPTIONS = [("grpc.enable_retries", 0), ("grpc.use_local_subchannel_pool", 1), ("grpc.http2.bdp_probe", 0)]
LEASE_SECONDS = 2


def open_channel(server: str) -> Any:
    return grpc.insecure_channel(f"{server}:2379", CHANNEL_OPTIONS)


class Etcd(Driver):
    def __init__(self, server: str, servers: list[str]) -> None:
        super().__init__(server, servers)
        self.channel = open_channel(server)
        self.kv, self.leases = rpc.KVStub(self.channel), rpc.LeaseStub(self.channel)
        self.lease = 0
        self.get(b"ping", serializable=True)

    def close(self) -> None:
        self.channel.close()

    def get(self, key: bytes, **options: object) -> Any:
        return self.kv.Range(rpc.RangeRequest(key=key, **options)).kvs

    def setup(self) -> None:
        self.get(b"ping")

    def replica_state(self, server: str) -> object:
        with open_channel(server) as channel:
            reply = rpc.KVStub(channel).Range(rpc.RangeRequest(key=b"\0", range_end=b"\0", serializable=True))
        return reply.header.revision, hash(tuple(each.SerializeToString() for each in reply.kvs))

    def read(self, key: int) -> int | None:
        return next((int(each.value) for each in self.get(b"register/%d" % key)), None)

    def write(self, key: int, value: int) -> None:
        self.kv.Put(rpc.PutRequest(key=b"register/%d" % key, value=b"%d" % value))

    def compare_and_set(self, key: int, old: int, new: int) -> bool:
        put = rpc.PutRequest(key=b"register/%d" % key, value=b"%d" % new)
        is_old = rpc.Compare(key=put.key, target=rpc.Compare.VALUE, value=b"%d" % old)
        return bool(self.kv.Txn(rpc.TxnRequest(compare=[is_old], success=[rpc.RequestOp(request_put=put)])).succeeded)

    def add(self, element: int) -> None:
        self.kv.Put(rpc.PutRequest(key=b"set/%d" % element, value=b"%d" % element))

    def read_set(self) -> list[int]:
        return [int(each.value) for each in self.get(b"set/", range_end=b"set0")]

    def acquire(self, key: int) -> bool | FencingToken:
        """The client counts on the lock only if its lease, by the client's own clock, has a second left."""
        began = time.monotonic()
        self.lease = self.leases.LeaseGrant(rpc.LeaseGrantRequest(TTL=LEASE_SECONDS, ID=random.getrandbits(62))).ID
        # The stubs lack the lock service. These two messages have the same field numbers and types as its own.
        lock = self.channel.unary_unary("/v3lockpb.Lock/Lock", rpc.kv_pb2.KeyValue.SerializeToString,
                                        rpc.AuthenticateResponse.FromString)
        granted = lock(rpc.kv_pb2.KeyValue(key=b"lock/%d" % key, create_revision=self.lease))
        owned = []
        with contextlib.suppress(grpc.RpcError):  # the revision may have been compacted
            owned = self.get(granted.token.encode(), revision=granted.header.revision)
            always("a lock is granted only to a live lease", bool(owned), key=granted.token)
        if time.monotonic() < began + LEASE_SECONDS - 1:
            return FencingToken(owned[0].create_revision) if owned else True
        self.release(key)
        return False

    def release(self, key: int) -> None:
        self.leases.LeaseRevoke(rpc.LeaseRevokeRequest(ID=self.lease))

    def change(self, key: int, value: int | None) -> int | None:
        name = b"watch/%d" % key
        if value is not None:
            return int(self.kv.Put(rpc.PutRequest(key=name, value=etcd_watch.encode(value))).header.revision)
        reply = self.kv.DeleteRange(rpc.DeleteRangeRequest(key=name))
        return reply.header.revision if reply.deleted else None

    def watch(self, revision: int) -> Iterator[WatchEvent]:
        return etcd_watch.events(self.channel, revision)

    def compact(self, revision: int) -> None:
        self.kv.Compact(rpc.CompactionRequest(revision=revision, physical=True))
