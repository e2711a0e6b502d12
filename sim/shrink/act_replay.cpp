// Removing an act changes the contents of later messages, such as their ballots and call IDs. That is why a message
// that is missing may be replaced by another of its type.
#include "sim/shrink/act_replay.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "sim/driver/scenario_driver.hpp"
#include "sim/explore/acts.hpp"
#include "sim/shrink/grouped_acts.hpp"
#include "sim/world/pending_events.hpp"

namespace orrery::sim {

using explore::Act;
using ActKind = explore::Move::Kind;

namespace {

bool runs_handler(const Act& act) {
  return act.is(ActKind::deliver) || act.is(ActKind::fire) || act.is(ActKind::persist);
}

}  // namespace

/// Makes the choices of one act, and keeps those that differ from the defaults.
class ActReplay::Choices final : public ChoiceSource {
 public:
  /// `made` must live until the act is over.
  void begin(Foretold::Answers told, std::uint64_t seed, Foretold::Answers& made) {
    told_ = Foretold(std::move(told));
    seed_ = seed;
    made_ = &made;
  }
  [[nodiscard]] std::uint32_t pick(const Site& site, const PickAddress& address, std::uint32_t count) const override {
    const std::uint32_t usual = Quiet().pick(site, address, count);
    const std::uint32_t value =
        seed_ == 0 ? told_.pick(site, address, count) : Seeded(seed_).pick(site, address, count);
    // A list of choices has no gaps, so an earlier default is written out if a later choice needs it.
    if (address.repetition == 0) std::erase_if(earlier_, [&](const auto& each) { return each.first == site.id; });
    earlier_.emplace_back(site.id, value);
    if (value == usual) return value;
    std::vector<std::uint32_t>& values = (*made_)[std::string(site.name)];
    values.clear();
    for (const auto& [id, each] : earlier_)
      if (id == site.id) values.push_back(each);
    return value;
  }

 private:
  Foretold told_{{}};
  std::uint64_t seed_ = 0;
  Foretold::Answers* made_ = nullptr;
  mutable std::vector<std::pair<std::uint64_t, std::uint32_t>> earlier_;  // the values of each call site in this act
};

ActReplay::ActReplay(World world)
    : world_(std::move(world)),
      rules_{.crashes = true, .duplicates = true, .loss = true, .any_order = true},
      reached_(world_.node_count()) {}

ActReplay::ActReplay(World world, const FaultRules& rules) : ActReplay(std::move(world)) {
  rules_ = rules;
  has_rules_ = true;
  if (rules.any_order) world_.freeze();
  world_.dismiss_director();
  take_choices_from_acts();
}

bool ActReplay::is_over() const {
  return world_.stopped() || events() >= limits_.events || taken_.size() > limits_.fatal;
}

bool ActReplay::has_outlasted_faults() const {
  return world_.now() > rules_.period && (taken_.empty() || !taken_.back().is(ActKind::wait));
}

// --- From an act that is wanted to those that are taken

void ActReplay::take(const Act& wanted, std::span<const Act> later, std::uint64_t seed) {
  if (is_over()) return;
  if (wanted.is_grouped() || wanted.is(ActKind::run)) return take_group(wanted);
  if (wanted.is(ActKind::wait)) return wait(wanted);
  if (wanted.is(ActKind::persist)) return take_syncs(wanted, seed);
  if (wanted.is(ActKind::restart) && !rules_.any_order && is_allowed(wanted, nullptr))
    for (const PendingEvent& own : messages_to_itself(world_, wanted.move.node))
      if (!is_over()) take_pending(own);
  take_single(wanted, later, seed);
}

std::optional<PendingEvent> ActReplay::take_single(const Act& wanted, std::span<const Act> later, std::uint64_t seed) {
  const bool has_event = runs_handler(wanted) || wanted.move.is_about_message();
  while (!is_over()) {
    Act act = wanted;
    const std::optional<PendingEvent> found = has_event ? find(act, later) : std::nullopt;
    const PendingEvent* const event = found ? &*found : nullptr;
    if ((has_event && !found) || !is_allowed(act, event)) break;
    const PendingEvent* const handled = runs_handler(act) ? event : nullptr;
    const Duration earliest = std::max(world_.now(), handled != nullptr ? handled->at : Duration(0));
    const bool is_prompt = handled != nullptr && !lateness().can_pause(handled->node);
    const Duration time = std::max(earliest, is_prompt ? std::min(act.at, lateness().latest(*handled)) : act.at);
    if (const std::optional<PendingEvent> overdue = lateness().overdue(time, handled)) {
      take_pending(*overdue);
      continue;
    }
    // Without rules a time stays even if it has no effect, because it may have one with other random choices.
    if (has_rules_) act.at = time > earliest ? time : Duration(0);
    execute_single(std::move(act), event, seed);
    return found;
  }
  return std::nullopt;
}

/// A stalled disk completes its syncs late and all at once, so one recorded completion may correspond to several.
void ActReplay::take_syncs(const Act& wanted, std::uint64_t seed) {
  std::optional<PendingEvent> done = take_single(wanted, {}, seed);
  while (done && done->argument < wanted.hash) {
    Act act = wanted;
    const std::optional<PendingEvent> next = find(act, {});
    if (!next || next->argument <= done->argument || next->argument > wanted.hash) return;
    done = take_single(wanted, {}, seed);
  }
}

void ActReplay::take_group(const Act& act) {
  if (const std::optional<std::vector<EventId>> events = events_of_group(world_, act)) execute(act, *events);
}

void ActReplay::take_pending(const PendingEvent& event) { execute_single(act_for(event), &event); }

/// Half of the time it continues with whatever the last events have caused.
bool ActReplay::take_any(std::uint64_t seed) {
  const std::vector<PendingEvent> enabled = pending_where(world_, [&](const PendingEvent& event) {
    return world_.up(event.node) && !is_doomed(world_, event) && !lateness().has_expired(event);
  });
  if (enabled.empty()) return false;
  const auto recency = [](const PendingEvent& event) { return std::pair(event.kind != EventKind::timer, event.id); };
  const PendingEvent& event =
      mix(seed, 1) % 2 == 0 ? *std::ranges::max_element(enabled, {}, recency) : enabled[mix(seed, 2) % enabled.size()];
  take(act_for(event), {}, mix(seed, 3) % 2 == 0 ? 0 : seed);
  return true;
}

/// Liveness is checked only in a deadlock, because a scenario's `run` step has no randomness to break ties.
void ActReplay::wait(const Act& wanted) {
  for (NodeId node{0}; node.value < world_.node_count(); ++node.value) take({{ActKind::restart, node}});
  while (!is_over() && !is_quiescent(world_)) {
    const std::vector<PendingEvent> pending = pending_where(
        world_, [&](const PendingEvent& event) { return world_.up(event.node) && !is_doomed(world_, event); });
    Act act = act_for(pending.front());
    if (lateness().has_expired(pending.front())) act.move.kind = ActKind::drop;
    execute_single(std::move(act), &pending.front());
  }
  if (!is_over() && world_.unmet_deadline()) execute({.move = {ActKind::wait, {0}}, .span = wanted.span}, {});
}

// --- Finding the event of a single act

std::optional<PendingEvent> ActReplay::find(Act& act, std::span<const Act> later) const {
  if (act.move.is_about_message()) return find_message(act, later);
  const bool is_timer = act.is(ActKind::fire);
  std::optional<PendingEvent> first;
  world_.for_each_pending([&](const PendingEvent& event) {
    if (event.node != act.move.node || event.kind != (is_timer ? EventKind::timer : EventKind::durable)) return;
    if ((!is_timer || event.argument == act.move.what) && (!first || comes_before(event, *first))) first = event;
  });
  if (first && !is_timer) act.hash = std::min(act.hash, first->argument);
  return first;
}

std::optional<PendingEvent> ActReplay::find_message(Act& act, std::span<const Act> later) const {
  const std::vector<PendingEvent> alike = pending_where(world_, [&](const PendingEvent& event) {
    return event.kind == EventKind::deliver && event.node == act.move.node &&
           (act.from == no_node || event.from == act.from) && act.type.matches(*event.message);
  });
  const PendingEvent* const chosen = choose_message(act, alike, later);
  if (chosen == nullptr) return std::nullopt;
  act.ordinal = static_cast<std::uint32_t>(chosen - alike.data()) + 1;
  act.matching = static_cast<std::uint32_t>(alike.size());
  act.hash = chosen->message->hash();
  return *chosen;
}

/// Of equal messages, the network delivers the oldest, and loses or duplicates the one that was just sent.
const PendingEvent* ActReplay::choose_message(const Act& act, std::span<const PendingEvent> alike,
                                              std::span<const Act> later) const {
  const NodeId sender = act.from == no_node ? act.move.node : act.from;
  const bool delivers = act.is(ActKind::deliver);
  const auto is_usable = [&](const PendingEvent& event) {
    return event.from == sender && !is_doomed(world_, event) && !(delivers && overtakes(event));
  };
  const auto is_equal = [&](const PendingEvent& event) {
    return event.from == sender && event.message->hash() == act.hash;
  };
  const PendingEvent* chosen = nullptr;
  if (std::ranges::any_of(alike, is_equal)) {
    for (const PendingEvent& event : alike)
      if ((chosen == nullptr || !delivers || lateness().has_expired(*chosen)) && is_equal(event) && is_usable(event))
        chosen = &event;
  } else if (has_rules_) {
    const auto is_named_later = [&](const PendingEvent& event) {
      return std::ranges::any_of(later, [&](const Act& other) {
        return other.hash == event.message->hash() && other.move.node == act.move.node && other.from == act.from;
      });
    };
    for (const PendingEvent& event : alike)
      if (is_usable(event) && (rules_.ordered || !is_named_later(event))) chosen = &event;
  } else if (!alike.empty()) {
    const PendingEvent& in_place = alike[std::clamp<std::size_t>(act.ordinal, 1, alike.size()) - 1];
    if (is_usable(in_place)) chosen = &in_place;
  }
  return chosen;
}

bool ActReplay::overtakes(const PendingEvent& delivery) const {
  if (delivery.from != delivery.node || rules_.any_order) return would_overtake(world_, std::span(&delivery, 1));
  return first_pending(world_, [&](const PendingEvent& event) {
           return event.kind == EventKind::deliver && event.node == delivery.node && event.from == delivery.from;
         }) != delivery.id;
}

bool ActReplay::is_allowed(const Act& act, const PendingEvent* event) const {
  const NodeId node = act.move.node;
  switch (act.move.kind) {
    case ActKind::ask:
      return world_.up(node) && world_.node(node).outstanding.empty();
    case ActKind::crash:
      return rules_.crashes && world_.may_crash(node);
    case ActKind::restart:
      return !world_.up(node) && world_.may_restart(node);
    case ActKind::drop:
      return !world_.up(node) || (rules_.can_lose() && act.from != no_node);
    case ActKind::duplicate:
      return rules_.duplicates && !world_.network().link(event->from, node).ordered;
    default:
      return event != nullptr && world_.up(node) && !lateness().has_expired(*event);
  }
}

Act ActReplay::act_for(const PendingEvent& event) const {
  if (event.kind == EventKind::timer) return {{ActKind::fire, event.node, static_cast<std::uint32_t>(event.argument)}};
  if (event.kind == EventKind::durable) return {{ActKind::persist, event.node}};
  return explore::act_on(world_, world_.up(event.node) ? ActKind::deliver : ActKind::drop, event);
}

// --- Executing an act that is possible

void ActReplay::execute_single(Act act, const PendingEvent* event, std::uint64_t seed) {
  Duration& reached = reached_[act.move.node.value];
  if (act.is(ActKind::restart)) reached = std::max(world_.now(), act.at);
  if (event == nullptr) return execute(std::move(act), {}, seed);
  if (runs_handler(act)) reached = std::max(reached, event->at);
  execute(std::move(act), std::span(&event->id, 1), seed);
}

void ActReplay::execute(Act act, std::span<const EventId> events, std::uint64_t seed) {
  if (limits_.progress != nullptr) {
    limits_.progress->step = taken_.size();
    limits_.progress->events = world_.events();
  }
  Act& taken = taken_.emplace_back(std::move(act));
  const bool is_fatal = taken_.size() > limits_.fatal;
  if (is_fatal || !(runs_handler(taken) || taken.is(ActKind::settle) || taken.is(ActKind::action))) ++step_events_;
  if (is_fatal) return;
  if (!taken.picks.empty() && !choices_) take_choices_from_acts();
  if (choices_) choices_->begin(std::exchange(taken.picks, {}), seed, taken.picks);
  if (taken.at > world_.now()) jump_to(taken.at);
  if (!world_.stopped()) perform(taken, events);
}

void ActReplay::perform(const Act& act, std::span<const EventId> events) {
  switch (act.move.kind) {
    case ActKind::crash:
    case ActKind::restart:
      for (const NodeId node : act.is_grouped() ? act.nodes.members() : std::vector{act.move.node})
        act.is(ActKind::crash) ? world_.crash(node, act.lose) : world_.restart(node);
      return;
    case ActKind::drop:
      for (const EventId event : events) world_.drop_in_flight(event);
      return;
    case ActKind::duplicate:
      for (const EventId event : events) world_.duplicate_in_flight(event, Duration(0));
      return;
    case ActKind::ask:
      world_.invoke(act.move.node, act.command, Duration(0), {act.move.which});
      return;
    case ActKind::action:
      return world_.step(world_.schedule_fault(world_.now(), ScenarioDriver::take_step(act.move.what)));
    case ActKind::settle:
      return settle(act);
    case ActKind::wait:
    case ActKind::run:
      return run(act.span);
    default:
      for (const EventId event : events)
        if (!world_.stopped()) world_.step(event);
  }
}

void ActReplay::take_choices_from_acts() {
  choices_ = std::make_shared<Choices>();
  world_.set_choices(choices_);
}

/// As in a scenario, the jump is an event, at which the director checks the properties that the scenario defines.
void ActReplay::jump_to(Duration time) {
  if (world_.director() != nullptr) return world_.step(world_.schedule_fault(time, ScenarioDriver::watch_step(0)));
  world_.skip_to(time);
  ++step_events_;
}

/// Nodes that never become idle end the replay.
void ActReplay::settle(const Act& act) {
  constexpr std::uint64_t events_max = 20'000;
  for (std::uint64_t count = 0; !world_.stopped(); ++count) {
    const std::optional<EventId> next = next_of_settle(world_, act);
    if (!next) return;
    count < events_max ? world_.step(*next) : world_.stop();
  }
}

/// The deadlines of liveness properties apply only during the run.
void ActReplay::run(Duration span) {
  constexpr std::uint64_t events_max = 500'000;
  const Duration end = world_.now() + span;
  world_.set_quiet_since(world_.now());
  for (std::uint64_t count = 0; world_.step_until(end); ++count)
    if (count == events_max) world_.stop();
  if (!world_.stopped()) world_.settle_claims();
  if (!world_.stopped()) world_.set_quiet_since(Duration::max());
}

}  // namespace orrery::sim
