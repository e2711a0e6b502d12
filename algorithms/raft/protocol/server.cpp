// Boot, client requests and the state machine. A journal that contradicts itself stops the server: to guess would be to
// forget a promise.
#include "algorithms/raft/server.hpp"

#include <algorithm>

#include "algorithms/kv/commands.hpp"
#include "algorithms/process/boot_id.hpp"
#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/rule_set.hpp"

namespace orrery::raft {

Server::Server(std::shared_ptr<const Config> config, NodeId self)
    : config_(std::move(config)), rules_(rules_for(*config_)), rank_(config_->rank_of(self)) {
  ENSURE(rank_ < servers() && servers() <= ServerSet::size_max);
  state.machine.state = config_->machine;
  state.machine.sessions_max = options().sessions_max;
}

CheckpointDecoder Server::checkpoint_decoder() const {
  return {&type_of<Snapshot>(), [machine = config_->machine](ByteSource& source) {
            Snapshot snapshot;
            snapshot.machine.state = machine;
            decode(source, snapshot);
            return Message::of(std::move(snapshot));
          }};
}

Face Server::face() const {
  const Log& log = state.log;
  const Slot* last = log.slots.empty() ? nullptr : &log.slots[log.slots.size() - 1];
  return {state.role,
          state.voted_for,
          state.leader,
          state.term,
          log.last_index(),
          last != nullptr ? last->entry.term : log.base_term,
          state.commit_index,
          state.applied_index,
          {log.first_index(), last != nullptr ? last->prefix_hash : log.base_hash},
          state.membership->face};
}

void Server::on_start(Context& context, const Durable& durable) {
  adopt_configuration({}, founding_configuration(config_->founders()));
  const JournalCut cut = inspect(durable);
  if (!cut.broken.empty()) return context.halt(cut.broken);
  if (!rules_->storage->recover({*this, context}, durable, cut))
    return context.halt("the records of the journal contradict each other");
  state.durable = durable.base + cut.usable;
  state.durable_index = state.log.last_index();
  const bool empty = state.replica == ReplicaId{};
  // What this boot asks is not answered by an answer to the last one.
  if (empty || options().reads == Reads::read_index) state.reads_asked = pick_boot_id(context);
  if (empty) {
    state.replica = rules_->storage->identity_for_empty_disk(state.reads_asked);
    context.append(Message::of(ReplicaBegun{state.replica}));
    context.observe(DiskFoundEmpty{state.replica});
  }
  // Before it went down it may have helped a leader to a lease, which it must not break now.
  if (options().reads == Reads::lease && state.term > Term{}) state.heard = context.now();
  draw_election_timeout(context);
  reset_election_timer(context);
}

bool Server::replay(const Durable& durable, std::uint64_t count) {
  if (!durable.checkpoint.empty()) {
    const auto* saved = durable.checkpoint.as<SavedSnapshot>();
    if (saved == nullptr) return false;
    state.replica = saved->replica;
    state.term = saved->ballot.term;
    state.voted_for = saved->ballot.voted_for;
    restore(saved->snapshot);
  }
  for (std::uint64_t i = 0; i < count; ++i) {
    const JournalRecord& record = durable.records[i];
    if (const auto* ballot = record.content.as<Ballot>()) {
      if (ballot->term < state.term && !durable.checkpoint.empty()) continue;  // written before the snapshot was
      state.term = ballot->term;
      state.voted_for = ballot->voted_for;
    } else if (const auto* appended = record.content.as<EntryAppended>()) {
      if (appended->index != state.log.last_index() + 1) return false;
      state.log.append(appended->entry, record.lsn, rules_->storage->recovered_size(options(), appended->entry));
      if (const auto* configuration = appended->entry.command.as<Configuration>())
        adopt_configuration(appended->index, *configuration);
    } else if (const auto* truncated = record.content.as<LogTruncated>()) {
      if (truncated->from < state.log.first_index() || truncated->from > state.log.last_index()) return false;
      state.log.truncate_from(truncated->from);
      std::erase_if(state.membership.write().configurations,
                    [&](const ConfigurationAt& each) { return each.index >= truncated->from; });
      count_members();
    } else if (const auto* begun = record.content.as<ReplicaBegun>()) {
      state.replica = begun->replica;
    } else {
      return false;
    }
  }
  return true;
}

void Server::on_timer(Context& context, TimerId timer) {
  if (timer == heartbeat_timer) return send_heartbeats(context);
  if (rules_->membership->is_eligible(state, context.self())) return campaign(context, false);
  // Thesis §6.2: a removed server hears of no later leader, and would redirect clients to this one forever.
  state.leader = no_node;
  reset_election_timer(context);
}

void Server::on_durable(Context& context, Lsn upto) {
  state.durable = std::max(state.durable, upto);
  state.durable_index = state.log.durable_index(state.durable_index, state.durable);
  count_own_vote(context);
  if (state.role == Role::leader && advance_commit(context)) replicate_to_all(context);
}

/// Figure 2, leaders: append the command, and reply once it is applied.
void Server::on(Context& context, NodeId, const kv::Request& request) {
  const kv::Asker asker{request.session, request.serial};
  if (request.command.as<kv::Get>() != nullptr) {
    const Reads method = rules_->clients->read_method(state.role, options());
    if (method == Reads::local) return read_now(context, request);
    if (method != Reads::log) return take_read(context, request);
  }
  if (const auto* force = request.command.as<ForceNewCluster>()) [[unlikely]]
    return force_new_cluster(context, request, config_->server_called(force->server));
  if (state.role != Role::leader) {
    state.waiting.remove(asker);  // it asks another server now
    return answer(context, asker, kv::Status::not_leader);
  }
  if (is_operators(request.command)) return serve_operator(context, request);
  if (!state.machine.understands(request.command)) return answer(context, asker, kv::Status::rejected);
  if (state.duties->transferee != no_node) return;  // the next leader is asked again
  const kv::Session* session = state.machine.sessions.find(request.session);
  if (session != nullptr && rules_->clients->was_applied(*session, request)) {
    context.observe(DuplicateSuppressed{request.session, request.serial});
    if (!rules_->clients->repeats_reply(*session, request)) return;
    if (session->result.empty())
      state.waiting.add(asker);
    else
      answer(context, asker, kv::Status::ok, session->result);
    return;
  }
  const bool is_new = state.waiting.add(asker);
  if (!is_new && rules_->clients->is_pending(state, request)) return;
  append(context, {state.term, EntryKind::command, Message::of(request)});
  context.sync();
  replicate_to_all(context);
}

/// Figure 2: all servers apply committed entries in order, and the leader then replies to their clients.
void Server::apply_committed(Context& context) {
  if (options().snapshot_every > 0) compact(context);
  const LogIndex limit = rules_->replication->last_index_to_apply(state);
  const kv::Machine::Mode mode = rules_->clients->apply_mode();
  while (state.applied_index < limit) {
    ++state.applied_index;
    const Entry& entry = state.log.at(state.applied_index).entry;
    if (entry.kind != EntryKind::command) continue;
    const auto* request = entry.command.as<kv::Request>();
    ENSURE(request != nullptr);
    kv::Machine::Applied applied = state.machine.apply(*request, mode);
    if (applied.duplicate) context.observe(DuplicateSuppressed{request->session, request->serial});
    if (applied.over) context.observe(RequestExpired{state.applied_index, request->session});
    if (state.role != Role::leader) continue;
    const kv::Asker asker{request->session, request->serial};
    if (!applied.result.empty() && state.waiting.remove(asker))
      answer(context, asker, kv::Status::ok, std::move(applied.result));
    for (Message& fact : applied.consequences.facts) context.observe_message(std::move(fact));
    for (kv::LateAnswer& late : applied.consequences.late)
      if (state.waiting.remove(late.to)) answer(context, late.to, kv::Status::ok, std::move(late.result));
  }
  if (!state.reads.empty()) serve_reads(context);
}

void Server::answer(Context& context, const kv::Asker& asker, kv::Status status, Message result) const {
  // A result rests on entries that are durable on a quorum, and a refusal on none, so neither waits for this disk.
  context.send_now(asker.session.client,
                   Message::of(kv::Reply{asker.session, asker.serial, status, std::move(result), state.leader}));
}

}  // namespace orrery::raft
