// Runs the work in one child process and watches it until it exits. For debugging, the work can run without a child.
#include "tools/engine/executor/supervision.hpp"

#include <array>
#include <csignal>

#include "tools/base/console/interrupt.hpp"
#include "tools/engine/executor/child.hpp"
#include "tools/engine/executor/crash_stack.hpp"
#include "tools/engine/executor/instrumentation.hpp"
#include "tools/engine/executor/shared_memory.hpp"
#include "tools/engine/executor/thrown.hpp"

namespace orrery::tools {
namespace {

class DirectChannel final : public Channel {
 public:
  explicit DirectChannel(const Receive& receive) : receive_(receive) {}
  void send(char kind, std::string_view bytes) override { receive_(kind, bytes); }
  void flush() override {}
  void begin_task() override {}
  void end_task() override {}

 private:
  const Receive& receive_;
};

volatile std::sig_atomic_t signaled_child = 0;

/// Passes on the termination signals that another process sent to this one. A terminal signals the child itself.
class SignalForwarding {
 public:
  explicit SignalForwarding(pid_t child) {
    signaled_child = child;
    struct sigaction action {};
    action.sa_sigaction = [](int number, siginfo_t* from, void*) {
      if (from->si_code <= 0) kill(signaled_child, number);
    };
    action.sa_flags = SA_SIGINFO | SA_RESTART;
    sigemptyset(&action.sa_mask);
    for (std::size_t i = 0; i < ending_signals.size(); ++i) sigaction(ending_signals[i], &action, &before_[i]);
  }
  SignalForwarding(const SignalForwarding&) = delete;
  SignalForwarding& operator=(const SignalForwarding&) = delete;
  ~SignalForwarding() {
    for (std::size_t i = 0; i < ending_signals.size(); ++i) sigaction(ending_signals[i], &before_[i], nullptr);
  }

 private:
  std::array<struct sigaction, ending_signals.size()> before_{};
};

}  // namespace

std::optional<Death> supervise(const SupervisedWork& work, const Receive& receive, const ProcessLimits& limits) {
  if (limits.in_process) {
    DirectChannel direct(receive);
    work(direct);
    return std::nullopt;
  }
  const SharedMemory<CrashStack> stack;
  Child child(limits, [&](ChildChannel& parent) {
    if (limits.shows_stack && !campaign::has_sanitizer()) stack->record_on_fatal_signal();
    parent.begin_task();
    work(parent);
  });
  std::optional<SignalForwarding> forwarding;
  if (limits.forwards_signals) forwarding.emplace(child.pid());
  while (child.update(receive)) {
    if (limits.interrupted != nullptr && limits.interrupted()) return std::nullopt;
    child.resume();
    if (limits.times_events) restart_time_limit();  // the child makes progress, or its own limit ends it
    child.wait(std::chrono::milliseconds(20));
  }
  if (child.thrown() && !child.thrown()->by_code_under_test) rethrow(*child.thrown());
  std::optional<Death> death = child.death();
  if (limits.shows_stack && death && (death->timed_out() || death->how.starts_with("signal")))
    limits.on_output(stack->text());
  return death;
}

}  // namespace orrery::tools
