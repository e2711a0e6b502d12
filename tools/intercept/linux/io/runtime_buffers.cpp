// A C library needs its FILE again after the system call, so one of the registers points to it. That tells the
// library's call from the program's own, also in a static binary without symbols.
#include "tools/intercept/linux/io/runtime_buffers.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

#include <sys/ioctl.h>
#include <unistd.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

// From glibc's libio/libio.h.
constexpr unsigned glibc_file_magic = 0xfbad;  // the upper half of the flags
constexpr int glibc_line_buffered = 0x200;

/// The start of musl's FILE, from src/internal/stdio_impl.h.
struct MuslFile {
  std::uint32_t flags;
  std::array<std::uint64_t, 14> pointers;
  int descriptor;
  int pipe_process;
  std::int64_t lock_count;
  int mode;
  int lock;
  int line_end;
};
constexpr std::uint32_t musl_stdout_flags = 5;  // F_PERM | F_NORD

bool is_call_on_log(Kernel& kernel, const Thread& thread) {
  if (thread.int_argument(0) != STDOUT_FILENO) return false;
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, STDOUT_FILENO);
  return file && StandardStreams::is_log(*file);
}

std::array<std::uint64_t, 9> preserved_registers(const Thread& thread) {
  const user_regs_struct& all = thread.tracee.registers();
  return {all.rbx, all.rbp, all.r8, all.r9, all.r10, all.r12, all.r13, all.r14, all.r15};
}

}  // namespace

void request_line_buffering(Kernel& kernel, const Thread& thread) {
  if (!is_call_on_log(kernel, thread)) return;
  for (const std::uint64_t address : preserved_registers(thread)) {
    const std::optional<int> flags = thread.memory().get<int>(address);
    if (flags && static_cast<unsigned>(*flags) >> 16U == glibc_file_magic &&
        thread.memory().get<int>(address + offsetof(FILE, _fileno)) == STDOUT_FILENO)
      thread.memory().put(address, *flags | glibc_line_buffered);
  }
}

bool is_buffering_probe(Kernel& kernel, const Thread& thread) {
  constexpr std::uint32_t tcgets2 = 0x802c'542a;  // what isatty() uses since glibc 2.42
  const auto request = static_cast<std::uint32_t>(thread.argument(1));
  if ((request != TCGETS && request != tcgets2 && request != TIOCGWINSZ) || !is_call_on_log(kernel, thread))
    return false;
  if (!std::exchange(thread.process->has_probed_output, true)) {
    const std::string path = link_target(fmt::format("/proc/{}/exe", thread.id()));
    const std::string program = path.substr(path.rfind('/') + 1);
    if (program.starts_with("ruby") || program.starts_with("perl")) return true;
  }
  return request == TIOCGWINSZ && std::ranges::any_of(preserved_registers(thread), [&](std::uint64_t address) {
           const std::optional<MuslFile> file = thread.memory().get<MuslFile>(address);
           return file && file->flags == musl_stdout_flags && file->descriptor == STDOUT_FILENO &&
                  file->line_end == '\n';
         });
}

}  // namespace orrery::programs
