// Stops a thread at a system call, for the fault pause_thread and for faults with "syscall".
//
// Only calls that show work count: sleeping, polling and failed calls never do. Even so, a call chosen uniformly would
// nearly always be in a server's main loop, while races hide in what it does seldom. A trap therefore prefers a call
// that the process has not made for a while with the same descriptor and after the same two calls.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "algorithms/process/choices.hpp"
#include "algorithms/process/node_machine.hpp"
#include "sim/plan/syscall_trigger.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

class HostFile;
struct Kernel;

/// The traps of one node. They outlive its crashes.
class SyscallTraps {
 public:
  /// With the seed 0, the trap takes the first matching call. `is_at_event`: the node has stopped at a printed event,
  /// which has triggered the fault.
  void add(const MachineFault& fault, bool is_at_event);
  void remove(std::uint64_t key);
  [[nodiscard]] bool is_empty() const { return traps_.empty(); }

  /// Call before a system call is handled, and again when it has its answer. Returns whether a trap has caught the
  /// thread, whose `paused_by` is then set. The trap is used up.
  [[nodiscard]] bool catches(Kernel& kernel, Thread& thread);
  /// Likewise for the thread that has printed an event: a trap that the event has set takes that very call if it takes
  /// any kind. If it waits for a print, `random` chooses between this one and the next.
  [[nodiscard]] bool catches_printer(Kernel& kernel, Thread& thread, Picker& random);
  [[nodiscard]] std::vector<sim::SyscallReached> take_reached() { return std::exchange(reached_, {}); }

 private:
  struct Trap {
    std::uint64_t key = 0;
    std::vector<sim::SyscallKind> kinds{};  ///< empty: all
    std::uint64_t random = 0;
    Duration rarity{};         ///< for how long the process must not have made the call
    std::uint64_t one_in = 1;  ///< of the calls that are rare enough
    std::optional<Duration> first_match{};
    bool is_set_by_event = false;  ///< by the one at which the node has stopped

    /// `unseen`: for how long the process has not made this matching call.
    [[nodiscard]] bool takes(Duration now, Duration unseen);
  };

  /// Pauses the thread, and uses up the trap. `file`: that of the thread's call, if it is a real one.
  void spring(std::uint64_t key, Kernel& kernel, Thread& thread, const HostFile* file);

  std::vector<Trap> traps_;
  std::vector<sim::SyscallReached> reached_;
};

}  // namespace orrery::programs
