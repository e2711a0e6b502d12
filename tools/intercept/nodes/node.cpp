// A program runs until all its threads block (a "turn"), and simulated time does not advance meanwhile. Everything that
// arrives within a thread's wake-up latency is delivered together, as it is after a machine was paused. A printed event
// suspends the turn for one nanosecond, so that every fault which starts at the time of the event comes first.
#include "tools/intercept/nodes/node.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <poll.h>

#include "tools/base/input/run_inputs.hpp"
#include "tools/intercept/linux/net/tcp_socket.hpp"
#include "tools/intercept/nodes/placeholders.hpp"
#include "tools/intercept/nodes/service_options.hpp"

namespace orrery::programs {
namespace {

constexpr Site luck_site{"programs.luck"};
constexpr Site segments_site{"programs.cuts_segments"};
constexpr TimerId next_turn = NodeMachine::disk_answers;
constexpr std::uint32_t connections_a_millisecond = 64;      // upper limit; keeps IDs unique across boots
constexpr Duration to_wake = std::chrono::microseconds(20);  // the wake-up latency of a thread

/// Supplies the current event's random choices to code that has no Context.
class ContextRandomness final : public Picker {
 public:
  explicit ContextRandomness(Context& context) : context_(context) {}
  std::uint32_t pick(const Site& site, std::uint32_t count) override { return context_.pick(site, count); }

 private:
  Context& context_;
};

/// Null unless the thread waits to read from one TCP socket, and for no other file.
const TcpSocket* awaited_socket(const Thread& thread) {
  if (thread.state != Thread::State::blocked || thread.wait.files.size() != 1) return nullptr;
  const Wait::Watch& watch = thread.wait.files.front();
  return (watch.events & POLLIN) != 0 ? watch.file->as<TcpSocket>() : nullptr;
}

const Thread* newest_main_thread(const Kernel& kernel) {
  const auto& threads = kernel.processes.threads();
  const auto last = std::find_if(threads.rbegin(), threads.rend(),
                                 [](const auto& each) { return each->own_id == each->process->own_id; });
  return last == threads.rend() ? nullptr : last->get();
}

}  // namespace

void Node::on_start(Context& context, const Durable&) {
  const auto bits = [&context] { return std::uint64_t{context.pick(luck_site, 0xffff'ffffU)}; };
  const std::uint64_t upper = bits();
  seed_ = mix(upper << 32U | bits(), context.self().value);
  if (coordinator_.boot(context.self(), seed_)) start(context);
}

void Node::start(Context& context) {
  const NodeId self = context.self();
  if (machine_.is_terminated()) {
    restart_at_ = context.now();
    return coordinator_.will_restart(self);
  }
  changes_.apply(self, machine_);
  const bool is_first = !std::exchange(started_at_, context.now());
  machine_.set_start_time(start_time_of(config_, self));
  // Identical clocks would give identical seeds to programs that seed their generator from the time.
  if (is_first) wall_ahead_ = machine_.start_time() + Duration(static_cast<std::int64_t>(seed_ % 1'000'000));
  const auto boot = static_cast<std::uint32_t>(context.wall().time_since_epoch() / std::chrono::milliseconds(1));
  const Options& options = config_.own.at(self);
  constexpr std::uint32_t usual_depth = 3;
  Surroundings surroundings = surroundings_of(config_, self, seed_);
  surroundings.order = config_.pct_depth > 0 ? ThreadOrder(ThreadStrategy::pct, config_.pct_depth)
                                             : ThreadOrder(options.threads, usual_depth);
  surroundings.first_connection = boot * connections_a_millisecond;
  surroundings.network_choices.port_seed = mix(seed_, name_hash("ports"));
  if (context.pick(segments_site, 2) == 1) surroundings.network_choices.segment_seed = mix(seed_, segments_site.id);
  if (std::optional<tools::InputLog>& log = tools::input_log())
    for (const auto& [variable, value] : config_.variables.values()) log->secrets.insert(value);
  create_initial_files(config_, self, machine_.places().home.kept);
  const std::string& name = config_.names[self.value];
  const char* const prefix = config_.plans.at(self).kind == NodeKind::suite ? "cd '{cwd}' || exit; " : "";
  const std::string line = config_.containers.contains(self) ? "" : filled_in(prefix + options.run, config_, self);
  const Command command = command_of(config_, self, line, machine_.places());
  if (is_first)
    machine_.start(command, std::move(surroundings), context.wall());
  else
    machine_.restart(command, std::move(surroundings));
  machine_.program().streams().log().set_event_test(std::bind_front(&NodeOutput::is_event, &output_));
  deadlock_.clear();
  has_program_ = true;
  face_ = {true, Role::none, {}};
  if (config_.plans.at(self).kind != NodeKind::server) context.observe(JobStarted{name});
  for (const std::string& check : coordinator_.tests().final_checks_of(self))
    context.observe(final_check_runs(check, false));
  turn(context);
}

void Node::stop(Context& context) {
  ContextRandomness random(context);
  output_.ends().report_crash(context);
  for (Send& last : machine_.crash(Lose::nothing, random)) context.send_now(last.to, std::move(last.message));
  has_program_ = face_.runs = false;
  context.cancel_timer(next_turn);
}

void Node::on_message(Context& context, NodeId from, const Message& message) {
  if (!has_program_) {
    if (Message reply = machine_.answer_of_kernel(message); !reply.empty()) context.send_now(from, std::move(reply));
    return;
  }
  const Monotonic now = context.now();
  notice_stop(now);
  Network& network = machine_.program().network();
  network.advance_to(now);
  network.receive(from, message);
  if (network.take_activity()) wake_at_ = std::min(wake_at_, now + to_wake);
  send_pending_packets(context);
  wait(context);
}

void Node::tell(Context& context, std::string_view line) {
  notice_stop(context.now());
  if (!machine_.program().exit_code()) machine_.program().streams().add_input(line);
  wake_at_ = std::min(wake_at_, context.now() + to_wake);
  wait(context);
}

void Node::on_timer(Context& context, TimerId) {
  const Monotonic now = context.now();
  if (!machine_.is_paused()) {
    obey_orders(context);
    supervise(context);
    if (face_.runs) start_execs(context.self());
  }
  if (!has_program_) return;
  if (output_.ends().crash_due() <= now) output_.ends().report_crash(context);
  notice_stop(now);
  machine_.on_time(now, context.wall());
  Program& program = machine_.program();
  program.set_time_of_day(now, context.wall() + wall_ahead_);
  program.network().advance_to(now);
  if (program.network().take_activity()) wake_at_ = std::min(wake_at_, now);
  if (turn_at_ <= now && !machine_.is_paused()) return turn(context);
  send_pending_packets(context);
  wait(context);
}

void Node::notice_stop(Monotonic now) {
  if (turn_at_ < now - to_wake) turn_at_ = not_before_ = now + to_wake;
}

void Node::turn(Context& context) {
  Program& program = machine_.program();
  ContextRandomness random(context);
  if (program.trap_printer(random)) {  // the fault starts before the next line is read
    tell_reached_syscalls(context);
    return wait(context);
  }
  if (!program.is_at_event()) wake_at_ = Monotonic::max();
  program.run(context.now(), context.wall() + wall_ahead_, random);
  static_cast<void>(program.network().take_activity());  // the program has already seen this activity
  send_pending_packets(context);
  if (program.network().take_activity()) wake_at_ = context.now() + to_wake;  // a fault has reset what it sent
  tell_facts(context);
  wait(context);
}

void Node::send_pending_packets(Context& context) {
  for (Network::Packet& each : machine_.program().network().take_packets())
    context.send_now(each.to, std::move(each.message));
  for (const Middlebox::Hit& hit : machine_.take_broken_connections())
    context.observe(
        ConnectionBroken{fmt::format("loses a connection with {}: {}", config_.names[hit.peer.value], hit.what)});
}

void Node::wait(Context& context) {
  Program& program = machine_.program();
  const Monotonic due = program.is_at_event() ? context.now() + Duration(1) : std::min(wake_at_, program.next_time());
  turn_at_ = machine_.is_paused() ? Monotonic::max() : std::max({due, not_before_, context.now()});
  const Monotonic next = std::min(
      {turn_at_, program.network().next_time(), machine_.next_time(), output_.ends().crash_due(), next_supervision()});
  if (next == Monotonic::max())
    context.cancel_timer(next_turn);
  else
    context.set_timer(next_turn, std::max(next - context.now(), Duration(1)));
}

std::vector<std::uint16_t> Node::ports() const {
  std::vector<std::uint16_t> ports;
  for (const Endpoint& listener : machine_.listeners())
    if (std::ranges::find(ports, listener.port) == ports.end()) ports.push_back(listener.port);
  return ports;
}

bool Node::is_reachable_at(std::uint16_t port) const {
  return std::ranges::any_of(machine_.listeners(),
                             [&](const Endpoint& each) { return each.port == port && !each.address.is_loopback(); });
}

bool Node::is_blocked_on(const ConnectionId& id) const {
  const auto waits = [&](const auto& each) {
    const TcpSocket* const socket = awaited_socket(*each);
    return socket != nullptr && socket->connection() == id;
  };
  return machine_.has_program() && std::ranges::any_of(machine_.program().kernel().processes.threads(), waits);
}

bool Node::waits_for_any_file() const {
  const auto waits = [](const auto& each) {
    return each->state == Thread::State::blocked && !each->wait.files.empty();
  };
  return machine_.has_program() && std::ranges::any_of(machine_.program().kernel().processes.threads(), waits);
}

bool Node::has_connection(const ConnectionId& id) const {
  return has_program_ && machine_.program().network().tcp().has(id);
}

bool Node::has_idle_connection(const ConnectionId& id) const {
  return has_connection(id) && machine_.program().network().tcp().unacknowledged(id) == 0;
}

std::vector<ConnectionId> Node::idle_client_connections() const {
  if (!has_program_) return {};
  return machine_.program().network().tcp().idle_client_connections();
}

std::string Node::wait_of_last_process() const {
  const Thread* const thread = has_program_ ? newest_main_thread(machine_.program().kernel()) : nullptr;
  return thread == nullptr ? "" : wait_of(*thread);
}

bool Node::waits_for_other_thread() const {
  const Thread* const thread = has_program_ ? newest_main_thread(machine_.program().kernel()) : nullptr;
  return thread != nullptr && thread->state == Thread::State::blocked && thread->wait.futex.address != 0 &&
         thread->wait.deadline.at == forever;
}

bool Node::loops_at_eof() const {
  return has_program_ && std::ranges::any_of(machine_.program().kernel().processes.threads(), &Thread::loops_at_eof);
}

std::optional<ConnectionId> Node::awaited_connection() const {
  const Thread* const thread = has_program_ ? newest_main_thread(machine_.program().kernel()) : nullptr;
  const TcpSocket* const socket = thread == nullptr ? nullptr : awaited_socket(*thread);
  return socket == nullptr ? std::nullopt : socket->connection();
}

void Node::tell_reached_syscalls(Context& context) {
  for (sim::SyscallReached& call : machine_.take_reached_syscalls()) {
    call.call = config_.variables.masked(call.call);
    context.observe(std::move(call));
  }
}

void Node::tell_facts(Context& context) {
  Program& program = machine_.program();
  if (const std::vector<std::string> losses = machine_.take_losses(); !losses.empty())
    context.observe(DiskLost{config_.variables.masked(fmt::format("{}", fmt::join(losses, "; "))),
                             "disk " + config_.names[context.self().value]});
  for (UnknownCall& call : program.take_unsupported_calls()) context.observe(std::move(call));
  for (RefusedCall& call : program.take_refused_calls()) context.observe(std::move(call));
  output_.read(context, program, face_);
  if (output_.has_completed_setup()) coordinator_.complete_setup();
  for (const std::string& file : program.file_calls().take_begun())
    context.observe(Syncing{config_.variables.masked(file)});
  tell_reached_syscalls(context);
  report_ended_commands(context);
  if (program.exit_code() && std::exchange(face_.runs, false)) report_exit(context, *program.exit_code());
  if (output_.ends().crash_due() <= context.now()) output_.ends().report_crash(context);
  if (!deadlock_.empty()) return;
  deadlock_ = program.deadlock();
  if (!deadlock_.empty()) context.observe(Deadlocked{deadlock_});
}

}  // namespace orrery::programs
