// The invariant that a resource never accepts a write from an earlier holder after one from a later holder.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/spec/lock_rules.hpp"

namespace orrery::locking {

class WriteChecker {
 public:
  void on_start(NodeId storage);
  /// `number`: the position of this hold among all holds, in the order in which they began.
  void on_began(const HoldBegan& began, std::uint64_t number, std::uint64_t event);
  /// REQUIRES: the step delivers a Write.
  // NOLINTNEXTLINE(clang-analyzer-core.NonNullParamChecker)
  void on_write(const LockStep& step) { arrived_.push_back({step.node, step.from, *step.message}); }
  void on_reply(const LockStep& step, NodeId to, const WriteReply& reply);
  void recall(Remembered& memory) const;

 private:
  static constexpr std::size_t attempts_kept = 64;

  /// A write that has reached its storage, which has not replied yet.
  struct Arrived {
    NodeId at = no_node;
    NodeId from = no_node;
    Message write;
  };
  /// The hold that a client's attempt led to.
  struct HeldAttempt {
    Owner owner;
    std::string lock;
    std::uint64_t number = 0;
    std::uint64_t event = 0;  ///< in which its hold began
  };
  /// The newest write that a resource accepted under one lock. Tokens of different locks are not comparable.
  struct Newest {
    spec::Fence<Owner> fence;
    std::uint64_t number = 0;
    Owner owner;
    std::uint64_t event = 0;  ///< in which the storage accepted the last write of `owner`
  };
  struct Written {
    std::string first_lock;  ///< stands in for the lock of an attempt that is no longer known
    std::map<std::string, Newest> by_lock;
  };

  void check_accepted(const LockStep& step, const Write& write);

  std::vector<Arrived> arrived_;
  std::deque<HeldAttempt> attempts_;       ///< the last few
  std::map<std::string, Written> writes_;  ///< by resource
};

}  // namespace orrery::locking
