// A single run owes the evidence for what its scenario has: one without faults is a fair question about the good case.
// A fuzzing campaign stands for "it survives faults", so its runs owe all of it.
#include "sim/run/run_remarks.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/spec/specifications.hpp"
#include "sim/faults/plan_director.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {
namespace {

bool breaks_something(const Action& action) { return !fault_kind(action.verb).is(FaultKind::benign); }

bool is_unmet_liveness(const ClaimReport& claim) {
  const bool lacks_records = claim.info.needs == spec::needs_records && claim.checks == 0;
  return claim.info.kind == ClaimKind::eventually && !claim.ignored && !claim.holds && !lacks_records;
}

PassEvidence evidence_of_run(const Plan& plan, const World& world, const RunResult& result) {
  PassEvidence evidence{.operations_succeeded = load_so_far(world).succeeded};
  for (std::size_t i = 0; i < plan.faults.size(); ++i)
    if (breaks_something(plan.faults[i]))  // a rule for messages counts once, and only if it met one
      evidence.faults_fired += std::min(result.faults[i].fired, faults_of(world).actions()[i].fired);
  if (evidence.faults_fired > 0) evidence.checks_after_fault = director_of(world).checks_after_fault(world);
  return evidence;
}

/// Finds what a run without a violation leaves open.
class PassReview {
 public:
  PassReview(const Plan& plan, const World& world, RunResult& result) : plan_(plan), world_(world), result_(result) {}

  void run() {
    const bool gave_up = world_.monitor() != nullptr && world_.monitor()->verdict() == history::Verdict::unknown;
    if (gave_up)
      raise(doubts::linearizability,
            "linearizability is undecided: too many operations on one key overlap or have an unknown outcome");
    review_late_recovery();
    review_pending_fault();
    review_pins();
    review_records();
    for (const ClaimReport& claim : result_.claims)
      if (!gave_up || claim.info.name != linearizable_claim.name) review_property(claim);
    review_faults();
    review_evidence();
  }

 private:
  void raise(const DoubtSpec& spec, std::string reason, std::string_view remedy = {}) {
    raise_doubt(result_.remarks, plan_.system_setup.stances, spec, std::move(reason), remedy);
  }

  [[nodiscard]] bool is_written(const ClaimReport& claim) const {
    return std::ranges::count(plan_.written_claims, claim.info.name, &WrittenClaim::id) > 0;
  }

  [[nodiscard]] std::string remedy_for_short_run(std::string_view property) const {
    const auto deadline = std::ranges::find(plan_.deadlines, property, &DefaultDeadline::property);
    return fmt::format(R"(set a longer "{}": after the faults, the property has {})",
                       plan_.calm > Duration(0) ? "recovery" : "duration",
                       deadline == plan_.deadlines.end() ? R"(the time in its "within")" : deadline->text());
  }

  /// A time limit that is longer than the rest of the run cannot expire, so a stuck system would pass silently.
  void review_late_recovery() {
    if (plan_.steps_only || plan_.system->runs_programs || world_.quiet_since() > world_.now()) return;
    const auto open = std::ranges::find_if(result_.claims, [](const ClaimReport& claim) {
      return is_unmet_liveness(claim) && claim.checks > 0 && !claim.excused;
    });
    if (open != result_.claims.end())
      raise(doubts::liveness,
            fmt::format("{} was still false when the run ended, before its time limit", open->info.name),
            remedy_for_short_run(open->info.name));
    else if (director_of(world_).early_end().needed_grace())
      result_.remarks.warnings.emplace_back(
          "the system recovered only in the grace period; if many seeds do, it is too slow");
  }

  /// Time limits start after the last fault. Without a recovery period, a fault that may still come keeps them from
  /// starting at all.
  void review_pending_fault() {
    const Faults& faults = faults_of(world_);
    const bool promises_liveness = plan_.budget.kind != Budget::Kind::none || plan_.system->runs_programs;
    if (plan_.calm > Duration(0) || plan_.steps_only || !promises_liveness || faults.state().healed) return;
    const auto unmet = std::ranges::find_if(result_.claims, is_unmet_liveness);
    if (unmet == result_.claims.end()) return;
    for (std::size_t i = 0; i < plan_.faults.size(); ++i)
      if (!plan_.faults[i].is_step && !faults.actions()[i].exhausted)
        return raise(doubts::liveness,
                     fmt::format(R"({} was not checked, because the fault "{}" could still start when the run ended)",
                                 unmet->info.name, plan_.faults[i].id));
  }

  /// Systems do not declare their call sites, so only a run can reveal a misspelled one.
  void review_pins() {
    std::vector<std::string>& warnings = result_.remarks.warnings;
    for (const Action& action : plan_.faults) {
      if (action.verb != Verb::pin) continue;
      const Pin& pin = action.pin;
      const auto node = std::ranges::find(plan_.nodes, pin.node, &NodeSetup::name) - plan_.nodes.begin();
      if (!world_.has_unused_pin({static_cast<std::uint32_t>(node)}, Site(pin.site))) continue;
      std::string warning =
          fmt::format(R"(a pin of "{}.{}" had no effect: the node never made that random choice)", pin.node, pin.site);
      if (std::ranges::count(warnings, warning) == 0) warnings.push_back(std::move(warning));
    }
  }

  void review_records() {
    std::set<std::string_view> ignored;
    for (const ClaimReport& claim : result_.claims)
      if (claim.ignored) ignored.insert(claim.info.name);
    spec::UncheckedRules unchecked(std::move(ignored));
    world_.recall(unchecked);
    std::ranges::copy(unchecked.lines(), std::back_inserter(result_.remarks.warnings));
    for (const std::string& name : plan_.named_claims) review_specification(name);
  }

  void review_specification(const std::string& name) {
    std::optional<std::uint64_t> checks;  // nothing if the name is that of no specification
    for (const ClaimReport& claim : result_.claims)
      if (claim.info.needs == spec::needs_records && claim.info.name.starts_with(name + "."))
        checks = checks.value_or(0) + claim.checks;
    if (checks == 0U)
      raise(doubts::property, fmt::format(R"("{}" is in "check", but no state record let a rule be checked)", name),
            "print the records, each as one line of JSON");
  }

  /// A group has properties for many occasions, but one that the scenario names by itself is meant to be checked.
  void review_property(const ClaimReport& claim) {
    if (claim.ignored || claim.info.kind == ClaimKind::sometimes) return;
    const std::string_view name = claim.info.name;
    if (is_assertion(name)) {
      const auto listed = plan_.system_setup.options.find(assertions_option);
      const std::string own_name(name.substr(assertion_prefix.size()));
      if (claim.checks == 0 && listed != plan_.system_setup.options.end() &&
          std::get<Texts>(listed->second).contains(own_name))
        raise(doubts::property, fmt::format(R"(the assertion "{}" was never evaluated)", own_name));
    } else if (is_written(claim) || std::ranges::count(plan_.named_claims, name) > 0) {
      if (claim.checks == 0)
        raise(doubts::property, fmt::format(R"({} is in "check", but was never evaluated)", name));
      else if (is_unmet_liveness(claim) && !has_raised(doubts::liveness))
        raise(doubts::property, fmt::format(R"({} is in "check", but neither came true nor ran out of time)", name),
              doubts::liveness.remedy);
    }
  }

  [[nodiscard]] bool has_raised(const DoubtSpec& spec) const {
    return std::ranges::count(result_.remarks.doubts, spec.name, &Doubt::name) > 0;
  }

  void review_faults() {
    Remarks own;  // in a swarm most seeds lack some fault, which is not worth a warning
    for (const FaultReport& fault : result_.faults)
      if (fault.must_fire && fault.fired == 0)
        raise_doubt(own, plan_.system_setup.stances, doubts::fault,
                    fmt::format(R"(the fault "{}" never fired)", fault.id));
    std::ranges::move(own.doubts, std::back_inserter(result_.remarks.doubts));
  }

  void review_evidence() {
    const PassEvidence& evidence = result_.remarks.evidence;
    const bool has_faults = std::ranges::any_of(plan_.faults, breaks_something);
    const auto& own_load = world_.setup().parts.load;
    const bool has_load = !plan_.streams.empty() || (own_load && own_load().attempted > 0);
    const bool owes_faults = plan_.is_fuzzed || (has_faults && !plan_.is_minimized);
    const bool owes_load = plan_.is_fuzzed ? !plan_.system->workloads.empty() : has_load;
    const EvidenceAdvice& advice = plan_.system->evidence_advice;

    if (owes_faults && evidence.faults_fired == 0)
      raise(doubts::no_faults, "no fault fired", has_faults ? advice.late_faults : R"(add "faults")");
    if (owes_load && evidence.operations_succeeded == 0 && (owes_faults || load_so_far(world_).attempted > 0))
      raise(doubts::no_load, "no operation succeeded", has_load ? "find out why with --diagram" : advice.no_load);
    else if (owes_load && evidence.faults_fired > 0 && !director_of(world_).exposure().has_met_load(world_))
      raise(doubts::no_load, "no fault fired while the load ran", advice.short_load);
    if (evidence.faults_fired > 0 && evidence.checks_after_fault == 0)
      raise(doubts::no_checks, "nothing was checked after a fault", advice.no_checks);
    else if (plan_.is_fuzzed && director_of(world_).checks(world_) == 0)
      raise(doubts::no_checks, "nothing was checked", advice.no_checks);
  }

  const Plan& plan_;
  const World& world_;
  RunResult& result_;
};

}  // namespace

void add_remarks(const Plan& plan, const World& world, RunResult& result) {
  Remarks& remarks = result.remarks;
  if (world.setup().parts.remark) world.setup().parts.remark(world, remarks);
  remarks.evidence = evidence_of_run(plan, world, result);
  if (result.outcome == RunOutcome::pass && !result.cut_short) return PassReview(plan, world, result).run();
  remarks.warnings.clear();
  remarks.doubts.clear();
  if (result.outcome == RunOutcome::pass)
    remarks.doubts.push_back({"unchecked.end", DoubtKind::unfinished,
                              "the run was stopped early, so the checks at its end were skipped", "leave out --until"});
}

}  // namespace orrery::sim
