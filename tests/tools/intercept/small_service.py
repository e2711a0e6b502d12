"""A tiny web service with jobs that cost little CPU time, for the tests of verdicts."""

SERVER = """import os, socket, sys, time
restarted = os.path.exists("started")
open("started", "w").close()
begin = time.monotonic()
for peer, _ in iter(socket.create_server(("", 8000)).accept, None):
    try:
        path = peer.recv(99)
        broken = restarted and time.monotonic() - begin < float(sys.argv[1])
        peer.sendall(b"HTTP/1.0 %d X\\r\\n\\r\\n" % (500 if broken else 404 if b"typo" in path else 200))
    except OSError:
        pass
    peer.close()
"""
GET = r"""exec 3<>/dev/tcp/web/8000 || exit
printf 'GET /%s HTTP/1.0\r\n\r\n' "$1" | cat >&3
read -r -t 3 _ status _ <&3
echo "status $status"
[ "$status" = 200 ]
"""
ASK = "bash /node/get.sh"
ASSERT = "echo assert=always name=fine holds=true"
CRASH = {"id": "kill", "at": "1s", "crash": "web", "lose": "nothing", "for": "500ms"}
FAULTY = {"duration": "20s", "recovery": "10s", "budget": {"nodes": 1}, "faults": [CRASH]}


def repeated(command: str, times: int = 8) -> str:
    return f"for i in $(seq {times}); do {command}; sleep 0.5; done"


def service(broken_for: float = 0, **system: object) -> dict:
    """After a restart, the server answers with status 500 for `broken_for` seconds."""
    return {"nodes": {"web": f"exec python3 -S server.py {broken_for}"}, "files": {"server.py": SERVER, "get.sh": GET},
            **system}


def doubts(result: dict) -> set[str]:
    return {each["name"] for each in result["doubts"]}
