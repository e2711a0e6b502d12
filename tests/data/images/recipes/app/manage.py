"""The shop's jobs: `manage.py migrate`, `load` and `audit`, and the health check `probe`."""

import collections
import http.client
import json
import os
import sys
import time

ORDERS = 40
ACKNOWLEDGED = "/ledger/acknowledged"


def request(method, path, address):
    """Returns the decoded answer, or None if the request failed."""
    connection = http.client.HTTPConnection(address, timeout=3)
    try:
        connection.request(method, path)
        response = connection.getresponse()
        return json.load(response) if response.status == 200 else None
    except (OSError, http.client.HTTPException):
        return None
    finally:
        connection.close()


def retry(method, path):
    while (answer := request(method, path, os.environ["SHOP_ADDRESS"])) is None:
        time.sleep(0.2)
    return answer


def migrate():
    import shop
    with shop.transaction() as cursor:
        cursor.execute("CREATE TABLE orders (id serial PRIMARY KEY, request_id text NOT NULL)")


def load():
    with open(ACKNOWLEDGED, "a", buffering=1) as ledger:
        for number in range(ORDERS):
            retry("PUT", f"/orders/order-{number}")
            print(f"order-{number}", file=ledger)
            os.fsync(ledger.fileno())
            time.sleep(0.15)


def audit():
    with open(ACKNOWLEDGED) as ledger:
        acknowledged = set(ledger.read().split())
    counts = collections.Counter(retry("GET", "/orders")["orders"])
    print(f"{len(acknowledged)} orders were acknowledged, and {counts.total()} are stored")
    if not acknowledged:
        sys.exit("no order was acknowledged")
    lost = sorted(acknowledged - counts.keys())
    print(json.dumps({"assert": "always", "name": "no order is lost", "holds": not lost, "details": {"lost": lost}}))
    if duplicates := [order for order, count in counts.items() if count > 1]:
        sys.exit(f"duplicate orders: {' '.join(duplicates)}")


def probe():
    sys.exit(request("GET", "/health", "localhost:8000") != {"user": 1000})


{"migrate": migrate, "load": load, "audit": audit, "probe": probe}[sys.argv[1]]()
