"""Runs a server and a client on two hosts of Linux, and applies faults to the server's.

Usage: native_hosts.py SERVER_COMMAND CLIENT_COMMAND FAULT...    (as root of private network and PID namespaces)

This process's network namespace is the client's host. The server's is another one, at the end of a veth pair. Prints
the lines of both programs.
"""

import shlex
import subprocess
import sys
from collections.abc import Callable

PARTITION = """table ip partition {
  chain input { type filter hook input priority 0; policy drop; }
  chain output { type filter hook output priority 0; policy drop; }
}"""
# Applies a rule to the first connection's segments in both directions.
FIREWALL = """table ip firewall {{
  chain input {{ type filter hook input priority 0; tcp sport 7000 {rule}; }}
  chain output {{ type filter hook output priority 0; tcp dport 7000 {rule}; }}
}}"""


def run(*command: str) -> None:
    subprocess.run(command, check=True)


def start(*command: str) -> subprocess.Popen[str]:
    return subprocess.Popen(command, stdout=subprocess.PIPE, text=True)


def copy_lines(process: subprocess.Popen[str], last: str) -> None:
    """Prints the process's lines, up to the first that begins with `last`."""
    for line in process.stdout or ():
        print(line, end="")
        if line.startswith(last):
            return
    sys.exit(f"{process.args!r} ended without printing {last!r}")


class ServerHost:
    def __init__(self, command: list[str]) -> None:
        self.command = command
        self.kernel = self.boot()
        self.server = self.start_server()

    @staticmethod
    def boot() -> subprocess.Popen[str]:
        kernel = start("unshare", "--net", "sh", "-c", "echo booted; exec sleep infinity")
        copy_lines(kernel, "booted")
        run("ip", "link", "add", "name", "near", "type", "veth", "peer", "name", "far", "netns", str(kernel.pid))
        run("sh", "-ec", "ip address add 10.0.0.2/24 dev near; ip link set near up")
        run("nsenter", "--net", "--target", str(kernel.pid), "sh", "-ec",
            "ip address add 10.0.0.1/24 dev far; ip link set far up")
        return kernel

    def start_server(self) -> subprocess.Popen[str]:
        return start("nsenter", "--net", "--target", str(self.kernel.pid), *self.command)

    def kill_server(self) -> None:
        self.server.kill()
        self.server.wait()

    def restart_server(self) -> None:
        self.server = self.start_server()
        copy_lines(self.server, "result")

    def kill(self) -> None:
        self.kill_server()
        self.restart_server()

    def block_connection(self, rule: str) -> None:
        run("ip", "link", "set", "lo", "up")  # which carries a RST to this host's own socket
        run("nft", FIREWALL.format(rule=rule))
        copy_lines(self.server, "done")

    def lose_power(self) -> None:
        run("ip", "link", "delete", "near")
        self.kill_server()
        self.kernel.kill()
        self.kernel = self.boot()
        self.restart_server()


def main() -> None:
    host = ServerHost(shlex.split(sys.argv[1]))
    client = start(*shlex.split(sys.argv[2]))
    copy_lines(host.server, "ready")
    copy_lines(client, "ready")
    faults: dict[str, Callable[[], None]] = {
        "kill": host.kill,
        "power": host.lose_power,
        "partition": lambda: run("nft", PARTITION),
        "reset": lambda: host.block_connection("tcp flags & rst == 0 reject with tcp reset"),
        "forget": lambda: host.block_connection("drop"),  # also the RST of the end that times out first
        "heal": lambda: run("nft", "delete table ip partition"),
    }
    for fault in sys.argv[3:]:
        faults[fault]()
    copy_lines(client, "done")


if __name__ == "__main__":
    main()
