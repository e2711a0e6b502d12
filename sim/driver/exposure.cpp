// The counters only grow, so one reading at the start of each fault and one at the end are enough.
#include "sim/driver/exposure.hpp"

#include <algorithm>
#include <utility>

#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {
namespace {

bool is_change(const World& world, const OperationRecord& operation) {
  return world.setup().system->role_of(operation.command) == OperationRole::change;
}

bool may_make_changes(const Plan& plan) {
  return std::ranges::any_of(plan.system->operations, [&](const OperationSpec& spec) {
    const auto draws_it = [&](const StreamSetup& each) {
      return std::ranges::count(each.spec->operations, spec.name) > 0;
    };
    return spec.role == OperationRole::change && (!plan.scripts.empty() || std::ranges::any_of(plan.streams, draws_it));
  });
}

bool shows_change(const System& system, std::span<const Effect> effects) {
  if (system.shows_change == nullptr) return true;
  return std::ranges::any_of(effects, [&](const Effect& effect) {
    if (const auto* observed = std::get_if<Observe>(&effect)) return system.shows_change(observed->fact);
    const auto* appended = std::get_if<Append>(&effect);
    return appended != nullptr && system.shows_change(appended->record);
  });
}

/// Whether another operation ended after this change began. If there are only changes, they are the load.
bool change_met_load(const World& world, const OperationRecord& change) {
  std::optional<Duration> end_of_load;
  for (std::size_t i = 0; i < world.history().size(); ++i)
    if (const OperationRecord& each = world.history()[i]; !is_change(world, each))
      end_of_load = std::max(end_of_load.value_or(Duration(0)), each.done ? each.finished : Duration::max());
  return end_of_load.value_or(Duration::max()) >= change.invoked;
}

std::uint64_t open_operations(const World& world) {
  std::uint64_t open = 0;
  for (const NodeId client : world.setup().system_setup.clients) open += world.node(client).outstanding.size();
  return open;
}

}  // namespace

std::uint64_t checks_so_far(const World& world, const WrittenClaims& written) {
  const std::vector<std::string>& generic = world.setup().system->generic_claims;
  std::uint64_t checks = written.checks_that_can_fail();
  for (const ClaimReport& claim : world.claims())
    if (!claim.ignored && claim.info.kind != ClaimKind::sometimes && std::ranges::count(generic, claim.info.name) == 0)
      checks += claim.checks;
  return checks;
}

LoadCounts load_so_far(const World& world) {
  const LoadCounts own = world.setup().parts.load ? world.setup().parts.load() : LoadCounts();
  const LoadCounts& built_in = world.counters().operations;
  return {own.attempted + built_in.attempted, own.succeeded + built_in.succeeded};
}

void Exposure::begin(const Faults& faults) {
  readings_.assign(faults.actions().size(), {});
  may_make_changes_ = may_make_changes(faults.plan());
  note(faults, 0, 0, [] { return 0; });
}

void Exposure::follow_changes(const World& world, const Director::Happening& happening, const WrittenClaims& written) {
  for (; operations_seen_ < world.history().size(); ++operations_seen_) {
    if (!is_change(world, world.history()[operations_seen_])) continue;
    // An effect can come after the reply, but not after the next such operation has begun.
    std::erase_if(awaited_changes_, [&](std::size_t each) { return world.history()[each].done; });
    awaited_changes_.push_back(operations_seen_);
  }
  if (awaited_changes_.empty() || !shows_change(*world.setup().system, happening.effects)) return;
  if (!checks_before_change_) checks_before_change_ = checks_so_far(world, written);
  effective_changes_.insert(effective_changes_.end(), awaited_changes_.begin(), awaited_changes_.end());
  awaited_changes_.clear();
}

std::vector<const OperationRecord*> Exposure::changes_made(const World& world) const {
  std::vector<const OperationRecord*> made;
  for (const std::size_t each : effective_changes_)
    if (world.history()[each].outcome == Outcome::ok) made.push_back(&world.history()[each]);
  return made;
}

void Exposure::note_change(const World& world, const Faults& faults, const WrittenClaims& written) {
  note(faults, load_so_far(world).attempted, open_operations(world), [&] { return checks_so_far(world, written); });
}

void Exposure::note(const Faults& faults, std::uint64_t attempts, std::uint64_t open,
                    const std::function<std::uint64_t()>& checks) {
  seen_ = faults.tally();
  for (; starts_seen_ < faults.starts().size(); ++starts_seen_) {
    const std::uint32_t index = faults.starts()[starts_seen_];
    const Action& action = faults.plan().faults[index];
    if (!counts_as_fault(action)) continue;
    Readings& own = readings_[index];
    if (!own.checks_before) own.checks_before = checks();
    if (own.attempts_before) continue;
    own.attempts_before = attempts - open;
    if (attempts == 0 && !fault_kind(action.verb).is(FaultKind::persists)) awaiting_load_.push_back(index);
  }
  if (attempts > 0) return;
  std::erase_if(awaiting_load_, [&](std::uint32_t index) {
    const bool is_over = faults.state().faults.at(faults.plan().faults[index].id).active == 0;
    if (is_over) readings_[index].attempts_before.reset();
    return is_over;
  });
}

std::optional<std::uint64_t> Exposure::earliest(std::optional<std::uint64_t> Readings::*reading, const World& world,
                                                const Faults& faults) const {
  std::optional<std::uint64_t> least;
  for (std::size_t i = 0; i < readings_.size(); ++i)
    if (const std::optional<std::uint64_t>& own = readings_[i].*reading; own && faults.had_effect(world, i))
      least = std::min(*own, least.value_or(*own));
  return least;
}

bool Exposure::has_met_load(const World& world, const Faults& faults) const {
  const std::optional<std::uint64_t> before = earliest(&Readings::attempts_before, world, faults);
  if (before && load_so_far(world).attempted > *before) return true;
  const std::vector<const OperationRecord*> changes = changes_made(world);
  return !changes.empty() && change_met_load(world, *changes.front());
}

std::uint64_t Exposure::checks_after_fault(const World& world, const Faults& faults,
                                           const WrittenClaims& written) const {
  const std::uint64_t checks = checks_so_far(world, written);  // a checker that gives up takes its count back
  const std::uint64_t before_change = changes_made(world).empty() ? checks : checks_before_change_.value_or(checks);
  return checks - std::min({checks, before_change, earliest(&Readings::checks_before, world, faults).value_or(checks)});
}

}  // namespace orrery::sim
