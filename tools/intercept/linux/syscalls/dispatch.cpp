// Looks a system call up in the table, and applies the treatment that it finds.
#include <cerrno>
#include <cstddef>
#include <vector>

#include <fmt/format.h>

#include "tools/intercept/linux/fs/lookups.hpp"
#include "tools/intercept/linux/sandbox/host_guard.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {

const Syscall& syscall_numbered(int number) {
  static const Syscall unknown;
  static const std::vector<const Syscall*> by_number = [] {
    std::vector<const Syscall*> index(static_cast<std::size_t>(syscall_table().back().number) + 1, &unknown);
    for (const Syscall& each : syscall_table()) index[static_cast<std::size_t>(each.number)] = &each;
    return index;
  }();
  return static_cast<std::size_t>(number) < by_number.size() ? *by_number[static_cast<std::size_t>(number)] : unknown;
}

std::string name_of_syscall(int number) {
  const Syscall& call = syscall_numbered(number);
  return call.number == number ? std::string(call.name) : fmt::format("number {}", number);
}

namespace {

Answer apply_treatment(Kernel& kernel, Thread& thread) {
  const Syscall& call = syscall_numbered(thread.number());
  switch (call.treatment) {
    case Treatment::modeled:
      return handle_after_lookup(kernel, thread, *call.handler);
    case Treatment::passed:
      return by_kernel();
    case Treatment::refused:
      return kernel.refuse(thread, std::string(call.name), call.error);
    case Treatment::unsupported:
      break;
  }
  return kernel.unsupported(thread, name_of_syscall(thread.number()), ENOSYS);
}

}  // namespace

Answer handle_syscall(Kernel& kernel, Thread& thread) {
  return kernel.sandbox.is_isolated() ? apply_treatment(kernel, thread)
                                      : handle_guarded(kernel, thread, apply_treatment);
}

}  // namespace orrery::programs
