// An undecided run is no saved failure, so it has no "origin", and lies where `recheck DIR` and `--known DIR` skip it.
#include "tools/engine/fuzz/unminimized_runs.hpp"

#include <fmt/format.h>

#include "tools/base/input/formatting.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/fuzz/earlier.hpp"
#include "tools/engine/fuzz/reproduction.hpp"
#include "tools/engine/replay/origin.hpp"
#include "tools/engine/run/run_seed.hpp"

namespace orrery::tools {

std::string save_found_failure(const std::filesystem::path& directory, const scenario::Scenario& scenario,
                               const campaign::SeedRecord& record) {
  const campaign::Group group = campaign::group_with(record);
  write_output(directory / (group.id + ".json"), OutputKind::saved_failure,
               pinned_scenario(campaign::failing_scenario(scenario, group.found), group));
  if (group.failure.signature != std::vector<std::string>{campaign::unrepeatable_signature})
    if (const std::optional<std::string> picks = picks_of_group(scenario, group))
      write_output(directory / (group.id + ".picks.json"), OutputKind::picks, *picks);
  return group.id;
}

void remove_superseded_failures(const std::filesystem::path& directory, std::set<std::string> ids,
                                const campaign::Report& report) {
  for (const auto& [name, group] : report.groups)
    for (const auto& [id, signature] : group.signatures) ids.insert(id);
  const std::set<std::string> kept = campaign::files_of(directory, report);
  for (const std::string& id : ids)
    for (const std::string& name : {id + ".json", id + ".picks.json"})
      if (!kept.contains(name)) remove_outputs(directory, {name});
}

void save_undecided_runs(const std::filesystem::path& directory, const std::vector<scenario::Scenario>& scenarios,
                         campaign::Report& report) {
  for (std::size_t i = 0; i < scenarios.size(); ++i)
    for (auto& [key, tally] : report.scenarios[i].obligations) {
      const Doubt& doubt = tally.doubt;
      if (tally.runs_unmet == 0 || !tally.seed ||
          (doubt.kind != DoubtKind::suspicion && doubt.kind != DoubtKind::unfinished))
        continue;
      trace::Json file = tools::scenario_json(scenarios[i]);
      for (const char* const member : {"runs", "teach", "$schema"}) file.erase(member);
      file["seed"] = *tally.seed;
      file["about"] = fmt::format("Undecided, because of {}: {}", doubt.name, doubt.reason);
      tally.file = fmt::format("{}/{}-{}-{}.json", campaign::undecided_directory, doubt.name, i + 1, *tally.seed);
      create_output_directory(directory / campaign::undecided_directory);
      write_output(directory / tally.file, OutputKind::undecided_run, formatted(tally.file, trace::line_of(file)));
    }
}

}  // namespace orrery::tools
