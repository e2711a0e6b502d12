"""Writes image/server, an x86-64 executable without a C library, so that its pack has no third-party code.

`server LOCK FILE` creates the directory LOCK and waits. If a crash has left LOCK behind, it first prints FILE.
"""

import pathlib
import struct

LOCK = bytes.fromhex("488b7c2410 beed010000 b853000000 0f05")  # mkdir(argv[1], 0755)
PRINT = bytes.fromhex(
    "488b7c2418 31f6 b802000000 0f05"  # open(argv[2], O_RDONLY)
    "89c7 488d742480 ba80000000 31c0 0f05"  # read(the result, rsp - 128, 128)
    "89c2 bf01000000 b801000000 0f05")  # write(1, rsp - 128, the result)
SKIP_PRINT_IF_LOCKED = bytes.fromhex("85c0 74") + bytes([len(PRINT)])  # test eax, eax; jz
WAIT = bytes.fromhex("b822000000 0f05 ebf7")  # pause(), forever
CODE = LOCK + SKIP_PRINT_IF_LOCKED + PRINT + WAIT

ADDRESS, HEADERS_SIZE = 0x400000, 64 + 56
SIZE = HEADERS_SIZE + len(CODE)
ELF_HEADER = struct.pack("<16sHHIQQQI6H", b"\x7fELF\2\1\1", 2, 62, 1, ADDRESS + HEADERS_SIZE, 64, 0, 0,
                         64, 56, 1, 0, 0, 0)
LOAD_SEGMENT = struct.pack("<II6Q", 1, 5, 0, ADDRESS, ADDRESS, SIZE, SIZE, 4096)

server = pathlib.Path("image/server")
server.parent.mkdir(exist_ok=True)
server.write_bytes(ELF_HEADER + LOAD_SEGMENT + CODE)
server.chmod(0o755)
