// The functions of the C library that create, write, rename or remove a file, or change its attributes. A refused one
// fails with EPERM before it acts. A name that ends in 64 is the same function, and one that ends in _2 or _chk is
// called by fortified code.
#include <cstdarg>
#include <cstdio>
#include <cstring>
#include <cwchar>
#include <string_view>

#include <aio.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <unistd.h>
#include <utime.h>

#include "tools/sdk/testing/replacement.hpp"

namespace orrery::detail {
namespace {

[[gnu::always_inline]] inline bool is_change_refused(const char* path) {
  if (!is_in_user_code()) return false;
  return is_refused(UnsimulatedCall::file, fmt::format("changes the file \"{}\"", path != nullptr ? path : ""));
}

[[gnu::always_inline]] inline bool is_open_refused(const char* path, bool writes) {
  if (!is_in_user_code() || path == nullptr) return false;
  const std::string_view name = path;
  if (name == "/dev/random" || name == "/dev/urandom")
    return is_refused(UnsimulatedCall::file, fmt::format("opens {}", name));
  const bool is_output = name == "/dev/null" || name == "/dev/stdout" || name == "/dev/stderr";
  return writes && !is_output && is_refused(UnsimulatedCall::file, fmt::format("writes the file \"{}\"", name));
}

/// A descriptor may have been opened outside the node. Pipes, terminals and files without a name are not files that
/// anybody keeps, and a node may print.
[[gnu::always_inline]] inline bool is_change_refused(int file) {
  struct stat status {};
  if (!is_in_user_code() || file <= STDERR_FILENO || fstat(file, &status) != 0) return false;
  const bool is_kept = S_ISREG(status.st_mode) || S_ISDIR(status.st_mode) || S_ISBLK(status.st_mode);
  return is_kept && status.st_nlink > 0 && is_refused(UnsimulatedCall::file, "changes a file that is already open");
}
[[gnu::always_inline]] inline bool is_change_refused(FILE* stream) {
  return is_in_user_code() && is_change_refused(fileno(stream));
}

bool flags_write(int flags) { return (flags & O_ACCMODE) != O_RDONLY || (flags & (O_CREAT | O_TRUNC)) != 0; }
bool mode_writes(const char* mode) { return std::strpbrk(mode, "wa+") != nullptr; }
bool takes_mode(int flags) { return (flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE; }

}  // namespace

void link_file_changes() noexcept {}

// NOLINTBEGIN(bugprone-reserved-identifier, bugprone-macro-parentheses): the names are the C library's
// NOLINTBEGIN(clang-analyzer-valist.Uninitialized, clang-analyzer-security.VAList): it loses va_start() in macros

// --- The functions that have a second name for large files

#define ORRERY_REPLACE_LARGE(suffix)                                                                                   \
  ORRERY_REPLACE_OPEN(open##suffix, openat##suffix)                                                                    \
  ORRERY_GUARD(int, __open##suffix##_2, (const char* path, int flags), (path, flags),                                  \
               is_open_refused(path, flags_write(flags)))                                                              \
  ORRERY_GUARD(int, __openat##suffix##_2, (int at, const char* path, int flags), (at, path, flags),                    \
               is_open_refused(path, flags_write(flags)))                                                              \
  ORRERY_GUARD(int, creat##suffix, (const char* path, mode_t mode), (path, mode), is_open_refused(path, true))         \
  ORRERY_GUARD(FILE*, fopen##suffix, (const char* path, const char* mode), (path, mode),                               \
               is_open_refused(path, mode_writes(mode)))                                                               \
  ORRERY_GUARD(                                                                                                        \
      FILE*, freopen##suffix, (const char* path, const char* mode, FILE* stream), (path, mode, stream),                \
      path != nullptr ? is_open_refused(path, mode_writes(mode)) : mode_writes(mode) && is_change_refused(stream))     \
  ORRERY_GUARD(FILE*, tmpfile##suffix, (), (), is_open_refused("tmpfile()", true))                                     \
  ORRERY_GUARD(int, mkstemp##suffix, (char* path), (path), is_open_refused(path, true))                                \
  ORRERY_GUARD(int, mkstemps##suffix, (char* path, int tail), (path, tail), is_open_refused(path, true))               \
  ORRERY_GUARD(int, mkostemp##suffix, (char* path, int flags), (path, flags), is_open_refused(path, true))             \
  ORRERY_GUARD(int, mkostemps##suffix, (char* path, int tail, int flags), (path, tail, flags),                         \
               is_open_refused(path, true))                                                                            \
  ORRERY_GUARD(int, truncate##suffix, (const char* path, off##suffix##_t size), (path, size), is_change_refused(path)) \
  ORRERY_GUARD(int, ftruncate##suffix, (int file, off##suffix##_t size), (file, size), is_change_refused(file))        \
  ORRERY_GUARD(int, fallocate##suffix, (int file, int mode, off##suffix##_t at, off##suffix##_t size),                 \
               (file, mode, at, size), is_change_refused(file))                                                        \
  ORRERY_GUARD(int, posix_fallocate##suffix, (int file, off##suffix##_t at, off##suffix##_t size), (file, at, size),   \
               is_change_refused(file))                                                                                \
  ORRERY_GUARD(ssize_t, pwrite##suffix, (int file, const void* bytes, std::size_t size, off##suffix##_t at),           \
               (file, bytes, size, at), is_change_refused(file))                                                       \
  ORRERY_GUARD(ssize_t, pwritev##suffix, (int file, const iovec* parts, int count, off##suffix##_t at),                \
               (file, parts, count, at), is_change_refused(file))                                                      \
  ORRERY_GUARD(ssize_t, sendfile##suffix, (int to, int from, off##suffix##_t* at, std::size_t size),                   \
               (to, from, at, size), is_change_refused(to))                                                            \
  ORRERY_GUARD(int, aio_write##suffix, (aiocb##suffix * request), (request), is_change_refused(request->aio_fildes))

#define ORRERY_REPLACE_OPEN(open, openat)                                                               \
  ORRERY_REPLACE(int, open, const char* path, int flags, ...) {                                         \
    std::va_list rest;                                                                                  \
    va_start(rest, flags);                                                                              \
    const mode_t mode = takes_mode(flags) ? va_arg(rest, mode_t) : 0;                                   \
    va_end(rest);                                                                                       \
    return is_open_refused(path, flags_write(flags)) ? -1 : ORRERY_REAL(open)(path, flags, mode);       \
  }                                                                                                     \
  ORRERY_REPLACE(int, openat, int at, const char* path, int flags, ...) {                               \
    std::va_list rest;                                                                                  \
    va_start(rest, flags);                                                                              \
    const mode_t mode = takes_mode(flags) ? va_arg(rest, mode_t) : 0;                                   \
    va_end(rest);                                                                                       \
    return is_open_refused(path, flags_write(flags)) ? -1 : ORRERY_REAL(openat)(at, path, flags, mode); \
  }

ORRERY_REPLACE_LARGE()
ORRERY_REPLACE_LARGE(64)
#undef ORRERY_REPLACE_LARGE
#undef ORRERY_REPLACE_OPEN

// --- Directory entries

ORRERY_GUARD(int, remove, (const char* path), (path), is_change_refused(path))
ORRERY_GUARD(int, unlink, (const char* path), (path), is_change_refused(path))
ORRERY_GUARD(int, unlinkat, (int at, const char* path, int flags), (at, path, flags), is_change_refused(path))
ORRERY_GUARD(int, rmdir, (const char* path), (path), is_change_refused(path))
ORRERY_GUARD(int, rename, (const char* from, const char* to), (from, to), is_change_refused(to))
ORRERY_GUARD(int, renameat, (int from_at, const char* from, int to_at, const char* to), (from_at, from, to_at, to),
             is_change_refused(to))
ORRERY_GUARD(int, renameat2, (int from_at, const char* from, int to_at, const char* to, unsigned flags),
             (from_at, from, to_at, to, flags), is_change_refused(to))
ORRERY_GUARD(int, link, (const char* from, const char* to), (from, to), is_change_refused(to))
ORRERY_GUARD(int, linkat, (int from_at, const char* from, int to_at, const char* to, int flags),
             (from_at, from, to_at, to, flags), is_change_refused(to))
ORRERY_GUARD(int, symlink, (const char* target, const char* path), (target, path), is_change_refused(path))
ORRERY_GUARD(int, symlinkat, (const char* target, int at, const char* path), (target, at, path),
             is_change_refused(path))
ORRERY_GUARD(int, mkdir, (const char* path, mode_t mode), (path, mode), is_change_refused(path))
ORRERY_GUARD(int, mkdirat, (int at, const char* path, mode_t mode), (at, path, mode), is_change_refused(path))
ORRERY_GUARD(char*, mkdtemp, (char* path), (path), is_change_refused(path))
ORRERY_GUARD(int, mkfifo, (const char* path, mode_t mode), (path, mode), is_change_refused(path))
ORRERY_GUARD(int, mkfifoat, (int at, const char* path, mode_t mode), (at, path, mode), is_change_refused(path))
ORRERY_GUARD(int, mknod, (const char* path, mode_t mode, dev_t device), (path, mode, device), is_change_refused(path))
ORRERY_GUARD(int, mknodat, (int at, const char* path, mode_t mode, dev_t device), (at, path, mode, device),
             is_change_refused(path))
ORRERY_GUARD(int, shm_open, (const char* name, int flags, mode_t mode), (name, flags, mode),
             is_open_refused(name, flags_write(flags)))
ORRERY_GUARD(int, shm_unlink, (const char* name), (name), is_change_refused(name))

// --- Attributes

ORRERY_GUARD(int, chmod, (const char* path, mode_t mode), (path, mode), is_change_refused(path))
ORRERY_GUARD(int, lchmod, (const char* path, mode_t mode), (path, mode), is_change_refused(path))
ORRERY_GUARD(int, fchmod, (int file, mode_t mode), (file, mode), is_change_refused(file))
ORRERY_GUARD(int, fchmodat, (int at, const char* path, mode_t mode, int flags), (at, path, mode, flags),
             is_change_refused(path))
ORRERY_GUARD(int, chown, (const char* path, uid_t user, gid_t group), (path, user, group), is_change_refused(path))
ORRERY_GUARD(int, lchown, (const char* path, uid_t user, gid_t group), (path, user, group), is_change_refused(path))
ORRERY_GUARD(int, fchown, (int file, uid_t user, gid_t group), (file, user, group), is_change_refused(file))
ORRERY_GUARD(int, fchownat, (int at, const char* path, uid_t user, gid_t group, int flags),
             (at, path, user, group, flags), is_change_refused(path))
ORRERY_GUARD(int, utime, (const char* path, const utimbuf* times), (path, times), is_change_refused(path))
ORRERY_GUARD(int, utimes, (const char* path, const timeval* times), (path, times), is_change_refused(path))
ORRERY_GUARD(int, lutimes, (const char* path, const timeval* times), (path, times), is_change_refused(path))
ORRERY_GUARD(int, futimes, (int file, const timeval* times), (file, times), is_change_refused(file))
ORRERY_GUARD(int, futimesat, (int at, const char* path, const timeval* times), (at, path, times),
             is_change_refused(path))
ORRERY_GUARD(int, futimens, (int file, const timespec* times), (file, times), is_change_refused(file))
ORRERY_GUARD(int, utimensat, (int at, const char* path, const timespec* times, int flags), (at, path, times, flags),
             is_change_refused(path))
ORRERY_GUARD(int, setxattr, (const char* path, const char* name, const void* value, std::size_t size, int flags),
             (path, name, value, size, flags), is_change_refused(path))
ORRERY_GUARD(int, lsetxattr, (const char* path, const char* name, const void* value, std::size_t size, int flags),
             (path, name, value, size, flags), is_change_refused(path))
ORRERY_GUARD(int, fsetxattr, (int file, const char* name, const void* value, std::size_t size, int flags),
             (file, name, value, size, flags), is_change_refused(file))
ORRERY_GUARD(int, removexattr, (const char* path, const char* name), (path, name), is_change_refused(path))
ORRERY_GUARD(int, lremovexattr, (const char* path, const char* name), (path, name), is_change_refused(path))
ORRERY_GUARD(int, fremovexattr, (int file, const char* name), (file, name), is_change_refused(file))

// --- Writing to a descriptor

ORRERY_GUARD(ssize_t, write, (int file, const void* bytes, std::size_t size), (file, bytes, size),
             is_change_refused(file))
ORRERY_GUARD(ssize_t, writev, (int file, const iovec* parts, int count), (file, parts, count), is_change_refused(file))
ORRERY_GUARD(ssize_t, pwritev2, (int file, const iovec* parts, int count, off_t at, int flags),
             (file, parts, count, at, flags), is_change_refused(file))
ORRERY_GUARD(ssize_t, pwritev64v2, (int file, const iovec* parts, int count, off64_t at, int flags),
             (file, parts, count, at, flags), is_change_refused(file))
ORRERY_GUARD(ssize_t, copy_file_range,
             (int from, off64_t* from_at, int to, off64_t* to_at, std::size_t size, unsigned flags),
             (from, from_at, to, to_at, size, flags), is_change_refused(to))
ORRERY_GUARD(ssize_t, splice, (int from, off64_t* from_at, int to, off64_t* to_at, std::size_t size, unsigned flags),
             (from, from_at, to, to_at, size, flags), is_change_refused(to))

// --- Writing to a stream, whose own calls of write() stay inside the C library

#define ORRERY_REPLACE_STREAM(suffix)                                                                                 \
  ORRERY_REPLACE(std::size_t, fwrite##suffix, const void* items, std::size_t size, std::size_t count, FILE* stream) { \
    return is_change_refused(stream) ? 0 : ORRERY_REAL(fwrite##suffix)(items, size, count, stream);                   \
  }                                                                                                                   \
  ORRERY_GUARD(int, fputs##suffix, (const char* text, FILE* stream), (text, stream), is_change_refused(stream))       \
  ORRERY_GUARD(int, fputc##suffix, (int letter, FILE* stream), (letter, stream), is_change_refused(stream))           \
  ORRERY_GUARD(int, putc##suffix, (int letter, FILE* stream), (letter, stream), is_change_refused(stream))            \
  ORRERY_GUARD(int, fputws##suffix, (const wchar_t* text, FILE* stream), (text, stream), is_change_refused(stream))   \
  ORRERY_GUARD(wint_t, fputwc##suffix, (wchar_t letter, FILE * stream), (letter, stream), is_change_refused(stream))  \
  ORRERY_GUARD(wint_t, putwc##suffix, (wchar_t letter, FILE * stream), (letter, stream), is_change_refused(stream))
ORRERY_REPLACE_STREAM()
ORRERY_REPLACE_STREAM(_unlocked)
#undef ORRERY_REPLACE_STREAM

#define ORRERY_REPLACE_PRINT(name, Target, Letter)                                                             \
  ORRERY_GUARD(int, v##name, (Target target, const Letter* format, std::va_list rest), (target, format, rest), \
               is_change_refused(target))                                                                      \
  ORRERY_GUARD(int, __v##name##_chk, (Target target, int level, const Letter* format, std::va_list rest),      \
               (target, level, format, rest), is_change_refused(target))                                       \
  ORRERY_REPLACE(int, name, Target target, const Letter* format, ...) {                                        \
    std::va_list rest;                                                                                         \
    va_start(rest, format);                                                                                    \
    const int printed = v##name##_replaced(target, format, rest);                                              \
    va_end(rest);                                                                                              \
    return printed;                                                                                            \
  }                                                                                                            \
  ORRERY_REPLACE(int, __##name##_chk, Target target, int level, const Letter* format, ...) {                   \
    std::va_list rest;                                                                                         \
    va_start(rest, format);                                                                                    \
    const int printed = __v##name##_chk_replaced(target, level, format, rest);                                 \
    va_end(rest);                                                                                              \
    return printed;                                                                                            \
  }
ORRERY_REPLACE_PRINT(fprintf, FILE*, char)
ORRERY_REPLACE_PRINT(fwprintf, FILE*, wchar_t)
ORRERY_REPLACE_PRINT(dprintf, int, char)
#undef ORRERY_REPLACE_PRINT

// NOLINTEND(clang-analyzer-valist.Uninitialized, clang-analyzer-security.VAList)
// NOLINTEND(bugprone-reserved-identifier, bugprone-macro-parentheses)

}  // namespace orrery::detail
