"""Usage: client.py add|wait|audit"""

import json
import socket
import sys
import time


def request(text):
    with socket.create_connection(("db", 7000), 5) as connection:
        connection.sendall(text.encode())
        return json.loads(connection.makefile().readline())


if sys.argv[1] == "add":
    request("add 7")
    print(json.dumps({"assert": "reachable", "name": "an element is added"}))
elif sys.argv[1] == "wait":
    time.sleep(8)
else:
    found = request("read")
    print(json.dumps({"assert": "always", "name": "the element is kept", "holds": found == [7],
                      "details": {"found": found}, "location": "client.py:22"}))
