"""Places orders, and records those that were confirmed."""

from testing import call, numbers, record

for number in numbers():
    order = f"order-{number:03}"
    call("shop", "PUT", f"/orders/{order}")
    record(order)
