// StepRecorder turns each observer callback of the World into one step.
#include "sim/shrink/step_recorder.hpp"

#include "algorithms/process/enum_names.hpp"
#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {

ReplayStep& StepRecorder::add(const World& world, ReplayStep::Kind kind, NodeId node) {
  ReplayStep& step = steps_.emplace_back();
  step.kind = kind;
  step.at = world.now();
  step.nodes = only(node);
  return step;
}

void StepRecorder::add_message(const World& world, ReplayStep::Kind kind, Link link, const Message& message) {
  ReplayStep& step = add(world, kind, link.to);
  step.from = only(link.from);
  step.pattern = replayer_.pattern_of(message.type());
  step.ordinal = 1;
  step.hash = message.hash();
}

void StepRecorder::on_event(const World& world, const Event& event) {
  if (world.quiet_since() != quiet_since_) until_quiet_ = steps_.size();
  quiet_since_ = world.quiet_since();
  switch (event.kind) {
    case EventKind::start:
      if (event.argument > 1 && !has(replaced_, event.node)) add(world, ReplayStep::Kind::restart, event.node);
      return;
    case EventKind::deliver:
      add_message(world, ReplayStep::Kind::deliver, {event.from, event.node}, event.message);
      break;
    case EventKind::timer:
      add(world, ReplayStep::Kind::fire, event.node).timer = static_cast<std::uint32_t>(event.argument);
      break;
    case EventKind::durable:
      add(world, ReplayStep::Kind::persist, event.node).hash = event.argument;
      break;
    case EventKind::fault:
      appended_.clear();
      for (std::uint32_t i = 0; i < world.node_count(); ++i) appended_.push_back(world.node({i}).disk.appended());
      break;
    case EventKind::arrival:
      break;
  }
  replaced_ = 0;
}

void StepRecorder::on_send(const World& world, SendId send, Link link, const Message& message, SendId copy_of) {
  if (copy_of != send) add_message(world, ReplayStep::Kind::duplicate, link, message);
}

void StepRecorder::on_lost(const World& world, SendId, Link link, const Message& message, Loss, bool) {
  add_message(world, ReplayStep::Kind::drop, link, message);
}

void StepRecorder::on_status(const World& world, NodeId node, Status status, std::string_view why) {
  if (status != Status::crashed || has(replaced_, node)) return;
  ReplayStep& step = add(world, ReplayStep::Kind::crash, node);
  if (const std::optional<Lose> lose = value_named<Lose>(why.substr(0, why.find(':')))) step.lose = *lose;
  // How much data survives is random. If all of it did, record that nothing was lost.
  const bool all = !appended_.empty() && world.node(node).disk.truly_durable() >= appended_[node.value];
  if (all && step.lose != Lose::all) step.lose = Lose::nothing;
}

void StepRecorder::on_invoke(const World& world, NodeId client, const Operation& operation) {
  ReplayStep& step = add(world, ReplayStep::Kind::operation, client);
  step.command = operation.command;
  step.to = operation.to;
}

void StepRecorder::on_fault(const World& world, const FaultNote& note) {
  const FaultKind* const kind = find_fault_kind(note.verb);
  if (!note.start || kind == nullptr || !kind->is(FaultKind::kept_as_step)) return;
  NodeSet nodes = 0;
  for (const NodeId node : note.nodes) nodes |= only(node);
  if (note.verb == name_of(Verb::replace)) replaced_ |= nodes;
  ReplayStep& step = steps_.emplace_back();
  step.kind = ReplayStep::Kind::act;
  step.at = world.now();
  step.nodes = nodes;
  step.action = static_cast<std::uint32_t>(acts_.size());
  acts_.push_back({std::string(note.id), std::string(note.verb), nodes});
}

}  // namespace orrery::sim
