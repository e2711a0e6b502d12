"""What the examples' drivers and final checks share: HTTP requests, assertions, and a log of what a driver saw.

Nothing here is specific to Orrery except the format of the line that always() prints.
"""

import http.client
import json
import os
import random
import sys
import time
from collections.abc import Iterator
from typing import Any

LOG = "driver.jsonl"  # in the working directory, which all jobs share


def always(name: str, holds: bool, **details: object) -> None:
    """Reports an invariant to Orrery, which ends the run if it does not hold."""
    caller = sys._getframe(1)
    location = f"{os.path.basename(caller.f_code.co_filename)}:{caller.f_lineno}"
    line = json.dumps({"assert": "always", "name": name, "holds": holds, "details": details, "location": location})
    sys.stdout.write(line + "\n")  # in one piece, so that the lines of two threads cannot mix


def attempt(host: str, method: str, path: str, body: object = None) -> Any:
    """Sends a request once. Returns the response, or None after a timeout or a server error: the outcome is unknown."""
    connection = http.client.HTTPConnection(host, 8000, timeout=1)
    try:
        connection.request(method, path, None if body is None else json.dumps(body))
        response = connection.getresponse()
        return json.load(response) if response.status < 500 else None
    except (OSError, http.client.HTTPException):
        return None
    finally:
        connection.close()


def call(host: str, method: str, path: str, body: object = None) -> Any:
    """Sends a request until it is answered, and returns the response."""
    while (response := attempt(host, method, path, body)) is None:
        time.sleep(0.25)
    return response


def numbers(pause: float = 0.2) -> Iterator[int]:
    """Yields 1, 2, 3 and so on for the 10 seconds in which most faults begin, with random pauses of this mean."""
    end = time.monotonic() + int(os.environ.get("LOAD_SECONDS", "10"))  # the shrinker lowers it
    number = 1
    while time.monotonic() < end:
        yield number
        number += 1
        time.sleep(random.uniform(0, 2 * pause))


def record(entry: object) -> None:
    """Leaves an entry for the final check."""
    with open(LOG, "a", encoding="utf-8") as log:
        print(json.dumps(entry), file=log)


def recorded() -> list[Any]:
    with open(LOG, encoding="utf-8") as log:
        return [json.loads(line) for line in log]
