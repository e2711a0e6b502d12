"""Two tills sell kettles, each through its own API server."""

import threading

from testing import call, numbers, record


def sell(api: str, till: str) -> None:
    for number in numbers(pause=0.4):
        sale = f"sale-{till}{number:03}"
        call(api, "PUT", f"/sales/{sale}", {"product": "kettle"})
        record(sale)


for api, till in (("api1", "a"), ("api2", "b")):
    threading.Thread(target=sell, args=[api, till]).start()
