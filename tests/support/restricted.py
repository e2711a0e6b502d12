"""Command prefixes that take kernel features away, as containers do. For x86-64 Linux.

As a program, it runs a command for which Landlock is missing: restricted.py COMMAND [ARGUMENT...]
"""

import errno
import os
import sys

from kernel_features import BPF_RETURN, SECCOMP_RET_ALLOW, install_filter
from without_seccomp import BPF_JUMP_IF_EQUAL, BPF_LOAD_WORD, SECCOMP_RET_ERRNO

SYS_LANDLOCK_CREATE_RULESET = 444
WITHOUT_LANDLOCK = [sys.executable, "-B", __file__]


def without_namespaces(*kinds: str) -> list[str]:
    """`kinds`: such as "mnt" and "pid". The limits are those of a new user namespace alone."""
    limits = "".join(f"echo 0 >/proc/sys/user/max_{kind}_namespaces && " for kind in kinds)
    return ["unshare", "--map-root-user", "/bin/sh", "-c", limits + 'exec "$@"', "sh"]


if __name__ == "__main__":
    if install_filter([(BPF_LOAD_WORD, 0, 0, 0),  # the number of the system call
                       (BPF_JUMP_IF_EQUAL, 0, 1, SYS_LANDLOCK_CREATE_RULESET),
                       (BPF_RETURN, 0, 0, SECCOMP_RET_ERRNO | errno.ENOSYS),
                       (BPF_RETURN, 0, 0, SECCOMP_RET_ALLOW)]) != 0:
        sys.exit("restricted.py: can't install a filter")
    os.execvp(sys.argv[1], sys.argv[1:])
