// The functions of the C library that read a clock, draw a random number, or start a thread, a process or a connection
// (interposition.hpp). The clocks of std::chrono and std::thread call these too.
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <random>
#include <system_error>

#include <netdb.h>
#include <pthread.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <threads.h>
#include <unistd.h>

#include "tools/sdk/testing/replacement.hpp"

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

timespec timespec_of(Duration time) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
  return {seconds.count(), (time - seconds).count()};
}

timespec simulated_time(const UserCode& node, clockid_t clock) {
  const bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  const bool is_cpu = clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
  return timespec_of(is_wall ? node.wall_clock() : node.now() + (is_cpu ? Duration(0) : uptime_at_boot));
}

const UserCode* running_node() {
  const UserCode* const code = UserCode::current();
  return code != nullptr && code->is_node() ? code : nullptr;
}

/// At most a century, because a deadline may be the latest time that there is.
Duration time_until(const timespec& deadline, const UserCode& node, clockid_t clock) {
  constexpr time_t century = std::chrono::seconds(std::chrono::years(100)).count();
  const timespec now = simulated_time(node, clock);
  const time_t seconds = std::clamp(deadline.tv_sec, now.tv_sec - century, now.tv_sec + century) - now.tv_sec;
  return std::chrono::seconds(seconds) + Duration(deadline.tv_nsec - now.tv_nsec);
}

clockid_t nearest_clock(const timespec* deadline) {
  const UserCode* const node = running_node();
  if (node == nullptr || deadline == nullptr) return CLOCK_REALTIME;
  const auto distance = [&](clockid_t clock) { return std::chrono::abs(time_until(*deadline, *node, clock)); };
  return distance(CLOCK_MONOTONIC) < distance(CLOCK_REALTIME) ? CLOCK_MONOTONIC : CLOCK_REALTIME;
}

void fill_with_entropy(UserCode& node, void* buffer, std::size_t size) {
  std::generate_n(static_cast<unsigned char*>(buffer), size,
                  [&] { return static_cast<unsigned char>(node.entropy()); });
}

[[gnu::always_inline]] inline bool is_process_refused() {
  return is_refused(UnsimulatedCall::thread, "starts a process");
}
[[gnu::always_inline]] inline bool is_socket_refused() { return is_refused(UnsimulatedCall::socket, "opens a socket"); }
/// The resolver opens its sockets inside the C library.
[[gnu::always_inline]] inline bool is_lookup_refused() {
  return is_refused(UnsimulatedCall::socket, "looks up a host");
}

}  // namespace

void link_c_library() noexcept {
  link_waits();
  link_file_changes();
}

RealDeadline::RealDeadline(clockid_t clock, const timespec* deadline) : given_(deadline) {
  const UserCode* const node = running_node();
  timespec now{};
  if (node == nullptr || deadline == nullptr || read_real_clock(clock, &now) != 0) return;
  const Duration left = std::max(time_until(*deadline, *node, clock), Duration(0));
  moved_ = timespec_of(std::chrono::seconds(now.tv_sec) + Duration(now.tv_nsec) + left);
}

RealDeadline::RealDeadline(const timespec* deadline) : RealDeadline(nearest_clock(deadline), deadline) {}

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

// --- Threads, processes and sockets. The real calls of a thread or a process would all go unnoticed.

ORRERY_REPLACE(int, pthread_create, pthread_t* thread, const pthread_attr_t* attributes, void* (*run)(void*),
               void* argument) {
  if (is_refused(UnsimulatedCall::thread, "starts a thread")) return EPERM;
  return ORRERY_REAL(pthread_create)(thread, attributes, run, argument);
}
ORRERY_REPLACE(int, thrd_create, thrd_t* thread, thrd_start_t run, void* argument) {
  return is_refused(UnsimulatedCall::thread, "starts a thread") ? thrd_error
                                                                : ORRERY_REAL(thrd_create)(thread, run, argument);
}
ORRERY_GUARD(pid_t, fork, (), (), is_process_refused())
ORRERY_GUARD(int, system, (const char* command), (command), is_process_refused())
ORRERY_GUARD(FILE*, popen, (const char* command, const char* mode), (command, mode), is_process_refused())
ORRERY_REPLACE(int, posix_spawn, pid_t* child, const char* path, const posix_spawn_file_actions_t* actions,
               const posix_spawnattr_t* attributes, char* const* words, char* const* variables) {
  return is_process_refused() ? EPERM : ORRERY_REAL(posix_spawn)(child, path, actions, attributes, words, variables);
}
ORRERY_REPLACE(int, posix_spawnp, pid_t* child, const char* name, const posix_spawn_file_actions_t* actions,
               const posix_spawnattr_t* attributes, char* const* words, char* const* variables) {
  return is_process_refused() ? EPERM : ORRERY_REAL(posix_spawnp)(child, name, actions, attributes, words, variables);
}
ORRERY_GUARD(int, socket, (int domain, int type, int protocol), (domain, type, protocol), is_socket_refused())
ORRERY_GUARD(int, bind, (int file, const sockaddr* address, socklen_t size), (file, address, size), is_socket_refused())
ORRERY_GUARD(int, connect, (int file, const sockaddr* address, socklen_t size), (file, address, size),
             is_socket_refused())
ORRERY_REPLACE(int, getaddrinfo, const char* host, const char* service, const addrinfo* hints, addrinfo** found) {
  const bool resolves = host != nullptr && (hints == nullptr || (hints->ai_flags & AI_NUMERICHOST) == 0);
  if (resolves && is_lookup_refused()) return EAI_SYSTEM;
  return ORRERY_REAL(getaddrinfo)(host, service, hints, found);
}
ORRERY_GUARD(hostent*, gethostbyname, (const char* host), (host), is_lookup_refused())
ORRERY_GUARD(hostent*, gethostbyname2, (const char* host, int family), (host, family), is_lookup_refused())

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
