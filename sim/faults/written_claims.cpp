// Most properties are about roles, which rarely change. Those properties are rechecked only after a role change.
#include "sim/faults/written_claims.hpp"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "algorithms/process/visit.hpp"
#include "sim/faults/explain.hpp"

namespace orrery::sim {
namespace {

/// Whether the condition cannot become true until a fault or an operation changes state.
bool waits_for_fault_or_operation(const Condition& condition, const Evaluator& evaluator) {
  return std::ranges::all_of(condition.any_of, [&](const Conjunction& all_of) {
    return std::ranges::any_of(all_of, [&](const ConditionLiteral& literal) {
      const bool is_news = std::holds_alternative<FaultAtom>(literal.atom) ||
                           std::holds_alternative<OperationAtom>(literal.atom) ||
                           std::holds_alternative<HealedAtom>(literal.atom);
      return is_news && !evaluator.is_true(literal, {});
    });
  });
}

}  // namespace

WrittenClaims::WrittenClaims(std::shared_ptr<const Plan> plan) : plan_(std::move(plan)) {
  states_.resize(plan_->written_claims.size());
  for (const WrittenClaim& claim : plan_->written_claims) {
    of_faces_.push_back(only_of_faces(claim.condition, *plan_));
    of_roles_.push_back(only_of_roles(claim.condition));
  }
}

void WrittenClaims::judge(World& world, const RunState& run, const Director::Happening& happening, bool roles_differ) {
  if (!all_have_booted(world)) return;
  const Evaluator evaluator(world, *plan_, run);
  const bool faces = faces_may_differ(world, happening);
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const WrittenClaim& claim = plan_->written_claims[i];
    State& state = states_[i];
    if (claim.kind == WrittenClaim::Kind::settles) {
      judge_settling(world, run, happening, i, faces || !of_faces_[i]);
      continue;
    }
    const bool eventually = claim.kind == WrittenClaim::Kind::eventually;
    const bool settled = state.coming.is_settled(world.quiet());
    if (!faces && (!eventually || settled) && of_faces_[i]) continue;  // a pending time limit may expire at any event
    ++state.checks;
    // A reachability property that was reached needs no further checks.
    if (claim.kind == WrittenClaim::Kind::sometimes && (state.holds || state.asleep)) continue;
    if (eventually) state.holds = state.coming.holds(world.quiet());
    if (eventually && world.quiet_since() > world.now() && is_momentary(claim.condition) &&
        evaluator.holds(claim.condition, happening))
      state.too_early = world.now();
    if (eventually && (settled || world.quiet_since() > world.now())) continue;
    if (!eventually && of_roles_[i] && !roles_differ) continue;  // as at the event before
    const bool holds = evaluator.holds(claim.condition, happening);
    const auto fall = [&](NodeId node, const std::string& how) {
      const auto why = holds ? why_true : why_false;
      const std::string reason =
          state.too_early
              ? fmt::format("it was true at {}, before the faults ended at {}, and only what follows counts",
                            print_duration(std::chrono::floor<std::chrono::milliseconds>(*state.too_early)),
                            print_duration(world.quiet_since()))
              : why(world, *plan_, run, claim.condition, happening);
      world.fail({claim.id, node, world.now(), world.events(),
                  fmt::format("{}{} ({})", how, text_of(claim.condition), reason)});
    };
    if (eventually) {
      if (!state.coming.judge(holds, world.quiet(), world.now(), claim.within))
        fall(no_node, "not true within " + print_duration(claim.within) + ": ");
      state.holds = state.coming.holds(world.quiet());
    } else if (claim.kind == WrittenClaim::Kind::sometimes) {
      state.holds = holds;
    } else if (holds != (claim.kind == WrittenClaim::Kind::always)) {
      fall(happening.node, "");
    }
  }
}

void WrittenClaims::hear_news(const World& world, const RunState& run) {
  const Evaluator evaluator(world, *plan_, run);
  for (std::size_t i = 0; i < states_.size(); ++i)
    states_[i].asleep = waits_for_fault_or_operation(plan_->written_claims[i].condition, evaluator);
}

/// State is constant between events, so a condition that becomes true in the first event after the time limit was false
/// at the limit.
void WrittenClaims::judge_settling(World& world, const RunState& run, const Director::Happening& happening,
                                   std::size_t claim, bool may_differ) {
  const WrittenClaim& written = plan_->written_claims[claim];
  State& state = states_[claim];
  const bool held = state.holds;
  if (may_differ) state.holds = Evaluator(world, *plan_, run).holds(written.condition, happening);
  if (world.quiet_since() > world.now() || world.now() - world.quiet_since() <= written.within) return;
  ++state.checks;
  if (held && state.holds) return;
  std::string evidence = held ? "did not stay true" : "not true within " + print_duration(written.within);
  evidence += ": " + text_of(written.condition);
  if (!state.holds) evidence += " (" + why_false(world, *plan_, run, written.condition, happening) + ")";
  world.fail({written.id, held ? happening.node : no_node, world.now(), world.events(), std::move(evidence)});
}

}  // namespace orrery::sim
