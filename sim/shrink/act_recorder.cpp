// Each callback of the observer adds at most one act.
#include "sim/shrink/act_recorder.hpp"

#include <utility>

#include "algorithms/process/enum_names.hpp"
#include "algorithms/process/tcp_server.hpp"
#include "sim/explore/acts.hpp"
#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {

using explore::Act;
using ActKind = explore::Move::Kind;

void ActRecorder::add(const World& world, Act act) {
  act.at = world.now();
  acts_.push_back(std::move(act));
}

void ActRecorder::on_event(const World& world, const Event& event) {
  if (std::exchange(quiet_since_, world.quiet_since()) != world.quiet_since()) until_quiet_ = acts_.size();
  if (event.kind != EventKind::start) replaced_ = {};
  switch (event.kind) {
    case EventKind::start:
      if (event.argument == 1) return add(world, {{ActKind::boot, event.node}});
      if (!replaced_.contains(event.node)) add(world, {{ActKind::restart, event.node}});
      return;
    case EventKind::deliver:
      return add(world, explore::act_on(ActKind::deliver, {event.from, event.node}, event.message));
    case EventKind::timer:
      return add(world, {{ActKind::fire, event.node, static_cast<std::uint32_t>(event.argument)}});
    case EventKind::durable:
      return add(world, {.move = {ActKind::persist, event.node}, .hash = event.argument});
    case EventKind::fault:
      appended_.clear();
      for (NodeId node{0}; node.value < world.node_count(); ++node.value)
        appended_.push_back(world.node(node).disk.appended());
      return;
    case EventKind::arrival:  // see on_invoke()
      return;
  }
}

/// An event's handler makes its choices before anything is sent, so its act is still the last one.
void ActRecorder::on_choice(const World&, NodeId, const Site& site, std::uint32_t, std::uint32_t value) {
  if (!records_choices_) return;
  (site.id == site_survivors.id ? of_crash_ : acts_.back().picks)[std::string(site.name)].push_back(value);
}

void ActRecorder::on_status(const World& world, NodeId node, Status status, std::string_view why) {
  if (status != Status::crashed || replaced_.contains(node)) return;
  add(world,
      {.move = {ActKind::crash, node}, .picks = std::exchange(of_crash_, {}), .lose = loss_in_crash(world, node, why)});
}

/// How much unsynced data survives is random. If all of it did, nothing was lost. But the peers of a TcpServer can tell
/// a power failure from a kill.
Lose ActRecorder::loss_in_crash(const World& world, NodeId node, std::string_view why) const {
  const Lose lose = value_named<Lose>(why.substr(0, why.find(':'))).value_or(Lose::unsynced);
  if (dynamic_cast<const TcpServer*>(&world.process(node)) != nullptr) return lose;
  const bool has_kept_all = !appended_.empty() && world.truly_durable(node) >= appended_[node.value];
  return has_kept_all && lose != Lose::all ? Lose::nothing : lose;
}

void ActRecorder::on_send(const World&, SendId send, Link link, const Message& message, SendId copy_of) {
  if (send != copy_of) acts_.push_back(explore::act_on(ActKind::duplicate, link, message));
}

void ActRecorder::on_lost(const World&, SendId, Link link, const Message& message, Loss, bool) {
  acts_.push_back(explore::act_on(ActKind::drop, link, message));
}

void ActRecorder::on_invoke(const World& world, NodeId client, const Operation& operation) {
  add(world, {.move = {ActKind::ask, client, 0, operation.to.value}, .command = operation.command});
}

void ActRecorder::on_fault(const World& world, const FaultNote& note) {
  const FaultKind* const kind = find_fault_kind(note.verb);
  if (!note.start || kind == nullptr || !kind->is(FaultKind::kept_as_step)) return;
  explore::NodeSet targets;
  for (const NodeId node : note.nodes) targets |= explore::NodeSet::of(node);
  if (targets.empty()) return;
  if (kind->verb == Verb::replace) replaced_ |= targets;
  add(world, {.move = {ActKind::action, no_node, static_cast<std::uint32_t>(actions_.size())}, .nodes = targets});
  actions_.push_back({std::string(note.id), std::string(note.verb), targets});
}

}  // namespace orrery::sim
