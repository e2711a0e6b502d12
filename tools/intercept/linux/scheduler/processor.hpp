// Pins a simulation to one processor. The simulator and the traced threads never run at the same time, and switching
// between them is faster on one processor.
#pragma once

#include <sched.h>

#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs {

class Processor {
 public:
  Processor() = default;
  Processor(const Processor&) = delete;
  Processor& operator=(const Processor&) = delete;
  /// Restores the affinity.
  ~Processor();
  /// Pins this process and its future children to a processor that no other simulation has, if there is one.
  void take();

 private:
  Descriptor taken_;
  cpu_set_t before_{};
};

}  // namespace orrery::programs
