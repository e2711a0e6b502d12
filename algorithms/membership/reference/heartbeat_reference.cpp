// The reference model of heartbeats. Each detector is defined by how a heartbeat updates its samples, and by how much
// silence it then tolerates. detectors.cpp searches for the time at which phi reaches its threshold; this file solves
// for it.
#include "algorithms/membership/reference/heartbeat_reference.hpp"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "algorithms/process/math.hpp"

namespace orrery::membership::heartbeat_reference {

namespace {

using enum Rule;
using std::chrono::microseconds;

constexpr TimerId beat{0};
constexpr TimerId judge{1};
constexpr double ln_of_10 = 2.302585092994045684;

double threshold_of(const HeartbeatOptions& options) {
  return static_cast<double>(options.threshold.parts_per_billion) / 1e9;
}
std::int64_t whole_micros(Duration time) { return std::chrono::floor<microseconds>(time).count(); }
Duration of_micros(double time) { return Duration(static_cast<std::int64_t>(time * 1000)); }

/// Finds where an increasing function reaches `value`, between `low` and `high`.
template <class Grows>
double solve(const Grows& function, double value, double low, double high) {
  for (int i = 0; i < 160; ++i) (function((low + high) / 2) < value ? low : high) = (low + high) / 2;
  return high;
}

/// Samples are capped at one minute.
void add(Samples& samples, std::int64_t sample, std::uint32_t window) {
  sample = std::clamp<std::int64_t>(sample, -60'000'000, 60'000'000);
  samples.all.push_back(sample);
  samples.sum += sample;
  samples.squares += sample * sample;
  if (samples.all.size() <= window) return;
  samples.sum -= samples.all.front();
  samples.squares -= samples.all.front() * samples.all.front();
  samples.all.pop_front();
}

/// Updates the samples with a heartbeat. `first`: it is the first of the peer's current generation.
void learn(const HeartbeatOptions& options, Peer& peer, bool first, std::uint64_t sequence, Monotonic now) {
  const auto take = [&](std::int64_t sample) { add(peer.samples, sample, options.window); };
  const std::int64_t interval = whole_micros(options.interval);
  const Duration silence = now - peer.heard;
  if (options.detector == DetectorKind::chen) {
    const Duration origin = now.time_since_epoch() - options.interval * static_cast<std::int64_t>(sequence);
    if (first) peer.origin = origin;
    take(whole_micros(origin - peer.origin));
  } else if (options.detector == DetectorKind::phi_akka) {
    if (first) take(interval - interval / 4);
    if (first) take(interval + interval / 4);
    if (!first && now < peer.due) take(whole_micros(silence));
  } else if (options.detector == DetectorKind::phi_cassandra) {
    if (first) take(whole_micros(2 * options.interval));
    if (!first && silence <= options.longest_interval) take(whole_micros(silence));
  }
}

/// The time from which a silent peer is suspected.
Monotonic due(const Setting& setting, const Peer& peer) {
  const HeartbeatOptions& options = setting.options;
  if (options.detector == DetectorKind::timeout) return peer.heard + options.timeout;
  const auto count = static_cast<double>(peer.samples.all.size());
  const double mean = static_cast<double>(peer.samples.sum) / count;
  if (options.detector == DetectorKind::phi_cassandra)
    return peer.heard + of_micros(threshold_of(options) * mean * ln_of_10);
  if (options.detector == DetectorKind::chen) {
    const Duration sent = options.interval * static_cast<std::int64_t>(peer.newest.sequence + 1);
    return Monotonic(peer.origin + sent + of_micros(mean) + options.margin);
  }
  const double variance = std::max(0.0, static_cast<double>(peer.samples.squares) / count - mean * mean);
  const double deviation = std::max(square_root(variance), static_cast<double>(whole_micros(options.min_deviation)));
  const double borne =
      mean + static_cast<double>(whole_micros(options.acceptable_pause)) + setting.deviations * deviation;
  return peer.heard + microseconds(static_cast<std::int64_t>(std::max(borne, 0.0)) + 1);
}

void mind_peers(const Watcher& me, Duties& owed) {
  Monotonic next = conformance::never;
  for (const Peer& peer : me.peers)
    if (!peer.suspected) next = std::min(next, peer.due);
  owed.wake(suspects_when_due, judge, next);
}

void start(const Setting& setting, Watcher& me, const Event& event, Duration phase, Duties& owed) {
  owed.under(counts_its_lives);
  me = {{}, event.now + phase, std::vector<Peer>(setting.nodes)};
  const JournalCut cut = inspect(*event.journal);
  if (!cut.broken.empty()) return owed.halt(counts_its_lives);
  if (cut.usable > 0) me.last.generation = event.journal->records[cut.usable - 1].content.as<Life>()->generation;
  owed.write(counts_its_lives, Life{++me.last.generation});
  for (NodeId other{}; other.value < setting.nodes; ++other.value)
    if (other != event.self) me.peers[other.value].due = event.now + setting.options.first_wait;
  owed.wake(beats_on_time, beat, event.now, event.now + setting.options.interval);
  mind_peers(me, owed);
}

void send_heartbeat(const Setting& setting, Watcher& me, const Event& event, Duties& owed) {
  owed.under(beats_on_time);
  const Duration interval = setting.options.interval;
  const std::int64_t passed = (event.now - me.first) / interval;
  me.last.sequence = std::max(me.last.sequence, static_cast<std::uint64_t>(std::max<std::int64_t>(passed, 0))) + 1;
  for (NodeId other{}; other.value < setting.nodes; ++other.value)
    if (other != event.self) owed.send(beats_on_time, other, me.last);
  owed.wake(beats_on_time, beat, me.first + interval * static_cast<std::int64_t>(me.last.sequence));
}

void suspect_the_silent(Watcher& me, Monotonic now, Duties& owed) {
  owed.under(suspects_when_due, "its detector tolerates that much silence, or it already suspects the node");
  for (NodeId other{}; other.value < me.peers.size(); ++other.value) {
    Peer& peer = me.peers[other.value];
    if (peer.suspected || now < peer.due) continue;
    peer.suspected = true;
    peer.since = now;
    owed.report(suspects_when_due, PeerSuspected{other, now - peer.heard});
  }
  mind_peers(me, owed);
}

void hear(const Setting& setting, Watcher& me, const Event& event, const Heartbeat& heartbeat, Duties& owed) {
  Peer& peer = me.peers.at(event.from.value);
  if (std::tie(heartbeat.generation, heartbeat.sequence) <= std::tie(peer.newest.generation, peer.newest.sequence)) {
    owed.leave_alone(judge);
    return owed.under(trusts_fresh_heartbeats, "it has already received this heartbeat or a later one");
  }
  owed.under(trusts_fresh_heartbeats);
  const bool first = heartbeat.generation != peer.newest.generation;
  if (first) peer.samples = {};
  const Duration silence = first ? Duration(0) : event.now - peer.heard;
  const std::int64_t sum = peer.samples.sum;
  learn(setting.options, peer, first, heartbeat.sequence, event.now);
  peer.newest = heartbeat;
  peer.heard = event.now;
  peer.due = due(setting, peer);
  if (std::exchange(peer.suspected, false)) {
    const bool learned = setting.options.detector != DetectorKind::chen && !first && peer.samples.sum != sum;
    owed.report(trusts_fresh_heartbeats, PeerTrusted{event.from, event.now - peer.since, silence, learned});
  }
  mind_peers(me, owed);
}

}  // namespace

Setting setting_of(const HeartbeatConfig& config, NodeId node) {
  Setting setting{config.options[node.value], config.node_count};
  if (setting.options.detector != DetectorKind::phi_akka) return setting;
  // Akka's phi is log10(1 + exp(z)) with z = y (1.5976 + 0.070566 y^2): so z = ln(10^phi - 1).
  const double exponent = threshold_of(setting.options) * ln_of_10;
  const double z =
      exponent > 40 ? exponent : natural_log(solve([](double x) { return natural_log(1 + x); }, exponent, 0, 3e17));
  setting.deviations = solve([](double y) { return y * (1.5976 + 0.070566 * y * y); }, z, -20, 20);
  return setting;
}

void step(const Setting& setting, Watcher& watcher, const Event& event, Duration phase, Duties& duties) {
  if (event.kind == EventKind::start) start(setting, watcher, event, phase, duties);
  if (event.kind == EventKind::timer && event.timer == beat) send_heartbeat(setting, watcher, event, duties);
  if (event.kind == EventKind::timer && event.timer == judge) suspect_the_silent(watcher, event.now, duties);
  if (const auto* heartbeat = event.brings<Heartbeat>()) hear(setting, watcher, event, *heartbeat, duties);
}

}  // namespace orrery::membership::heartbeat_reference
