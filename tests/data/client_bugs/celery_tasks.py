"""celery#8030: the worker's tasks. As a program, it checks that the worker still consumes them."""

import time

import celery
import redis
from testing import always

app = celery.Celery(broker="redis://redis")


@app.task(name="mark")
def mark():
    redis.Redis("redis").set("marked", 1)


if __name__ == "__main__":
    mark.delay()
    deadline = time.monotonic() + 45
    while not (is_done := redis.Redis("redis").exists("marked")) and time.monotonic() < deadline:
        time.sleep(0.5)
    always("the worker consumes tasks", bool(is_done))
