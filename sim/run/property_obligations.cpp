// Checks that the run left unfinished come first, because they explain the properties that stay open.
#include "sim/run/property_obligations.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/spec/record_checker.hpp"
#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/needs.hpp"

namespace orrery::sim {
namespace {

/// A scenario accepts this by leaving the assertion out.
constexpr DoubtSpec idle_assertion{"unchecked.assertion", DoubtKind::unexercised, {}};

bool is_unmet_liveness(const ClaimReport& claim) {
  const bool lacks_records = claim.info.needs == spec::needs_records && claim.checks == 0;
  return claim.info.kind == ClaimKind::eventually && !claim.ignored && !claim.holds && !lacks_records;
}

class PropertyObligations {
 public:
  explicit PropertyObligations(ObligationCollector& run) : run_(run) {}

  void list() {
    list_unfinished_checks();
    list_properties();
    list_specifications();
  }

 private:
  /// Without random operations, a scenario uses a system for one purpose, which may not involve each main property.
  [[nodiscard]] bool is_scripted() const { return plan_.streams.empty(); }

  void list_unfinished_checks() {
    const bool checker_gave_up =
        world_.monitor() != nullptr && world_.monitor()->verdict() == history::Verdict::unknown;
    if (checker_gave_up && plan_.is_history_optional)
      result_.remarks.warnings.emplace_back(
          R"(the history was too hard for the default check; add "linearizable" to "check" to require a result)");
    else if (checker_gave_up)
      list_.raise(doubts::linearizability,
                  "linearizability is undecided: too many operations on one key overlap or have an unknown outcome");
    list_late_recovery();
    list_pending_fault();
  }

  [[nodiscard]] std::string remedy_for_short_run(std::string_view property) const {
    const auto deadline = std::ranges::find(plan_.deadlines, property, &DefaultDeadline::property);
    return fmt::format(R"(set a longer "{}": after the faults, the property has {})",
                       plan_.calm > Duration(0) ? "recovery" : "duration",
                       deadline == plan_.deadlines.end() ? R"(the time in its "within")" : deadline->text());
  }

  /// A time limit that is longer than the rest of the run cannot expire, so a stuck system would pass silently.
  void list_late_recovery() {
    if (plan_.steps_only || plan_.system->runs_programs || world_.quiet_since() > world_.now()) return;
    const auto open = std::ranges::find_if(result_.claims, [](const ClaimReport& claim) {
      return is_unmet_liveness(claim) && claim.checks > 0 && !claim.excused;
    });
    if (open != result_.claims.end())
      list_.raise(doubts::liveness,
                  fmt::format("{} was still false when the run ended, before its time limit", open->info.name),
                  remedy_for_short_run(open->info.name));
    else if (driver_of(world_).early_end().needed_grace())
      result_.remarks.warnings.emplace_back(
          "the system recovered only in the grace period; if many seeds do, it is too slow");
  }

  /// Time limits start after the last fault. Without a recovery period, a fault that may still come keeps them from
  /// starting at all.
  void list_pending_fault() {
    const bool promises_liveness = plan_.budget.kind != Budget::Kind::none || plan_.system->runs_programs;
    if (plan_.calm > Duration(0) || plan_.steps_only || !promises_liveness || faults_.state().healed) return;
    const auto unmet = std::ranges::find_if(result_.claims, is_unmet_liveness);
    if (unmet == result_.claims.end()) return;
    for (std::size_t i = 0; i < plan_.faults.size(); ++i) {
      if (plan_.faults[i].is_step || faults_.actions()[i].exhausted) continue;
      list_
          .raise(doubts::liveness,
                 fmt::format(R"({} was not checked, because the fault "{}" could still start when the run ended)",
                             unmet->info.name, plan_.faults[i].id))
          .cause = obligation_id(topics::fault, plan_.faults[i].id);
      return;
    }
  }

  /// A group has properties for many occasions. Only those that the scenario names or defines, and the system's main
  /// ones, are meant to be checked.
  void list_properties() {
    for (const ClaimReport& claim : result_.claims) {
      const std::string_view name = claim.info.name;
      const bool is_named = std::ranges::count(plan_.named_claims, name) > 0 ||
                            std::ranges::count(plan_.written_claims, name, &WrittenClaim::id) > 0;
      const bool is_main = std::ranges::count(plan_.system->main_claims, name) > 0;
      if (is_assertion(name) && !claim.ignored)
        list_assertion(claim);
      else if (is_main && claim.ignored)
        list_.waive(obligation_id(topics::property, name), 0, fmt::format(R"("check" leaves out {})", name));
      else if (!claim.ignored && (is_named || (is_main && has_what_it_needs(plan_, claim.info.needs))))
        list_property(claim, is_named);
    }
  }

  [[nodiscard]] const ComparisonAtom* comparison_without_value(std::string_view property) const {
    for (std::size_t i = 0; i < plan_.written_claims.size(); ++i)
      if (const auto& idle = driver_of(world_).written()[i].without_value;
          plan_.written_claims[i].id == property && !idle.empty())
        return idle.front();
    return nullptr;
  }

  void list_property(const ClaimReport& claim, bool is_named) {
    const std::string_view name = claim.info.name;
    std::string id = obligation_id(topics::property, name);
    if (claim.info.kind == ClaimKind::eventually) return list_liveness(claim, is_named);
    if (const ComparisonAtom* const idle = comparison_without_value(name)) {
      list_
          .count(
              std::move(id), 0, doubts::property,
              fmt::format("{} was not checked, because `{}` never had values to compare", name, text_of(Atom(*idle))),
              "check the names in it, and that the run produces these values")
          .cause = run_.first_open({run_.first_open_about(topics::field), run_.first_open_about(topics::script)});
    } else if (claim.info.kind != ClaimKind::sometimes) {
      std::string reason = fmt::format("{} {}was never evaluated", name, is_named ? R"(is in "check", but )" : "");
      if (!is_named && (!plan_.steps.empty() || is_scripted()))
        return list_.waive(std::move(id), claim.checks, std::move(reason));
      const bool gave_up = name == linearizable_claim.name && list_.is_open(doubts::linearizability.name);
      list_.count(std::move(id), claim.checks, doubts::property, std::move(reason)).cause =
          gave_up ? doubts::linearizability.name : run_.lack_of_load();
    } else if (!contains(plan_.expect.not_reached, name)) {
      if (std::ranges::count(result_.remarks.obligations, id, &Obligation::id) > 0) return;  // the system counts it
      std::string reason = fmt::format(R"({} is in "check", but was never reached)", name);
      list_.count(std::move(id), claim.holds ? 1 : 0, doubts::property, std::move(reason), claim.info.reached_by);
    }
  }

  /// Why a liveness property neither came true nor ran out of time.
  struct Undecided {
    std::string why;
    std::string remedy;
    bool was_idle = false;  ///< nothing was wrong, and nothing waited for it
  };

  [[nodiscard]] Undecided why_undecided(const ClaimReport& claim) const {
    if (plan_.budget.kind == Budget::Kind::none && !plan_.system->runs_programs)
      return {R"("budget" is "none")", R"(set a "budget", or let all faults end)"};
    if (world_.quiet_since() > world_.now())
      return {"the faults had not ended when the run did", std::string(doubts::liveness.remedy)};
    if (!claim.excused && claim.checks > 0)
      return {"the run ended before its time limit", remedy_for_short_run(claim.info.name)};
    std::vector<std::string_view> lost;
    for (const NodeId node : every_node_but_clients())
      if (world_.parted(node, node)) lost.push_back(world_.name(node));
    if (lost.empty())
      return {"nothing called for it after the faults", "let the load go on after the faults, and end all partitions",
              faults_.in_force() == 0};
    return {fmt::format("it is not promised while {} {} out of service", fmt::join(lost, ", "),
                        lost.size() == 1 ? "is" : "are"),
            "let enough nodes come back"};
  }

  [[nodiscard]] std::vector<NodeId> every_node_but_clients() const {
    std::vector<NodeId> nodes = plan_.system_setup.servers;
    for (const auto& [group, members] : plan_.system_setup.added) std::ranges::copy(members, std::back_inserter(nodes));
    return nodes;
  }

  void list_liveness(const ClaimReport& claim, bool is_named) {
    std::string id = obligation_id(topics::property, claim.info.name);
    if (claim.holds) return list_.waive(std::move(id), 1, "");
    const auto [why, remedy, was_idle] = why_undecided(claim);
    std::string reason =
        is_named && claim.checks == 0
            ? fmt::format(R"({} is in "check", but was never evaluated)", claim.info.name)
            : fmt::format("{} neither came true nor ran out of time, because {}", claim.info.name, why);
    // Steps show one particular run, and without a budget a system owes safety only.
    const bool is_excused = !plan_.steps.empty() || plan_.is_minimized || plan_.budget.kind == Budget::Kind::none;
    if (!is_named && (is_excused || (was_idle && is_scripted())))
      return list_.waive(std::move(id), 0, std::move(reason));
    std::string cause = run_.first_open({doubts::liveness.name, run_.stalled});
    const bool is_known = list_.is_open(doubts::liveness.name) || !is_named;
    list_.count(id, 0, is_known ? doubts::never_came_true : doubts::property, std::move(reason), remedy).cause = cause;
    if (run_.stalled.empty()) run_.stalled = std::move(id);
  }

  /// A campaign has to evaluate every assertion that it learns of, but a single run only those that the scenario lists.
  void list_assertion(const ClaimReport& claim) {
    const std::string name(claim.info.name.substr(assertion_prefix.size()));
    const bool is_reachability = claim.info.kind == ClaimKind::sometimes;
    const std::uint64_t met = is_reachability ? std::uint64_t{claim.holds} : claim.checks;
    const auto option = plan_.system_setup.options.find(assertions_option);
    const bool is_listed = option != plan_.system_setup.options.end() && std::get<Texts>(option->second).contains(name);
    std::string id = obligation_id(topics::property, claim.info.name);
    std::string reason =
        fmt::format(R"(the assertion "{}" was never {})", name, is_reachability ? "reached" : "evaluated");
    if (plan_.is_fuzzed()) {
      list_
          .count(std::move(id), met, idle_assertion, std::move(reason),
                 fmt::format(R"(run more seeds; or add "!{}" to "check" to accept this)", claim.info.name))
          .can_dismiss = false;
    } else if (plan_.runs > 1 || (is_listed && !is_reachability)) {
      list_.count(std::move(id), met, doubts::property, std::move(reason));
    } else {
      list_.waive(std::move(id), met, std::move(reason));
    }
  }

  void list_specifications() {
    std::set<std::string_view> ignored;
    for (const ClaimReport& claim : result_.claims)
      if (claim.ignored) ignored.insert(claim.info.name);
    spec::UncheckedRules unchecked(std::move(ignored));
    world_.recall(unchecked);
    std::ranges::copy(unchecked.lines(), std::back_inserter(result_.remarks.warnings));
    for (const std::string& name : plan_.named_claims) {
      std::optional<std::uint64_t> checks;  // nothing if the name is that of no specification
      for (const ClaimReport& claim : result_.claims)
        if (claim.info.needs == spec::needs_records && claim.info.name.starts_with(name + "."))
          checks = checks.value_or(0) + claim.checks;
      if (checks)
        list_.count(obligation_id(topics::property, name), *checks, doubts::property,
                    fmt::format(R"("{}" is in "check", but no state record let a rule be checked)", name),
                    "print the records, each as one line of JSON");
    }
  }

  ObligationCollector& run_;
  const Plan& plan_ = run_.plan;
  const World& world_ = run_.world;
  const Faults& faults_ = faults_of(run_.world);
  RunResult& result_ = run_.result;
  ObligationWriter& list_ = run_.list;
};

}  // namespace

void list_property_obligations(ObligationCollector& run) { PropertyObligations(run).list(); }

}  // namespace orrery::sim
