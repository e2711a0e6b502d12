// One timer for the next heartbeat, one for the earliest moment at which somebody would have to be suspected.
#include "algorithms/membership/protocol/watcher.hpp"

#include <algorithm>

#include "algorithms/membership/protocol/watcher_rules.hpp"

namespace orrery::membership {

namespace {
constexpr TimerId timer_beat{0};
constexpr TimerId timer_judge{1};
constexpr Site site_beat_phase("heartbeats.phase", Site::Kind::breaks_symmetry);
}  // namespace

void Watcher::on_start(Context& context, const Durable& durable) {
  const JournalCut cut = inspect(durable);
  if (!cut.broken.empty()) return context.halt(cut.broken);
  // Heartbeats wait for this record, so no two lives that anybody hears of have one number, whatever the clock says.
  state.generation = cut.usable == 0 ? 1 : durable.records[cut.usable - 1].content.as<Life>()->generation + 1;
  context.append(Message::of(Life{state.generation}));
  context.sync();
  for (const NodeId node : config_->servers) {
    if (node == context.self()) continue;
    Peer& peer = state.peers.emplace_back();
    peer.node = node;
    peer.suspect_from = context.now() + config_->options[context.self().value].first_wait;
  }
  context.observe(Listens{static_cast<std::uint32_t>(state.peers.size())});
  const DurationRange phases{Duration(0), config_->options[context.self().value].interval - Duration(1)};
  const Duration phase = context.pick(site_beat_phase, phases);
  state.first = context.now() + phase;
  context.set_timer(timer_beat, phase);
  set_judge_timer(context);
}

void Watcher::on_timer(Context& context, TimerId timer) {
  if (timer == timer_beat) beat(context);
  if (timer == timer_judge) judge_peers(context);
}

void Watcher::beat(Context& context) {
  // Number i is due at its own time, whatever became of those before it: a node that was stopped leaves out what it
  // has missed, and keeps step with what Chen's detector expects of it.
  const Duration interval = config_->options[context.self().value].interval;
  const auto due = static_cast<std::uint64_t>((context.now() - state.first) / interval) + 1;
  state.sequence = std::max(state.sequence + 1, due);
  const Message heartbeat = Message::of(Heartbeat{state.generation, state.sequence});
  const Lsn written = config_->rules->record_to_await(context);
  for (const Peer& peer : state.peers) context.send_after(peer.node, heartbeat, written);
  context.set_timer(timer_beat, config_->rules->time_to_next_beat(state, interval, context.now()));
}

void Watcher::on(Context& context, NodeId from, const Heartbeat& heartbeat) {
  const auto peer =
      std::find_if(state.peers.begin(), state.peers.end(), [&](const Peer& each) { return each.node == from; });
  if (peer == state.peers.end() || !config_->rules->is_fresh(*peer, heartbeat)) return;
  Arrivals& arrivals = peer->arrivals;
  if (heartbeat.generation > peer->generation) {
    peer->generation = heartbeat.generation;
    arrivals = {};
  }
  const Duration silence = arrivals.heard == 0 ? Duration(0) : context.now() - arrivals.last;
  const HeartbeatOptions options = config_->options_for(context.self(), from);
  const bool is_sample = config_->rules->record_arrival(options, *peer, heartbeat.sequence, context.now());
  peer->suspect_from = options.suspects_from(arrivals);
  if (config_->rules->ends_suspicion(*peer)) {
    peer->suspected = false;
    --state.suspects;
    context.observe(PeerTrusted{from, context.now() - peer->since, silence, is_sample && silence > Duration(0)});
  }
  set_judge_timer(context);
}

void Watcher::judge_peers(Context& context) {
  for (Peer& peer : state.peers) {
    if (peer.suspected || context.now() < peer.suspect_from) continue;
    peer.suspected = true;
    peer.since = context.now();
    ++state.suspects;
    context.observe(PeerSuspected{
        peer.node, peer.arrivals.heard == 0 ? context.now().time_since_epoch() : context.now() - peer.arrivals.last});
  }
  set_judge_timer(context);
}

void Watcher::set_judge_timer(Context& context) {
  const Monotonic next = config_->rules->next_timeout(state);
  if (next == Monotonic::max()) return context.cancel_timer(timer_judge);
  context.set_timer(timer_judge, std::max(Duration(0), next - context.now()));
}

bool Watcher::suspects(NodeId node) const {
  return std::any_of(state.peers.begin(), state.peers.end(),
                     [&](const Peer& peer) { return peer.node == node && peer.suspected; });
}

}  // namespace orrery::membership
