// What the nodes of the store say happened to them, for conditions, diagrams, statistics and claims.
#pragma once

#include "algorithms/store/protocol/types.hpp"

namespace orrery::store {

/// The coordinator has begun an epoch.
struct RingChanged {
  Epoch epoch{};
  std::vector<NodeId> joined;
  std::vector<NodeId> left;
  std::uint64_t configurations = 0;        ///< that are active now
  std::uint64_t replicas_in_one_zone = 0;  ///< of one key, at most; a node without a zone is one of its own
  ORRERY_DESCRIBE(RingChanged, epoch, joined, left, configurations, replicas_in_one_zone);
};
/// The newest configuration has all the data: those before it are done with.
struct HandOffEnded {
  Epoch epoch{};
  Duration took{};  ///< since the epoch began
  ORRERY_DESCRIBE(HandOffEnded, epoch, took);
};
/// A storage node has all that is its own in this epoch.
struct Synced {
  Epoch epoch{};
  ORRERY_DESCRIBE(Synced, epoch);
};
/// A storage node took over keys from another.
struct TookOver {
  Epoch epoch{};
  NodeId giver{};
  std::uint64_t keys = 0;  ///< that were new to it, or newer than its own
  ORRERY_DESCRIBE(TookOver, epoch, giver, keys);
};
/// A storage node forgot keys that are others' now.
struct Forgot {
  std::vector<std::string> keys;
  ORRERY_DESCRIBE(Forgot, keys);
};
/// A router was told that its ring is out of date.
struct RouterCorrected {
  Epoch from{};
  Epoch to{};
  ORRERY_DESCRIBE(RouterCorrected, from, to);
};
/// A router begins a read.
struct ReadBegan {
  std::uint64_t operation = 0;
  std::string key;
  ORRERY_DESCRIBE(ReadBegan, operation, key);
};
/// A router found replicas that disagree, and writes the newest back before it answers.
struct ReadRepaired {
  std::string key;
  ORRERY_DESCRIBE(ReadRepaired, key);
};
/// A router answers a read with this version, or a write that has it.
struct Answered {
  std::uint64_t operation = 0;
  std::string key;
  Version version{};
  bool write = false;
  Epoch epoch{};
  std::uint64_t configurations = 0;  ///< that were active in the router's view: more than one during a hand-off
  ORRERY_DESCRIBE(Answered, operation, key, version, write, epoch, configurations);
};

}  // namespace orrery::store
