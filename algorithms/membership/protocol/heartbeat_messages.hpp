// The heartbeat message, its log record, and the facts that a failure detector emits.
#pragma once

#include <cstdint>
#include <variant>

#include "algorithms/process/message.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::membership {

/// Heartbeats are numbered from 1 in each generation (boot) of the sender. Generations are counted on disk, not taken
/// from the wall clock as in Cassandra, where a clock that is set back makes a new generation look older.
struct Heartbeat {
  std::uint64_t generation = 0;  ///< how many times the sender has started
  std::uint64_t sequence = 0;
  ORRERY_DESCRIBE(Heartbeat, generation, sequence);
};
/// Log record: a new generation has started.
struct Life {
  std::uint64_t generation = 0;
  ORRERY_DESCRIBE(Life, generation);
};

using WatcherWire = std::variant<Heartbeat>;

/// The node starts to monitor the others, and suspects none of them.
struct Listens {
  std::uint32_t peers = 0;
  ORRERY_DESCRIBE(Listens, peers);
};
/// It has received no heartbeat from the subject for too long.
struct PeerSuspected {
  NodeId subject = no_node;
  Duration silence{};
  ORRERY_DESCRIBE_AS("Suspected", PeerSuspected, subject, silence);
};
/// It receives a heartbeat from a suspect.
struct PeerTrusted {
  NodeId subject = no_node;
  Duration suspected{};  ///< how long it was suspected
  Duration silence{};    ///< the interval that has ended
  bool learned = false;  ///< it has become a sample of the detector
  ORRERY_DESCRIBE_AS("Trusted", PeerTrusted, subject, suspected, silence, learned);
};

}  // namespace orrery::membership
