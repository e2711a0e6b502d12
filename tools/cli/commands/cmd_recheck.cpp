// orrery recheck: runs saved failures as regression tests.
#include <algorithm>
#include <memory>
#include <optional>
#include <ostream>
#include <string_view>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/host.hpp"
#include "tools/base/input/run_inputs.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/fuzz_options.hpp"
#include "tools/engine/fuzz/regressions.hpp"
#include "tools/report/fuzz/fuzz_progress.hpp"
#include "tools/report/results/recheck_report.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view default_recheck_directory = "orrery-recheck";

struct RecheckOptions {
  Selection selection;
  std::string out{default_recheck_directory};
  std::string time = "10m";
  std::optional<std::uint64_t> confidence;
  std::optional<std::uint64_t> seeds;
  std::optional<std::uint64_t> jobs;
  std::string junit;
  bool json = false;
};

RecheckSettings recheck_settings(const RecheckOptions& options) {
  RecheckSettings settings{
      .time = positive_time("--time", options.time), .seeds = options.seeds, .set = options.selection.overrides.set};
  settings.confidence_percent = options.confidence.value_or(settings.confidence_percent);
  if (settings.confidence_percent < 50 || settings.confidence_percent > 99)
    throw BadInput(fmt::format("--confidence {}: expected a percentage from 50 to 99", settings.confidence_percent));
  if (options.seeds == 0U) throw BadInput("--seeds 0: expected at least 1");
  settings.workers = worker_limits({});
  settings.workers.workers = jobs_of(options.jobs);
  return settings;
}

int recheck_command(Console& console, const RecheckOptions& options) {
  RecheckRequest request{{}, recheck_settings(options), options.out};
  request.saved = load_saved_failures(options.selection, console);
  check_output(options.junit, OutputKind::junit);
  if (options.out.empty()) throw BadInput("--out: expected a directory");
  if (options.out != default_recheck_directory) check_output_directory(options.out);
  note_own_output(options.out);
  std::optional<FuzzProgress> progress;
  request.settings.load = loader_of(console);
  request.settings.progress = [&](const campaign::CampaignProgress* seeds) {
    if (seeds == nullptr) return progress.reset();
    if (!progress) progress.emplace(console, std::nullopt);
    progress->show(*seeds);
  };
  request.on_result = [&](const Recheck& result) {
    if (!options.json && (console.verbosity >= 0 || result.verdict != Recheck::Verdict::gone))
      console.out << recheck_text(result, console) << std::flush;
  };
  const std::vector<Recheck> results = recheck_all(request);
  if (results.size() < request.saved.size()) return interrupted;
  if (options.json)
    console.out << recheck_json(results).dump(2, ' ', false, trace::Json::error_handler_t::replace) << '\n';
  if (!options.junit.empty()) write_output(options.junit, OutputKind::junit, recheck_junit(results));
  std::vector<Tally> tallies(results.size());
  std::ranges::transform(results, tallies.begin(), &Recheck::tally);
  return exit_status_of(tallies);
}

}  // namespace

Action add_recheck(Program& program) {
  const auto options = std::make_shared<RecheckOptions>();
  Arguments command = program.command("recheck", "check whether the bugs behind saved failures are gone",
                                      "  orrery recheck failure.json\n"
                                      "  orrery recheck regressions --junit recheck.xml");
  command.list("TARGET", options->selection.targets, "saved failures: FILE or DIR");
  command.repeatable("--set PATH=VALUE", options->selection.overrides.set,
                     "override a setting of the saved and the original scenario; repeatable");
  command.ignored_flag("--strict");
  command.option("--confidence PERCENT", options->confidence, "how sure a pass must be, from 50 to 99 (default: 95)");
  command.option("--seeds N", options->seeds,
                 "how many seeds of the original scenario must pass, instead of --confidence");
  command.option("--time DURATION", options->time, "the time limit for each file (default: 10m)");
  command.option("--jobs N", options->jobs, "the number of worker processes (default: one per CPU)");
  command.option("--out DIR", options->out, "where to save the runs that still fail (default: orrery-recheck)");
  command.option("--junit FILE", options->junit, "write the results as JUnit XML, for CI systems");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return recheck_command(console, *options); };
}

}  // namespace orrery::tools
