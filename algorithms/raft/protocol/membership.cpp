// Membership (thesis chapter 4): a configuration is in force from where it stands in the log, so a truncation puts the
// one before back. The leader makes one change at a time, none before an entry of its own term is committed (Ongaro's
// correction of 2015), and sees changes to their end: whoever leads leaves a joint configuration, promotes who has
// caught up, and steps down once a configuration without it is committed.
#include <algorithm>
#include <cstdint>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/rule_set.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

void Server::adopt_configuration(LogIndex index, Configuration configuration) {
  auto& all = state.membership.write().configurations;
  while (all.size() > 1 && all[1].index <= state.applied_index) all.erase(all.begin());
  all.push_back({index, std::move(configuration)});
  count_members();
}

void Server::drop_configurations(Context& context, LogIndex from) {
  if (state.membership->configurations.back().index < from) return;
  const bool keeps_snapshot_configuration = state.membership->configurations.front().index < from;
  ENSURE(keeps_snapshot_configuration);
  rules_->membership->roll_back(state.membership.write(), context, from);
  count_members();
}

void count_members(Membership& membership, const Config& config) {
  const Configuration& newest = membership.configurations.back().configuration;
  membership.voters = voters_of(newest, config);
  membership.members = {};
  for (const Member& member : newest.members) membership.members.add(config.rank_of(member.server));
  membership.face = {membership.voters.incoming.count(),
                     static_cast<std::uint16_t>(membership.members.count() - membership.voters.all().count()),
                     !membership.voters.outgoing.empty()};
}

void Server::count_members() {
  Membership& membership = state.membership.write();
  raft::count_members(membership, *config_);
  const Configuration& newest = membership.configurations.back().configuration;
  const bool joining =
      std::any_of(newest.members.begin(), newest.members.end(), [](const Member& member) { return member.joining; });
  membership.unsettled = joining || newest.joint() || !membership.voters.incoming.has(rank_);
  if (state.role == Role::leader) find_strangers();
}

void Server::find_strangers() {
  state.strangers = {};
  for (const Member& member : configuration().members) {
    const std::uint32_t rank = config_->rank_of(member.server);
    if (rank != rank_ && state.progress[rank].replica != member.replica) state.strangers.add(rank);
  }
}

void Server::propose(Context& context, Configuration configuration) {
  append(context, Entry{state.term, EntryKind::configuration, Message::of(std::move(configuration))});
  context.sync();
  replicate_to_all(context);  // §4.2.2: even if it removes this leader, which leaves only when it is committed
}

void Server::advance_membership(Context& context) {
  if (!rules_->membership->may_change_members(state)) return;
  const ConfigurationAt newest = state.membership->configurations.back();
  const Configuration& configuration = newest.configuration;
  if (configuration.joint()) return propose(context, settled(configuration));
  if (!state.membership->voters.incoming.has(rank_)) {
    context.observe(LeaderRemoved{state.term});
    return step_down(context, state.term);
  }
  for (const Member& member : configuration.members) {
    const std::uint32_t rank = config_->rank_of(member.server);
    // It has lost its disk, and its promises with it: it begins again as one who joins.
    if (member.voter && state.strangers.has(rank))
      return propose(context, with(configuration, {member.server, state.progress[rank].replica, false, false, true}));
    // Who is silent for longer than an election timeout does not hold up others who join.
    const std::uint8_t missed = state.progress[rank].unanswered;  // stops counting at its maximum
    const bool silent = missed == UINT8_MAX || options().heartbeat * missed > options().election_timeout.max;
    if (member.joining && !silent) return catch_up_learner(context, member);
  }
}

/// §4.2.1: the leader feeds it in rounds, each up to where the log ended when the round began. Once a round takes less
/// than an election timeout, its vote does not hold the cluster up.
void Server::catch_up_learner(Context& context, const Member& member) {
  const std::uint32_t rank = config_->rank_of(member.server);
  if (state.duties->joining == member.server && state.match_index[rank] < state.duties->catch_up_to) return;
  Duties& duties = state.duties.write();
  const bool begins = duties.joining != member.server;
  const bool quick = rules_->membership->has_caught_up(duties, options(), context.now(), member.server);
  if (!quick && (begins || duties.catch_up_rounds < options().catch_up_rounds)) {
    duties.catch_up_rounds = begins ? 1 : duties.catch_up_rounds + 1;
    duties.joining = member.server;
    duties.catch_up_to = state.log.last_index();
    duties.catch_up_from = context.now();
    return;
  }
  duties.joining = no_node;
  if (quick) context.observe(LearnerPromoted{member.server});
  propose(context, with(configuration(), {member.server, state.progress[rank].replica, quick, false, false}));
}

}  // namespace orrery::raft
