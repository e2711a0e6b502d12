// Invariants about what clients believe: no two act as the holder of one lock, and none gives a lock up early. A paused
// client may still have a lock in its state, so its belief is checked when it next acts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/messages.hpp"

namespace orrery::locking {

class BeliefChecker {
 public:
  /// The checker keeps a pointer to `config`, which must outlive it and its copies.
  explicit BeliefChecker(const JudgeConfig& config) : config_(&config) {}

  void on_start(NodeId client);
  /// The client asks to take or to extend a lease.
  void on_request(const LockStep& step, std::uint64_t round, const Owner& owner, Duration lease, bool extends);
  /// Returns the number of the new belief. Beliefs are numbered from 1 in the order in which they begin.
  std::uint64_t on_began(const LockStep& step, const HoldBegan& began);
  void on_lost(const LockStep& step, const HoldLost& lost);
  void end_belief(NodeId client, const std::string& lock);
  /// Call this after the step's effects: a client checks its own clock before it reads a reply.
  void after_step(const LockStep& step);
  void recall(Remembered& memory) const;

  [[nodiscard]] bool believes(NodeId client) const;
  /// A client that is neither paused nor down, and believes that it holds the lock; or no_node.
  [[nodiscard]] NodeId user_of(const std::string& lock, const WorldView& world) const;

 private:
  struct Successor {
    NodeId client;
    std::uint64_t event = 0;  ///< in which its belief began
  };
  struct Belief {
    std::string lock;
    NodeId client;
    bool alone = true;  ///< it shares the lock with nobody
    std::uint64_t number = 0;
    bool asleep = false;  ///< its client was paused, and has not acted since
    Owner owner{};
    Duration owed{};          ///< the true time until which its client has no reason to give it up
    std::uint64_t event = 0;  ///< in which it began
    /// The client that acquired the lock last, if that was after this belief began and the two cannot share the lock.
    std::optional<Successor> successor{};
  };
  /// An attempt's last request to take or to extend its lease.
  struct Question {
    Owner owner;
    std::uint64_t round = 0;
    bool extends = false;
    Duration owed{};  ///< what Belief::owed becomes if a quorum agrees
    std::vector<NodeId> agreed;
    std::vector<NodeId> refused;
  };

  void on_reply(const LockStep& step, const LeaseReply& reply);
  void check_not_superseded(const LockStep& step) const;

  const JudgeConfig* config_;
  std::vector<Belief> beliefs_;  ///< those that have not ended
  std::vector<Question> questions_;
  std::uint64_t began_ = 0;
};

}  // namespace orrery::locking
