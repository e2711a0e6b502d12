"""`app.py server DAMAGE STATUS` is damaged for good by its first restart, and then answers "no" with that status.
`app.py requests|history|lock|probe|suite` are its clients."""
import os
import random
import socket
import sys
import time

role = sys.argv[1]


def serve(damage, status):
    has_restarted, victim, served, owners = os.path.exists("started"), None, 0, {}
    open("started", "w").close()
    listener = socket.create_server(("", 80))
    while True:
        peer, (address, _) = listener.accept()
        try:
            with peer:
                peer.settimeout(0.3)
                method, path = peer.recv(999).split(b" ")[:2]
                victim = victim or socket.gethostbyname(os.environ["VICTIM"])
                served += 1
                is_hit = has_restarted and {
                    "none": False, "all": True, "half": random.random() < 0.5, "quarter": random.random() < 0.25,
                    "client": address == victim, "server": socket.gethostname() == "s1",
                    "writes": method == b"POST", "relapse": served > int(os.environ["RELAPSE"])}[damage]
                is_done = not is_hit
                if path == b"/drop" and owners.get(method) == address:
                    del owners[method]
                if path == b"/take" and is_done:
                    is_done = owners.setdefault(method, address) == address
                peer.sendall(b"HTTP/1.1 %s -\r\nContent-Length: 2\r\nConnection: close\r\n\r\n%s"
                             % (status if is_hit else b"200", b"ok" if is_done else b"no"))
        except (OSError, ValueError):
            pass


def ask(server, method, path="/"):
    try:
        with socket.create_connection((server, 80), 0.5) as connection:
            connection.sendall(f"{method} {path} HTTP/1.1\r\n\r\n".encode())
            return connection.recv(999).endswith(b"ok")
    except OSError:
        return False


def any_request():
    return random.choice(["s1", "s2"]), random.choice(["GET", "POST"])


def say(line):
    os.write(1, line.encode() + b"\n")


if role == "server":
    serve(sys.argv[2], sys.argv[3].encode())
if role == "probe":
    sys.exit(not ask(*any_request()))
if role == "suite":
    results = [ask(server, method) for server in ("s1", "s2") for method in ("GET", "POST")]
    say("1..4\n" + "\n".join(f"{'ok' if each else 'not ok'} {n + 1} - request" for n, each in enumerate(results)))
    sys.exit(not all(results))
name, number = socket.gethostname(), 0
while True:
    server, method = any_request()
    number += 1
    if role == "requests":
        ask(server, method)
    if role == "history":
        entry = '{"process": "%s-%d", "type": "%%s", "op": "%s", "key": "%s%d", "value": %s}' % (
            name, number, "write" if method == "POST" else "read", name, number, number if method == "POST" else "null")
        say(entry % "invoke")
        say(entry % ("ok" if ask(server, method) else "info"))
    if role == "lock":
        record = '{"lock": "%%s", "name": "%s-%s"}' % (server, method)
        say(record % "waiting")
        is_held = ask(server, method, "/take")
        if is_held:
            say(record % "held")
        say(record % "released")
        if is_held:
            ask(server, method, "/drop")
    time.sleep(random.uniform(0.1, 0.3))
