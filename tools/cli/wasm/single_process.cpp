// WebAssembly has no fork() and no signals, so this file replaces the executor's supervision.cpp and the console's
// interrupt.cpp. Work runs in this process, and the JavaScript host reports interrupts.
#include <cerrno>
#include <new>

#include <spawn.h>

#include "tools/base/console/interrupt.hpp"
#include "tools/cli/wasm/native_only.hpp"
#include "tools/engine/executor/crash_stack.hpp"
#include "tools/engine/executor/supervision.hpp"
#include "tools/engine/executor/thrown.hpp"

// See tools/teach/web/wasm/imports.js.
extern "C" void orrery_watch_interrupts(bool is_watching);
extern "C" bool orrery_is_interrupted();

// Emscripten lacks these, so run_tool() reports that it cannot start a program.
extern "C" int memfd_create(const char*, unsigned) {
  errno = ENOSYS;
  return -1;
}
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): those of glibc are reserved
extern "C" int posix_spawnp(pid_t*, const char*, const posix_spawn_file_actions_t*, const posix_spawnattr_t*,
                            char* const*, char* const*) {
  return ENOSYS;
}

namespace orrery::tools {
namespace {

class SameProcessChannel final : public Channel {
 public:
  explicit SameProcessChannel(const Receive& receive) : receive_(receive) {}
  void send(char kind, std::string_view bytes) override { receive_(kind, bytes); }
  void flush() override {}
  void begin_task() override {}
  void end_task() override {}

 private:
  const Receive& receive_;
};

/// REQUIRES: called in a catch block.
std::string cause_of_death_or_rethrow() {
  const Thrown thrown = decode_exception(encode_current_exception());
  if (!thrown.by_code_under_test) rethrow(thrown);
  return thrown.how;
}

}  // namespace

std::optional<Death> supervise(const SupervisedWork& work, const Receive& receive, const ProcessLimits& limits) {
  if (limits.time.count() > 0) refuse_native_only("a limit on CPU time");
  SameProcessChannel channel(receive);
  std::optional<Death> death;
  try {
    work(channel);
  } catch (const std::bad_alloc&) {
    death = {"out of memory", {}, {}, *sim::crash_context};
  } catch (...) {
    death = {cause_of_death_or_rethrow(), {}, {}, *sim::crash_context};
  }
  *sim::crash_context = {};
  return death;
}

std::string new_output() { return {}; }

bool is_under_debugger() { return false; }

InterruptWatch::InterruptWatch() { orrery_watch_interrupts(true); }

InterruptWatch::~InterruptWatch() { orrery_watch_interrupts(false); }

bool InterruptWatch::interrupted() { return orrery_is_interrupted(); }

}  // namespace orrery::tools
