// Whether a limit was kept is decided elsewhere. Here it only has to have been checked.
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/run/expected_statistics.hpp"
#include "sim/run/obligation_parts.hpp"

namespace orrery::sim {
namespace {

class ExpectationObligations {
 public:
  explicit ExpectationObligations(ObligationCollector& run) : run_(run) {}

  void list() {
    list_limits();
    list_statistics_in_conditions();
    if (plan_.is_fuzzed()) list_campaign_expectations();
  }

 private:
  void list_limits() {
    for (const Expectation::Statistic& limit : plan_.expect.statistics) {
      std::string id = obligation_id(topics::limit, limit.name);
      const Pool pool = pool_for_limit(result_, limit);
      if (can_check_limit(plan_, limit))
        list_
            .count(std::move(id), pool.samples.size(), doubts::limit,
                   fmt::format("{} has a limit, but no sample", limit.name),
                   "add the load or the faults that it measures")
            .cause = run_.stalled;
      else if (plan_.is_fuzzed())
        list_
            .count(std::move(id), 0, doubts::limit,
                   fmt::format("the limit on {} is a total over {} runs, and was not checked", limit.name, plan_.runs),
                   R"(check it with `run`, or remove "runs" and write the limit for one run)")
            .needs_batch = true;
      else
        list_.count(std::move(id), 0, doubts::limit,
                    fmt::format("the limit on {} is about all runs of the scenario together, and was not checked; "
                                "this run has {}",
                                limit.name, check_limit(limit, pool).actual),
                    "check it with `run`, without --seed");
    }
  }

  /// Every comparison with a statistic that has no sample is false.
  void list_statistics_in_conditions() {
    const Evaluator at_end(world_, plan_, faults_.state());
    const auto list = [&](const WrittenClaim& claim, const Expression& side) {
      const auto* const path = std::get_if<Path>(&side);
      if (path == nullptr || !is_statistic(plan_, *path)) return;
      const std::string name = path->dotted().value_or("");
      list_.count(obligation_id("statistic", name), at_end.values(side).size(), doubts::limit,
                  fmt::format("{} reads {}, which has no sample", claim.id, name),
                  "add the load or the faults that it measures");
    };
    for (const WrittenClaim& claim : plan_.written_claims)
      for (const Conjunction& all_of : claim.condition.any_of)
        for (const ConditionLiteral& literal : all_of)
          if (const auto* const comparison = std::get_if<ComparisonAtom>(&literal.atom)) {
            list(claim, comparison->left);
            list(claim, comparison->right);
          }
  }

  /// What `run` expects of every run, a campaign expects of some seed.
  void list_campaign_expectations() {
    const auto expect = [this](std::string id, bool is_met, std::string reason, std::string_view remedy) {
      list_.replace(
          {std::move(id),
           is_met ? 1U : 0U,
           ObligationLevel::expected,
           {std::string(doubts::property.name), DoubtKind::unexercised, std::move(reason), std::string(remedy)}});
    };
    for (const ClaimReport& claim : result_.claims)
      if (!claim.ignored && contains(plan_.expect.sometimes, claim.info.name))
        expect(obligation_id(topics::property, claim.info.name), claim.holds,
               fmt::format("{} was reached in no seed", claim.info.name), claim.info.reached_by);
    if (const std::vector<std::string>& violates = plan_.expect.violates; !violates.empty()) {
      const std::string names = fmt::format("{}", fmt::join(violates, " or "));
      expect(obligation_id(topics::violation, names), result_.as_expected,
             fmt::format("{} was violated, as the scenario requires, in no seed", names), "");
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

void list_expectation_obligations(ObligationCollector& run) { ExpectationObligations(run).list(); }

}  // namespace orrery::sim
