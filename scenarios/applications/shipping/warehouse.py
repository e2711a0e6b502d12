"""Ships a parcel for each order that the shop's outbox delivers.

The bug is an outbox without deduplication. An outbox delivers at least once: if the acknowledgment is lost, the order
arrives again, and is shipped again. The fix is a unique index on the order.
"""

import os
import sqlite3
import threading

import web

lock = threading.Lock()
db = sqlite3.connect("warehouse.db", isolation_level=None, check_same_thread=False)
db.execute("PRAGMA journal_mode = WAL")
db.execute("CREATE TABLE IF NOT EXISTS parcels (order_id TEXT)")
if "FIXED" in os.environ:  # BUG: without this index, nothing recognizes a redelivery
    db.execute("CREATE UNIQUE INDEX IF NOT EXISTS one_per_order ON parcels (order_id)")


def ship(order: str) -> str:
    with lock:
        db.execute("INSERT OR IGNORE INTO parcels VALUES (?)", [order])
    return "shipped"


def parcels() -> list[str]:
    with lock:
        return [order for (order,) in db.execute("SELECT order_id FROM parcels")]


web.serve({"POST /parcels": ship, "GET /parcels": parcels}, unavailable=sqlite3.OperationalError)
