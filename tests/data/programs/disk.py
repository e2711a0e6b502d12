"""At 2 s and at 5 s writes, syncs and reads the files a and b, and prints the outcomes; at its start what it finds."""

import errno
import os
import time
from typing import Callable

START = time.monotonic()


def told(what: str, call: Callable[[], object]) -> None:
    """Says nothing of what succeeds at once."""
    begun = time.monotonic()
    try:
        call()
    except OSError as error:
        print(f"{begun - START:.0f}", what, errno.errorcode[error.errno or 0])
    if time.monotonic() - begun > 0.1:
        print(f"{begun - START:.0f}", what, f"takes {time.monotonic() - begun:.1f}")


def has(file: int) -> str:
    text = os.pread(file, 10_000, 0)
    return f"{text.count(b'x')} of {len(text)}"


files = {name: os.open(name, os.O_RDWR | os.O_CREAT | os.O_APPEND) for name in "ab"}
if any(os.fstat(file).st_size for file in files.values()):
    print("finds", ", ".join(map(has, files.values())))
    time.sleep(1000)
for moment in (0, 2, 5):
    time.sleep(max(0, START + moment - time.monotonic()))
    for name, file in files.items():
        told(f"write {name}", lambda: os.write(file, b"x" * 512))
        told(f"sync {name}", lambda: os.fsync(file))
        told(f"read {name}", lambda: has(file))
time.sleep(1000)
