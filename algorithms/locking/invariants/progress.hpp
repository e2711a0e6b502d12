// The liveness property of locks: the lock of the client that has waited longest is eventually held by some client.
#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/invariants/find_where.hpp"

namespace orrery::locking {

class ProgressChecker {
 public:
  void on_wanted(NodeId client, const std::string& lock) {
    waiting_.push_back({client, lock});
    wanted_ = true;
  }
  /// The client has given up or restarted.
  void end_wait(NodeId client) {
    std::erase_if(waiting_, [&](const Waiter& each) { return each.client == client; });
  }
  /// A timeout is no progress, so the wait goes on until `until`, by when a client that retries has done so. That
  /// does not hold for a client that a fault keeps from a node.
  void on_timed_out(const LockStep& step, Duration until) {
    for (NodeId other{0}; other.value < step.world.node_count(); ++other.value)
      if (step.world.up(other) && step.world.parted(step.node, other)) return end_wait(step.node);
    for (Waiter& each : waiting_)
      if (each.client == step.node) each.until = std::min(each.until, until);
  }
  void on_acquired(NodeId client, const std::string& lock) {
    std::erase_if(waiting_,
                  [&](const Waiter& each) { return each.has_timed_out() ? each.lock == lock : each.client == client; });
  }
  void before_step(Duration now) {
    std::erase_if(waiting_, [&](const Waiter& each) { return each.until <= now; });
  }
  /// The lock that has been waited for longest; empty if nobody waits.
  [[nodiscard]] std::string awaited_lock(const WorldView& world) const {
    const Waiter* first = longest_waiting(world);
    return first == nullptr ? std::string() : first->lock;
  }
  /// `is_held`: whether some client has or just got the lock that was awaited before the step's effects.
  /// No progress is promised without the servers that `config` needs.
  void after_step(const LockStep& step, bool is_held, const JudgeConfig& config) const {
    const auto is_up = [&](NodeId node) { return step.world.up(node); };
    if (!wanted_ || !std::ranges::all_of(config.indispensable, is_up) ||
        std::ranges::count_if(config.servers, is_up) < config.servers_needed) {
      step.claims.excuse(step.verdicts, Claim::progress);
      return;
    }
    step.claims.hold(step.verdicts, Claim::progress, is_held || longest_waiting(step.world) == nullptr);
  }
  [[nodiscard]] std::string why_not(const WorldView& world) const {
    const Waiter* first = longest_waiting(world);
    if (first == nullptr) return {};
    return fmt::format("{} is waiting for {}, which no client holds", world.name(first->client), first->lock);
  }

 private:
  struct Waiter {
    NodeId client = no_node;
    std::string lock;
    Duration until = Duration::max();
    [[nodiscard]] bool has_timed_out() const { return until != Duration::max(); }
  };

  /// Among the clients that are up: one that is down may never come back.
  [[nodiscard]] const Waiter* longest_waiting(const WorldView& world) const {
    return find_where(waiting_, [&](const Waiter& each) { return world.up(each.client); });
  }

  std::vector<Waiter> waiting_;  ///< in the order in which they began to wait
  bool wanted_ = false;          ///< some client has waited
};

}  // namespace orrery::locking
