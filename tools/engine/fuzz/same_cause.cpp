// Turning a property off does not change a run up to its violation, so a rerun without it shows what happens next.
#include "tools/engine/fuzz/same_cause.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "algorithms/process/sorting.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/engine/fuzz/going_past.hpp"
#include "tools/engine/run/run_seed.hpp"
#include "tools/engine/signature/deduplication.hpp"
#include "tools/engine/signature/failure_signature.hpp"
#include "tools/engine/verdict/record_json.hpp"

namespace orrery::campaign {
namespace {

constexpr std::size_t usual_runs = 8;          // reruns per group
constexpr std::size_t most_runs = 32;          // a frequent failure often follows by chance, so it takes more evidence
constexpr std::size_t most_groups = 16;        // groups whose runs are repeated
constexpr std::size_t most_claims = 6;         // consecutive violations in one run
constexpr std::chrono::milliseconds soon{50};  // a few messages later; unrelated bugs are further apart
constexpr double by_chance = 0.001;

/// The properties that are violated soon after the first one in the attempt's run, and the liveness property that is
/// violated at its end, with their signatures.
Json followers(const scenario::Scenario& scenario, const CampaignLimits& limits, const sim::Attempt& attempt) {
  sim::Plan plan = campaign_plan(scenario, attempt.seed);
  const tools::RunSpec spec = limits.spec_of(plan, attempt);
  Json found = Json::array();
  sim::RunResult result;
  const auto run = [&] {
    SignatureObserver observer(plan);
    result = tools::run_here(plan, spec, &observer).result;
    Failure failure;
    if (result.violation) failure.claim = result.violation->claim;
    failure.signature = observer.signature();
    return failure;
  };
  const std::string first = run().claim;
  if (!result.violation) return found;
  const Duration end = result.violation->at + soon;
  ignore_property(plan, first);
  for (std::size_t i = 0; i < most_claims; ++i) {
    const Failure next = run();
    if (!result.violation || result.violation->at > end) break;
    found.push_back(json_of(next));
    ignore_property(plan, next.claim);
  }
  for (const sim::ClaimReport& claim : result.claims)
    if (claim.info.kind == ClaimKind::step || claim.info.kind == ClaimKind::always)
      ignore_property(plan, std::string(claim.info.name));
  if (const Failure last = run(); result.violation) found.push_back(json_of(last));
  return found;
}

/// The attempts of a group that are repeated: those with the fewest events.
std::vector<sim::Attempt> attempts_of(const Report& report, const Group& group) {
  if (!group.mutations.empty()) return {{group.seed, group.mutations}};  // the report has no other seed's mutations
  std::vector<FailedSeed> own;
  std::ranges::copy_if(report.failures, std::back_inserter(own), [&](const FailedSeed& each) {
    return each.group == group.id && each.scenario == group.scenario;
  });
  sort_stably(own, [](const auto& a, const auto& b) { return a.events < b.events; });
  own.resize(std::min(own.size(), std::clamp(own.size() / 3, usual_runs, most_runs)));
  std::vector<sim::Attempt> attempts;
  attempts.reserve(own.size());
  for (const FailedSeed& each : own) attempts.push_back({each.seed, {}});
  return attempts;
}

/// For each rerun of a group, the failures that followed the first one.
using Followed = std::vector<std::vector<Failure>>;

Followed read_followed(const std::string& text) {
  Followed runs;
  for (const Json& run : scenario::parse_json(text)) {
    runs.emplace_back();
    for (const Json& failure : run) runs.back().push_back(read_failure(failure));
  }
  return runs;
}

bool looks_like(const Failure& failure, const Group& group) {
  return failure.claim == group.failure.claim && std::ranges::any_of(group.signatures, [&](const auto& each) {
           return look_alike(failure.claim, each.second.parts, failure.signature);
         });
}

/// Whether failures like the group's follow more often than their base rate would explain.
bool is_followed_by(const Followed& runs, const Group& group, const ScenarioTally& tally) {
  const auto shown = std::ranges::count_if(runs, [&](const std::vector<Failure>& run) {
    return std::ranges::any_of(run, [&](const Failure& each) { return looks_like(each, group); });
  });
  if (shown == 0) return false;
  const auto claim = tally.claims.find(group.failure.claim);
  const bool at_the_end = claim != tally.claims.end() && claim->second.kind == ClaimKind::eventually;
  const auto span = static_cast<double>(std::chrono::nanoseconds(soon).count());
  const auto seeds = static_cast<double>(group.seeds);
  // Runs that ended early with another violation could not have failed at the end.
  const double chances = at_the_end ? static_cast<double>(tally.runs - tally.failed) + seeds
                                    : static_cast<double>(tally.simulated_ns) / span;
  const double p = std::min(1.0, seeds / std::max(1.0, chances));
  return chance_of_at_least(static_cast<unsigned>(shown), static_cast<unsigned>(runs.size()), p) < by_chance;
}

}  // namespace

double chance_of_at_least(unsigned least, unsigned tries, double p) {
  // by_count[k]: probability of exactly k so far
  std::vector<double> by_count(tries + 1, 0);
  by_count[0] = 1;
  for (unsigned i = 0; i < tries; ++i)
    for (unsigned k = i + 2; k-- > 0;) by_count[k] = by_count[k] * (1 - p) + (k > 0 ? by_count[k - 1] * p : 0);
  double sum = 0;
  for (unsigned k = least; k <= tries; ++k) sum += by_count[k];
  return sum;
}

void join_same_cause(const std::vector<scenario::Scenario>& scenarios, const CampaignLimits& limits, Report& report) {
  std::vector<std::string> ids;
  for (const auto& [id, group] : report.groups)
    if (group.outcome == sim::RunOutcome::violation && can_be_repeated(group) &&
        !quotes_output(group.failure.signature))
      ids.push_back(id);
  if (ids.size() < 2) return;
  sort_stably(ids, [&](const std::string& a, const std::string& b) {
    return report.groups.at(a).seeds > report.groups.at(b).seeds;
  });
  if (ids.size() > most_groups) ids.resize(most_groups);
  tools::WorkerLimits own = limits.workers;
  own.fresh = true;
  tools::WorkerPool pool(own, [&](std::string_view id) {
    const Group& group = report.groups.at(std::string(id));
    Json runs = Json::array();
    for (const sim::Attempt& attempt : attempts_of(report, group))
      runs.push_back(followers(scenarios[group.scenario], limits, attempt));
    return trace::line_of(runs);
  });
  for (const std::string& id : ids) pool.submit(id);
  std::map<std::string, Followed> followed;
  while (const std::optional<tools::JobResult> answer = pool.next())
    if (!answer->death) followed.emplace(ids[answer->job], read_followed(answer->text));
  std::map<std::string, std::string> cause;  // the group that each group is merged into, or itself
  for (const std::string& id : ids) {
    const Group& group = report.groups.at(id);
    const ScenarioTally& tally = report.scenarios[group.scenario];
    cause[id] = id;
    for (const std::string& other : ids) {
      if (other == id) break;  // consider only more frequent groups
      const Group& more = report.groups.at(other);
      if (more.scenario != group.scenario) continue;
      if (!is_followed_by(followed[other], group, tally) && !is_followed_by(followed[id], more, tally)) continue;
      // A rare group may be the link between two frequent ones. The most frequent of them all is kept.
      std::string kept = cause[other];
      std::string merged = cause[id];
      if (std::ranges::find(ids, merged) < std::ranges::find(ids, kept)) std::swap(kept, merged);
      for (auto& each : cause)
        if (each.second == merged) each.second = kept;
    }
  }
  for (const std::string& id : ids)
    if (cause[id] != id) report.give_to(cause[id], id);
}

}  // namespace orrery::campaign
