"""Searches for each registered user."""

from testing import always, call, recorded

found = call("api", "GET", "/search")
for user in recorded():
    always("every registered user is in the search index", user in found, user=user)
