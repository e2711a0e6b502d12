"""Keeps a number on its disk and counts it up: `stores.py STORE [MISTAKE]`.

Without a mistake each store outlives any power failure. What it reads at its start and what it has saved is printed
as a history; what it can't make sense of ends it.
"""

import ctypes
import mmap
import os
import sys
import time
import zlib
from typing import Callable, Optional

MISTAKE = sys.argv[2] if len(sys.argv) > 2 else ""
SIZE = 1400  # of a record: several sectors
FOLDER = os.open(".", os.O_RDONLY)
Store = tuple[Optional[int], Callable[[int], None]]  # what is there, and what saves a number


def record(number: int) -> bytes:
    body = b"%08d" % number * (SIZE // 8 - 1)
    return body + b"%08x" % zlib.crc32(body)


def is_whole(text: bytes) -> bool:
    return len(text) == SIZE and text[-8:] == b"%08x" % zlib.crc32(text[:-8])


def number_in(text: bytes) -> int:
    assert is_whole(text), "the record is broken"
    return int(text[:8])


def content(name: str) -> bytes:
    with open(name, "rb") as file:
        return file.read()


def opened(name: str, flags: int = 0) -> int:
    file = os.open(name, os.O_RDWR | os.O_CREAT | flags)
    os.fsync(FOLDER)
    return file


def write_file(name: str, text: bytes, syncs: bool = True) -> None:
    file = os.open(name, os.O_WRONLY | os.O_CREAT | os.O_TRUNC)
    os.write(file, text)
    if syncs:
        os.fsync(file)
    os.close(file)


def log(flags: int = 0) -> Store:
    file, other = opened("log", os.O_APPEND | flags), opened("other")
    text, end, number = content("log"), 0, None
    while end < len(text) and (MISTAKE == "torn-taken-for-whole" or is_whole(text[end:end + SIZE])):
        number, end = number_in(text[end:end + SIZE]), end + SIZE
    if MISTAKE != "torn-tail-stays":
        os.ftruncate(file, end)
    buffer = os.fdopen(file, "ab")

    def save(number: int) -> None:
        buffer.write(record(number))
        if MISTAKE != "sync-before-flush":
            buffer.flush()
        if MISTAKE == "sync-file-range":
            ctypes.CDLL(None).sync_file_range(file, ctypes.c_long(0), ctypes.c_long(0), 7)
        elif MISTAKE == "failed-sync-tried-again":
            try:
                os.fsync(file)
            except OSError:
                time.sleep(0.1)
                os.fsync(file)
        elif MISTAKE != "no-sync" and not flags:
            os.fdatasync(other if MISTAKE == "wrong-file-synced" else file)
        buffer.flush()

    return number, save


def synchronous() -> Store:
    return log(os.O_DSYNC)


def replaced() -> Store:
    def save(number: int) -> None:
        if MISTAKE == "cut-then-written":
            write_file("number", record(number))
        else:
            write_file("new", record(number), MISTAKE != "rename-before-data")
            if MISTAKE == "removed-before-rename" and os.path.exists("number"):
                os.remove("number")
            os.rename("new", "number")
        if MISTAKE != "folder-not-synced":
            os.fsync(FOLDER)

    return number_in(content("number")) if os.path.exists("number") else None, save


def segments() -> Store:
    def save(number: int) -> None:
        write_file(f"{number}.segment", record(number))
        if MISTAKE != "new-name-not-synced":
            os.fsync(FOLDER)

    whole = [number_in(text) for text in map(content, os.listdir()) if is_whole(text)]
    return max(whole, default=None), save


def slots() -> Store:
    file = opened("slots")
    os.ftruncate(file, 4096)
    os.fsync(file)
    memory = mmap.mmap(file, 4096)

    def save(number: int) -> None:
        at = 0 if MISTAKE == "written-in-place" else number % 2 * 2048
        memory[at:at + SIZE] = record(number)
        if MISTAKE != "no-msync":
            memory.flush()

    both = (memory[:SIZE], memory[2048:2048 + SIZE])
    return max((number_in(text) for text in both if is_whole(text)), default=None), save


def pointed() -> Store:
    file = opened("pages")

    def save(number: int) -> None:
        os.pwrite(file, record(number), number * 2048)
        if MISTAKE != "pointer-before-data":
            os.fdatasync(file)
        os.pwrite(file, b"%08d" % number, 0)
        os.fdatasync(file)

    page = os.pread(file, 8, 0).strip(b"\0")
    return number_in(os.pread(file, SIZE, int(page) * 2048)) if page else None, save


def tell(kind: str, op: str, member: str, value: Optional[int]) -> None:
    print(f'{{"process": 1, "type": "{kind}", "op": "{op}", "{member}": {"null" if value is None else value}}}')


def main() -> None:
    number, save = globals()[sys.argv[1]]()
    tell("invoke", "read", "value", None)
    tell("ok", "read", "result", number)
    while True:
        number = (number or 0) + 1
        tell("invoke", "write", "value", number)
        save(number)
        tell("ok", "write", "value", number)
        time.sleep(0.01)


main()
