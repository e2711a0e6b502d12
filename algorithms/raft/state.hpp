// What a Raft server keeps in memory, and what it shows of that. Everything that is seldom written is shared between
// copies, so that a world forks cheaply.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/kv/machine.hpp"
#include "algorithms/kv/waiting.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/configuration.hpp"
#include "algorithms/raft/log.hpp"
#include "algorithms/raft/quorum.hpp"

namespace orrery::raft {

enum class Role : std::uint8_t {
  follower,
  pre_candidate,  ///< asks whether it would be elected, before it disturbs anybody (thesis §9.6)
  candidate,
  leader,
};

/// What the log looks like from outside.
struct LogFace {
  LogIndex first_index{};
  std::uint64_t hash = 0;  ///< of all entries: equal logs, equal hashes
  ORRERY_DESCRIBE(LogFace, first_index, hash);
};
/// And its configuration.
struct ConfigurationFace {
  std::uint32_t voters = 0;
  std::uint16_t learners = 0;
  bool joint = false;
  ORRERY_DESCRIBE(ConfigurationFace, voters, learners, joint);
};
struct Face {
  Role role{};
  NodeId voted_for = no_node;
  NodeId leader = no_node;
  Term term{};
  LogIndex last_index{};
  Term last_term{};
  LogIndex commit_index{};
  LogIndex applied_index{};
  LogFace log{};
  ConfigurationFace config{};
  ORRERY_DESCRIBE_AS("ServerFace", Face, role, voted_for, leader, term, last_index, last_term, commit_index,
                     applied_index, log, config);
};

/// A leader's view of one follower. protocol/tracker.hpp has its invariants and transitions.
struct Progress {
  enum class Mode : std::uint8_t {
    probe,      ///< looks for the place where the logs agree: one message at a time
    replicate,  ///< the logs match, so entries are pipelined
    snapshot,   ///< needs entries that are gone: gets a snapshot, a piece at a time
  };
  Mode mode{};
  bool awaiting = false;        ///< probe, snapshot: sending is paused until a reply or the next heartbeat
  std::uint8_t unanswered = 0;  ///< heartbeats since its last reply; stays at 255
  bool active = false;          ///< it has replied since the last quorum check
  LogIndex next_index{};        ///< the next entry to send; always above the match index
  std::uint32_t room = 0;       ///< the window: entries allowed in flight; 0: max_entries_in_flight
  LogIndex commit_sent{};       ///< the commit index that it was last told
  std::uint64_t round = 0;      ///< the last round of heartbeats that it answered
  ReplicaId replica{};          ///< whose log this is about
  LogIndex snapshot{};          ///< the last entry of the snapshot that it gets
  std::uint64_t received = 0;   ///< how many bytes of that it has
  ORRERY_DESCRIBE(Progress, mode, awaiting, unanswered, active, next_index, room, commit_sent, round, replica, snapshot,
                  received);
};

/// The configurations that may still come into force again, and the newest as sets of ranks.
struct Membership {
  std::vector<ConfigurationAt> configurations;  ///< by index; the first is committed, the last in force
  Voters voters;
  ServerSet members;
  ConfigurationFace face;  ///< what is shown of it: asked for after every event
  bool unsettled = false;  ///< the leader has to see to it: it is joint, somebody joins, or the leader leaves
  ORRERY_DESCRIBE(Membership, configurations, voters, members, face, unsettled);
};

/// A read that waits until its server knows that it may answer.
struct PendingRead {
  Message request;            ///< a kv::Request to answer; empty: a follower asks
  NodeId follower = no_node;  ///< then: which
  std::uint64_t read = 0;     ///< the follower's name for it. At a follower: what it asked the leader under
  LogIndex index{};           ///< what is applied up to here is fresh enough
  std::uint64_t round = 0;    ///< a quorum must answer this round of heartbeats first
  ORRERY_DESCRIBE(PendingRead, request, follower, read, index, round);
};

/// An AppendEntries on its way, where somebody counts them.
struct Sent {
  std::uint32_t rank = 0;  ///< of the follower
  LogIndex last{};         ///< its last entry
  std::uint64_t bytes = 0;
  ORRERY_DESCRIBE(Sent, rank, last, bytes);
};

/// A leader's state for reads and leases, leadership transfer, learner catch-up and flow control. Cleared when it steps
/// down.
struct Duties {
  std::uint64_t confirmed = 0;    ///< the last round of heartbeats that a quorum answered
  std::vector<Monotonic> rounds;  ///< with leases: when the rounds after that began
  Monotonic lease_from{};         ///< when `confirmed` began
  NodeId transferee = no_node;    ///< to whom it hands over
  Monotonic transfer_until{};
  bool handed_over = false;  ///< told somebody to stand: from then on nobody owes it a lease
  NodeId joining = no_node;  ///< the learner whose catching up it times (thesis §4.2.1)
  LogIndex catch_up_to{};    ///< the end of the present round of that
  Monotonic catch_up_from{};
  std::uint32_t catch_up_rounds = 0;
  std::vector<Sent> in_flight;  ///< with a limit on it: what is not acknowledged yet, in order

  /// Whether it gives its leadership away, or has: a lease ends with that.
  [[nodiscard]] bool leaves() const { return transferee != no_node || handed_over; }

  ORRERY_DESCRIBE(Duties, confirmed, rounds, lease_from, transferee, transfer_until, handed_over, joining, catch_up_to,
                  catch_up_from, catch_up_rounds, in_flight);
};

/// The last snapshot, and the next that comes from a leader.
struct Snapshots {
  Message last;           ///< a Snapshot; empty: there was none
  LogIndex last_index{};  ///< where it ends
  Message image;          ///< its bytes, a SnapshotImage, once somebody needs them
  LogIndex arriving{};    ///< where the one ends that comes in; 0: none does
  Term arriving_term{};
  std::string arrived;  ///< its bytes so far
  ORRERY_DESCRIBE(Snapshots, last, last_index, image, arriving, arriving_term, arrived);
};

struct State {
  Role role{};  ///< volatile: a server restarts as a follower

  // Figure 2, persistent state on all servers (except `leader`).
  Term term{};
  NodeId voted_for = no_node;
  NodeId leader = no_node;  ///< volatile: the leader of this term, if known
  ReplicaId replica{};      ///< identifies this disk: a server that loses it gets a new ID
  Log log;

  // Figure 2, volatile state on all servers.
  LogIndex commit_index{};
  LogIndex applied_index{};
  Lsn durable{};             ///< records up to here are durable
  LogIndex durable_index{};  ///< entries up to here are durable
  Lsn ballot_lsn{};          ///< where term and vote were last written
  Lsn snapshot_lsn{};        ///< once this is durable, the last snapshot is too
  Lsn installed_lsn{};       ///< likewise of the last that came from a leader in place of entries
  Duration election_timeout{};
  /// On a follower, when the leader's last message arrived. On a leader, when it was elected or last passed
  /// check-quorum.
  std::optional<Monotonic> heard;
  ServerSet votes;  ///< the votes or pre-votes granted in the current campaign

  // Figure 2, volatile state on leaders, reinitialized after each election. A rank is an index in Config::servers.
  LogIndex term_begins{};             ///< the index of this term's no-op
  std::uint64_t round = 0;            ///< the current round of heartbeats, which confirms reads
  std::vector<LogIndex> match_index;  ///< by rank; the leader's own is what it has on disk
  std::vector<Progress> progress;     ///< by rank; includes nextIndex
  /// Members that lost their disk: their replica ID differs from the configuration's. They do not count toward commits
  /// or reads.
  ServerSet strangers;

  // Beyond Figure 2: membership, snapshots, reads and the state machine.
  Cow<Membership> membership;
  Cow<Duties> duties;
  Cow<Snapshots> snapshots;
  std::vector<PendingRead> reads;
  std::uint64_t reads_asked = 0;  ///< of leaders
  kv::Machine machine;
  kv::Waiting waiting;  ///< who asked this server, and is owed an answer once that is applied
  ORRERY_DESCRIBE_AS("ServerState", State, role, term, voted_for, leader, replica, log, commit_index, applied_index,
                     durable, durable_index, ballot_lsn, snapshot_lsn, installed_lsn, election_timeout, heard, votes,
                     term_begins, round, match_index, progress, strangers, membership, duties, snapshots, reads,
                     reads_asked, machine, waiting);
};

}  // namespace orrery::raft
