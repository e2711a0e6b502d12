// Invariants about a leader's obligations: to accept requests, to abort a leadership transfer that does not complete,
// and to step down when no quorum responds (thesis §3.10, §6.2).
#pragma once

#include <vector>

#include "algorithms/raft/invariants/apply.hpp"
#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

class LeadershipChecker {
 public:
  void on_boot(const ServerEvent& event);
  void on_elected(const ServerEvent& event);
  void reset_quorum_timeout(const ServerEvent& event);
  void on_reply(const ServerEvent& event);
  void on_heartbeat(const ServerEvent& event);
  /// Call it for each event of a leader. Returns whether a leadership transfer has begun in this one.
  bool track_transfer(const ServerEvent& event);
  void on_request(const ServerEvent& event, const kv::Request& request, const ApplyChecker& applied);

 private:
  struct Node {
    Duration led{};              ///< time in office
    Duration beat_at{};          ///< true time of its last heartbeat
    Duration transfers_until{};  ///< the time in office until which a leadership transfer may last
    bool is_transferring = false;
  };

  PerReplica<Node> nodes_;
  std::vector<Duration> replied_at_;  // with check_quorum: in time in office, by the leader's rank, then the peer's
};

}  // namespace orrery::raft
