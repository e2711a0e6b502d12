"""Deposits money in a wallet that is kept in Redis.

The bug is a non-idempotent retry. A command that timed out may have been executed, so retrying it can credit a deposit
twice. The fix is a command that has no effect the second time.
"""

# mypy: disable-error-code=import
import os

import redis
import web

FIXED = "FIXED" in os.environ

db = redis.Redis("redis", socket_timeout=0.3, decode_responses=True)


def credit(deposit: str, amount: int) -> None:
    if FIXED:
        db.hsetnx("credited", deposit, amount)
    else:
        db.hincrby("credited", deposit, amount)


def post_deposit(deposit: str, amount: int) -> str:
    try:
        credit(deposit, amount)
    except redis.TimeoutError:
        print("Redis timed out; retrying", deposit)
        credit(deposit, amount)  # BUG: the first attempt may have been executed
    return "credited"


def get_deposits() -> dict[str, int]:
    return {deposit: int(amount) for deposit, amount in db.hgetall("credited").items()}


web.serve({"POST /deposits": post_deposit, "GET /deposits": get_deposits}, unavailable=redis.RedisError)
