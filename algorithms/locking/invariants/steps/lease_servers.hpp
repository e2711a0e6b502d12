// Invariants about one lease server: it honors each lease for its length and no longer, and what it acknowledges, as a
// primary or as a replica, is stored. Its table is read only when it becomes the primary, and when it acknowledges a
// replicated change.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "algorithms/locking/invariants/steps/step_claims.hpp"
#include "algorithms/locking/protocol/lease/lease_server.hpp"

namespace orrery::locking {

class LeaseServerChecker {
 public:
  void on_step(const NodeStep& step, const StepSettings& settings);

 private:
  /// Where a change is in the server's log and in its stream to the replicas.
  struct Position {
    Lsn lsn{};
    std::uint64_t offset = 0;
  };
  /// The last change of a lock.
  struct LastChange {
    Owner owner;
    Monotonic until{};  ///< min(): it was released
    Position position{};
  };
  /// A client's request. A release has no `lease`.
  struct LeaseRequest {
    enum class Kind : std::uint8_t { take, extend, release };
    Kind kind;
    std::uint64_t round;
    const std::string& lock;
    Owner owner;
    Duration lease{};
  };
  /// An epoch and an offset in it.
  using Progress = std::pair<std::uint64_t, std::uint64_t>;

  void on_start(const NodeStep& step, const StepSettings& settings);
  void check_recovered(const NodeStep& step) const;
  void take_over(const NodeStep& step);
  /// Returns whether the server has refused it.
  bool on_request(const NodeStep& step, const StepSettings& settings, const LeaseRequest& request);
  void check_reply(const NodeStep& step, const StepSettings& settings, const Send& send);
  void check_replicated(const NodeStep& step, const Send& send);

  Lsn appended_{};
  Lsn durable_{};  ///< as the disk has told it
  Monotonic last_step_{};

  // As the primary
  std::uint64_t epoch_ = 0;  ///< 0: it is not the primary
  std::map<std::string, LastChange> locks_;
  /// What each unanswered request waits for, by client and round. Copies are in the order of arrival.
  std::multimap<std::pair<NodeId, std::uint64_t>, Position> unanswered_;
  std::map<NodeId, std::uint64_t> replicas_;  ///< the highest offset that each has acknowledged

  // As a replica
  Progress acknowledged_{};  ///< in this boot
  Wall booted_{};
  std::optional<std::uint64_t> boot_;          ///< as it has last reported it
  std::optional<std::uint64_t> earlier_boot_;  ///< likewise, before its restart
};

}  // namespace orrery::locking
