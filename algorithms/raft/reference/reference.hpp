// The reference model of Raft, written for readability: a server's state, and what it must do on each event (thesis
// figures 3.1 and 5.3, §9.6). It has no pipelining, batching or hashes, and shares no logic with the real server, which
// referee.hpp compares with it at every step. reference_leader.hpp covers the choices that Raft leaves to a leader.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/kv/wire.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/options.hpp"
#include "algorithms/raft/records.hpp"

namespace orrery::raft::reference {

/// A value greater than every log index, heartbeat round and log sequence number.
inline constexpr std::uint64_t never = ~std::uint64_t{0};

enum class Role : std::uint8_t { follower, pre_candidate, candidate, leader };

struct Stored {
  Entry entry;
  Lsn lsn{never};  ///< the LSN of its log record
};

/// What a leader has received from a server and sent to it. For the leader itself, `match` is its last durable index.
struct Peer {
  ReplicaId replica = founding_replica;
  LogIndex match{};
  std::uint64_t round = 0;     ///< the last round that it answered
  bool answered = false;       ///< since the last heartbeat
  bool waits = false;          ///< this step must send it a message
  bool idle = false;           ///< it has acknowledged the last message
  LogIndex sent_after{never};  ///< the last AppendEntries had the entries after this,
  LogIndex sent_upto{};        ///< up to this
  LogIndex parts_at{never};    ///< it rejected that: the logs diverge here at the latest
  LogIndex snapshot{};         ///< the snapshot being sent to it; 0: none
  std::uint64_t received = 0;  ///< bytes of that snapshot it has received
};

/// A read that bypasses the log, from a client or from a follower on behalf of its client.
struct Read {
  kv::SessionId session{};
  kv::Serial serial{};
  NodeId follower = no_node;
  std::uint64_t id = 0;     ///< the id of a follower's ReadIndex request
  LogIndex index{never};    ///< the read index
  std::uint64_t round = 0;  ///< it may be answered once a quorum has answered this round; 0: one has
  /// It must be answered once a quorum has replied to this round. 0: the next round to start.
  std::uint64_t owed_in = 0;
  bool of_operator = false;  ///< a leader that hands over may have dropped it
};

/// The latest request of a client that a server put into its log.
struct Awaited {
  kv::SessionId session{};
  kv::Serial serial{};
  bool owed = false;  ///< no reply has been sent since
};

struct Office {
  struct Round {
    std::uint64_t number = 0;
    Duration began{};
  };
  struct Joining {
    LogIndex needs{};  ///< the index it must reach to be promoted; 0: not joining
    Duration since{};
  };
  LogIndex begins{};                     ///< the index of its no-op entry
  std::vector<Peer> peers;               ///< by node
  std::uint64_t round = 0;               ///< the last heartbeat round sent
  std::uint64_t confirmed = 0;           ///< the last round that a quorum answered
  std::vector<Round> rounds;             ///< with leases: those after it
  std::optional<Duration> confirmed_at;  ///< and when it began
  std::vector<NodeId> heirs;             ///< possible targets of a leadership transfer,
  std::int64_t transfer_beats = 0;       ///< for so many heartbeats at most
  bool transfers = false;                ///< a transfer is definitely in progress
  bool handed_over = false;              ///< it has sent TimeoutNow
  std::vector<Joining> joining;          ///< by node
  std::uint64_t kept_waiting = 0;        ///< replies from a joining server that has caught up
  LogIndex stable{never};                ///< the configuration there needs no change, until a server loses its disk
};

struct Server {
  const Config* config = nullptr;
  NodeId self{};
  bool counts_late = false;  ///< as leader it may delay a commit,
  bool skips = false;        ///< and skip a heartbeat (rare_paths.hpp)

  // Persistent state.
  ReplicaId replica{};
  Term term{};
  NodeId vote = no_node;
  Message snapshot;  ///< the latest snapshot
  LogIndex base{};   ///< the log goes on after this entry,
  Term base_term{};  ///< of this term
  Chunked<Stored> log;
  Cow<std::vector<ConfigurationAt>> configurations;  ///< the snapshot's or the initial one, then those of the log

  // Volatile state, which a crash loses.
  Role role{};
  NodeId leader = no_node;
  LogIndex commit{};       ///< it knows that this is committed,
  LogIndex committable{};  ///< and may know this, as a leader that delays a commit
  std::vector<NodeId> votes;
  LogIndex arriving{};        ///< the snapshot being received,
  std::uint64_t arrived = 0;  ///< and how many bytes have arrived
  bool installing = false;    ///< one that replaced the whole log is not on disk yet
  std::vector<Read> reads;
  std::vector<Awaited> awaited;  ///< by client
  Office office;                 ///< leader state

  [[nodiscard]] const Options& options() const { return config->options; }
  [[nodiscard]] LogIndex last_index() const { return base + log.size(); }
  /// REQUIRES: base < index <= last_index().
  [[nodiscard]] const Stored& at(LogIndex index) const { return log[index - base - 1]; }
  /// REQUIRES: base <= index <= last_index().
  [[nodiscard]] Term term_at(LogIndex index) const { return index == base ? base_term : at(index).entry.term; }
  [[nodiscard]] bool has(LogIndex index, Term of) const {
    return index >= base && index <= last_index() && term_at(index) == of;
  }
  /// A configuration takes effect as soon as it is in the log (thesis §4.1).
  [[nodiscard]] const std::vector<Member>& members() const { return configurations->back().configuration.members; }
  /// Null if the node is not a member.
  [[nodiscard]] const Member* member(NodeId node) const {
    for (const Member& each : members())
      if (each.server == node) return &each;
    return nullptr;
  }
  /// Whether those who agree are a majority of the voters, and of the outgoing voters if there are any (§4.3).
  template <class Agrees>
  [[nodiscard]] bool quorum(Agrees agrees) const {
    int voters = 0;  // those who agree, less those who don't
    int outgoing = 0;
    bool joint = false;
    for (const Member& each : members()) {
      const int voice = agrees(each) ? 1 : -1;
      if (each.voter) voters += voice;
      if (each.outgoing) outgoing += voice;
      joint = joint || each.outgoing;
    }
    return voters > 0 && (!joint || outgoing > 0);
  }
};

/// The effects that a step must have, in addition to writing term and vote if they changed.
struct Duty {
  LogIndex cuts{};                            ///< truncate the log from here; 0: no truncation
  LogIndex stores{never};                     ///< append the entries from here on
  const InstallSnapshot* installs = nullptr;  ///< the snapshot of which this is the last piece
  Message answer;                             ///< the reply to the sender
  Message canvass;                            ///< the vote request to all other voters
  bool restarts_timer = false;                ///< the election timer
};

// The log.
void append(Server& server, Entry entry, Lsn lsn = {never});
void cut(Server& server, LogIndex from);
/// Replaces the entries that the snapshot covers, except for the last `kept`. If the log does not contain the
/// snapshot's last entry, replaces the whole log.
void compact(Server& server, const Message& snapshot, std::uint64_t kept);

// Elections. `hears_leader`: the server is the leader, or heard from one within the minimum election timeout (§4.2.3).
void become_follower(Server& server, Term term, Duty& duty);
void on_election_timeout(Server& server, Duty& duty);
void on_ballot_durable(Server& server, Duty& duty);
void on(Server& server, const PreVote& request, bool hears_leader, Duty& duty);
void on(Server& server, NodeId from, const PreVoteReply& reply, Duty& duty);
void on(Server& server, const RequestVote& request, bool hears_leader, Duty& duty);
void on(Server& server, NodeId from, const RequestVoteReply& reply, Duty& duty);
void on(Server& server, const TimeoutNow& order, Duty& duty);
/// force_new_cluster, which bypasses Raft's rules: the server becomes the only member and the leader of the next term.
void begin_anew(Server& server, Duty& duty);

// Following.
void on(Server& server, const AppendEntries& request, Duty& duty);
void on(Server& server, const InstallSnapshot& piece, Duty& duty);

}  // namespace orrery::raft::reference
