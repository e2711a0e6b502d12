// The ghost state of Raft's claims: what no server knows and a judge must remember. Everything that grows is shared
// between copies, so that a world with its claims forks cheaply.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/kv/sessions.hpp"
#include "algorithms/kv/state_machine.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/server.hpp"
#include "algorithms/raft/types.hpp"

namespace orrery::raft {

/// What is remembered of one server. Small and flat: it is copied at the first event after a fork.
struct NodeGhost {
  bool started = false;
  ReplicaId replica{};
  ReplicaId lost{};  ///< the replica that it was when it lost its disk
  Role role{};
  Term term{};
  NodeId leader = no_node;
  LogIndex last_index{};
  Term last_term{};
  std::uint64_t hash = 0;  ///< of its whole log
  LogIndex commit_index{};
  Term commit_term{};  ///< of the entry there
  LogIndex held{};     ///< its log has all that is committed anywhere up to here
  Term ballot_term{};  ///< term and vote of its last ballot record, and where that is
  NodeId ballot_vote = no_node;
  Lsn ballot_lsn{};
  Term promised_term{};  ///< the last vote it sent (to itself: by asking others), and what that waited for
  NodeId promised_to = no_node;
  Lsn promised_after{};
  Lsn appended{};       ///< the last record that it appended, on disk or not
  Term granted_term{};  ///< the last vote that it granted to another, on disk or not
  NodeId granted_to = no_node;
  Term votes_term{};
  ServerSet votes{};        ///< who granted it a vote in that term, as they were delivered
  Duration led{};           ///< as a leader: for how long, by its heartbeats
  Duration beat_at{};       ///< true time of the last
  Duration leaves_until{};  ///< until then, counted as `led`, it may be busy handing over
  Duration heard_at{};      ///< true time of its leader's last word
  LogIndex copied{};        ///< as a leader: how far another log has entries of its term
  LogIndex resumed{};       ///< a piece of the snapshot up to here was lost, and came later
  bool promoted = false;    ///< was a learner before it became a voter
  bool learned = false;     ///< entries that it missed, from its present leader
};

/// An entry that some log had at an index, by term, with the hash of the prefix that it ends.
struct KnownEntry {
  Term term{};
  std::uint64_t hash = 0;
};
struct OtherEntry {
  LogIndex index{};
  Term term{};
  std::uint64_t hash = 0;
};
struct LeaderOf {
  Term term{};
  NodeId node{};
};
/// What was committed by the end of a leader's term, as far as seen.
struct CommittedIn {
  Term term{};
  LogIndex index{};
};
struct AppliedEntry {
  std::uint64_t hash = 0;
  std::uint64_t distinct = 0;  ///< requests up to here, copies not counted
};
/// A vote that a server wrote down when it was asked for it, or stood itself.
struct GivenVote {
  NodeId by{};
  Term term{};
  NodeId to{};
};
/// A configuration that some log ever had, with the hash of the prefix that it ends.
struct KnownConfiguration {
  ConfigurationAt at;
  std::uint64_t hash = 0;
};
struct SerialOf {
  kv::SessionId session{};
  kv::Serial serial{};
};
struct AppliedSerial {
  kv::SessionId session{};
  kv::Serial serial{};
  LogIndex index{};  ///< where it was first applied
};
/// An operation that a client waits for, what others had been told when it asked, and how it was first answered.
struct AskedAfter {
  kv::SessionId session{};
  kv::Serial serial{};
  LogIndex answered{};
  bool fixed = true;  ///< the answer is: it is no read without an entry, which may be made anew
  kv::SessionId answer_to{};
  Message answer{};
  Message read{};                            ///< a read without an entry: its command,
  std::optional<kv::AnyStateMachine> known;  ///< and the state of `answered`
};

struct Ghost {
  std::vector<NodeGhost> nodes;                      ///< by number
  std::vector<LogIndex> match_index;                 ///< of each leader: by its rank, then by rank
  std::vector<Duration> heard;                       ///< likewise, with check_quorum: when it last answered, in `led`
  Cow<std::vector<LeaderOf>> leaders;                ///< by term
  Cow<std::vector<GivenVote>> given;                 ///< in order, on disk or not
  Cow<std::vector<Term>> log_terms;                  ///< terms of entries of any log ever, ascending
  Chunked<KnownEntry> known;                         ///< by index, from 1: the entry first seen there
  Cow<std::vector<OtherEntry>> others;               ///< entries of other terms at those indexes, by index and term
  Chunked<std::uint64_t> committed;                  ///< by index, from 1: hash of the committed prefix
  Cow<std::vector<CommittedIn>> committed_in;        ///< by term
  Chunked<AppliedEntry> applied;                     ///< by index, from 1
  Cow<std::vector<AppliedSerial>> highest;           ///< the highest serial applied of each session, by session
  Cow<std::vector<AskedAfter>> asked;                ///< the last operation of each client, by client
  LogIndex answered{};                               ///< some client was told the result of the entry there
  Chunked<Message> requests;                         ///< by index, from 1, where reads need no entry: what took effect
  std::optional<kv::AnyStateMachine> told;           ///< likewise: the state of `told_upto`
  LogIndex told_upto{};
  Cow<std::vector<SerialOf>> failed;                 ///< operations whose client reported failure
  Cow<std::vector<ConfigurationAt>> configurations;  ///< those that are committed, by index
  Cow<std::vector<KnownConfiguration>> in_logs;      ///< those that any log ever had, by index

  [[nodiscard]] LogIndex committed_index() const { return {committed.size()}; }
  [[nodiscard]] std::uint64_t committed_hash(LogIndex index) const {
    return index == LogIndex{} ? 0 : committed[index.value - 1];
  }
  /// no_node if none was elected.
  [[nodiscard]] NodeId leader_of(Term term) const;
  /// The prefix hash of the entry of `term` at `index`, if any log ever had one.
  [[nodiscard]] std::optional<std::uint64_t> known_hash(LogIndex index, Term term) const;
  /// Remembers an entry. REQUIRES: index <= known.size() + 1 and there is no known_hash(index, term).
  [[gnu::noinline]] void learn(LogIndex index, Term term, std::uint64_t hash);
  /// Whether `log` has what is committed up to `index`. What it keeps no entries of, a snapshot stands for.
  [[nodiscard]] bool agrees(const Log& log, LogIndex index) const {
    const LogIndex at = std::max(index, log.base_index);
    return at <= log.last_index() && at <= committed_index() && log.hash_at(at) == committed_hash(at);
  }
  /// Up to which index `log` has what is committed: at once where it has all, else by binary search.
  [[nodiscard]] LogIndex held_by(const Log& log) const;
  /// The highest serial of `session` that was applied; 0 if none.
  [[nodiscard]] kv::Serial highest_serial(kv::SessionId session) const { return highest_of(session).serial; }
  /// With the index where that was; nothing but zeros if none was applied.
  [[nodiscard]] AppliedSerial highest_of(kv::SessionId session) const;
  void set_highest(const AppliedSerial& of_session);
  /// Whether `by` ever gave its vote of `term` to another than `candidate`.
  [[nodiscard]] bool gave_away(NodeId by, Term term, NodeId candidate) const;
  /// Null if its client waits for another operation by now. Valid until `asked` changes.
  [[nodiscard]] const AskedAfter* find_asked(kv::SessionId session, kv::Serial serial) const;
  void set_asked(const AskedAfter& asked_after);
  /// The state of `answered`. REQUIRES: `requests` is kept. Complexity: linear in the entries answered since it was
  /// asked for last.
  const kv::AnyStateMachine& state_told(const kv::AnyStateMachine& empty);
  [[gnu::noinline]] void learn_configuration(LogIndex index, const Configuration& configuration, std::uint64_t hash);
  /// The newest configuration that stands in `log` up to `upto`: by the log, not by what its server goes by.
  [[nodiscard, gnu::noinline]] const ConfigurationAt& configuration_of(const Log& log, LogIndex upto) const;
  [[nodiscard]] const Configuration& configuration_of(const Log& log) const {
    return configuration_of(log, log.last_index()).configuration;
  }
};

}  // namespace orrery::raft
