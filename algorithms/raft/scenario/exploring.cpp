// Model checking support for Raft: when it is independent of clocks, how servers are permuted for symmetry reduction,
// and which replies can never have an effect again.
#include "algorithms/raft/scenario/exploring.hpp"

#include <algorithm>

#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/server.hpp"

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

}  // namespace orrery::raft
