"""Places orders, and records those that were accepted."""

from testing import call, numbers, record

for number in numbers(pause=0.4):
    order = f"order-{number:03}"
    call("shop", "PUT", f"/orders/{order}")
    record(order)
