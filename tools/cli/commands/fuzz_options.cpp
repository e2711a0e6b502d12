// Options are stored as pairs of flag and value, so that a journal reads like the command line that started it.
#include "tools/cli/commands/fuzz_options.hpp"

#include <string_view>

#include <fmt/format.h>

#include "tools/engine/executor/run_spec.hpp"
#include "tools/engine/fuzz/campaign.hpp"
#include "tools/report/results/measurement_csv.hpp"

namespace orrery::tools {
namespace {

using WordList = std::vector<std::string>;

constexpr const char* usual_limit = "60s";  // default time limit per seed and for shrinking
constexpr std::string_view per_simulated_second = "/s";

void add_word(WordList& words, const char* option, const std::string& value) {
  if (!value.empty()) words.insert(words.end(), {option, value});
}
void add_word(WordList& words, const char* option, const std::optional<std::uint64_t>& value) {
  if (value) words.insert(words.end(), {option, fmt::format("{}", *value)});
}
void add_word(WordList& words, const char* option, const std::optional<bool>& value) {
  if (value) words.insert(words.end(), {option, *value ? "true" : "false"});
}

void take_word(std::string& into, const std::string& value) {
  if (into.empty()) into = value;
}
void take_word(std::optional<std::uint64_t>& into, const std::string& value) {
  if (!into) into = std::stoull(value);
}
void take_word(std::optional<bool>& into, const std::string& value) {
  if (!into) into = value == "true";
}

/// Calls `each` with the flag of every limit option and the member of `options` that stores it.
template <class Options, class Each>
void for_limits(Options& options, const Each& each) {
  each("--seed-time", options.seed_time);
  each("--seed-events", options.seed_events);
  each("--seed-memory", options.seed_memory);
  each("--explore", options.explore);
  each("--branch", options.branch);
}
template <class Options, class Each>
void for_settings(Options& options, const Each& each) {
  each("--time", options.time);
  each("--jobs", options.jobs);
  each("--known", options.known);
  each("--max-failures", options.max_failures);
  each("--require-sometimes", options.require_sometimes);
  each("--no-shrink", options.no_shrink);
  each("--shrink-time", options.shrink_time);
  each("--summary", options.summary);
}

/// Fills options that are still unset from `words`.
auto taking_from(const WordList& words) {
  return [&words](std::string_view option, auto& into) {
    for (std::size_t i = 0; i + 1 < words.size(); i += 2)
      if (words[i] == option) take_word(into, words[i + 1]);
  };
}

Overrides overrides_in(const WordList& words) {
  Overrides overrides;
  for (std::size_t i = 0; i + 1 < words.size(); i += 2) {
    WordList& list = words[i] == "--set"      ? overrides.set
                     : words[i] == "--sweep"  ? overrides.sweep
                     : words[i] == "--mutant" ? overrides.mutants
                                              : overrides.faults;
    list.push_back(words[i + 1]);
  }
  return overrides;
}

}  // namespace

void add_fuzz_options(Arguments& command, FuzzOptions& into) {
  command.list(
      "TARGET", into.selection.targets,
      "FILE, DIR, FILE#variant, - for standard input, or generated:KIND for random configurations of a system");
  command.option("--seeds SEEDS", into.seeds,
                 "the seeds to run: a range A..B, a list A,B,C, or a count (default: 1000)");
  command.option("--base N", into.base, "the first seed, when only a count or a time is given (default: 1)");
  add_campaign_strategy(command, into.strategy);
  command.option(
      "--explore STATES", into.explore,
      "model-check this many states, such as 5000, from each point where a seed first reaches a reachability property");
  command.option(
      "--branch N", into.branch,
      "for a C++ system, also search for deep bugs by branching from rare states, once for every N seeds, such as 50");
  command.option("--time TIME", into.time, "run seeds for this long, such as 10m, and then end those that still run");
  command.option("--jobs N", into.jobs, "the number of worker processes (default: one per CPU)");
  command.option("--shard I/N", into.shard,
                 "run only shard I of N; `auto` reads I and N from Slurm's or GitLab's environment variables, and "
                 "`auto/N` reads I from Kubernetes");
  add_changes(command, into.selection.overrides);
  command.option("--out DIR", into.out,
                 "write minimized failures, diagrams, report.json and junit.xml to this directory; without it, "
                 "failures are not minimized. Repeating the command resumes an unfinished campaign");
  command.option("--resume DIR", into.resume,
                 "resume the campaign in this directory with its original options, except for those given again");
  command.option("--known DIR", into.known,
                 "report the failures saved in this directory as known, without failing the campaign");
  command.option("--max-failures N", into.max_failures, "stop after N failures");
  command.flag("--require-sometimes", into.require_sometimes,
               "fail if there is a reachability (`sometimes`) property that no seed reaches");
  command.option("--seed-time TIME", into.seed_time,
                 "report a hang when a seed uses this much CPU time, or with /s in one simulated second "
                 "(default: 60s/s)");
  command.option("--seed-events N", into.seed_events,
                 "report a hang when a seed exceeds this many events (default: 20000000)");
  command.option("--seed-memory MIB", into.seed_memory,
                 "the address space limit of each worker process (default: 4096)");
  command.flag("--no-baseline", into.no_baseline,
               "do not begin with a run without faults, for a scenario that cannot work without its faults");
  command.flag("--no-shrink", into.no_shrink, "save failures without minimizing them");
  command.option("--shrink-time TIME", into.shrink_time,
                 "the time limit for minimizing each distinct failure, with --out (default: 60s)");
  command.option("--summary FILE", into.summary, "write a summary in Markdown");
  command.option("--csv FILE", into.csv, std::string(csv_help));
  command.flag("--json", into.json, "print the report as JSON");
}

std::chrono::milliseconds seed_time_of(const FuzzOptions& options) {
  std::string time = options.seed_time.empty() ? usual_limit : options.seed_time;
  if (time.ends_with(per_simulated_second)) time.resize(time.size() - per_simulated_second.size());
  return positive_time("--seed-time", time);
}

std::chrono::milliseconds shrink_time_of(const FuzzOptions& options) {
  return positive_time("--shrink-time", options.shrink_time.empty() ? usual_limit : options.shrink_time);
}

WordList limit_words(const FuzzOptions& options) {
  WordList words;
  for_limits(options, [&](const char* option, const auto& value) { add_word(words, option, value); });
  return words;
}

WordList setting_words(const FuzzOptions& options) {
  WordList words;
  for_settings(options, [&](const char* option, const auto& value) { add_word(words, option, value); });
  return words;
}

void take_over(FuzzOptions& options, const campaign::JournalHead& head, std::chrono::milliseconds spent) {
  if (options.selection.targets.empty()) options.selection.targets = head.targets;
  if (override_words(options.selection.overrides).empty()) options.selection.overrides = overrides_in(head.overrides);
  if (options.strategy.kind == sim::StrategyKind::random && !options.strategy.depth)
    options.strategy = read_strategy(head.strategy);
  if (options.seeds.empty() && !options.base) options.seeds = head.seeds;
  take_word(options.shard, head.shard);
  if (!options.time.empty())
    options.time = fmt::format("{}ms", (spent + positive_time("--time", options.time)).count());
  for_limits(options, taking_from(head.limits));
  for_settings(options, taking_from(head.settings));
}

WorkerLimits worker_limits(const FuzzOptions& options) {
  WorkerLimits limits = campaign::seed_workers(jobs_of(options.jobs), seed_time_of(options));
  limits.allows_slow_runs = options.seed_time.empty() || options.seed_time.ends_with(per_simulated_second);
  if (options.seed_memory) limits.memory = *options.seed_memory << 20U;
  return limits;
}

}  // namespace orrery::tools
