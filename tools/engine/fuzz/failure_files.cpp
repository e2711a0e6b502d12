// After an interrupt only a few seconds remain, so scenarios are still written, but not minimized.
#include "tools/engine/fuzz/failure_files.hpp"

#include <cstdio>
#include <filesystem>
#include <set>
#include <system_error>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "sim/plan/simulator_limit.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/fuzz/earlier.hpp"
#include "tools/engine/fuzz/in_worker.hpp"
#include "tools/engine/fuzz/reproduction.hpp"
#include "tools/engine/replay/run_record.hpp"

namespace orrery::tools {
namespace {

/// The same group in the earlier report, if all its files still exist; otherwise null.
const campaign::Group* reusable_earlier_group(const campaign::Report* before, const campaign::Group& group,
                                              const std::filesystem::path& folder) {
  if (before == nullptr) return nullptr;
  const auto found = before->groups.find(group.id);
  if (found == before->groups.end()) return nullptr;
  const campaign::Group& was = found->second;
  const bool same = was.scenario == group.scenario && was.seed == group.seed && was.mutations == group.mutations &&
                    was.failure.claim == group.failure.claim && was.failure.events == group.failure.events;
  if (!same || was.reproduction.file.empty() || was.reproduction.cut_short) return nullptr;
  std::error_code failed;
  for (const std::string& name : {was.reproduction.file, was.reproduction.diagram, was.reproduction.picks,
                                  was.reproduction.page, was.reproduction.log})
    if (!name.empty() && !std::filesystem::exists(folder / name, failed)) return nullptr;
  return &was;
}

}  // namespace

void FailureFiles::write(const std::vector<scenario::Scenario>& scenarios, const Overrides& overrides,
                         campaign::Report& report, const campaign::Report* before) const {
  const std::filesystem::path path = directory.path();
  const auto write_report = [&] {
    campaign::Report so_far = report;
    so_far.interrupted = true;
    directory.write_report(so_far);
  };
  if (!report.groups.empty()) write_report();
  for (const auto& [id, group] : report.groups)
    if (reusable_earlier_group(before, group, path) == nullptr) save_at_once(scenarios[group.scenario], report, group);
  for (auto& [id, group] : report.groups) {
    const scenario::Scenario& scenario = scenarios[group.scenario];
    const OriginalScenario original =
        original_of(scenario, {.source = {.overrides = overrides}, .seed = group.seed, .strategy = limits.strategy},
                    group.found.empty() ? rate_in_own_scenario(report, group) : FailureRate());
    if (const campaign::Group* was = reusable_earlier_group(before, group, path)) {
      group.reproduction = was->reproduction;
    } else {
      // What a search has found from a seed is an ordinary failure of the scenario that the search wrote.
      campaign::Group ordinary = group;
      ordinary.found.clear();
      save(campaign::failing_scenario(scenario, group.found), ordinary, original);
      group.reproduction = ordinary.reproduction;
    }
    write_report();
  }
  if (before == nullptr) return;
  const std::set<std::string> now = campaign::files_of(path, report);
  for (const std::string& name : campaign::files_of(path, *before))
    if (!now.contains(name)) remove_outputs(path, {name});  // its group was merged into another
}

/// Minimizing unmodified binaries takes a minute for each failure, so the run is saved and reported as it was found.
/// The files of the minimized run replace these later.
void FailureFiles::save_at_once(const scenario::Scenario& scenario, const campaign::Report& report,
                                campaign::Group group) const {
  if (!shrink_time || !sim::backend_of(*scenario.system).runs_binaries || InterruptWatch::interrupted()) return;
  if (!campaign::can_be_repeated(group) || !group.mutations.empty()) return;
  group.reproduction = {};
  group.reproduction.file = group.id + ".json";
  const std::string text = pinned_scenario(scenario, group);
  write_output(directory.path() / group.reproduction.file, OutputKind::saved_failure, text);
  listener.on_saved_at_once(report, {scenario, limits, text, group});
}

void FailureFiles::save(const scenario::Scenario& scenario, campaign::Group& group,
                        const OriginalScenario& original) const {
  group.reproduction = {};
  group.reproduction.file = group.id + ".json";
  const std::filesystem::path file = directory.path() / group.reproduction.file;
  if (group.failure.claim == campaign::nondeterminism) {
    campaign::Group passing = group;
    passing.outcome = sim::RunOutcome::pass;
    return write_output(file, OutputKind::saved_failure, pinned_scenario(scenario, passing));
  }
  std::optional<std::string> shrunk;
  if (shrink_time && !InterruptWatch::interrupted() && !sim::is_simulator_limit(group.failure.evidence)) {
    listener.on_minimizing(group);
    shrunk = minimized_text(scenario, group);
    listener.on_minimized();
  }
  const std::string text = shrunk ? *shrunk : pinned_scenario(scenario, group);
  save_failure(file, text, scenario, original);
  if (const auto picks = shrunk ? std::nullopt : picks_of_group(scenario, group)) {
    group.reproduction.picks = group.id + ".picks.json";
    write_output(directory.path() / group.reproduction.picks, OutputKind::picks, *picks);
  }
  listener.on_saved({scenario, limits, text, group});
  group.reproduction.cut_short = InterruptWatch::interrupted();
}

std::optional<std::string> FailureFiles::minimized_text(const scenario::Scenario& scenario,
                                                        campaign::Group& group) const {
  const std::chrono::milliseconds time = shrink_time.value();
  WorkerLimits workers = limits.workers;
  workers.set_total_time(4 * time + rerun_time_limit);
  std::string received;  // the worker's standard error carries its progress, a line at a time
  workers.on_output = [&](std::string_view bytes) {
    received += bytes;
    for (std::size_t end = 0; (end = received.find('\n')) != std::string::npos; received.erase(0, end + 1))
      listener.on_minimizing_progress(std::string_view(received).substr(0, end));
  };
  const auto answer = run_in_worker(workers, std::chrono::milliseconds(0), [&] {
    const std::optional<std::string> text =
        shrunk_scenario(scenario, limits.strategy, group, limits.workers, time,
                        [](std::string_view what) { fmt::print(stderr, "{}\n", what); });
    return trace::line_of(
        {{"text", text ? trace::Json(*text) : trace::Json()}, {"shrinking", group.reproduction.shrinking}});
  });
  if (!answer) return std::nullopt;
  if (answer->death) {
    group.reproduction.shrinking = "the shrinker's process died: " + answer->death->how;
    return std::nullopt;
  }
  const trace::Json made = scenario::parse_json(answer->text);
  group.reproduction.shrinking = made.at("shrinking").get<std::string>();
  group.reproduction.shrunk = made.at("text").is_string();
  if (!group.reproduction.shrunk) return std::nullopt;
  return made.at("text").get<std::string>();
}

}  // namespace orrery::tools
