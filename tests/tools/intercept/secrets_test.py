"""A made-up secret in the environment, an env_file or a key file reaches the nodes, and no output.

Usage: secrets_test.py ORRERY
"""

import base64
import gzip
import hashlib
import json
import os
import pathlib
import re
import struct
import sys
import urllib.parse
from unittest import mock

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from image_runs import ImageRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

MARK = "made-up-secret"
AWKWARD = MARK + " it's \"$(touch x)\" `id` \\n {node} *"


def md5(text):
    return hashlib.md5(text.encode()).hexdigest() + "  -"


def tcp_streams(capture):
    """The bytes that each side of each connection has sent, from a capture without loss."""
    streams = {}
    for match in re.finditer(rb"(?s)(?=\x45\x00(..).{5}\x06..(.{12})(.{4}).{4}(.))", capture):
        size, sequence = struct.unpack("!HI", match[1] + match[3])
        payload = capture[match.start() + 20 + match[4][0] // 16 * 4:match.start() + size]
        if payload:
            streams.setdefault(match[2], {})[sequence] = payload
    return [b"".join(parts[each] for each in sorted(parts)) for parts in streams.values()]


def traced_bytes(trace):
    """The payloads of all packets of a trace."""
    bodies = [each for line in trace.splitlines() for each in json.loads(line).values() if isinstance(each, dict)]
    return b"".join(bytes.fromhex(each["bytes_hex"]) if "bytes_hex" in each else each.get("bytes", "").encode()
                    for each in bodies)


def readings(content):
    """What a reader of an output can recover from it."""
    text = re.sub(rb"\\+(?:u00|x)([0-9a-fA-F]{2})", lambda match: bytes([int(match[1], 16)]), content)
    text = urllib.parse.unquote_to_bytes(text.translate(None, b"\\\0"))
    yield text
    for word in re.findall(rb"[\w+/-]{16,}", text):
        for start in range(4):
            yield base64.b64decode((word[start:] + b"AAA")[:(len(word) - start + 3) // 4 * 4], b"-_")


class Secrets(ImageRuns):
    def setUp(self):
        super().setUp()
        self.enterContext(mock.patch.dict(os.environ, TOKEN=AWKWARD))
        self.inputs = set()

    def save(self, name, text, mode=0o644):
        (self.directory / name).write_text(text)
        (self.directory / name).chmod(mode)
        self.inputs.add(self.directory / name)

    def call(self, *arguments, status):
        printed = super().call(*arguments, status=status)
        self.assertNotIn(MARK, printed)
        return printed

    def assert_no_output_has_the_secret(self):
        for path in set(self.directory.rglob("*")) - self.inputs:
            if path.is_file() and not path.is_symlink():
                content = gzip.decompress(path.read_bytes()) if path.suffix == ".pack" else path.read_bytes()
                parts = [content, *(tcp_streams(content) if path.suffix == ".pcap" else [])]
                parts += [traced_bytes(content)] if path.name == "t.jsonl" else []
                if path.name == "calls.log":
                    parts.append(b"".join(re.findall(rb'(?m) read\(.* data \w+ "(.*)"$', content)))
                self.assertFalse(any(MARK.encode() in each for part in parts for each in readings(part)), path)

    def new(self, services, *arguments, **rest):
        self.save("c.json", json.dumps({"services": services, **rest}))
        self.call("new", "x", "--programs", "c.json", *arguments, status=0)
        return json.loads((self.directory / "x/scenario.json").read_text())

    def run_imported(self, status=0):
        return self.call("run", "x", "--set", "faults=[]", "--log", "s.log", status=status)


class Compose(Secrets):
    def check_every_way_into_a_service(self, *arguments):
        self.save(".env", f"PROJECT={MARK}-1\nFLAGS=\"-a '{MARK} b'\"\n")
        self.save("a.env", f"FILE={MARK}-2\nMIXED=$PROJECT,$TOKEN,$LITERAL\n")
        script = 'for each in "$$TOKEN" "$$URL" "$$FILE" "$$MIXED" "$$@"; do printf %s "$$each" | md5sum; done'
        self.new({"web": {"image": "app", "command": "sleep 999", "healthcheck": {"test": "test ${PROJECT} != x"}},
                  "job": {"image": "app", "entrypoint": ["sh", "-c", script, "sh", "${TOKEN}"],
                          "command": 'x$FLAGS "$FLAGS"', "env_file": "a.env",
                          "environment": ["TOKEN", "URL=db://${PROJECT:-none}@db", "LITERAL=it is"]}},
                 "--driver", "job", *arguments)
        self.save("a.env", f"FILE={MARK}-3\nMIXED=$PROJECT,$TOKEN,$LITERAL\n")
        self.run_imported()
        values = [AWKWARD, f"db://{MARK}-1@db", f"{MARK}-3", f"{MARK}-1,{AWKWARD},it is", AWKWARD, "x-a", f"{MARK} b",
                  f"-a '{MARK} b'"]
        self.assertEqual(self.printed("job"), [md5(each) for each in values])
        self.assert_no_output_has_the_secret()
        del os.environ["TOKEN"]
        self.assertRegex(self.run_imported(2), r"scenario.json:\d+:\d+: /system/variables: TOKEN: .*not set")

    def test_in_an_image(self):
        self.check_every_way_into_a_service(f"--image=app={self.image()}")

    def test_without_an_image(self):
        self.check_every_way_into_a_service("--no-images")

    def test_variables_in_labels_get_no_note(self):
        labels = {"labels": {"a": "$TOKEN", "b": "$UNSET_IN_LABEL"}}
        self.save("c.json", json.dumps({"services": {"web": {"image": "app", "command": "sleep 999", **labels,
                                                             "deploy": labels}},
                                        "volumes": {"v": labels}, "x-labels": labels}))
        printed = self.call("new", "x", "--programs", "c.json", "--no-images", status=0)
        self.assertNotRegex(printed + (self.directory / "x/README.md").read_text(), "TOKEN|UNSET_IN_LABEL")
        self.assertNotRegex((self.directory / "x/ci.sh").read_text(), "--keep-files|--core|ORRERY_SYSCALL_LOG")

    def test_secrets_configs_and_build_arguments(self):
        os.environ["TOKEN"] = MARK
        self.save("Dockerfile", 'FROM debian\nARG TOKEN\nENV COPY=$TOKEN\nCMD ["sh", "-c", "echo $COPY; sleep 999"]')
        self.new({"web": {"build": {"args": ["TOKEN"]}},
                  "job": {"image": "app", "command": "sh -c 'cat /run/secrets/s /c | md5sum'", "secrets": ["s"],
                          "configs": ["c"]}},
                 "--driver", "job", "--no-images", f"--image=app={self.image()}",
                 secrets={"s": {"environment": "TOKEN"}}, configs={"c": {"content": "=$TOKEN"}})
        self.run_imported()
        self.assertEqual((self.printed("job"), self.printed("web")), ([md5(f"{MARK}={MARK}")], ["{var:TOKEN}"]))
        self.assert_no_output_has_the_secret()

    def test_the_password_of_a_store_is_read_from_its_file(self):
        self.save("password", MARK + "\n")
        scenario = self.new({"db": {"image": "bitnami/redis", "secrets": ["p"],
                                    "environment": ["REDIS_PASSWORD_FILE=/run/secrets/p"]}},
                            f"--image=db={self.image(Cmd=['/run.sh'])}", secrets={"p": {"file": "password"}})
        self.assertEqual(scenario["system"]["variables"], {"password": "file:password"})
        self.assert_no_output_has_the_secret()

    @slow
    def test_the_built_in_clients_send_a_password(self):
        needs.program("redis-server")
        os.environ["TOKEN"] = MARK
        self.new({"db": {"image": "redis", "command": "--requirepass $TOKEN"}}, "--no-images")
        self.call("run", "x", "--set", "faults=[]", "--log", "s.log", status=None)
        self.call("draw", "x", "--set", "faults=[]", "--view", "timeline", "--to", "1.2s", "-o", "d.svg", status=0)
        self.assertNotRegex((self.directory / "s.log").read_text(), "NOAUTH|WRONGPASS")
        self.assert_no_output_has_the_secret()


class Scenarios(Secrets):
    def test_a_value_is_never_interpreted(self):
        command = """for each in {var:T} '{var:T}' "{var:T}" "$E" "$(cat f)"; do printf %s "$each" | md5sum; done"""
        self.passes({"nodes": {"n1": command + "; echo {var:OTHER}; sleep 99"}, "variables": {"T": "$UNSET $TOKEN"},
                     "environment": {"E": "{var:T}"}, "files": {"f": "{var:T}"}})
        self.assertEqual(self.printed(), [md5(AWKWARD)] * 5 + ["{var:OTHER}"])

    def test_a_secret_in_a_name_a_capture_or_a_json_string_is_masked(self):
        os.environ.update(TOKEN=MARK, QUOTED=f'"\\{MARK[:-1]}X')
        assertion = {"assert": "always", "name": "login with {var:T}", "holds": False, "details": os.environ["QUOTED"]}
        self.save("assertion", json.dumps(assertion) + "\n")
        command = 'echo "applied 1: $T"; touch "s-$T"; sync "s-$T"; sed "s/{.ar:T}/$T/" {cwd}/assertion; sleep 99'
        self.write({"nodes": {"n1": command}, "variables": {"T": "$TOKEN", "Q": "$QUOTED"},
                    "environment": {"T": "{var:T}"}, "facts": {"applied": "applied (?<index>[0-9]+): (?<value>.*)"}},
                   duration="1s")
        printed = self.call("run", "s.json", "--trace", "t.jsonl", "--log", "s.log", status=1)
        self.assertIn("login with {var:T}", printed)
        self.assertIn("{var:Q}", printed)
        self.assertIn("syncs s-{var:T}", (self.directory / "s.log").read_text())
        self.assert_no_output_has_the_secret()

    def test_a_secret_in_a_request_reaches_its_server_and_no_record_of_the_run(self):
        needs.program("python3")
        os.environ["TOKEN"] = MARK
        server = "import socket; print(len(socket.create_server(('', 80)).accept()[0].recv(99).split(b'*')))"
        client = ("import os, socket, time; time.sleep(1); "
                  "socket.create_connection(('n1', 80)).send(b'GET /?t=%s HTTP/1.0\\r\\n\\r\\n' % os.environb[b'T'])")
        self.write({"nodes": {"n1": "python3 server.py; sleep 99", "n2": "python3 client.py; sleep 99"},
                    "files": {"server.py": server, "client.py": client}, "variables": {"T": "$TOKEN"},
                    "environment": {"T": "{var:T}"}}, duration="3s")
        self.call("run", "s.json", "--trace", "t.jsonl", "--pcap", "p.pcap", "--log", "s.log", "--diagram", "d.svg",
                  status=0)
        self.assertEqual(self.printed(), ["1"])
        self.assertIn(b"GET /?t=" + b"*" * len(MARK), (self.directory / "p.pcap").read_bytes())
        self.assert_no_output_has_the_secret()

    def test_an_encoded_secret_is_masked_also_across_packets(self):
        needs.program("python3")
        secret = os.environ["TOKEN"] = f"a&/ü?>{MARK}"
        as_json = json.dumps(secret)
        forms = [each.encode() for each in (secret, as_json, json.dumps(as_json), as_json.replace("/", "\\/"),
                                            as_json.replace("&", "\\u0026"), urllib.parse.quote_plus(secret))]
        forms += [secret.encode("utf-16-le"), secret.encode("utf-16-be")]
        forms += [encode(prefix + secret.encode()) for prefix in (b"", b":", b"a:")
                  for encode in (base64.b64encode, base64.urlsafe_b64encode)]
        (self.directory / "forms").write_bytes(b"\n".join(forms) + b"\n")
        self.inputs.add(self.directory / "forms")
        server = "import socket; print(len(socket.create_server(('', 80)).accept()[0].makefile('rb').read()))"
        client = ["import socket, sys, time", "data = sys.stdin.buffer.read()", "time.sleep(1)",
                  "with socket.create_connection(('n1', 80)) as peer:",
                  "    for size in 5, 23:",
                  "        for at in range(0, len(data), size): peer.send(data[at:at + size]); time.sleep(0.01)"]
        self.write({"nodes": {"n1": "python3 server.py; sleep 99",
                              "n2": "cat {cwd}/forms; python3 client.py <{cwd}/forms; sleep 99"},
                    "files": {"server.py": server, "client.py": client}, "variables": {"T": "$TOKEN"}}, duration="5s")
        self.call("run", "s.json", "--trace", "t.jsonl", "--pcap", "p.pcap", "--log", "s.log", status=0)
        size = 2 * (self.directory / "forms").stat().st_size
        self.assertEqual(self.printed(), [str(size)])
        self.assertGreaterEqual(len(b"".join(tcp_streams((self.directory / "p.pcap").read_bytes()))), size)
        self.assertGreaterEqual(len(traced_bytes((self.directory / "t.jsonl").read_bytes())), size)
        self.assert_no_output_has_the_secret()
        self.assertEqual(["{var:T}" in line for line in self.printed("n2")], [True] * len(forms))

    def test_a_word_is_masked_whatever_its_name_but_no_short_value(self):
        os.environ.update(A="swordfish", B="1234567")
        self.passes({"nodes": {"n1": "echo {var:A} {var:B}; sleep 99"}, "variables": {"A": "$A", "B": "$B"}})
        self.assertEqual(self.printed(), ["{var:A} 1234567"])

    def test_records_are_masked_and_keep_their_verdict(self):
        os.environ.update(TOKEN=MARK, ROLE="follower")
        for result, status in (MARK, 0), (MARK.replace("-", "%2D"), 1):
            records = [{"raft": "follower", "term": 1, "from": 1, "entries": [[1, MARK]], "user": MARK},
                       {"state": {"sessions": {MARK: [MARK]}}},
                       {"process": 1, "type": "invoke", "op": "write", "key": MARK, "value": MARK},
                       {"process": 1, "type": "ok"},
                       {"process": 1, "type": "invoke", "op": "read", "key": MARK},
                       {"process": 1, "type": "ok", "result": result}]
            self.save("records", "".join(json.dumps(each) + "\n" for each in records))
            self.write({"nodes": {"n1": "cat {cwd}/records; sleep 99"},
                        "variables": {"T": "$TOKEN", "ROLE": "$ROLE"}}, duration="1s")
            plain = self.call("run", "s.json", "--json", status=status)
            observed = self.call("run", "s.json", "--json", "--trace", "t.jsonl", "--log", "s.log", "--history",
                                 "h.jsonl", status=status)
            self.assertEqual(*(re.findall(r'"digest": ?"\w+"', each) for each in (plain, observed)))
            self.assert_no_output_has_the_secret()

    def test_the_system_call_log_is_masked_and_private(self):
        os.environ.update(TOKEN=MARK, ORRERY_SYSCALL_LOG=str(self.directory / "calls.log"))
        self.passes({"nodes": {"n1": "echo {var:T} >{var:T}; read a <{var:T}; sleep 99"}, "variables": {"T": "$TOKEN"}})
        self.assert_no_output_has_the_secret()
        self.assertEqual((self.directory / "calls.log").stat().st_mode & 0o777, 0o600)

    def test_kept_files_are_private(self):
        self.write({"nodes": {"n1": "mkdir d; echo {var:T} >d/f; sleep 99"}, "variables": {"T": "$TOKEN"}})
        self.call("run", "s.json", "--keep-files", "kept", status=0)
        kept = self.directory / "kept"
        self.assertEqual({(each.is_dir(), each.stat().st_mode & 0o777) for each in (kept, *kept.rglob("*"))},
                         {(True, 0o700), (False, 0o600)})

    def test_a_file_name_with_a_secret_is_in_no_manifest_or_pack(self):
        os.environ["TOKEN"] = MARK
        self.save(f"{MARK}.txt", "text\n")
        (self.directory / "link").symlink_to(f"{MARK}.txt")
        command = "cd {cwd}; read a <{var:T}.txt; read a <link; test -e no-{var:T}; sleep 0.5; exit 1"
        self.write({"nodes": {"n1": command}, "variables": {"T": "$TOKEN"}}, duration="1s")
        self.fuzz("1", "--jobs", "1", status=1)
        self.assertTrue(list(self.directory.rglob("*.manifest")))
        self.assertIn("{var:T}.txt is left out", self.call("pack", "s.json", status=0))
        self.assert_no_output_has_the_secret()

    def test_bad_sources_are_refused(self):
        for variables, error in (({"A": "plain"}, "expected a source"), ({"A": "none.env#A"}, "is not set"),
                                 ({"A": "B={var:A} .env#A"}, "cycle"), ({"a-b": "$TOKEN"}, "expected a name"),
                                 ({"A": "file:."}, "directory"), ({"A": "'"}, "not closed")):
            self.assertRegex(self.refuses({"nodes": {"n1": "true"}, "variables": variables}),
                             r"s.json:1:\d+: /system/variables: .*" + error)

    def test_a_failure_that_prints_the_secret_is_saved_without_it(self):
        os.environ["TOKEN"] = MARK
        self.save("a.env", f"FILE={MARK}-2\n")
        assertion = '{"assert": "always", "name": "n", "holds": false, "details": "{var:F}"}'
        for command in ("echo cannot log in with $T; exit 1", "cat assertion; sleep 99"):
            self.write({"nodes": {"n1": command}, "variables": {"T": "$TOKEN", "F": "a.env#FILE"},
                        "environment": {"T": "{var:T}"}, "files": {"assertion": [assertion]}}, duration="1s")
            self.assertIn("{var:", self.fuzz("1", "--jobs", "1", status=1)[0])
            self.call("run", "s.json", "--trace", "t.jsonl", "--log", "s.log", "--junit", "j.xml", status=1)
            self.call("pack", "s.json", status=0)
            self.assert_no_output_has_the_secret()


class Packs(Secrets):
    def test_private_files_and_keys_are_left_out(self):
        self.save("private", MARK, 0o600)
        self.save("server.pem", f"-----BEGIN PRIVATE KEY-----\n{MARK}")
        self.write({"nodes": {"n1": "cd {cwd}; read a <private; read b <server.pem; sleep 99"}})
        report = json.JSONDecoder().raw_decode(self.call("pack", "s.json", "--json", status=0))[0]
        self.assertEqual([pathlib.Path(each).name for each in report["left_out"]], ["private", "server.pem"])
        self.assert_no_output_has_the_secret()

    def test_a_file_with_the_value_of_a_variable_is_left_out(self):
        self.save("value.txt", MARK)
        self.save("dump.sql", "-- filler\n" * 120_000 + MARK)
        self.write({"nodes": {"n1": "read a <{cwd}/value.txt; read a <{cwd}/dump.sql; sleep 99"},
                    "variables": {"PASSWORD": "file:value.txt"}})
        self.assertNotIn("seems to contain", self.call("pack", "s.json", status=0))
        self.assert_no_output_has_the_secret()

    def test_a_secret_that_the_run_needs_must_be_named(self):
        self.save("server.key", MARK, 0o600)
        self.write({"nodes": {"n1": "grep -q made {cwd}/server.key && sleep 99"}})
        self.assertIn(f"--include {self.directory}/server.key", self.call("pack", "s.json", status=2))
        self.assertFalse((self.directory / "s.pack").exists())
        self.assertIn("expected a file", self.call("pack", "s.json", "--include", ".", status=2))
        self.call("pack", "s.json", "--include", "server.key", status=0)
        self.assertEqual((self.directory / "s.pack").stat().st_mode & 0o777, 0o600)

    def test_an_included_env_file_gives_its_values(self):
        self.save("a.env", "A=1\n")
        self.write({"nodes": {"n1": "test {var:A} = 1 && sleep 99"}, "variables": {"A": "a.env#A"}})
        self.call("pack", "s.json", "-o", "without.pack", status=0)
        self.call("pack", "s.json", "--include", "a.env", status=0)
        (self.directory / "a.env").unlink()
        self.call("run", "s.pack", status=0)
        self.assertIn("a.env#A", self.call("run", "without.pack", status=2))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
