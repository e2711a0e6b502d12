#!/usr/bin/env python3
"""Writes the ninja file of the WebAssembly build: ninja_file.py ROOT FOLDER [LEVEL]

LEVEL, such as -O0, replaces the optimization levels below.
Sources are joined into a few units, as in the native build; objects stay in FOLDER between builds."""

import os
import pathlib
import shutil
import sys

# What the page needs of the repository; the linker leaves out what is not called.
SOURCES = ["algorithms", "sim", "tools/render/events", "tools/teach/web/core"]
SINGLE_SOURCES = ["tools/search/explore/frozen.cpp", "tools/base/input/formatting.cpp", "tools/base/console/text.cpp",
                  "tools/render/traffic/packets.cpp"]
# Fuzzing and minimization are only in the command-line program, and orrery::Test is only in users' programs.
LEFT_OUT = {"sim/search", "sim/shrink", "algorithms/node", "sim/property"}
# These files use third-party libraries, which are not available as WebAssembly. The catalog omits their systems,
# and the keyspace has no scripts.
NATIVE_SOURCES = ["algorithms/guest/canonical_*.cpp", "algorithms/guest/memcached_*.cpp",
                  "algorithms/guest/opendht_*.cpp", "algorithms/guest/shared_library.cpp",
                  "algorithms/guest/turn.cpp", "algorithms/keyspace/protocol/lua/*.cpp"]
# Where runs spend their time: compiled with -O2, which takes longer. The rest is -O1.
HOT = {"algorithms/kv", "algorithms/process", "algorithms/raft/invariants", "algorithms/raft/protocol",
       "algorithms/raft/reference", "sim/explore", "sim/faults", "sim/history", "sim/measure", "sim/run", "sim/world"}
# A unit costs seconds for its headers alone, so it has a whole system or layer, and these have several. As they share
# a library in tools/meson.build, their private names do not collide.
JOINED = {"sim": ["algorithms/process", "sim/faults", "sim/plan", "sim/run", "sim/world"],
          "sim_checks": ["sim/history", "sim/language", "sim/measure"],
          "raft": ["algorithms/kv", "algorithms/raft"],
          "hashing": ["algorithms/hashing", "algorithms/placement", "algorithms/store"],
          "isolation": ["algorithms/isolation", "algorithms/transactions"]}
# Library headers. The system's include directory cannot be on the path, because it is for another architecture.
LIBRARY_HEADERS = ["fmt", "nlohmann", "xxhash.h", "xxh3.h"]

COMPILE = ["-std=c++20", "-fwasm-exceptions", "-ffp-contract=off", "-w", "-DFMT_HEADER_ONLY", "-DXXH_INLINE_ALL",
           "-include $root/tools/teach/web/wasm/missing_library.hpp", "-I$root",
           "-isystem $root/tools/teach/web/wasm/headers"]
LINK = ["-fwasm-exceptions", "-sALLOW_MEMORY_GROWTH=1", "-sMAXIMUM_MEMORY=2GB", "-sTOTAL_STACK=4MB",
        "-sINITIAL_MEMORY=64MB", "-sMODULARIZE=1", "-sEXPORT_NAME=makeOrrery", "-sENVIRONMENT=web,worker,node",
        "-sFILESYSTEM=0", "-sEXPORTED_FUNCTIONS=_orrery_ask,_malloc,_free",
        "-sEXPORTED_RUNTIME_METHODS=UTF8ToString,stringToUTF8,lengthBytesUTF8", "--no-entry"]


def write_if_new(path: pathlib.Path, text: str) -> None:
    """Keeps the time of a file that has not changed, so that nothing is compiled for it."""
    if not path.exists() or path.read_text() != text:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)


def link_headers(folder: pathlib.Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for name in LIBRARY_HEADERS:
        found = next((place / name for place in map(pathlib.Path, ["/usr/include", "/usr/local/include"])
                      if (place / name).exists()), None)
        if found is None:
            sys.exit(f"ninja_file.py: {name} is not found in /usr/include or /usr/local/include")
        link = folder / name
        if not link.is_symlink() or link.readlink() != found:
            link.unlink(missing_ok=True)
            link.symlink_to(found)


def unit_of(source: pathlib.Path, level: str) -> tuple[str, str]:
    """Returns the name and the optimization level of the unit for a source, whose path starts at the root."""
    system = "/".join(source.parent.parts[:2])
    name = next((name for name, members in JOINED.items() if system in members), system.replace("/", "-"))
    return name, level or ("-O2" if source.parent.as_posix() in HOT else "-O1")


def main() -> None:
    root, folder = pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2])
    level = "".join(sys.argv[3:4])
    link_headers(folder / "headers")
    units: dict[tuple[str, str], list[pathlib.Path]] = {}
    for top in SOURCES:
        for source in sorted((root / top).rglob("*.cpp")):
            place = source.parent.relative_to(root).as_posix()
            native = any(source.relative_to(root).match(pattern) for pattern in NATIVE_SOURCES)
            if place not in LEFT_OUT and not native:
                units.setdefault(unit_of(source.relative_to(root), level), []).append(source.relative_to(root))
    for single in map(pathlib.Path, SINGLE_SOURCES):
        units.setdefault(unit_of(single, level), []).append(single)
    flags = " ".join([*COMPILE, "$optimisation", "-isystem headers"])
    compiler = "EM_COMPILER_WRAPPER=ccache em++" if shutil.which("ccache") else "em++"
    up = os.path.relpath(root, folder)  # Ninja runs in FOLDER
    lines = [f"root = {up}", "ninja_required_version = 1.5",
             "rule compile", f"  command = {compiler} {flags} -MMD -MF $out.d -c $in -o $out",
             "  depfile = $out.d", "  deps = gcc", "  description = $out",
             "rule link", f"  command = em++ {level or '-O2'} {' '.join(LINK)} $in -o $out",
             "  description = $out", ""]
    objects = []
    for (unit, optimization), sources in units.items():
        name = unit + optimization
        write_if_new(folder / f"{name}.cpp", "".join(f'#include "{up}/{source}"\n' for source in sources))
        lines.append(f"build objects/{name}.o: compile {name}.cpp")
        lines.append(f"  optimisation = {optimization}")
        objects.append(f"objects/{name}.o")
    lines += [f"build orrery.js | orrery.wasm: link {' '.join(objects)}", ""]
    write_if_new(folder / "build.ninja", "\n".join(lines))


main()
