// What the fault injector and the machine of an unmodified binary share for a fault that starts at a system call. The
// injector sets a trap, which is a MachineFault of the kind pause_thread. The machine stops a thread at a matching call
// and emits SyscallReached. The thread stays stopped until the injector ends that MachineFault.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/message.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/action.hpp"
#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {

inline constexpr MachineFault::Kind trap_kind = MachineFault::Kind::pause_thread;

/// System calls, grouped by their effect.
enum class SyscallKind : std::uint8_t {
  fsync,
  write,  ///< to a regular file
  read,   ///< from a regular file
  rename,
  unlink,
  truncate,
  send,   ///< to a socket or a pipe
  recv,   ///< from a socket or a pipe
  print,  ///< to standard output or error
  accept,
  futex,  ///< System V semaphores too
  kill,
};

/// Parses a list such as "fsync, rename". Returns nothing if a name is unknown.
[[nodiscard]] inline std::optional<std::vector<SyscallKind>> parse_syscall_kinds(std::string_view list) {
  std::vector<SyscallKind> kinds;
  const std::string names = replaced(std::string(list), ",", " ");
  for (const std::string_view name : parts_of(names, ' ')) {
    if (name.empty()) continue;
    const std::optional<SyscallKind> kind = value_named<SyscallKind>(name);
    if (!kind) return std::nullopt;
    kinds.push_back(*kind);
  }
  return kinds;
}

/// Whether the action, once triggered, starts only when one of its nodes makes a system call.
[[nodiscard]] inline bool waits_for_syscall(const Action& action) {
  return action.machine && (fault_kind(action.verb).is(FaultKind::holds_thread) || !action.machine->syscall.empty());
}

struct SyscallReached {
  std::string thread;      ///< its ID and name
  std::string call;        ///< such as "after fdatasync of data/log"
  std::uint32_t trap = 0;  ///< the lower half of the MachineFault's key
  ORRERY_DESCRIBE(SyscallReached, thread, call, trap);
};

}  // namespace orrery::sim
