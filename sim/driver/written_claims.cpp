// Most properties are about roles, which rarely change. Those properties are rechecked only after a role change.
#include "sim/driver/written_claims.hpp"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "algorithms/process/visit.hpp"
#include "sim/driver/needed_selectors.hpp"
#include "sim/language/operation_result.hpp"
#include "sim/measure/statistic_names.hpp"
#include "sim/scripting/explain.hpp"

namespace orrery::sim {
namespace {

bool is_news(const ConditionLiteral& literal) {
  return std::holds_alternative<FaultAtom>(literal.atom) || std::holds_alternative<OperationAtom>(literal.atom) ||
         std::holds_alternative<HealedAtom>(literal.atom);
}

/// Such as `facts.Committed >= 5`, or a system's statistic that counts facts.
bool compares_count_of_facts(const ConditionLiteral& literal, const Plan& plan) {
  const auto* comparison = std::get_if<ComparisonAtom>(&literal.atom);
  const auto* path = comparison == nullptr ? nullptr : std::get_if<Path>(&comparison->left);
  if (path == nullptr || !std::holds_alternative<Decimal>(comparison->right) || !is_statistic(plan, *path))
    return false;
  const auto& measures = plan.system->measures;
  const std::size_t measure = measure_called(*plan.system, path->dotted().value_or(""));
  return measure < measures.size() ? measures[measure].kind == MeasureSpec::Kind::count
                                   : path->root.name.text == "facts";
}

bool needs_fact_or_news(const Condition& condition, const Plan& plan) {
  const auto is_fact = [](const ConditionLiteral& each) {
    return !each.negated && std::holds_alternative<FactAtom>(each.atom);
  };
  const auto is_rare = [&](const ConditionLiteral& each) {
    return is_news(each) || compares_count_of_facts(each, plan);
  };
  return std::ranges::all_of(condition.any_of, [&](const Conjunction& all_of) {
    return std::ranges::any_of(all_of, is_fact) || std::ranges::all_of(all_of, is_rare);
  });
}

bool has_fact(const Director::Happening& happening) {
  return std::ranges::any_of(happening.effects,
                             [](const Effect& each) { return std::holds_alternative<Observe>(each); });
}

/// Whether the condition cannot become true until a fault or an operation changes state.
bool waits_for_fault_or_operation(const Condition& condition, const Evaluator& evaluator) {
  return std::ranges::all_of(condition.any_of, [&](const Conjunction& all_of) {
    return std::ranges::any_of(
        all_of, [&](const ConditionLiteral& literal) { return is_news(literal) && !evaluator.is_true(literal, {}); });
  });
}

/// The result of an operation, or a field of nodes that are always there. That no node ever has a role or passes a test
/// may be just what a property says.
bool needs_value(const Expression& side, const Plan& plan) {
  const auto* const path = std::get_if<Path>(&side);
  if (path == nullptr || is_statistic(plan, *path)) return false;
  return operation_of(side) != nullptr ||
         (!path->steps.empty() && path->root.tests.empty() && path->root.members.empty() &&
          path->root.meaning.kind != Meaning::Kind::role);
}

std::vector<const ComparisonAtom*> comparisons_that_need_values(const WrittenClaim& claim, const Plan& plan) {
  std::vector<const ComparisonAtom*> found;
  if (claim.kind != WrittenClaim::Kind::always && claim.kind != WrittenClaim::Kind::never) return found;
  for (const Conjunction& all_of : claim.condition.any_of)
    for (const ConditionLiteral& literal : all_of)
      if (const auto* const each = std::get_if<ComparisonAtom>(&literal.atom))
        if (needs_value(each->left, plan) || needs_value(each->right, plan)) found.push_back(each);
  return found;
}

/// A text is neither less nor greater than a number.
bool has_values(const ComparisonAtom& atom, const Plan& plan, const Evaluator& evaluator) {
  const auto has_value = [&](const Expression& side, const Expression& other) {
    const bool needs_number = std::holds_alternative<Decimal>(other) && atom.comparison != Comparison::equal &&
                              atom.comparison != Comparison::not_equal;
    return !needs_value(side, plan) || std::ranges::any_of(evaluator.values(side), [&](const PathValue& value) {
      return !needs_number || !std::holds_alternative<std::string>(value);
    });
  };
  return has_value(atom.left, atom.right) && has_value(atom.right, atom.left);
}

}  // namespace

WrittenClaims::WrittenClaims(std::shared_ptr<const Plan> plan) : plan_(std::move(plan)) {
  states_.resize(plan_->written_claims.size());
  for (const WrittenClaim& claim : plan_->written_claims)
    depends_.push_back({only_of_faces(claim.condition, *plan_), only_of_roles(claim.condition),
                        needs_fact_or_news(claim.condition, *plan_)});
  for (std::size_t i = 0; i < states_.size(); ++i) {
    states_[i].without_value = comparisons_that_need_values(plan_->written_claims[i], *plan_);
    states_[i].never_selected = needed_selectors(plan_->written_claims[i], *plan_);
  }
}

void WrittenClaims::judge(World& world, const RunState& run, const Director::Happening& happening, bool roles_differ) {
  if (!all_have_booted(world)) return;
  const Evaluator evaluator(world, *plan_, run);
  const bool faces = faces_may_differ(world, happening);
  const bool has_news = std::exchange(has_news_, false);
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const WrittenClaim& claim = plan_->written_claims[i];
    State& state = states_[i];
    if (faces || !depends_[i].on_faces)
      std::erase_if(state.never_selected, [&](const Nodes& each) {
        return !evaluator.nodes(each, [](std::uint32_t) { return 0U; }).empty();
      });
    if (claim.kind == WrittenClaim::Kind::settles) {
      judge_settling(world, run, happening, i, faces || !depends_[i].on_faces);
      continue;
    }
    const bool eventually = claim.kind == WrittenClaim::Kind::eventually;
    const bool settled = state.coming.is_settled(world.quiet());
    if (!faces && (!eventually || settled) && depends_[i].on_faces)
      continue;  // a pending time limit may expire at any event
    ++state.checks;
    std::erase_if(state.without_value,
                  [&](const ComparisonAtom* each) { return has_values(*each, *plan_, evaluator); });
    // A reachability property that was reached needs no further checks.
    if (claim.kind == WrittenClaim::Kind::sometimes && (state.holds || state.asleep)) continue;
    const bool waits = claim.kind == WrittenClaim::Kind::sometimes || claim.kind == WrittenClaim::Kind::never;
    if (waits && depends_[i].on_facts && !has_news && !has_fact(happening)) continue;
    if (eventually) state.holds = state.coming.holds(world.quiet());
    if (eventually && world.quiet_since() > world.now() && is_momentary(claim.condition) &&
        evaluator.holds(claim.condition, happening))
      state.too_early = world.now();
    if (eventually && (settled || world.quiet_since() > world.now())) continue;
    if (!eventually && depends_[i].on_roles && !roles_differ) continue;  // as at the event before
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

bool WrittenClaims::awaits_liveness(const World& world) const {
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const WrittenClaim& claim = plan_->written_claims[i];
    if (claim.kind == WrittenClaim::Kind::eventually && !states_[i].coming.is_settled(world.quiet())) return true;
    if (claim.kind == WrittenClaim::Kind::settles && world.now() - world.quiet().deadlines_start() <= claim.within)
      return true;
  }
  return false;
}

void WrittenClaims::hear_news(const World& world, const RunState& run) {
  has_news_ = true;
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
  if (world.quiet_since() > world.now() || world.now() - world.quiet().deadlines_start() <= written.within) return;
  ++state.checks;
  if (held && state.holds) return;
  std::string evidence = held ? "did not stay true" : "not true within " + print_duration(written.within);
  evidence += ": " + text_of(written.condition);
  if (!state.holds) evidence += " (" + why_false(world, *plan_, run, written.condition, happening) + ")";
  world.fail({written.id, held ? happening.node : no_node, world.now(), world.events(), std::move(evidence)});
}

std::uint64_t WrittenClaims::checks_that_can_fail() const {
  std::uint64_t checks = 0;
  for (std::size_t i = 0; i < states_.size(); ++i)
    if (plan_->written_claims[i].claim_kind() != ClaimKind::sometimes) checks += states_[i].checks;
  return checks;
}

}  // namespace orrery::sim
