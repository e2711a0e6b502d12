"""An etcd watch stream. Each run uses one style of watching, so that a bug in one does not hide those in the others.

ETCD_WATCH names the style:
  plain     one watch on each stream
  progress  the client also requests progress reports, as Kubernetes does
  slow      many watches share a stream whose reader cannot keep up
"""

import os
import random
import time
from collections.abc import Iterator
from typing import Any

from etcd3 import etcdrpc as rpc

from orrery_kit import Compacted, WatchEvent

STYLE = os.environ.get("ETCD_WATCH") or random.choice(["plain", "plain", "progress", "slow"])
WATCHES_PER_STREAM = {"plain": 1, "progress": 1, "slow": 100}[STYLE]
PROGRESS_REQUEST = b"\x1a\x00"  # a WatchRequest with an empty field 3, which the stubs lack
FIRST_WATCH, ALL_WATCHES = 0, -1


def encode(value: int) -> bytes:
    """Large values fill the buffers of a slow stream sooner."""
    return (b"%d" % value).ljust(500 if STYLE == "slow" else 0)


def requests(revision: int) -> Iterator[bytes]:
    for start in [revision] + [0] * (WATCHES_PER_STREAM - 1):
        create = rpc.WatchCreateRequest(key=b"watch/", range_end=b"watch0", start_revision=start)
        yield rpc.WatchRequest(create_request=create).SerializeToString()
    while STYLE == "progress":
        time.sleep(random.expovariate(3))
        yield PROGRESS_REQUEST


def events(channel: Any, revision: int) -> Iterator[WatchEvent]:
    """What the first watch of a new stream delivers."""
    watch = channel.stream_stream("/etcdserverpb.Watch/Watch", None, rpc.WatchResponse.FromString)
    for reply in watch(requests(revision)):
        if STYLE == "slow" and random.random() < 0.03:
            time.sleep(0.15)
        if reply.watch_id not in (FIRST_WATCH, ALL_WATCHES):
            continue
        if reply.compact_revision:
            raise Compacted(reply.compact_revision)
        if reply.canceled:
            raise ConnectionError(reply.cancel_reason)
        if not reply.events and not reply.created:
            yield WatchEvent(reply.header.revision)
        for event in reply.events:
            value = None if event.type == event.DELETE else int(event.kv.value)
            yield WatchEvent(event.kv.mod_revision, int(event.kv.key.removeprefix(b"watch/")), value)
