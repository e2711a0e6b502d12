// Labels say what a reader looks for: term, indexes, and whether the answer was yes. Facts that a face shows anyway
// stay silent.
#include "algorithms/raft/scenario/labels.hpp"

#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/wire.hpp"
#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/messages.hpp"
#include "algorithms/raft/scenario/votes.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

namespace {

std::string members_text(const Configuration& configuration) {
  if (configuration.joint()) return fmt::format("joint, to {} voters", configuration.voters());
  return fmt::format("{} {}", configuration.voters(), configuration.voters() == 1 ? "voter" : "voters");
}

std::string request_text(const Message& command) {
  if (is_operators(command) || command.as<ForceNewCluster>() != nullptr) return command_text(command);
  return command.as<kv::OpenSession>() != nullptr ? "open session" : kv::command_text(command);
}

std::string brief(const Entry& entry) {
  if (const auto* configuration = entry.command.as<Configuration>()) return members_text(*configuration);
  const auto* request = entry.command.as<kv::Request>();
  return request == nullptr ? "noop" : request_text(request->command);
}

std::string label_append_entries(const Message& message) {
  const auto& request = *message.as<AppendEntries>();
  if (request.entries.empty()) return fmt::format("heartbeat T{}", request.term.value);
  const std::uint64_t first = request.prev_log_index.value + 1;
  if (request.entries.size() == 1 && brief(request.entries.front()).empty())
    return fmt::format("AppendEntries T{} [{}]", request.term.value, first);
  if (request.entries.size() == 1)
    return fmt::format("AppendEntries T{} [{}:{}]", request.term.value, first, brief(request.entries.front()));
  return fmt::format("AppendEntries T{} [{}..{}]", request.term.value, first, first + request.entries.size() - 1);
}
std::string label_append_entries_reply(const Message& message) {
  const auto& reply = *message.as<AppendEntriesReply>();
  return reply.success ? fmt::format("ack {}", reply.match_index.value)
                       : fmt::format("rejected at {} T{}", reply.prev_log_index.value, reply.term.value);
}
std::string label_request_vote(const Message& message) {
  return fmt::format("RequestVote T{}", message.as<RequestVote>()->term.value);
}
std::string label_request_vote_reply(const Message& message) {
  const auto& reply = *message.as<RequestVoteReply>();
  return fmt::format("{} T{}", reply.vote_granted ? "vote" : "no vote", reply.term.value);
}
std::string label_pre_vote(const Message& message) {
  return fmt::format("PreVote T{}", message.as<PreVote>()->term.value);
}
std::string label_pre_vote_reply(const Message& message) {
  const auto& reply = *message.as<PreVoteReply>();
  return fmt::format("{} T{}", reply.vote_granted ? "pre-vote" : "no pre-vote", reply.term.value);
}
std::string label_timeout_now(const Message& message) {
  return fmt::format("TimeoutNow T{}", message.as<TimeoutNow>()->term.value);
}
std::string label_install_snapshot(const Message& message) {
  const auto& piece = *message.as<InstallSnapshot>();
  return fmt::format("snapshot {} from byte {}", piece.last_index.value, piece.offset);
}
std::string label_install_snapshot_reply(const Message& message) {
  const auto& reply = *message.as<InstallSnapshotReply>();
  return reply.installed ? fmt::format("installed {}", reply.last_index.value)
                         : fmt::format("received {} bytes", reply.received);
}
std::string label_read_index(const Message&) { return "read index?"; }
std::string label_read_index_reply(const Message& message) {
  return fmt::format("read at {}", message.as<ReadIndexReply>()->index.value);
}
std::string label_request(const Message& message) { return request_text(message.as<kv::Request>()->command); }
std::string label_reply(const Message& message) {
  const auto& reply = *message.as<kv::Reply>();
  switch (reply.status) {
    case kv::Status::ok: {
      if (reply.result.as<kv::SessionOver>() != nullptr) return "rejected: session expired";
      const std::string result = kv::result_text(reply.result);
      return result.empty() ? "ok" : "ok " + result;
    }
    case kv::Status::not_leader:
      return "rejected: not leader";
    case kv::Status::rejected:
      return "rejected";
  }
  return {};
}
bool is_refused(const Message& message) {
  const auto& reply = *message.as<kv::Reply>();
  return reply.status != kv::Status::ok || reply.result.as<kv::SessionOver>() != nullptr;
}

std::string silent(const Message&) { return {}; }
std::string label_committed(const Message& fact) { return fmt::format("commit {}", fact.as<Committed>()->index.value); }
std::string label_truncated(const Message& fact) {
  const auto& truncated = *fact.as<EntriesTruncated>();
  return truncated.from == truncated.to ? fmt::format("truncates {}", truncated.from.value)
                                        : fmt::format("truncates {}..{}", truncated.from.value, truncated.to.value);
}
FactMeaning meaning_of_truncation(const Message& fact) {
  const auto& truncated = *fact.as<EntriesTruncated>();
  return FactMeaning::harm(truncated.from == truncated.to ? "{@} discards log entry {from}"
                                                          : "{@} discards log entries {from} to {to}");
}
std::string label_duplicate(const Message& fact) {
  return fmt::format("duplicate request {}", fact.as<DuplicateSuppressed>()->serial.value);
}
std::string label_torn(const Message&) { return "drops torn record"; }
std::string label_quorum_lost(const Message&) { return "no quorum"; }
std::string label_empty_disk(const Message&) { return "empty disk"; }
std::string label_removed(const Message&) { return "removed"; }
std::string label_rolled_back(const Message& fact) {
  return fmt::format("config {} rolled back", fact.as<ConfigurationRolledBack>()->index.value);
}
std::string label_taken(const Message& fact) {
  return fmt::format("snapshot {}", fact.as<SnapshotTaken>()->index.value);
}
std::string label_installed(const Message& fact) {
  return fmt::format("installs snapshot {}", fact.as<SnapshotInstalled>()->index.value);
}

}  // namespace

[[gnu::cold]] std::vector<MessageSpec> message_specs() {
  return {
      {&type_of<RequestVote>(), 0, false, label_request_vote, "a candidate requests a vote for its term"},
      {&type_of<RequestVoteReply>(), 0, true, label_request_vote_reply,
       "a server grants or denies the vote, and reports its own term",
       [](const Message& m) { return !m.as<RequestVoteReply>()->vote_granted; }},
      {&type_of<AppendEntries>(), 1, false, label_append_entries,
       "a leader sends log entries (none in a heartbeat) and its commit index"},
      {&type_of<AppendEntriesReply>(), 1, true, label_append_entries_reply,
       "a follower reports how far its log matches the leader's, or where it conflicts",
       [](const Message& m) { return !m.as<AppendEntriesReply>()->success; }},
      {&type_of<PreVote>(), 0, false, label_pre_vote,
       "a server asks whether it would be elected, before it starts an election"},
      {&type_of<PreVoteReply>(), 0, true, label_pre_vote_reply,
       "a server replies whether it would grant its vote; the reply is not binding",
       [](const Message& m) { return !m.as<PreVoteReply>()->vote_granted; }},
      {&type_of<TimeoutNow>(), 0, false, label_timeout_now,
       "a leader that is transferring leadership tells a follower to start an election immediately"},
      {&type_of<InstallSnapshot>(), 1, false, label_install_snapshot,
       "a leader sends a chunk of a snapshot, in place of entries that it has discarded"},
      {&type_of<InstallSnapshotReply>(), 1, true, label_install_snapshot_reply,
       "a follower reports how much of a snapshot it has received, or that it has installed it"},
      {&type_of<kv::Request>(), 2, false, label_request,
       "a client requests an operation, with a serial number that stays the same on retries"},
      {&type_of<kv::Reply>(), 2, true, label_reply, "the result of an operation, or a redirect to the leader",
       is_refused},
      {&type_of<ReadIndex>(), 2, false, label_read_index,
       "a follower asks the leader for the index that it must apply before it serves a read"},
      {&type_of<ReadIndexReply>(), 2, true, label_read_index_reply,
       "the leader returns the read index, once a quorum has confirmed its leadership"},
  };
}

[[gnu::cold]] std::vector<FactSpec> fact_specs() {
  return {
      {&type_of<BecameCandidate>(), "started an election", silent},
      {&type_of<BecameLeader>(), "won an election", silent},
      {&type_of<SteppedDown>(), "a leader or candidate reverted to follower", silent},
      {&type_of<VoteGranted>(), "a server granted its vote for this term", silent},
      {&type_of<Committed>(), "the leader advanced its commit index", label_committed},
      {&type_of<EntriesTruncated>(), "a follower truncated entries that conflict with the leader's log",
       label_truncated, meaning_of_truncation},
      {&type_of<DuplicateSuppressed>(), "a duplicate of a request arrived after the request was applied",
       label_duplicate},
      {&type_of<RequestExpired>(), "a request from an expired session has no effect",
       [](const Message&) { return std::string("session expired"); },
       FactMeaning::harm("a request from {session.client} is rejected because its session has expired")},
      {&type_of<TornTailCut>(), "the last record of the write-ahead log was torn by a crash", label_torn,
       FactMeaning::harm("{@} drops a torn record from the end of its log")},
      {&type_of<ConflictBackup>(), "the leader backtracks to find where a follower's log matches", silent},
      {&type_of<HeartbeatRound>(), "the leader's heartbeat timer fired", silent},
      {&type_of<BecamePreCandidate>(), "started a pre-vote", silent},
      {&type_of<PreVoteRefused>(), "a server denied a pre-vote because it is hearing from its leader", silent},
      {&type_of<QuorumLost>(), "a leader steps down because it gets no replies from a quorum", label_quorum_lost,
       FactMeaning::harm("{@} steps down because no quorum responds")},
      {&type_of<TransferBegan>(), "a leader starts a leadership transfer",
       [](const Message&) { return std::string("starts transfer"); },
       FactMeaning::decision("{@} starts to transfer leadership to {to}")},
      {&type_of<TransferAborted>(), "the leadership transfer was aborted, and the leader continues",
       [](const Message&) { return std::string("aborts transfer"); },
       FactMeaning::harm("{@} aborts the leadership transfer to {to}")},
      {&type_of<DiskFoundEmpty>(), "a server has lost its disk and starts under a new replica identity",
       label_empty_disk, FactMeaning::harm("{@} finds its disk empty")},
      {&type_of<ReplicaReplaced>(), "the leader learns that a follower has lost its disk", silent},
      {&type_of<LearnerPromoted>(), "the leader promotes a learner that has caught up to voter",
       [](const Message&) { return std::string("promotes learner"); },
       FactMeaning::decision("{@} promotes {server} to voter")},
      {&type_of<LeaderRemoved>(), "the leader steps down because it was removed from the cluster", label_removed,
       FactMeaning::decision("{@} steps down because it was removed from the cluster")},
      {&type_of<ConfigurationRolledBack>(), "a membership change was truncated from the log", label_rolled_back,
       FactMeaning::harm("{@} rolls back the membership change at index {index}")},
      {&type_of<SnapshotTaken>(), "a snapshot replaces the log up to this index", label_taken},
      {&type_of<SnapshotSent>(), "a follower needs entries that were discarded, and is sent a snapshot",
       [](const Message&) { return std::string("sends snapshot"); },
       FactMeaning::decision("{@} has discarded the entries that {to} needs, and sends a snapshot")},
      {&type_of<SnapshotResumed>(), "a lost chunk of a snapshot arrives after being retransmitted", silent},
      {&type_of<SnapshotInstalled>(), "a follower replaced its log and state with a snapshot", label_installed,
       FactMeaning::decision("{@} installs a snapshot up to index {index}")},
      {&type_of<ReadServed>(), "a read is served without a log entry", silent},
      {&type_of<LeaseUsed>(), "the leader serves a read under its lease", silent},
      {&type_of<LeaseMissed>(), "the leader has no valid lease and confirms its leadership with a quorum", silent},
  };
}

const Showing& showing() {
  static const Showing the_showing = [] {
    LogSpec log;
    log.settled = "committed";
    log.rank = "term";
    log.letter = "T";
    log.extent = [](const FaceBox& box) -> std::optional<LogExtent> {
      const auto* face = box.get<Face>();
      if (face == nullptr) return std::nullopt;
      return LogExtent{face->log.first_index.value, face->last_index.value, face->commit_index.value};
    };
    log.cell = [](const Process& process, std::uint64_t index) {
      const Entry& entry = process.as<Server>()->state.log.at(LogIndex{index}).entry;
      return LogCell{entry.term.value, brief(entry)};
    };
    Showing own{std::move(log), {}};
    own.tally = votes_of;
    return own;
  }();
  return the_showing;
}

}  // namespace orrery::raft
