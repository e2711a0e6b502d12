// Answers gdb's questions about one stopped process: its threads, registers and memory. It also keeps gdb's
// breakpoints.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

class GdbTarget {
 public:
  /// `process` must be alive whenever another function is called.
  explicit GdbTarget(TracedProcess& process) : process_(process) {}

  /// The process has stopped because of this thread. Its registers may be changed if `is_trapped`.
  void select(const Thread& thread, bool is_trapped);
  /// The reply to a packet that does not resume the process; empty if the packet is not supported.
  [[nodiscard]] std::string reply_to(std::string_view packet);

  /// If the thread has just executed a breakpoint, moves it back there and returns true. A forked child, which has
  /// inherited the breakpoint, is also rid of it.
  [[nodiscard]] bool rewind_breakpoint(Thread& thread) const;
  void remove_breakpoints();

 private:
  [[nodiscard]] Thread* thread_numbered(std::uint64_t id) const;
  [[nodiscard]] std::string list_of_threads() const;
  [[nodiscard]] std::string transfer(std::string_view request) const;
  [[nodiscard]] std::string read_memory(std::uint64_t address, std::uint64_t size) const;
  [[nodiscard]] std::string write_registers(std::string_view digits) const;
  [[nodiscard]] std::string set_breakpoint(std::uint64_t address, bool is_on);

  TracedProcess& process_;
  std::uint64_t selected_ = 0;
  std::uint64_t trapped_ = 0;
  std::map<std::uint64_t, char> replaced_;  // the byte at each address that has ever had a breakpoint
  std::set<std::uint64_t> breakpoints_;
};

/// Removes a hexadecimal number and the separator after it from the front of `text`. 0 if there is no number.
std::uint64_t take_gdb_number(std::string_view& text);

}  // namespace orrery::programs
