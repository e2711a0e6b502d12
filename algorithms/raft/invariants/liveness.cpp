// Nothing is required while faults prevent every election, or of a server that cannot reach the leader.
#include "algorithms/raft/invariants/liveness.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/invariants/membership.hpp"

namespace orrery::raft {

namespace {

/// Compares with the committed entries where the leader has compacted its log.
bool is_prefix_of_leader(const Ghost& ghost, const WorldView& world, NodeId server, const Server& leader) {
  const Log& log = world.process(server).as<Server>()->state.log;
  const Log& whole = leader.state.log;
  const LogIndex end = log.last_index();
  if (end < whole.base_index) return ghost.agrees(log, end);
  return end <= whole.last_index() && whole.hash_at(end) == log.last_hash();
}

/// The live leader with the highest term, or no_node.
NodeId latest_leader(const Ghost& ghost, const Config& config, const WorldView& world) {
  NodeId leader = no_node;
  Term term{};
  for (const NodeId server : config.servers) {
    const NodeGhost& node = ghost.nodes[server.value];
    if (node.started && node.role == Role::leader && node.term >= term && world.up(server)) {
      leader = server;
      term = node.term;
    }
  }
  return leader;
}

/// Whether a quorum of live servers has an entry of the leader's term.
bool quorum_has_term(const Ghost& ghost, const Config& config, const WorldView& world, const Server& leader,
                     Term term) {
  ServerSet having;
  for (std::uint32_t rank = 0; rank < config.servers.size(); ++rank) {
    const NodeId server = config.servers[rank];
    const NodeGhost& node = ghost.nodes[server.value];
    if (node.started && world.up(server) && node.last_term == term) having.add(rank);
  }
  return is_quorum(leader.state.membership->voters, having);
}

/// Whether a member has committed in the leader's term, is catching up, or waits for a quorum to catch up.
bool makes_progress(const NodeGhost& node, bool catching_up, Term term, bool has_quorum) {
  if (node.commit_term == term) return true;
  return node.term == term && (node.last_term < term ? catching_up : !has_quorum);
}

/// Whether the voter has a later log with another configuration. Then only a quorum of that configuration can help.
bool supersedes(const ServerEvent& event, NodeId voter, const Server& candidate) {
  if (!event.ghost.nodes[voter.value].started) return false;
  const Log& own = event.step.world.process(voter).as<Server>()->state.log;
  const Log& other = candidate.state.log;
  return !is_up_to_date(other.last_term(), other.last_index(), own.last_term(), own.last_index()) &&
         event.ghost.configuration_of(own) != event.ghost.configuration_of(other);
}

/// Whether the faults leave some server a quorum that could elect it.
bool election_is_possible(const ServerEvent& event) {
  const WorldView& world = event.step.world;
  return std::any_of(event.config.servers.begin(), event.config.servers.end(), [&](NodeId candidate) {
    if (!event.ghost.nodes[candidate.value].started || world.parted(candidate, candidate)) return false;
    const auto& server = *world.process(candidate).as<Server>();
    if (!may_be_voter(event.ghost, server, candidate)) return false;
    ServerSet reached;
    for (std::uint32_t rank = 0; rank < event.server_count(); ++rank)
      if (const NodeId voter = event.config.servers[rank];
          !world.parted(candidate, voter) && !supersedes(event, voter, server))
        reached.add(rank);
    return is_quorum(server.state.membership->voters, reached & able_to_vote(event, server.configuration()));
  });
}

/// The running members that can reach the leader.
std::vector<NodeId> connected_members(const Ghost& ghost, const Config& config, const WorldView& world, NodeId leader) {
  const ServerSet members = world.process(leader).as<Server>()->state.membership->members;
  std::vector<NodeId> connected;
  for (std::uint32_t rank = 0; rank < config.servers.size(); ++rank)
    if (const NodeId server = config.servers[rank];
        members.has(rank) && ghost.nodes[server.value].started && world.up(server) && !world.parted(leader, server))
      connected.push_back(server);
  return connected;
}

/// A cluster that an operator has forced may lack entries that were committed before.
LogIndex due_index(const spec::CatchUpTarget& target, const Server& leader) {
  return std::min(LogIndex{target.index()}, leader.state.log.last_index());
}

bool installs_snapshot(const Step& step) {
  return std::ranges::any_of(step.effects, [](const Effect& effect) {
    const auto* observe = std::get_if<Observe>(&effect);
    return observe != nullptr && observe->fact.as<SnapshotInstalled>() != nullptr;
  });
}

CitedEvidence convergence_obstacle(const spec::CatchUpTarget& target, const Ghost& ghost, const Config& config,
                                   const WorldView& world, NodeId leader) {
  const auto& leads = *world.process(leader).as<Server>();
  for (const NodeId server : connected_members(ghost, config, world, leader)) {
    const NodeGhost& node = ghost.nodes[server.value];
    if (!is_prefix_of_leader(ghost, world, server, leads))
      return cited(world, {.reason = "has_leader"},
                   "{} is the leader of term {}, but the log of {} differs from the leader's", leader,
                   leads.state.term.value, server);
    if (node.last_index < due_index(target, leads))
      return cited(world, {.index = node.last_index.value + 1, .reason = "follower_behind"},
                   "{} does not catch up: its log ends at index {}, but the leader {} has committed index {}", server,
                   node.last_index.value, leader, leads.state.commit_index.value);
  }
  return {};
}

}  // namespace

/// How far a server lags depends on the run, so these terms assume the sizes that a simulated workload reaches.
DeadlineTerms liveness_terms(Claim claim, const Options& options, const ScenarioDelays& delays) {
  constexpr std::uint32_t snapshot_bytes = 16'384;
  constexpr std::uint32_t backlog_entries = 1'024;
  constexpr std::uint32_t entry_bytes = 64;
  DeadlineTerms terms = election_terms(options, delays);
  if (claim == Claim::leader_elected) return terms;
  const auto limited = [](std::uint64_t entries, std::uint32_t bytes) {
    return bytes == 0 ? entries : std::clamp<std::uint64_t>(bytes / entry_bytes, 1, entries);
  };
  std::uint64_t window = limited(options.max_entries_in_flight, options.max_bytes_in_flight);
  const std::uint64_t batch = limited(options.max_entries_per_append, options.max_bytes_per_append);
  if (options.max_messages_in_flight > 0) window = std::min(window, batch * options.max_messages_in_flight);
  // A lost message is sent again within two heartbeats.
  const Duration exchange =
      delays.round_trip + 4 * options.heartbeat / 1'000 * (delays.loss.parts_per_billion / 1'000'000);
  if (window < backlog_entries)
    terms.push_back({static_cast<std::int64_t>(backlog_entries / window), "window of entries", exchange});
  if (options.snapshot_every > 0)
    terms.push_back({1 + snapshot_bytes / options.snapshot_chunk, "snapshot chunk", exchange});
  return terms;
}

void LivenessChecker::on_boot(const ServerEvent& event) {
  nodes_.on_boot(event);
  nodes_[event.step.node] = {};
}

void LivenessChecker::on_role_change(const ServerEvent& event) {
  if (event.node.leader != event.after.leader || event.node.term != event.after.term) nodes_[event.step.node] = {};
}

void LivenessChecker::on_log_change(const ServerEvent& event) {
  if (event.after.last_index > event.node.last_index) nodes_[event.step.node].catching_up = true;
}

void LivenessChecker::check(const ServerEvent& event) const {
  const Ghost& ghost = event.ghost;
  const Config& config = event.config;
  const WorldView& world = event.step.world;
  if (!election_is_possible(event)) {
    for (const Claim claim : {Claim::leader_elected, Claim::progress, Claim::configuration_settles})
      event.verdicts.excuse(claim);
    return;
  }
  const NodeId leader = latest_leader(ghost, config, world);
  const Term term = leader == no_node ? Term{} : ghost.nodes[leader.value].term;
  const auto* leads = leader == no_node ? nullptr : world.process(leader).as<Server>();
  ServerSet following;
  const bool has_quorum = leads != nullptr && quorum_has_term(ghost, config, world, *leads, term);
  bool caught_up = leads != nullptr;
  for (std::uint32_t rank = 0; rank < config.servers.size(); ++rank) {
    const NodeId server = config.servers[rank];
    const NodeGhost& node = ghost.nodes[server.value];
    if (leads == nullptr || !node.started || !world.up(server)) continue;
    if (node.leader == leader && node.term == term) following.add(rank);
    if (world.parted(leader, server)) continue;
    const bool member = leads->state.membership->members.has(rank);
    caught_up = caught_up && (!member || makes_progress(node, catching_up(server), term, has_quorum));
  }
  event.verdicts.hold(Claim::leader_elected, leads != nullptr && is_quorum(leads->state.membership->voters, following));
  event.verdicts.hold(Claim::progress, caught_up);
  event.verdicts.hold(Claim::configuration_settles,
                      leads != nullptr && leads->state.membership->voters.outgoing.empty());
}

void LivenessChecker::check_convergence(const ServerEvent& event) {
  const Ghost& ghost = event.ghost;
  const WorldView& world = event.step.world;
  const NodeId leader = latest_leader(ghost, event.config, world);
  const auto* leads = leader == no_node ? nullptr : world.process(leader).as<Server>();
  const LogIndex committed = leads == nullptr ? ghost.committed_index() : leads->state.commit_index;
  if (event.step.kind == EventKind::fault) target_.on_faults_changed();
  if (installs_snapshot(event.step)) target_.on_snapshot_installed(event.step.now, committed.value);
  target_.advance(event.step.now, committed.value);
  if (!election_is_possible(event)) return event.verdicts.excuse(Claim::logs_converge);
  if (leads == nullptr) return;
  spec::CatchUpTarget::Followers followers;
  for (const NodeId server : connected_members(ghost, event.config, world, leader)) {
    const LogIndex last = ghost.nodes[server.value].last_index;
    if (last >= due_index(target_, *leads) && is_prefix_of_leader(ghost, world, server, *leads)) continue;
    const std::uint64_t arrived = world.process(server).as<Server>()->state.snapshots->arrived.size();
    followers = {false, std::max(followers.entries_missing, committed - std::min(committed, last)),
                 followers.snapshot_bytes + arrived};
  }
  target_.report(followers, Claim::logs_converge, event.verdicts);
}

CitedEvidence LivenessChecker::obstacle(Claim claim, const Ghost& ghost, const Config& config,
                                        const WorldView& world) const {
  const NodeId leader = latest_leader(ghost, config, world);
  if (leader == no_node) return {"there is no leader", {.reason = "no_leader"}};
  if (claim == Claim::logs_converge) return convergence_obstacle(target_, ghost, config, world, leader);
  const Term term = ghost.nodes[leader.value].term;
  const auto& leads = *world.process(leader).as<Server>();
  const bool has_quorum = quorum_has_term(ghost, config, world, leads, term);
  ViolationCitations cites{.nodes = {leader}, .reason = "has_leader"};
  std::vector<std::string_view> missing;
  for (std::uint32_t rank = 0; rank < config.servers.size(); ++rank) {
    const NodeId server = config.servers[rank];
    const NodeGhost& node = ghost.nodes[server.value];
    if (!leads.state.membership->members.has(rank)) continue;
    const bool follows = node.started && world.up(server) && node.leader == leader && node.term == term;
    const bool runs = node.started && world.up(server) && !world.parted(leader, server);
    const bool fine = claim == Claim::leader_elected ? follows
                      : claim == Claim::progress ? !runs || makes_progress(node, catching_up(server), term, has_quorum)
                                                 : true;
    if (fine) continue;
    missing.push_back(world.name(server));
    cites.nodes.push_back(server);
  }
  const std::string leading = fmt::format("{} is the leader of term {}", world.name(leader), term.value);
  const std::string whom = fmt::format("{}", fmt::join(missing, ", "));
  switch (claim) {
    case Claim::leader_elected:
      return {fmt::format("{}, but is not followed by {}", leading, whom), cites};
    case Claim::progress:
      return {fmt::format("{}, but the commit index of {} has not reached that term", leading, whom), cites};
    case Claim::configuration_settles:
      return {fmt::format("{}, but is still in a joint configuration", leading), cites};
    default:
      return {};
  }
}

}  // namespace orrery::raft
