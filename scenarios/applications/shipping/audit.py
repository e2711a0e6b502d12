"""Waits until the outbox is empty, and then counts the parcels of each order."""

import time

from testing import always, call, recorded

while call("shop", "GET", "/outbox"):
    time.sleep(0.5)
parcels = call("warehouse", "GET", "/parcels")
for order in recorded():
    always("each order is shipped exactly once", parcels.count(order) == 1, order=order, parcels=parcels.count(order))
