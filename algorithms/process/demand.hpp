// Demand tracks whether clients are invoking operations. A liveness property such as "operations succeed again" cannot
// be evaluated while there are none, so a checker excuses it then (Verdicts::excuse).
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <variant>

#include "algorithms/process/claim.hpp"

namespace orrery {

class Demand {
 public:
  /// Processes an event. An operation counts only if the client sends a message for it that satisfies `asks(message)`,
  /// which excludes administrative commands. `ended(outcome)` is called for each operation that completes; one whose
  /// client goes down never does. Returns true if demand starts after a period without any. Call it for deliveries,
  /// boots, faults, and every event with a Finish.
  template <class Asks, class Ended>
  bool follow(const Step& step, const Asks& asks, const Ended& ended) {
    const bool begins = !is_there(step.now);
    if (step.kind == EventKind::start || (step.kind == EventKind::fault && !step.world.up(step.node)))
      open_.erase(step.node);
    const bool asked = step.kind == EventKind::arrival &&
                       std::any_of(step.effects.begin(), step.effects.end(), [&](const Effect& effect) {
                         const auto* send = std::get_if<Send>(&effect);
                         return send != nullptr && asks(send->message);
                       });
    if (asked) {
      ++open_[step.node];
      last_ = step.now;
    }
    for (const Effect& effect : step.effects) {
      const auto* finish = std::get_if<Finish>(&effect);
      const auto own = finish == nullptr ? open_.end() : open_.find(step.node);
      if (own == open_.end()) continue;
      if (--own->second == 0) open_.erase(own);
      last_ = step.now;
      ended(finish->outcome);
    }
    return begins && asked && !open_.empty();
  }
  /// Whether an operation is in progress or recently was: clients pause between operations.
  [[nodiscard]] bool is_there(Duration now) const {
    return !open_.empty() || (last_ && now - *last_ <= std::chrono::seconds(3));
  }

 private:
  std::map<NodeId, std::uint32_t> open_;  ///< by client
  std::optional<Duration> last_;          ///< when an operation last began or ended
};

}  // namespace orrery
