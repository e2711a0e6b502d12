"""Compares the wallet with the deposits. One that was not acknowledged may or may not have been credited."""

from testing import always, call, recorded

credited = call("api", "GET", "/deposits")
for deposit, acknowledged in recorded():
    amount = credited.get(deposit, 0)
    always("a deposit is credited at most once", amount <= 10, deposit=deposit, paid=10, credited=amount)
    always("an acknowledged deposit is credited", amount > 0 or not acknowledged, deposit=deposit)
