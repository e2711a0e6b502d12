// Input from a pipe is read only when the command waits for it, so the result does not depend on when it arrives. A
// terminal is read all the time, for Ctrl-C.
#include "tools/intercept/debug/shell.hpp"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/world/world.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/debug/continuation.hpp"
#include "tools/intercept/debug/stream_relay.hpp"
#include "tools/intercept/linux/scheduler/signal_delivery.hpp"

namespace orrery::programs {
namespace {

/// netcat waits for the user and the network at once, and Node.js for the user and a short timer. Such programs get
/// this long to respond to a line.
constexpr Duration time_for_reply = std::chrono::seconds(1);

std::string shell_line(const std::string& line, bool is_terminal) {
  if (!is_terminal) return line.empty() ? "exec sh" : line;
  const char* const type = std::getenv("TERM");
  return fmt::format(
      "export TERM={}; {}", tools::shell_word(type == nullptr ? "dumb" : type),
      line.empty() ? R"(command -v bash > /dev/null && PS1='\h:\w\$ ' exec bash --norc; exec sh)" : line);
}

class ShellLoop {
 public:
  ShellLoop(Continuation& simulation, NodeId node, Kernel& kernel, StreamRelay& relay, const std::string& line)
      : simulation_(simulation),
        node_(node),
        kernel_(kernel),
        relay_(relay),
        command_(kernel.commands.start_attached({line, relay.command_streams()})) {}

  /// Returns the command's exit status.
  int run() {
    simulation_.wake(node_);
    for (;;) {
      const bool has_output = relay_.pass_output();
      for (const EndedCommand& ended : kernel_.commands.take_ended())
        if (ended.id == command_) return ended.status;
      const bool wants_input =
          !relay_.has_input_ended() && has_thread([this](const Thread& each) { return relay_.is_awaited_by(each); });
      if (has_output || ((wants_input || relay_.is_terminal()) && relay_.pass_input())) {
        if (relay_.take_line_sent()) last_line_ = simulation_.now();
        route_pending_signals(kernel_);
        simulation_.wake(node_);
      } else if (wants_input ? needs_time_beside_input() : simulation_.next_time() != forever) {
        simulation_.step();
      } else if (!relay_.has_input_ended() && (wants_input || relay_.is_terminal())) {
        relay_.wait();
      } else {
        throw tools::BadInput("the command would wait forever: nothing is left to happen in the simulation");
      }
    }
  }

 private:
  template <class Test>
  [[nodiscard]] bool has_thread(const Test& test) const {
    return std::ranges::any_of(kernel_.processes.threads(), [&](const std::unique_ptr<Thread>& each) {
      return each->process->command == command_ && test(*each);
    });
  }

  [[nodiscard]] bool needs_time_beside_input() const {
    const auto is_runnable = [](const Thread& each) {
      return each.state == Thread::State::runnable && !each.process->is_stopped;
    };
    const Duration end = last_line_ + time_for_reply;
    const auto may_respond = [&](const Thread& each) {
      const Duration timeout = kernel_.clock.due(each.wait.deadline) - kernel_.clock.now;
      return waits_for_socket(each) || (timeout <= end - simulation_.now() && relay_.is_awaited_by(each));
    };
    return has_thread(is_runnable) || (simulation_.next_time() <= end && has_thread(may_respond));
  }

  Continuation& simulation_;
  NodeId node_;
  Kernel& kernel_;
  StreamRelay& relay_;
  CommandId command_;
  Duration last_line_ = simulation_.now();
};

}  // namespace

void ShellSession::describe(const sim::World& world, NodeId node) const {
  user_.note(point_in_run(world, node));
  std::vector<std::string_view> unreachable;
  for (NodeId other{0}; other.value < world.node_count(); ++other.value) {
    Machine* const machine = machine_in(world, other);
    if (machine == nullptr) continue;
    const std::string_view name = world.name(other);
    const char* const files = other == node ? ": its files are here, but none of its processes" : "";
    if (!machine->has_program()) {
      if (!world.up(other) && world.setup().nodes[other.value].server)
        user_.note(fmt::format("{} has crashed{}", name, files));
      else if (other == node)
        user_.note(fmt::format("{} has been stopped{}", name, files));
    } else if (const std::optional<int>& status = machine->program().exit_code()) {
      if (other == node || *status != 0)
        user_.note(fmt::format("{} has exited with status {}{}", name, *status, files));
    } else if (machine->is_paused() && !request_.heals) {
      user_.note(fmt::format("{} is paused, so its processes do not answer (--heal resumes them)", name));
    }
    if (other != node && (world.network().is_blocked(node, other) || world.network().is_blocked(other, node)))
      unreachable.push_back(name);
  }
  if (!unreachable.empty() && !request_.heals)
    user_.note(
        fmt::format("{} is partitioned from {} (--heal ends that)", world.name(node), fmt::join(unreachable, ", ")));
}

void ShellSession::on_end(const sim::World& world) {
  const NodeId node = node_to_debug(world, request_.node);
  Machine& machine = *machine_in(world, node);
  if (!machine.has_started())
    throw tools::BadInput(
        fmt::format("{}: it has not started yet; choose a later time with --at", point_in_run(world, node)));
  if (!request_.is_quiet) describe(world, node);
  std::signal(SIGPIPE, SIG_IGN);
  try {
    Continuation simulation(world, node, request_.heals);
    Kernel& kernel = machine.program().kernel();
    kernel.sandbox.reap_orphans();  // waits until a sandbox that has just been created has its mounts
    StreamRelay relay(user_, kernel.sandbox);
    status_ = ShellLoop(simulation, node, kernel, relay, shell_line(request_.line, relay.is_terminal())).run();
  } catch (const EnsureFailure& failure) {
    throw tools::BadInput(fmt::format("the simulation cannot go on: {}", failure.what()));
  }
}

}  // namespace orrery::programs
