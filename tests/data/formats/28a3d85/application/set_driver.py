"""The driver kit's workload `set` for server.py."""

import json
import socket

from orrery_kit import Driver, Rejected, Unavailable


class SetDriver(Driver):
    def __init__(self, server, servers):
        super().__init__(server, servers)
        self.address = (server, 7000)

    def classify(self, error):
        return Unavailable if isinstance(error, ConnectionRefusedError) else None

    def request(self, text):
        with socket.create_connection(self.address) as connection:
            connection.sendall(text.encode())
            return json.loads(connection.makefile().readline())

    def add(self, element):
        if element % 4 == 3:
            raise Rejected("this element is never sent")
        self.request(f"add {element}")

    def read_set(self):
        return self.request("read")
