#!/usr/bin/env python3
"""Runs an example of every command of an installed package, in an empty directory: installed_commands.py PREFIX"""

import gzip
import os
import pathlib
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
FAILING = "'scenarios/raft/figure-8.json#by-count'"
BINARIES = "'scenarios/programs/rename-without-sync.json#forgets'"
# A command's arguments, and a pattern for its output. Later examples use the files of earlier ones.
EXAMPLES = {
    "new": ("mine", "wrote mine.json"),
    "fmt": ("mine.json && cat mine.json", '"kind": "raft"'),
    "validate": ("mine.json", "valid"),
    "run": ("leader-crash --trace t.jsonl --history h.jsonl", "pass"),
    "check": ("h.jsonl", "linearizable"),
    "draw": ("t.jsonl -o t.svg && cat t.svg", "<svg"),
    "fuzz": ("leader-crash --seeds 1..2 --out out", "2 seeds"),
    "merge": ("out/report.json", "2 seeds"),
    "shrink": (f"{FAILING} -o small.json; cat small.json", '"steps"'),
    "recheck": ("small.json; echo status $?", "status 1"),
    "pack": (f"{BINARIES} -o run.pack", "wrote run.pack"),
    "why": (f"{FAILING} -o why.html; cat why.html", "How often reruns fail"),
    "list": ("systems", "raft-lab"),
    "describe": ("raft", "election_timeout"),
    "play": ("leader-crash -o page.html && cat page.html", 'id="run"'),
    "show": ("leader-crash --at 1.2s", "leader"),
    "shell": (f"{BINARIES} --at 1s -- echo in the node", "in the node"),
    "debug": (f"{BINARIES} --at 1s --core core && head -c 4 core", "ELF"),
    "diff": ("leader-crash --other-seed 8; echo status $?", "status 1"),
    "explore": ("'scenarios/raft/every-order.json#correct' --terms 1", "states"),
    "mutants": ("raft --mutant raft.no_uptodate_check --strategy random --seeds 50 --no-shrink", "no_uptodate_check"),
    "maelstrom": ("test -w echo --bin ./node.py echo --node-count 1 --time-limit 2", "valid|good"),
    "live": ("'mine.json#steady' --seeds 1", "simulated"),
    "schema": ("", "json-schema.org"),
    "catalogue": ("scenarios/raft/split-vote.json -o site && ls site", "orrery.html"),
    "lab": ("new raft --language python && ls raft-lab", "lab.json"),
    "figures": ("scenarios/papers/nginx-sequence.json -o figures.html", "published result"),
    "doctor": ("", "seccomp"),
    "hash": ("--nodes alpha,beta user:1", "alpha|beta"),
    "bench": ("load", "load"),
}


def check_example(command):
    arguments, pattern = EXAMPLES[command]
    done = subprocess.run(f"orrery {command} {arguments}", shell=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors="replace", timeout=600)
    assert done.returncode == 0 and re.search(pattern, done.stdout), f"status {done.returncode}: {done.stdout[:500]}"


def check_serve():
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = free.getsockname()
    with subprocess.Popen(["orrery", "serve", "--nodes", "n1=%s:%d" % address], stderr=subprocess.DEVNULL) as server:
        try:
            for _ in range(600):
                with socket.socket() as client:
                    client.settimeout(60)
                    if client.connect_ex(address) == 0:
                        client.sendall(b"*1\r\n$4\r\nPING\r\n")
                        assert client.makefile("rb").readline() == b"+PONG\r\n"
                        return
                time.sleep(0.1)
            raise AssertionError("it does not listen")
        finally:
            server.terminate()


def check_completion(prefix):
    script = prefix / "share/bash-completion/completions/orrery"
    for line, expected in (("run leader-cr", "leader-crash"), ("draw locking/gc-p", "locking/gc-pause"),
                           ("fuzz --mutant raft.no_upto", "raft.no_uptodate_check")):
        program = f'. "$0"; COMP_WORDS=(orrery {line}); COMP_CWORD={len(line.split())}; _orrery; echo ${{COMPREPLY[*]}}'
        offered = subprocess.run(["bash", "-c", program, script], capture_output=True, text=True, check=True).stdout
        assert expected in offered.split(), f"orrery {line} is completed to {offered}"


def prepare(directory):
    """Readies the current directory for the examples, with the program that is in `directory`. Returns its commands."""
    os.environ["PATH"] = f"{directory}:{os.environ['PATH']}"
    shutil.copy(ROOT / "tools/intercept/maelstrom/example/node.py", ".")
    listed = re.findall(r"^  ([a-z]+)  ", subprocess.check_output([directory / "orrery", "-h"], text=True), re.M)
    commands = [*EXAMPLES, "serve"]
    assert set(listed) == set(commands), f"expected an example of each command: {set(listed) ^ set(commands)}"
    return commands


def main(prefix):
    commands = prepare(prefix / "bin")
    check_completion(prefix)
    failed = 0
    for command in commands:
        try:
            if command == "serve":
                check_serve()
            else:
                check_example(command)
            assert b".SH" in gzip.decompress((prefix / f"share/man/man1/orrery-{command}.1.gz").read_bytes())
        except (AssertionError, OSError) as error:
            print(f"FAILED {command}: {error}")
            failed += 1
    print(f"{len(commands) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    installed = pathlib.Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        sys.exit(main(installed))
