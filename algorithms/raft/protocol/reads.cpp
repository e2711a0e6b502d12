// Reads without a log entry (thesis §6.4). An answer must know all that was committed when it was asked for. The leader
// notes its commit index, makes sure that it still leads (a quorum answers a round of heartbeats that began later, or
// it holds a lease), and answers from its state machine once that index is applied. A follower asks the leader for the
// index and answers itself.
#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "algorithms/kv/commands.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/rule_set.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

void Server::take_read(Context& context, const kv::Request& request) {
  PendingRead read;
  read.request = Message::of(request);
  if (state.role == Role::leader) return await_quorum(context, std::move(read));
  if (state.leader == no_node || options().reads == Reads::lease)
    return answer(context, {request.session, request.serial}, kv::Status::not_leader);
  read.read = ++state.reads_asked;
  read.index = {~std::uint64_t{0}};  // until the leader says more
  context.send_now(state.leader, Message::of(ReadIndex{read.read}));
  // A client waits for one read at a time: this is the same or the next.
  std::erase_if(state.reads, [&](const PendingRead& each) {
    return !each.request.empty() && each.request.as<kv::Request>()->session == request.session;
  });
  state.reads.push_back(std::move(read));
}

void Server::on(Context& context, NodeId from, const ReadIndex& question) {
  if (state.role != Role::leader) return;
  PendingRead read;
  read.follower = from;
  read.read = question.read;
  await_quorum(context, std::move(read));
}

void Server::on(Context& context, NodeId, const ReadIndexReply& answer) {
  for (PendingRead& read : state.reads)
    if (rules_->clients->applies_to(answer, read) && !read.request.empty()) read.index = answer.index;
  serve_reads(context);
}

/// REQUIRES: it leads.
void Server::await_quorum(Context& context, PendingRead read) {
  read.index = rules_->clients->read_index(state);
  const bool leased = options().reads == Reads::lease && has_lease(context);
  if (options().reads == Reads::lease) {
    if (leased)
      context.observe(LeaseUsed{state.term});
    else
      context.observe(LeaseMissed{state.term, state.duties->confirmed > 0 && !state.duties->leaves()});
  }
  // Those that wait for a round to end share the next.
  const bool under_way = state.round > state.duties->confirmed;
  read.round = leased ? 0 : state.round + 1;
  std::erase_if(state.reads, [&](const PendingRead& each) {
    if (read.request.empty() || each.request.empty()) return read.follower == each.follower && read.read == each.read;
    return each.request.as<kv::Request>()->session == read.request.as<kv::Request>()->session;
  });
  state.reads.push_back(std::move(read));
  if (leased) return serve_reads(context);
  if (under_way && state.membership->voters.all().count() > 1) return;
  begin_round(context);
  replicate_to_all(context, true);
  count_rounds(context);
}

void Server::begin_round(Context& context) {
  ++state.round;
  if (options().reads == Reads::lease) state.duties.write().rounds.push_back(context.now());
}

/// A read and a lease count from when a round of heartbeats began that a quorum has answered.
void Server::count_rounds(Context& context) {
  if (state.role != Role::leader) return;
  std::array<std::uint64_t, ServerSet::size_max> answered{};
  ENSURE(servers() <= answered.size());
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    answered[rank] = rank == rank_ ? state.round : state.progress[rank].round;
  const std::uint64_t confirmed =
      quorum_has(state.membership->voters, std::span<const std::uint64_t>(answered), state.strangers);
  if (confirmed <= state.duties->confirmed) return;
  Duties& duties = state.duties.write();
  if (options().reads == Reads::lease) {
    const auto passed = static_cast<std::ptrdiff_t>(confirmed - duties.confirmed);
    duties.lease_from = rules_->clients->lease_start(*(duties.rounds.begin() + passed - 1), context.now());
    duties.rounds.erase(duties.rounds.begin(), duties.rounds.begin() + passed);
  }
  duties.confirmed = confirmed;
  if (!state.reads.empty()) serve_reads(context);
}

bool Server::has_lease(const Context& context) const {
  const Duration all = config_->election_timeout_min;
  const Duration least = all > Duration::zero() ? all : options().election_timeout.min;
  return rules_->clients->has_lease(*state.duties, least, options().drift_bound, context.now());
}

/// Answers those that may be answered now, and begins the next round for those that wait for one.
void Server::serve_reads(Context& context) {
  std::vector<PendingRead> waiting;
  for (PendingRead& read : std::exchange(state.reads, {})) {
    const bool leads = read.round <= state.duties->confirmed;
    if (!leads || (read.follower == no_node && read.index > state.applied_index)) {
      waiting.push_back(std::move(read));
    } else if (read.follower != no_node) {
      context.send_now(read.follower, Message::of(ReadIndexReply{read.read, read.index}));
    } else {
      context.observe(ReadServed{state.term, read.index});
      read_now(context, *read.request.as<kv::Request>());
    }
  }
  state.reads = std::move(waiting);
  if (!rules_->clients->needs_next_round(state)) return;
  begin_round(context);
  replicate_to_all(context, true);
}

void Server::read_now(Context& context, const kv::Request& request) const {
  const kv::Asker asker{request.session, request.serial};
  if (request.command.as<kv::Get>() == nullptr) return answer(context, asker, kv::Status::ok, Message::of(kv::Done{}));
  kv::AnyStateMachine own = state.machine.state;
  kv::Consequences ignored;
  answer(context, asker, kv::Status::ok, own.apply(request.command, asker, ignored));
}

}  // namespace orrery::raft
