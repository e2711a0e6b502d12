// A plan and a world of five probes, for tests that run one part of Faults without the others. No director processes
// the fault events that the part schedules: the test reads them from the queue.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "sim/scripting/director_event.hpp"
#include "sim/scripting/evaluate.hpp"
#include "sim/scripting/scripts.hpp"
#include "tests/support/story.hpp"

namespace orrery::sim {

struct FaultFixture {
  System system;
  std::shared_ptr<WorldSetup> setup = probe::probes(5);
  std::shared_ptr<Plan> plan = std::make_shared<Plan>();
  World world{setup};
  RunState run;
  Scripts scripts{plan};

  /// A node that is up has the role `here`.
  FaultFixture() {
    system.roles = {{"here", RoleStyle::idle, "it is up", [](const FaceBox& face) { return !face.empty(); }}};
    plan->system = &system;
    plan->nodes = setup->nodes;
    plan->system_setup = setup->system_setup;
    plan->duration = std::chrono::seconds(10);
  }

  /// Adds an action to the plan. The reference is valid until the next call.
  Action& add(Verb verb, std::string_view nodes = "n0") {
    Action& action = plan->faults.emplace_back();
    action.id = fmt::format("fault{}", plan->faults.size());
    action.verb = verb;
    action.nodes = parse_nodes(nodes);
    return action;
  }

  /// The fault events in the queue, each as its time in milliseconds and its kind: "100 fire".
  [[nodiscard]] std::vector<std::string> scheduled() const {
    std::vector<std::string> events;
    for (const PendingEvent& event : world.pending())
      if (event.kind == EventKind::fault)
        events.push_back(fmt::format("{} {}", event.at / std::chrono::milliseconds(1),
                                     name_of(static_cast<DirectorEvent>(event.argument >> 56U))));
    return events;
  }
};

}  // namespace orrery::sim
