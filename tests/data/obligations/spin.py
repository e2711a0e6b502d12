"""Sends for ten seconds, as a throughput test does."""
import socket
import time

sink = socket.gethostbyname("sink")
s = socket.socket(type=socket.SOCK_DGRAM)
end = time.monotonic() + 10
while time.monotonic() < end:
    s.sendto(b"x", (sink, 9000))
