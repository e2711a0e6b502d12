"""Looks for each confirmed order in the shop's list."""

from testing import always, call, recorded

stored = call("shop", "GET", "/orders")
for order in recorded():
    always("a confirmed order is never lost", order in stored, order=order)
