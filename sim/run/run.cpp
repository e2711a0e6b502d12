// Builds the world, has a RunDriver step it to its end, and finishes the run.
#include "sim/run/run.hpp"

#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/run/end_observer.hpp"
#include "sim/run/finish.hpp"
#include "sim/run/run_driver.hpp"

namespace orrery::sim {
namespace {

std::shared_ptr<const WorldSetup> setup_of(const Plan& plan, std::uint64_t seed,
                                           std::shared_ptr<const ChoiceSource> choices, bool may_fork = true,
                                           const Scheduler* scheduler = nullptr) {
  auto setup = std::make_shared<WorldSetup>(plan);
  setup->system_setup.pct_depth = scheduler == nullptr ? 0 : scheduler->pct_depth();
  setup->system_setup.may_fork = may_fork;
  setup->parts = plan.system->bind(setup->system_setup);
  if (choices == nullptr) {
    if (plan.quiet)
      choices = std::make_shared<Quiet>();
    else
      choices = std::make_shared<Seeded>(seed);
  }
  setup->choices = std::move(choices);
  return setup;
}

}  // namespace

World make_world(const Plan& plan, std::uint64_t seed, std::shared_ptr<const ChoiceSource> choices,
                 Observer* observer) {
  return World(setup_of(plan, seed, std::move(choices)),
               std::make_unique<ScenarioDriver>(std::make_shared<const Plan>(plan)), observer);
}

RunResult run(const Plan& plan, std::uint64_t seed, Observer* observer, const RunLimits& limits, const Drive& drive) {
  if (plan.is_for_one_seed && seed != plan.seed)
    throw std::invalid_argument(
        fmt::format("{}: this plan holds the values that seed {} picked; for seed {}, use scenario::load_scenarios() "
                    "and scenario::plan_of()",
                    plan.file, plan.seed, seed));
  const std::shared_ptr<const Plan> shared(std::shared_ptr<const Plan>(), &plan);  // it outlives the world
  std::optional<World> world;
  RunEnding ending;
  try {
    world.emplace(setup_of(plan, seed, drive.choices, false, drive.scheduler),
                  std::make_unique<ScenarioDriver>(shared, drive.scheduler == nullptr), observer);
    ending = RunDriver(shared, drive.scheduler).drive(*world, plan.duration, limits);
  } catch (const EnsureFailure& failure) {
    ending.crash = crash_text(failure, world ? &*world : nullptr);
  }
  RunResult result = finish_run(plan, seed, world ? &*world : nullptr, std::move(ending));
  if (world) report_end(observer, *world);
  return result;
}

}  // namespace orrery::sim
