// Declares the system "keyspace": Raft with a different state machine, different defaults, and Redis clients.
#include "algorithms/keyspace/system.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "algorithms/keyspace/invariants/claims.hpp"
#include "algorithms/keyspace/mutants/mutants.hpp"
#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/keyspace/scenario/client.hpp"
#include "algorithms/keyspace/scenario/workload.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/raft/claims.hpp"
#include "algorithms/raft/server.hpp"
#include "algorithms/raft/system.hpp"

namespace orrery::keyspace {
namespace {

/// The defaults that differ from those of the system "raft", which follow the thesis.
OptionValues standard_options() {
  constexpr std::int64_t mebibyte = 1 << 20;
  return {{"election_timeout", DurationRange{std::chrono::milliseconds(500), std::chrono::seconds(1)}},
          {"pre_vote", true},
          {"check_quorum", true},
          {"reads", std::string("read_index")},
          {"max_bytes_per_append", mebibyte},
          {"max_bytes_in_flight", 16 * mebibyte},
          {"snapshot_every", std::int64_t{20'000}},
          {"snapshot_bytes", 32 * mebibyte},
          {"keep_entries", std::int64_t{5'000}},
          {"keep_bytes", 32 * mebibyte},
          {"snapshot_chunk", mebibyte},
          {"sessions_max", std::int64_t{1'024}},
          {"client_timeout", Duration(std::chrono::seconds(5))},
          {"client_retry", Duration(std::chrono::milliseconds(200))}};
}

Parts bind(SystemSetup setup) {
  setup.options.merge(standard_options());
  Keyspace initial;
  initial.mutants = setup.mutants;
  setup.switch_mutants_off();  // Raft would take them for its own
  Parts parts = raft::system().bind(setup);
  std::map<NodeId, std::shared_ptr<const raft::Config>> servers;
  for (const NodeId node : setup.servers) {
    raft::Config config = parts.server(node)->as<raft::Server>()->config();
    config.machine = kv::AnyStateMachine::of(initial);
    config.types = system().records;
    servers[node] = std::make_shared<const raft::Config>(std::move(config));
  }
  parts.server = [servers](NodeId node) { return std::make_unique<raft::Server>(servers.at(node), node); };
  parts.client = [make_inner = std::move(parts.client)](NodeId node) {
    return std::make_unique<Client>(*make_inner(node)->as<kv::Client>());
  };
  parts.judges = [config = raft::combined_config(servers), initial] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(raft::make_judge(config));
    judges.push_back(make_judge(initial));
    return judges;
  };
  parts.promised = {"raft", "keyspace"};
  parts.linearizable_if += " !workload=redis";  // those commands change keys, but are not in the history
  return parts;
}

std::string result_text(const Message& result) {
  const auto* replies = result.as<RedisReplies>();
  return replies != nullptr ? replies_text(*replies) : kv::result_text(result);
}

/// Names the commands of a batch; other requests keep Raft's labels.
std::string request_label(const Message& message) {
  const auto* batch = message.as<kv::Request>()->command.as<Batch>();
  if (batch == nullptr)
    return std::ranges::find(raft::system().messages, &message.type(), &MessageSpec::type)->label(message);
  std::string label;
  for (const Transaction& transaction : batch->transactions)
    for (const Command& command : transaction.commands) {
      label.append(label.empty() ? "" : "; ").append(name_of(command.verb));
      if (!command.key.empty()) label.append(" ").append(command.key);
    }
  return label;
}

[[gnu::cold]] System make_system() {
  System system = raft::system();
  system.name = "keyspace";
  system.about =
      "the store of `orrery serve`: Raft with expiring keys, transactions, locks and a real server's options";
  std::erase_if(system.options,
                [](const OptionSpec& spec) { return spec.name == "preset"; });  // it is a product itself
  const OptionValues standards = standard_options();
  for (OptionSpec& spec : system.options)
    if (const auto own = standards.find(spec.name); own != standards.end()) spec.standard = own->second;
  system.records.insert(system.records.end(), {&type_of<Batch>(), &type_of<Answers>()});
  system.records.insert(system.records.end(), {&type_of<RedisLine>(), &type_of<RedisReplies>()});
  for (MessageSpec& spec : system.messages)
    if (spec.type == &type_of<kv::Request>()) spec.label = request_label;
  system.main_claims = {"raft.election_safety", "raft.leader_elected", "raft.progress"};
  system.bundles = {bundle_of("raft", raft::claim_infos()), bundle_of("keyspace", claim_infos())};
  system.mutants = mutant_specs();
  for (OperationSpec& operation : redis_operations()) system.operations.push_back(std::move(operation));
  system.workloads.push_back(redis_workload());
  system.result_text = result_text;
  system.exploring = nullptr;
  system.default_nodes = 3;
  system.space.loads.front().operations_max = 100;
  system.space.loads.push_back(system.space.loads.front());
  system.space.loads.back().kind = "redis";
  system.bind = bind;
  return system;
}

}  // namespace

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace orrery::keyspace
