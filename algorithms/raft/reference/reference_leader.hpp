// The part of the reference model where a server has a choice: how much a leader sends and when, when it takes a
// snapshot, and how long it waits for a quorum. An event first updates the model's state (`on`). Each effect is then
// checked and applied to the state (`may_`). At the end of the step, no required effect may be missing (`owes_`).
#pragma once

#include <cstdint>

#include "algorithms/raft/reference/reference.hpp"
#include "algorithms/raft/reference/reference_clients.hpp"
#include "algorithms/raft/reference/rules.hpp"

namespace orrery::raft::reference {

/// The event that a step handles, and its consequences so far.
struct Occasion {
  Duration now{};
  LogIndex commit{};        ///< the commit index before the event
  std::uint64_t round = 0;  ///< the heartbeat round before the event
  const kv::Request* request = nullptr;
  NodeId peer = no_node;      ///< a member whose answer this is,
  bool acknowledges = false;  ///< to an AppendEntries
  bool ends_round = false;    ///< with it a quorum has answered the last round
  bool heartbeat = false;
  bool applies = false;  ///< a follower learns of a commit, or of the index of a read
  bool served = false;   ///< the request was appended, answered or passed on
  bool appended = false;
};

// reference_leader.cpp: replication, snapshots, and who leads.
void on(Server& server, NodeId from, const AppendEntriesReply& reply, Occasion& occasion, Duty& duty);
void on(Server& server, NodeId from, const InstallSnapshotReply& reply, Occasion& occasion, Duty& duty);
/// Both require that the server is the leader. `on_time`: a whole interval has passed since the last heartbeat.
void on_durable(Server& server, Lsn upto);
void on_heartbeat(Server& server, bool on_time, Occasion& occasion);
[[nodiscard]] Ruling may_send(const Server& server, NodeId to, const AppendEntries& request);
/// Both require that the server may send that message.
[[nodiscard]] Ruling may_tell_commit(Server& server, LogIndex commit);
[[nodiscard]] Ruling may_feed(Server& server, NodeId to, const AppendEntries& request, Duration now);
[[nodiscard]] Ruling may_send(Server& server, NodeId to, const InstallSnapshot& piece, Duration now);
[[nodiscard]] Ruling may_send(Server& server, NodeId to, const TimeoutNow& order);
/// A snapshot that the server took itself, replacing the records up to `upto`.
[[nodiscard]] Ruling may_save(Server& server, const Message& snapshot, Lsn upto, const History& history);
/// Both require that the server is the leader.
[[nodiscard]] Ruling may_step_down(Server& server, const Occasion& occasion, Duty& duty);
[[nodiscard]] Ruling owes_followers(Server& server, const Occasion& occasion);
/// Updates and returns the latest round of heartbeats that a quorum has answered. REQUIRES: the server is the leader.
std::uint64_t confirm(Server& server, Duration now);
/// §4.1: whether this commit index covers the last membership change and an entry of the current term.
[[nodiscard]] bool is_settled(const Server& server, LogIndex commit);

// reference_requests.cpp: clients, reads, operators and members.
void on(Server& server, const kv::Request& request, Occasion& occasion, Duty& duty);
void on(Server& server, NodeId from, const ReadIndex& question, const Occasion& occasion);
void on(Server& server, const ReadIndexReply& answer, Occasion& occasion);
[[nodiscard]] Ruling may_send(Server& server, NodeId to, const ReadIndex& question, Occasion& occasion);
[[nodiscard]] Ruling may_send(Server& server, NodeId to, const ReadIndexReply& answer);
[[nodiscard]] Ruling may_send(Server& server, NodeId to, const kv::Reply& reply, Occasion& occasion,
                              const History& history);
[[nodiscard]] Ruling owes_reads(Server& server, const Occasion& occasion);
/// REQUIRES: the step handles a request, and no Duty::answer is expected.
[[nodiscard]] Ruling owes_service(const Server& server, const Occasion& occasion, const History& history);
/// All three require that the server is the leader.
[[nodiscard]] Ruling may_append(Server& server, const Entry& entry, Occasion& occasion);
[[nodiscard]] Ruling owes_answers(const Server& server, const Occasion& occasion, const History& history);
[[nodiscard]] Ruling owes_members(Server& server, const Occasion& occasion);

}  // namespace orrery::raft::reference
