"""Compares what the cache shows with the acknowledged prices."""

from testing import always, call, recorded

for product, price in recorded():
    shown = call("cache", "GET", f"/prices/{product}")
    always("a customer never sees an outdated price", shown == price, product=product, shown=shown, price=price)
