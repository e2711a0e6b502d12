// Checks that the run left unfinished come first, because they explain the properties that stay open.
#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/spec/record_checker.hpp"
#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/needs.hpp"
#include "sim/run/obligation_parts.hpp"

namespace orrery::sim {
namespace {

/// A scenario accepts this by leaving the assertion out.
constexpr DoubtSpec idle_assertion{"unchecked.assertion", DoubtKind::unexercised, {}};

/// Whether the condition can be true only in a run that includes some fault with a `chance`.
bool needs_optional_fault(const Plan& plan, const Condition& condition) {
  const auto is_optional_fault = [&](const ConditionLiteral& literal) {
    const auto* const atom = std::get_if<FaultAtom>(&literal.atom);
    if (atom == nullptr || literal.negated) return false;
    const auto fault = std::ranges::find(plan.faults, atom->id.text, &Action::id);
    return fault != plan.faults.end() && fault->is_optional();
  };
  return std::ranges::all_of(condition.any_of,
                             [&](const Conjunction& each) { return std::ranges::any_of(each, is_optional_fault); });
}

void list_unfinished_checks(ObligationCollector& run) {
  const bool checker_gave_up =
      run.world.monitor() != nullptr && run.world.monitor()->verdict() == history::Verdict::unknown;
  if (checker_gave_up && run.plan.is_history_optional)
    run.result.remarks.warnings.emplace_back(
        R"(the history was too hard for the default check; add "linearizable" to "check" to require a result)");
  else if (checker_gave_up)
    run.list.raise(doubts::linearizability,
                   "linearizability is undecided: too many operations on one key overlap or have an unknown outcome");
  list_open_deadlines(run);
}

void list_property(ObligationCollector& run, const ClaimReport& claim, bool is_named) {
  const std::string_view name = claim.info.name;
  if (claim.info.kind == ClaimKind::eventually) return list_liveness(run, claim, is_named);
  if (claim.info.kind != ClaimKind::sometimes) {
    std::string reason = fmt::format("{} {}was never evaluated", name, is_named ? R"(is in "check", but )" : "");
    // Without random operations, a scenario uses a system for one purpose, which may not involve each main property.
    if (!is_named && (!run.plan.steps.empty() || run.plan.streams.empty()))
      return run.list.waive(id_of(claim), claim.checks, std::move(reason));
    const bool gave_up = name == linearizable_claim.name && run.list.is_open(doubts::linearizability.name);
    run.list.count(id_of(claim), claim.checks, doubts::property, std::move(reason)).cause =
        gave_up ? doubts::linearizability.name : run.lack_of_load();
  } else if (!contains(run.plan.expect.not_reached, name) &&
             std::ranges::count(run.result.remarks.obligations, id_of(claim), &Obligation::id) == 0) {  // by the system
    run.list.count(id_of(claim), claim.holds ? 1 : 0, doubts::property,
                   fmt::format(R"({} is in "check", but was never reached)", name), claim.info.reached_by);
  }
}

void list_written(ObligationCollector& run, const ClaimReport& claim, const WrittenClaims::State& state) {
  const bool lacks_nodes = !state.never_selected.empty() && claim.checks > 0 && !run.plan.is_minimized;
  if (!lacks_nodes && state.without_value.empty()) return list_property(run, claim, true);
  const std::string why =
      lacks_nodes ? fmt::format("`{}` never selected a node", text_of(state.never_selected.front()))
                  : fmt::format("`{}` never had values to compare", text_of(Atom(*state.without_value.front())));
  const std::string cause = run.first_open({run.first_open_about(topics::field), run.first_open_about(topics::pattern),
                                            run.first_open_about(topics::script), run.stalled});
  run.list
      .count(id_of(claim), 0, doubts::property, fmt::format("{} was not checked, because {}", claim.info.name, why),
             "check the names in it, and that the run gets that far")
      .cause = cause;
}

/// A campaign has to evaluate every assertion that it learns of, but a single run only those that the scenario lists.
void list_assertion(ObligationCollector& run, const ClaimReport& claim) {
  const std::string name(claim.info.name.substr(assertion_prefix.size()));
  const bool is_reachability = claim.info.kind == ClaimKind::sometimes;
  const std::uint64_t met = is_reachability ? std::uint64_t{claim.holds} : claim.checks;
  const auto option = run.plan.system_setup.options.find(assertions_option);
  const bool is_listed =
      option != run.plan.system_setup.options.end() && std::get<Texts>(option->second).contains(name);
  std::string id = id_of(claim);
  std::string reason =
      fmt::format(R"(the assertion "{}" was never {})", name, is_reachability ? "reached" : "evaluated");
  if (run.plan.is_fuzzed()) {
    run.list
        .count(std::move(id), met, idle_assertion, std::move(reason),
               fmt::format(R"(run more seeds; or add "!{}" to "check" to accept this)", claim.info.name))
        .can_dismiss = false;
  } else if (run.plan.runs > 1 || (is_listed && !is_reachability)) {
    run.list.count(std::move(id), met, doubts::property, std::move(reason));
  } else {
    run.list.waive(std::move(id), met, std::move(reason));
  }
}

/// A group has properties for many occasions. Only those that the scenario names or defines, and the system's main
/// ones, are meant to be checked.
void list_properties(ObligationCollector& run) {
  for (const ClaimReport& claim : run.result.claims) {
    const std::string_view name = claim.info.name;
    const bool is_main = contains(run.plan.system->main_claims, name);
    const auto written = std::ranges::find(run.plan.written_claims, name, &WrittenClaim::id);
    if (claim.ignored) {
      if (is_main) run.list.waive(id_of(claim), 0, fmt::format(R"("check" leaves out {})", name));
    } else if (is_assertion(name)) {
      list_assertion(run, claim);
    } else if (written != run.plan.written_claims.end() && claim.info.kind == ClaimKind::sometimes &&
               !run.plan.is_fuzzed() && needs_optional_fault(run.plan, written->condition)) {  // owed like the fault
      run.list.waive(id_of(claim), claim.holds ? 1 : 0, fmt::format("{} was never reached", name));
    } else if (written != run.plan.written_claims.end()) {
      list_written(run, claim,
                   driver_of(run.world).written()[static_cast<std::size_t>(written - run.plan.written_claims.begin())]);
    } else if (const bool is_named = contains(run.plan.named_claims, name);
               is_named || (is_main && has_what_it_needs(run.plan, claim.info.needs))) {
      if (!list_missing_situation(run, claim, is_named)) list_property(run, claim, is_named);
    } else if (name == linearizable_claim.name && run.world.monitor() != nullptr) {
      if (!list_missing_situation(run, claim, false) && run.plan.has_other_runs())  // it makes up for other seeds
        run.list.waive(id_of(claim), claim.checks, "the history was not checked");
    }
  }
}

void list_specifications(ObligationCollector& run) {
  std::set<std::string_view> ignored;
  for (const ClaimReport& claim : run.result.claims)
    if (claim.ignored) ignored.insert(claim.info.name);
  spec::UncheckedRules unchecked(std::move(ignored));
  run.world.recall(unchecked);
  std::ranges::copy(unchecked.lines(), std::back_inserter(run.result.remarks.warnings));
  for (const std::string& name : run.plan.named_claims) {
    std::optional<std::uint64_t> checks;  // nothing if the name is that of no specification
    for (const ClaimReport& claim : run.result.claims)
      if (claim.info.needs == spec::needs_records && claim.info.name.starts_with(name + "."))
        checks = checks.value_or(0) + claim.checks;
    if (checks)
      run.list.count(obligation_id(topics::property, name), *checks, doubts::property,
                     fmt::format(R"("{}" is in "check", but no state record let a rule be checked)", name),
                     "print the records, each as one line of JSON");
  }
}

/// For a scenario that names only groups. With faults, and in a campaign, the evidence covers this.
void list_lack_of_checks(ObligationCollector& run) {
  if (run.plan.is_fuzzed() || run.plan.is_minimized || run.result.remarks.evidence.faults_fired > 0) return;
  bool has_property = false;
  for (const ClaimReport& claim : run.result.claims) {
    if (claim.ignored || claim.info.kind == ClaimKind::sometimes) continue;
    if (claim.checks > 0 || contains(run.plan.named_claims, claim.info.name) || run.list.is_open(id_of(claim))) return;
    has_property |=
        !contains(run.plan.system->generic_claims, claim.info.name) && has_what_it_needs(run.plan, claim.info.needs);
  }
  if (has_property && !run.plan.named_claims.empty() && run.first_open_about("specification").empty())
    run.list.raise(doubts::no_checks, R"(none of the properties in "check" was evaluated)", doubts::property.remedy);
}

}  // namespace

void list_property_obligations(ObligationCollector& run) {
  list_unfinished_checks(run);
  list_properties(run);
  list_specifications(run);
  list_lack_of_checks(run);
}

}  // namespace orrery::sim
