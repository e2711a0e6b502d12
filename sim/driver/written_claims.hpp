// Checks the properties that a scenario defines itself, as conditions. A component of the fault injector.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/scripting/evaluate.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class WrittenClaims {
 public:
  struct State {
    std::uint64_t checks = 0;
    bool holds = false;  ///< eventually: became true after faults stopped; settles: is true now; sometimes: reached
    ComingTrue coming{};
    bool asleep = false;                  ///< sometimes: cannot become true until a fault or an operation changes state
    std::optional<Duration> too_early{};  ///< eventually: when its event last happened while faults had not ended
    /// always, never: the comparisons that have so far been false only for lack of a value. They are in the plan.
    std::vector<const ComparisonAtom*> without_value{};
    std::vector<Nodes> never_selected{};  ///< those of needed_selectors() that have not selected a node yet
  };

  explicit WrittenClaims(std::shared_ptr<const Plan> plan);

  /// Call after every event and at the end. May set the world's violation. `roles_differ`: a node's role may have
  /// changed.
  void judge(World& world, const RunState& run, const Director::Happening& happening, bool roles_differ);
  /// Call before judge() whenever RunState::news is not empty.
  void hear_news(const World& world, const RunState& run);
  /// Whether a liveness property has not been decided yet. REQUIRES: the faults have ended.
  [[nodiscard]] bool awaits_liveness(const World& world) const;
  /// In the order of Plan::written_claims.
  [[nodiscard]] const std::vector<State>& states() const { return states_; }
  /// How often the properties other than `sometimes` were evaluated.
  [[nodiscard]] std::uint64_t checks_that_can_fail() const;

 private:
  struct Dependence {
    bool on_faces = false;  ///< the condition can change only when observable state does
    bool on_roles = false;  ///< it can change only when a role is taken or left
    bool on_facts = false;  ///< it can become true only with a fact, or when a fault or an operation changes state
  };

  void judge_settling(World& world, const RunState& run, const Director::Happening& happening, std::size_t claim,
                      bool may_differ);

  std::shared_ptr<const Plan> plan_;
  std::vector<State> states_;
  std::vector<Dependence> depends_;  // by property
  bool has_news_ = true;             // since the last judge()
};

}  // namespace orrery::sim
