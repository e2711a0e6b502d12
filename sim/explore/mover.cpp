// Pending events are selected by the same rules as in StepFollower (pending_events.hpp).
#include "sim/explore/mover.hpp"

#include <algorithm>
#include <optional>

#include "sim/explore/acts.hpp"
#include "sim/world/pending_events.hpp"

namespace orrery::explore {
namespace {

using sim::PendingEvent;
using sim::World;

template <class T>
T expected(const std::optional<T>& found) {
  if (!found) throw Unlike();
  return *found;
}

/// The order of two timers that were set in different events depends on the time between those events.
bool has_racing_timers(const sim::Node& node) {
  const auto first = std::ranges::find(node.timers, true, &sim::TimerSlot::armed);
  return std::any_of(first, node.timers.end(),
                     [&](const sim::TimerSlot& each) { return each.armed && each.set_in != first->set_in; });
}

void wait_for_deadlines(World& world, std::vector<Act>* acts) {
  const std::optional<Duration> deadline = world.unmet_deadline();
  if (!deadline) return;
  if (acts != nullptr) acts->back().span = sim::beyond(*deadline);
  sim::wait_for_liveness(world, sim::beyond(*deadline));
}

bool is_on_connection(const World& world, const PendingEvent& event) {
  return event.kind == EventKind::deliver && world.network().has_in_order({event.from, event.node}, event.argument);
}

}  // namespace

bool can_fail(const sim::WorldSetup& setup, NodeId node) {
  const sim::NodeSetup& who = setup.nodes[node.value];
  return (who.server || !who.group.empty()) && std::ranges::count(setup.parts.reliable, node) == 0;
}

void Mover::take(World& world, const Move& move, std::vector<Act>* acts) const {
  const std::size_t first = acts == nullptr ? 0 : acts->size();
  const auto tell_picks = [&] {
    for (std::size_t i = first; acts != nullptr && i < acts->size(); ++i) (*acts)[i].picks = picks_.foretold(move.node);
  };
  sim::crash_context->has_read_clock = false;
  try {
    take_alone(world, move, acts);
    while (budget_.instant_disks && world.violation() == nullptr && sim::pending_sync(world, move.node))
      take_alone(world, {Move::Kind::persist, move.node}, acts);
  } catch (const EnsureFailure&) {
    sim::crash_context->doing = sim::CrashContext::Doing::nothing;
    tell_picks();
    throw;
  }
  tell_picks();
  if (!equivalence_.timeless && (sim::crash_context->has_read_clock || has_racing_timers(world.node(move.node))))
    picks_.sampled().timing = true;
}

void Mover::take_alone(World& world, const Move& move, std::vector<Act>* acts) const {
  if (move.is_about_message()) return move_message(world, move, acts);
  if (move.kind == Move::Kind::isolate) return isolate(world, move.node, acts);
  if (acts != nullptr) acts->push_back({move});
  sim::pass_milestone();
  switch (move.kind) {
    case Move::Kind::wait:
      return wait_for_deadlines(world, acts);
    case Move::Kind::persist:
      return world.step(expected(sim::pending_sync(world, move.node)));
    case Move::Kind::fire:
      return world.step(expected(sim::pending_timer(world, move.node, {move.what})));
    case Move::Kind::ask: {
      const Duration patience = equivalence_.timeless ? endless_patience : Duration(0);
      if (world.invoke(move.node, budget_.asks[move.what].command, patience, {move.which}) == OperationId{})
        throw Unlike();
      return;
    }
    case Move::Kind::crash:
      return world.crash(move.node, sim::Lose::unsynced);
    case Move::Kind::restart:
      return world.restart(move.node);
    default:
      return world.replace(move.node);
  }
}

void Mover::move_message(World& world, const Move& move, std::vector<Act>* acts) const {
  PendingEvent delivery = delivery_of(world, move);
  if (acts != nullptr) acts->push_back(act_on(world, move.kind, delivery));
  if (move.kind == Move::Kind::drop) return world.drop_in_flight(delivery.id);
  if (move.kind == Move::Kind::duplicate) {
    world.duplicate_in_flight(delivery.id, Duration(0));
    delivery = delivery_of(world, move);
    if (acts != nullptr) acts->push_back(act_on(world, Move::Kind::deliver, delivery));
  }
  sim::pass_milestone();
  world.step(delivery.id);
}

void Mover::isolate(World& world, NodeId node, std::vector<Act>* acts) const {
  const auto touches = [&](const PendingEvent& event) {
    return (event.node == node) != (event.from == node) && is_on_connection(world, event);
  };
  for (auto left = sim::pending_where(world, touches); !left.empty(); left = sim::pending_where(world, touches)) {
    if (acts != nullptr) acts->push_back(act_on(world, Move::Kind::drop, left.front()));
    world.drop_in_flight(left.front().id);
  }
}

PendingEvent Mover::delivery_of(const World& world, const Move& move) const {
  const sim::Link link = situations_.letter(move.what).link;
  const auto is_on_link = [&](const PendingEvent& event) {
    return event.kind == EventKind::deliver && event.node == link.to && event.from == link.from;
  };
  if (situations_.letter(move.what).ordered) {
    const std::vector<PendingEvent> queued = sim::pending_where(
        world, [&](const PendingEvent& event) { return is_on_link(event) && is_on_connection(world, event); });
    if (move.which >= queued.size() || situations_.letter_of(queued[move.which]) != move.what) throw Unlike();
    return queued[move.which];
  }
  std::optional<PendingEvent> first;
  world.for_each_pending([&](const PendingEvent& event) {
    if (is_on_link(event) && (!first || sim::comes_before(event, *first)) && situations_.letter_of(event) == move.what)
      first = event;
  });
  return expected(first);
}

}  // namespace orrery::explore
