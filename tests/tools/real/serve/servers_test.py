"""End-to-end tests of `orrery serve`: real processes on loopback are queried, killed and restarted. The same program
also runs in virtual time, under power failures.

Usage: servers_test.py ORRERY [NAME...]    (from the root of the tree)

No check depends on how fast the machine is: each waits for what it is about.
"""

import contextlib
import json
import pathlib
import random
import re
import resource
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from typing import Any

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[3] / name) for name in ("layout", "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, slow, suite_of  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
SECRET = "sixteen-letters-at-least"
PATIENCE = 300


class Error(str):
    """An error reply."""


def until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            if condition():
                return
        time.sleep(0.02)
    raise AssertionError("it never came true")


def free_ports(count: int) -> list[int]:
    """Uses ports below the ephemeral range, so that no connection takes the port of a stopped server."""
    ports: list[int] = []
    while len(ports) < count:
        port = random.randrange(20000, 32000)
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            ports += [] if port in ports else [port]
    return ports


class Client:
    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), PATIENCE)
        self.replies = self.socket.makefile("rb")

    def send(self, *requests: str) -> None:
        self.socket.sendall(b"".join(
            b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)
            for words in (request.encode().split(b" ") for request in requests)))

    def read(self) -> Any:
        line = self.replies.readline().decode()
        if not line:
            raise ConnectionError("closed")
        kind, rest = line[0], line[1:-2]
        if kind in "+-":
            return Error(rest) if kind == "-" else rest
        if kind == ":" or rest == "-1":
            return int(rest) if kind == ":" else None
        if kind == "*":
            return [self.read() for _ in range(int(rest))]
        return self.replies.read(int(rest) + 2)[:-2].decode()

    def __call__(self, request: str) -> Any:
        self.send(request)
        return self.read()

    def pipeline(self, *requests: str) -> list[Any]:
        self.send(*requests)
        return [self.read() for _ in requests]


class Cluster:
    def __init__(self, folder: pathlib.Path, names: str, *flags: str) -> None:
        self.folder = folder
        self.ports = dict(zip(names.split(), free_ports(len(names.split()))))
        self.flags = list(flags)
        self.running: dict[str, subprocess.Popen[bytes]] = {}

    def command(self, name: str, *flags: str) -> list[str]:
        nodes = ",".join(f"{each}=127.0.0.1:{port}" for each, port in self.ports.items())
        return [ORRERY, "serve", "--nodes", nodes, "--node", name, *self.flags, *flags]

    def start(self, names: str, *flags: str, before: Callable[[], None] | None = None) -> None:
        for name in names.split():
            with open(self.folder / f"{name}.log", "ab") as log:
                self.running[name] = subprocess.Popen(
                    self.command(name, *(flag.format(name) for flag in flags)), cwd=self.folder, stderr=log,
                    preexec_fn=before)
        for name in names.split():
            until(lambda: self.running[name].poll() is not None or self.http(name, "/health"))
            assert self.running[name].poll() is None, self.log(name)

    def kill(self, names: str) -> None:
        for name in names.split():
            self.running[name].kill()
        for name in names.split():
            assert self.running.pop(name).wait() == -9, self.log(name)

    def refusal(self, name: str, *flags: str) -> str:
        ran = subprocess.run(self.command(name, *flags), cwd=self.folder, capture_output=True, text=True,
                             timeout=PATIENCE, check=False)
        assert ran.returncode == 2, ran
        return ran.stderr

    def client(self, name: str) -> Client:
        return Client(self.ports[name])

    def http(self, name: str, path: str, more: str = "") -> str:
        client = self.client(name)
        client.socket.sendall(f"GET {path} HTTP/1.1\r\nHost: here\r\n{more}\r\n".encode())
        return client.replies.read().decode()

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text(encoding="utf-8")

    def members(self, name: str) -> list[str]:
        """Empty while the server cannot answer, as during an election."""
        reply = self.client(name)("MEMBER LIST")
        return [] if isinstance(reply, Error) else [line.split()[2] for line in reply]

    def leader(self) -> str:
        leaders: list[str] = []

        def found() -> bool:
            leaders[:] = [name for name in self.running if 'role="leader"} 1' in self.http(name, "/metrics")]
            return len(leaders) == 1

        until(found)
        return leaders[0]


@contextlib.contextmanager
def cluster(names: str, *flags: str) -> Iterator[Cluster]:
    """None of them runs yet. Those of the store wait long for a leader, unless the flags say otherwise."""
    patient = () if any("client_timeout" in flag or flag == "--system" for flag in flags) else (
        "--set", f"client_timeout={PATIENCE}s")
    with tempfile.TemporaryDirectory() as folder:
        made = Cluster(pathlib.Path(folder), names, *patient, *flags)
        try:
            yield made
        finally:
            for process in made.running.values():
                process.kill()
                process.wait()


@slow
def check_any_member_answers() -> None:
    with cluster("n1 n2 n3") as store:
        store.start("n1 n2 n3")
        clients = [store.client(name) for name in store.ports]
        for turn in range(30):
            assert clients[turn % 3]("INCR turns") == turn + 1
            assert clients[(turn + 1) % 3]("GET turns") == str(turn + 1)
        requests = [request for turn in range(3000)
                    for request in (f"APPEND list {turn},", "PING", "STRLEN")[:turn % 3 + 1]]
        assert len(clients[0].pipeline(*requests)) == len(requests)
        assert clients[1]("GET list") == "".join(f"{turn}," for turn in range(3000))
        large = "x" * 3_000_000
        assert clients[2].pipeline(f"SET large {large}", "GET large") == ["OK", large]
        clients[0].send("SET last word", "GET last")
        clients[0].socket.shutdown(socket.SHUT_WR)
        assert clients[0].replies.read() == b"+OK\r\n$4\r\nword\r\n"


def check_transactions_and_locks() -> None:
    with cluster("n1 n2 n3") as store:
        store.start("n1 n2 n3")
        ann, bob = store.client("n1"), store.client("n2")
        assert ann.pipeline("WATCH a", "GET a") == ["OK", None]
        assert bob("SET a bob") == "OK"
        assert ann.pipeline("MULTI", "SET a ann", "EXEC", "GET a") == ["OK", "QUEUED", None, "bob"]
        assert ann.pipeline("WATCH a", "MULTI", "SET a ann", "INCR n", "EXEC")[-1] == ["OK", 1]
        token = ann("LOCK door ann 600000")
        assert bob("LOCK door bob 600000") is None
        assert bob("UNLOCK door bob") == 0
        assert ann("LOCK door ann 600000") == token
        assert ann("PEXPIRE door 30") == 1
        until(lambda: bob("GET door") is None)
        assert bob("LOCK door bob 600000") > token


def random_request(luck: random.Random) -> str:
    forms = ["SET K V", "SET K V NX", "SET K V XX", "SET K V GET", "SET K V NX GET", "SET K V EX 9000", "SET K V PX 0",
             "SET K V KEEPTTL", "SET K V NX XX", "SET K V PX", "GET K", "GET", "MGET K K", "DEL K K", "EXISTS K K",
             "INCR K", "DECR K", "INCRBY K V", "DECRBY K V", "APPEND K V", "MSET K V K V", "SETNX K V", "GETSET K V",
             "GETDEL K", "SETEX K 9000 V", "EXPIRE K 9000", "EXPIRE K -1", "EXPIRE K x", "PERSIST K", "DBSIZE", "MULTI",
             "EXEC", "EXEC", "DISCARD", "PING", "ECHO V"]
    values = ["1", "-7", "007", "+1", "", "text", "9223372036854775807", "-9223372036854775808"]
    words = luck.choice(forms).split()
    return " ".join(luck.choice("abc" if word == "K" else values) if word in ("K", "V") else word for word in words)


def check_replies_are_those_of_redis() -> None:
    needs.program("redis-server")
    with cluster("n1") as store:
        store.start("n1")
        port = free_ports(1)[0]
        store.running["redis"] = subprocess.Popen(
            ["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", ""], cwd=store.folder,
            stdout=subprocess.DEVNULL)
        until(lambda: Client(port)("PING"))
        luck = random.Random(1)
        requests = [random_request(luck) for _ in range(6000)]
        ours, theirs = store.client("n1").pipeline(*requests), Client(port).pipeline(*requests)
        early = next((at for at, (own, other) in enumerate(zip(ours, theirs)) if own != other), None)
        assert early is None, (requests[early - 5:early + 1], ours[early], theirs[early])


@slow
def check_all_are_killed() -> None:
    with cluster("n1 n2 n3", "--set", "snapshot_every=20", "--set", "keep_entries=5") as store:
        store.start("n1 n2 n3", "--record", "{}.events")
        until(lambda: all("200 OK" in store.http(name, "/health") for name in store.ports))
        for round_ in range(3):
            client = store.client("n1")
            for turn in range(30):
                assert client("INCR count") == round_ * 30 + turn + 1
            store.kill("n1 n2 n3")
            store.start("n1 n2 n3", "--record", "{}.events")
        assert store.client("n3")("GET count") == "90"
        assert "starting with a checkpoint" in store.log("n1")
        store.kill("n1 n2 n3")
        replay = store.command("n1", *(f"--replay={name}.events" for name in store.ports))
        ran = subprocess.run(replay, cwd=store.folder, capture_output=True, text=True, check=False)
        assert ran.returncode == 0 and "including 9 restarts: each event has the same digest" in ran.stdout, ran
        other = subprocess.run([*replay, "--set=heartbeat=40ms"], cwd=store.folder, capture_output=True, check=False)
        assert other.returncode == 3, other


@slow
def check_a_lost_disk_has_no_vote() -> None:
    with cluster("n1 n2 n3", "--set", "client_timeout=1s") as store:
        store.start("n1 n2 n3")
        until(lambda: store.client("n3")("SET a 0") == "OK")
        until(lambda: all(len(json.loads((store.folder / f"orrery-{name}/node.json").read_text())["met"]) > 0
                          for name in store.ports))
        holder = store.leader()
        behind, lost = (name for name in store.ports if name != holder)
        store.kill(behind)
        until(lambda: store.client(lost)("SET a 1") == "OK")
        store.kill(f"{holder} {lost}")
        shutil.rmtree(store.folder / f"orrery-{lost}")
        store.start(f"{behind} {lost}")
        assert store.client(behind)("GET a").startswith("TRYAGAIN")  # the two would agree on 0
        assert "503" in store.http(behind, "/health")
        store.start(holder)
        until(lambda: store.client(lost)("GET a") == "1")
        until(lambda: store.members(lost) == ["voter"] * 3)
        assert 'fact="DiskFoundEmpty"} 1' in store.http(lost, "/metrics")


@slow
def check_members_join_and_leave() -> None:
    with cluster("n1 n2") as store:
        store.start("n1 n2")
        assert store.client("n1")("SET a 1") == "OK"
        store.ports["n3"] = free_ports(1)[0]
        store.kill("n1")
        store.start("n1")
        assert store.client("n1")("GET a") == "1"
        until(lambda: 'peer="n2"} 1' in store.http("n1", "/metrics"))
        assert "not among the --nodes of n2" in store.client("n1")("MEMBER ADD n3")
        store.kill("n2")
        store.start("n2")
        store.start("n3")
        until(lambda: "its cluster was founded by n1,n2" in store.log("n3"))
        store.kill("n3")
        store.start("n3", "--founders", "n1,n2")
        until(lambda: "it is no member" in store.http("n3", "/health"))
        for change in ("ADD n3", "LEAD n3", "REMOVE n1"):
            until(lambda: store.client("n2")(f"MEMBER {change}") == "OK")
        store.kill("n1")
        assert store.client("n3").pipeline("INCR a", "GET a") == [2, "2"]
        assert store.members("n3") == ["none", "voter", "voter"]


@slow
def check_the_only_founder_loses_its_disk() -> None:
    with cluster("n1", "--founders", "n1", "--set", "client_timeout=2s") as store:
        store.start("n1")
        until(lambda: store.client("n1")("SET a old") == "OK")
        store.kill("n1")
        store.ports |= dict(zip(("n2", "n3"), free_ports(2)))
        store.start("n1 n2 n3")
        for change in ("ADD n2", "ADD n3"):
            until(lambda: store.client("n1")(f"MEMBER {change}") == "OK")
        until(lambda: store.client("n2")("GET a") == store.client("n3")("GET a") == "old")
        store.kill("n1 n2 n3")
        shutil.rmtree(store.folder / "orrery-n1")
        store.start("n1")
        assert store.client("n1")("SET a new").startswith("TRYAGAIN")
        store.start("n2 n3")
        until(lambda: store.client("n1")("GET a") == "old")


@slow
def check_replies_beyond_one_batch() -> None:
    with cluster("n1") as store:
        store.start("n1")
        client, large = store.client("n1"), "x" * (8 << 20)
        assert client.pipeline(f"SET large {large}", "SET job 1") == ["OK", "OK"]
        assert client.pipeline(*["GET large"] * 9) == [large] * 9
        assert client.pipeline("INCR job", *["GET large"] * 8, "GETDEL job", "GET job") == [2, *[large] * 8, "2", None]
        refused = client.pipeline("MULTI", "DEL large", "SET large " + large, "MGET" + " large" * 9, "EXEC")[-1]
        assert refused.startswith("ERR too large")


def check_the_secret() -> None:
    with cluster("n1 n2", "--log", "json") as store:
        (store.folder / "n1.secret").write_text(SECRET + "\r\n", encoding="utf-16")
        (store.folder / "n2.secret").write_text(SECRET + "!")
        store.start("n1 n2", "--secret-file", "{}.secret")
        until(lambda: any("the peer has a different secret" in json.loads(line)["text"]
                          for line in store.log("n1").splitlines()))
        store.kill("n2")
        store.start("n2", "--secret-file", "n1.secret")
        replies = store.client("n1").pipeline("SET a 1", "INFO", "AUTH wrong", f"AUTH {SECRET}", "GET a")
        assert [str(reply).split()[0] for reply in replies] == ["NOAUTH", "NOAUTH", "WRONGPASS", "OK", "None"]
        assert "200 OK" in store.http("n1", "/health")
        assert "401" in store.http("n1", "/metrics", "Authorization: Bearer wrong\r\n")
        metrics = store.http("n1", "/metrics", f"authorization: Bearer {SECRET}\r\n").split("\r\n\r\n")[1]
        assert all(re.fullmatch(r'# (HELP|TYPE) \w+ .+|orrery_\w+(\{\w+="[^"]+"\})? [\d.e-]+', line)
                   for line in metrics.splitlines())
        assert "orrery_journal_sync_seconds_count" in metrics


def check_what_is_no_request() -> None:
    with cluster("n1") as store:
        store.start("n1")
        for said in (b"POST / HTTP/1.1\r\n\r\nSET a 1\r\n", b"*1\r\n$x\r\n", b"\0orrery1" + b"\xff" * 16, b"\0" * 64,
                     b"*1\r\n$999999999\r\n", b"x" * 9000):
            client = store.client("n1")
            client.socket.sendall(said)
            with contextlib.suppress(ConnectionResetError):
                assert b"+OK" not in client.replies.read()
        assert store.client("n1").pipeline("GET a", "GTE a")[0] is None


@slow
def check_too_many_callers() -> None:
    with cluster("n1 n2", "--set", "snapshot_every=5") as store:
        store.start("n1 n2", before=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (200, 200)))
        first = store.client("n1")
        assert first("SET count 0") == "OK"
        crowd = [store.client("n1") for _ in range(300)]
        assert store.client("n1")("PING") == "ERR max number of clients reached"
        store.kill("n2")
        store.start("n2")
        assert [first("INCR count") for _ in range(12)][-1] == 12  # with checkpoints, and a peer that has come since
        del crowd
        until(lambda: store.client("n1")("PING") == "PONG")


def check_flags_and_folders() -> None:
    with cluster("n1 n2") as store:
        assert 'did you mean "n2"' in store.refusal("n3")
        assert 'did you mean "heartbeat"' in store.refusal("n1", "--set", "hartbeat=1ms")
        assert "--set heartbeat=0s: expected a duration above" in store.refusal("n1", "--set", "heartbeat=0s")
        assert "expected --secret-file" in store.refusal("n1", "--listen", "0.0.0.0:7001")
        assert "expected HOST:PORT" in store.refusal("n1", "--listen", "7001")
        assert not list(store.folder.iterdir())
        store.start("n1 n2")
        assert store.client("n1")("SET a 1") == "OK"
        assert "Address already in use" in store.refusal("n1", "--data", "other")
        store.running["n2"].terminate()
        assert store.running.pop("n2").wait() == 0
        assert "another node is using this directory" in store.refusal("n2", "--data", "orrery-n1")
        store.kill("n1")
        assert "this directory belongs to node n1" in store.refusal("n2", "--data", "orrery-n1")
        assert "expected an empty directory" in store.refusal("n2", "--data", ".")
        with open(store.folder / "orrery-n1/journal-0000000001", "r+b") as journal:
            journal.seek(1030)
            journal.write(b"\xff")
        assert "journal-0000000001: byte 1024: checksum mismatch" in store.refusal("n1")
        store.ports = dict(reversed(store.ports.items()))
        assert "expected --nodes to begin with n1,n2" in store.refusal("n2")


def check_a_disk_that_fails() -> None:
    with cluster("n1") as store:
        store.start("n1", before=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (5 << 20, 5 << 20)))
        client = store.client("n1")
        assert client("SET a 1") == "OK"
        client.send("SET b " + "x" * 6_000_000)
        assert store.running.pop("n1").wait() == 1
        assert client.replies.read() == b""
        assert re.search(r"failure: .*journal-0000000002.new: File too large", store.log("n1"))
        store.start("n1")
        assert store.client("n1")("MGET a b") == ["1", None]


def check_a_folder_of_the_first_version() -> None:
    with cluster("n1") as store:
        shutil.unpack_archive("tests/data/formats/node-1.tar.gz", store.folder)
        store.start("n1")
        assert store.client("n1").pipeline("MGET count name", "LOCK door ann 1000") == [["12", "value"], 14]


def check_another_system() -> None:
    with cluster("n1 n2 n3 storage", "--system", "raft-lock") as locks:
        locks.start("n1 n2 n3 storage")
        ann = locks.client("n1")
        assert "those of raft-lock are: acquire" in ann("GET a")
        until(lambda: not isinstance(ann("acquire door"), Error))
        until(lambda: not isinstance(ann("release door"), Error))


def check_a_connection_inherits_no_lock() -> None:
    for system in ("raft-lock", "lease-lock"):
        with cluster("n1 storage", "--system", system) as locks:
            locks.start("n1 storage")
            ann = locks.client("n1")
            until(lambda: not isinstance(ann("acquire door"), Error))
            assert ann("QUIT") == "OK" and ann.replies.read() == b""
            bob = locks.client("n1")
            assert bob("release door").startswith("FAIL"), system
            until(lambda: not isinstance(bob("acquire door"), Error))  # nobody renews it for Ann


def check_connections_add_no_raft_sessions() -> None:
    with cluster("n1", "--system", "raft", "--set", "sessions_max=40", "--set", f"client_timeout={PATIENCE}s") as raft:
        raft.start("n1")
        ann = raft.client("n1")
        until(lambda: ann("put a 1") == "OK")
        for _ in range(50):
            bob = raft.client("n1")
            assert bob("put b 1") == "OK"
            assert bob("QUIT") == "OK" and bob.replies.read() == b""
        assert ann("put a 2") == "OK"  # 40 newer sessions would have ended hers


def check_only_the_owner_reads_a_record() -> None:
    with cluster("n1") as store:
        record = store.folder / "events"
        for _ in ("new", "from an earlier version"):
            store.start("n1", "--record", "events")
            assert store.client("n1")("SET a b") == "OK"
            store.kill("n1")
            assert record.stat().st_mode & 0o777 == 0o600
            record.chmod(0o644)


def run_in_virtual_time(variant: str, *flags: str) -> None:
    needs.seccomp(ORRERY)
    needs.no_sanitizer(ORRERY)  # a sanitizer reads state that the simulator does not control
    ran = subprocess.run([ORRERY, "run", f"scenarios/programs/orrery-power.json#{variant}", *flags],
                         capture_output=True, text=True, check=False)
    assert ran.returncode == 0, ran


@slow
def check_the_circle() -> None:
    """Under power failures each event is what it is in the simulator; with disks that lie something is lost."""
    run_in_virtual_time("lying")
    with tempfile.TemporaryDirectory() as folder:
        log = f"{folder}/run.log"
        run_in_virtual_time("recorded", "--log", log)
        options = ["--set=election_timeout=150ms..300ms", "--set=snapshot_every=40", "--set=keep_entries=10"]
        ran = subprocess.run([ORRERY, "serve", "--nodes", "n1,n2,n3", *options, "--replay", log], capture_output=True,
                             text=True, check=False)
        assert ran.returncode == 0 and re.search(r"including \d\d restarts: each event has the same", ran.stdout), ran


@slow
def check_power_failures_across_journal_segments() -> None:
    with tempfile.TemporaryDirectory() as folder:
        run_in_virtual_time("segments", "--keep-files", folder)
        for node in ("n1", "n2", "n3"):
            segments = sorted(path.name for path in pathlib.Path(folder, node).rglob("journal-*[0-9]"))
            assert segments[-1] > "journal-0000000002" and segments[0] > "journal-0000000001", segments


def check_a_leader_that_is_further_than_a_retry() -> None:
    """Each client calls one node, and all but one of these have to ask the leader."""
    command = ("exec orrery serve --nodes n1={ip:n1}:6379,n2={ip:n2}:6379,n3={ip:n3}:6379 --node {node} "
               "--secret-file secret --set election_timeout=1s..2s")
    ops = [{"id": f"ask_{node}", "clients": f"c_{node}", "ops": [
        {"at": "8s", "op": "get a", "to": node, "timeout": "4s", "expect": "ok"}]} for node in ("n1", "n2", "n3")]
    changes = {"system.nodes": {"n1..n3": command}, "network.latency": "80ms", "faults": None, "workload": ops,
               "check": ["programs"], "expect": "pass"}
    run_in_virtual_time("plain", *(f"--set={path}={json.dumps(value)}" for path, value in changes.items()))


def main() -> int:
    names = sys.argv[2:] or [name for name in globals() if name.startswith("check_")]
    return int(run_and_summarise(suite_of({name: globals()[name] for name in names})))


if __name__ == "__main__":
    sys.exit(main())
