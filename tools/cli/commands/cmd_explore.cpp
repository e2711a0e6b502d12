// orrery explore: bounded model checking of all interleavings, from the initial state or from a point in a run.
#include <array>
#include <chrono>
#include <iostream>
#include <memory>
#include <optional>

#include <fmt/format.h>

#include "sim/language/text_values.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/progress.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/output/destination.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/engine/shrink/failing_seed.hpp"
#include "tools/report/explore/explore_report.hpp"

namespace orrery::tools {
namespace {

struct BudgetFlag {
  const char* flag;
  const char* key;
  const char* about;
};
constexpr std::array<BudgetFlag, 8> budget_flags{{
    {"--terms N", "terms", "how many new leader terms or epochs may start during the search (default: 1)"},
    {"--timers N", "timers",
     "how many timers that do not start a term, such as heartbeats, may fire (default: 2, or 0 if the system reads no "
     "clock)"},
    {"--crashes N", "crashes", "how many nodes may crash (default: 0)"},
    {"--restarts N", "restarts", "how many crashed nodes may restart (default: all)"},
    {"--wipes N", "wipes", "how many nodes may lose their disk (default: 0)"},
    {"--drops N", "drops",
     "how many connections may break (default: 0); on links that can reorder messages, any message may be lost "
     "regardless"},
    {"--partitions N", "partitions", "how many times a node may lose all its connections (default: 0)"},
    {"--duplicates N", "duplicates", "how many messages may be duplicated (default: 0)"},
}};

struct ExploreOptions {
  Selection selection;
  std::array<std::optional<std::uint64_t>, budget_flags.size()> budget;
  std::vector<std::string> operations;
  std::optional<std::uint64_t> generated;
  std::optional<bool> instant_disks;
  std::string at;
  std::optional<explore::Order> order;
  std::optional<std::uint64_t> depth;
  std::optional<std::uint64_t> states;
  std::optional<std::uint64_t> jobs;
  std::string time = "60s";
  std::string memory = "4GiB";
  std::string keep;
  std::string output;
  bool exact = false;
  bool no_reduction = false;
  bool json = false;
};

std::uint64_t at_most(std::string_view flag, std::uint64_t given, std::uint64_t most) {
  if (given > most)
    throw BadInput(fmt::format("{}: expected 0 to {}, found {}", flag.substr(0, flag.find(' ')), most, given));
  return given;
}

StartWords start_words(const ExploreOptions& options) {
  constexpr std::uint64_t most = 255;
  StartWords words;
  for (std::size_t i = 0; i < budget_flags.size(); ++i)
    if (const auto& given = options.budget.at(i))
      words.budget[budget_flags.at(i).key] = at_most(budget_flags.at(i).flag, *given, most);
  if (options.generated && !options.operations.empty()) throw BadInput("--op and --ops cannot be used together");
  if (options.generated) words.operations = at_most("--ops", *options.generated, most);
  if (!options.operations.empty()) words.budget["ops"] = options.operations;
  if (options.instant_disks) words.budget["instant_disks"] = *options.instant_disks;
  words.exact = options.exact;
  return words;
}

SearchLimits search_limits(const ExploreOptions& options) {
  const bool rare = options.at == "rare";
  SearchLimits limits;
  limits.order = options.order.value_or(explore::Order::breadth);
  limits.depth = static_cast<std::uint32_t>(at_most("--depth", options.depth.value_or(limits.depth), limits.depth));
  limits.states = options.states.value_or(limits.states);
  limits.time = positive_time("--time", options.time);
  try {
    limits.memory = sim::parse_size(options.memory);
  } catch (const sim::ValueError&) {
    throw BadInput(fmt::format(R"(--memory: expected a size such as 4GiB, found "{}")", visible(options.memory)));
  }
  limits.jobs = options.jobs ? jobs_of(options.jobs) : 1;
  if (rare && !options.keep.empty())
    throw BadInput("--keep cannot be used with \"--at rare\", which runs many searches; use --seed to continue");
  if (limits.order == explore::Order::walks && (!options.keep.empty() || limits.jobs > 1))
    throw BadInput(
        "--order walks cannot be used with --keep or --jobs: random walks store no states and run in one process");
  limits.keep = options.keep;
  limits.reduces = !options.no_reduction;
  return limits;
}

int explore_command(Console& console, ExploreOptions options) {
  const std::vector<scenario::Scenario> scenarios = load_all(options.selection, console);
  const scenario::Scenario& scenario = the_scenario(scenarios, "explore needs");
  if (options.at.empty()) options.at = written_start(scenario);
  ModelCheckRequest request{.scenario = scenario,
                            .start = start_words(options),
                            .limits = search_limits(options),
                            .rare_order = options.order,
                            .file = options.output,
                            .overrides = options.selection.overrides};
  request.start_at(options.at);
  check_output(options.keep, OutputKind::saved_search);
  check_output(options.output, OutputKind::saved_failure);
  if (!options.output.empty()) check_output(diagram_path({.target = {}, .file = options.output}), OutputKind::diagram);
  // The process of the search shows its progress on its own standard error, which this one passes on.
  Console of_search{console.in,       console.out,   std::cerr,        {},
                    console.terminal, console.color, console.progress, console.verbosity};
  StatusLine status(of_search, {.in_log = std::chrono::seconds(30)});
  if (!request.from_rare_points)
    request.limits.progress = [&status, order = request.limits.order](const SearchCounts& counts) {
      if (status.is_due()) status.show(progress_text(counts, order));
    };
  request.on_search_end = [&status] { status.clear(); };
  request.on_output = [&console](std::string_view text) { console.err << text << std::flush; };
  const ModelCheck result = model_check(request);
  if (!result.why_not_saved.empty())
    console.err << "warning: the counterexample was not saved: " << visible(result.why_not_saved) << '\n';
  if (!result.file.empty()) draw_counterexample(result, *scenario.system);
  write_failing_seeds(console, result);
  if (options.json)
    console.out << model_check_json(result).dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  else
    write_model_check(console, result);
  return result.end == Exploration::End::interrupted ? interrupted : exit_status_of(result.tally());
}

}  // namespace

Action add_explore(Program& program) {
  const auto options = std::make_shared<ExploreOptions>();
  Arguments command = program.command(
      "explore", "model checking: try all interleavings within bounds, or find the shortest counterexample",
      "  orrery explore scenarios/raft/every-order.json#correct\n"
      "  orrery explore scenarios/raft/chaos.json --seed 7 --at 3s --crashes 1 --order novelty");
  command.list("TARGET", options->selection.targets, "one scenario: FILE, FILE#variant or - for standard input");
  add_overrides(command, options->selection.overrides);
  for (std::size_t i = 0; i < budget_flags.size(); ++i)
    command.option(budget_flags.at(i).flag, options->budget.at(i), budget_flags.at(i).about);
  command.repeatable(
      "--op OPERATION", options->operations,
      "an operation that a client may invoke once during the search, such as \"put x 1\" or \"c2: get x\"");
  command.option("--ops N", options->generated,
                 "how many operations to take from the scenario's workload (default from boot: 1, or the "
                 "scenario's scripted operations if it has any)");
  command.flag("--instant-disks", options->instant_disks, "complete each disk sync before any other event");
  command.option("--at POINT", options->at,
                 "where in the run the search starts: a time; \"end\", after the scenario's last step; or \"rare\", at "
                 "each point where successive seeds first reach a reachability property");
  command.choice<std::optional<explore::Order>>(
      "--order", options->order,
      {{"breadth", explore::Order::breadth},
       {"depth", explore::Order::depth},
       {"novelty", explore::Order::novelty},
       {"walks", explore::Order::walks}},
      "the search order: breadth-first (breadth), depth-first (depth), new observable states first (novelty), or "
      "single runs with random priorities (walks)");
  command.option("--depth N", options->depth, "the maximum number of events in a run");
  command.option("--states N", options->states,
                 "stop after this many states (default: no limit, but 5000 per starting point with --at rare)");
  command.option("--time DURATION", options->time, "stop after this much time (default: 60s)");
  command.option("--memory SIZE", options->memory,
                 "the memory limit, beyond which states spill to a file in TMPDIR (default: 4GiB)");
  command.option("--jobs N", options->jobs, "the number of worker processes (default: 1)");
  command.option("--keep FILE", options->keep, "save an unfinished search to this file, and resume from it");
  command.flag("--exact", options->exact,
               "turn off symmetry reduction and the system's other abstractions, so that states count as different "
               "even if they differ only in timing, node names or the steps that led to them");
  command.flag(
      "--no-reduction", options->no_reduction,
      "turn off partial-order reduction and try both orders of independent events; the search reaches the same states");
  command.option("-o,--output FILE", options->output,
                 "write the counterexample to this file, and its diagram next to it (default: FILE-PROPERTY.json)");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return explore_command(console, *options); };
}

}  // namespace orrery::tools
