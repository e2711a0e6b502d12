// Lets the monitor thread of the Go runtime (sysmon) oversleep while it has nothing to do.
//
// The monitor takes the processor away from goroutines that compute for long or block in a system call. It parks when
// the process is idle, and the next system call wakes it again. A mostly idle server therefore spends half of its
// system calls on waking and parking it. Linux may delay any thread, so its sleep is prolonged instead, until the
// process has been busy for a millisecond. A monitor that is still asleep needs no waking.
#pragma once

#include <cstdint>
#include <optional>

#include "algorithms/process/types.hpp"

namespace orrery::programs {

struct Thread;
struct TracedProcess;

class GoMonitor {
 public:
  /// How long a nanosleep() of a thread of a Go program lasts. Also recognizes the monitor by its first sleep.
  [[nodiscard]] Duration sleep_length(const Thread& thread, Duration asked);
  /// How long an epoll_wait() of any thread lasts at most. The runtime rounds its timeouts down to milliseconds, and
  /// then waits for one more. The longer ones include that from the start.
  [[nodiscard]] Duration poll_timeout(const Thread& thread, Duration asked) const;
  /// Call at the end of each turn. Moves the time at which the monitor wakes.
  void reschedule(const TracedProcess& process, Duration now);

 private:
  [[nodiscard]] std::uint64_t distance_from_runtime(const Thread& thread) const;
  [[nodiscard]] bool is_in_netpoll(const Thread& thread) const;
  /// Whether a goroutine may be running on the thread, or be blocked on it without having given up its processor.
  [[nodiscard]] bool may_hold_processor(const Thread& thread) const;

  int thread_ = 0;                      // in the host's PID namespace; 0 until it is known
  std::uint64_t code_at_ = 0;           // the address of its system call, in the runtime's assembly code
  std::uint64_t parked_order_ = 0;      // its Thread::order when it last found the process idle
  std::optional<Duration> busy_since_;  // as seen at the ends of turns
  bool has_overslept_ = false;
};

}  // namespace orrery::programs
