// Scripts are the operations that a scenario has its clients invoke one by one, in addition to the generated workloads.
// A component of the fault injector.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/scripting/evaluate.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class Scripts {
 public:
  explicit Scripts(std::shared_ptr<const Plan> plan) : plan_(std::move(plan)), states_(plan_->scripts.size()) {}

  /// Starts the scripts that belong to neither a step nor an action.
  void begin(World& world);
  /// The action that a script belongs to has fired.
  void open(World& world, std::uint32_t script);
  [[nodiscard]] bool is_open(std::uint32_t script) const { return states_[script].open; }
  /// The next operation is due: the client invokes it now, or as soon as it is idle.
  void ask(World& world, RunState& run, std::uint32_t script);
  /// Call after every event: records completed operations and continues the scripts that waited for them.
  void follow(World& world, RunState& run, const Director::Happening& happening);
  /// After every event: operations that wait for a condition.
  void watch(World& world, const Evaluator& evaluator, const Director::Happening& happening);

 private:
  struct State {
    std::uint32_t next = 0;
    std::uint32_t round = 0;
    bool armed = false;    ///< waits for its condition
    bool due = false;      ///< waits for its client to be up and idle
    bool running = false;  ///< invoked, not finished
    bool open = false;     ///< of an action: begun, not finished
  };
  void activate(std::uint32_t script);
  void prepare(World& world, std::uint32_t script);
  void schedule(World& world, std::uint32_t script, Duration from) const;
  void finish(World& world, RunState& run, std::uint32_t script, const Finish& finish);

  std::shared_ptr<const Plan> plan_;
  std::vector<State> states_;
  std::vector<std::uint32_t> active_;  // in ascending order; includes every script that is armed, due or running
};

}  // namespace orrery::sim
