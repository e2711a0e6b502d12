// The one table that says how every x86-64 system call is treated. The seccomp filter, the dispatch to handlers and the
// manual's reference page are all derived from it.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

using SyscallHandler = Answer(Kernel& kernel, Thread& thread);

enum class Treatment : std::uint8_t {
  unsupported,  ///< fails with ENOSYS and violates `programs.calls_known`
  passed,       ///< the host kernel executes it, and the simulator never sees it
  modeled,      ///< by `handler`
  refused,      ///< fails with `error`, as on a kernel without the feature or for a process without the privilege
};

/// Restricts interception to some values of one argument. With other values the call is passed to the kernel.
struct ArgumentFilter {
  int index = -1;                         ///< -1: the call is always intercepted
  std::uint32_t any_bit_of = 0;           ///< if 0, `one_of` applies
  std::array<std::uint32_t, 5> one_of{};  ///< ends at the first 0
};

struct Syscall {
  std::string_view name = "unknown";
  int number = 0;
  Treatment treatment = Treatment::unsupported;
  /// True for the calls that every busy program makes. Others, such as looking for a file, are free: their number
  /// depends on the installation, and a clock that differs by a microsecond can seed a different run.
  bool takes_time = false;
  SyscallHandler* handler = nullptr;
  ArgumentFilter filter{};
  int error = 0;
};

/// How many polls in a row may find nothing before the thread counts as busy-waiting.
inline constexpr std::uint32_t free_empty_polls = 50;

/// In ascending order of their numbers.
[[nodiscard]] std::span<const Syscall> syscall_table();
/// A number that is not in the table is unsupported.
[[nodiscard]] const Syscall& syscall_numbered(int number);
[[nodiscard]] std::string name_of_syscall(int number);

/// Treats the call at which the thread is stopped.
[[nodiscard]] Answer handle_syscall(Kernel& kernel, Thread& thread);

}  // namespace orrery::programs
