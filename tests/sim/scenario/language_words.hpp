// The messages, facts and faces of the stub systems: what the files of tests/data/scenarios/language name, no more.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/message.hpp"

namespace orrery::language {

/// A message or fact of which no file names a field. `Word` has its name.
template <class Word>
struct Plain {
  ORRERY_DESCRIBE_AS(Word::name, Plain);
};

struct WriteWord {
  static constexpr std::string_view name = "Write";
};
struct SetNxWord {
  static constexpr std::string_view name = "SetNx";
};
struct RingUpdateWord {
  static constexpr std::string_view name = "RingUpdate";
};
struct DeadlockFoundWord {
  static constexpr std::string_view name = "DeadlockFound";
};
using Write = Plain<WriteWord>;
using SetNx = Plain<SetNxWord>;
using RingUpdate = Plain<RingUpdateWord>;
using DeadlockFound = Plain<DeadlockFoundWord>;

/// What a system to come will measure.
struct Measured {
  std::uint64_t number = 0;
  Duration took{};
  ORRERY_DESCRIBE(Measured, number, took);
};

/// SWIM: the answer to one who asked a friend to ask again.
struct PingReqAck {
  NodeId about{};
  ORRERY_DESCRIBE(PingReqAck, about);
};
/// SWIM: a member is suspected from now on.
struct Suspected {
  NodeId subject{};
  ORRERY_DESCRIBE(Suspected, subject);
};
/// Raft: one more server has heard the new leader.
struct NewLeaderHeard {
  std::uint64_t count = 0;  ///< how many have, itself among them
  ORRERY_DESCRIBE(NewLeaderHeard, count);
};
/// Any operation: its words.
struct Command {
  std::vector<std::string> words;
  ORRERY_DESCRIBE_AS("StubCommand", Command, words);
};

/// What a storage keeps of each resource.
struct Resource {
  std::string name;
  std::string value;
  std::uint64_t max_token = 0;
  ORRERY_DESCRIBE_AS("StubResource", Resource, name, value, max_token);
};
struct StorageFace {
  std::vector<Resource> resources;
  ORRERY_DESCRIBE_AS("StubStorageFace", StorageFace, resources);
};
/// What every other stub shows.
struct StubFace {
  std::uint64_t rank = 0;
  ORRERY_DESCRIBE(StubFace, rank);
};

}  // namespace orrery::language
