// Replaces the standard library's clocks, so that code inside a node reads the node's simulated ones. These definitions
// take precedence because Orrery's library comes before the standard library on any link line. They are weak,
// because a build with OpenDHT has its own (algorithms/guest/turn.cpp), which call read_standard_clock().
#include <cerrno>
#include <chrono>
#include <ctime>

#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "algorithms/node/user_code.hpp"

namespace orrery::detail {
namespace {

/// As on a machine that has been up for a day, so that a default time_point is long ago.
constexpr Duration uptime_at_boot = std::chrono::seconds(100'000);

}  // namespace

Duration read_standard_clock(clockid_t clock) noexcept {
  UserCode* const code = UserCode::current();
  if (code != nullptr && code->is_node())
    return clock == CLOCK_MONOTONIC ? uptime_at_boot + code->now() : code->wall_clock();
  if (code != nullptr) code->fail("reads a clock of std::chrono, which only nodes have: use Cluster::now()");
  timespec time{};
  clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

}  // namespace orrery::detail

[[gnu::weak]] std::chrono::steady_clock::time_point std::chrono::steady_clock::now() noexcept {
  return time_point(duration_cast<duration>(orrery::detail::read_standard_clock(CLOCK_MONOTONIC)));
}

[[gnu::weak]] std::chrono::system_clock::time_point std::chrono::system_clock::now() noexcept {
  return time_point(duration_cast<duration>(orrery::detail::read_standard_clock(CLOCK_REALTIME)));
}

/// A timerfd would expire in real time. Without one, event loops such as Asio's compare their deadlines with the clock.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): those of glibc are reserved
extern "C" int timerfd_create(int clock, int flags) noexcept {
  if (orrery::detail::UserCode::current() == nullptr)
    return static_cast<int>(syscall(SYS_timerfd_create, clock, flags));
  errno = ENOSYS;
  return -1;
}
