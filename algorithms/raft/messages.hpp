// What servers say to each other: the remote calls of the thesis (figures 3.1 and 5.3, §3.10, §6.4, §9.6) and their
// replies, each a message of its own. A reply repeats what it answers, so that a late or doubled one can't be mistaken
// for the answer to something else, and says which replica speaks, so that a server whose disk was lost is not taken
// for the one that it was.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "algorithms/process/message.hpp"
#include "algorithms/raft/configuration.hpp"
#include "algorithms/raft/types.hpp"

namespace orrery::raft {

enum class EntryKind : std::uint8_t {
  noop,           ///< begins a leader's term, so that something of this term can be committed (§8)
  command,        ///< of a client, for the state machine
  configuration,  ///< in force from where it stands in a log, committed or not (thesis §4.1)
};

/// An entry of the log. Copies share the command.
struct Entry {
  Term term{};  ///< of the leader that made it
  EntryKind kind{};
  Message command;  ///< a kv::Request or a Configuration; empty for a noop
  ORRERY_DESCRIBE(Entry, term, kind, command);
};

struct RequestVote {
  Term term{};  ///< the candidate's
  NodeId candidate{};
  LogIndex last_log_index{};
  Term last_log_term{};
  bool transfer = false;  ///< a leadership transfer (thesis §3.10): voters answer even if the leader is active
  ORRERY_DESCRIBE(RequestVote, term, candidate, last_log_index, last_log_term, transfer);
};

struct RequestVoteReply {
  Term term{};  ///< the voter's, for a candidate that is behind
  bool vote_granted = false;
  ReplicaId replica{};  ///< of the voter
  ORRERY_DESCRIBE(RequestVoteReply, term, vote_granted, replica);
};

/// "Would you vote for me in `term`?" (thesis §9.6). Binds nobody and changes no term.
struct PreVote {
  Term term{};  ///< the one after the asker's
  NodeId candidate{};
  LogIndex last_log_index{};
  Term last_log_term{};
  ORRERY_DESCRIBE(PreVote, term, candidate, last_log_index, last_log_term);
};

struct PreVoteReply {
  Term term{};  ///< granted: that of the question. Else the voter's own, for an asker that is behind
  bool vote_granted = false;
  ReplicaId replica{};
  ORRERY_DESCRIBE(PreVoteReply, term, vote_granted, replica);
};

/// From a leader that hands over: stand for election now (thesis §3.10).
struct TimeoutNow {
  Term term{};
  ORRERY_DESCRIBE(TimeoutNow, term);
};

/// Also the heartbeat, when it brings no entries.
struct AppendEntries {
  Term term{};  ///< the leader's
  NodeId leader{};
  LogIndex prev_log_index{};  ///< the entries follow this one, which must match
  Term prev_log_term{};
  std::vector<Entry> entries;
  LogIndex leader_commit{};
  /// The leader's heartbeat round. A reply that repeats it shows that the follower still accepted this leader after the
  /// round began, which confirms reads (thesis §6.4).
  std::uint64_t round = 0;
  ORRERY_DESCRIBE(AppendEntries, term, leader, prev_log_index, prev_log_term, entries, leader_commit, round);
};

struct AppendEntriesReply {
  Term term{};  ///< the follower's, for a leader that is behind
  bool success = false;
  LogIndex prev_log_index{};  ///< of the request that this answers
  LogIndex match_index{};     ///< success: the follower's durable log equals the leader's up to here
  /// Rejected: where the follower's log stops agreeing (§5.3, "the term of the conflicting entry and the first index it
  /// stores for that term"). Term 0: the entry is missing or compacted, and conflict_index is the index after the end
  /// of the log or of the compacted prefix, respectively.
  Term conflict_term{};
  LogIndex conflict_index{};
  std::uint64_t round = 0;  ///< of the request
  ReplicaId replica{};      ///< whose log this is about
  ORRERY_DESCRIBE(AppendEntriesReply, term, success, prev_log_index, match_index, conflict_term, conflict_index, round,
                  replica);
};

/// A piece of a snapshot, for a follower that lacks entries which the leader no longer has (§7; thesis figure 5.3).
/// Also a heartbeat.
struct InstallSnapshot {
  Term term{};  ///< the leader's
  NodeId leader{};
  LogIndex last_index{};  ///< the snapshot has all up to this entry
  Term last_term{};
  std::uint64_t offset = 0;  ///< of `data` in the snapshot's bytes
  std::string data;
  bool done = false;   ///< the last piece
  bool again = false;  ///< it was sent before, and a heartbeat later there was no answer
  std::uint64_t round = 0;
  ORRERY_DESCRIBE(InstallSnapshot, term, leader, last_index, last_term, offset, data, done, again, round);
};

struct InstallSnapshotReply {
  Term term{};
  LogIndex last_index{};       ///< of the snapshot that this is about
  bool installed = false;      ///< the follower has all up to last_index, on disk
  std::uint64_t received = 0;  ///< else: how many of its bytes it has; the next piece begins there
  std::uint64_t round = 0;
  ReplicaId replica{};
  ORRERY_DESCRIBE(InstallSnapshotReply, term, last_index, installed, received, round, replica);
};

/// From a follower that was asked for a read: up to where must it have applied the log before it answers (thesis §6.4)?
struct ReadIndex {
  std::uint64_t read = 0;  ///< names it among the follower's
  ORRERY_DESCRIBE(ReadIndex, read);
};
struct ReadIndexReply {
  std::uint64_t read = 0;
  LogIndex index{};
  ORRERY_DESCRIBE(ReadIndexReply, read, index);
};

using Wire = std::variant<AppendEntries, AppendEntriesReply, RequestVote, RequestVoteReply, PreVote, PreVoteReply,
                          TimeoutNow, InstallSnapshot, InstallSnapshotReply, ReadIndex, ReadIndexReply>;

}  // namespace orrery::raft
