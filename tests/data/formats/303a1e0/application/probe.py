"""Exits with status 0 if the server accepts a connection."""

import socket
import sys

sys.exit(socket.socket().connect_ex(("db", 7000)))
