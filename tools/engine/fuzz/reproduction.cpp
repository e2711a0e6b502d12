// The file is reloaded before it is drawn, so that the diagram shows what the file really does.
#include "tools/engine/fuzz/reproduction.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "sim/measure/limits.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/simulator_limit.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/picks_file.hpp"
#include "tools/base/input/program_versions.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/run/run_seed.hpp"
#include "tools/engine/shrink/shrink.hpp"
#include "tools/engine/signature/cause.hpp"

namespace orrery::tools {
namespace {

using scenario::JsonValue;

JsonValue read_value(const trace::Json& json) { return scenario::read_json("reproduction", trace::line_of(json)); }

void set_member(JsonValue& object, const std::string& key, const trace::Json& json) {
  if (JsonValue* found = object.members.value_of(key))
    *found = read_value(json);
  else
    object.members.push_back({key, {}, read_value(json)});
}

trace::Json origin_of(const scenario::Scenario& scenario, const campaign::Group& group) {
  return {{"format", scenario::origin_format},
          {"campaign", label_of(scenario.plan)},
          {"seed", group.seed},
          {"group", group.id},
          {"claim", group.failure.claim},
          {"trail", group.failure.signature},
          {"evidence", group.failure.evidence},
          {"build", build_name()}};
}

/// Whether the diagram needs more than the single run of a pinned scenario.
bool is_of_many_runs(const JsonValue* draw) {
  const JsonValue* name = draw == nullptr ? nullptr : draw->find("view");
  return name != nullptr && is_view_of_many_runs(name->text);
}

/// A count over all `runs` says nothing about one of them.
void erase_limits_on_counts(const sim::Plan& plan, JsonValue& root) {
  trace::Json expect = scenario::parse_json(formatted(root)).value("expect", trace::Json());
  std::size_t erased = 0;
  const auto erase_in = [&](trace::Json& entry) {
    for (const sim::Expectation::Statistic& limit : plan.expect.statistics)
      if (sim::depends_on_run_count(limit) && entry.contains("stats")) erased += entry["stats"].erase(limit.name);
  };
  erase_in(expect);
  if (expect.is_array()) std::for_each(expect.begin(), expect.end(), erase_in);
  if (erased > 0) set_member(root, "expect", expect);
}

}  // namespace

bool is_view_of_many_runs(std::string_view view) { return view == "sweep" || view == "cdf"; }

std::string pinned_scenario(const scenario::Scenario& scenario, const campaign::Group& group) {
  scenario::Scenario own = scenario;
  set_member(own.document.root, "seed", group.seed);
  JsonValue root = scenario::resolved(own);
  if (const std::vector<std::string>& implied = scenario.plan.implied_checks; !implied.empty()) {
    trace::Json check = scenario::parse_json(formatted(root)).value("check", trace::Json::array());
    for (const std::string& entry : implied) check.push_back(entry);
    set_member(root, "check", check);
  }
  if (scenario.plan.runs > 1) erase_limits_on_counts(scenario.plan, root);
  root.members.erase("runs");
  root.members.erase("teach");
  if (is_of_many_runs(root.find("draw"))) root.members.erase("draw");
  set_member(root, "seed", group.seed);
  set_member(root, "about",
             fmt::format("Found by fuzzing with seed {} of {}: {}. {}", group.seed, label_of(scenario.plan),
                         group.failure.claim, group.failure.evidence));
  trace::Json origin = origin_of(scenario, group);
  if (sim::backend_of(*scenario.plan.system).runs_binaries) origin["programs"] = program_versions(scenario.plan);
  if (scenario.plan.is_minimized)  // this key marks it as such
    origin["actions"] = scenario::parse_json(scenario::canonical_text(*root.find("origin")))["actions"];
  if (group.outcome == sim::RunOutcome::violation) {
    origin["violates"] = group.failure.claim;
    root.members.erase("expect");
  }
  set_member(root, "origin", origin);
  return formatted(root);
}

std::optional<std::string> picks_of_group(const scenario::Scenario& scenario, const campaign::Group& group) {
  const bool ends_at_limit = group.failure.events > 0 && sim::is_simulator_limit(group.failure.evidence);
  if (group.mutations.empty() || !(ends_at_limit || campaign::can_be_repeated(group))) return std::nullopt;
  const sim::Plan plan = campaign::campaign_plan(scenario, group.seed);
  const RunSpec spec = spec_of(plan, {sim::StrategyKind::guided}, {group.seed, group.mutations});
  return picks_text(plan, record_picks(plan, spec, Fingerprint{group.digest, group.failure.events}));
}

std::optional<std::string> shrunk_scenario(const scenario::Scenario& scenario, const sim::Strategy& strategy,
                                           campaign::Group& group, const WorkerLimits& workers,
                                           std::chrono::nanoseconds time_limit,
                                           const std::function<void(std::string_view)>& progress) {
  ShrinkRequest request = request_for(scenario, group.seed, strategy);
  request.mutations = group.mutations;
  request.found_at = group.seed;
  if (const auto cause = campaign::cause_in_signature(group.failure.signature)) request.needed_faults = cause->faults;
  request.jobs = workers.workers;
  request.interrupted = InterruptWatch::interrupted;
  request.time_limit = time_limit;
  request.memory = workers.memory;
  const bool may_be_slow = workers.allows_slow_runs && group.outcome != sim::RunOutcome::hang;
  if (!may_be_slow) request.run_time = workers.time;
  request.progress = progress;
  const Shrunk shrunk = shrink(request);
  const std::string more = fmt::format("; --shrink-time {}s limits both CPU time and simulated events, so raise it",
                                       std::chrono::duration_cast<std::chrono::seconds>(time_limit).count());
  if (shrunk.outcome == Shrunk::Outcome::passed && group.outcome == sim::RunOutcome::pass) {
    group.reproduction.shrinking = "no: the run misses an expectation, and violates no property";
    return std::nullopt;
  }
  if (shrunk.outcome != Shrunk::Outcome::shrunk) {
    group.reproduction.shrinking = shrunk.why + (shrunk.why == too_short ? more : "");
    return std::nullopt;
  }
  group.reproduction.shrunk = true;
  group.reproduction.shrinking = fmt::format("from {} and {} to {}", counted(shrunk.before.actions, "action"),
                                             counted(shrunk.before.events, "event"), size_after(shrunk, " and "));
  if (!shrunk.minimal)
    group.reproduction.shrinking += "; the budget ran out before it was minimal" + more;
  else if (shrunk.timed_out)
    group.reproduction.shrinking += "; the time limit cut the work short" + more;
  if (!shrunk.depends.empty()) group.reproduction.shrinking += "; depends on " + shrunk.depends;
  if (!shrunk.fewer_faults.empty()) group.reproduction.shrinking += "; " + shrunk.fewer_faults;
  if (!shrunk.without_mutants.empty())
    group.reproduction.shrinking +=
        "; it also fails with its seeded bugs (mutants) turned off: " + shrunk.without_mutants;
  JsonValue root = scenario::read_json("reproduction", shrunk.text);
  set_member(*root.members.value_of("origin"), "group", group.id);  // so that `--known` finds the file by any name
  return formatted(root);
}

}  // namespace orrery::tools
