// The counters only grow, so one reading at the start of each fault and one at the end are enough.
#include "sim/driver/exposure.hpp"

#include <algorithm>
#include <utility>

#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {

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
  note(faults, 0, [] { return 0; });
}

void Exposure::note_change(const World& world, const Faults& faults, const WrittenClaims& written) {
  note(faults, load_so_far(world).attempted, [&] { return checks_so_far(world, written); });
}

void Exposure::note(const Faults& faults, std::uint64_t attempts, const std::function<std::uint64_t()>& checks) {
  seen_ = faults.tally();
  for (std::size_t i = 0; i < readings_.size(); ++i) {
    Readings& own = readings_[i];
    const Action& action = faults.plan().faults[i];
    if (faults.actions()[i].fired == 0 || fault_kind(action.verb).is(FaultKind::benign)) continue;
    const bool has_started = std::exchange(own.fired, faults.actions()[i].fired) < faults.actions()[i].fired;
    if (!own.checks_before) own.checks_before = checks();
    if (attempts == 0 && faults.state().faults.at(action.id).active == 0)
      own.attempts_before.reset();
    else if (has_started && !own.attempts_before)
      own.attempts_before = attempts;
  }
}

std::optional<std::uint64_t> Exposure::earliest(std::optional<std::uint64_t> Readings::*reading, const World& world,
                                                const Faults& faults) const {
  std::optional<std::uint64_t> least;
  for (std::size_t i = 0; i < readings_.size(); ++i)
    if (const std::optional<std::uint64_t>& own = readings_[i].*reading; own && faults.fired(world, i) > 0)
      least = std::min(*own, least.value_or(*own));
  return least;
}

bool Exposure::has_met_load(const World& world, const Faults& faults) const {
  const std::optional<std::uint64_t> before = earliest(&Readings::attempts_before, world, faults);
  return before && load_so_far(world).attempted > *before;
}

std::uint64_t Exposure::checks_after_fault(const World& world, const Faults& faults,
                                           const WrittenClaims& written) const {
  const std::uint64_t checks = checks_so_far(world, written);  // a checker that gives up takes its count back
  return checks - std::min(checks, earliest(&Readings::checks_before, world, faults).value_or(checks));
}

}  // namespace orrery::sim
