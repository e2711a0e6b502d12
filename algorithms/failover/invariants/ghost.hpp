// The ghost state of the claims: for each shard who took over in which epoch and what was accepted and acknowledged,
// for each node what its journal has.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "algorithms/failover/invariants/heard.hpp"
#include "algorithms/failover/invariants/in_sync.hpp"
#include "algorithms/failover/invariants/liveness.hpp"
#include "algorithms/failover/invariants/stored_log.hpp"
#include "algorithms/failover/protocol/facts.hpp"

namespace orrery::failover {

struct ShardGhost {
  Epoch top{};  ///< the greatest that anybody took over in
  NodeId holder = no_node;
  NodeId serving = no_node;  ///< the holder, while it has authority
  std::map<Epoch, NodeId> primaries;
  std::map<std::pair<Epoch, Index>, std::uint64_t> accepted;  ///< hash of the log up to there
  std::pair<Epoch, Index> acknowledged{};                     ///< the greatest
  std::uint64_t acknowledged_in = 0;                          ///< the event that acknowledged it
  std::set<Epoch> unplanned;                                  ///< epochs of failovers that are no fail-back
  std::map<NodeId, Duration> choices;   ///< when a node that was not primary just before was last chosen in one of them
  std::optional<Duration> failed_over;  ///< when the primary of the last unplanned failover was chosen
  struct Gift {
    NodeId by = no_node;
    Index last{};
    std::uint64_t hash = 0;
  };
  std::map<Epoch, Gift> gave_way;
  std::map<std::pair<Epoch, NodeId>, NodeId> votes;       ///< that bind, by epoch and monitor
  std::map<NodeId, std::vector<std::uint64_t>> voted_in;  ///< by monitor: the events of its last two votes
  std::map<NodeId, Epoch> agreed;                         ///< by monitor: whose primary it speaks of when it stands
  std::vector<NodeId> in_sync;                            ///< of the choice being made, as the log has it
  std::map<NodeId, Duration> asked;  ///< by monitor: when it last asked the present holder to hand over
  std::map<NodeId, Epoch> heeded;    ///< by monitor that has a vote: the least epoch whose primary it listens to
};

struct NodeGhost {
  StoredLog log;
  ReplicaLags replicas;
  Epoch fenced{};    ///< it was said to be unable to answer in an older one
  Epoch gave_way{};  ///< it has handed over in favour of this one
  Epoch led{};
  std::vector<std::pair<Index, Epoch>> acknowledged;  ///< by it, in rising order of index
  /// The last entry that a primary heard it has on disk, unless it has cut that off since.
  Index confirmed{};
  std::uint64_t confirmed_hash = 0;
  Epoch cut_in{};  ///< it followed this one when it last cut its log
  /// When it, a primary, was asked to hand over, until it has done so or takes writes again.
  std::optional<Duration> asked;
  bool overdue = false;  ///< and has done neither in time
};

/// A monitor's vote, as its journal has it.
struct CastVote {
  NodeId by = no_node;
  Shard shard = 0;
  Epoch epoch{};
  NodeId to = no_node;
  Lsn lsn{};
};

struct Ghost {
  bool begun = false;
  std::vector<ShardGhost> shards;
  std::vector<NodeGhost> nodes;  ///< by id
  std::vector<CastVote> saved;   ///< votes that are not on disk yet
  Heard heard;
  PendingTransfers transfers;

  /// As Judge::recall().
  bool recall(Remembered& memory) const;
};

}  // namespace orrery::failover
