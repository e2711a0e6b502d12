// The failure that is recorded is that of the scenario which the search wrote, so it is known to repeat.
#include "tools/engine/fuzz/branch_seeds.hpp"

#include <utility>

#include <fmt/format.h>

#include "algorithms/process/nondeterminism.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/engine/executor/supervised_search.hpp"
#include "tools/engine/run/run_seed.hpp"
#include "tools/engine/shrink/branched_seed.hpp"
#include "tools/engine/signature/deduplication.hpp"

namespace orrery::tools {
namespace {

void record_as_unrepeatable(std::string evidence, campaign::SeedRecord& record) {
  record.failure.emplace();
  record.failure->claim = campaign::nondeterminism;
  record.failure->signature = {"in the branching search"};
  record.failure->evidence = std::move(evidence);
}

void branch(const scenario::Scenario& scenario, campaign::SeedRecord& record) {
  const BranchedSeed found = branch_from_seed(scenario, record.seed);
  record.events += found.events;
  if (found.evidence.empty()) return;
  const scenario::Scenario failing = campaign::failing_scenario(scenario, found.file);
  const RunSpec spec{.seed = record.seed};
  const std::optional<Death> death = Executor(event_limits()).run(failing.plan, spec).death;
  campaign::SeedRecord failed = death ? campaign::record_of_death(record.scenario, {record.seed, {}}, *death)
                                      : campaign::run_seed(failing, record.scenario, spec);
  if (!failed.failure || failed.outcome == sim::RunOutcome::stuck)
    return record_as_unrepeatable(
        "the branching search found a failure that its steps do not repeat: " + found.evidence, record);
  record.found = found.file;
  record.outcome = failed.outcome;
  record.digest = failed.digest;
  record.failure = std::move(failed.failure);
}

}  // namespace

void branch_from_seeds(std::uint64_t period, const std::vector<scenario::Scenario>& scenarios,
                       campaign::CampaignLimits& limits) {
  if (period == 0) throw BadInput("--branch: expected a number of seeds above 0, such as 50");
  if (limits.look_further) throw BadInput("--branch and --explore cannot be used together");
  for (const scenario::Scenario& each : scenarios)
    if (!can_branch(each))
      throw BadInput(
          fmt::format("--branch: {} has nothing to search: that needs a C++ test with default faults, or a built-in "
                      "system with crashes of any server, partitions, or lost or delayed messages",
                      label_of(each.plan)));
  limits.look_further = [period](const scenario::Scenario& scenario, campaign::SeedRecord& record) {
    if (record.seed % period != 0 || record.failure || record.shown || record.outcome != sim::RunOutcome::pass) return;
    try {
      branch(scenario, record);
    } catch (const Nondeterminism& error) {
      record_as_unrepeatable(error.what(), record);
    }
  };
}

}  // namespace orrery::tools
