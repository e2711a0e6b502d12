"""The two ends of a connection that a fault hits: peers.py server STATE, and peers.py client ACTION.

Each prints "ready" once the fault may come. The client then waits until the server has started again and is
reachable, and prints what it sees. With "watch", both wait until the connection fails instead. No result depends on
how long anything takes.
"""

import contextlib
import errno
import os
import pathlib
import select
import socket
import struct
import sys
import threading
import time
from collections.abc import Callable

SERVER, PORT, RESTART_PORT = "10.0.0.1", 7000, 7001
BULK = 60_000


def show(name: str, call: Callable[[], object]) -> None:
    try:
        print("result", name, call())
    except OSError as error:
        print("result", name, errno.errorcode[error.errno or 0])


def watch(connection: socket.socket) -> None:
    """Leaves data unread. Keepalive probes are the only traffic, so they are what a firewall can reject or drop."""
    connection.send(b"early")
    connection.recv(1, socket.MSG_PEEK)
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in ((socket.TCP_KEEPIDLE, 2), (socket.TCP_KEEPINTVL, 1), (socket.TCP_KEEPCNT, 2)):
        connection.setsockopt(socket.IPPROTO_TCP, option, value)
    print("ready")
    poller = select.poll()
    poller.register(connection, select.POLLERR)
    show("poll", lambda: poller.poll()[0][1] == select.POLLERR | select.POLLHUP)
    for _ in range(3):
        show("recv", lambda: connection.recv(99))
    show("send", lambda: connection.send(b"?"))
    print("done")


def serve_again() -> None:
    with socket.socket() as again:  # without SO_REUSEADDR
        show("bind", lambda: again.bind(("", PORT)))
    with socket.create_server(("", RESTART_PORT)):
        threading.Event().wait()


def serve(state: str) -> None:
    pathlib.Path("started").touch()
    os.sync()
    listener = socket.create_server(("", PORT))
    peer = listener.accept()[0]
    if state == "watch":
        watch(peer)
        threading.Event().wait()
    peer.recv(1, socket.MSG_PEEK if state == "unread" else 0)
    if state == "abort":
        peer.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    peer.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4 * BULK)
    peer.sendall(b"!" * (1 + BULK if state == "unsent" else 1))
    print("ready")
    threading.Event().wait()


def connect(port: int) -> socket.socket:
    while True:
        connection = socket.socket()
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)  # so that BULK bytes do not fit
        with contextlib.suppress(OSError):
            connection.connect((SERVER, port))
            return connection
        connection.close()
        time.sleep(0.05)


def read_all(connection: socket.socket) -> int:
    return sum(map(len, iter(lambda: connection.recv(BULK), b"")))


def ask(action: str) -> None:
    connection = connect(PORT)
    if action == "watch":
        return watch(connection)
    connection.send(b"?")
    connection.recv(1)
    print("ready")
    connect(RESTART_PORT).close()
    if action == "send":
        show("unnoticed", lambda: connection.recv(1, socket.MSG_DONTWAIT))
        show("send", lambda: connection.send(b"?"))
    show("bytes until EOF", lambda: read_all(connection))
    print("done")


if sys.argv[1] == "client":
    ask(sys.argv[2])
elif pathlib.Path("started").exists():
    serve_again()
else:
    serve(sys.argv[2])
