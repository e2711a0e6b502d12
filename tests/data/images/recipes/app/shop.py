"""The shop's API. PostgreSQL holds the orders, and Redis remembers the IDs of requests so that clients can retry them.

The seeded bug: Redis is the only guard against duplicates, and it learns of an order only after the commit. A retry
that follows a failure between the two steps, or a restart of Redis, places the order again. With SHOP_FIXED=1, the
transaction that inserts an order also records the request's ID.
"""

import contextlib
import os

import flask
import psycopg2
import redis

IS_FIXED = os.environ.get("SHOP_FIXED") == "1"
app = flask.Flask(__name__)
cache = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=1, socket_connect_timeout=1)


@contextlib.contextmanager
def transaction():
    with contextlib.closing(psycopg2.connect(os.environ["DATABASE_URL"], connect_timeout=2)) as connection:
        with connection, connection.cursor() as cursor:
            yield cursor


@app.errorhandler(psycopg2.Error)
@app.errorhandler(redis.RedisError)
def unavailable(error):
    return {"error": str(error)}, 503


@app.get("/health")
def health():
    return {"user": os.getuid()}


@app.put("/orders/<request_id>")
def place_order(request_id):
    if cache.exists(request_id):
        return {"placed": False}
    with transaction() as cursor:
        if IS_FIXED:
            cursor.execute("INSERT INTO requests VALUES (%s) ON CONFLICT DO NOTHING", [request_id])
            if cursor.rowcount == 0:
                return {"placed": False}
        cursor.execute("INSERT INTO orders (request_id) VALUES (%s)", [request_id])
    cache.set(request_id, 1)
    return {"placed": True}


@app.get("/orders")
def list_orders():
    with transaction() as cursor:
        cursor.execute("SELECT request_id FROM orders ORDER BY id")
        return {"orders": [request_id for (request_id,) in cursor]}
