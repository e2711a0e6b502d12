"""Replays the journal of holds and releases."""

from testing import always, call

holders = {}
for entry in call("api", "GET", "/journal"):
    action, seat, customer = entry.split()
    if action == "hold":
        holders[seat] = customer
    else:
        always("a seat is released only by the customer who holds it", holders[seat] == customer,
               held_by=holders[seat], released_by=customer)
