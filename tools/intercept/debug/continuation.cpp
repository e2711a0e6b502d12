// A paused node's processes are held like those that have received SIGSTOP, so its kernel still accepts connections and
// a new command can run beside them.
#include "tools/intercept/debug/continuation.hpp"

#include <algorithm>
#include <chrono>

#include "sim/world/world.hpp"

namespace orrery::programs {
namespace {

constexpr Duration continuation_latency = std::chrono::microseconds(250);

}  // namespace

Continuation::Continuation(const sim::World& world, NodeId node, bool heals)
    : world_(world), heals_(heals), now_(world.now()) {
  for (std::uint32_t i = 0; i < world.node_count(); ++i) take_over({i}, i == node.value);
  for (const sim::PendingEvent& event : world.pending())
    if (event.message != nullptr)
      deliveries_.emplace(std::max(event.at, now_), Delivery{event.from, event.node, *event.message});
}

void Continuation::take_over(NodeId node, bool runs_commands) {
  Machine* const machine = machine_in(world_, node);
  if (machine == nullptr) return;
  const sim::Node& state = world_.node(node);
  if (!machine->has_program()) {
    if (!runs_commands) return;
    machine->start_without_command(state.clock.wall(now_));
    machine->program().set_time_of_day({}, state.clock.wall(now_) + machine->start_time());
    nodes_[node] = {&machine->program(), -now_};
    return;
  }
  if (machine->is_paused() && !heals_) {
    if (!runs_commands && !machine->handles_events_while_paused()) return;
    for (const std::unique_ptr<TracedProcess>& process : machine->program().kernel().processes.processes())
      process->is_stopped = true;
  }
  nodes_[node] = {&machine->program(), state.clock.monotonic(now_).time_since_epoch() - now_};
  for (const sim::Event& event : state.parked)
    if (event.kind == EventKind::deliver) deliveries_.emplace(now_, Delivery{event.from, node, event.message});
  wake(node);  // it may not have seen what has arrived
}

std::uint32_t Continuation::pick(const Site& site, std::uint32_t count) {
  return static_cast<std::uint32_t>(mix(site.id, ++choices_) % count);
}

Duration Continuation::next_time_of(const RunningNode& node) {
  const Monotonic next = std::min(node.program->next_time(), node.program->network().next_time());
  return next == Monotonic::max() ? forever : next.time_since_epoch() - node.clock_ahead;
}

Duration Continuation::next_time() const {
  Duration next = deliveries_.empty() ? forever : deliveries_.begin()->first;
  for (const auto& [id, node] : nodes_) next = std::min(next, next_time_of(node));
  return std::max(next, now_);
}

void Continuation::step() {
  now_ = next_time();
  while (!deliveries_.empty() && deliveries_.begin()->first <= now_)
    deliver(deliveries_.extract(deliveries_.begin()).mapped());
  for (const auto& [id, node] : nodes_) run(id, next_time_of(node) <= now_);
}

void Continuation::wake(NodeId node) {
  ++nodes_.at(node).program->kernel().host_changes;
  run(node, true);
}

void Continuation::deliver(const Delivery& delivery) {
  if (!heals_ && world_.network().is_blocked(delivery.from, delivery.to)) return;
  if (const auto found = nodes_.find(delivery.to); found != nodes_.end()) {
    Network& network = found->second.program->network();
    network.advance_to(Monotonic(now_ + found->second.clock_ahead));
    network.receive(delivery.from, delivery.message);
  } else if (const Machine* const machine = machine_in(world_, delivery.to); machine && !machine->has_program()) {
    if (Message answer = machine->answer(delivery.message); !answer.empty())
      deliveries_.emplace(now_ + continuation_latency, Delivery{delivery.to, delivery.from, std::move(answer)});
  }
}

void Continuation::run(NodeId id, bool has_turn) {
  const RunningNode& node = nodes_.at(id);
  Program& program = *node.program;
  const Monotonic now(now_ + node.clock_ahead);
  program.network().advance_to(now);
  if (program.network().take_activity() || has_turn) {
    program.run(now, program.time_of_day(now), *this);
    static_cast<void>(program.network().take_activity());
    static_cast<void>(program.streams().log().take_texts());
    static_cast<void>(program.streams().sdk().take_texts());
  }
  for (Network::Packet& packet : program.network().take_packets())
    deliveries_.emplace(now_ + continuation_latency, Delivery{id, packet.to, std::move(packet.message)});
}

}  // namespace orrery::programs
