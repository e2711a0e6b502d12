"""python_redis_lock.py HOST: takes turns on one python-redis-lock Lock that renews itself.

The library does not report renewals, so only the first lease is declared.
"""

import contextlib
import json
import random
import sys
import threading
import time

import redis
import redis_lock


def report(state, **fields):
    print(json.dumps({"lock": state, "name": "L", **fields}), flush=True)


threading.excepthook = lambda failure: print("the renewal thread ended:", failure.exc_value, flush=True)
lock = redis_lock.Lock(redis.Redis(sys.argv[1], socket_timeout=2), "L", expire=1, auto_renewal=True)
end = time.monotonic() + 12
while time.monotonic() < end:
    report("waiting")
    with contextlib.suppress(redis.RedisError, redis_lock.NotAcquired, redis_lock.AlreadyAcquired):
        sent = time.monotonic()
        if lock.acquire(blocking=False):
            report("held", lease_ms=1000 * (sent + 1 - time.monotonic()))
            time.sleep(random.uniform(0, 1.5))
            report("released")
            lock.release()
    report("released")
    time.sleep(random.uniform(0, 0.5))
