"""The workload `watch`: clients change keys, and watchers must see every change once and in order.

A watch is a stream and not an operation, so it is checked here, with assertions. Each watcher resumes after the last
revision that it has seen, and now and then starts afresh at an earlier or a future revision. During the faults a
stream may stay silent, so the final job checks that a new one catches up, from the oldest change that no stream has
delivered. An old stream proves nothing by its silence: its connection may have died with the server.
"""

import contextlib
import dataclasses
import json
import math
import pathlib
import random
import threading
import time
from collections.abc import Iterator

from orrery_kit.client import Client, Outcome
from orrery_kit.driver import Compacted, WatchEvent
from orrery_kit.output import always, print_entry, print_line, sometimes
from orrery_kit.settings import Settings
from orrery_kit.workloads import Workload

# The jobs of a simulation share /node, which in an image is not their working directory.
UNDELIVERED = pathlib.Path("/node" if pathlib.Path("/node").is_dir() else ".") / "undelivered-changes.jsonl"


@dataclasses.dataclass
class Stream:
    """One call of Driver.watch(). It has claimed to deliver all changes from `first` to `last`."""

    server: str
    first: int
    last: int
    seen: set[int] = dataclasses.field(default_factory=set)
    was_compacted: bool = False


class Watch(Workload):
    KEYS = 4
    WATCHERS_PER_CLIENT = 2
    FINAL_CHANGES = 10
    CATCH_UP_SECONDS = 10

    def __init__(self, values: Iterator[int]) -> None:
        super().__init__(values)
        self.changes: dict[int, WatchEvent] = {}  # by revision: what was acknowledged or delivered
        self.revisions: dict[int, int] = {}  # by value
        self.streams: list[Stream] = []
        self.acknowledged = 0  # the highest revision
        self.compacted = 1
        self.watched_by: set[str] = set()
        # Each run has its own mix, because what one bug needs often prevents another.
        self.compaction_probability = random.choice([0, 0.03, 0.3, 0.3])  # after a change
        self.delete_probability = random.choice([0, 0.3, 0.5])
        self.mean_stream_seconds = random.choice([0.5, 5])
        self.future_revisions_max = random.choice([20, 300])

    def record(self, event: WatchEvent) -> None:
        if (known := self.changes.setdefault(event.revision, event)) != event:
            always("watch: a revision stands for one change", False, one=vars(known), other=vars(event))
        if event.value and (first := self.revisions.setdefault(event.value, event.revision)) != event.revision:
            always("watch: a change has one revision", False, change=vars(event), other_revision=first)

    def write(self, client: Client) -> Outcome:
        key = random.randrange(self.KEYS)
        value = None if random.random() < self.delete_probability else next(self.values)
        before = self.acknowledged
        outcome = client.call(lambda driver: driver.change(key, value))
        if (revision := outcome.result) is not None:
            client.successes += 1
            always("watch: revisions increase", revision > before, revision=revision, acknowledged_earlier=before)
            self.acknowledged = max(self.acknowledged, revision)
            self.record(WatchEvent(revision, key, value))
            # Only the history spans both jobs. A server that has lost changes gives their revisions out again.
            print_entry(process=client.name, type="invoke", workload="unique-ids", op="generate", key="revision")
            print_entry(process=client.name, type="ok", result=revision)
        return outcome

    def final_read(self, client: Client) -> Outcome:
        """Changes keys while a new stream is open, and waits until that has delivered the last change."""
        self.delete_probability = 0
        if (first := self.write(client)).type != "ok":
            return first
        start = min([first.result, *self.load_undelivered()])
        stream = Stream(client.next_server, start, start - 1)
        self.streams.append(stream)
        threading.Thread(target=self.catch_up, args=(client.settings, stream), daemon=True).start()
        for _ in range(self.FINAL_CHANGES):
            time.sleep(0.05)
            self.write(client)
        print_line(f"waiting for a watch on {stream.server} to catch up from revision {stream.last} to "
                   f"{self.acknowledged}")
        deadline = time.monotonic() + min(self.CATCH_UP_SECONDS, client.settings.patience)
        while stream.last < self.acknowledged and time.monotonic() < deadline:
            time.sleep(0.1)
        self.check_streams()
        if stream.last >= self.acknowledged:
            return Outcome("ok")
        return Outcome("fail", error=f"a watch on {stream.server} from revision {stream.first} went silent after "
                                     f"{len(stream.seen)} events, and did not reach revision {self.acknowledged}")

    def step(self, client: Client) -> None:
        if client.name not in self.watched_by:
            self.watched_by.add(client.name)
            for _ in range(self.WATCHERS_PER_CLIENT):
                threading.Thread(target=self.keep_watching, args=(client.settings,), daemon=True).start()
        self.write(client)
        revision = self.acknowledged - random.choice([0, random.randrange(5)])
        if random.random() < self.compaction_probability and revision > self.compacted:
            self.compacted = revision
            client.call(lambda driver: driver.compact(revision))

    def follow(self, events: Iterator[WatchEvent], stream: Stream, seconds: float) -> None:
        end = time.monotonic() + seconds
        was_progress = False
        for event in events:
            if event.key is not None:
                if event.revision < stream.first:
                    always("watch: no event is older than the start revision", False, server=stream.server,
                           started_at=stream.first, revision=event.revision)
                elif event.revision <= stream.last:
                    always("watch: events arrive in order", False, server=stream.server, started_at=stream.first,
                           revision=event.revision, after=stream.last, after_progress_report=was_progress)
                stream.seen.add(event.revision)
                self.record(event)
            stream.last = max(stream.last, event.revision)
            was_progress = event.key is None
            if time.monotonic() > end:
                return

    def next_start(self, previous: Stream) -> int:
        future = self.acknowledged + random.randint(1, self.future_revisions_max)
        return random.choice([previous.last + 1, previous.last + 1, self.compacted, future])

    def watch_once(self, settings: Settings, stream: Stream, seconds: float) -> int:
        """Returns the revision for the next stream."""
        try:
            with contextlib.closing(settings.driver(stream.server, settings.servers)) as driver:
                self.follow(driver.watch(stream.first), stream, seconds)
        except Compacted as compacted:
            stream.was_compacted = True
            return compacted.revision
        except Exception as error:
            Client(settings, "watch", "watcher").note(error)
        return self.next_start(stream)

    def catch_up(self, settings: Settings, stream: Stream) -> None:
        """Skips the revisions that have been compacted. The final job compacts no further ones."""
        revision = self.watch_once(settings, stream, math.inf)
        if stream.was_compacted:
            stream.first, stream.last = revision + 1, revision
            self.watch_once(settings, stream, math.inf)

    def keep_watching(self, settings: Settings) -> None:
        """A stream to a partitioned server just stays silent, which is one of the cases to test."""
        revision = 1
        while True:
            stream = Stream(random.choice(settings.servers), revision, revision - 1)
            self.streams.append(stream)
            revision = self.watch_once(settings, stream, random.expovariate(1 / self.mean_stream_seconds))
            time.sleep(0.1)

    def load_undelivered(self) -> list[int]:
        """Records the changes that the load has left to the final job, and returns their revisions."""
        lines = UNDELIVERED.read_text().splitlines() if UNDELIVERED.exists() else []
        events = [WatchEvent(**json.loads(line)) for line in lines]
        for event in events:
            self.record(event)
        return [event.revision for event in events]

    def finish(self) -> None:
        self.check_streams()
        undelivered = set(self.changes).difference(*(stream.seen for stream in self.streams))
        with UNDELIVERED.open("a") as file:
            file.writelines(json.dumps(vars(self.changes[revision])) + "\n" for revision in sorted(undelivered))

    def check_streams(self) -> None:
        revisions = sorted(self.changes)
        # A missing first event comes last, because it is the more common bug and would hide the other.
        for name, is_first in (("no event is missing", False), ("the event at the start revision is delivered", True)):
            for stream in list(self.streams):
                missing = [each for each in revisions if stream.first <= each <= stream.last
                           and each not in stream.seen and (each == stream.first) == is_first]
                always(f"watch: {name}", not missing, server=stream.server, started_at=stream.first,
                       reached=stream.last, missing=[vars(self.changes[each]) for each in missing[:5]])
        sometimes("watch: a watcher receives events", any(stream.seen for stream in self.streams))
