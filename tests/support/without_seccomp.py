#!/usr/bin/env python3
"""Runs a command for which seccomp(2) fails with EPERM, as in a restrictive container. For x86-64 Linux.

Usage: without_seccomp.py COMMAND [ARGUMENT...]
"""

import errno
import os
import sys

from kernel_features import BPF_RETURN, SECCOMP_RET_ALLOW, SYS_SECCOMP, install_filter

BPF_LOAD_WORD, BPF_JUMP_IF_EQUAL = 0x20, 0x15
SECCOMP_RET_ERRNO = 0x50000
DENY_SECCOMP = [
    (BPF_LOAD_WORD, 0, 0, 0),  # the number of the system call
    (BPF_JUMP_IF_EQUAL, 0, 1, SYS_SECCOMP),
    (BPF_RETURN, 0, 0, SECCOMP_RET_ERRNO | errno.EPERM),
    (BPF_RETURN, 0, 0, SECCOMP_RET_ALLOW),
]

if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    if install_filter(DENY_SECCOMP) != 0:
        sys.exit("without_seccomp.py: can't install a filter; seccomp may already be denied")
    os.execvp(sys.argv[1], sys.argv[1:])
