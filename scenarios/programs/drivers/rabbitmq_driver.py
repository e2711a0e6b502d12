"""A quorum queue of RabbitMQ through pika, with publisher confirms and manual acknowledgments."""

import contextlib

import pika

from orrery_kit import Driver, Unavailable

QUEUE = "values"
PERSISTENT = pika.BasicProperties(delivery_mode=2)


class RabbitMq(Driver):
    def __init__(self, server: str, servers: list[str]) -> None:
        super().__init__(server, servers)
        self.connection = pika.BlockingConnection(pika.ConnectionParameters(server))
        self.channel = self.connection.channel()
        self.channel.confirm_delivery()
        self.unacknowledged: list[int] = []

    def close(self) -> None:
        self.connection.close()

    def setup(self) -> None:
        """Without a delivery limit of -1, the queue would drop a value that it has delivered 20 times."""
        self.channel.queue_declare(QUEUE, durable=True, arguments={"x-queue-type": "quorum", "x-delivery-limit": -1})
        for server in self.servers:
            self.replica_state(server)

    def replica_state(self, server: str) -> object:
        """AMQP cannot read a follower's copy, so this only shows that every server reaches the same queue."""
        with contextlib.closing(RabbitMq(server, self.servers)) as other:
            return other.channel.queue_declare(QUEUE, passive=True).method.message_count

    def enqueue(self, value: int) -> None:
        self.channel.basic_publish("", QUEUE, str(value), PERSISTENT, mandatory=True)

    def dequeue(self) -> int | None:
        """A value is acknowledged in the next call, so a call that the kit has abandoned consumes nothing."""
        try:
            if self.unacknowledged:
                self.channel.basic_ack(self.unacknowledged.pop())
            delivery, _, body = self.channel.basic_get(QUEUE)
        except pika.exceptions.AMQPError as error:
            raise Unavailable(repr(error)) from error
        if delivery is None:
            return None
        self.unacknowledged.append(delivery.delivery_tag)
        return int(body)
