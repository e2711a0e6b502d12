// Checks `failover.stays_in_sync` for one node, from the entries that it logs as primary and the replies that it gets.
// Times are those of the node's own clock, so drift and pauses cause no false alarm.
#pragma once

#include <cstdint>
#include <map>

#include "algorithms/failover/invariants/claims.hpp"
#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::failover {

struct Ghost;

class ReplicaLags {
 public:
  /// REQUIRES: the step is one of this node, and its log in `ghost` reflects the step.
  void check(const Step& step, const Config& config, const Ghost& ghost, Verdicts& verdicts);
  void recall(Remembered& memory, std::uint32_t node) const;

 private:
  struct Acknowledgment {
    DiskId disk{};
    Index index{};
  };

  void on_reply(NodeId replica, const ShipReply& reply, const Ghost& ghost);
  /// The index up to which the replica has acknowledged the log, on the disk that it has now.
  [[nodiscard]] Index acknowledged_by(NodeId replica, const Ghost& ghost) const;
  /// The age of the entry after `acknowledged`; 0 if there is none.
  [[nodiscard]] Duration lag_after(Index acknowledged, Monotonic now) const;

  Epoch epoch_{};                 // that the node leads, or led last
  Index inherited_{};             // the entries from earlier epochs, which are as old as the epoch's first one
  Chunked<Monotonic> logged_at_;  // of the entries after those
  std::map<NodeId, Acknowledgment> acknowledgments_;
  std::uint64_t proposed_version_ = 0;
};

}  // namespace orrery::failover
