"""What the kit prints for Orrery: history entries and assertions, each as one line of JSON in one write."""

import json
import os


def print_line(text: str) -> None:
    data = f"{text}\n".encode()
    while data:
        data = data[os.write(1, data):]


def print_entry(**entry: object) -> None:
    print_line(json.dumps(entry, separators=(",", ":")))


def always(name: str, holds: bool, **details: object) -> None:
    print_entry(**{"assert": "always"}, name=name, holds=holds, details={} if holds else details)


def sometimes(name: str, holds: bool) -> None:
    print_entry(**{"assert": "sometimes"}, name=name, holds=holds)


def describe(error: BaseException) -> str:
    return f"{type(error).__name__}: {' '.join(str(error).split())}"[:200]
