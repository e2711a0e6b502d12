"""Sends each deposit once, and records whether it was acknowledged."""

from testing import attempt, numbers, record

for number in numbers():
    deposit = f"deposit-{number:03}"
    record([deposit, attempt("api", "POST", f"/deposits/{deposit}", {"amount": 10}) is not None])
