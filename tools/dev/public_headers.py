#!/usr/bin/env python3
"""Checks the headers in tools/sdk/public_headers.txt and prints their paths, one per line.

Usage: public_headers.py ROOT

Exits with 1 if a listed header is missing, or includes an unlisted header or a header of another library: an installed
copy would not compile. The headers in tools/sdk/include/ are checked but not printed, because the build installs them
under other paths (<orrery/main.hpp>).
"""

import pathlib
import re
import sys
from collections.abc import Iterator

LIST = "tools/sdk/public_headers.txt"
INCLUDE_DIRECTORY = "tools/sdk/include/"
INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]*([<"])([^>"\n]+)[>"]', re.MULTILINE)
STANDARD_HEADER = re.compile(r"[a-z_]+")
USERS_OWN = "catch2/"  # included only after the user's code has included Catch2


def listed_headers(root: pathlib.Path) -> list[str]:
    lines = (line.strip() for line in (root / LIST).read_text(encoding="utf-8").splitlines())
    return sorted({line for line in lines if line and not line.startswith("#")})


def problems(root: pathlib.Path, headers: list[str]) -> Iterator[str]:
    """Yields a message for each missing header, and for each include that a user of the library could not resolve."""
    installed = {header.removeprefix(INCLUDE_DIRECTORY) for header in headers}
    for header in headers:
        if not (root / header).is_file():
            yield f"{header}: is listed in {LIST} but does not exist"
            continue
        for bracket, included in INCLUDE.findall((root / header).read_text(encoding="utf-8")):
            if included in installed:
                continue
            if bracket == '"':
                yield f'{header}: includes "{included}", which is not listed in {LIST}'
            elif not STANDARD_HEADER.fullmatch(included) and not included.startswith(USERS_OWN):
                yield f"{header}: includes <{included}>, which is neither an installed header nor a standard C++ header"


def main(arguments: list[str]) -> int:
    if len(arguments) != 1:
        print("usage: public_headers.py ROOT", file=sys.stderr)
        return 2
    root = pathlib.Path(arguments[0])
    headers = listed_headers(root)
    found = list(problems(root, headers))
    if found:
        print("\n".join(found), file=sys.stderr)
        return 1
    print("\n".join(header for header in headers if not header.startswith(INCLUDE_DIRECTORY)))
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
