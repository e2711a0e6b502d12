"""python_redis_lock_reuse.py [--control]: a Lock is reused after a failed renewal. The control has none."""

import contextlib
import subprocess
import sys
import tempfile
import time

import redis
import redis_lock

with tempfile.TemporaryDirectory() as directory:
    server = subprocess.Popen(["redis-server", "--port", "0", "--unixsocket", "socket", "--save", ""], cwd=directory,
                              stdout=subprocess.DEVNULL)
    try:
        time.sleep(1)
        client = redis.Redis(unix_socket_path=f"{directory}/socket")
        lock = redis_lock.Lock(client, "job", expire=1, auto_renewal=True)
        with contextlib.suppress(redis_lock.NotAcquired), lock:
            if "--control" not in sys.argv:
                client.delete("lock:job")  # as if it had expired during an outage
            time.sleep(1)
        failures = 0
        for _ in range(3):
            try:
                with lock:
                    print("acquired")
            except redis_lock.AlreadyStarted as error:
                print(f"{error!r}, and the key is locked: {lock.locked()}")
                failures += 1
                time.sleep(1.1)
    finally:
        server.terminate()
        server.wait()
sys.exit(1 if failures else 0)
