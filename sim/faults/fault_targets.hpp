// Whom a fault hits. An action names its targets with selectors, such as "n1" or "2 of servers", which are
// resolved against the world each time the action fires.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/scripting/evaluate.hpp"
#include "sim/scripting/scripts.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// What the selectors of an action meant when it fired. FaultKind::target says which fields are used.
struct FaultTargets {
  std::vector<NodeId> nodes{};
  std::vector<Link> links{};                  ///< network and message verbs
  std::vector<std::vector<NodeId>> groups{};  ///< the sides of a partition
  std::vector<NodeId> peers{};                ///< DNS and TCP verbs: what `of` selects
};

/// Resolves selectors in one state of a run. All references must outlive it.
class TargetSelector {
 public:
  TargetSelector(const World& world, const Plan& plan, const RunState& state, const Scripts& scripts)
      : evaluator_(world, plan, state), plan_(plan), scripts_(scripts) {}

  /// Returns nothing if the action has no target now. `draw` makes the random choices.
  [[nodiscard]] std::optional<FaultTargets> select(const Action& action, const Draw& draw) const;
  /// False if select() would return nothing, whatever the random choices are.
  [[nodiscard]] bool may_find_target(const Action& action) const;

 private:
  [[nodiscard]] FaultTargets select_partition(const Action& action, const Draw& draw) const;

  Evaluator evaluator_;
  const Plan& plan_;
  const Scripts& scripts_;
};

/// Whether the predicate is true of one of the action's selectors.
template <class Predicate>
[[nodiscard]] bool any_selector(const Action& action, Predicate&& is) {
  const auto either_end = [&](const LinkPattern& link) { return is(link.from) || is(link.to); };
  return is(action.nodes) || either_end(action.link) || (action.messages.link && either_end(*action.messages.link)) ||
         (action.of && is(*action.of)) || std::ranges::any_of(action.groups, is);
}

/// Whether the action's targets change only when a node takes or leaves a role, or through other faults.
[[nodiscard]] bool targets_follow_roles(const Action& action);

}  // namespace orrery::sim
