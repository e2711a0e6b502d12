// A proposal is checked when it is first sent, because the replica may catch up while the monitors decide.
#include "algorithms/failover/invariants/in_sync.hpp"

#include <algorithm>

#include "algorithms/failover/invariants/ghost.hpp"
#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/exploring.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery::failover {
namespace {

const ShardConfig* proposal_in(const Step& step) {
  for (const Effect& effect : step.effects)
    if (const auto* send = std::get_if<Send>(&effect))
      if (const auto* configure = send->message.as<Configure>()) return &configure->config;
  return nullptr;
}

}  // namespace

void ReplicaLags::check(const Step& step, const Config& config, const Ghost& ghost, Verdicts& verdicts) {
  if (config.options.replication != Replication::sync || step.kind == EventKind::fault) return;
  const NodeState& primary = step.process.as<Node>()->state;
  if (!primary.leading) return;
  const Index last = ghost.nodes[step.node.value].log.last();
  if (primary.epoch != epoch_) {
    *this = {};
    epoch_ = primary.epoch;
    inherited_ = last - std::min<std::uint64_t>(last.value, 1);
  }
  while (inherited_ + logged_at_.size() < last) logged_at_.push_back(step.inputs.now);
  if (const auto* reply = step.kind == EventKind::deliver ? step.message->as<ShipReply>() : nullptr)
    on_reply(step.from, *reply, ghost);

  const ShardConfig* const proposal = proposal_in(step);
  if (proposal == nullptr || proposal->version == proposed_version_) return;
  proposed_version_ = proposal->version;
  for (const NodeId replica : primary.config.in_sync) {
    if (has(proposal->in_sync, replica)) continue;
    const Index acknowledged = acknowledged_by(replica, ghost);
    const Duration lag = lag_after(acknowledged, step.inputs.now);
    verdicts.check(Claim::stays_in_sync, lag >= config.options_of(step.node).drop_after, step.node, [&] {
      return cited(step.world,
                   "the primary proposes to remove {} from the in-sync set, although that replica has acknowledged {} "
                   "of {} entries and lags by only {}",
                   replica, acknowledged.value, last.value, print_duration(lag));
    });
  }
}

/// A primary may ignore a reply from a disk that it did not ship to, or that is lost.
void ReplicaLags::on_reply(NodeId replica, const ShipReply& reply, const Ghost& ghost) {
  const DiskId disk = ghost.nodes[replica.value].log.disk();
  if (!reply.ok || reply.epoch != epoch_ || reply.disk != disk || reply.asked != disk) return;
  acknowledgments_[replica] = {disk, std::max(reply.index, acknowledged_by(replica, ghost))};
}

Index ReplicaLags::acknowledged_by(NodeId replica, const Ghost& ghost) const {
  const auto found = acknowledgments_.find(replica);
  const bool is_current =
      found != acknowledgments_.end() && found->second.disk == ghost.nodes[replica.value].log.disk();
  return is_current ? found->second.index : Index{};
}

Duration ReplicaLags::lag_after(Index acknowledged, Monotonic now) const {
  const std::uint64_t position = std::max(acknowledged, inherited_) - inherited_;
  return position < logged_at_.size() ? now - logged_at_[position] : Duration(0);
}

void ReplicaLags::recall(Remembered& memory, std::uint32_t node) const {
  for (const auto& [replica, each] : acknowledgments_)
    memory.note_values("replica", node, replica, each.disk, each.index);
}

}  // namespace orrery::failover
