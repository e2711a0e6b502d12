// The seccomp filter that stops a thread, for its tracer, at every system call that is not simply passed to the kernel.
#pragma once

#include <span>
#include <vector>

#include <linux/filter.h>

namespace orrery::programs {

class SeccompFilter {
 public:
  /// Compiles the table of system calls. Those in `also_stopped` stop whatever it says.
  explicit SeccompFilter(std::span<const int> also_stopped = {});

  /// Applies to this process and its descendants. Allocates nothing. Returns false and sets errno on failure.
  [[nodiscard]] bool install() const;

 private:
  std::vector<sock_filter> code_;
};

}  // namespace orrery::programs
