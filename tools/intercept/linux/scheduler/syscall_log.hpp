// A log of every system call of every node, in the manner of strace. Two runs of one seed write identical logs, so the
// first line in which they differ shows where nondeterminism came in. Logging does not change a run.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "tools/base/input/secret_mask.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// On if the environment variable ORRERY_SYSCALL_LOG names a file.
class SyscallLog {
 public:
  SyscallLog();

  [[nodiscard]] bool is_on() const { return file_.is_open(); }
  /// For a call whose result the simulator has supplied.
  void record(const Kernel& kernel, const Thread& thread, const SyscallRequest& request, std::int64_t result) const {
    if (is_on()) append(kernel, thread, request, result);
  }
  /// For a thread at a `call_boundary` stop: records the call if the kernel has just executed it.
  void record_boundary(const Kernel& kernel, Thread& thread) const;

 private:
  void append(const Kernel& kernel, const Thread& thread, const SyscallRequest& request, std::int64_t result) const;
  /// A program may read or write a secret in several calls, so the data of each descriptor is masked as a stream.
  [[nodiscard]] std::string without_secrets(const tools::SecretMask& secrets, const Thread& thread,
                                            const SyscallRequest& request, const std::string& data) const;

  Descriptor file_;
  mutable tools::StreamMask streams_;
  mutable std::map<std::uint64_t, std::uint64_t> stream_sizes_;
};

}  // namespace orrery::programs
