"""Registers users, and records those that were acknowledged."""

from testing import call, numbers, record

for number in numbers():
    user = f"user-{number:03}"
    call("api", "PUT", f"/users/{user}")
    record(user)
