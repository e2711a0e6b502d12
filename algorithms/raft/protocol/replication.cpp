// Replication (§5.3, §5.4.2): a follower takes entries only after one that it shares with the leader, so logs that
// agree at an index agree below it; it acknowledges what it compared, no more, once that is on disk. The leader sends
// ahead of the answers while they agree, and goes back to one message at a time when a follower does not follow.
#include <algorithm>
#include <span>

#include "algorithms/raft/facts.hpp"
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
  if (!mutant(Mutant::config_not_rolled_back)) drop_configurations(context, from);
  if (!mutant(Mutant::async_ack_aba)) state.durable_index = std::min(state.durable_index, from - 1);
}

namespace {

/// Whether the follower has been sent every entry and the commit index.
[[gnu::always_inline]] inline bool is_told_all(const State& state, const Progress& progress) {
  return progress.mode == Progress::Mode::replicate && progress.next_index == state.log.last_index() + 1 &&
         progress.commit_sent == state.commit_index;
}

}  // namespace

void Server::replicate_to_all(Context& context, bool heartbeat) {
  Batch batch;
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    if (rank != rank_ && state.membership->members.has(rank)) replicate(context, rank, batch, heartbeat);
}

void Server::replicate(Context& context, std::uint32_t rank, Batch& batch, bool heartbeat) {
  Progress& progress = state.progress[rank];
  if (progress.next_index <= state.log.base_index || progress.mode == Progress::Mode::snapshot) [[unlikely]] {
    if (mutant(Mutant::snapshot_boundary_ae) && progress.next_index == state.log.base_index) {
      const LogIndex prev = progress.next_index - 1;
      return context.send_now(
          config_->servers[rank],
          Message::of(AppendEntries{state.term, config_->servers[rank_], prev, {}, {}, {}, state.round}));
    }
    return send_snapshot(context, rank, heartbeat);
  }
  const bool probing = progress.mode == Progress::Mode::probe;
  if (probing ? progress.awaiting : !heartbeat && is_told_all(state, progress)) return;
  const LogIndex match = state.match_index[rank];
  const std::uint64_t window = progress.room > 0 ? progress.room : options().max_entries_in_flight;
  const bool limited = options().limits_bytes() || options().limits_flight();
  do {
    const LogIndex prev = progress.next_index - 1;
    ENSURE(prev <= state.log.last_index());
    const std::uint64_t ahead = prev > match ? prev - match : 0;
    const std::uint64_t room = probing ? window : window - std::min(ahead, window);
    const std::uint64_t most = probing && heartbeat ? 0 : options().max_entries_per_append;
    std::uint64_t count = std::min(state.log.last_index() - prev, std::min(room, most));
    if (count > 1 && rare(context, Rare::small_batch)) count = 1;
    if (limited && count > 0) count = fitting(rank, count);
    // News of a commit goes alone only to a follower that has all it was sent: it must not overtake entries.
    const bool news = !probing && ahead == 0 && progress.commit_sent < state.commit_index;
    if (count == 0 && !news && !heartbeat) return;
    if (batch.message.empty() || batch.prev != prev || batch.count != count)
      batch = {prev, count, Message::of(entries_after(prev, count))};
    context.send_now(config_->servers[rank], batch.message);
    heartbeat = false;
    progress.commit_sent = state.commit_index;
    progress.awaiting = probing;
    if (!probing) progress.next_index = prev + count + 1;
    if (limited && count > 0) note_sent(rank, prev, count);
  } while (!probing && !is_told_all(state, progress));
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
  AppendEntries request{state.term, config_->servers[rank_], prev,       state.log.term_at(prev),
                        {},         state.commit_index,      state.round};
  request.entries.reserve(count);
  const bool skips = mutant(Mutant::gap_in_batch) && prev + count < state.log.last_index();
  for (std::uint64_t i = 1; i <= count; ++i)
    request.entries.push_back(state.log.at(prev + i + (skips && i == count ? 1 : 0)).entry);
  return request;
}

// While it looks for where the logs agree, a heartbeat brings no entries: the follower may be down (thesis §3.5).
void Server::send_heartbeats(Context& context) {
  if (!keeps_quorum(context)) return;
  context.observe(HeartbeatRound{state.term});
  if (options().reads == Reads::lease) begin_round(context);
  if (state.duties->transferee != no_node) hand_over(context);
  Batch batch;
  for (std::uint32_t rank = 0; rank < servers(); ++rank) {
    if (rank == rank_ || !state.membership->members.has(rank) || rare(context, Rare::skipped_heartbeat)) continue;
    if (mutant(Mutant::learners_get_no_heartbeat) && !state.membership->voters.all().has(rank)) continue;
    Progress& progress = state.progress[rank];
    const bool ahead = progress.mode == Progress::Mode::replicate && progress.next_index > state.match_index[rank] + 1;
    if (ahead && (progress.unanswered > 0 || rare(context, Rare::needless_resend))) {
      progress.mode = Progress::Mode::probe;  // what was sent ahead is lost, or so late that it must be sent again
      progress.next_index = state.match_index[rank] + 1;
    }
    if (progress.mode != Progress::Mode::snapshot) progress.awaiting = false;  // a piece knows that it is sent again
    if (progress.unanswered < 255) ++progress.unanswered;
    replicate(context, rank, batch, true);
  }
  context.set_timer(heartbeat_timer, options().heartbeat);
}

/// Somebody speaks as the leader of `term`, which is not over. False: this server leads itself, and the claims judge
/// that.
bool Server::follow(Context& context, Term term, NodeId leader) {
  if (term > state.term || state.role == Role::candidate || state.role == Role::pre_candidate) step_down(context, term);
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
  if (request.term < state.term) {
    const bool regresses = mutant(Mutant::proposed_term_regress) && state.role != Role::leader;
    if (!regresses) {
      if (!mutant(Mutant::checkquorum_livelock)) reject(context, from, request);
      return;
    }
    step_down(context, request.term);
  }
  if (!follow(context, request.term, request.leader)) [[unlikely]]
    return;
  if (state.installed_lsn > state.durable) [[unlikely]]
    return;  // no entry may come to the disk before what it follows
  bool matches = state.log.matches(request.prev_log_index, request.prev_log_term);
  if (mutant(Mutant::prev0_append) && request.prev_log_index == LogIndex{}) matches = true;
  if (!matches) [[unlikely]]
    return reject(context, from, request);

  take_entries(context, request);
  const LogIndex committed = committed_by(request);
  state.commit_index = rule(std::max(state.commit_index, committed), Mutant::commit_regress, committed);
  const bool applies = rule(committed > state.applied_index, Mutant::apply_before_commit, true);
  if (applies) apply_committed(context);
  const LogIndex matched =
      rule(request.prev_log_index + request.entries.size(), Mutant::ack_too_much, state.log.last_index());
  Message reply = Message::of(
      AppendEntriesReply{state.term, true, request.prev_log_index, matched, {}, {}, request.round, state.replica});
  if (mutant(Mutant::ack_before_durable))
    context.send_now(from, std::move(reply));
  else
    context.send(from, std::move(reply));
}

[[gnu::always_inline]] inline LogIndex Server::committed_by(const AppendEntries& request) const {
  const LogIndex verified =
      rule(request.prev_log_index + request.entries.size(), Mutant::commit_past_verified, state.log.last_index());
  return std::min(request.leader_commit, verified);
}

[[gnu::always_inline]] inline void Server::take_entries(Context& context, const AppendEntries& request) {
  LogIndex index = request.prev_log_index;
  std::vector<Entry> kept;  // only ever filled by the mutant that overwrites in place
  if (mutant(Mutant::truncate_on_stale_ae) && state.log.last_index() > index) truncate_from(context, index + 1);
  for (const Entry& entry : request.entries) {
    ++index;
    if (index > state.log.base_index && index <= state.log.last_index()) {
      if (state.log.term_at(index) == entry.term) continue;
      const LogIndex last = state.log.last_index();
      context.observe(EntriesTruncated{index, last});
      if (mutant(Mutant::conflict_in_place))
        for (LogIndex at = request.prev_log_index + request.entries.size() + 1; at <= last; ++at)
          kept.push_back(state.log.at(at).entry);
      truncate_from(context, index);
    }
    append(context, entry);
  }
  for (Entry& entry : kept) append(context, std::move(entry));
  if (mutant(Mutant::tail_cut_without_conflict) && index >= state.commit_index && index < state.log.last_index())
    truncate_from(context, index + 1);
}

void Server::reject(Context& context, NodeId leader, const AppendEntries& request) {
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
  context.send(leader, Message::of(reply));
}

Progress* Server::hear_follower(Context& context, std::uint32_t rank, Term term, std::uint64_t round,
                                ReplicaId replica) {
  if (term > state.term) {
    if (!mutant(Mutant::reply_term_inverted)) step_down(context, term);
    return nullptr;
  }
  if (state.role != Role::leader || term < state.term || !state.membership->members.has(rank)) [[unlikely]]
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

[[gnu::always_inline]] inline void Server::take_reply(Context& context, NodeId from, std::uint32_t rank,
                                                      const AppendEntriesReply& reply) {
  Progress& progress = state.progress[rank];
  LogIndex& match = state.match_index[rank];
  Batch batch;
  if (progress.mode == Progress::Mode::snapshot) return;  // what was said before it got a snapshot
  if (!reply.success) {
    const bool probing = progress.mode == Progress::Mode::probe;
    const bool stale = rule(probing ? reply.prev_log_index + 1 != progress.next_index
                                    : reply.prev_log_index <= match || reply.prev_log_index >= progress.next_index,
                            Mutant::next_index_unclamped, false);
    if (stale) return;
    back_up(context, from, rank, reply);
    replicate(context, rank, batch, mutant(Mutant::empty_retry));
    return;
  }
  const LogIndex acknowledged = std::min(reply.match_index, state.log.last_index());
  // While a place where the logs agree is looked for, what was answered to earlier messages does not end the search:
  // with each end all that follows is sent again.
  const bool answers =
      progress.mode != Progress::Mode::probe || acknowledged > match || reply.prev_log_index + 1 == progress.next_index;
  if (acknowledged > match) widen(progress, acknowledged - match);
  match = rule(std::max(match, acknowledged), Mutant::match_index_regress, acknowledged);
  if (answers && acknowledged + 1 >= progress.next_index) {
    progress.mode = Progress::Mode::replicate;
    progress.awaiting = false;
    progress.next_index = match + 1;
  }
  if (advance_commit(context))
    replicate_to_all(context);
  else if (!is_told_all(state, progress))
    replicate(context, rank, batch);
}

/// Whoever takes what is sent ahead is sent more: twice as much each time that all of it arrives.
void Server::widen(Progress& progress, std::uint64_t taken) const {
  if (progress.room == 0) return;
  const std::uint64_t room = progress.room + taken;
  progress.room = room < options().max_entries_in_flight ? static_cast<std::uint32_t>(room) : 0;
}

/// Messages that overtake each other are refused, and sent again with all that follows: half as many ahead, or a slow
/// network carries nothing else. Some always go ahead, since most of one message at a time would be waiting.
void Server::narrow(Progress& progress, LogIndex match) const {
  if (progress.mode != Progress::Mode::replicate) return;
  const std::uint64_t half = (progress.next_index - 1 - match) / 2;
  constexpr std::uint64_t least_messages = 8;
  const std::uint64_t room = std::max(half, least_messages * options().max_entries_per_append);
  progress.room = static_cast<std::uint32_t>(std::min<std::uint64_t>(room, options().max_entries_in_flight));
}

void Server::back_up(Context& context, NodeId follower, std::uint32_t rank, const AppendEntriesReply& rejection) {
  Progress& progress = state.progress[rank];
  const LogIndex from = std::min(rejection.prev_log_index, state.log.last_index());
  LogIndex to = rejection.conflict_index;
  if (rejection.conflict_term > Term{})
    if (const LogIndex shared = state.log.last_of_term(rejection.conflict_term, from); shared > LogIndex{})
      to = shared + 1;
  // A follower whose snapshot reaches further than what it was asked about is the only one that points ahead.
  if (rejection.conflict_term > Term{} || rejection.conflict_index <= rejection.prev_log_index) to = std::min(to, from);
  if (!mutant(Mutant::next_index_unclamped)) to = std::max(to, state.match_index[rank] + 1);
  to = std::min(to, state.log.last_index() + 1);
  const auto term_at = [&](LogIndex index) {
    return index >= state.log.base_index && index <= state.log.last_index() ? state.log.term_at(index) : Term{};
  };
  context.observe(ConflictBackup{follower, from, term_at(from), to, term_at(to), rejection.conflict_term});
  narrow(progress, state.match_index[rank]);
  // A follower that lost what it had acknowledged rejects the same probe again and again: the next one waits for the
  // heartbeat.
  progress.awaiting = progress.mode == Progress::Mode::probe && progress.next_index == to;
  progress.mode = Progress::Mode::probe;
  progress.next_index = to;
}

bool Server::advance_commit(Context& context) {
  state.match_index[rank_] = rule(state.durable_index, Mutant::ack_before_durable, state.log.last_index());
  const std::span<const LogIndex> match(state.match_index);
  const LogIndex reached = std::min(quorum_has(state.membership->voters, match, state.strangers, state.commit_index),
                                    state.log.last_index());
  if (mutant(Mutant::commit_loop_breaks) && reached > state.commit_index &&
      state.log.term_at(state.commit_index + 1) != state.term)
    return false;
  // Only an entry of the leader's own term is safe by being on a majority (§5.4.2, figure 8); those before it follow.
  if (reached <= state.commit_index) return false;
  const bool own_term = rule(state.log.term_at(reached) == state.term, Mutant::commit_old_term, true);
  if (!own_term) return false;
  // Alone there would be no next answer.
  if (state.membership->voters.all().count() > 1 && rare(context, Rare::late_commit)) return false;
  state.commit_index = reached;
  context.observe(Committed{reached, state.log.term_at(reached)});
  apply_committed(context);
  return true;
}

}  // namespace orrery::raft
