// Each kind of step selects its pending events by the same rules as in StepFollower (pending_events.hpp). A list of
// steps therefore gives the same run when it is written as a scenario.
#include "sim/shrink/step_replayer.hpp"

#include <algorithm>
#include <utility>

#include "sim/faults/plan_director.hpp"
#include "sim/world/pending_events.hpp"

namespace orrery::sim {
namespace {

constexpr std::uint32_t most_settled = 20'000;
constexpr std::uint32_t most_events_of_run = 500'000;

bool is_up(const World& world, NodeId node) { return world.node(node).status == Status::up; }

template <class Each>
void for_each_node(NodeSet nodes, Each&& each) {
  for (std::uint32_t i = 0; nodes != 0; ++i, nodes >>= 1U)
    if ((nodes & 1U) != 0) each(NodeId{i});
}

/// Takes one event of each node, all of which were found before the first is taken.
template <class Find>
bool take_one_of_each(World& world, NodeSet nodes, Find&& found_for) {
  std::vector<EventId> events;
  bool all = nodes != 0;
  for_each_node(nodes, [&](NodeId node) {
    if (const auto event = found_for(node))
      events.push_back(*event);
    else
      all = false;
  });
  if (!all) return false;
  for (const EventId event : events) {
    if (world.stopped()) break;
    world.step(event);
  }
  return true;
}

/// An ordered link allows neither reordering nor duplication.
bool is_possible(const World& world, ReplayStep::Kind kind, std::span<const PendingEvent> messages) {
  if (kind == ReplayStep::Kind::deliver) return !would_overtake(world, messages);
  return kind != ReplayStep::Kind::duplicate ||
         std::none_of(messages.begin(), messages.end(),
                      [&](const PendingEvent& event) { return world.network().link(event.from, event.node).ordered; });
}

}  // namespace

StepReplayer::StepReplayer(const System& system) : system_(&system) {
  patterns_.emplace_back();
  for (const MessageSpec& each : system.messages) patterns_.push_back({std::string(each.type->name), {each.type->id}});
  for (const MessageSpec& first : system.messages) {
    MessageKind pattern{std::string(first.type->name) + "*"};
    for (const MessageSpec& each : system.messages)
      if (each.type->name.starts_with(first.type->name)) pattern.types.push_back(each.type->id);
    if (pattern.types.size() > 1) patterns_.push_back(std::move(pattern));
  }
}

std::uint32_t StepReplayer::pattern_of(const Type& type) const {
  for (std::size_t i = 0; i < system_->messages.size(); ++i)
    if (system_->messages[i].type->id == type.id) return static_cast<std::uint32_t>(i + 1);
  return 0;
}

bool StepReplayer::matches(std::uint32_t pattern, const Message& message) const {
  return pattern == 0 || std::ranges::count(patterns_[pattern].types, message.type().id) != 0;
}

bool StepReplayer::take(World& world, ReplayStep& step) const {
  if (step.at > world.now()) world.step(world.schedule_fault(step.at, PlanDirector::take_step(0)));
  switch (step.kind) {
    case ReplayStep::Kind::fire:
      return fire(world, step);
    case ReplayStep::Kind::persist:
      return persist(world, step);
    case ReplayStep::Kind::deliver:
    case ReplayStep::Kind::drop:
    case ReplayStep::Kind::duplicate:
      return act_on_messages(world, step);
    case ReplayStep::Kind::settle:
      return settle(world, step);
    case ReplayStep::Kind::operation:
      return ask(world, step);
    case ReplayStep::Kind::crash:
    case ReplayStep::Kind::restart:
      return change_status(world, step);
    case ReplayStep::Kind::act:
      world.step(world.schedule_fault(world.now(), PlanDirector::take_step(1 + step.action)));
      return true;
    case ReplayStep::Kind::run:
      break;
  }
  return run(world, step.span);
}

bool StepReplayer::fire(World& world, const ReplayStep& step) const {
  return take_one_of_each(world, step.nodes, [&](NodeId node) { return pending_timer(world, node, {step.timer}); });
}

/// A stalled disk completes its syncs late and all at once, so one recorded completion may correspond to several.
bool StepReplayer::persist(World& world, const ReplayStep& step) const {
  std::vector<EventId> answers;
  const auto wanted = [&](const PendingEvent& event) {
    return event.kind == EventKind::durable && has(step.nodes, event.node);
  };
  for (const PendingEvent& event : pending_where(world, wanted)) {
    if (!answers.empty() && event.argument > step.hash) break;
    answers.push_back(event.id);
  }
  for (const EventId answer : answers) {
    if (world.stopped()) break;
    world.step(answer);
  }
  return !answers.empty();
}

std::vector<EventId> StepReplayer::messages_of(const World& world, ReplayStep& step) const {
  const auto wanted = [&](const PendingEvent& event) {
    return event.kind == EventKind::deliver && has(step.nodes, event.node) && has(step.from, event.from) &&
           matches(step.pattern, *event.message);
  };
  const std::vector<PendingEvent> matching = pending_where(world, wanted);
  if (matching.empty()) return {};
  const bool one = step.ordinal != 0;
  std::size_t index = 0;
  if (one) {
    while (index < matching.size() && matching[index].message->hash() != step.hash) ++index;
    if (index == matching.size()) index = std::min<std::size_t>(step.ordinal, matching.size()) - 1;
    if (step.kind == ReplayStep::Kind::deliver && !is_up(world, matching[index].node)) return {};
  }
  const std::span<const PendingEvent> meant = std::span(matching).subspan(index, one ? 1 : matching.size());
  if (!is_possible(world, step.kind, meant)) return {};
  if (one) {
    step.ordinal = static_cast<std::uint32_t>(index + 1);
    step.matching = static_cast<std::uint32_t>(matching.size());
    step.hash = meant.front().message->hash();
  }
  std::vector<EventId> events;
  for (const PendingEvent& event : meant) events.push_back(event.id);
  return events;
}

bool StepReplayer::act_on_messages(World& world, ReplayStep& step) const {
  const std::vector<EventId> meant = messages_of(world, step);
  for (const EventId event : meant) {
    if (world.stopped()) break;
    if (step.kind == ReplayStep::Kind::deliver)
      world.step(event);
    else if (step.kind == ReplayStep::Kind::drop)
      world.drop_in_flight(event);
    else
      world.duplicate_in_flight(event, Duration(0));
  }
  return !meant.empty();
}

bool StepReplayer::settle(World& world, const ReplayStep& step) const {
  const auto inside = [&](NodeId node) { return node.value < most_nodes_in_set && has(step.nodes, node); };
  const auto steps = [&](const PendingEvent& event) { return matches(step.pattern, *event.message); };
  std::uint32_t taken = 0;
  while (!world.stopped()) {
    const std::optional<EventId> next = next_to_settle(world, inside, steps);
    if (!next) break;
    if (++taken > most_settled) break;
    world.step(*next);
  }
  return taken > 0;
}

bool StepReplayer::ask(World& world, const ReplayStep& step) const {
  bool asked = false;
  for_each_node(step.nodes, [&](NodeId client) {
    asked = world.invoke(client, step.command, Duration(0), step.to) != OperationId{} || asked;
  });
  return asked;
}

bool StepReplayer::change_status(World& world, const ReplayStep& step) const {
  const bool crash = step.kind == ReplayStep::Kind::crash;
  bool possible = step.nodes != 0;
  for_each_node(step.nodes, [&](NodeId node) { possible = possible && is_up(world, node) == crash; });
  if (!possible) return false;
  for_each_node(step.nodes, [&](NodeId node) { crash ? world.crash(node, step.lose) : world.restart(node); });
  return true;
}

/// Respects the fault budget: liveness is not promised while more than a minority of the servers is down.
bool StepReplayer::run(World& world, Duration span) {
  std::uint32_t servers = 0;
  std::uint32_t down = 0;
  for (std::uint32_t i = 0; i < world.node_count(); ++i) {
    if (!world.setup().nodes[i].server) continue;
    ++servers;
    if (!is_up(world, {i})) ++down;
  }
  if (2 * down >= servers) return false;
  const Duration end = world.now() + span;
  world.set_quiet_since(world.now());
  for (std::uint32_t taken = 0; world.step_until(end);)
    if (++taken > most_events_of_run) return false;
  if (!world.stopped()) world.settle_claims();
  if (!world.stopped()) world.set_quiet_since(Duration::max());
  return true;
}

Replay StepReplayer::replay(World& world, std::span<const ReplayStep> steps, const Failure& failure,
                            TrialProgress* progress) const {
  Replay result;
  result.taken.reserve(steps.size());
  Duration skipped_at{};  // a skipped step has moved the clock, so the next one inherits its time
  try {
    for (std::size_t i = 0; i < steps.size(); ++i) {
      if (world.stopped()) break;
      if (progress != nullptr) progress->step = i;
      ++result.examined;
      result.taken.push_back(steps[i]);
      ReplayStep& step = result.taken.back();
      step.at = std::max(step.at, std::exchange(skipped_at, {}));
      if (take(world, step)) continue;
      skipped_at = step.at;
      result.taken.pop_back();
    }
  } catch (const EnsureFailure& thrown) {
    result.fails = !failure.crash.empty() && cause_of(thrown) == failure.crash;
    result.events = world.events();
    return result;
  }
  result.events = world.events();
  if (world.violation() != nullptr) {
    result.violation = *world.violation();
    result.fails = !failure.claim.empty() && result.violation->claim == failure.claim;
  }
  return result;
}

Replay StepReplayer::replay_until(World& world, std::span<const ReplayStep> steps, std::uint64_t last) const {
  Replay result;
  for (std::size_t i = 0; i < last; ++i) {
    result.taken.push_back(steps[i]);
    if (!take(world, result.taken.back())) result.taken.pop_back();
  }
  result.taken.push_back(steps[last]);
  if (is_about_messages(steps[last].kind)) static_cast<void>(messages_of(world, result.taken.back()));
  result.events = world.events() + 1;
  result.fails = true;
  return result;
}

std::string cause_of(const EnsureFailure& failure) { return failure.EnsureFailure::what(); }

}  // namespace orrery::sim
