// The functions of the C library that a test replaces (interposition.hpp). The clocks of std::chrono, std::thread and
// the file streams call these too.
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdarg>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <random>
#include <string_view>
#include <system_error>

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <pthread.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <threads.h>
#include <unistd.h>

#include "algorithms/node/user_code.hpp"
#include "tools/sdk/testing/interposition.hpp"
#include "tools/sdk/testing/unsimulated_calls.hpp"

// Begins the definition of the symbol `name`. In C++ it is called `name_replaced`, because the headers of the C library
// rename some of their functions, and define others inline.
#define ORRERY_REPLACE(Result, name, ...)                                                   \
  [[gnu::visibility("default"), gnu::used]] Result name##_replaced(__VA_ARGS__) asm(#name); \
  Result name##_replaced(__VA_ARGS__)
// The function that `name` hides.
#define ORRERY_REAL(name)                                                                                \
  ([] {                                                                                                  \
    static const auto real = reinterpret_cast<decltype(&name##_replaced)>(real_function_address(#name)); \
    return real;                                                                                         \
  }())

namespace orrery::detail {
namespace {

/// As on a machine that has been up for a day, so that a default time_point is long ago.
constexpr Duration uptime_at_boot = std::chrono::seconds(100'000);

/// The node that is running, if any. A property has no clock and no randomness, so its run fails with `complaint`.
UserCode* calling_node(const char* complaint) {
  UserCode* const code = UserCode::current();
  if (code == nullptr || code->is_node()) return code;
  code->fail(complaint);
  return nullptr;
}
UserCode* node_reading_clock() {
  return calling_node("reads a clock of std::chrono or the C library, which only nodes have: use Cluster::now()");
}
UserCode* node_drawing() { return calling_node("draws a random number, which only nodes can"); }

/// Memory allocators read the clock, and dlsym() calls them, so this function cannot be looked up on first use. It is
/// null while the libraries before ours are initialized.
const auto real_clock_gettime = reinterpret_cast<int (*)(clockid_t, timespec*)>(real_function_address("clock_gettime"));

int read_real_clock(clockid_t clock, timespec* time) {
  if (real_clock_gettime != nullptr) return real_clock_gettime(clock, time);
  return static_cast<int>(syscall(SYS_clock_gettime, clock, time));
}

timespec simulated_time(const UserCode& node, clockid_t clock) {
  const bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  const bool is_cpu = clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
  const Duration time = is_wall ? node.wall_clock() : node.now() + (is_cpu ? Duration(0) : uptime_at_boot);
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
  return {seconds.count(), (time - seconds).count()};
}

void fill_with_entropy(UserCode& node, void* buffer, std::size_t size) {
  std::generate_n(static_cast<unsigned char*>(buffer), size,
                  [&] { return static_cast<unsigned char>(node.entropy()); });
}

/// Sets errno if so. Inlined, so that a stack begins with the function that was called.
[[gnu::always_inline]] inline bool is_refused(UnsimulatedCall kind, std::string_view action) {
  UserCode* const code = UserCode::current();
  UnsimulatedCalls* const calls = UnsimulatedCalls::current();
  if (code == nullptr || calls == nullptr || calls->admit(*code, kind, action)) return false;
  errno = EPERM;
  return true;
}
[[gnu::always_inline]] inline bool is_sleep_refused() { return is_refused(UnsimulatedCall::sleep, "sleeps"); }

[[gnu::always_inline]] inline bool is_file_refused(const char* path, bool writes) {
  if (UserCode::current() == nullptr || path == nullptr) return false;
  const std::string_view name = path;
  if (name == "/dev/random" || name == "/dev/urandom")
    return is_refused(UnsimulatedCall::file, fmt::format("opens {}", name));
  const bool is_output = name == "/dev/null" || name == "/dev/stdout" || name == "/dev/stderr";
  return writes && !is_output && is_refused(UnsimulatedCall::file, fmt::format("writes the file \"{}\"", name));
}
bool flags_write(int flags) { return (flags & O_ACCMODE) != O_RDONLY || (flags & (O_CREAT | O_TRUNC)) != 0; }
bool mode_writes(const char* mode) { return std::strpbrk(mode, "wa+") != nullptr; }
bool takes_mode(int flags) { return (flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE; }

}  // namespace

void link_c_library() noexcept {}

// --- Clocks

ORRERY_REPLACE(int, clock_gettime, clockid_t clock, timespec* time) {
  const UserCode* const node = reads_clock_for_node(__builtin_return_address(0)) ? node_reading_clock() : nullptr;
  if (node == nullptr) return read_real_clock(clock, time);
  *time = simulated_time(*node, clock);
  return 0;
}
ORRERY_REPLACE(int, gettimeofday, timeval* time, void* zone) {
  const UserCode* const node = node_reading_clock();
  if (node == nullptr) return ORRERY_REAL(gettimeofday)(time, zone);
  const timespec now = simulated_time(*node, CLOCK_REALTIME);
  if (time != nullptr) *time = {now.tv_sec, now.tv_nsec / 1000};
  if (zone != nullptr) *static_cast<struct timezone*>(zone) = {};
  return 0;
}
ORRERY_REPLACE(time_t, time, time_t* copy) {
  const UserCode* const node = node_reading_clock();
  if (node == nullptr) return ORRERY_REAL(time)(copy);
  const time_t now = simulated_time(*node, CLOCK_REALTIME).tv_sec;
  if (copy != nullptr) *copy = now;
  return now;
}
ORRERY_REPLACE(int, timespec_get, timespec* time, int base) {
  const UserCode* const node = base == TIME_UTC ? node_reading_clock() : nullptr;
  if (node == nullptr) return ORRERY_REAL(timespec_get)(time, base);
  *time = simulated_time(*node, CLOCK_REALTIME);
  return base;
}
ORRERY_REPLACE(clock_t, clock, ) {
  const UserCode* const node = node_reading_clock();
  return node != nullptr ? node->now() / std::chrono::microseconds(1) : ORRERY_REAL(clock)();
}
/// A timerfd would expire in real time. Without one, event loops such as Asio's compare their deadlines with the clock.
ORRERY_REPLACE(int, timerfd_create, int clock, int flags) {
  if (UserCode::current() == nullptr) return ORRERY_REAL(timerfd_create)(clock, flags);
  errno = ENOSYS;
  return -1;
}

// --- Random numbers. All generators with a seed share one state.

ORRERY_REPLACE(int, rand, ) {
  UserCode* const node = node_drawing();
  return node != nullptr ? static_cast<int>(node->next_of_generator() >> 33U) : ORRERY_REAL(rand)();
}
ORRERY_REPLACE(long, random, ) { return node_drawing() != nullptr ? rand_replaced() : ORRERY_REAL(random)(); }
ORRERY_REPLACE(long, lrand48, ) { return node_drawing() != nullptr ? rand_replaced() : ORRERY_REAL(lrand48)(); }
ORRERY_REPLACE(long, mrand48, ) {
  UserCode* const node = node_drawing();
  return node != nullptr ? static_cast<std::int32_t>(node->next_of_generator()) : ORRERY_REAL(mrand48)();
}
ORRERY_REPLACE(double, drand48, ) {
  UserCode* const node = node_drawing();
  return node != nullptr ? static_cast<double>(node->next_of_generator() >> 16U) * 0x1p-48 : ORRERY_REAL(drand48)();
}
ORRERY_REPLACE(void, srand, unsigned seed) {
  UserCode* const node = node_drawing();
  node != nullptr ? node->seed_generator(seed) : ORRERY_REAL(srand)(seed);
}
ORRERY_REPLACE(void, srandom, unsigned seed) {
  UserCode* const node = node_drawing();
  node != nullptr ? node->seed_generator(seed) : ORRERY_REAL(srandom)(seed);
}
ORRERY_REPLACE(void, srand48, long seed) {
  UserCode* const node = node_drawing();
  node != nullptr ? node->seed_generator(static_cast<std::uint64_t>(seed)) : ORRERY_REAL(srand48)(seed);
}
ORRERY_REPLACE(ssize_t, getrandom, void* buffer, std::size_t size, unsigned flags) {
  UserCode* const node = node_drawing();
  if (node == nullptr) return ORRERY_REAL(getrandom)(buffer, size, flags);
  fill_with_entropy(*node, buffer, size);
  return static_cast<ssize_t>(size);
}
ORRERY_REPLACE(int, getentropy, void* buffer, std::size_t size) {
  UserCode* const node = node_drawing();
  if (node == nullptr) return ORRERY_REAL(getentropy)(buffer, size);
  fill_with_entropy(*node, buffer, size);
  return 0;
}
ORRERY_REPLACE(void, arc4random_buf, void* buffer, std::size_t size) {
  UserCode* const node = node_drawing();
  node != nullptr ? fill_with_entropy(*node, buffer, size) : ORRERY_REAL(arc4random_buf)(buffer, size);
}
ORRERY_REPLACE(std::uint32_t, arc4random, ) {
  UserCode* const node = node_drawing();
  return node != nullptr ? static_cast<std::uint32_t>(node->entropy()) : ORRERY_REAL(arc4random)();
}
ORRERY_REPLACE(std::uint32_t, arc4random_uniform, std::uint32_t count) {
  UserCode* const node = node_drawing();
  if (node == nullptr) return ORRERY_REAL(arc4random_uniform)(count);
  return static_cast<std::uint32_t>(node->entropy() % std::max(count, 1U));
}

// --- Threads and sockets

ORRERY_REPLACE(int, pthread_create, pthread_t* thread, const pthread_attr_t* attributes, void* (*run)(void*),
               void* argument) {
  if (is_refused(UnsimulatedCall::thread, "starts a thread")) return EPERM;
  return ORRERY_REAL(pthread_create)(thread, attributes, run, argument);
}
ORRERY_REPLACE(int, thrd_create, thrd_t* thread, thrd_start_t run, void* argument) {
  return is_refused(UnsimulatedCall::thread, "starts a thread") ? thrd_error
                                                                : ORRERY_REAL(thrd_create)(thread, run, argument);
}
ORRERY_REPLACE(int, socket, int domain, int type, int protocol) {
  return is_refused(UnsimulatedCall::socket, "opens a socket") ? -1 : ORRERY_REAL(socket)(domain, type, protocol);
}

// --- Sleeping. A refused sleep returns as if its time were over, so that the handler ends and the run fails.

ORRERY_REPLACE(int, nanosleep, const timespec* time, timespec* left) {
  return is_sleep_refused() ? 0 : ORRERY_REAL(nanosleep)(time, left);
}
ORRERY_REPLACE(int, clock_nanosleep, clockid_t clock, int flags, const timespec* time, timespec* left) {
  return is_sleep_refused() ? 0 : ORRERY_REAL(clock_nanosleep)(clock, flags, time, left);
}
ORRERY_REPLACE(int, usleep, useconds_t time) { return is_sleep_refused() ? 0 : ORRERY_REAL(usleep)(time); }
ORRERY_REPLACE(unsigned, sleep, unsigned time) { return is_sleep_refused() ? 0 : ORRERY_REAL(sleep)(time); }
ORRERY_REPLACE(int, poll, pollfd* files, nfds_t count, int timeout) {
  return timeout != 0 && is_sleep_refused() ? 0 : ORRERY_REAL(poll)(files, count, timeout);
}
ORRERY_REPLACE(int, epoll_wait, int epoll, epoll_event* events, int count, int timeout) {
  return timeout != 0 && is_sleep_refused() ? 0 : ORRERY_REAL(epoll_wait)(epoll, events, count, timeout);
}
ORRERY_REPLACE(int, select, int count, fd_set* reads, fd_set* writes, fd_set* errors, timeval* timeout) {
  const bool waits = timeout == nullptr || timeout->tv_sec != 0 || timeout->tv_usec != 0;
  return waits && is_sleep_refused() ? -1 : ORRERY_REAL(select)(count, reads, writes, errors, timeout);
}
ORRERY_REPLACE(int, pthread_cond_clockwait, pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
               const timespec* deadline) {
  return is_sleep_refused() ? ETIMEDOUT : ORRERY_REAL(pthread_cond_clockwait)(condition, mutex, clock, deadline);
}

// --- Files. A name that ends in 64 is the same function, and one that ends in _2 is called by fortified code.

#define ORRERY_REPLACE_FILE_FUNCTIONS(open, openat, creat, fopen, mkstemp, tmpfile)                            \
  ORRERY_REPLACE(int, open, const char* path, int flags, ...) {                                                \
    std::va_list rest;                                                                                         \
    va_start(rest, flags);                                                                                     \
    const mode_t mode = takes_mode(flags) ? va_arg(rest, mode_t) : 0;                                          \
    va_end(rest);                                                                                              \
    return is_file_refused(path, flags_write(flags)) ? -1 : ORRERY_REAL(open)(path, flags, mode);              \
  }                                                                                                            \
  ORRERY_REPLACE(int, __##open##_2, const char* path, int flags) { return open##_replaced(path, flags, 0); }   \
  ORRERY_REPLACE(int, openat, int directory, const char* path, int flags, ...) {                               \
    std::va_list rest;                                                                                         \
    va_start(rest, flags);                                                                                     \
    const mode_t mode = takes_mode(flags) ? va_arg(rest, mode_t) : 0;                                          \
    va_end(rest);                                                                                              \
    return is_file_refused(path, flags_write(flags)) ? -1 : ORRERY_REAL(openat)(directory, path, flags, mode); \
  }                                                                                                            \
  ORRERY_REPLACE(int, creat, const char* path, mode_t mode) {                                                  \
    return is_file_refused(path, true) ? -1 : ORRERY_REAL(creat)(path, mode);                                  \
  }                                                                                                            \
  ORRERY_REPLACE(FILE*, fopen, const char* path, const char* mode) {                                           \
    return is_file_refused(path, mode_writes(mode)) ? nullptr : ORRERY_REAL(fopen)(path, mode);                \
  }                                                                                                            \
  ORRERY_REPLACE(int, mkstemp, char* pattern) {                                                                \
    return is_file_refused(pattern, true) ? -1 : ORRERY_REAL(mkstemp)(pattern);                                \
  }                                                                                                            \
  ORRERY_REPLACE(FILE*, tmpfile, ) { return is_file_refused("tmpfile()", true) ? nullptr : ORRERY_REAL(tmpfile)(); }

// NOLINTBEGIN(bugprone-reserved-identifier, clang-analyzer-valist.Uninitialized): the names are the C library's
ORRERY_REPLACE_FILE_FUNCTIONS(open, openat, creat, fopen, mkstemp, tmpfile)
ORRERY_REPLACE_FILE_FUNCTIONS(open64, openat64, creat64, fopen64, mkstemp64, tmpfile64)
// NOLINTEND(bugprone-reserved-identifier, clang-analyzer-valist.Uninitialized)

ORRERY_REPLACE(int, rename, const char* from, const char* to) {
  return is_file_refused(to, true) ? -1 : ORRERY_REAL(rename)(from, to);
}
ORRERY_REPLACE(int, unlink, const char* path) { return is_file_refused(path, true) ? -1 : ORRERY_REAL(unlink)(path); }
ORRERY_REPLACE(int, remove, const char* path) { return is_file_refused(path, true) ? -1 : ORRERY_REAL(remove)(path); }
ORRERY_REPLACE(int, mkdir, const char* path, mode_t mode) {
  return is_file_refused(path, true) ? -1 : ORRERY_REAL(mkdir)(path, mode);
}

}  // namespace orrery::detail

/// libstdc++ would use the processor's own generator. This is weak, because a build with OpenDHT has a definition
/// that calls getentropy() (algorithms/guest/turn.cpp).
[[gnu::weak, gnu::used]] std::random_device::result_type std::random_device::_M_getval() {
  if (orrery::detail::UserCode* const node = orrery::detail::node_drawing())
    return static_cast<result_type>(node->entropy());
  result_type value = 0;
  if (getentropy(&value, sizeof value) != 0) throw std::system_error(errno, std::generic_category(), "getentropy");
  return value;
}

#undef ORRERY_REPLACE_FILE_FUNCTIONS
#undef ORRERY_REAL
#undef ORRERY_REPLACE
