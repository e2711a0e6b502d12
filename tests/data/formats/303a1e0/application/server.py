"""Answers every connection. Its bug is that a lock file, which a crash leaves behind, keeps it from ever serving."""

import os
import socket
import time

while os.path.exists("lock"):
    time.sleep(10)
os.close(os.open("lock", os.O_CREAT))
os.sync()
with socket.create_server(("", 7000)) as listener:
    while True:
        listener.accept()[0].close()
