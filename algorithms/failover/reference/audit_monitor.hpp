// The conformance check for a monitor. What it has promised and accepted is read from its write-ahead log, or from its
// copy of the monitors' Raft log. Which nodes it may consider dead follows from the heartbeats that it received. The
// implementation is in audit_monitor.cpp (votes, leases, configurations, failure detection) and audit_coordinator.cpp
// (a failover, from election to promotion).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/failover/reference/audit.hpp"

namespace orrery::failover {

class MonitorAudit {
 public:
  /// `all`: the audits of all monitors, this one among them.
  void judge(Audit& audit, const std::vector<Cow<MonitorAudit>>& all);

 private:
  struct Sign {
    NodeBeat beat;
    Duration heard{};
  };
  /// The leases that a voter has renewed are over `left` after `since`.
  struct LeaseReport {
    NodeId voter = no_node;
    Duration left{};
    Duration since{};
  };
  /// A failover for which the monitor has started an election. It can time out silently; `sure` means that it has not.
  struct Standing {
    reference::Attempt attempt;
    std::vector<NodeId> heirs;  ///< planned handover: the allowed successors
    Lsn awaited{};              ///< the record of its own vote or acceptance
    std::uint64_t opened = 0;   ///< with Raft: the entry that opens its epoch
    Duration elected{};
    bool outdated = false;  ///< its voters knew of a newer primary
    bool sure = true;
    Duration since{};          ///< when the current phase started
    std::uint32_t orders = 0;  ///< fence requests sent
    std::vector<LeaseReport> leases;
  };
  /// Another monitor's latest report: the epoch in which the shard has no primary, or 0 if it has one.
  struct Report {
    Epoch epoch{};
    Duration heard = Duration::min();
  };
  /// Bounds on the time of something that cannot be observed directly.
  struct Between {
    Duration earliest{};
    Duration latest{};
  };
  struct Watch {
    reference::View view;                ///< with Raft: `config` is the last one that the monitor treated as decided
    ShardConfig logged;                  ///< the newest that it has, decided or not
    Duration seen{};                     ///< when it was last observed to use `view.config`
    Between served;                      ///< since when the primary is idle
    std::optional<Between> failed_over;  ///< when the recovery block period started
    bool vacant = false;                 ///< as reported to the other monitors
    Truth agreed = Truth::no;            ///< a quorum considers the shard vacant
    std::vector<Report> reports;         ///< by monitor index
    std::optional<Duration> voted;       ///< when it booted, or cast a vote after which it must wait
    std::optional<Duration> spared;      ///< when a vote was requested that produced no new primary
    std::optional<Duration> worked;      ///< when the last phase of its own failover started
    std::optional<Duration> gave_up;     ///< the latest time at which it gave that up
    std::optional<Duration> due;         ///< since when it has been required to start an election
    Duration first_unfit{};              ///< when the first node was last seen unfit to take over
    Epoch announced{};
    std::optional<Standing> standing;
  };
  /// An entry of the monitors' Raft log. `config`: its shard's new configuration, if the entry changes it.
  struct Ruling {
    std::uint64_t term = 0;
    Message command;
    std::optional<ShardConfig> config;
  };
  /// Which of the possibly required messages the step has sent.
  struct Sent {
    bool reply = false;
    bool ticks = false;
    bool watches = false;
    std::uint32_t hellos = 0;
    std::uint32_t announcements = 0;
    std::uint32_t canvassed = 0;  ///< AskVote and Configure
    std::uint32_t to_canvass = 0;
  };

  // audit_monitor.cpp
  void boot(Audit& audit);
  void follow_tilt(const Audit& audit);
  void keep_ruling(const Config& config, const Message& record);
  static void adopt(const Audit& audit, Watch& watch, const ShardConfig& config);
  [[nodiscard]] Message hear(Audit& audit, bool& looks);
  void judge_record(Audit& audit, const Append& append, Sent& sent);
  void judge_send(Audit& audit, const Send& send, const Message& reply, Sent& sent);
  void judge_told(Audit& audit, const ShardConfig& config);
  void judge_ack(Audit& audit, const Send& send);
  void judge_hello(Audit& audit, const Hello& hello);
  void judge_duties(Audit& audit, const Message& reply, const Sent& sent);
  void judge_look(Audit& audit, Watch& watch, const Sent& sent);
  [[nodiscard]] static Truth passed(const Audit& audit, Duration span, const Between& since);
  [[nodiscard]] Truth lives(const Audit& audit, NodeId node) const;
  [[nodiscard]] bool may_resume(const Audit& audit, const Watch& watch) const;
  [[nodiscard]] Truth is_vacant(const Audit& audit, const Watch& watch) const;
  [[nodiscard]] bool serves(NodeId node, Epoch epoch) const {
    return signs_[node.value].beat.serving && signs_[node.value].beat.epoch == epoch;
  }
  [[nodiscard]] bool is_held_by_majority(std::uint64_t index) const;

  // audit_coordinator.cpp
  static void look_for_quorum(const Audit& audit, Watch& watch);
  [[nodiscard]] bool may_inherit(const Audit& audit, const Watch& watch, NodeId node) const;
  [[nodiscard]] Truth is_fit(const Audit& audit, NodeId node) const {
    return std::min(lives(audit, node), reference::truth(signs_[node.value].beat.whole));
  }
  [[nodiscard]] static Truth is_blocked(const Audit& audit, const Watch& watch);
  [[nodiscard]] std::vector<NodeId> heirs(const Audit& audit, const Watch& watch) const;
  void judge_idling(Audit& audit, Watch& watch, bool looks) const;
  void judge_waiting(Audit& audit, Standing& standing, bool looks) const;
  void judge_standing(Audit& audit, Watch& watch, Epoch epoch, Lsn lsn);
  void hear_as_coordinator(Audit& audit, Watch& watch) const;
  [[nodiscard]] static Standing* working(Audit& audit, Watch& watch, Epoch epoch, std::string_view deed);
  void check_lease_report(Audit& audit, const LeaseLeft& report) const;
  [[nodiscard]] static Truth is_lease_over(const Audit& audit, const Standing& standing);
  void judge_choice(Audit& audit, Watch& watch, const ShardConfig& chosen, Lsn lsn) const;
  void judge_order(Audit& audit, const Send& send);
  void judge_progress(Audit& audit, Watch& watch, bool looks) const;

  const std::vector<Cow<MonitorAudit>>* all_ = nullptr;  ///< during judge()
  bool lost_disk_ = false;                               ///< it has lost its disk at least once
  bool voteless_ = false;
  std::vector<Sign> signs_;  ///< by node id
  Duration looked_{};        ///< its last clock check
  Wall ticked_{};
  std::optional<Duration> tilted_;  ///< Sentinel: a time shortly after it last entered TILT mode
  std::vector<Watch> watches_;
  Chunked<Ruling> log_;
};

}  // namespace orrery::failover
