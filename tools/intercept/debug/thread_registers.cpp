// During a system call the real registers may be those of a call that the simulator has injected.
#include "tools/intercept/debug/thread_registers.hpp"

#include <iterator>
#include <sstream>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <sys/ptrace.h>

#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {

ThreadRegisters registers_of(const Thread& thread) {
  ThreadRegisters registers;
  ptrace(PTRACE_GETFPREGS, thread.id(), nullptr, &registers.floating);
  if (thread.is_in_call) {
    registers.general = thread.tracee.registers();
  } else if (ptrace(PTRACE_GETREGS, thread.id(), nullptr, &registers.general) != 0) {
    std::istringstream call(content_of(fmt::format("/proc/{}/syscall", thread.id())));
    if (const std::vector<std::string> words{std::istream_iterator<std::string>(call), {}}; words.size() > 2) {
      registers.general.rsp = std::stoull(words[words.size() - 2], nullptr, 16);
      registers.general.rip = std::stoull(words.back(), nullptr, 16);
    }
  }
  return registers;
}

void set_registers(Thread& thread, const ThreadRegisters& registers) {
  thread.tracee.store_registers(registers.general);
  ptrace(PTRACE_SETFPREGS, thread.id(), nullptr, &registers.floating);
}

}  // namespace orrery::programs
