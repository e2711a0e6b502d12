"""Registers users in SQLite, and adds them to a search index in Redis.

The bug is a dual write. If the second write fails, the user exists but cannot be found, and the client's retry sees
only that the user exists. The fix records in the database whether the user was indexed, so a retry finishes the work.
"""

# mypy: disable-error-code=import
import os
import sqlite3
import threading

import redis
import web

FIXED = "FIXED" in os.environ

index = redis.Redis("redis", socket_timeout=0.3, decode_responses=True)
lock = threading.Lock()
db = sqlite3.connect("users.db", isolation_level=None, check_same_thread=False)
db.execute("PRAGMA journal_mode = WAL")
db.execute("CREATE TABLE IF NOT EXISTS users (name TEXT PRIMARY KEY, indexed INTEGER DEFAULT 0)")


def register(name: str) -> str:
    with lock:
        is_new = db.execute("INSERT OR IGNORE INTO users (name) VALUES (?)", [name]).rowcount == 1
        (is_indexed,) = db.execute("SELECT indexed FROM users WHERE name = ?", [name]).fetchone()
        needs_indexing = not is_indexed if FIXED else is_new  # BUG: an earlier attempt may have ended here
        if needs_indexing:
            index.sadd("names", name)
            db.execute("UPDATE users SET indexed = 1 WHERE name = ?", [name])
    return "registered" if is_new else "already registered"


def search() -> list[str]:
    return sorted(index.smembers("names"))


web.serve({"PUT /users": register, "GET /search": search}, unavailable=redis.RedisError)
