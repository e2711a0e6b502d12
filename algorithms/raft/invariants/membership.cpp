// A server's configuration is derived from its log, not taken from what the server believes.
#include "algorithms/raft/invariants/membership.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/spec/raft_voters.hpp"

namespace orrery::raft {
namespace {

spec::RaftVoters voter_names(const ServerEvent& event, const ConfigurationAt& at) {
  spec::RaftVoters voters;
  for (const Member& member : at.configuration.members) {
    if (member.voter) voters.current.emplace(event.name(member.server));
    if (member.outgoing) voters.old.emplace(event.name(member.server));
  }
  return voters;
}

}  // namespace

bool may_be_voter(const Ghost& ghost, const Server& server, NodeId node) {
  for (LogIndex upto = server.state.log.last_index();;) {
    const ConfigurationAt& each = ghost.configuration_of(server.state.log, upto);
    if (each.configuration.votes(node, server.state.replica)) return true;
    if (each.index <= server.state.commit_index) return false;
    upto = each.index - 1;
  }
}

void check_membership_change(const ServerEvent& event, LogIndex index) {
  const Log& log = event.log();
  const ConfigurationAt& before = event.ghost.configuration_of(log, index - 1);
  const LogIndex committed = std::clamp(event.after.commit_index, log.base_index, log.last_index());
  const bool settled_before = before.index <= committed;
  const bool established = log.term_at(committed) == event.after.term;
  const bool overlaps =
      voter_names(event, before).overlaps(voter_names(event, event.ghost.configuration_of(log, index)));
  event.check(Claim::config_safety, settled_before && established && overlaps, [&] {
    const WorldView& world = event.step.world;
    if (settled_before && !established)
      return cited(world, event.citing({event.ghost.election_in(event.after.term)}),
                   "the server starts a membership change before an entry of its term is committed");
    const auto known = std::ranges::find(*event.ghost.in_logs, before, &KnownConfiguration::at);
    const ViolationCitations cites = event.citing({known->appended}, before.index);
    if (!settled_before)
      return cited(world, cites, "the server starts a membership change before the change at index {} is committed",
                   before.index.value);
    return cited(world, cites, "the server appends a configuration whose quorums need not overlap those at index {}",
                 before.index.value);
  });
}

void check_configuration_in_use(const ServerEvent& event) {
  const Membership& own = *event.server.state.membership;
  const Log& log = event.log();
  const ConfigurationAt& newest = event.ghost.configuration_of(log, log.last_index());
  ServerSet members;
  for (const Member& member : newest.configuration.members) members.add(event.config.rank_of(member.server));
  const bool same = own.configurations.back() == newest &&
                    own.voters == voters_of(newest.configuration, event.config) && own.members == members;
  event.check(Claim::configuration_of_log, same, [&] {
    if (own.configurations.back() == newest)
      return fmt::format(
          "the server uses {} members and {} voters that differ from the latest configuration in its log, at index {}",
          own.members.count(), own.voters.all().count(), newest.index.value);
    return fmt::format("the server uses the configuration at index {}, but the latest one in its log is at index {}",
                       own.configurations.back().index.value, newest.index.value);
  });
}

void check_candidate_is_voter(const ServerEvent& event) {
  event.check(Claim::only_voters_stand, may_be_voter(event.ghost, event.server, event.step.node),
              "the server starts an election for term {} although it is not a voter", event.after.term);
}

void check_retirement(const ServerEvent& event, std::string_view how) {
  event.check(Claim::serves_until_replaced, !may_be_voter(event.ghost, event.server, event.step.node),
              "a server that is being removed {} although its vote may still be needed", how);
}

ServerSet able_to_vote(const ServerEvent& event, const Configuration& configuration) {
  ServerSet able;
  for (std::uint32_t rank = 0; rank < event.server_count(); ++rank) {
    const NodeId node = event.config.servers[rank];
    if (!event.ghost.nodes[node.value].started) {
      able.add(rank);
      continue;
    }
    const auto* server = event.step.world.process(node).as<Server>();
    if (server != nullptr && configuration.votes(node, server->state.replica)) able.add(rank);
  }
  return able;
}

}  // namespace orrery::raft
