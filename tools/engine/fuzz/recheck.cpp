// Each stage is a small campaign. A run that fails in another way may hide the bug, so it does not count as a pass.
#include "tools/engine/fuzz/recheck.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/scenario/error.hpp"
#include "tools/base/console/text.hpp"
#include "tools/engine/replay/replay_note.hpp"
#include "tools/engine/replay/variations.hpp"
#include "tools/engine/signature/cause.hpp"
#include "tools/engine/signature/failure_signature.hpp"
#include "tools/engine/verdict/tally_json.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t varied_runs_of_binaries = 24;
constexpr std::uint64_t varied_runs = 120;

class Rechecker {
 public:
  Rechecker(const scenario::Scenario& saved, const RecheckSettings& settings)
      : saved_(saved), settings_(settings), result_{label_of(saved.plan), read_origin(saved)} {}

  Recheck run() && {
    if (result_.origin.claim == campaign::nondeterminism) {
      result_.reason = "its runs differed from each other, which `run --verify-determinism` checks";
      return std::move(result_);
    }
    result_.changed = changes_since(result_.origin);
    const OriginalScenario& original = result_.origin.original;
    const std::vector<scenario::Scenario> versions =
        original.label.empty() ? std::vector{expecting_pass(saved_)}
                               : load_originals(saved_, original, settings_.set, settings_.load, result_.warnings);
    if (original.label.empty())
      result_.warnings.insert("this file has no original scenario, so only its own seeds are tried");
    if (const std::optional<scenario::Scenario> current = with_current_settings(versions))
      if (!replay(*current) || !vary(*current)) return std::move(result_);
    if (versions.empty())
      result_.reason = fmt::format("its original scenario, {}, was not found, and neither was {}", original.label,
                                   manifest_path(saved_.file).string());
    else if (std::ranges::all_of(versions, [this](const scenario::Scenario& each) { return fuzz(each); }))
      conclude(versions.back());
    return std::move(result_);
  }

 private:
  using Clock = std::chrono::steady_clock;

  /// The saved scenario, expecting to pass, with the settings that have changed in the original. Nothing if they do not
  /// fit it.
  std::optional<scenario::Scenario> with_current_settings(const std::vector<scenario::Scenario>& versions) try {
    const OriginalScenario& original = result_.origin.original;
    const trace::Json earlier = original.copy.contains("system") ? original.copy.at("system") : original.system;
    const trace::Json now = versions.empty() ? earlier : scenario_json(versions.front()).at("system");
    if (!earlier.is_object() || earlier == now) return expecting_pass(saved_);
    if (!sim::backend_of(*saved_.system).runs_binaries) {
      if (settings_.set.empty())
        result_.changed.push_back(fmt::format(R"("system" has changed in {}, and is used here)", original.label));
      return with_changed_settings(expecting_pass(saved_), earlier, now);
    }
    if (settings_.set.empty())
      result_.warnings.insert(fmt::format(
          R"("system" has changed in {}; if that is the fix, the saved file needs it too)", original.label));
    return expecting_pass(saved_);
  } catch (const scenario::BadScenario&) {
    result_.warnings.insert("the saved run does not fit the settings of the original scenario, so it was not replayed");
    return std::nullopt;
  }

  /// These return whether the search goes on.
  bool replay(const scenario::Scenario& current) {
    result_.stages.push_back({RecheckStage::Kind::replay, 1});
    return search({current}, saved_.plan.seed, 1, {});
  }

  bool vary(const scenario::Scenario& current) {
    if (saved_.plan.steps_only) return true;  // it has no timing
    const std::vector<scenario::Scenario> variations = timing_variations(current);
    const std::uint64_t seeds =
        (sim::backend_of(*saved_.system).runs_binaries ? varied_runs_of_binaries : varied_runs) / variations.size();
    result_.stages.push_back({RecheckStage::Kind::variations, seeds * variations.size()});
    return search(variations, saved_.plan.seed, seeds, {});
  }

  [[nodiscard]] bool has_one_run(const scenario::Scenario& whole) const {
    return whole.plan.quiet && result_.origin.original.strategy.kind == sim::StrategyKind::random;
  }

  [[nodiscard]] FailureRate original_rate() const {
    return trusted_rate(result_.origin.original.rate, result_.origin.original.seed);
  }

  bool fuzz(const scenario::Scenario& whole) {
    const OriginalScenario& original = result_.origin.original;
    const std::uint64_t needed =
        has_one_run(whole)
            ? 1
            : settings_.seeds.value_or(seeds_to_confirm_fix(original_rate(), settings_.confidence_percent));
    const RecheckStage& stage = result_.stages.emplace_back(RecheckStage{RecheckStage::Kind::original, needed});
    pooled_.push_back(measurements_for(whole));
    while (stage.passed < needed) {
      if (!search({whole}, original.seed + stage.runs, needed - stage.passed, original.strategy)) return false;
      if (stage.runs - stage.passed < needed) continue;
      result_.reason = "most seeds of the original scenario fail in another way, which may hide this failure";
      return false;
    }
    return true;
  }

  /// Call when every stage has passed.
  void conclude(const scenario::Scenario& whole) {
    if (!has_checked_property_ && (is_check_expected_ || result_.origin.original.rate.checked_in_passes)) {
      result_.reason =
          "no seed of the original scenario evaluated the property that was violated; if you have renamed it, rename "
          "it in the saved file too";
      return;
    }
    // Only the scenario as it is now has to meet its limits. A seed that misses one by itself is another failure.
    for (const Limit& limit : pooled_.front().limits) {
      const sim::LimitCheck check = limit.check(false);
      if (check.state != Limit::State::missed || limit.state == Limit::State::missed) continue;
      result_.reason = fmt::format(
          "the failure did not show, but the original scenario misses its limit on {}: expected {}, got {} over {}; "
          "fix that too, or pool more seeds with --seeds",
          limit.name, sim::expected_text(limit), check.actual, counted(limit.pool.runs, "seed"));
      return;
    }
    if (whole.plan.faults.empty() || result_.origin.original.label.empty())  // no more is asked than this one failure
      std::erase_if(result_.tally.obligations,
                    [](const auto& each) { return each.second.doubt.kind == DoubtKind::no_evidence; });
    if (exit_status_of(result_.tally) == undecided) {
      result_.reason = "the failure did not show, but the original scenario is undecided";
      return;
    }
    result_.verdict = Recheck::Verdict::gone;
    result_.reason = has_one_run(whole) ? "the original scenario passes, and has only one run"
                                        : evidence_of_fix(result_.stages.back().planned);
  }

  [[nodiscard]] std::string evidence_of_fix(std::uint64_t passed) const {
    const FailureRate rate = original_rate();
    const std::string now = fmt::format("it showed in none of {}", counted(passed, "seed"));
    if (settings_.seeds) return now + ", as many as --seeds asks for";
    const std::string before =
        rate.failed == 0 ? "" : fmt::format(", against {} of {} before", grouped(rate.failed), grouped(rate.seeds));
    if (!result_.tally.supports_confidence()) return now + before;
    return fmt::format("{}{}, which gives {}% confidence{}", now, before, settings_.confidence_percent,
                       rate.failed == 0 ? " that under 1% of all seeds fail" : "");
  }

  [[nodiscard]] bool has_other_cause(const campaign::Failure& failure) const {
    const std::optional<campaign::FailureCause> cause = campaign::cause_in_signature(failure.signature);
    return failure.claim == result_.origin.claim && saved_cause_ && cause && saved_cause_->contradicts(*cause);
  }

  /// `failure` violates the same property as the saved one.
  void warn_if_signature_differs(const campaign::Failure& failure) {
    const std::string& saved = result_.origin.signature;
    const std::optional<campaign::FailureCause> cause = campaign::cause_in_signature(failure.signature);
    const bool quotes = campaign::quotes_output(failure.signature);
    if (quotes && failure.signature.back() == std::string(campaign::output_mark) + saved) return;
    if (saved_cause_ && cause && saved_cause_->explains(*cause)) return;
    if (saved_cause_)
      result_.warnings.insert(
          fmt::format(R"(this may be another bug: the saved failure has the signature "{}")", saved));
    else if (!saved.empty())
      result_.warnings.insert("this may be another bug: the saved failure printed " + saved);
    else if ((quotes || cause) && result_.stages.back().kind == RecheckStage::Kind::original)
      result_.warnings.insert("this may be another bug: the saved failure has no signature to compare");
  }

  [[nodiscard]] bool is_the_failure(const campaign::Failure& failure) const {
    const sim::Plan& plan = saved_.plan;
    const std::vector<std::string>& violated =
        plan.saved_violation.empty() ? plan.expect.violates : plan.saved_violation;
    if (!result_.origin.claim.empty()) return failure.claim == result_.origin.claim && !has_other_cause(failure);
    return violated.empty() || std::ranges::any_of(violated, [&](const std::string& each) {
             return failure.claim == each || (failure.claim == "crash" && failure.evidence.contains(each));
           });
  }

  /// After a fix, a saved step may be impossible and a saved fault may never fire. Neither is a failure.
  [[nodiscard]] bool is_harmless(const campaign::Failure& failure) const {
    return failure.claim != result_.origin.claim && (failure.claim == "stuck" || failure.claim == "expectation");
  }

  [[nodiscard]] bool ends_search(const campaign::Failure& failure) const {
    return !is_harmless(failure) &&
           (is_the_failure(failure) || result_.stages.back().kind == RecheckStage::Kind::replay);
  }

  void count(const campaign::SeedRecord& record) {
    RecheckStage& stage = result_.stages.back();
    ++stage.runs;
    if (!record.failure || is_harmless(*record.failure))
      ++stage.passed;
    else if (!is_the_failure(*record.failure))
      ++stage.other_failures[record.failure->claim];
    if (record.failure && has_other_cause(*record.failure))
      result_.warnings.insert(
          fmt::format(R"({} is also violated by another cause: "{}", not "{}")", result_.origin.claim,
                      campaign::cause_in_signature(record.failure->signature)->text(), result_.origin.signature));
  }

  /// A pass says nothing if the run did not get as far as the property.
  void note_coverage(const campaign::Report& report) {
    result_.tally.join(campaign::tally_of_runs(report, 0));
    pooled_.back().join(report.scenarios.front().measurements);
    std::vector<std::string> names = saved_.plan.expect.violates;
    names.push_back(result_.origin.claim);
    for (const std::string& name : names) {
      const auto claim = result_.tally.claims.find(name);
      has_checked_property_ |= claim != result_.tally.claims.end() && claim->second.judged > 0;
      const auto obligation = result_.tally.obligations.find(sim::obligation_id(sim::topics::property, name));
      is_check_expected_ |= obligation != result_.tally.obligations.end() && obligation->second.runs_unmet > 0;
    }
    for (const auto& [warning, seeds] : result_.tally.warnings) result_.warnings.insert(warning);
    // A program may print an assertion only when it fails. But then its runs have to be sound in all else.
    const auto is_in_all = [this](const auto& warning) { return warning.second >= result_.tally.runs; };
    if (is_assertion(result_.origin.claim))
      is_check_expected_ |= std::ranges::any_of(warnings_and_doubts(result_.tally), is_in_all) ||
                            result_.tally.claims.contains(result_.origin.claim);
    // Only this failure is at stake. What is rare need not show in these few seeds, and nothing else fails them.
    for (auto& [id, each] : result_.tally.obligations) {
      const auto claim = result_.tally.claims.find(std::string(sim::subject_of(id)));
      const std::string_view topic = sim::topic_of(id);
      // Of these two, only one with a "chance" has no seed that shows its doubt.
      const bool has_chance = !each.seed && (topic == sim::topics::fault || topic == sim::topics::workload);
      const bool is_in_some_seeds = has_chance || (topic == sim::topics::fault && each.runs_unmet < result_.tally.runs);
      const bool is_rare =
          is_in_some_seeds || (claim != result_.tally.claims.end() && claim->second.kind == ClaimKind::sometimes);
      each.level = is_rare ? ObligationLevel::waived : std::min(each.level, ObligationLevel::wanted);
    }
  }

  bool search(const std::vector<scenario::Scenario>& scenarios, std::uint64_t first_seed, std::uint64_t seeds,
              const sim::Strategy& strategy) {
    campaign::CampaignLimits limits{
        .workers = settings_.workers,
        .seed = {},
        .strategy = strategy,
        .time = std::chrono::duration_cast<std::chrono::milliseconds>(deadline_ - Clock::now()),
        .failures = 1,
        .is_known = [this](const campaign::Failure& failure) { return !ends_search(failure); }};
    campaign::Report report = campaign::begin_report(scenarios);
    campaign::Campaign campaign(scenarios, campaign::Seeds::parse(std::to_string(seeds), first_seed), {},
                                std::move(limits), report);
    campaign.run([this](const campaign::SeedRecord& record) { count(record); },
                 [&] {
                   if (const campaign::CampaignProgress now = campaign.progress(); settings_.progress)
                     settings_.progress(&now);
                 });
    if (settings_.progress) settings_.progress(nullptr);
    for (auto& [id, group] : report.groups) group.known = !ends_search(group.failure);
    if (result_.stages.back().kind == RecheckStage::Kind::original) note_coverage(report);
    for (const auto& [id, group] : report.groups) {
      if (group.known) continue;
      result_.verdict = is_the_failure(group.failure) ? Recheck::Verdict::present : Recheck::Verdict::other_failure;
      result_.reason = fmt::format("{}: {}", group.failure.claim, group.failure.evidence);
      if (is_the_failure(group.failure)) warn_if_signature_differs(group.failure);
      result_.failing = {scenarios[group.scenario], strategy, group};
      return false;
    }
    if (report.seeds_run() == seeds * scenarios.size()) return true;
    result_.reason = "time ran out; allow more with --time";
    return false;
  }

  const scenario::Scenario& saved_;
  const RecheckSettings& settings_;
  Recheck result_;
  std::optional<campaign::FailureCause> saved_cause_ = campaign::cause_in_text(result_.origin.signature);
  std::vector<Measurements> pooled_;  // of each version of the original scenario
  bool has_checked_property_ = false;
  bool is_check_expected_ = false;
  Clock::time_point deadline_ = Clock::now() + settings_.time;
};

}  // namespace

Recheck recheck(const scenario::Scenario& saved, const RecheckSettings& settings) {
  const auto begin = std::chrono::steady_clock::now();
  Recheck result = Rechecker(saved, settings).run();
  result.time = std::chrono::steady_clock::now() - begin;
  if (result.failing) result.tally.add_disproved("fix", result.reason);
  if (result.verdict == Recheck::Verdict::undecided)
    result.tally.add_doubt({"unchecked.fix", DoubtKind::unfinished, result.reason});
  return result;
}

}  // namespace orrery::tools
