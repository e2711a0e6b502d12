#!/usr/bin/env python3
"""Writes files into a C++ source, so that the program has them wherever it is.

embed.py OUT.cpp DEPFILE FUNCTION ROOT PATH...

The source defines FUNCTION of tools/base/scaffold/embedded.hpp. A file is called by its path below ROOT. A folder means
all files in it, but for what tools leave there; DEPFILE tells the build of them.
"""

import pathlib
import sys

# Some compilers limit a string literal to 64 KiB. Adjacent literals are concatenated.
PART = 8000
LEFT_BY_TOOLS = ("__pycache__", "build", "results")


def literal(text: str) -> str:
    """Returns `text` as C++ string literals."""
    parts = [text[i:i + PART] for i in range(0, len(text), PART)] or [""]
    return "\n".join(f'R"embedded({part})embedded"' for part in parts)


def with_contents(path: pathlib.Path) -> list[pathlib.Path]:
    """Returns `path` and, if it is a directory, everything in it."""
    inside = sorted(path.iterdir()) if path.is_dir() else []
    kept = [each for each in inside if not each.name.startswith(".") and each.name not in LEFT_BY_TOOLS]
    return [path] + [found for each in kept for found in with_contents(each)]


def write_if_changed(path: pathlib.Path, text: str) -> None:
    """A new modification time would make Ninja compile the file's whole library again."""
    if not path.is_file() or path.read_text(encoding="utf-8") != text:
        path.write_text(text, encoding="utf-8")


def main(out: str, depfile: str, function: str, root: str, *given: str) -> None:
    paths = [found for each in given for found in with_contents(pathlib.Path(each).resolve())]
    needed = " ".join(str(path).replace(" ", "\\ ") for path in paths)
    pathlib.Path(depfile).write_text(f"{out}: {needed}\n", encoding="utf-8")
    rows = []
    for path in filter(pathlib.Path.is_file, paths):
        name = path.relative_to(pathlib.Path(root).resolve()).as_posix()
        rows.append(f'      {{"{name}", {literal(path.read_text(encoding="utf-8"))}}},\n')
    write_if_changed(
        pathlib.Path(out),
        "// Written by tools/dev/embed.py at each build.\n"
        '#include "tools/base/scaffold/embedded.hpp"\n\n'
        "#include <array>\n\n"
        "namespace orrery::tools {\n\n"
        f"std::span<const EmbeddedFile> {function}() {{\n"
        f"  static constexpr std::array<EmbeddedFile, {len(rows)}> files{{{{\n{''.join(rows)}  }}}};\n"
        "  return files;\n"
        "}\n\n"
        "}  // namespace orrery::tools\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
