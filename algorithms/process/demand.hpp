// Demand: whether clients ask for anything. "Operations succeed again" has nothing to go by where none is asked for: a
// judge excuses the claim there (Verdicts::excuse), and says that it holds or not only of what somebody wanted.
#pragma once

#include <algorithm>
#include <bit>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <variant>

#include "algorithms/process/claim.hpp"

namespace orrery {

class Demand {
 public:
  /// Follows an event. An operation counts if a message leaves the client with it that `asks(message)`: what an
  /// operator orders is no use of a service. `ended(outcome)` is called for each that ends; one whose client goes down
  /// never does. Returns whether the first begins since nobody asked. To be called for arrivals, boots, faults, and
  /// every event with a Finish.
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
  /// Whether an operation is under way, or was until a short time ago: clients pause between two.
  [[nodiscard]] bool is_there(Duration now) const {
    return !open_.empty() || (last_ && now - *last_ <= std::chrono::seconds(3));
  }

 private:
  std::map<NodeId, std::uint32_t> open_;  ///< by client
  std::optional<Duration> last_;          ///< when one began or ended last
};

/// How the last ten operations ended.
struct LastOnes {
  std::uint32_t bits = 0;
  void add(bool ok) { bits = (bits << 1U | (ok ? 0U : 1U)) & 0x3ffU; }
  /// Whether at least half of them succeeded.
  [[nodiscard]] bool well() const { return std::popcount(bits) <= 5; }
};

}  // namespace orrery
