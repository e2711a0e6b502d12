// orrery show: a run up to a moment, and the world as it is then.
#include <memory>
#include <ostream>

#include <fmt/format.h>

#include "algorithms/process/ensure.hpp"
#include "sim/run/run.hpp"
#include "sim/run/run_driver.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/moment.hpp"
#include "tools/base/input/trace_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/debug_options.hpp"
#include "tools/engine/executor/outlive.hpp"
#include "tools/engine/executor/start_world.hpp"
#include "tools/report/diagrams/tracing.hpp"
#include "tools/report/results/world_view.hpp"

namespace orrery::tools {
namespace {

struct ShowOptions {
  Selection selection;
  std::string at;
  std::string node;
  bool json = false;
};

/// Turns the crank up to the moment, or to the end of the run; says so if that comes first.
void turn_to(const Moment& moment, const sim::Plan& plan, sim::World& world, Console& console) {
  const auto early = [&](std::string_view why) {
    console.err << fmt::format("{} at {}, event {}\n", why, print_duration(world.now()), world.events());
  };
  try {
    const Duration end = std::min(plan.duration, moment.time.value_or(plan.duration));
    sim::RunDriver driver(std::make_shared<const sim::Plan>(plan));
    while ((!moment.event || world.events() < *moment.event) && driver.advance(world, end)) {
    }
    if (!driver.stuck().empty()) return early(driver.stuck());
  } catch (const EnsureFailure& failure) {
    return early(fmt::format("{}; the run ends", failure.what()));
  }
  if (moment.event && world.events() > *moment.event) {
    console.err << fmt::format(
        "event {} is one of several that happen atomically at {}, up to event {}; showing the state after all of "
        "them\n",
        *moment.event, print_duration(world.now()), world.events());
    return;
  }
  const bool reached = moment.event ? world.events() == *moment.event : world.now() == *moment.time;
  if (!reached) early("the run ends");
}

void show_world(Console& console, const ShowOptions& options, const sim::Plan& plan, const Moment& moment,
                std::optional<NodeId> node) {
  FaultsInForce faults;
  sim::World world = start_world(plan, plan.seed, &faults);
  turn_to(moment, plan, world, console);
  const Json json = node ? node_json(plan, world, *node) : world_json(plan, world, faults);
  if (options.json)
    console.out << json.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  else if (node)
    write_node(console, json);
  else
    write_world(console, json);
}

int show_command(Console& console, const ShowOptions& options) {
  const Moment moment = moment_of("--at", options.at);
  for (const std::string& target : options.selection.targets)
    if (is_trace(target))
      throw BadInput(fmt::format("{}: this is a trace; show needs its scenario: {} show {} --at {}", target,
                                 program_name(), traced_target(text_of(target, console)), options.at));
  const std::vector<scenario::Scenario> scenarios = load_all(options.selection, console);
  const sim::Plan& plan = the_one_run(scenarios, "show needs").plan;
  const std::optional<NodeId> node =
      options.node.empty() ? std::nullopt : std::optional(node_called(plan, options.node));
  return outlive(console, plan, [&](Console& own) {
    try {
      show_world(own, options, plan, moment, node);
    } catch (const EnsureFailure& failure) {
      throw BadInput(fmt::format("the first boot crashed, so there is no state to show: {}", failure.what()));
    }
    return as_expected;
  });
}

}  // namespace

Action add_show(Program& program) {
  const auto options = std::make_shared<ShowOptions>();
  Arguments command = program.command("show", "show the state of the simulation at a point in a run",
                                      "  orrery show scenarios/raft/leader-crash.json --at 1.2s\n"
                                      "  orrery show scenarios/raft/leader-crash.json --at 500 --node n1");
  command.list("TARGET", options->selection.targets, "one run: FILE, FILE#variant or - for standard input");
  command.required("--at EVENT|TIME", options->at,
                   "show the state after the event with this number, or at a time such as 1.5s");
  command.option("--node NAME", options->node, "show the full internal state of this node");
  add_overrides(command, options->selection.overrides);
  command.option("-k WORDS", options->selection.keyword,
                 "select scenarios whose FILE#variant, sweep or name contains this text");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return show_command(console, *options); };
}

}  // namespace orrery::tools
