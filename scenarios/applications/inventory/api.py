"""Sells products from a stock that is kept in PostgreSQL.

The bug is a lost update. At the default isolation level, READ COMMITTED, two transactions can read the same quantity,
and the second then overwrites the first one's update. The fix locks the row with SELECT FOR UPDATE.
"""

import os
import threading
from typing import Any

import psycopg2
import web

# BUG: without FOR UPDATE, the quantity can change before this transaction writes it.
READ = "SELECT quantity FROM stock WHERE product = %s" + (" FOR UPDATE" if "FIXED" in os.environ else "")
# Each side must notice when the other has vanished: the server to release locks, and the client to stop waiting.
DATABASE = """host=db user=postgres options=-cidle_in_transaction_session_timeout=5s
    connect_timeout=2 keepalives_idle=1 keepalives_interval=1"""

lock = threading.Lock()
db: Any = None


def connection() -> Any:
    global db
    if db is None or db.closed:
        db = psycopg2.connect(DATABASE)
    return db


def sell(sale: str, product: str) -> str:
    with lock, connection() as transaction, transaction.cursor() as cursor:
        cursor.execute(READ, [product])
        (quantity,) = cursor.fetchone()
        cursor.execute("INSERT INTO sales VALUES (%s, %s) ON CONFLICT DO NOTHING", [sale, quantity - 1])
        if cursor.rowcount == 1:  # otherwise this is a retry
            cursor.execute("UPDATE stock SET quantity = %s WHERE product = %s", [quantity - 1, product])
    return "sold"


def sales() -> dict[str, int]:
    """Returns the quantity that each sale left in stock."""
    with lock, connection() as transaction, transaction.cursor() as cursor:
        cursor.execute("SELECT id, remaining FROM sales")
        return dict(cursor.fetchall())


web.serve({"PUT /sales": sell, "GET /sales": sales}, unavailable=psycopg2.Error)
