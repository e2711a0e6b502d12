// A directory may contain the campaign's own output and its known failures. Neither is a scenario of the job.
#include "tools/cli/commands/fuzz_targets.hpp"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <set>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/run/obligation_collector.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/shipped.hpp"

namespace orrery::tools {
namespace {

bool lies_below(const std::string& path, const std::string& directory) {
  std::error_code failed;
  const std::filesystem::path relative =
      std::filesystem::relative(std::filesystem::absolute(path, failed), directory, failed);
  return !directory.empty() && !relative.empty() && *relative.begin() != "..";
}

bool is_saved_failure(const scenario::Scenario& scenario) { return scenario.document.root.find("origin") != nullptr; }

sim::CampaignRole role_in_directory(const scenario::Scenario& scenario, const sim::Strategy& strategy) {
  const sim::Plan& plan = scenario.plan;
  const bool has_one_run = is_saved_failure(scenario) || ((plan.quiet || plan.steps_only) && !scenario.varies);
  if (has_one_run && strategy.kind == sim::StrategyKind::random) return sim::CampaignRole::once;
  const auto other_seeds_have = [&](std::string_view topic) {
    return std::ranges::any_of(plan.left_out, [&](const Obligation& each) { return sim::topic_of(each.id) == topic; });
  };
  const bool has_driver =
      plan.system->runs_programs && std::ranges::any_of(plan.nodes, [](const auto& node) { return !node.server; });
  const bool has_faults =
      std::ranges::any_of(plan.faults, sim::counts_as_fault) || other_seeds_have(sim::topics::fault);
  const bool has_load =
      !plan.streams.empty() || plan.system->workloads.empty() || has_driver || other_seeds_have(sim::topics::workload);
  return has_faults && has_load ? sim::CampaignRole::stress : sim::CampaignRole::good_case;
}

}  // namespace

void load_campaign(FuzzRequest& request, const std::string& out, Console& console) {
  Selection files = request.selection;
  files.targets.clear();
  std::set<std::string> found;  // in directories
  std::vector<std::string> others;
  for (const std::string& target : request.selection.targets) {
    if (std::error_code failed; target == "-" || !is_directory(located(target), failed)) {
      files.targets.push_back(target);
      continue;
    }
    const auto is_output = [&](const std::string& file) { return lies_below(file, out) && !lies_below(target, out); };
    std::vector<PassedOver> skipped;
    for (const Target& each : find_targets({target}, &skipped))
      if (!is_output(each.file) && found.insert(each.file).second) files.targets.push_back(each.file);
    for (PassedOver& each : skipped) {
      if (is_output(each.file)) continue;
      if (each.why.empty())
        others.push_back(std::move(each.file));
      else
        request.skipped.push_back(std::move(each));
    }
  }
  request.scenarios = load_all(files, console);
  for (const std::string& file : others)  // only now, because loading may start the command again
    if (console.verbosity >= 0) console.err << fmt::format("note: {}: skipped: not a scenario\n", visible(file));

  std::erase_if(request.scenarios, [&](const scenario::Scenario& each) {
    return found.contains(each.file) && is_saved_failure(each) && lies_below(each.file, request.known);
  });
  if (request.scenarios.empty()) throw BadInput("nothing selected: every scenario is a saved failure of --known");
  for (scenario::Scenario& each : request.scenarios) {
    if (!found.contains(each.file) || sim::contains(request.selection.targets, each.file)) continue;
    each.plan.campaign_role = role_in_directory(each, request.limits.strategy);
    // A baseline that fails replaces the campaign, and would hide the other files.
    if (request.scenarios.size() > 1 || each.plan.campaign_role == sim::CampaignRole::once)
      request.runs_baseline = false;
  }
}

}  // namespace orrery::tools
