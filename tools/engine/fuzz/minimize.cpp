// An interrupt ends the search, and the smallest run so far is still saved.
#include "tools/engine/fuzz/minimize.hpp"

#include <fmt/format.h>

#include "tools/base/console/interrupt.hpp"
#include "tools/base/output/destination.hpp"
#include "tools/engine/replay/run_record.hpp"
#include "tools/engine/shrink/failing_seed.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::tools {
namespace {

/// `chaos-election_safety-1841.json`.
std::string default_output(const sim::Plan& plan, const Shrunk& shrunk, std::uint64_t seed) {
  std::string stem = plan.file.substr(plan.file.rfind('/') + 1);
  stem = stem == "-" ? "shrunk" : stem.substr(0, stem.rfind(".json"));
  if (!plan.variant.empty()) stem += "-" + plan.variant;
  const std::string name = campaign::file_stem_of(shrunk.claim);
  const std::string cause = shrunk.claim.empty() ? "crash" : name.substr(name.rfind('.') + 1);
  return fmt::format("{}-{}-{}.json", stem, cause, seed);
}

}  // namespace

Minimized minimize(const MinimizeRequest& request) {
  const auto begin = std::chrono::steady_clock::now();
  const scenario::Scenario& scenario = request.scenario;
  const std::uint64_t seed = request.picks ? request.picks->seed : failing_seed(scenario, request.strategy);
  ShrinkRequest search = request_for(scenario, seed, request.strategy);
  search.picks = request.picks;
  search.picks_file = request.picks_file;
  search.jobs = request.jobs;
  search.time_limit = request.time;
  if (request.watch) request.watch(search);
  const InterruptWatch watch;
  search.interrupted = InterruptWatch::interrupted;
  Minimized result{shrink(search), seed};
  result.wall_ns =
      static_cast<std::uint64_t>(std::chrono::nanoseconds(std::chrono::steady_clock::now() - begin).count());
  if (result.shrunk.outcome == Shrunk::Outcome::shrunk) {
    result.file = request.file;
    if (result.file.empty()) result.file = free_failure_path(default_output(scenario.plan, result.shrunk, seed));
    search.source.overrides = request.overrides;
    save_failure(result.file, result.shrunk.text, scenario, original_of(scenario, search, {}));
  }
  result.was_interrupted = InterruptWatch::interrupted();
  return result;
}

}  // namespace orrery::tools
