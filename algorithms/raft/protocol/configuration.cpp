// Changes of a configuration, each a small function from one value to the next.
#include "algorithms/raft/configuration.hpp"

#include <algorithm>

#include "algorithms/process/ensure.hpp"

namespace orrery::raft {

namespace {

template <class M>
auto place(M& members, NodeId server) {
  return std::lower_bound(members.begin(), members.end(), server,
                          [](const Member& member, NodeId wanted) { return member.server < wanted; });
}

}  // namespace

const Member* Configuration::find(NodeId server) const {
  const auto at = place(members, server);
  return at != members.end() && at->server == server ? &*at : nullptr;
}

bool Configuration::joint() const {
  return std::any_of(members.begin(), members.end(), [](const Member& member) { return member.outgoing; });
}

std::uint32_t Configuration::voters() const {
  return static_cast<std::uint32_t>(
      std::count_if(members.begin(), members.end(), [](const Member& member) { return member.voter; }));
}

bool Configuration::votes(NodeId server, ReplicaId replica) const {
  const Member* member = find(server);
  return member != nullptr && member->replica == replica && (member->voter || member->outgoing);
}

Configuration founding_configuration(std::span<const NodeId> voters) {
  Configuration configuration;
  for (const NodeId voter : voters) configuration.members.push_back({voter, founding_replica, true, false, false});
  std::sort(configuration.members.begin(), configuration.members.end(),
            [](const Member& a, const Member& b) { return a.server < b.server; });
  return configuration;
}

Configuration with(Configuration configuration, const Member& member) {
  ENSURE(!configuration.joint() && !member.outgoing);
  const auto at = place(configuration.members, member.server);
  if (at != configuration.members.end() && at->server == member.server)
    *at = member;
  else
    configuration.members.insert(at, member);
  return configuration;
}

Configuration without(Configuration configuration, NodeId server) {
  ENSURE(!configuration.joint());
  std::erase_if(configuration.members, [&](const Member& member) { return member.server == server; });
  return configuration;
}

Configuration joint_towards(Configuration configuration, std::span<const NodeId> voters) {
  ENSURE(!configuration.joint() && !voters.empty());
  for (Member& member : configuration.members) {
    member.outgoing = member.voter;
    member.voter = false;
  }
  for (const NodeId voter : voters) {
    auto at = place(configuration.members, voter);
    if (at == configuration.members.end() || at->server != voter)
      at = configuration.members.insert(at, {voter, founding_replica, false, false, false});
    at->voter = true;
    at->joining = false;
  }
  return configuration;
}

Configuration settled(Configuration configuration) {
  ENSURE(configuration.joint());
  std::erase_if(configuration.members, [](const Member& member) { return member.outgoing && !member.voter; });
  for (Member& member : configuration.members) member.outgoing = false;
  return configuration;
}

}  // namespace orrery::raft
