"""Checks that every acknowledged sale left a different quantity in stock."""

from testing import always, call, recorded

remaining = call("api1", "GET", "/sales")
first_to_leave: dict[int, str] = {}
for sale in recorded():
    other = first_to_leave.setdefault(remaining[sale], sale)
    always("every sale reduces the stock", other == sale, sale=sale, other_sale=other, both_left=remaining[sale])
