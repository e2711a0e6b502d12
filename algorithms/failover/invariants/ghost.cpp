// Tells the model checker the part of the ghost state that the events of several nodes write.
#include "algorithms/failover/invariants/ghost.hpp"

#include "algorithms/process/exploring.hpp"

namespace orrery::failover {

bool Ghost::recall(Remembered& memory) const {
  memory.note_steps();
  for (std::uint32_t i = 0; i < shards.size(); ++i) {
    const ShardGhost& shard = shards[i];
    memory.note_values("shard", i, shard.top, shard.holder, shard.serving, shard.primaries, shard.accepted,
                       shard.acknowledged, shard.unplanned, shard.choices, shard.failed_over, shard.votes, shard.agreed,
                       shard.in_sync, shard.asked, shard.heeded);
    for (const auto& [epoch, gift] : shard.gave_way) memory.note_values("handover", i, epoch, gift.by, gift.hash);
  }
  for (std::uint32_t i = 0; i < nodes.size(); ++i) {
    const NodeGhost& node = nodes[i];
    memory.note_values("node", i, node.fenced, node.gave_way, node.confirmed, node.confirmed_hash, node.asked,
                       node.overdue);
    node.replicas.recall(memory, i);
  }
  for (const CastVote& vote : saved) memory.note_values("unsynced vote", vote.by, vote.lsn);
  heard.recall(memory);
  return true;
}

}  // namespace orrery::failover
