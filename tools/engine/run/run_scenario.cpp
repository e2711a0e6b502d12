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

std::optional<ScenarioRuns> run_scenario(const RunRequest& request) {
  const auto begin = std::chrono::steady_clock::now();
  ScenarioRuns made(request.scenario.plan);
  made.report.scenarios.front().measurements.settings = request.scenario.document.swept;
  Executor(request.limits).run_all(request.scenario, request.first, request.batch, [&](Execution execution) {
    if (execution.pct) made.pct = execution.pct;
    made.has_lost_run = made.has_lost_run || execution.death;
    if (execution.result.violation)  // only its node needs the plan of the seed, which may have to be bound again
      made.add(plan_of_run(request.scenario, static_cast<std::uint32_t>(made.runs.size())),
               std::move(execution.result));
    else
      made.add(request.scenario.plan, std::move(execution.result));
    if (request.on_run) request.on_run();
  });
  if (made.runs.empty()) return std::nullopt;
  made.report.wall_ns =
      static_cast<std::uint64_t>(std::chrono::nanoseconds(std::chrono::steady_clock::now() - begin).count());
  made.conclude();
  return made;
}

}  // namespace orrery::tools
