"""rq#1716: rq_jobs.py enqueue, and rq_jobs.py audit."""

import contextlib
import sys
import time

import redis
import rq
from testing import always, numbers, record, recorded

queue = rq.Queue(connection=redis.Redis("redis", socket_timeout=1))
if sys.argv[1] == "enqueue":
    record(None)
    for _ in numbers(0.5):
        with contextlib.suppress(redis.RedisError):
            record(queue.enqueue(time.sleep, 0.05).id)
else:
    time.sleep(10)  # for the worker to catch up
    for job in filter(None, map(queue.fetch_job, filter(None, recorded()))):
        always("a queued job is in a queue", job.get_status() != "queued" or job.id in queue.job_ids, job=job.id)
