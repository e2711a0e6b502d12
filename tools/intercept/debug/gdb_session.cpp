// gdb is served from within the scheduler or an observer's callback, where every thread of every node is stopped. It
// cannot choose which thread runs: that would be another run.
#include "tools/intercept/debug/gdb_session.hpp"

#include <csignal>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/world/world.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"
#include "tools/intercept/linux/scheduler/syscall_buffer.hpp"

namespace orrery::programs {
namespace {

constexpr int gdb_no_signal = 0;

/// gdb's number for a signal that indicates a crash; gdb_no_signal for any other.
int gdb_crash_signal(int signal) {
  constexpr int gdb_sigbus = 10;
  if (signal == SIGBUS) return gdb_sigbus;
  const bool is_crash =
      signal == SIGILL || signal == SIGTRAP || signal == SIGABRT || signal == SIGFPE || signal == SIGSEGV;
  return is_crash ? signal : gdb_no_signal;
}

}  // namespace

void GdbSession::attach(const sim::World& world, TracedProcess& process, const std::vector<std::string>& arguments) {
  Kernel& kernel = machine_in(world, node_)->program().kernel();
  gdb_.emplace(user_, kernel.sandbox.places(), process, arguments);
  std::signal(SIGINT, SIG_IGN);  // Ctrl-C is meant for gdb
  std::signal(SIGPIPE, SIG_IGN);
  world_ = &world;
  process_ = &process;
  target_.emplace(process);
  kernel.processes.debugger = this;
  process.buffer->remove_patches(process.memory);
  stop(*process.threads.front(), gdb_no_signal);
}

void GdbSession::on_event(const sim::World& world, const sim::Event&) {
  if (process_ != nullptr && gdb_->is_interrupted()) {
    print(fmt::format("Stopped at {}.", print_duration(world.now())));
    stop(*process_->threads.front(), SIGINT);
  }
  const tools::Moment& at = request_.at;
  const bool is_due = (at.event && world.events() > *at.event) || (at.time && world.now() > *at.time);
  if (gdb_ || !is_due) return;
  node_ = node_to_debug(world, request_.node);
  TracedProcess& process = process_to_debug(world, node_, request_.process);
  user_.note(fmt::format("{} on {} after event {}", label_of_process(process), world.name(node_), world.events() - 1));
  attach(world, process, request_.arguments);
}

void GdbSession::on_end(const sim::World& world) {
  if (request_.prints_stacks) return print_stacks(world);
  if (!gdb_) {
    node_ = node_to_debug(world, request_.node);
    TracedProcess& process = process_to_debug(world, node_, request_.process);
    user_.note(fmt::format("{} on {}", label_of_process(process), point_in_run(world, node_)));
    attach(world, process, request_.arguments);
  }
  while (process_ != nullptr) {
    print(fmt::format("The run is over: {}.", point_in_run(world, node_)));
    stop(*process_->threads.front(), gdb_no_signal);
  }
  status_ = gdb_->finish();
}

void GdbSession::print_stacks(const sim::World& world) {
  node_ = node_to_debug(world, request_.node);
  std::vector<std::string> arguments{"-batch", "-ex", "thread apply all -ascending -c backtrace"};
  arguments.insert(arguments.end(), request_.arguments.begin(), request_.arguments.end());
  for (TracedProcess* const process : processes_to_debug(world, node_, request_.process)) {
    write_fully(user_.output.get(),
                fmt::format("== {} on {}\n", label_of_process(*process), point_in_run(world, node_)));
    attach(world, *process, arguments);
    process_ = nullptr;
    if (const int status = gdb_->finish(); status != 0) status_ = status;
  }
}

void GdbSession::print(const std::string& line) { gdb_->send("O" + to_gdb_hex(line + '\n')); }

void GdbSession::stop(Thread& thread, int signal, std::string_view reason) {
  const std::string report = fmt::format("T{:02x}thread:{:x};{}", signal, thread.own_id, reason);
  target_->select(thread, thread.tracee.stop() == Tracee::Stop::signal);
  stepping_ = 0;
  if (std::exchange(is_running_, false)) gdb_->send(report);
  while (const std::optional<std::string> packet = gdb_->receive()) {
    if (packet->starts_with("vCont;")) return resume(thread, std::string_view(*packet).substr(packet->find(';') + 1));
    if (packet->starts_with('D') || packet->starts_with("vKill"))
      gdb_->send("OK");  // gdb disconnects next
    else
      gdb_->send(*packet == "?" ? report : target_->reply_to(*packet));
  }
  target_->remove_breakpoints();
  process_ = nullptr;
}

/// `actions`: such as `s:1f;c` (step thread 31, continue the others) or `C0b:1f` (continue with the signal).
void GdbSession::resume(Thread& stopped, std::string_view actions) {
  bool passes_signal = false;
  for (const std::string_view action : sim::parts_of(actions, ';')) {
    passes_signal = passes_signal || action.starts_with('C') || action.starts_with('S');
    if (!action.starts_with('s') && !action.starts_with('S')) continue;
    std::string_view thread = action.substr(action.find(':') + 1);
    stepping_ = static_cast<pid_t>(take_gdb_number(thread));
    if (stepping_ == 0) stepping_ = stopped.own_id;
  }
  if (stopped.tracee.stop() == Tracee::Stop::signal && !passes_signal) stopped.tracee.discard_signal();
  is_running_ = true;
}

bool GdbSession::is_stepping(const Thread& thread) const {
  return thread.process == process_ && thread.own_id == stepping_;
}

bool GdbSession::take_trap(Thread& thread) {
  const bool is_breakpoint = target_->rewind_breakpoint(thread);
  if (!is_breakpoint && !is_stepping(thread)) return false;
  if (thread.process == process_) stop(thread, SIGTRAP, is_breakpoint ? "swbreak:;" : "");
  return true;
}

void GdbSession::on_signal(Thread& thread) {
  const int signal = gdb_crash_signal(thread.tracee.signal());
  if (thread.process == process_ && signal != gdb_no_signal) stop(thread, signal);
}

void GdbSession::on_exec(const TracedProcess& process) {
  if (&process == process_) report_exit("has called execve(), where gdb cannot follow it,", 0);
}

void GdbSession::on_exit(const TracedProcess& process, int status) {
  if (&process == process_) report_exit("has ended", exit_code_of(status));
}

void GdbSession::report_exit(const std::string& what, int status) {
  print(fmt::format("The process {} at {}.", what, print_duration(world_->now())));
  gdb_->send(fmt::format("W{:02x}", status));
  process_ = nullptr;
  while (gdb_->receive()) gdb_->send("");
}

}  // namespace orrery::programs
