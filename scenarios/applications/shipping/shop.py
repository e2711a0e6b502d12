"""Accepts orders into an outbox in SQLite, and relays each to the warehouse until the warehouse acknowledges it."""

import http.client
import json
import sqlite3
import threading
import time

import web

lock = threading.Lock()
db = sqlite3.connect("shop.db", isolation_level=None, check_same_thread=False)
db.execute("PRAGMA journal_mode = WAL")
db.execute("CREATE TABLE IF NOT EXISTS outbox (id TEXT PRIMARY KEY, sent INTEGER DEFAULT 0)")


def place(order: str) -> str:
    with lock:
        db.execute("INSERT OR IGNORE INTO outbox (id) VALUES (?)", [order])
    return "accepted"


def unsent() -> list[str]:
    with lock:
        return [order for (order,) in db.execute("SELECT id FROM outbox WHERE NOT sent")]


def send(order: str) -> bool:
    warehouse = http.client.HTTPConnection("warehouse", 8000, timeout=0.5)
    try:
        warehouse.request("POST", "/parcels", json.dumps({"order": order}))
        return warehouse.getresponse().status == 200
    except (OSError, http.client.HTTPException) as error:
        print(f"could not send {order}: {error}")
        return False
    finally:
        warehouse.close()


def relay() -> None:
    while True:
        for order in unsent():
            if not send(order):
                break
            with lock:
                db.execute("UPDATE outbox SET sent = 1 WHERE id = ?", [order])
        time.sleep(0.25)


threading.Thread(target=relay, daemon=True).start()
web.serve({"PUT /orders": place, "GET /outbox": unsent}, unavailable=sqlite3.OperationalError)
