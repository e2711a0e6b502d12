// orrery fuzz: turns the command line, or the journal of a resumed campaign, into a request, and prints the report.
#include <algorithm>
#include <cstdlib>
#include <memory>
#include <optional>
#include <ostream>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/fuzz_options.hpp"
#include "tools/cli/commands/fuzz_targets.hpp"
#include "tools/engine/fuzz/branch_seeds.hpp"
#include "tools/engine/fuzz/explore_seeds.hpp"
#include "tools/engine/fuzz/fuzz.hpp"
#include "tools/engine/fuzz/report_json.hpp"
#include "tools/report/fuzz/campaign_console.hpp"
#include "tools/report/fuzz/fuzz_summary.hpp"
#include "tools/report/results/measurement_csv.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t seeds_by_default = 1'000;

campaign::Seeds seeds_of(const FuzzOptions& options) {
  const std::uint64_t base = options.base.value_or(1);
  if (!options.seeds.empty()) return campaign::Seeds::parse(options.seeds, base);
  if (!options.time.empty()) return campaign::Seeds::endless(base);
  return campaign::Seeds::parse(fmt::format("{}", seeds_by_default), base);
}

campaign::CampaignLimits campaign_limits(const FuzzOptions& options) {
  campaign::CampaignLimits limits;
  limits.workers = worker_limits(options);
  limits.strategy = strategy_of(options.strategy);
  limits.seed.events = options.seed_events.value_or(limits.seed.events);
  if (!options.time.empty()) limits.time = positive_time("--time", options.time);
  if (options.max_failures == 0) throw BadInput("--max-failures: expected a number above 0");
  limits.failures = options.max_failures;
  return limits;
}

/// Reports an unwritable --summary path before the campaign runs. A path inherited through --resume may belong to
/// another machine or job, so it is dropped with a note.
void check_summary(const FuzzOptions& given, FuzzOptions& options, Console& console) {
  if (options.summary.empty()) return;
  try {
    check_output(options.summary, OutputKind::summary);
  } catch (const BadInput& error) {
    if (!given.summary.empty()) throw;
    console.err << fmt::format("note: ignoring the original campaign's --summary: {}\n", error.what());
    options.summary.clear();
  }
}

void note_unvaried_scenarios(const FuzzRequest& request, Console& console) {
  if (request.limits.strategy.kind != sim::StrategyKind::random || request.seeds.size() == 1U) return;
  for (const scenario::Scenario& each : request.scenarios)
    if (each.plan.quiet && each.plan.campaign_role != sim::CampaignRole::once)
      console.err << fmt::format(
          "note: {} has \"randomness\": \"quiet\", so every seed gives the same run; `{} recheck` varies a saved "
          "failure\n",
          label_of(each.plan), program_name());
}

/// Notes the flags that can have no effect.
void review_flags(const FuzzOptions& given, const FuzzRequest& request, Console& console) {
  const auto report = [&](std::string_view flag, std::string_view why) {
    if (console.verbosity >= 0) console.err << fmt::format("note: {} has no effect: {}\n", flag, why);
  };
  if (given.base && request.seeds.at(0) != given.base)
    report("--base", "--seeds lists the seeds; give it a count instead");
  if (!given.shrink_time.empty() && (!request.directory || !request.shrink_time))
    report("--shrink-time", "failures are minimized only with --out, and without --no-shrink");
}

/// For --resume, also fills `options` from the journal.
std::optional<CampaignDirectory> directory_of(FuzzOptions& options) {
  if (options.resume.empty()) return options.out.empty() ? std::nullopt : std::optional(CampaignDirectory(options.out));
  if (!options.out.empty() && options.out != options.resume)
    throw BadInput("--out cannot be used with --resume: a resumed campaign writes to its original directory");
  options.out = options.resume;
  CampaignDirectory directory = CampaignDirectory::resume(options.resume);
  take_over(options, directory.journal()->head, directory.journal()->spent);
  return directory;
}

FuzzRequest request_from(const FuzzOptions& given, FuzzOptions& options, Console& console) {
  std::optional<CampaignDirectory> directory = directory_of(options);
  FuzzRequest request{.scenarios = {},
                      .selection = options.selection,
                      .seeds = seeds_of(options),
                      .limits = campaign_limits(options),
                      .runs_baseline = !options.no_baseline,
                      .requires_sometimes = options.require_sometimes.value_or(false),
                      .known = options.known,
                      .load = loader_of(console),
                      .directory = std::move(directory),
                      .shrink_time = shrink_time_of(options),
                      .limit_words = limit_words(options),
                      .setting_words = setting_words(options)};
  if (options.no_shrink.value_or(false)) request.shrink_time.reset();
  if (!options.shard.empty())
    request.shard = campaign::parse_shard(options.shard, [](const char* name) { return std::getenv(name); });
  if (!request.seeds.size() && !request.limits.time) throw BadInput("this range of seeds is unbounded; add --time");
  load_campaign(request, options.out, console);
  check_strategy(request.limits.strategy, request.scenarios);
  review_flags(given, request, console);
  note_unvaried_scenarios(request, console);
  if (options.explore) look_from_rare_moments(*options.explore, request.scenarios, request.limits);
  if (options.branch) branch_from_seeds(*options.branch, request.scenarios, request.limits);
  if (request.directory) request.directory->check();  // first, because the other files may be inside it
  check_csv_path(given.csv);
  check_summary(given, options, console);
  return request;
}

int fuzz_command(Console& console, const FuzzOptions& given) {
  FuzzOptions options = given;
  FuzzRequest request = request_from(given, options, console);
  CampaignConsole listener(console, options.out, options.summary);
  const campaign::Report report = fuzz(std::move(request), listener);
  if (!given.csv.empty()) write_output(given.csv, OutputKind::csv, csv_of(rows_of(report)));
  const ExitStatus status = exit_status_of(campaign::tallies_of(report));
  if (options.json)
    console.out << campaign::text_of(report);
  else if (console.verbosity >= 0 || status != as_expected)
    console.out << plain_summary(report, {options.out}, console.verbosity > 0);
  if (!report.interrupted) return status;
  console.err << fmt::format(
      "interrupted: {} done{}\n", counted(report.seeds_run(), "seed"),
      options.out.empty() ? "" : fmt::format("; continue with --resume {}", shell_word(options.out)));
  return interrupted;
}

}  // namespace

Action add_fuzz(Program& program) {
  const auto options = std::make_shared<FuzzOptions>();
  Arguments command =
      program.command("fuzz", "run many seeds in parallel, and report and minimize the failures",
                      "  orrery fuzz scenarios/raft/chaos.json --seeds 1..5000 --jobs 2 --out "
                      "out\n"
                      "  orrery fuzz scenarios --time 10m --known known --out out --summary out/summary.md");
  add_fuzz_options(command, *options);
  return [options](Console& console) { return fuzz_command(console, *options); };
}

}  // namespace orrery::tools
