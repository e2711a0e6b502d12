"""NATS JetStream through its text protocol: a replicated stream as a log, and a work queue with a pull consumer."""

import base64
import http.client
import json
import random
import socket
from typing import Any, NamedTuple

from orrery_kit import Driver, Rejected, Unavailable

NO_MESSAGE_FOUND = 10037
RECORDS_PER_POLL = 10
ACK_WAIT_NS = 2_000_000_000
TIMEOUT = 1.5  # JetStream often does not reply at all while it has no leader


class Message(NamedTuple):
    status: str  # empty, or a code such as 404
    reply_to: str
    body: bytes


class Nats(Driver):
    def __init__(self, server: str, servers: list[str]) -> None:
        super().__init__(server, servers)
        self.stream = socket.create_connection((server, 4222), TIMEOUT).makefile("rwb")
        self.inbox = f"_INBOX.{random.getrandbits(64):x}"
        self.requests = 0
        self.send('CONNECT {"verbose": false, "headers": true, "no_responders": true}', f"SUB {self.inbox}.* 1")

    def close(self) -> None:
        self.stream.close()

    def send(self, *lines: str) -> None:
        self.stream.write("".join(f"{line}\r\n" for line in lines).encode())
        self.stream.flush()

    def request(self, subject: str, body: str = "") -> Message:
        """Skips further replies to earlier requests: for a moment, two servers can both act as the leader."""
        self.requests += 1
        inbox = f"{self.inbox}.{self.requests}"
        self.send(f"PUB {subject} {inbox} {len(body)}", body)
        while line := self.stream.readline():
            verb, *fields = line.decode().split()
            if verb == "PING":
                self.send("PONG")
            elif verb in ("MSG", "HMSG"):  # subject, subscription, [reply subject], [header size], size
                size = int(fields.pop())
                if len(data := self.stream.read(size + 2)) < size:
                    break
                header = data[:int(fields.pop()) if verb == "HMSG" else 0]
                status = header.partition(b"\r\n")[0].removeprefix(b"NATS/1.0 ")[:3].decode()
                message = Message(status if status.isdigit() else "", "".join(fields[2:]), data[len(header):size])
                if fields[0] == inbox and message.status == "503":
                    raise Unavailable("no responders")
                if fields[0] == inbox or (message.reply_to and ".MSG.NEXT." in subject):  # a delivery keeps its subject
                    return message
        raise ConnectionError("the server closed the connection")

    def call(self, subject: str, body: object = None) -> Any:
        reply = json.loads(self.request(subject, "" if body is None else json.dumps(body)).body)
        if "error" in reply and reply["error"].get("err_code") != NO_MESSAGE_FOUND:
            raise RuntimeError(reply["error"])
        return reply

    def setup(self) -> None:
        for name, retention in (("log", "limits"), ("queue", "workqueue")):
            self.call(f"$JS.API.STREAM.CREATE.{name}", {"name": name, "subjects": [f"{name}.*"], "retention": retention,
                                                        "num_replicas": len(self.servers)})
        consumer = {"durable_name": "workers", "ack_policy": "explicit", "ack_wait": ACK_WAIT_NS}
        self.call("$JS.API.CONSUMER.CREATE.queue.workers", {"stream_name": "queue", "config": consumer})

    def replica_state(self, server: str) -> object:
        monitor = http.client.HTTPConnection(server, 8222)
        monitor.request("GET", "/jsz?streams=true")
        return {stream["name"]: {key: stream["state"][key] for key in ("messages", "bytes", "last_seq")}
                for account in json.load(monitor.getresponse())["account_details"]
                for stream in account.get("stream_detail", [])}

    def append(self, key: int, value: int) -> int:
        return int(self.call(f"log.{key}", value)["seq"])

    def poll(self, key: int, offset: int) -> list[tuple[int, int]]:
        records: list[tuple[int, int]] = []
        while len(records) < RECORDS_PER_POLL:
            reply = self.call("$JS.API.STREAM.MSG.GET.log", {"seq": max(offset, 1), "next_by_subj": f"log.{key}"})
            if not (message := reply.get("message")):
                break
            records.append((message["seq"], int(base64.b64decode(message["data"]))))
            offset = message["seq"] + 1
        return records

    def enqueue(self, value: int) -> None:
        self.call("queue.0", value)

    def dequeue(self) -> int | None:
        try:
            message = self.request("$JS.API.CONSUMER.MSG.NEXT.queue.workers", '{"batch": 1, "no_wait": true}')
            if message.status:
                self.confirm_empty()
                return None
        except (OSError, RuntimeError) as error:
            raise Unavailable(error) from error  # nothing was acknowledged, so nothing was consumed
        self.send(f"PUB {message.reply_to} 0", "")  # if this acknowledgment is lost, the value is delivered again
        return int(message.body)

    def confirm_empty(self) -> None:
        """The consumer's leader counts the messages in its own replica, which can lag behind the stream's leader."""
        stream = self.call("$JS.API.STREAM.INFO.queue")["state"]
        consumer = self.call("$JS.API.CONSUMER.INFO.queue.workers")
        if consumer["num_pending"] or consumer["num_ack_pending"]:
            raise Rejected(f"{consumer['num_pending']} values await delivery, {consumer['num_ack_pending']} an ack")
        if stream["messages"] and consumer["delivered"]["stream_seq"] < stream["last_seq"]:
            raise Rejected(f"the consumer has not yet seen message {stream['last_seq']}")
