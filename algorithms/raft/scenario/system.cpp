// Raft's declaration: options, roles, words, claims and factories in one value.
#include "algorithms/raft/system.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/kv/client.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"
#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/invariants/budget.hpp"
#include "algorithms/raft/invariants/judge.hpp"
#include "algorithms/raft/mutants/careless_client.hpp"
#include "algorithms/raft/mutants/mutated_server.hpp"
#include "algorithms/raft/options.hpp"
#include "algorithms/raft/records.hpp"
#include "algorithms/raft/scenario/client_service.hpp"
#include "algorithms/raft/scenario/exploring.hpp"
#include "algorithms/raft/scenario/initial.hpp"
#include "algorithms/raft/scenario/labels.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

namespace {

template <Role role>
bool has_role(const FaceBox& box) {
  const Face* face = box.get<Face>();
  return face != nullptr && face->role == role;
}

/// The options of one node: what differs there goes before what holds for all.
Options options_of(const SystemSetup& setup, NodeId node) {
  OptionValues values = setup.options_of(node);
  values.erase("preset");  // all nodes share it
  values.insert(setup.options.begin(), setup.options.end());
  Options options = read_options<Options>(option_specs(), values);
  if (setup.per_node.contains(node)) {
    const auto common = read_options<Options>(option_specs(), setup.options);
    options.members = common.members;
    options.sessions_max = common.sessions_max;
  }
  check_options(options);
  for (const NodeId member : options.members)
    if (std::find(setup.servers.begin(), setup.servers.end(), member) == setup.servers.end())
      throw OptionError("members", "expected server names, but " + setup.name_of(member) + " is not a server");
  return options;
}

Parts bind(const SystemSetup& setup) {
  if (setup.servers.empty() || setup.servers.size() > ServerSet::size_max)
    throw OptionError("nodes", "expected 1 to 64 servers");
  const Mutants<Mutant, mutants_max> mutants(setup);
  std::vector<std::string> names;
  names.reserve(setup.servers.size());
  for (const NodeId node : setup.servers) names.push_back(setup.name_of(node));
  Duration election_timeout_min = Duration::max();
  for (const NodeId node : setup.servers)
    election_timeout_min = std::min(election_timeout_min, options_of(setup, node).election_timeout.min);
  std::map<NodeId, std::shared_ptr<const Config>> servers;
  for (const NodeId node : setup.servers)
    servers[node] = std::make_shared<const Config>(
        Config{options_of(setup, node), setup.servers, mutants, RarePaths<Rare>(setup.rare_paths),
               kv::AnyStateMachine::of(kv::Store()), kv::types(), names, election_timeout_min});
  const std::uint64_t client_bits = setup.rare_paths >> rare_path_list.size();
  const RarePaths<kv::Rare> client_paths(client_bits);
  const bool may_be_impatient = (client_bits >> std::to_underlying(kv::Rare::impatient) & 1U) != 0;
  std::map<NodeId, std::shared_ptr<const kv::ClientConfig>> clients;
  Duration retry_min = Duration::max();
  for (const NodeId node : setup.clients) {
    const Options options = options_of(setup, node);
    clients[node] = std::make_shared<const kv::ClientConfig>(kv::ClientConfig{
        setup.servers, options.client_timeout, options.client_retry, client_paths, options.sessions_max > 0});
    retry_min = std::min(retry_min, options.client_retry / (may_be_impatient ? kv::impatience : 1));
  }
  Parts parts;
  parts.judges = [config = combined_config(servers), referee = Referee(setup.rare_paths),
                  budget = message_budget(setup.servers.size(), retry_min)] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_judge(config, referee));
    judges.push_back(make_budget_checker(budget));
    return judges;
  };
  parts.server = [servers](NodeId node) { return make_server(servers.at(node), node); };
  parts.service = client_service(setup, servers.begin()->second->options.sessions_max);
  parts.founding = founding(setup.servers);
  // A forced cluster may lack acknowledged writes, and a lease is safe only if every server respects it.
  const auto count_reading = [&](Reads reads) {
    return std::ranges::count_if(servers, [&](const auto& each) { return each.second->options.reads == reads; });
  };
  const auto with_leases = count_reading(Reads::lease);
  if (count_reading(Reads::local) == 0 && (with_leases == 0 || with_leases == std::ssize(servers)))
    parts.linearizable_if = "!operation=force_new_cluster";
  parts.client = [clients, mutants](NodeId node) { return make_client(clients.at(node), mutants); };
  return parts;
}

[[gnu::cold]] std::vector<MeasureSpec> measures() {
  using Kind = MeasureSpec::Kind;
  return {
      titled("rejected AppendEntries", {"raft.append_rejections", "how often a leader had to backtrack, per follower",
                                        Kind::count, &type_of<ConflictBackup>(), "follower"}),
      titled("elected leaders",
             {"raft.leader_changes", "how many leaders were elected", Kind::count, &type_of<BecameLeader>()}),
      titled(
          "time without a leader",
          {"raft.leaderless",
           "each period without a leader: from when the last one goes down, steps down, pauses or is partitioned from "
           "most servers, until one is elected or returns",
           Kind::vacancy, nullptr, "", "leader"}),
      titled("election terms", {"raft.term", "the terms in which servers started elections", Kind::value,
                                &type_of<BecameCandidate>(), "term"}),
  };
}

/// A permanent crash may leave `members` without a quorum. The liveness properties then require nothing.
[[gnu::cold]] ConfigurationSpace configuration_space() {
  ConfigurationSpace space;
  space.groups = {{"nodes", 1, 7}};
  space.loads = {
      {.kind = "kv", .operations_max = 200, .interval_min = {multiple_of(1, "round_trip")}},
      {.kind = "membership", .needs = "nodes>1", .is_optional = true, .clients_max = 2, .operations_max = 20}};
  space.roles = {{"leader"}};
  space.expendable = {{"leader", "nodes>2"}, {"servers", "nodes>2"}};
  space.limitations = {
      {"reads=local", "", "raft.answers_are_fresh", "a server answers from its own state, which may be stale"},
      {"reads=lease !reads=lease", "", "raft.answers_are_fresh raft.lease_safety",
       "a server that does not use leases may vote while the leader holds one"}};
  space.latency_max = std::chrono::milliseconds(200);
  return space;
}

[[gnu::cold]] System make_system() {
  System system;
  system.showing = &raft::showing;
  system.exploring = &raft::exploring;
  system.name = "raft";
  system.about =
      "a key-value store replicated by Raft: leader election, log replication, membership changes, snapshots, reads";
  system.options.assign(option_specs().begin(), option_specs().end());
  std::ranges::find(system.options, "voters_min", &OptionSpec::name)->needs = "workload=membership";
  system.servers = {process_spec<Server>()};
  system.clients = {process_spec<kv::Client>()};
  system.roles = {
      {"follower", RoleStyle::idle, "responds to leaders and candidates", has_role<Role::follower>},
      {"pre_candidate", RoleStyle::contending, "runs a pre-vote to learn whether it would be elected",
       has_role<Role::pre_candidate>},
      {"candidate", RoleStyle::contending, "requests votes", has_role<Role::candidate>},
      {"leader", RoleStyle::active, "accepts client requests and replicates them", has_role<Role::leader>},
  };
  system.timers = {"election timeout", "heartbeat"};
  system.client_timers = {"retry"};
  system.rank_field = "term";
  system.rank_letter = "T";
  system.messages = message_specs();
  system.facts = fact_specs();
  system.records = kv::types();
  for (const Type* type :
       {&type_of<Ballot>(), &type_of<EntryAppended>(), &type_of<LogTruncated>(), &type_of<ReplicaBegun>(),
        &type_of<Configuration>(), &type_of<SavedSnapshot>(), &type_of<Snapshot>(), &type_of<SnapshotImage>(),
        &type_of<AddServer>(), &type_of<AddLearner>(), &type_of<RemoveServer>(), &type_of<SetVoters>(),
        &type_of<TransferLeadership>(), &type_of<ForceNewCluster>()})
    system.records.push_back(type);
  system.main_claims = {"raft.election_safety", "raft.leader_elected", "raft.progress"};
  system.situations = {{.property = "raft.election_safety",
                        .fact = &type_of<BecameCandidate>(),
                        .times = 2,
                        .missing = "no second server ever ran for leader",
                        .remedy = "crash or isolate the leader",
                        .only_if_named = true}};
  system.outage_texts = {{"raft.leader_elected", "no leader was elected", voters_left},
                         {"raft.progress", "nothing was committed", voters_left}};
  system.main_measures = service_measures({"raft.leaderless", "raft.leader_changes"});
  system.bundles = {bundle_of("raft", claims_and_rules()), reference_bundle(rule_infos()),
                    bundle_of("protocol", claim_infos().subspan(first_cause_claim))};
  system.bundles.front().claims.emplace_back(message_budget_info.name);
  system.mutants = mutant_specs();
  system.rare_paths.assign(rare_path_list.begin(), rare_path_list.end());
  system.rare_paths.insert(system.rare_paths.end(), kv::rare_path_list.begin(), kv::rare_path_list.end());
  system.operations = kv::operations();
  for (OperationSpec& operation : operators_operations()) system.operations.push_back(std::move(operation));
  system.shows_change = [](const Message& shown) {
    const auto* appended = shown.as<EntryAppended>();
    return appended != nullptr ? appended->entry.kind == EntryKind::configuration
                               : shown.as<TransferBegan>() != nullptr;
  };
  system.workloads = kv::workloads();
  system.workloads.push_back(membership_workload());
  system.measures = measures();
  system.history = kv::history();
  system.initial = initial_spec();
  system.result_text = kv::result_text;
  system.default_nodes = 5;
  system.space = configuration_space();
  system.bind = bind;
  return system;
}

}  // namespace

/// The running server with the longest log says who votes. A server's rank is its node number.
std::string voters_left(const WorldView& world) {
  const Server* latest = nullptr;
  ServerSet left;
  for (NodeId node{0}; node.value < world.node_count(); ++node.value) {
    const Server* const server = world.up(node) ? world.process(node).as<Server>() : nullptr;
    if (server == nullptr) continue;
    if (!world.parted(node, node)) left.add(node.value);
    if (latest == nullptr || server->state.log.last_index() > latest->state.log.last_index()) latest = server;
  }
  if (latest == nullptr) return "no server is left";
  for (const ServerSet voters : {latest->state.membership->voters.incoming, latest->state.membership->voters.outgoing})
    if (const auto count = (voters & left).count(); !is_majority(voters, left))
      return fmt::format("{} of {} voters {} left", count, voters.count(), count == 1 ? "is" : "are");
  return {};
}

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace orrery::raft
