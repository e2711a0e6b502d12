// Answers the most frequent system calls inside the process, which saves two context switches for each.
//
// Nothing reaches a node while one of its threads runs, so the results of some calls are known in advance: reads and
// writes on a TCP connection, and polls of an epoll instance that has no events. Before the simulator
// resumes a thread, it offers those results in shared memory. A stub in the process (syscall_stub.hpp) takes them and
// records the calls. At the thread's next stop the simulator replays the records through the ordinary handlers.
//
// The run is exactly the same as if every call had stopped. Offers can therefore be left out at any time, as they are
// for the system call log, traps and the debugger. The name and the idea are those of rr's syscall buffer.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <vector>

#include "tools/intercept/linux/scheduler/call_site_patches.hpp"
#include "tools/intercept/linux/scheduler/syscall_stub.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// That of one address space. A copy is right for a forked child: only one thread runs at a time, so the two can go on
/// sharing the memory.
class SyscallBuffer {
 public:
  /// How far a thread can get before the scheduler has to act.
  struct Allowance {
    std::uint64_t calls = 0;
    std::uint32_t timed_calls = 0;
    std::uint32_t timed_calls_to_tick = 0;  ///< the one with this number advances the clock
    Clock after_tick{};
  };
  struct BufferedCall {
    SyscallRequest request;
    std::int64_t result = 0;
  };

  /// Call when a system call that stopped has its result. Patches the code that made it if it often could have been
  /// answered in the process.
  void learn_from(Kernel& kernel, Thread& thread);
  /// Call just before the thread is resumed with the result of a call.
  void offer(Kernel& kernel, Thread& thread, const Allowance& allowance);
  /// Withdraws the offers. Returns the calls that took them, with their buffers in the shared memory. The result is
  /// valid until the next call.
  [[nodiscard]] std::span<const BufferedCall> take_calls();
  /// For a thread that is about to receive a signal. If the stub has faulted on a bad pointer, discards the signal and
  /// lets the thread make the real call.
  [[nodiscard]] bool recover_from_fault(Thread& thread) const;
  /// For a debugger, which expects the original instructions.
  void remove_patches(const Memory& memory) { patches_.remove_all(memory); }
  /// For the child of a fork(), whose Memory is new.
  void attach(Memory& memory) const;

  /// Cleared if another process uses the same address space, because it would not learn of changes.
  bool may_patch = true;

 private:
  struct RecentDescriptor {
    int number = 0;
    std::uint64_t used_at = 0;  // a value of `calls_`
  };

  void note_use(int descriptor);
  [[nodiscard]] bool map_memory(Thread& thread);

  std::shared_ptr<StubMemory> shared_;
  std::uint64_t shared_at_ = 0;
  CallSitePatches patches_;
  std::map<std::uint64_t, std::uint32_t> calls_by_site_;
  std::vector<RecentDescriptor> recent_;  // only these get offers
  std::vector<const File*> offered_;      // kept for its capacity
  std::vector<BufferedCall> taken_;
  std::uint64_t calls_ = 0;
  bool has_offers_ = false;
};

}  // namespace orrery::programs
