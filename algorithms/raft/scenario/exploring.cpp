// Model checking support for Raft: when it is independent of clocks, how servers are permuted for symmetry reduction,
// which replies can never have an effect again, and which checker state is not implied by the servers' states.
#include "algorithms/raft/scenario/exploring.hpp"

#include <algorithm>

#include "algorithms/raft/invariants/judge.hpp"

namespace orrery::raft {
namespace {

Options options_at(const SystemSetup& setup, NodeId node) {
  return read_options<Options>(option_specs(), setup.options_of(node));
}

/// ReadIndex ids are derived from the boot time, and catch-up and leadership transfer have time limits.
bool reads_no_clock(const SystemSetup& setup, std::span<const Message> commands) {
  const auto is_untimed = [&](NodeId server) {
    const Options options = options_at(setup, server);
    return !options.pre_vote && !options.check_quorum && (options.reads == Reads::log || options.reads == Reads::local);
  };
  return std::ranges::all_of(setup.servers, is_untimed) && std::ranges::none_of(commands, is_operators);
}

bool has_equal_servers(const SystemSetup& setup) {
  return setup.per_node.empty() && options_at(setup, setup.servers.front()).members.empty();
}

/// A reply has an effect only in its own term, or if its term is newer than the receiver's. A durable term never
/// decreases, and a server that has stopped being candidate or leader in a term never resumes that role in it.
bool is_spent(const Process& receiver, const Message& message) {
  const auto* const server = receiver.as<Server>();
  if (server == nullptr || server->state.ballot_lsn > server->state.durable) return false;
  for (const Mutant mistake :
       {Mutant::stale_vote_count, Mutant::vote_not_durable, Mutant::proposed_term_regress, Mutant::term_from_snapshot})
    if (server->config().mutants.on(mistake)) return false;
  const State& state = server->state;
  if (const auto* vote = message.as<RequestVoteReply>())
    return vote->term < state.term ||
           (vote->term == state.term && (!vote->vote_granted || state.role != Role::candidate));
  if (const auto* reply = message.as<AppendEntriesReply>())
    return reply->term < state.term || (reply->term == state.term && state.role == Role::follower);
  return false;
}

}  // namespace

const Exploring& exploring() {
  static const Exploring facts{.timeless = reads_no_clock,
                               .unread = {"believed_leader"},
                               .symmetric = has_equal_servers,
                               .by_rank = {"match_index", "progress"},
                               .unordered = {"members"},
                               .rank_sets = {ServerSet::type_name},
                               .spent = is_spent};
  return facts;
}

// Omits state that only reachability and liveness properties use, and state that duplicates a server's own as long as
// no invariant is violated: most of NodeGhost, and the reference model's servers.
bool RaftJudge::recall(Remembered& memory) const {
  const Ghost& ghost = *ghost_;
  const auto note = [&memory](std::uint64_t topic, NodeId who, NodeId whom, auto... numbers) {
    ((topic = mix(topic, static_cast<std::uint64_t>(as_number(numbers)))), ...);
    memory.note(topic, who, whom);
  };
  const auto fact = [&note](std::uint64_t topic, auto... numbers) { note(topic, no_node, no_node, numbers...); };
  enum Topic : std::uint8_t { led, gave, promised, heard, lost, entry, committed, applied, asked, failed, followed };

  for (const LeaderOf& each : *ghost.leaders) note(led, each.node, no_node, each.term);
  for (const GivenVote& vote : *ghost.given)
    if (vote.term >= ghost.nodes[vote.by.value].term) note(gave, vote.by, vote.to, vote.term);
  for (std::uint32_t i = 0; i < ghost.nodes.size(); ++i) {
    const NodeGhost& node = ghost.nodes[i];
    if (node.promised_term != Term{}) note(promised, {i}, node.promised_to, node.promised_term);
    if (node.lost != ReplicaId{}) note(lost, {i}, no_node, node.lost);
    if (node.role != Role::candidate || node.votes_term != node.term) continue;
    for (std::uint32_t rank = 0; rank < servers(); ++rank)
      if (node.votes.has(rank)) note(heard, {i}, config_->servers[rank]);
  }
  for (std::size_t i = 0; i < ghost.known.size(); ++i) fact(entry, ghost.known[i].hash);
  for (const OtherEntry& other : *ghost.others) fact(entry, other.hash);
  fact(committed, ghost.committed_hash(ghost.committed_index()), ghost.answered);
  for (const CommittedIn& each : *ghost.committed_in) fact(committed, each.term, each.index);
  if (!ghost.applied.empty()) fact(applied, ghost.applied.back().hash);
  for (const AskedAfter& each : *ghost.asked)
    note(asked, each.session.client, no_node, each.serial, each.answered, each.answer.hash());
  for (const SerialOf& each : *ghost.failed) note(failed, each.session.client, no_node, each.serial);
  fact(followed, referee_.follows());
  return true;
}

}  // namespace orrery::raft
