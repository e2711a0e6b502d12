"""A logical client: its connection, its timeouts, and the outcome of each of its operations.

Client libraries often cannot time out, so each connection lives in a thread of its own. A call that takes too long is
abandoned with that thread and connection. It may still take effect, which is exactly what `info` means in a history.
"""

import contextlib
import inspect
import pathlib
import queue
import random
import threading
import time
import traceback
from collections.abc import Callable
from typing import Any, NamedTuple

from orrery_kit.driver import Driver, Rejected, Unavailable
from orrery_kit.output import describe, print_entry, print_line
from orrery_kit.settings import Settings

Action = Callable[[Driver], Any]
PROGRAMMING_ERRORS = (AssertionError, AttributeError, ImportError, NameError, NotImplementedError, TypeError)
PAUSE_AFTER_ERROR = 0.2


class Outcome(NamedTuple):
    type: str  # ok, fail or info
    result: Any = None
    error: str = ""


class Connection:
    def __init__(self, settings: Settings, server: str) -> None:
        self.server = server
        self.driver: Driver | None = None
        self.requests: queue.SimpleQueue[Action | None] = queue.SimpleQueue()
        self.replies: queue.SimpleQueue[tuple[Any, Exception | None]] = queue.SimpleQueue()
        threading.Thread(target=self.serve, args=(settings,), daemon=True).start()

    def serve(self, settings: Settings) -> None:
        try:
            self.driver = settings.driver(self.server, settings.servers)
        except Exception as error:
            self.replies.put((None, error))
            return
        self.replies.put((None, None))
        while (action := self.requests.get()) is not None:
            try:
                self.replies.put((action(self.driver), None))
            except Exception as error:
                self.replies.put((None, error))
        with contextlib.suppress(Exception):
            self.driver.close()

    def reply(self, timeout: float) -> tuple[Any, Exception | None]:
        try:
            return self.replies.get(timeout=timeout)
        except queue.Empty:
            return None, TimeoutError(f"no answer from {self.server} within {timeout:g}s")


class Client:
    def __init__(self, settings: Settings, workload: str, name: str, first_server: int = 0) -> None:
        self.settings = settings
        self.workload = workload
        self.name = name
        self.next_server = settings.servers[first_server % len(settings.servers)]
        self.connection: Connection | None = None
        self.last_error = ""
        self.successes = 0

    def disconnect(self) -> None:
        if self.connection:
            self.connection.requests.put(None)
        self.connection = None
        self.next_server = random.choice(self.settings.servers)

    def note(self, error: Exception) -> str:
        """A bug of the driver must not pass for a fault, so it is raised again."""
        frames = traceback.extract_tb(error.__traceback__)
        own = {pathlib.Path(__file__).parent, pathlib.Path(inspect.getfile(self.settings.driver)).parent}
        if isinstance(error, PROGRAMMING_ERRORS) and frames and pathlib.Path(frames[-1].filename).parent in own:
            raise error
        self.last_error = describe(error)
        return self.last_error

    def connect(self, timeout: float) -> Connection | None:
        if not self.connection:
            self.connection = Connection(self.settings, self.next_server)
            if error := self.connection.reply(timeout)[1]:
                known = self.last_error
                if self.note(error) != known:
                    print_line(f"{self.name} cannot connect to {self.next_server}: {self.last_error}")
                self.disconnect()
                time.sleep(PAUSE_AFTER_ERROR)
        return self.connection

    def call(self, action: Action, timeout: float | None = None) -> Outcome:
        """Tries once, and records nothing."""
        timeout = timeout or self.settings.timeout
        if not (connection := self.connect(timeout)):
            return Outcome("fail", error=self.last_error)
        connection.requests.put(action)
        result, error = connection.reply(timeout)
        if error is None:
            return Outcome("ok", result)
        text = self.note(error)
        assert connection.driver
        kind = type(error) if isinstance(error, Rejected) else connection.driver.classify(error)
        if kind is None or issubclass(kind, Unavailable):
            self.disconnect()
        return Outcome("info" if kind is None else "fail", error=text)

    def perform(self, op: str, action: Action, *, on_error: str | None = None, timeout: float | None = None,
                **members: object) -> Outcome:
        """Tries once, and prints the operation. `on_error` replaces its outcome: a read always fails for certain."""
        if not self.connect(timeout or self.settings.timeout):
            return Outcome("fail", error=self.last_error)
        print_entry(process=self.name, type="invoke", workload=self.workload, op=op, **members)
        outcome = self.call(action, timeout)
        if outcome.type == "ok":
            self.successes += 1
            print_entry(process=self.name, type="ok", result=outcome.result)
        else:
            print_entry(process=self.name, type=on_error or outcome.type, error=outcome.error)
        if not self.connection:
            time.sleep(PAUSE_AFTER_ERROR)
        return outcome

    def insist(self, attempt: Callable[[], Outcome]) -> Outcome:
        """Repeats an attempt until it succeeds, or the patience of the settings is used up."""
        deadline = time.monotonic() + self.settings.patience
        while (outcome := attempt()).type != "ok" and time.monotonic() < deadline:
            time.sleep(PAUSE_AFTER_ERROR)
        return outcome
