// Replication (§5.3, §5.4.2): a follower takes entries only after one that it shares with the leader, so logs that
// agree at an index agree below it; it acknowledges what it compared, no more, once that is on disk. The leader sends
// ahead of the answers while they agree, and goes back to one message at a time when a follower does not follow.
#include <algorithm>
#include <span>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/rule_set.hpp"
#include "algorithms/raft/protocol/tracker.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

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

/// Figure 2, leaders: send a follower the entries from its next index on, as far as flow control allows.
void Server::replicate(Context& context, std::uint32_t rank, Batch& batch, bool heartbeat) {
  const Progress& progress = state.progress[rank];
  if (progress.next_index <= state.log.base_index || progress.mode == Progress::Mode::snapshot)
    return rules_->storage->replace_discarded_entries({*this, context}, rank, heartbeat);
  Tracker follower(state, rank, options());
  const LogIndex last = state.log.last_index();
  const bool probing = follower.is_probing();
  if (probing ? progress.awaiting : !heartbeat && follower.was_sent_everything(last, state.commit_index)) return;
  const bool limited = options().limits_bytes() || options().limits_flight();
  do {
    const LogIndex prev = progress.next_index - 1;
    ENSURE(prev <= state.log.last_index());
    const std::uint64_t most = probing && heartbeat ? 0 : options().max_entries_per_append;
    std::uint64_t count = std::min(last - prev, std::min(follower.window_left(), most));
    if (count > 1 && rare(context, Rare::small_batch)) count = 1;
    if (limited && count > 0) count = fitting(rank, count);
    // News of a commit goes alone only to a follower that has all it was sent: it must not overtake entries.
    const bool news = !probing && follower.in_flight() == 0 && progress.commit_sent < state.commit_index;
    if (count == 0 && !news && !heartbeat) return;
    if (batch.message.empty() || batch.prev != prev || batch.count != count)
      batch = {prev, count, Message::of(entries_after(prev, count))};
    context.send_now(config_->servers[rank], batch.message);
    heartbeat = false;
    follower.on_sent(count, state.commit_index);
    if (limited && count > 0) note_sent(rank, prev, count);
  } while (!probing && !follower.was_sent_everything(last, state.commit_index));
}

/// How many of the next `count` entries for a follower may go out together now, by what they and those on their way
/// weigh. One that is larger than allowed goes alone, or it would stop the log.
std::uint64_t Server::fitting(std::uint32_t rank, std::uint64_t count) {
  const Options& limits = options();
  const LogIndex after = state.progress[rank].next_index - 1;
  const auto weight = [&] { return state.log.bytes_to(after + count) - state.log.bytes_to(after); };
  if (limits.max_bytes_per_append > 0)
    while (count > 1 && weight() > limits.max_bytes_per_append) --count;
  if (!limits.limits_flight()) return count;

  std::vector<Sent>& in_flight = state.duties.write().in_flight;
  std::erase_if(in_flight, [&](const Sent& each) {
    return each.rank == rank && (each.last <= state.match_index[rank] || each.last > after);  // there, or sent again
  });
  std::uint64_t messages = 0;
  std::uint64_t bytes = 0;
  for (const Sent& each : in_flight) {
    if (each.rank != rank) continue;
    ++messages;
    bytes += each.bytes;
  }
  if (limits.max_messages_in_flight > 0 && messages >= limits.max_messages_in_flight) return 0;
  const std::uint64_t least = messages == 0 ? 1 : 0;
  if (limits.max_bytes_in_flight > 0)
    while (count > least && bytes + weight() > limits.max_bytes_in_flight) --count;
  return count;
}

void Server::note_sent(std::uint32_t rank, LogIndex after, std::uint64_t count) {
  if (!options().limits_flight()) return;
  const LogIndex last = after + count;
  state.duties.write().in_flight.push_back({rank, last, state.log.bytes_to(last) - state.log.bytes_to(after)});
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

// While it looks for where the logs agree, a heartbeat brings no entries: the follower may be down (thesis §3.5).
void Server::send_heartbeats(Context& context) {
  if (!keeps_quorum(context)) return;
  context.observe(HeartbeatRound{state.term});
  if (options().reads == Reads::lease) begin_round(context);
  if (state.duties->transferee != no_node) hand_over(context);
  Batch batch;
  const ServerSet receivers = rules_->replication->heartbeat_receivers(*state.membership);
  for (std::uint32_t rank = 0; rank < servers(); ++rank) {
    if (rank == rank_ || !receivers.has(rank) || rare(context, Rare::skipped_heartbeat)) continue;
    Tracker follower(state, rank, options());
    if (follower.in_flight() > 0 && (state.progress[rank].unanswered > 0 || rare(context, Rare::needless_resend)))
      follower.on_entries_lost();
    follower.on_heartbeat();
    replicate(context, rank, batch, true);
  }
  context.set_timer(heartbeat_timer, options().heartbeat);
}

/// Figure 2: a message from the current leader converts a candidate to a follower, and resets the election timer.
/// Returns false if this server leads the same term, which only a bug can cause.
bool Server::follow(Context& context, Term term, NodeId leader) {
  if (term != state.term || state.role == Role::candidate || state.role == Role::pre_candidate)
    step_down(context, term);
  if (state.role == Role::leader) [[unlikely]]
    return false;
  if (state.leader != leader) [[unlikely]] {
    state.leader = leader;
    draw_election_timeout(context);
  }
  state.heard = context.now();
  wait_for_leader(context);
  return true;
}

void Server::on(Context& context, NodeId from, const AppendEntries& request) {
  const ReplicationRules& rules = *rules_->replication;
  if (rules.is_from_old_leader(state, request)) return rules.reject_old_leader(context, from, rejection_of(request));
  if (!follow(context, request.term, request.leader)) return;
  if (state.installed_lsn > state.durable) return;  // entries must not reach the disk before their snapshot
  if (!rules.is_consistent(state.log, request)) return context.send(from, rejection_of(request));

  rules.store_entries({*this, context}, request);
  const LogIndex committed = rules.committed_by(state.log, request);
  state.commit_index = rules.next_commit_index(state.commit_index, committed);
  if (rules.has_entries_to_apply(state, committed)) apply_committed(context);
  const LogIndex matched = rules.index_to_acknowledge(state.log, request);
  rules.acknowledge(context, from,
                    {state.term, true, request.prev_log_index, matched, {}, {}, request.round, state.replica});
}

/// Its hint lets the leader skip a whole term of conflicting entries (§5.3).
AppendEntriesReply Server::rejection_of(const AppendEntries& request) const {
  // A round of an older term says nothing to who may lead again by now.
  const std::uint64_t round = request.term == state.term ? request.round : 0;
  const LogIndex next = state.log.last_index() + 1;
  AppendEntriesReply reply{state.term, false, request.prev_log_index, {}, {}, next, round, state.replica};
  if (request.prev_log_index <= state.log.last_index() && request.prev_log_index >= state.log.first_index()) {
    reply.conflict_term = state.log.term_at(request.prev_log_index);
    reply.conflict_index = state.log.first_of_same_term(request.prev_log_index);
  } else if (request.prev_log_index < state.log.base_index) {
    reply.conflict_index = state.log.base_index + 1;  // all below is committed: the leader has it too
  }
  return reply;
}

Progress* Server::hear_follower(Context& context, std::uint32_t rank, Term term, std::uint64_t round,
                                ReplicaId replica) {
  if (rules_->election->is_outdated_by_reply(state, term)) step_down(context, term);
  if (state.role != Role::leader || term != state.term || !state.membership->members.has(rank)) [[unlikely]]
    return nullptr;
  Progress& progress = state.progress[rank];
  if (replica != progress.replica) [[unlikely]] {
    progress = Progress{};
    progress.replica = replica;
    progress.next_index = state.log.last_index() + 1;
    state.match_index[rank] = {};
    find_strangers();
    context.observe(ReplicaReplaced{config_->servers[rank], replica});
  }
  progress.unanswered = 0;
  progress.active = true;
  progress.round = std::max(progress.round, round);
  return &progress;
}

void Server::on(Context& context, NodeId from, const AppendEntriesReply& reply) {
  const std::uint32_t rank = config_->rank_of(from);
  if (hear_follower(context, rank, reply.term, reply.round, reply.replica) == nullptr) [[unlikely]]
    return;
  take_reply(context, from, rank, reply);
  if (state.duties->transferee == from) [[unlikely]]
    hand_over(context);
  if (state.membership->unsettled || !state.strangers.empty()) [[unlikely]]
    tend_members(context);
  if (!state.reads.empty() || options().reads == Reads::lease) [[unlikely]]
    count_rounds(context);
}

/// Figure 2, leaders: on success, advance the follower's indices; on a rejection, go back and retry.
void Server::take_reply(Context& context, NodeId from, std::uint32_t rank, const AppendEntriesReply& reply) {
  const ReplicationRules& rules = *rules_->replication;
  const LogIndex match = state.match_index[rank];
  Batch batch;
  if (state.progress[rank].mode == Progress::Mode::snapshot) return;  // a reply from before the snapshot
  if (!reply.success) {
    if (rules.is_stale_rejection(state.progress[rank], match, reply.prev_log_index)) return;
    back_up(context, from, rank, reply);
    return replicate(context, rank, batch, !rules.retries_with_entries());
  }
  Tracker follower(state, rank, options());
  const LogIndex acknowledged = std::min(reply.match_index, state.log.last_index());
  follower.on_accepted(reply.prev_log_index, acknowledged, rules.next_match_index(match, acknowledged));
  if (advance_commit(context))
    replicate_to_all(context);
  else if (!follower.was_sent_everything(state.log.last_index(), state.commit_index))
    replicate(context, rank, batch);
}

void Server::back_up(Context& context, NodeId follower, std::uint32_t rank, const AppendEntriesReply& rejection) {
  const LogIndex from = std::min(rejection.prev_log_index, state.log.last_index());
  LogIndex to = rejection.conflict_index;
  if (rejection.conflict_term > Term{})
    if (const LogIndex shared = state.log.last_of_term(rejection.conflict_term, from); shared > LogIndex{})
      to = shared + 1;
  // A follower whose snapshot reaches further than what it was asked about is the only one that points ahead.
  if (rejection.conflict_term > Term{} || rejection.conflict_index <= rejection.prev_log_index) to = std::min(to, from);
  to = rules_->replication->next_index_after_rejection(state.match_index[rank], to);
  to = std::min(to, state.log.last_index() + 1);
  const auto term_at = [&](LogIndex index) {
    return index >= state.log.base_index && index <= state.log.last_index() ? state.log.term_at(index) : Term{};
  };
  context.observe(ConflictBackup{follower, from, term_at(from), to, term_at(to), rejection.conflict_term});
  Tracker(state, rank, options()).on_rejected(to);
}

bool Server::advance_commit(Context& context) {
  state.match_index[rank_] = rules_->replication->own_match_index(state);
  const std::span<const LogIndex> match(state.match_index);
  const LogIndex reached = std::min(quorum_has(state.membership->voters, match, state.strangers, state.commit_index),
                                    state.log.last_index());
  if (reached <= state.commit_index || !rules_->replication->may_commit(state, reached)) return false;
  // Alone there would be no next answer.
  if (state.membership->voters.all().count() > 1 && rare(context, Rare::late_commit)) return false;
  state.commit_index = reached;
  context.observe(Committed{reached, state.log.term_at(reached)});
  apply_committed(context);
  return true;
}

}  // namespace orrery::raft
