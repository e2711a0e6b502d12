"""Fails when the toolchain has a new way to wait or to change a file that a test does not replace.

Usage: imports_test.py PROGRAM    (any program that uses orrery::Test)

For each name that this reports, either replace the function in tools/sdk/testing, or list it here with its reason.
"""

import pathlib
import re
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

PROGRAM = sys.argv.pop(1)

# Why a function need not be replaced, and patterns for their names.
NOT_REPLACED = {
    "computes in memory": r"""
        _ITM_\w+ _Unwind_\w+ _ZGTt\w+ __cxa_\w+ __gmon_start__ __tls_get_addr __errno_location __stack_chk_fail
        __libc_single_threaded __\w+[tx]f[23] __udiv(mod)?ti[34] abort dladdr fe[gs]etround frexp[fl]? isspace toupper
        malloc realloc free aligned_alloc posix_memalign w?mem(chr|cmp|cpy|move|set) (sn?|vsn)printf
        str(chr|n?cmp|n?cpy|dup|len|spn|str|error(_r|_l)?|fromf128|to(d|f|f128|ld|ld_l|ul)) wcs(cmp|len)""",
    "converts text for a locale": r"""
        (__)?(new|free|dup|use|set)locale (__)?\w+_l __ctype_get_mb_cur_max nl_langinfo d?gettext bindtextdomain
        bind_textdomain_codeset iconv(_open|_close)? btowc wctob mbrtowc mbsn?rtowcs wcrtomb wcsnrtombs""",
    "only reads, or changes the process": r"""
        (__)?[fl]?x?stat(64)? statvfs(64)? (secure_)?getenv get_nprocs getcwd chdir dirfd fdopendir closedir
        readdir(64)? readlink realpath lseek(64)? fseeko(64)? ftello(64)? fileno fdopen setvbuf fread(_unlocked)?
        (un)?getw?c std(in|out|err) close ioctl""",
    "writes only what was buffered outside the node": "fflush fclose",
    "does not block": r"""
        sched_yield (__)?pthread_key_\w+ pthread_[gs]etspecific pthread_(detach|once|self|equal)
        pthread_(cond|mutex|rwlock)(attr)?_(init|destroy|signal|broadcast|settype|unlock|try\w+)
        epoll_(create1?|ctl) sem_trywait""",
    "waits for a thread or a process, which a node cannot start": "pthread_join (__)?wait(3|4|id|pid)?",
    "returns an error if its own thread holds the lock for writing": "pthread_rwlock_rdlock",
    "is obsolete, or an alias that no header uses": r"""
        ftime (__(xpg_)?)?sigpause __(nanosleep|poll|select|sigsuspend|sigtimedwait) __[fl]?xmknod(at)?""",
}
IS_LISTED = re.compile("|".join(pattern for patterns in NOT_REPLACED.values() for pattern in patterns.split()))


def output_of(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def symbols(*arguments):
    """Without the internal symbols of the C library, and those that it keeps only for old binaries."""
    names = (line.split()[-1] for line in output_of("nm", *arguments).splitlines() if "GLIBC_PRIVATE" not in line)
    return {name.partition("@")[0] for name in names if "@@" in name or "--defined-only" not in arguments
            or "--dynamic" not in arguments}


def library(name):
    return re.search(rf"{re.escape(name)}\S* => (\S+)", output_of("ldd", PROGRAM))[1]


class ImportsTest(unittest.TestCase):
    def setUp(self):
        needs.program("nm")
        self.exported = symbols("--dynamic", "--defined-only", library("libc.so"))
        self.replaced = symbols("--defined-only", PROGRAM) & self.exported

    def check(self, names):
        self.assertGreater(len(names), 10)
        # Fortified code and C23 call some functions by another name.
        plain = {name: re.sub(r"^__isoc\d\d_|^__(?=\w+_chk$)|_chk$", "", name) for name in names - self.replaced}
        self.assertEqual(sorted(name for name in plain if not IS_LISTED.fullmatch(plain[name])), [])

    def test_every_import_of_the_standard_library_is_known(self):
        self.check(symbols("--dynamic", "--undefined-only", library("libstdc++.so")))

    def test_every_thread_function_in_its_headers_is_known(self):
        needs.program("g++")
        headers = "barrier condition_variable future latch mutex semaphore shared_mutex stop_token thread".split()
        source = "".join(f"#include <{name}>\n" for name in headers)
        # Other builds of the library have these features.
        source = "#include <bits/c++config.h>\n" + "".join(
            f"#undef _GLIBCXX_USE_PTHREAD_{name}\n#define _GLIBCXX_USE_PTHREAD_{name} 1\n"
            for name in ("COND_CLOCKWAIT", "MUTEX_CLOCKLOCK", "RWLOCK_CLOCKLOCK")) + source
        text = subprocess.run(["g++", "-std=c++23", "-E", "-xc++", "-"], input=source, check=True, capture_output=True,
                              text=True).stdout
        parts = re.split(r'^# \d+ "(.*)".*$', text, flags=re.MULTILINE)
        own = "".join(code for path, code in zip(parts[1::2], parts[2::2]) if "/c++/" in path)
        self.check(set(re.findall(r"\b(?:__gthrw_)?((?:pthread|sem|sched)_\w+|\w*sleep|syscall)\s*\(", own))
                   & self.exported)

    def test_every_wait_of_the_c_library_is_known(self):
        self.check({name for name in self.exported
                    if re.search("wait|sleep|poll|select|suspend|pause|timed|_clock(?!id|_)[a-z]+$", name)
                    and name != "gettimeofday"})

    def test_every_form_of_a_replaced_function_is_replaced(self):
        stems = "|".join(name for name in self.replaced if not name.startswith("_"))
        forms = re.compile(rf"[lf]?({stems})(at)?(64)?(v?2|_unlocked)?|__({stems})(_2|_chk)|__[fl]?x({stems})")
        self.assertEqual(sorted(name for name in self.exported - self.replaced
                                if forms.fullmatch(name) and not IS_LISTED.fullmatch(name)), [])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
