"""Stores a set of numbers. Its bug is that it empties its file when it starts."""

import json
import os
import socket

elements = []
with open("elements", "w") as file, socket.create_server(("", 7000)) as listener:
    while True:
        try:
            with listener.accept()[0] as connection:
                connection.settimeout(1)
                words = connection.recv(100).split()
                if words[:1] == [b"add"]:
                    elements.append(int(words[1]))
                    print(elements[-1], file=file, flush=True)
                    os.fsync(file.fileno())
                connection.sendall(json.dumps(elements).encode() + b"\n")
        except OSError:
            pass
