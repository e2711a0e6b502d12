// Reconstructs each lock's holders and waiters from the order of requests in the log and the replies to clients. The
// real table's queues and holders are not trusted. If a client may hold more than it was told, it is assumed to hold
// only what it was told, so a correct reply is never reported as a violation.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/types.hpp"
#include "algorithms/raft/types.hpp"

namespace orrery::raft {
struct State;
}

namespace orrery::locking {

/// A session that has requested a lock and has not released it.
struct Place {
  kv::SessionId session{};
  kv::Serial serial{};  ///< of its last Take
  Mode mode{};
  std::uint32_t permits = 1;
  bool waits = true;          ///< that Take has not been answered yet
  std::uint64_t count = 0;    ///< grants reported to it, minus its later releases
  std::uint64_t dropped = 0;  ///< number of releases
};
/// The holders and waiters of one lock, in log order.
struct Line {
  std::string lock;
  std::vector<Place> places;
};
/// The last request of a session about a lock.
struct Asked {
  kv::SessionId session{};
  kv::Serial serial{};
  std::string lock;
  Mode mode{};             ///< the mode of the session's last lock request
  raft::LogIndex index{};  ///< of the request's last copy in the log
  bool answered = false;
  std::uint64_t left = 0;  ///< a Drop after earlier ones: how many times the client still held the lock
};

struct Lines {
  std::vector<Line> lines;  ///< the queues that are not empty
  std::map<kv::SessionId, Asked> asked;
  raft::LogIndex read{};  ///< the log has been read up to here

  /// Processes the entries that a server has applied and that have not been seen before.
  void read_log(const raft::State& server);
  /// Null if it has asked for nothing.
  [[nodiscard]] Asked* find_asked(kv::SessionId session);
  /// The Take that this reply answers, if it is the first reply; otherwise null.
  struct Found {
    Line* line = nullptr;
    Place* place = nullptr;
  };
  [[nodiscard]] Found find_waiting(kv::SessionId session, kv::Serial serial);
  /// The request for the lock, or for reentry, is refused.
  void refuse(const Found& found);
  /// Removes the session's locks and pending requests.
  void end(kv::SessionId session);

 private:
  void take_in(const kv::Request& request, raft::LogIndex index);
  void leave(Line& line, const Place& place);
};

}  // namespace orrery::locking
