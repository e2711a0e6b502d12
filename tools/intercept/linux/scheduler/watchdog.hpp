// Keeps the simulator from stalling on a thread that does not reach its next system call. A periodic real-time signal
// interrupts the wait for such a thread, which may be computing, spinning, or asleep in the kernel. How long it took to
// notice that has no influence on the run.
#pragma once

#include <cstdint>
#include <ctime>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

class Watchdog {
 public:
  enum class Outcome : std::uint8_t {
    stopped,
    spinning,
    asleep,
    killed,  ///< a main thread, whose end the kernel reports only after the others have been reaped
  };

  /// While this exists, ticks interrupt blocking system calls of the simulator.
  class Armed {
   public:
    explicit Armed(const Watchdog& watchdog);
    Armed(const Armed&) = delete;
    Armed& operator=(const Armed&) = delete;
    ~Armed();
  };

  Watchdog();
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;
  ~Watchdog();

  /// Waits for a running thread. Ends the run, naming the thread and its location, if it computes for 20 s.
  [[nodiscard]] Outcome supervise(const Kernel& kernel, Thread& thread) const;
  /// For a thread that was `asleep`. If this returns false, the thread has stopped at the exit of its call.
  [[nodiscard]] static bool is_still_asleep(Thread& thread);

 private:
  timer_t timer_{};
};

}  // namespace orrery::programs
