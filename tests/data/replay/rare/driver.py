"""Exercises the bug of server.py that the argument names."""

import sys
import threading
import time

from testing import always, call, numbers

tickets = set()


def overlap(first, delay, second):
    later = threading.Timer(delay, second)
    later.start()
    first()
    later.join()


def counter(number):
    def add():
        call("api", "PUT", f"/count/{call('api', 'GET', '/state/count') + 1}")
    overlap(add, 0.0205, add)
    return call("api", "GET", "/state/count") == 2 * number


def status(number):
    overlap(lambda: call("api", "PUT", f"/status/{2 * number - 1}"), 0.0078,
            lambda: call("api", "PUT", f"/status/{2 * number}"))
    return call("api", "GET", "/state/status") == 2 * number


def settings(number):
    return call("api", "PUT", f"/settings/{number}") and call("api", "GET", "/state/settings") != ""


def ticket(number):
    tickets.add(call("api", "POST", "/ticket"))
    return len(tickets) == number


for each in numbers(pause=0.4):
    always(sys.argv[1], globals()[sys.argv[1]](each))
    time.sleep(0.05)
