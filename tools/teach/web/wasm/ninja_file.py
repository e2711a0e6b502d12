#!/usr/bin/env python3
"""Writes the ninja file of the WebAssembly build: ninja_file.py ROOT FOLDER LIBRARIES [LEVEL]

The same objects are linked twice: as orrery.js for the web page, and as orrery-node.js for the npm package.
LIBRARIES has the sources of the C libraries. LEVEL, such as -O0, replaces the optimization levels below.
Sources are joined into a few units, as in the native build; objects stay in FOLDER between builds."""

import os
import pathlib
import re
import shutil
import subprocess
import sys


def below(directory: str, names: str) -> list[str]:
    return [f"{directory}/{name}" for name in names.split()]


# Unit -> its optimization, and its directories and files without `.cpp`. A unit costs seconds for its headers alone, so
# it is large. Private names must not collide within it. The linker keeps the first copy of an inline function, so the
# units where runs spend their time come first. It leaves out what is not called.
UNITS = {
    "sim": ("-O2", ["algorithms/process", *below("sim", "driver faults plan run scripting world")]),
    "sim_checks": ("-O2", ["algorithms/spec", *below("sim", "history language measure search")]),
    "raft": ("-O2", below("algorithms", "kv raft")),
    "explore": ("-O2", ["sim/explore", "tools/engine/explore/frozen"]),
    "hashing": ("-Os", below("algorithms", "hashing placement store")),
    "isolation": ("-Os", below("algorithms", "isolation transactions")),
    **{name: ("-Os", [f"algorithms/{name}"])
       for name in ["cluster", "echo", "failover", "guest", "keyspace", "locking", "membership"]},
    "trace": ("-Os", ["sim/trace"]),
    "base": ("-Oz", ["sim/scenario", *below("tools/base", "console input output")]),
    "render": ("-Oz", ["tools/render"]),
    "engine": ("-Oz", below("tools/engine", "executor signature verdict run replay shrink/act_steps")),
    "cli": ("-Oz", ["algorithms/catalog", *below("tools/report", "verdict results runs diagrams"),
                    *below("tools/cli/commands", "cli cmd_describe cmd_draw cmd_list cmd_run cmd_validate"),
                    "tools/cli/commands/debug_options"]),
    "check": ("-Oz", ["tools/check"]),
    "lessons": ("-Oz", ["tools/teach/commands/sheets", *below(
        "tools/teach/pages", "answer_trials printed_page sheet sheet_check sheet_pictures sheet_words wording")]),
    "host": ("-Oz", ["tools/cli/wasm"]),
    "web": ("-Os", ["tools/teach/web/core", "tools/engine/fuzz/mutant_swarms"]),
}
# These need processes, signals or hosted libraries, or are native commands. tools/cli/wasm replaces what is called.
LEFT_OUT = [*below("algorithms/guest", "canonical_* memcached_* opendht_* shared_library turn"),
            *below("tools/check", "commands/cmd_check commands/history_report *picture *_report second_opinion"),
            "tools/base/console/interrupt", *below("tools/base/input", "name_list node_forms nodes table yaml"),
            *below("tools/engine/executor", "captured_output child* crash_stack outlive process_pair supervision"),
            *below("tools/engine/executor", "supervised_search worker_pool")]
# Library -> its sources in LIBRARIES, without `.c`, and its flags. Lua is C++, so that its errors are exceptions.
C_LIBRARIES = {
    "lua5.1/src": ("lapi lauxlib lbaselib lcode ldebug ldo ldump lfunc lgc llex lmathlib lmem lobject lopcodes lparser "
                   "lstate lstring lstrlib ltable ltablib ltm lundump lvm lzio", "-x c++ -fwasm-exceptions"),
    "nettle": ("base64-decode base64-encode sha1 sha1-compress write-be32", "-x c"),
    "zlib": ("adler32 crc32 deflate inffast inflate inftrees trees zutil", "-x c"),
}
# The system's include directory cannot be on the path, because it is for another architecture.
LIBRARY_HEADERS = ["CLI", "fmt", "nlohmann", "xxhash.h", "xxh3.h"]

COMPILE = ["-std=c++23", "-fwasm-exceptions", "-ffp-contract=off", "-DFMT_HEADER_ONLY", "-DXXH_INLINE_ALL", "-I$root",
           "-DFMT_CONSTEVAL=",  # the native build checks format strings, and fmt 9 cannot with this Clang
           "-Wno-c++11-narrowing",  # size_t has 32 bits, and the native build cannot notice where that narrows
           "-isystem headers", *(f"-isystem $libraries/{name}" for name in ["", "lua5.1/src", "lua5.1/etc", "zlib"])]
# Above -O1 the linker runs Binaryen, which takes minutes.
LINK = ["-O1", "-Wl,--strip-all", "-fwasm-exceptions", "--js-library $imports", "-sASSERTIONS=0",
        "-sALLOW_MEMORY_GROWTH=1", "-sMAXIMUM_MEMORY=2GB", "-sSTACK_SIZE=8MB", "-sINITIAL_MEMORY=64MB",
        "-sMODULARIZE=1", "-sEXPORT_NAME=makeOrrery", "-sINVOKE_RUN=0"]
PROGRAMS = {
    "orrery": "-sENVIRONMENT=web,worker,node -sEXPORTED_FUNCTIONS=_main,_orrery_ask,_malloc,_free "
              "-sEXPORTED_RUNTIME_METHODS=callMain,FS,UTF8ToString,stringToUTF8,lengthBytesUTF8",
    "orrery-node": "-sENVIRONMENT=node -sNODERAWFS=1 -sEXPORTED_RUNTIME_METHODS=callMain,FS,ENV",
}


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


def sources_of(root: pathlib.Path, places: list[str]) -> list[pathlib.Path]:
    found = [source.relative_to(root) for place in places
             for source in sorted((root / place).rglob("*.cpp")) or [root / f"{place}.cpp"]]
    return [source for source in found if not any(source.match(f"{pattern}.cpp") for pattern in LEFT_OUT)]


def write_commit(root: pathlib.Path, path: pathlib.Path) -> None:
    described = subprocess.run(["sh", "-c", "git describe --always --dirty --abbrev=12 '--exclude=*' || echo unknown"],
                               cwd=root, capture_output=True, text=True, check=True).stdout.strip()
    write_if_new(path, (root / "tools/base/console/commit.cpp.in").read_text().replace("@COMMIT@", described))


def main() -> None:
    root, folder, libraries = map(pathlib.Path, sys.argv[1:4])
    level = "".join(sys.argv[4:5])
    link_headers(folder / "headers")
    version = re.findall(r"\bversion: '(.*)'", (root / "meson.build").read_text())[0]
    write_if_new(folder / "version", version)
    write_commit(root, folder / "commit.cpp")
    cached = "CCACHE_SLOPPINESS=pch_defines,time_macros EM_COMPILER_WRAPPER=ccache em++"
    compiler = cached if shutil.which("ccache") else "em++"
    up = os.path.relpath(root, folder)  # Ninja runs in FOLDER
    lines = [f"root = {up}", f"libraries = {os.path.relpath(libraries, folder)}", "ninja_required_version = 1.7",
             "imports = $root/tools/teach/web/wasm/imports.js", f"cpp = {' '.join(COMPILE)}",
             "rule compile", f"  command = {compiler} -w $flags -MMD -MF $out.d -c $in -o $out",
             "  depfile = $out.d", "  deps = gcc", "  description = $out",
             "rule link", f"  command = em++ {' '.join(LINK)} $flags $in -o $out", "  description = $out", ""]
    for each in sorted({level or optimization for optimization, _ in UNITS.values()}):
        lines += [f"build prelude{each}.pch: compile $root/tools/teach/web/wasm/prelude.hpp",
                  f"  flags = $cpp {each} -x c++-header -fpch-instantiate-templates -Xclang -fno-pch-timestamp"]
    objects: dict[str, tuple[str, str]] = {}  # name -> inputs, flags
    for name, (optimization, places) in UNITS.items():
        includes = (f'#include "{up}/{source}"\n' for source in sources_of(root, places))
        defines = f'#define ORRERY_VERSION "{version}"\n#define ORRERY_DATA "/"\n' if name == "base" else ""
        write_if_new(folder / f"{name}.cpp", defines + "".join(includes))
        prelude = f"prelude{level or optimization}.pch"
        objects[name] = f"{name}.cpp | {prelude}", f"$cpp {level or optimization} -include-pch {prelude}"
    objects["commit"] = "commit.cpp", "$cpp"
    for library, (names, flags) in C_LIBRARIES.items():
        objects |= {source: (f"$libraries/{source}.c", f"{flags} {level or '-O2'}") for source in below(library, names)}
    for name, (source, flags) in objects.items():
        lines += [f"build objects/{name}.o: compile {source}", f"  flags = {flags}"]
    inputs = " ".join(f"objects/{name}.o" for name in objects)
    for name, flags in PROGRAMS.items():
        lines += [f"build {name}.js | {name}.wasm: link {inputs} | $imports", f"  flags = {flags}"]
    write_if_new(folder / "build.ninja", "\n".join([*lines, ""]))


if __name__ == "__main__":
    main()
