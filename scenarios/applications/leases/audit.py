"""Looks for leases on the same job that overlap."""

from testing import always, call, recorded

previous: dict[str, float] = {}
for lease in recorded():
    job = lease["job"]
    overlap = previous.get(job, 0) - lease["from"]
    always("two workers never hold a job's lease at once", overlap <= 0, job=job, overlap_ms=round(1000 * overlap))
    previous[job] = lease["until"]
always("the coordinator still grants leases", bool(call("coordinator", "PUT", "/leases/last-job/auditor")))
