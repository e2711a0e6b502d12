// Addresses are resolved by addr2line, which is installed wherever a compiler is.
#include "tools/engine/executor/crash_stack.hpp"

#include <csignal>
#include <cstdint>
#include <fstream>
#include <string_view>

#include <dlfcn.h>
#include <execinfo.h>
#include <fmt/format.h>
#include <link.h>
#include <unistd.h>

#include "sim/language/words.hpp"
#include "tools/base/console/subprocess.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

constexpr int signal_handler_frames = 2;  // the handler, and the C library's return from it

CrashStack* recording_stack = nullptr;

/// `f() at file.cpp:12`, and a further line for each function that it was inlined into.
std::string source_of_address(const char* address) {
  Dl_info symbol{};
  link_map* object = nullptr;
  if (dladdr1(address, &symbol, reinterpret_cast<void**>(&object), RTLD_DL_LINKMAP) == 0) return "??";
  const std::string file = *object->l_name == '\0' ? fmt::format("/proc/{}/exe", getpid()) : object->l_name;
  const std::uintptr_t offset = reinterpret_cast<std::uintptr_t>(address) - object->l_addr;
  const std::string printed = run_tool({"addr2line", "-Cfips", "-e", file, fmt::format("{:#x}", offset)}).output;
  return printed.empty() || printed.starts_with("??") ? fmt::format("{}+{:#x}", symbol.dli_fname, offset) : printed;
}

/// Frames between the event loop and the user's code, which have long names and explain nothing.
bool is_plumbing(std::string_view frame) {
  return frame.contains("orrery::detail::") || frame.contains("std::function<");
}

}  // namespace

void CrashStack::record(int signal) {
  recording_stack->size_ =
      backtrace(recording_stack->frames_.data(), static_cast<int>(recording_stack->frames_.size()));
  std::raise(signal);
}

[[gnu::noinline]] void CrashStack::record_callers() {
  size_ = backtrace(frames_.data(), static_cast<int>(frames_.size()));
}

void CrashStack::record_on_fatal_signal() {
  static std::array<char, std::size_t{128} << 10U> handler_stack;  // the crash may be a stack overflow
  recording_stack = this;
  backtrace(frames_.data(), 1);  // the first call allocates, which a signal handler must not
  stack_t stack{};
  stack.ss_sp = handler_stack.data();
  stack.ss_size = handler_stack.size();
  sigaltstack(&stack, nullptr);
  struct sigaction action {};
  action.sa_handler = record;
  action.sa_flags = static_cast<int>(SA_ONSTACK | SA_RESETHAND);
  for (const int fatal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT}) sigaction(fatal, &action, nullptr);
}

std::string CrashStack::text() const {
  if (size_ <= signal_handler_frames) return {};
  std::string text = "stack:\n";
  const char* previous = nullptr;
  for (int frame = signal_handler_frames; frame < size_; ++frame) {
    const auto* const address = static_cast<const char*>(frames_.at(static_cast<std::size_t>(frame)));
    if (address == previous) continue;  // recursion
    // All but the first are return addresses, which may belong to the line after the call.
    const std::string source = source_of_address(previous == nullptr ? address : address - 1);
    if (source.contains("orrery::sim::World::") && previous != nullptr) break;
    for (const std::string_view line : sim::parts_of(source, '\n'))
      if (!line.empty() && !is_plumbing(line))
        text += fmt::format("  {}\n", visible(line.substr(0, line.find(" at ??"))));
    previous = address;
  }
  return text;
}

bool is_under_debugger() {
  std::ifstream status("/proc/self/status");
  std::string word;
  while (status >> word && word != "TracerPid:") {
  }
  std::string tracer;
  if (status >> word) std::ifstream("/proc/" + word + "/comm") >> tracer;
  return tracer.starts_with("gdb") || tracer.starts_with("lldb");
}

}  // namespace orrery::tools
