// A frozen world is made by running a scenario's steps, so that a counterexample can append to them.
#include "tools/engine/explore/frozen.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/explore/state_equivalence.hpp"
#include "sim/run/run.hpp"
#include "sim/run/step_follower.hpp"
#include "sim/world/event_text.hpp"
#include "tools/engine/executor/start_world.hpp"

namespace orrery::tools {
namespace {

using explore::Cost;
using nlohmann::ordered_json;

}  // namespace

void keep_expected_harm(const sim::Plan& plan, ordered_json& file) {
  file.erase("expect");
  if (plan.expect.kind == sim::Expectation::Kind::violates) file["expect"] = {{"violates", plan.expect.violates}};
  if (!plan.saved_violation.empty()) file["expect"] = {{"violates", plan.saved_violation}};
}

ordered_json frozen_at(ordered_json file, const sim::Plan& plan, std::size_t steps, std::optional<Duration> at) {
  for (const char* key : {"teach", "ask", "draw", "explore", "runs", "origin", "stop"}) file.erase(key);
  // The scenario used `stop` instead.
  if (plan.duration == Duration::max() && !plan.steps_only) file["duration"] = "1000h";
  if (file.contains("duration") && file["duration"].is_object()) file["duration"].erase("after_recovery");
  file["seed"] = plan.seed;
  keep_expected_harm(plan, file);
  ordered_json kept = ordered_json::array();
  for (std::size_t i = 0; i < steps; ++i) kept.push_back(file.at("steps").at(i));
  ordered_json freeze = ordered_json::object();
  if (at && !plan.steps_only) freeze["at"] = print_duration(*at);
  freeze["freeze"] = true;
  kept.push_back(std::move(freeze));
  file["steps"] = std::move(kept);
  return file;
}

sim::World forkable_world(const sim::Plan& plan) {
  sim::World world = start_world(plan, plan.seed);
  for (std::uint32_t i = 0; i < world.node_count(); ++i)
    if (world.process({i}).clone() == nullptr)
      throw NoSuchMoment(
          fmt::format("the state of {} cannot be copied, which model checking requires", world.name({i})));
  return world;
}

void dismiss_idle_director(const sim::Plan& plan, sim::World& world) {
  const auto can_fall = [](const sim::WrittenClaim& claim) { return claim.claim_kind() == ClaimKind::always; };
  if (std::ranges::none_of(plan.written_claims, can_fall)) world.dismiss_director();
}

sim::World frozen_world(const sim::Plan& plan, std::size_t steps) {
  auto shorter = std::make_shared<sim::Plan>(plan);
  shorter->steps.resize(steps);
  shorter->keep_history = true;
  sim::World world = forkable_world(*shorter);
  sim::StepFollower follower(shorter);
  try {
    while (follower.advance(world, plan.duration)) {
    }
  } catch (const EnsureFailure& failure) {
    throw NoSuchMoment(fmt::format("the run fails before that point: {}", failure.what()));
  }
  if (const sim::Violation* violation = world.violation())
    throw NoSuchMoment(fmt::format("the run violates {} at {}, before that point; choose an earlier one",
                                   violation->claim, print_duration(violation->at)));
  if (follower.done() < steps)
    throw NoSuchMoment(fmt::format("the run ends at {}, before that point{}{}", print_duration(world.now()),
                                   follower.stuck().empty() ? "" : ": ", follower.stuck()));
  dismiss_idle_director(plan, world);
  return world;
}

explore::Budget budget_of(const ordered_json& given, const sim::World& world, std::vector<explore::Ask> asks) {
  const auto count = [&](const std::string& key, unsigned otherwise) {
    const ordered_json value = given.value(key, ordered_json());
    return static_cast<std::uint8_t>(value.is_null() ? std::min(otherwise, 255U) : value.get<unsigned>());
  };
  explore::Budget budget;
  const auto allow = [&](Cost cost, unsigned otherwise) {
    budget.most = budget.most.with(cost, count(std::string(name_of(cost)), otherwise));
  };
  budget.asks = std::move(asks);
  budget.terms = world.setup().system->rank_field.empty() ? 0 : count("terms", 1);
  budget.instant_disks = given.value("instant_disks", ordered_json()) == true;
  for (const Cost cost : {Cost::crashes, Cost::wipes, Cost::drops, Cost::partitions, Cost::duplicates}) allow(cost, 0);
  unsigned down = budget.most.of(Cost::crashes);
  for (std::uint32_t i = 0; i < world.node_count(); ++i) down += world.up({i}) ? 0U : 1U;
  allow(Cost::restarts, down);
  // A system that reads its clock does little until some time has passed.
  allow(Cost::timers, explore::equivalence_of(world, budget, false).timeless ? 0 : 2);
  return budget;
}

std::string size_text(const sim::World& world, const explore::Budget& budget) {
  static constexpr std::array<std::string_view, explore::cost_count> one{"timer", "crash",     "restart",  "wipe",
                                                                         "drop",  "partition", "duplicate"};
  const sim::WorldSetup& setup = world.setup();
  const auto so_many = [](std::uint64_t count, const std::string& thing) {
    return fmt::format("{} {}{}", count, thing, count == 1 ? "" : "s");
  };
  std::string text = so_many(setup.system_setup.servers.size(), "server");
  if (!setup.system->rank_field.empty()) text += ", " + so_many(budget.terms, "more " + setup.system->rank_field);
  const bool ordered = world.network().connections().any();
  for (std::size_t i = 0; i < one.size(); ++i) {
    const auto cost = static_cast<Cost>(i);
    const unsigned most = budget.most.of(cost);
    const bool is_free = !ordered && (cost == Cost::drops || cost == Cost::partitions);
    if ((most > 0 || cost == Cost::timers) && !is_free)
      text += fmt::format(", {} {}", most, most == 1 ? one.at(i) : name_of(cost));
  }
  return text + (ordered ? "" : ", unlimited message loss and partitions") +
         (budget.instant_disks ? ", instant disks" : "");
}

}  // namespace orrery::tools
