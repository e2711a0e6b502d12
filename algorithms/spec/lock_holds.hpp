// Who holds one lock, according to its clients or according to its service. The same bookkeeping serves both, so
// mutual exclusion among beliefs and among grants is one rule.
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/exploring.hpp"
#include "algorithms/spec/lock_rules.hpp"

namespace orrery::spec {

struct LockUser {
  std::string name;
  /// Where a belief is held: clients on different nodes may have the same name. A grant has no node.
  NodeId node = no_node;
  bool operator==(const LockUser&) const = default;
};

/// A belief or a grant.
struct LockHold : Tenure<LockUser> {
  std::uint64_t permits = 1;
  std::optional<std::uint64_t> token{};
  bool is_dormant = false;                      ///< its node is paused or down
  std::optional<Tenure<LockUser>> successor{};  ///< who took its place while it was not in force

  [[nodiscard]] bool is_in_force(Duration now) const { return !is_dormant && is_running(now); }
};

/// The beliefs in one lock, or its grants, with at most one for each client.
class LockHolds {
 public:
  [[nodiscard]] const LockHold* find(const LockUser& user) const {
    const auto found = std::ranges::find(holds_, user, &LockHold::holder);
    return found == holds_.end() ? nullptr : &*found;
  }
  /// Null if no hold is in force. An empty `name` stands for any client.
  [[nodiscard]] const LockHold* find_in_force(Duration now, std::string_view name = {}) const {
    const auto found = std::ranges::find_if(holds_, [&](const LockHold& each) {
      return each.is_in_force(now) && (name.empty() || each.holder.name == name);
    });
    return found == holds_.end() ? nullptr : &*found;
  }
  /// The holds of other clients that are in force, if they leave no room for `hold`; otherwise none.
  [[nodiscard]] std::vector<LockHold> rivals_of(const LockHold& hold, Duration now) const {
    std::vector<LockHold> others;
    std::ranges::copy_if(holds_, std::back_inserter(others),
                         [&](const LockHold& each) { return !each.is_dormant && each.excludes(hold.holder, now); });
    const auto is_full = [&](const LockHold& each) { return each.permits != 0 && others.size() >= each.permits; };
    if (!is_full(hold) && std::ranges::none_of(others, is_full)) others.clear();
    return others;
  }
  /// Begins or renews a hold. It becomes the successor of those that are not in force, if it leaves no room for them.
  void put(LockHold hold, Duration now) {
    if (const LockHold* const renewed = find(hold.holder)) {
      hold.event = renewed->event;
      hold.successor = renewed->successor;
      erase(hold.holder);
    }
    holds_.push_back(hold);
    if (!hold.is_running(now)) return;
    for (LockHold& each : holds_)
      if (!each.is_in_force(now) && !each.successor && !rivals_of(each, now).empty()) each.successor = hold;
  }
  void erase(const LockUser& user) {
    erase_if([&](const LockHold& each) { return each.holder == user; });
  }
  void erase_if(const auto& is_over) { std::erase_if(holds_, is_over); }
  [[nodiscard]] std::span<LockHold> all() { return holds_; }

  void recall(Remembered& memory, std::string_view kind, const std::string& lock) const {
    for (const LockHold& each : holds_)
      memory.note_values(kind, lock, each.holder.name, each.holder.node, each.until, each.permits, each.token,
                         each.is_dormant, each.successor.has_value());
    memory.note_values(kind, lock, tokens.token(), tokens.holder());
  }

  Fence<std::string> tokens;

 private:
  std::vector<LockHold> holds_;
};

}  // namespace orrery::spec
