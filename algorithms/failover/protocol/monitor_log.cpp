// Where a log decides: what a monitor takes from it. The epoch that it asked for is its own once the log has opened it,
// and whom it has chosen is primary once the log says so.
#include <utility>

#include "algorithms/failover/protocol/monitor.hpp"
#include "algorithms/failover/protocol/registry.hpp"
#include "algorithms/failover/protocol/rules.hpp"

namespace orrery::failover {

void Monitor::propose(Message command) { state.proposals.push_back(std::move(command)); }

void Monitor::heed(Context& context, const Registry& decided, const Registry& logged, bool leads, bool votes) {
  state.leads_log = leads;
  state.voteless = !votes;
  for (ShardView& view : state.shards) {
    const Shard shard = view.config.shard;
    if (!leads) view.attempt.reset();
    const Epoch opened = rules().promised_epoch(decided.shards[shard], logged.shards[shard]);
    if (opened > view.promised) spare(context, view);
    view.promised = opened;
    const ShardRecord& record = decided.shards[shard];
    if (is_newer(record.config, view.config)) hold(context, view, record.config);
    if (!view.attempt || view.attempt->phase != Phase::voting || record.opened != view.attempt->epoch) continue;
    view.attempt->best = record.config;
    elected(context, view);
  }
  look(context);
}

/// Takes over what the log has decided, and tells the primary. Its coordinator may not have lived to do so: then who
/// leads the log after it does, when it first knows what is committed.
void Monitor::hold(Context& context, ShardView& view, const ShardConfig& config) {
  const bool another_epoch = config.epoch > view.config.epoch;
  const bool own = view.attempt && view.attempt->wanted == config;
  agree_to(context, config);
  if (!state.leads_log) return;
  if (own) begin_phase(context, view, Phase::promoting, options().failover_timeout);
  if (another_epoch)
    context.send_now(config.primary, Message::of(Promote{config}));
  else
    context.send_now(config.primary, Message::of(Configured{config.shard, config.epoch, config.version}));
}

}  // namespace orrery::failover
