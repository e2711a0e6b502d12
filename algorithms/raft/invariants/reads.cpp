// Follows which servers have really heard from a leader, whatever rounds of heartbeats the leader has counted.
#include "algorithms/raft/invariants/reads.hpp"

#include <algorithm>
#include <ranges>
#include <string_view>

namespace orrery::raft {
namespace {

/// Any configuration that a log has had will do, because the members may have changed since the quorum was counted.
template <class Predicate>
bool some_quorum_satisfies(const ServerEvent& event, const Predicate& by_rank) {
  ServerSet servers;
  for (std::uint32_t rank = 0; rank < event.server_count(); ++rank)
    if (by_rank(rank)) servers.add(rank);
  return std::ranges::any_of(*event.ghost.in_logs | std::views::reverse, [&](const KnownConfiguration& each) {
    return is_quorum(voters_of(each.at.configuration, event.config), servers);
  });
}

}  // namespace

void ReadChecker::on_boot(const ServerEvent& event) {
  nodes_.on_boot(event);
  if (event.config.options.reads == Reads::read_index) contacts_.resize(event.server_count());
}

void ReadChecker::on_elected(const ServerEvent& event) {
  if (event.config.options.reads < Reads::lease) return;
  Node& node = nodes_[event.step.node];
  node.heard_at.assign(event.server_count(), Monotonic::min());
  node.has_handed_over = false;
}

void ReadChecker::on_leader_event(const ServerEvent& event) {
  if (event.step.kind == EventKind::fault) return;  // it has no clock reading
  if (event.config.options.reads >= Reads::lease) nodes_[event.step.node].clock = event.step.inputs.now;
  if (event.config.options.reads == Reads::read_index) contacts_[event.rank()] = event.step.event;
}

void ReadChecker::on_leader_contact(const ServerEvent& event) {
  if (event.config.options.reads == Reads::read_index) {
    contacts_[event.rank()] = event.step.event;
  } else if (event.config.options.reads >= Reads::lease) {
    Node& leader = nodes_[event.step.from];
    if (!leader.heard_at.empty()) leader.heard_at[event.rank()] = leader.clock;
  }
}

void ReadChecker::check_read(const ServerEvent& event, const kv::Reply& reply, std::uint64_t invoked) const {
  if (event.server.config().options.reads == Reads::lease) return check_lease(event, reply);
  if (event.config.options.reads != Reads::read_index) return;
  const auto has_heard = [&](std::uint32_t rank) { return contacts_[rank] > invoked; };
  event.check_citing(
      Claim::reads_follow_a_quorum, some_quorum_satisfies(event, has_heard),
      [&] {
        return Causes{{invoked, reply.session.client}};
      },
      "operation {} from {} is answered although no quorum has heard from a leader since it was invoked", reply.serial,
      reply.session.client);
}

/// Only a read that is answered in the event that delivers it relies on the lease.
void ReadChecker::check_lease(const ServerEvent& event, const kv::Reply& reply) const {
  const auto* request = event.received<kv::Request>();
  if (request == nullptr || request->session != reply.session || request->serial != reply.serial) return;
  const Node& node = nodes_[event.step.node];
  const Monotonic oldest = event.step.inputs.now - event.server.config().options.election_timeout.min;
  const bool has_lease = event.after.role == Role::leader && !node.has_handed_over;
  const auto is_bound = [&](std::uint32_t rank) {
    return rank == event.rank() || (has_lease && node.heard_at[rank] > oldest);
  };
  event.check(Claim::reads_follow_a_quorum, some_quorum_satisfies(event, is_bound),
              "operation {} from {} is answered under a lease, although {}", reply.serial, reply.session.client,
              std::string_view(node.has_handed_over ? "the leader has sent TimeoutNow"
                                                    : "no quorum has heard from the server for an election timeout"));
}

}  // namespace orrery::raft
