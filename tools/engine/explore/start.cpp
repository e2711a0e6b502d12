// A search from the start keeps only the scenario's system and properties. A search from a later point also keeps
// everything that leads to that point.
#include "tools/engine/explore/start.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/plan/backend.hpp"
#include "sim/run/step_follower.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/scripting/evaluate.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/executor/start_world.hpp"
#include "tools/engine/explore/frozen.hpp"
#include "tools/engine/shrink/act_steps.hpp"
#include "tools/engine/shrink/draft.hpp"
#include "tools/engine/shrink/search_inputs.hpp"

namespace orrery::tools {
namespace {

/// More scripted operations than this have too many interleavings to be included by default.
constexpr std::size_t most_scripted = 6;

struct ClientAsk {
  std::string client;
  std::string words;
};

std::vector<ClientAsk> generated(const sim::Plan& plan, std::uint64_t count) {
  if (count > 0 && plan.streams.empty())
    throw BadInput(
        fmt::format("--ops: {} has no workload that generates operations; specify one with --op", label_of(plan)));
  std::vector<ClientAsk> asked;
  for (std::uint64_t i = 0; i < count; ++i) {
    const sim::StreamSetup& stream = plan.streams[i % plan.streams.size()];
    const auto words = operation_line(*plan.system, generated_operation(stream, mix(plan.seed, i), i));
    if (!words)
      throw BadInput(
          fmt::format("--ops: the operations of \"{}\" cannot be written as scenario steps; specify one with --op",
                      stream.workload));
    asked.push_back({plan.nodes[stream.client.value].name, *words});
  }
  return asked;
}

std::vector<ClientAsk> scripted(const sim::Plan& plan) {
  std::vector<ClientAsk> asked;
  for (const sim::Script& script : plan.scripts)
    for (const sim::ScriptedOperation& operation : script.operations)
      asked.push_back({plan.nodes[script.client.value].name, operation.text});
  asked.resize(std::min(asked.size(), most_scripted));
  return asked;
}

/// Parses an operation such as `put x 1` or `c2: get x`.
ClientAsk read_asked(const sim::Plan& plan, std::string_view text) {
  const std::vector<NodeId>& clients = plan.system_setup.clients;
  ClientAsk asked{clients.empty() ? "c1" : plan.nodes[clients.front().value].name, std::string(sim::trimmed(text))};
  if (const std::size_t colon = asked.words.find(':'); colon < asked.words.find(' ')) {
    asked.client = asked.words.substr(0, colon);
    asked.words = std::string(sim::trimmed(std::string_view(asked.words).substr(colon + 1)));
  }
  const std::vector<std::string_view> words = sim::words_in(asked.words);
  std::vector<std::string> names;
  for (const OperationSpec& operation : plan.system->operations) {
    names.push_back(operation.name);
    if (words.empty() || operation.name != words.front()) continue;
    try {
      static_cast<void>(operation.parse(std::span(words).subspan(1)));
      return asked;
    } catch (const OperationError& error) {
      throw BadInput(fmt::format("operation \"{}\": {}", visible(text), error.what()));
    }
  }
  throw BadInput(fmt::format("operation \"{}\": expected one of {}{}", visible(text), fmt::join(names, ", "),
                             words.empty() ? "" : did_you_mean(words.front(), names)));
}

std::vector<ClientAsk> operations_of(const sim::Plan& plan, const Json& budget, const StartWords& words) {
  if (words.operations) return generated(plan, *words.operations);
  if (const auto given = budget.find("ops"); given != budget.end() && !given->is_null()) {
    std::vector<ClientAsk> asked;
    for (const Json& each : given->is_array() ? *given : Json::array({*given}))
      asked.push_back(read_asked(plan, each.get<std::string>()));
    return asked;
  }
  if (words.at || words.at_end) return {};
  return plan.scripts.empty() ? generated(plan, plan.streams.empty() ? 0 : 1) : scripted(plan);
}

/// The plan with one step per operation after the freeze. These steps only create the clients, and never run.
sim::Plan plan_asking(const System& system, Json document, const std::vector<ClientAsk>& asked) {
  for (const ClientAsk& each : asked) document["steps"].push_back({{"op", each.words}, {"client", each.client}});
  return scenario::load("the explored scenario", formatted("explored", document.dump()), std::array{&system}).front();
}

/// Whether `item` of "check" is an invariant that means the same in `document`, which has no faults and no workload.
bool is_checkable_from_boot(const System& system, Json document, const Json& item, const sim::WrittenClaim& claim) {
  if (claim.claim_kind() != ClaimKind::always) return false;
  for (const sim::Conjunction& all_of : claim.condition.any_of)
    for (const sim::ConditionLiteral& literal : all_of)
      if (std::holds_alternative<sim::HealedAtom>(literal.atom)) return false;
  document["check"] = Json::array({item});
  try {
    static_cast<void>(plan_asking(system, std::move(document), {}));
    return true;
  } catch (const scenario::BadScenario&) {
    return false;
  }
}

Json at_beginning(const Json& original, const sim::Plan& plan, std::vector<sim::WrittenClaim>& left_out) {
  Json document{{"orrery", 1}, {"name", "explored"}, {"about", "explored"}, {"pace", "steps"}, {"randomness", "quiet"}};
  for (const char* key : {"system", "zones", "groups", "clock", "per_node", "mutants"})
    if (original.contains(key)) document[key] = original[key];
  if (const Json order = order_in(original); !order.empty()) document["network"] = order;
  if (original.contains("disk") && original["disk"].contains("size"))
    document["disk"] = {{"size", original["disk"]["size"]}};
  document["steps"] = Json::array({{{"freeze", true}}});
  for (const Json& item : original.value("check", Json::array())) {
    const bool is_written = item.is_object() && !item.contains("property");
    const auto own =
        std::ranges::find(plan.written_claims, is_written ? item.value("id", "") : "", &sim::WrittenClaim::id);
    if (own == plan.written_claims.end() || is_checkable_from_boot(*plan.system, document, item, *own))
      document["check"].push_back(item);
    else
      left_out.push_back(*own);
  }
  keep_expected_harm(plan, document);
  return document;
}

/// The number of the plan's steps that have completed by `time`.
std::size_t steps_until(const sim::Plan& plan, Duration time) {
  if (plan.steps.empty()) return 0;
  sim::World world = start_world(plan, plan.seed);
  sim::StepFollower follower(std::make_shared<const sim::Plan>(plan));
  std::size_t done = 0;
  try {
    while (follower.advance(world, time) && world.now() <= time) done = follower.done();
  } catch (const EnsureFailure&) {  // reported when the steps are replayed
  }
  return world.now() <= time ? follower.done() : done;
}

Json at_moment(const Json& original, const sim::Plan& plan, const StartWords& words) {
  if (words.at_end && plan.steps.empty())
    throw BadInput(fmt::format("--at end: {} has no steps; expected a time, such as --at 2s", label_of(plan)));
  return frozen_at(original, plan, words.at ? steps_until(plan, *words.at) : plan.steps.size(), words.at);
}

sim::World world_at_start(const sim::Plan& plan, std::size_t steps, const std::string& label) {
  try {
    return frozen_world(plan, steps);
  } catch (const NoSuchMoment& none) {
    throw BadInput(fmt::format("{}: {}", label, none.what()));
  }
}

}  // namespace

void refuse_programs(const scenario::Scenario& scenario) {
  if (!sim::backend_of(*scenario.system).can_fork)
    throw BadInput(
        fmt::format("{}: unmodified binaries cannot be model checked, because their state cannot be copied; `fuzz "
                    "--strategy pct` samples many interleavings",
                    label_of(scenario.plan)));
}

void draw_operations(SearchStart& start, std::uint64_t count, std::uint64_t luck) {
  start.budget.asks.clear();
  start.operations.clear();
  std::vector<std::vector<const sim::StreamSetup*>> workloads;
  for (const sim::StreamSetup& stream : start.plan.streams) {
    if (workloads.empty() || workloads.back().back()->first != stream.first) workloads.emplace_back();
    workloads.back().push_back(&stream);
  }
  for (std::uint64_t i = 0; i < count && !workloads.empty(); ++i) {
    luck = mix(luck, i);
    const std::vector<const sim::StreamSetup*>& streams = workloads[luck % workloads.size()];
    const sim::StreamSetup& stream = *streams[luck / workloads.size() % streams.size()];
    Message command = generated_operation(stream, luck, i);
    const auto words = operation_line(*start.plan.system, command);
    if (!words) continue;
    start.budget.asks.push_back({stream.client, std::move(command)});
    start.operations.push_back(*words);
  }
}

SearchStart start_of(const scenario::Scenario& scenario, const StartWords& words) {
  refuse_programs(scenario);
  const std::string label = label_of(scenario.plan);
  const Json original = scenario::parse_json(formatted(scenario::resolved(scenario)));
  Json given = original.value("explore", Json::object());
  given.update(words.budget);
  const std::vector<ClientAsk> asked = operations_of(scenario.plan, given, words);

  std::vector<sim::WrittenClaim> left_out;
  const bool from_moment = words.at || words.at_end;
  Json document =
      from_moment ? at_moment(original, scenario.plan, words) : at_beginning(original, scenario.plan, left_out);
  sim::Plan plan = plan_asking(*scenario.system, document, asked);
  sim::World world = world_at_start(plan, document["steps"].size(), label);

  std::vector<explore::Ask> asks;
  std::vector<std::string> operations;
  for (std::size_t i = 0; i < asked.size(); ++i) {
    const sim::Script& script = plan.scripts.at(plan.steps.at(document["steps"].size() + i).index);
    asks.push_back({script.client, script.operations.front().command});
    operations.push_back(asked[i].words);
  }
  // Invariants about roles remember nothing, so they allow every reduction except symmetry: they may name a server.
  sim::World reducible = world;
  const auto is_about_roles = [](const sim::WrittenClaim& each) { return sim::only_of_roles(each.condition); };
  if (!from_moment && std::ranges::all_of(plan.written_claims, is_about_roles)) reducible.dismiss_director();
  explore::Budget budget = budget_of(given, reducible, std::move(asks));
  if (!from_moment) {
    constexpr Duration longest = std::chrono::seconds(10);
    budget.latest = std::min(scenario.plan.duration - scenario.plan.calm, longest);
    // With a workload, progress may depend on more operations than the bounds allow.
    const bool has_load = !scenario.plan.streams.empty() || !scenario.plan.scripts.empty() || !asked.empty();
    budget.finds_deadlocks = !has_load && world.unmet_deadline();
  }
  explore::StateEquivalence equivalence = explore::equivalence_of(reducible, budget, words.exact);
  if (world.director() != nullptr) equivalence.exchanged = 0;
  return {std::move(document), std::move(plan),       std::move(world),    std::move(budget),
          equivalence,         std::move(operations), std::move(left_out), !from_moment};
}

}  // namespace orrery::tools
