"""redis-py#2624: each call has a deadline, and must get its own reply."""

import asyncio
import contextlib

import redis.asyncio
from testing import always, numbers


async def main():
    client = redis.asyncio.Redis(host="redis")
    for number in numbers():
        with contextlib.suppress(asyncio.TimeoutError, redis.RedisError):
            reply = await asyncio.wait_for(client.echo(number), 0.5)
            always("a call gets its own reply", int(reply) == number, sent=number, received=int(reply))


asyncio.run(main())
