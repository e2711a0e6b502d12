// Invariants of AppendEntries, its acknowledgments, and a leader's view of its followers (Raft paper §5.3).
#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

class ReplicationChecker {
 public:
  void on_boot(const ServerEvent& event);
  void on_elected(const ServerEvent& event);
  void on_heartbeat(const ServerEvent& event);
  /// The leader has received a reply of its term. Returns whether another replica has replied before.
  bool on_reply(const ServerEvent& event);
  void check_resend(const ServerEvent& event, NodeId follower, const AppendEntries& append);
  void check_resend(const ServerEvent& event, NodeId follower, const InstallSnapshot& chunk);
  void check_progress(const ServerEvent& event);
  static void check_size(const ServerEvent& event, const AppendEntries& append);
  static void check_retry(const ServerEvent& event, const AppendEntries& request);
  /// `after` is the record that the message waits for.
  static void check_acknowledgment(const ServerEvent& event, LogIndex match, Lsn after);
  static void check_snapshot_acknowledgment(const ServerEvent& event, LogIndex last, Lsn after);

 private:
  /// After a loss, a leader resends one request as a probe. A late acknowledgment of a part of that can end the probe,
  /// and the rest is then sent once more.
  static constexpr std::uint8_t resends_per_loss = 2;

  /// What has passed between a leader and one follower in the leader's term.
  struct Link {
    LogIndex match_index{};   ///< the leader's, as last seen
    LogIndex acknowledged{};  ///< the highest index in any reply
    LogIndex sent{};          ///< the last entry of the last request that had any
    ReplicaId replica{};      ///< of the last reply
    std::uint8_t resends_left = resends_per_loss;
    bool has_lost_disk = false;                  ///< several replicas have replied
    std::pair<LogIndex, std::uint64_t> chunk{};  ///< the snapshot and the offset that were last sent
    ReplicaId checked{};                         ///< the last replica whose first reply was checked
  };

  /// By the follower's rank.
  [[nodiscard]] std::span<Link> links_of(const ServerEvent& event);

  std::vector<Link> links_;  // by the leader's rank, then the follower's
};

}  // namespace orrery::raft
