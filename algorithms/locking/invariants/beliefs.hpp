// Invariants about what clients believe: no two act as the holder of one lock, and none gives a lock up early. A paused
// client may still have a lock in its state, so its belief is checked when it next acts.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/messages.hpp"

namespace orrery::locking {

class BeliefChecker {
 public:
  /// The checker keeps a pointer to `config`, which must outlive it and its copies.
  explicit BeliefChecker(const JudgeConfig& config) : config_(&config), clients_(config.clients.size()) {}

  void on_start(NodeId client);
  void on_take(const LockStep& step, const SetNx& take);
  void on_extend(const LockStep& step, const Extend& extend);
  /// Returns the number of the new belief. Beliefs are numbered from 1 in the order in which they begin.
  std::uint64_t on_began(const LockStep& step, const HoldBegan& began);
  void on_lost(const LockStep& step, const HoldLost& lost);
  void end_belief(NodeId client, const std::string& lock);
  /// Call this after the step's effects: a client checks its own clock before it reads a reply.
  void after_step(const LockStep& step);
  void recall(Remembered& memory) const;

  [[nodiscard]] bool believes(NodeId client) const { return !clients_[client.value].beliefs.empty(); }
  /// A client that is neither paused nor down, and believes that it holds the lock; or no_node.
  [[nodiscard]] NodeId user_of(const std::string& lock, const WorldView& world) const;

 private:
  struct Successor {
    NodeId client;
    std::uint64_t event = 0;  ///< in which its belief began
  };
  /// The last request to extend a lease.
  struct Renewal {
    std::uint64_t round = 0;
    Duration owed{};  ///< what Belief::owed becomes if a quorum agrees
    std::vector<NodeId> agreed{};
    std::vector<NodeId> refused{};
  };
  struct Belief {
    bool alone = true;  ///< it shares the lock with nobody
    std::uint64_t number = 0;
    Owner owner{};
    Duration owed{};          ///< the true time until which its client has no reason to give it up
    std::uint64_t event = 0;  ///< in which it began
    Renewal renewal{};
  };
  struct Client {
    std::map<std::string, Belief> beliefs;  ///< those that have not ended, by lock
    /// For those of them that it applies to: the client that acquired the lock last, and cannot share it with this one.
    std::map<std::string, Successor> successors;
    std::map<std::uint64_t, std::string> renewed;  ///< the lock of each Belief::renewal, by round
    Owner attempt{};                               ///< its last
    Duration attempt_owed{};                       ///< what Belief::owed is if that succeeds
    bool asleep = false;                           ///< it was paused, and has not acted since
  };

  void on_reply(const LockStep& step, const LeaseReply& reply);
  /// Until when a lease that the client requests now is owed to it.
  [[nodiscard]] Duration owed_for(const LockStep& step, Duration lease) const;

  const JudgeConfig* config_;
  std::vector<Client> clients_;                           ///< by NodeId
  std::map<std::string, std::vector<NodeId>> believers_;  ///< by lock, in the order in which their beliefs began
  std::uint64_t began_ = 0;
};

}  // namespace orrery::locking
