"""Two workers ask for each job, one after the other, and record when they may rely on its lease."""

import time

from testing import call, numbers, record

TERM = 1.0

for number in numbers(pause=0.02):
    job = f"job-{number:03}"
    for worker in ("worker-a", "worker-b"):
        requested = time.monotonic()  # the lease begins no earlier than this
        if call("coordinator", "PUT", f"/leases/{job}/{worker}"):
            record({"job": job, "worker": worker, "from": time.monotonic(), "until": requested + TERM})
            time.sleep(0.3)
