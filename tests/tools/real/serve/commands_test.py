"""Tests the commands and scripts of `orrery serve`: their replies against those of a real redis-server, and scripts
across failovers and snapshots.

Usage: commands_test.py ORRERY [NAME...]    (from the root of the tree)

Expiration times are hours away or long past, so no comparison depends on how fast the machine is.
"""

import contextlib
import hashlib
import random
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

sys.dont_write_bytecode = True
from servers_test import PATIENCE, Cluster, cluster, free_ports, needs, until  # noqa: E402
from unittest_summary import run_and_summarise, slow, suite_of  # noqa: E402

DEBIAN_PYTHON = "/usr/bin/python3"


class Connection:
    """Returns a reply as its exact bytes, and an array as a list of those."""

    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), PATIENCE)
        self.replies = self.socket.makefile("rb")

    def read(self) -> Any:
        line = self.replies.readline()
        if not line:
            raise ConnectionError("closed")
        if line[:1] in b"*$" and int(line[1:]) >= 0:
            count = int(line[1:])
            return [self.read() for _ in range(count)] if line[:1] == b"*" else b"$" + self.replies.read(count + 2)[:-2]
        return line[:-2]

    def pipeline(self, requests: list[list[str]]) -> list[Any]:
        self.socket.sendall(b"".join(
            b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in map(str.encode, words))
            for words in requests))
        return [self.read() for _ in requests]

    def __call__(self, *words: str) -> Any:
        return self.pipeline([list(words)])[0]


@contextlib.contextmanager
def both_servers() -> Iterator[tuple[Connection, Connection]]:
    needs.program("redis-server")
    with cluster("n1") as store:
        store.start("n1")
        port = free_ports(1)[0]
        store.running["redis"] = subprocess.Popen(
            ["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", ""], cwd=store.folder,
            stdout=subprocess.DEVNULL)
        until(lambda: Connection(port)("PING"))
        yield Connection(store.ports["n1"]), Connection(port)


def compare(ours: Connection, theirs: Connection, requests: list[list[str]]) -> None:
    differences = []
    for start in range(0, len(requests), 500):
        part = requests[start:start + 500]
        for words, own, other in zip(part, ours.pipeline(part), theirs.pipeline(part)):
            if own != other and not (words[0] == "KEYS" and sorted(own) == sorted(other)):
                differences.append(f"{words}: {own!r}, but Redis replies {other!r}")
    assert not differences, "\n".join(differences[:20])


def expand(chooser: random.Random, form: str, placeholders: dict[str, list[str]]) -> list[str]:
    """`a|b` is a choice, and an empty choice leaves the word out."""
    words = (chooser.choice(choices.split("|")) for choices in form.split())
    return [chooser.choice(placeholders[word]) if word in placeholders else word for word in words if word]


BAD_TIMES = ["0", "-1", "x", "1.5", "9223372036854775808"]
WORDS = {
    "K": ["a", "b", "c"],
    "V": ["1", "-7", "007", "+1", "", "text", "a\r\nb", "9223372036854775807", "-9223372036854775808"],
    "AT": ["4000000000", "4000000001", "9999999999", "9223372036854774", "9223372036854776", *BAD_TIMES[:3]],
    "PAT": ["4000000000000", "4000000000499", "4000000000500", "9999999999000", "9223372036854774000", *BAD_TIMES[2:]],
    "GOOD": ["4000000000", "9999999999"],
    "FLAG": ["NX", "XX", "GT", "LT", "gt", "xx", "ZZ"],
}
ABSOLUTE_FORMS = [
    "SET K V |NX|XX |GET |KEEPTTL|NX", "SET K V |nx|xx EXAT AT |GET", "SET K V PXAT PAT |KEEPTTL|XX|PXAT",
    "SET K V EXAT AT EXAT|PXAT|EX AT", "GET|GETDEL|STRLEN|TYPE|PERSIST|INCR|DECR K", "EXPIRETIME|PEXPIRETIME K",
    "EXPIRETIME|PEXPIRETIME K", "EXPIREAT K AT |FLAG |FLAG", "PEXPIREAT K PAT |FLAG", "EXPIRE|PEXPIRE K 0|-5 |FLAG",
    "GETEX K |PERSIST|KEEPTTL|NX |PERSIST", "GETEX K EXAT GOOD |PERSIST", "MGET|DEL|UNLINK|EXISTS K K |K",
    "INCRBY|DECRBY|APPEND|SETNX|GETSET K V", "MSET K V K |V", "DBSIZE|MULTI|EXEC|EXEC|DISCARD|UNWATCH", "WATCH K",
    "PING|ECHO |V |V", "GET|STRLEN|TYPE|EXPIRE|GETEX|SCAN|KEYS", "SCAN x|1.5", "SCAN 0 COUNT 0|x|-1", "SCAN 0 MATCH|ZZ",
    "SCAN 0 MATCH K |TYPE |string|hash", "KEYS K",
]


def check_random_commands() -> None:
    chooser = random.Random(1)
    requests: list[list[str]] = []
    for _ in range(20_000):
        requests.append(expand(chooser, chooser.choice(ABSOLUTE_FORMS), WORDS))
        if chooser.random() < 0.01:
            requests.append(expand(chooser, "FLUSHDB|FLUSHALL |SYNC|async|x", WORDS))
    # Unlike Redis, the store counts FLUSHDB as a change of a watched key that is absent.
    requests = [each for words in requests for each in ([["UNWATCH"], words] if "FLUSH" in words[0] else [words])]
    with both_servers() as (ours, theirs):
        compare(ours, theirs, requests)


def check_relative_expiration_times() -> None:
    forms = ["SET k a EX T", "SET k a PX T", "SET k a GET EX T", "SETEX k T a", "PSETEX k T a", "GETEX k EX T",
             "GETEX k PX T",
             *(f"{name} k T {flag}" for name in ("EXPIRE", "PEXPIRE") for flag in ("", "NX", "GT", "LT"))]
    times = ["90000000", "9000000000", "9999999999", "9999999999999999", "9223372036854775", "9223372036854775807",
             "-9223372036854775808", *BAD_TIMES]
    with both_servers() as (ours, theirs):
        for before in (["SET", "k", "old"], ["SET", "k", "old", "EX", "500000000"]):
            for words in ([time if word == "T" else word for word in form.split()] for form in forms for time in times):
                own, other = (server.pipeline([before, words, ["TTL", "k"]]) for server in (ours, theirs))
                assert own[1] == other[1], (words, own, other)
                own_ttl, other_ttl = int(own[2][1:]), int(other[2][1:])
                assert abs(own_ttl - other_ttl) <= (PATIENCE if other_ttl > 0 else 0), (words, own, other)
        assert abs(int(ours("TIME")[0][1:]) - int(theirs("TIME")[0][1:])) <= PATIENCE


def check_glob_patterns_and_scan() -> None:
    chooser = random.Random(2)
    keys = {"".join(chooser.choices("abc-]*\\", k=chooser.randint(1, 4))) for _ in range(400)}
    patterns = ["".join(chooser.choices("abc**??[]^-\\", k=chooser.randint(1, 6))) for _ in range(2000)]
    with both_servers() as (ours, theirs):
        compare(ours, theirs, [["SET", key, "v"] for key in keys] + [["KEYS", pattern] for pattern in patterns])
        cursor, found = ours("SCAN", "0", "MATCH", "*a*")
        while cursor != b"$0":
            cursor, page = ours("SCAN", cursor[1:].decode(), "MATCH", "*a*")
            found += page
        assert sorted(found) == sorted(theirs("KEYS", "*a*"))


SCRIPTS = [
    "return {1, 2.9, -2.9, 'a', true, false, {{}, {'b'}}, nil, 5}", "return", "return 2^53", "return pairs",
    "return {KEYS, ARGV, #KEYS}", "return {ok = 'fine\\nday'}", "return {err = 'MY error'}",
    "return {1, {err = 'A b'}}",
    "return redis.status_reply('YES')", "return redis.error_reply('MY error')", "return redis.error_reply('word')",
    "return redis.error_reply(1)", "return redis.error_reply()", "return redis.status_reply()",
    "return redis.status_reply('a', 'b')", "return redis.sha1hex()", "return redis.call('watch', 'k')",
    *(f"return redis.call('{name}')" for name in ("multi", "exec", "discard", "unwatch")),
    "return redis.sha1hex(ARGV[1])", "return redis.replicate_commands()", "return _VERSION",
    "return redis.call('set', KEYS[1], 0.1)", "return redis.call('GET', KEYS[1])", "return redis.call('incr', KEYS[1])",
    "return redis.pcall('incr', KEYS[1])", "return {pcall(redis.call, 'incr', KEYS[1])}",
    "return type(redis.call('get', 'none'))", "return redis.call('mget', KEYS[1], 'none', KEYS[1])",
    "return redis.call('type', KEYS[1]).ok", "return #redis.call('time')", "return redis.call('ping')",
    "return redis.call('set', 'n', 1e15, 'px', 2^30)", "return redis.call('incrby', 'n', -3)",
    "redis.call('set', 'kept', 1)\nerror('halfway')", "return redis.call('get', 'kept')", "return redis.call()",
    "return redis.call('get')", "return redis.call('get', {})", "return redis.call('nosuch')",
    "return redis.call('eval', 'return 1', 0)", "return redis.call('set', 'k', 'v', 'px', 0)",
    "error({err = 'MY own'})", "return undefined", "created = 1", "local t\n\nreturn t.x",
    "return 1 +", "return 'a' + 1",
    "return {xpcall(function() error('x', 0) end, function(e) return e .. '!' end)}",
    "return {xpcall(function() return 1, 2 end, error)}", "return {pcall(error)}",
    "return select('#', pcall(unpack, {1, 2}))",
    "return {2^10, -2^2, 2^3^2, 2^-1 * 4, '2'^'3', 9^0.5, math.pow(3, 4), (-2)^3, 2^#KEYS, 0^0}",
    "return {math.floor(-1.5), math.ceil(1.2), math.max(1, 7), math.fmod(7, 3), 7 % -3, tostring(math.sqrt(2))}",
    "local t = {[1] = 'a', ['x]'] = [==[b]]^]==], [true] = \"[\\\"^\"} --[[ [ ]] return {t[1], t['x]'], t[true]} -- ]",
    "local t = {2, 1} return t[t[t[1]]]", "local function f(...) return ({'a', 'b'})[...] end return f(2, 1)",
    "local t = {} for k, v in pairs({a = 1, b = 2, c = 3, 4, 5}) do t[#t + 1] = k .. v end table.sort(t) return t",
    "local t = {3, 1, 2} table.sort(t, function(a, b) return a > b end) table.insert(t, 1, 9) table.insert(t, 0) "
    "return {table.remove(t, 2), table.remove(t), table.concat(t, '-'), next({})}",
    "return {('%5.2f|%s|%q|%x'):format(1.5, 'a', 'b\\n', 255), ('aB'):upper():reverse():rep(2), ('abc'):byte(1, -1)}",
    "return {tostring(nil), tostring(true), tostring(1e100), tonumber('0x10'), tonumber('z', 36), tonumber('x')}",
    "return {string.gsub('a b', '%a', {a = 1}), string.gsub('a b', '(%a)', string.upper, 1)}",
]


def check_scripts() -> None:
    digest = hashlib.sha1(b"return ARGV").hexdigest()
    cache = [["EVALSHA", digest, "0"], ["SCRIPT", "LOAD", "return ARGV"],
             ["EVALSHA", digest.upper(), "1", "k", "", "1:"],
             ["SCRIPT", "EXISTS", digest, "0"], ["MULTI"], ["EVALSHA", digest, "0", "a"], ["SCRIPT", "FLUSH"],
             ["EVALSHA", digest, "0"], ["EXEC"], ["EVAL", "return ARGV", "0"], ["EVALSHA", digest, "0"],
             ["EVALSHA", "abc", "0"], ["SCRIPT", "LOAD", "return +"], ["SCRIPT", "LOAD"], ["SCRIPT", "FLUSH", "x"],
             ["EVAL", "return 1"], *(["EVAL", "return 1", keys] for keys in ("1", "-1", "x"))]
    with both_servers() as (ours, theirs):
        # The store follows Redis 7.0, which passes 0.1 to a command with 17 digits. Redis 8 passes the shortest form.
        is_same_version = b"redis_version:7.0." in theirs("INFO", "server")
        scripts = SCRIPTS if is_same_version else [script.replace("0.1)", "0.25)") for script in SCRIPTS]
        compare(ours, theirs, cache + [["EVAL", script, "1", "key", "argument"] for script in scripts])


TYPED_RESULTS = [
    "{double = 3.5}", "{double = 1 / 0}", "{double = -2}", "{double = 'text', 1}", "{big_number = '12\\r\\n34'}",
    "{verbatim_string = {format = 'md', string = 'a\\r\\nb'}}", "{verbatim_string = {format = 'text', string = ''}}",
    "{verbatim_string = {string = 'a'}, 7}", "{map = {}}", "{map = {a = {map = {[2] = false}}}}", "{map = {5, 6}}",
    "{set = {a = true}}", "{set = {'a', 'b'}}", "{1, {double = 0.25}, {map = {k = {{set = {}}}}}, 2}",
    "{ok = 'first', double = 1}", "{set = {}, map = {k = 1}, 9}", "{map = 1, set = 2}",
]


def check_results_of_the_types_of_resp3() -> None:
    def raw_reply(server: Connection, script: str) -> bytes:
        server.socket.sendall(b"*3\r\n$4\r\nEVAL\r\n$%d\r\n%s\r\n$1\r\n0\r\n" % (len(script), script.encode()))
        return read_all(server)

    def read_all(server: Connection) -> bytes:
        server.socket.sendall(b"PING\r\n")
        return b"".join(iter(server.replies.readline, b"+PONG\r\n"))

    with both_servers() as servers:
        for version in (b"2", b"3"):
            for server in servers:
                server.socket.sendall(b"HELLO %s\r\n" % version)
                read_all(server)
            for result in TYPED_RESULTS:
                own, other = (raw_reply(server, f"return {result}") for server in servers)
                assert own == other, (version, result, own, other)


def check_a_huge_typed_result_keeps_the_writes() -> None:
    """Earlier versions kept them, and a log must give the same keys when it is replayed."""
    with cluster("n1") as store:
        store.start("n1")
        ours = connect(store, "n1")
        script = "redis.call('set', 'k', 'v') local t = {} t.map = {t, t} return t"
        assert ours("EVAL", script, "0").startswith(b"-ERR too large")
        assert ours("GET", "k") == b"$v"


MATCHING_SCRIPT = """
local text, pattern, start, all = ARGV[1], ARGV[2], tonumber(ARGV[3]), {}
local function try(...) local result = {pcall(...)} return result[1] and result or 'error' end
return {try(string.find, text, pattern, start), try(string.find, text, pattern, start, true),
        try(string.match, text, pattern, start), try(string.gsub, text, pattern, '<%0%1%%>'),
        try(string.gsub, text, pattern, function(a, b) return b end, 2),
        try(function() for a, b in text:gmatch(pattern) do all[#all + 1] = {a, b} end return all end)}
"""


@slow
def check_lua_patterns() -> None:
    """The store has its own matcher, and Redis has Lua's."""
    chooser = random.Random(3)
    items = [*"aab1 .*+-?^$()[]%", "()", "(.)", "(a*)", "%1", "%b()", "%baa", "%f[%w]", "[a-c]", "[^a%d]", "[]a]",
             "[a-]", "%.", *(f"%{name}" for name in "acdlpsuwxzADSW")]
    requests = [["EVAL", MATCHING_SCRIPT, "0", "".join(chooser.choices("aaabB1 .()]-\0\té", k=chooser.randint(0, 9))),
                 "".join(chooser.choices(items, k=chooser.randint(0, 4))), str(chooser.randint(-3, 4))]
                for _ in range(5000)]
    with both_servers() as (ours, theirs):
        compare(ours, theirs, requests)


def connect(store: Cluster, name: str) -> Connection:
    return Connection(store.ports[name])


@slow
def check_scripts_survive_failovers_and_snapshots() -> None:
    source = ("local t = {} for i = 1, 9 do t['k' .. i] = tostring({}) end "
              "for k, v in pairs(t) do redis.call('append', 'order', k .. v) end return redis.call('incr', 'runs')")
    with cluster("n1 n2 n3", "--set", "snapshot_every=10", "--set", "keep_entries=2") as store:
        store.start("n1 n2 n3")
        digest = connect(store, "n1")("SCRIPT", "LOAD", source)[1:].decode()
        assert connect(store, "n1")("SET", "long", "v", "EXAT", "99999999999") == b"+OK"
        first = store.leader()
        store.kill(first)
        survivor = connect(store, next(iter(store.running)))
        assert [survivor("EVALSHA", digest, "0") for _ in range(30)][-1] == b":30"
        shutil.rmtree(store.folder / f"orrery-{first}")
        store.start(first)
        until(lambda: 'fact="SnapshotInstalled"' in store.http(first, "/metrics"))
        until(lambda: store.members(first) == ["voter"] * 3)
        store.kill("n1 n2 n3")
        store.start("n1 n2 n3")
        for runs, name in enumerate(store.ports, 31):
            assert connect(store, name)("EVALSHA", digest, "0") == b":%d" % runs
        reads = [["GET", "order"], ["SCRIPT", "EXISTS", digest], ["EXPIRETIME", "long"]]
        copies = [connect(store, name).pipeline(reads) for name in store.ports]
        assert copies[0] == copies[1] == copies[2] and copies[0][1:] == [[b":1"], b":99999999999"], copies


LOCK_USER = """
import sys, redis
store = redis.Redis(host="127.0.0.1", port=int(sys.argv[1]))
with store.lock("job", timeout=9000) as lock:
    assert not store.lock("job").acquire(blocking=False)
    assert lock.extend(9000) and store.ttl("job") > 9000
    print("held", flush=True)
    sys.stdin.readline()
    assert lock.reacquire() and store.ttl("job") <= 9000
assert store.lock("job").acquire(blocking=False)
"""


@slow
def check_the_lock_of_redis_py_across_a_failover() -> None:
    needs.file(DEBIAN_PYTHON)
    imported = subprocess.run([DEBIAN_PYTHON, "-c", "import redis"], capture_output=True, check=False)
    needs.that(imported.returncode == 0, "the package python3-redis")
    with cluster("n1 n2 n3") as store:
        store.start("n1 n2 n3")
        leader = store.leader()
        port = next(port for name, port in store.ports.items() if name != leader)
        with subprocess.Popen([DEBIAN_PYTHON, "-c", LOCK_USER, str(port)], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE) as user:
            assert user.stdout is not None and user.stdout.readline() == b"held\n"
            store.kill(leader)
            user.communicate(b"\n", PATIENCE)
        assert user.returncode == 0


def main() -> int:
    names = sys.argv[2:] or [name for name in globals() if name.startswith("check_")]
    return int(run_and_summarise(suite_of({name: globals()[name] for name in names})))


if __name__ == "__main__":
    sys.exit(main())
