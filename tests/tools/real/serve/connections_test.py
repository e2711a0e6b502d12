"""End-to-end tests of how `orrery serve` treats its clients' connections: the protocol that they choose, and the memory
and disk that they can make it use.

Usage: connections_test.py ORRERY [NAME...]    (from the root of the tree)
"""

import contextlib
import pathlib
import random
import re
import resource
import signal
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[3] / name) for name in ("layout", "support")]
import needs  # noqa: E402
from servers_test import ORRERY, PATIENCE, SECRET, Client, cluster, free_ports, until  # noqa: E402
from unittest_summary import run_and_summarise, slow, suite_of  # noqa: E402

MEGABYTE = 1 << 20
VALUE = "x" * MEGABYTE


def memory_limit(megabytes):
    needs.no_sanitizer(ORRERY)  # a sanitizer reserves terabytes, and delays the reuse of memory
    return lambda: resource.setrlimit(resource.RLIMIT_DATA, (megabytes * MEGABYTE,) * 2)


def transcript(port, requests):
    """Returns the bytes of the replies, without what differs between any two servers."""
    client = Client(port)
    client.send(*requests, "QUIT")
    # Redis 8 comes with the module `vectorset`, and has one more word in an error message.
    replies = re.sub(rb"(?s)(?<=modules\r\n)\*1\r\n.{0,40}vectorset.*?args\r\n", b"", client.replies.read())
    replies = replies.replace(b"HELLO <proto> AUTH", b"HELLO AUTH")
    return re.sub(rb"(?<=version\r\n)\$\d+\r\n[\d.]+|(?<=\nid\r\n):\d+|(?<=-WRONGPASS)[^\r]*|(?<=default user\.)[^\r]*",
                  b"", replies).split(b"\r\n")


def compare_with_redis(sessions, secret):
    needs.program("redis-server")
    with cluster("n1", *(["--secret-file", "secret"] if secret else [])) as store:
        (store.folder / "secret").write_text(SECRET)
        store.start("n1")
        port = free_ports(1)[0]
        store.running["redis"] = subprocess.Popen(
            ["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", "", "--requirepass", secret],
            cwd=store.folder, stdout=subprocess.DEVNULL)
        until(lambda: Client(port)("PING"))
        for requests in sessions:
            ours, theirs = transcript(store.ports["n1"], requests), transcript(port, requests)
            assert ours == theirs, (requests, ours, theirs)


HANDSHAKES = [
    ["HELLO", "GET a"], ["HELLO 2", "GET a"], ["HELLO 3", "GET a", "HELLO", "HELLO 2", "GET a"],
    ["HELLO 1"], ["HELLO 4", "GET a"], ["HELLO three"], ["HELLO 3 AUTH default"], ["HELLO 3 SETNAME"], ["HELLO 3 X"],
    ["HELLO 3 AUTH default wrong", "GET a"], ["AUTH wrong", "GET a"], [f"AUTH default {SECRET}", "HELLO 3", "GET a"],
    [f"hello 3 auth default {SECRET} setname ann", "CLIENT GETNAME", "CLIENT SETNAME ", "CLIENT GETNAME"],
    [f"HELLO 2 AUTH default {SECRET}", "HELLO 2 SETNAME a\nb", "CLIENT SETNAME a\tb", "CLIENT GETNAME",
     "CLIENT SETNAME", "CONFIG GET save", "CONFIG GET nothing"],
    [f"HELLO 3 AUTH default {SECRET}", "CONFIG GET save", "CONFIG GET nothing", "WATCH w", "SET w 1", "MULTI", "EXEC",
     "MULTI", "PING a b", "EXEC", "MULTI", "ECHO", "EXEC"],
]


def check_handshakes_are_those_of_redis():
    compare_with_redis(HANDSHAKES, "")
    compare_with_redis(HANDSHAKES, SECRET)


def check_resp3_replies_are_those_of_redis():
    forms = ["SET K V", "SET K V NX", "SET K V XX GET", "GET K", "MGET K K K", "DEL K K", "GETDEL K", "INCR K", "TTL K",
             "ECHO V", "MULTI", "EXEC", "EXEC"]
    values = ["1", "", "$-1\r\n", "\r\n*-1\r\n", "$5\r\n"]  # values that look like replies must not be converted
    rng = random.Random(1)
    requests = [" ".join(rng.choice({"K": "abc", "V": values}.get(word, [word])) for word in rng.choice(forms).split())
                for _ in range(2000)]
    compare_with_redis([["HELLO 3", *requests]], "")


def check_info_has_a_version():
    with cluster("n1") as store:
        store.start("n1")
        assert "\r\nredis_version:7.0.0\r\n" in store.client("n1")("INFO")
        assert any(re.fullmatch(rb"=\d+", line) for line in transcript(store.ports["n1"], ["HELLO 3", "INFO"]))


@slow
def check_rewriting_one_key_takes_bounded_memory_and_disk():
    with cluster("n1") as store:
        store.start("n1", before=memory_limit(150))
        client = store.client("n1")
        for turn in range(1600):
            assert client(f"SET one {turn}{VALUE[:100_000]}") == "OK"
        until(lambda: client("SET other 1") and
              sum(path.stat().st_size for path in (store.folder / "orrery-n1").iterdir()) < 60 * MEGABYTE)
        store.kill("n1")
        store.start("n1")
        assert store.client("n1")("GET one") == f"1599{VALUE[:100_000]}"


def check_clients_that_never_read():
    with cluster("n1") as store:
        store.start("n1", before=memory_limit(128))
        reader = store.client("n1")
        assert reader(f"SET big {VALUE}") == "OK"
        pipelines = [["GET big"] * 2000, ["INCR n", "GET big"] * 1000,
                     [f"SET own {VALUE[:99999]}", *["GET own"] * 2000]]
        stalled = [store.client("n1") for _ in pipelines * 2]
        for client, requests in zip(stalled, pipelines * 2):
            client.send(*requests)
        reader.send(*["INCR turn", "GET big"] * 100, *["GET big"] * 200)
        for turn in range(100):
            assert reader.read() == turn + 1 and reader.read() == VALUE
        assert all(reader.read() == VALUE for _ in range(200))
        assert all(stalled[0].read() == VALUE for _ in range(50))  # it was paused, not disconnected


def load_script(client, source):
    """Words are separated by spaces, so `source` has tabs instead."""
    return client("SCRIPT LOAD " + source.replace(" ", "\t"))


def check_clients_that_never_read_the_replies_of_scripts_and_listings():
    with cluster("n1") as store:
        store.start("n1", before=memory_limit(128))
        reader = store.client("n1")
        get = f"EVALSHA {load_script(reader, 'return redis.call(ARGV[1], KEYS[1])')} 1 big GET"
        assert reader(f"MSET big {VALUE} {VALUE} 1") == "OK"
        requests = [get, get, "KEYS x*", "SCAN 0 MATCH x*"]
        stalled = [store.client("n1") for _ in requests]
        for client, request in zip(stalled, requests):
            client.send(*[request] * 300)
        assert reader.pipeline(*[get, "INCR turn"] * 20) == [each for turn in range(20) for each in (VALUE, turn + 1)]
        for client, reply in zip(stalled, [VALUE, VALUE, [VALUE], ["0", [VALUE]]]):
            assert all(client.read() == reply for _ in range(20))


def check_a_pipeline_of_costly_scripts_does_not_hold_up_other_clients():
    with cluster("n1") as store:
        store.start("n1")
        busy, other = store.client("n1"), store.client("n1")
        # The failed call is charged more than half of the steps that a batch has, but takes no time.
        digest = load_script(busy, "pcall(unpack, {}, 1, 3e6) return redis.call('incr', 'n')")
        assert other("PING") == "PONG"
        store.running["n1"].send_signal(signal.SIGSTOP)  # so that both clients get into the same batch
        busy.send(*[f"EVALSHA {digest} 0"] * 100)
        other.send("INCRBY n 0")
        store.running["n1"].send_signal(signal.SIGCONT)
        assert other.read() < 100
        assert [busy.read() for _ in range(100)] == list(range(1, 101))


def check_a_pipeline_of_listings_is_executed_in_parts():
    """Each KEYS looks at every key, and a member sends no heartbeat while it applies a log entry."""
    with cluster("n1") as store:
        store.start("n1")
        client = store.client("n1")

        def log_length():
            return int(re.search(r"^orrery_node_last_index (\d+)", store.http("n1", "/metrics"), re.MULTILINE)[1])

        assert client("MSET " + " ".join(f"key{each} 1" for each in range(70_000))) == "OK"
        before = log_length()
        assert client.pipeline(*["DEL absent", "KEYS absent"] * 10) == [0, []] * 10
        assert log_length() >= before + 10


def check_a_pipeline_that_is_written_before_any_reply_is_read():
    """Requests and replies are both larger than the usual buffers, so plain back-pressure would deadlock."""
    with cluster("n1") as store:
        store.start("n1")
        client = store.client("n1")
        assert client(f"SET big {VALUE}") == "OK"
        assert client.pipeline(*["GET big", f"ECHO {VALUE}"] * 10, *[f"EXISTS {VALUE}"] * 40) == [VALUE] * 20 + [0] * 40


def check_running_out_of_memory():
    with cluster("n1") as store:
        store.start("n1", before=memory_limit(64))
        client, acknowledged = store.client("n1"), 0
        with contextlib.suppress(ConnectionError):
            while acknowledged < 200:
                assert client(f"SET key{acknowledged} {VALUE}") == "OK"
                acknowledged += 1
        assert 0 < acknowledged < 200
        assert store.running.pop("n1").wait(PATIENCE) == 1
        assert "failure: out of memory" in store.log("n1")
        store.start("n1")
        assert store.client("n1")("EXISTS " + " ".join(f"key{each}" for each in range(acknowledged))) == acknowledged


def main():
    names = sys.argv[2:] or [name for name in globals() if name.startswith("check_")]
    return int(run_and_summarise(suite_of({name: globals()[name] for name in names})))


if __name__ == "__main__":
    sys.exit(main())
