"""Two customers at a time compete for a seat. Each holds it briefly and then releases it."""

import threading
import time

from testing import call, numbers


def visit(name: str) -> None:
    for number in numbers(pause=0.3):
        path = f"/holds/A1/{name}-{number:03}"
        if call("api", "PUT", path):
            time.sleep(0.3)
            call("api", "DELETE", path)


for name in ("ann", "bob"):
    threading.Thread(target=visit, args=[name]).start()
