// A run that still fails is saved under the name of its saved failure, with the same original scenario.
#include "tools/engine/fuzz/regressions.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/fuzz/reproduction.hpp"
#include "tools/engine/replay/run_record.hpp"

namespace orrery::tools {
namespace {

/// A path in `directory` that is named after the saved file, and replaces only what an earlier command saved.
std::filesystem::path fresh_path(const std::filesystem::path& directory, const std::string& saved,
                                 const std::vector<std::string>& taken) {
  const std::string stem = saved == "-" ? "failure" : std::filesystem::path(saved).stem().string();
  std::filesystem::path path = free_failure_path(directory / (stem + ".json"));
  std::error_code failed;
  const auto is_path = [&](const std::string& each) { return equivalent(path, each, failed); };
  for (int number = 2; std::ranges::any_of(taken, is_path); ++number)
    path = free_failure_path(directory / fmt::format("{}-{}.json", stem, number));
  return path;
}

/// The verdict stands even if the run cannot be saved.
void save_fresh_file(std::filesystem::path path, const Recheck::Failing& failing, Recheck& result) try {
  create_output_directory(path.parent_path());
  save_failure(path, pinned_scenario(failing.scenario, failing.group), failing.scenario, result.origin.original);
  result.fresh_file = path;
  result.reproduce = fmt::format("{} run {}", program_name(), shell_path(result.fresh_file));
  if (const std::optional<std::string> picks = picks_of_group(failing.scenario, failing.group)) {
    write_output(path.replace_extension(".picks.json"), OutputKind::picks, *picks);
    result.reproduce += " --picks " + shell_word(path.string());
  } else if (failing.strategy.kind == sim::StrategyKind::pct) {
    result.reproduce += strategy_options(failing.strategy);
  }
} catch (const BadInput& error) {
  result.warnings.insert(fmt::format("the run was not saved: {}", error.what()));
}

}  // namespace

std::vector<Recheck> recheck_all(const RecheckRequest& request) {
  const InterruptWatch watch;
  std::vector<std::string> taken(request.saved.size());
  std::ranges::transform(request.saved, taken.begin(), &scenario::Scenario::file);
  std::vector<Recheck> results;
  for (const scenario::Scenario& saved : request.saved) {
    Recheck result = recheck(saved, request.settings);
    if (InterruptWatch::interrupted()) break;
    if (result.failing) save_fresh_file(fresh_path(request.directory, saved.file, taken), *result.failing, result);
    taken.push_back(result.fresh_file);
    if (request.on_result) request.on_result(result);
    results.push_back(std::move(result));
  }
  return results;
}

}  // namespace orrery::tools
