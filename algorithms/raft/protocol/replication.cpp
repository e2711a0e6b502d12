// Replication (§5.3, §5.4.2). A follower accepts entries only if the entry before them matches, so logs that agree at
// an index agree below it. It acknowledges only what it has compared, once that is on disk. The leader pipelines its
// requests, and probes with one at a time after a rejection or a timeout.
#include <algorithm>
#include <span>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/rule_set.hpp"
#include "algorithms/raft/protocol/tracker.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {
namespace {

/// For traces and diagrams.
ConflictBackup backup_fact(const Log& log, NodeId follower, const AppendEntriesReply& rejection, LogIndex next_index) {
  const auto term_at = [&](LogIndex index) {
    return index >= log.base_index && index <= log.last_index() ? log.term_at(index) : Term{};
  };
  const LogIndex rejected_index = std::min(rejection.prev_log_index, log.last_index());
  return {follower, rejected_index, term_at(rejected_index), next_index, term_at(next_index), rejection.conflict_term};
}

}  // namespace

void Server::append(Context& context, Entry entry) {
  const LogIndex index = state.log.last_index() + 1;
  const Lsn lsn = context.append(Message::of(EntryAppended{index, entry}));
  const std::uint64_t bytes = options().limits_bytes() ? size_of(entry) : 0;
  const Message command = entry.command;
  const bool reconfigures = entry.kind == EntryKind::configuration;
  state.log.append(std::move(entry), lsn, bytes);
  if (reconfigures) adopt_configuration(index, *command.as<Configuration>());
}

void Server::truncate_from(Context& context, LogIndex from) {
  context.append(Message::of(LogTruncated{from}));
  state.log.truncate_from(from);
  drop_configurations(context, from);
  state.durable_index = rules_->replication->durable_after_truncation(state.durable_index, from);
}

void Server::replicate_to_all(Context& context, bool heartbeat) {
  Batch batch;
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    if (rank != rank_ && state.membership->members.has(rank)) replicate(context, rank, batch, heartbeat);
}

/// Figure 2, leaders: send a follower the entries from its next index on, as far as flow control allows. Unlike in
/// Figure 2, sending already advances the next index, so that requests are pipelined (thesis §10.2.2).
/// With `heartbeat`, one message is sent even if there is nothing new, unless probing is paused.
/// `batch` only saves building the same message for several followers.
void Server::replicate(Context& context, std::uint32_t rank, Batch& batch, bool heartbeat) {
  Tracker follower(state, rank, options());
  if (follower.needs_snapshot()) return send_snapshot(context, rank, heartbeat);
  // A heartbeat that probes carries no entries, because the follower may be down (thesis §3.5).
  if (heartbeat && !follower.is_paused())
    send_append(context, rank, follower.is_probing() ? 0 : entries_to_send(context, follower), batch);
  while (!follower.is_paused() && !follower.was_sent_everything(state.log.last_index(), state.commit_index)) {
    const std::uint64_t count = entries_to_send(context, follower);
    if (count == 0 && !follower.needs_commit_index()) return;
    send_append(context, rank, count, batch);
  }
}

/// How many entries the next AppendEntries carries: 0 if none are unsent, or if too much is in flight.
std::uint64_t Server::entries_to_send(Context& context, Tracker& follower) const {
  const std::uint64_t unsent = state.log.last_index() - follower.prev_index();
  if (unsent == 0) return 0;
  auto count = std::min<std::uint64_t>({unsent, follower.window_left(), options().max_entries_per_append});
  if (count > 1 && buggify(context, Rare::small_batch)) count = 1;
  return follower.fit_to_limits(count);
}

/// Does not wait for the leader's disk, which writes in parallel with the followers' (thesis §10.2.1).
void Server::send_append(Context& context, std::uint32_t rank, std::uint64_t count, Batch& batch) {
  Tracker follower(state, rank, options());
  const LogIndex prev = follower.prev_index();
  if (batch.message.empty() || batch.prev != prev || batch.count != count)
    batch = {prev, count, Message::of(entries_after(prev, count))};
  context.send_now(config_->servers[rank], batch.message);
  follower.on_sent(count, state.commit_index);
}

AppendEntries Server::entries_after(LogIndex prev, std::uint64_t count) const {
  return {state.term,
          config_->servers[rank_],
          prev,
          state.log.term_at(prev),
          rules_->replication->batch_after(state.log, prev, count),
          state.commit_index,
          state.round};
}

/// Figure 2, leaders: heartbeats prevent election timeouts. They also repair losses: a follower that has entries in
/// flight and was silent for a whole interval is probed again from its match index.
void Server::send_heartbeats(Context& context) {
  if (!check_quorum(context)) return;
  context.observe(HeartbeatRound{state.term});
  if (options().reads == Reads::lease) begin_round(context);
  if (state.duties->transferee != no_node) advance_transfer(context);
  Batch batch;
  const ServerSet receivers = rules_->replication->heartbeat_receivers(*state.membership);
  for (std::uint32_t rank = 0; rank < servers(); ++rank) {
    if (rank == rank_ || !receivers.has(rank) || buggify(context, Rare::skipped_heartbeat)) continue;
    Tracker follower(state, rank, options());
    if (follower.in_flight() > 0 && (state.progress[rank].unanswered > 0 || buggify(context, Rare::needless_resend)))
      follower.on_entries_lost();
    follower.on_heartbeat();
    replicate(context, rank, batch, true);
  }
  context.set_timer(heartbeat_timer, options().heartbeat);
}

/// Figure 2: a message from the current leader converts a candidate to a follower, and resets the election timer.
/// Returns false if this server leads the same term, which only a bug can cause. REQUIRES: term >= state.term.
bool Server::follow(Context& context, Term term, NodeId leader) {
  step_down_if_newer_term(context, term);
  if (state.role == Role::candidate || state.role == Role::pre_candidate) step_down(context, state.term);
  if (state.role == Role::leader) [[unlikely]]
    return false;
  if (state.leader != leader) [[unlikely]] {
    state.leader = leader;
    draw_election_timeout(context);
  }
  state.heard = context.now();
  reset_election_timer(context);
  return true;
}

/// Figure 2, AppendEntries receiver. The request is:
/// - rejected, if its term is old. The reply makes the deposed leader step down; with check-quorum, nothing else may;
/// - dropped, while an installed snapshot is still being written. The leader will send it again;
/// - rejected with a hint, if this log lacks the entry that precedes the new ones;
/// - accepted otherwise. The logs then agree up to the request's last entry, and it commits and acknowledges
///   nothing beyond. Deleting conflicting entries is safe, because the leader has every committed one (§5.4).
void Server::on(Context& context, NodeId from, const AppendEntries& request) {
  const ReplicationRules& rules = *rules_->replication;
  if (request.term < state.term) return context.send(from, rejection_of(request));
  if (!follow(context, request.term, request.leader)) return;
  if (state.installed_lsn > state.durable) return;  // entries must not reach the disk before their snapshot
  if (!rules.is_consistent(state.log, request)) return context.send(from, rejection_of(request));

  rules.store_entries({*this, context}, request);
  rules.commit_and_apply({*this, context}, request);
  context.send(from, AppendEntriesReply{.term = state.term,
                                        .success = true,
                                        .prev_log_index = request.prev_log_index,
                                        .match_index = rules.index_to_acknowledge(state.log, request),
                                        .round = request.round,
                                        .replica = state.replica});
}

/// Its hint lets the leader skip a whole term of conflicting entries (§5.3).
AppendEntriesReply Server::rejection_of(const AppendEntries& request) const {
  // Rounds restart in each term. If the sender has been reelected, an old round number could wrongly confirm a read.
  const std::uint64_t round = request.term == state.term ? request.round : 0;
  AppendEntriesReply reply{.term = state.term,
                           .success = false,
                           .prev_log_index = request.prev_log_index,
                           .conflict_index = state.log.last_index() + 1,
                           .round = round,
                           .replica = state.replica};
  if (request.prev_log_index <= state.log.last_index() && request.prev_log_index >= state.log.first_index()) {
    reply.conflict_term = state.log.term_at(request.prev_log_index);
    reply.conflict_index = state.log.first_of_same_term(request.prev_log_index);
  } else if (request.prev_log_index < state.log.base_index) {
    reply.conflict_index = state.log.base_index + 1;  // all below is committed: the leader has it too
  }
  return reply;
}

/// The first step for any reply to a leader. A higher term deposes this server. If it does not lead in `term`, or the
/// sender is not a member, the result is null. Otherwise it marks the sender as active and returns its progress, which
/// starts over if the sender has lost its disk.
Progress* Server::record_reply(Context& context, std::uint32_t rank, Term term, std::uint64_t round,
                               ReplicaId replica) {
  step_down_if_newer_term(context, term);
  if (state.role != Role::leader || term != state.term || !state.membership->members.has(rank)) [[unlikely]]
    return nullptr;
  Progress& progress = state.progress[rank];
  if (replica != progress.replica) [[unlikely]] {
    progress = Progress{};
    progress.replica = replica;
    progress.next_index = state.log.last_index() + 1;
    state.match_index[rank] = rules_->replication->match_index_of_new_replica(state.match_index[rank]);
    find_strangers();
    context.observe(ReplicaReplaced{config_->servers[rank], replica});
  }
  progress.unanswered = 0;
  progress.active = true;
  progress.round = std::max(progress.round, round);
  return &progress;
}

/// A higher term deposes this leader. A reply from an older term is ignored, because the logs may have changed since.
/// Any other may update the follower's progress, which may unblock a transfer, a membership change or reads.
void Server::on(Context& context, NodeId from, const AppendEntriesReply& reply) {
  const std::uint32_t rank = config_->rank_of(from);
  if (record_reply(context, rank, reply.term, reply.round, reply.replica) == nullptr) [[unlikely]]
    return;
  update_progress(context, from, rank, reply);
  if (state.duties->transferee == from) [[unlikely]]
    advance_transfer(context);
  if (state.membership->unsettled || !state.strangers.empty()) [[unlikely]]
    advance_membership(context);
  if (!state.reads.empty() || options().reads == Reads::lease) [[unlikely]]
    count_rounds(context);
}

/// Figure 2, leaders. The reply is:
/// - a rejection of a request that has been superseded, and ignored;
/// - any other rejection. The next index moves to where the follower suggests, and the leader probes there. The
///   match index stays, so a wrong guess costs a round trip, but commits nothing;
/// - an acknowledgment. The match index advances, which may commit entries.
void Server::update_progress(Context& context, NodeId from, std::uint32_t rank, const AppendEntriesReply& reply) {
  const ReplicationRules& rules = *rules_->replication;
  const LogIndex match = state.match_index[rank];
  if (state.progress[rank].mode == Progress::Mode::snapshot) return;  // a reply from before the snapshot
  Batch batch;
  if (!reply.success) {
    if (rules.is_stale_rejection(state.progress[rank], match, reply.prev_log_index)) return;
    back_up(context, from, rank, reply);
    return replicate(context, rank, batch);
  }
  Tracker follower(state, rank, options());
  const LogIndex acknowledged = std::min(reply.match_index, state.log.last_index());
  follower.on_accepted(reply.prev_log_index, acknowledged, rules.next_match_index(match, acknowledged));
  if (advance_commit(context))
    replicate_to_all(context);
  else if (!follower.was_sent_everything(state.log.last_index(), state.commit_index))
    replicate(context, rank, batch);
}

/// Probes again where the rejection suggests, but after the match index and within the leader's log.
void Server::back_up(Context& context, NodeId follower, std::uint32_t rank, const AppendEntriesReply& rejection) {
  const LogIndex hint = next_index_hint(state.log, rejection);
  const LogIndex after_match = rules_->replication->next_index_after_rejection(state.match_index[rank], hint);
  const LogIndex next_index = std::min(after_match, state.log.last_index() + 1);
  context.observe(backup_fact(state.log, follower, rejection, next_index));
  Tracker(state, rank, options()).on_rejected(next_index);
}

/// Figure 2, leaders, last rule: commit the highest index that a quorum has on disk, if its entry is of this term.
/// Returns whether the commit index advanced.
bool Server::advance_commit(Context& context) {
  state.match_index[rank_] = rules_->replication->own_match_index(state);
  const std::span<const LogIndex> match(state.match_index);
  const LogIndex reached = std::min(quorum_has(state.membership->voters, match, state.strangers, state.commit_index),
                                    state.log.last_index());
  if (reached <= state.commit_index || !rules_->replication->may_commit(state, reached)) return false;
  // A delayed commit is made up for at the next acknowledgment. A sole voter may get none, so it never delays.
  if (state.membership->voters.all().count() > 1 && buggify(context, Rare::late_commit)) return false;
  state.commit_index = reached;
  context.observe(Committed{reached, state.log.term_at(reached)});
  apply_committed(context);
  return true;
}

}  // namespace orrery::raft
