// A readable reference model of heartbeats and the four detectors: what a node in a given state must do on an event. It
// shares only the messages and the options with watcher.* and detectors.*.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "algorithms/conformance/duties.hpp"
#include "algorithms/membership/protocol/heartbeat_messages.hpp"
#include "algorithms/membership/protocol/heartbeat_options.hpp"

namespace orrery::membership::heartbeat_reference {

/// Each rule is an invariant. In the order of heartbeat_rule_infos().
enum class Rule : std::uint8_t { counts_its_lives, beats_on_time, suspects_when_due, trusts_fresh_heartbeats };
using Duties = conformance::Duties<Rule>;
using conformance::Event;

struct Setting {
  HeartbeatOptions options;
  std::uint32_t nodes = 0;
  double deviations = 0;  ///< phi-akka: standard deviations of lateness at which phi reaches the threshold
};
[[nodiscard]] Setting setting_of(const HeartbeatConfig& config, NodeId node);

/// The latest samples from one generation of a peer, in microseconds.
struct Samples {
  std::deque<std::int64_t> all;
  std::int64_t sum = 0;
  std::int64_t squares = 0;
};
struct Peer {
  Heartbeat newest;   ///< all zero if none has arrived
  Monotonic heard{};  ///< when it arrived
  Duration origin{};  ///< chen: when heartbeat 0 would have arrived, based on the first that did
  Samples samples;
  Monotonic due = conformance::never;  ///< the peer is suspected from then on
  bool suspected = false;
  Monotonic since{};  ///< when the suspicion started
};
struct Watcher {
  Heartbeat last;           ///< the last heartbeat sent
  Monotonic first{};        ///< when number 1 is due
  std::vector<Peer> peers;  ///< by node; itself is never due
};

/// Applies the event to the model. At startup, `phase` is the random delay before the first heartbeat.
void step(const Setting& setting, Watcher& watcher, const Event& event, Duration phase, Duties& duties);

}  // namespace orrery::membership::heartbeat_reference
