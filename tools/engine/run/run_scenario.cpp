// The executor makes the runs in a child process, so that a crash in the code under test can be reported.
#include "tools/engine/run/run_scenario.hpp"

#include <chrono>
#include <utility>

#include "tools/base/console/version.hpp"

namespace orrery::tools {

ScenarioRuns::ScenarioRuns(const sim::Plan& scenario) : plan(&scenario) {
  report.build = build_name();
  report.scenarios.push_back(campaign::empty_tally(scenario));
  report.scenarios.front().measurements = measurements_for(scenario);
}

void ScenarioRuns::add(const sim::Plan& own, sim::RunResult run) {
  report.add(campaign::record_of(own, 0, run));
  const bool has_node = run.violation && run.violation->node != no_node;
  std::string node = has_node ? own.nodes.at(run.violation->node.value).name : "";
  runs.push_back({std::move(run), std::move(node)});
}

void run_scenarios(const RunRequest& request, const std::function<bool(ScenarioRuns)>& done) {
  using Clock = std::chrono::steady_clock;
  auto batch = request.batches.begin();
  Clock::time_point begin = Clock::now();
  std::optional<ScenarioRuns> made;
  const auto add = [&](Execution execution) {
    const scenario::Scenario& scenario = *batch->scenario;
    if (!made) made.emplace(scenario.plan).report.scenarios.front().measurements.settings = scenario.document.swept;
    if (execution.pct) made->pct = execution.pct;
    made->has_lost_run = made->has_lost_run || execution.death;
    if (execution.result.violation)  // only its node needs the plan of the seed, which may have to be bound again
      made->add(plan_of_run(scenario, static_cast<std::uint32_t>(made->runs.size())), std::move(execution.result));
    else
      made->add(scenario.plan, std::move(execution.result));
    if (request.on_run) request.on_run(scenario.plan);
  };
  const auto conclude = [&] {
    if (!made) return false;
    made->report.wall_ns = static_cast<std::uint64_t>(std::chrono::nanoseconds(Clock::now() - begin).count());
    made->conclude();
    const bool goes_on = done(*std::move(made));
    made.reset();
    ++batch;
    begin = Clock::now();
    return goes_on;
  };
  Executor(request.limits).run_batches(request.batches, request.options, add, conclude);
  conclude();
}

}  // namespace orrery::tools
