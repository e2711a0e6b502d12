// Declares the system "transactions": Raft with a different state machine and clients, and additional properties.
#include "algorithms/transactions/system.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "algorithms/raft/claims.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/scenario/client_service.hpp"
#include "algorithms/raft/scenario/initial.hpp"
#include "algorithms/raft/server.hpp"
#include "algorithms/raft/system.hpp"
#include "algorithms/transactions/invariants/claims.hpp"
#include "algorithms/transactions/mutants/mutants.hpp"
#include "algorithms/transactions/protocol/client.hpp"
#include "algorithms/transactions/protocol/database.hpp"

namespace orrery::transactions {
namespace {

/// Accesses are separated by spaces or commas.
Message parse_transaction(std::span<const std::string_view> words) {
  Transaction transaction;
  for (std::string_view rest : words)
    while (!rest.empty()) {
      const std::string_view access = rest.substr(0, rest.find(','));
      rest.remove_prefix(std::min(access.size() + 1, rest.size()));
      const bool appends = access.starts_with("w(");
      if ((!appends && !access.starts_with("r(")) || !access.ends_with(')') || access.size() < 4)
        throw OperationError(fmt::format("expected r(KEY) or w(KEY), got `{}`", access));
      transaction.add({appends, std::string(access.substr(2, access.size() - 3))});
    }
  if (transaction.accesses.empty() || transaction.accesses.size() > accesses_max)
    throw OperationError(
        fmt::format("expected 1 to {} of r(KEY) and w(KEY), got {}", accesses_max, transaction.accesses.size()));
  return Message::of(std::move(transaction));
}

template <bool appends>
Message parse_one_access(std::span<const std::string_view> words) {
  if (words.size() != 1) throw OperationError(fmt::format("expected one key, got {} arguments", words.size()));
  Transaction transaction;
  transaction.add({appends, std::string(words.front())});
  return Message::of(std::move(transaction));
}

/// New keys replace old ones over time, so that lists stay short.
Message generate_transaction(Picker& picker, const WorkloadShape& shape, NodeId, std::uint64_t slot) {
  static constexpr Site length_site("transactions.length");
  static constexpr Site access_site("transactions.access");
  static constexpr Site key_site("transactions.key");
  constexpr std::uint64_t slots_of_a_key = 32;
  std::uint32_t reads = shape.mix.empty() ? 1 : 0;
  std::uint32_t appends = reads;
  for (const auto& [name, weight] : shape.mix) (name == "read" ? reads : appends) += weight;
  Transaction transaction;
  for (std::uint32_t left = 1 + picker.pick(length_site, 4); left > 0; --left) {
    const bool is_append = picker.pick(access_site, reads + appends) >= reads;
    const std::uint64_t key = slot / slots_of_a_key * shape.keys + pick_key(picker, key_site, shape);
    transaction.add({is_append, fmt::format("k{}", key)});
  }
  return Message::of(std::move(transaction));
}

Options options_at(const SystemSetup& setup, NodeId node) {
  OptionValues values = setup.options_of(node);
  values.erase("raft.preset");  // all nodes share it
  values.insert(setup.options.begin(), setup.options.end());
  Options options = read_options<Options>(option_specs(), values);
  options.raft.sessions_max = read_options<Options>(option_specs(), setup.options).raft.sessions_max;
  try {
    raft::check_options(options.raft);
  } catch (const OptionError& error) {
    throw OptionError("raft." + error.option(), error.what());
  }
  return options;
}

Parts bind(const SystemSetup& setup) {
  if (setup.servers.empty() || setup.servers.size() > raft::ServerSet::size_max)
    throw OptionError("nodes", "expected 1 to 64 servers");
  const Mutants<Mutant> mutants(setup);
  const auto database = kv::AnyStateMachine::of(
      Database{{}, {}, mutants.on(Mutant::commit_overwrites), mutants.on(Mutant::abort_keeps_writes)});
  std::map<NodeId, std::shared_ptr<const raft::Config>> servers;
  for (const NodeId node : setup.servers)
    servers[node] = std::make_shared<const raft::Config>(
        raft::Config{options_at(setup, node).raft, setup.servers, {}, {}, database, system().records, {}});
  std::map<NodeId, std::shared_ptr<const ClientConfig>> clients;
  std::set<Isolation> levels;
  for (const NodeId node : setup.clients) {
    const Options options = options_at(setup, node);
    levels.insert(options.isolation);
    const raft::Options& own = options.raft;
    auto requests = std::make_shared<const kv::ClientConfig>(
        kv::ClientConfig{setup.servers, own.client_timeout, own.client_retry, {}, own.sessions_max > 0});
    clients[node] = std::make_shared<const ClientConfig>(ClientConfig{options, mutants, std::move(requests)});
  }
  Parts parts;
  parts.server = [servers](NodeId node) { return std::make_unique<raft::Server>(servers.at(node), node); };
  parts.client = [clients](NodeId node) { return std::make_unique<Client>(clients.at(node)); };
  parts.founding = raft::founding(setup.servers);
  parts.judges = [config = raft::combined_config(servers)] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_judge());
    judges.push_back(raft::make_judge(config));
    return judges;
  };
  parts.service = raft::client_service(setup, servers.begin()->second->options.sessions_max);
  // The two stronger levels validate different keys, so a mix of them has the guarantees of neither.
  parts.promised = promised_by(levels.size() == 1 ? *levels.begin() : Isolation::read_committed);
  parts.promised.emplace_back("raft");
  return parts;
}

std::string request_label(const Message& message) { return command_text(message.as<kv::Request>()->command); }
std::string reply_label(const Message& message) {
  const kv::Reply& reply = *message.as<kv::Reply>();
  return reply.status == kv::Status::ok ? result_text(reply.result) : "rejected: not leader";
}
bool is_rejected_or_aborted(const Message& message) {
  const kv::Reply& reply = *message.as<kv::Reply>();
  const auto* decided = reply.result.as<Decided>();
  return reply.status != kv::Status::ok || (decided != nullptr && !decided->committed);
}

[[gnu::cold]] System make_system() {
  const System& raft = raft::system();
  System system;
  system.name = "transactions";
  system.about = "multi-key transactions on a store replicated by Raft: snapshots, optimistic concurrency control";
  system.options = option_specs();
  system.servers = raft.servers;
  system.clients = {Client::spec()};
  system.roles = raft.roles;
  system.rank_field = raft.rank_field;
  system.rank_letter = "term ";  // T is for transactions
  system.timers = raft.timers;
  system.client_timers = {"retry", "think"};
  system.messages = raft.messages;
  for (MessageSpec& spec : system.messages) {
    if (spec.type == &type_of<kv::Request>()) spec.label = request_label;
    if (spec.type == &type_of<kv::Reply>()) {
      spec.label = reply_label;
      spec.is_refusal = is_rejected_or_aborted;
    }
  }
  system.facts = raft.facts;
  for (FactSpec& spec : system.facts)  // in diagrams, "commit" refers to a transaction
    if (spec.type == &type_of<raft::Committed>()) spec.label = [](const Message&) { return std::string(); };
  system.records = raft.records;
  system.records.insert(system.records.end(), {&type_of<Transaction>(), &type_of<Transacted>(), &type_of<ReadList>(),
                                               &type_of<Listed>(), &type_of<Commit>(), &type_of<Decided>()});
  system.main_claims = {"raft.election_safety", "raft.leader_elected", "raft.progress"};
  system.situations = raft.situations;
  system.outage_texts = raft.outage_texts;
  system.main_measures = raft.main_measures;
  system.bundles = {{"transactions", {}}, bundle_of("raft", raft::claim_infos())};
  for (const ClaimInfo& info : claim_infos()) system.bundles.front().claims.emplace_back(info.name);
  system.mutants = mutant_specs();
  system.operations = {
      {"txn", "txn r(x) w(y)",
       "runs one transaction: r(KEY) reads the key's list, and w(KEY) appends the transaction's name to it",
       parse_transaction},
      {"read", "read KEY", "the transaction r(KEY)", parse_one_access<false>},
      {"append", "append KEY", "the transaction w(KEY)", parse_one_access<true>}};
  system.workloads = {{"transactions",
                       "transactions of 1 to 4 reads and appends; `keys` sets how many keys are in use at a time",
                       {"read", "append"},
                       generate_transaction}};
  system.measures = raft.measures;
  system.result_text = result_text;
  system.showing = raft.showing;
  system.space = raft.space;
  system.space.loads = {{.kind = "transactions", .operations_max = 80, .interval_min = {multiple_of(2, "round_trip")}}};
  system.space.limitations.clear();
  system.bind = bind;
  return system;
}

}  // namespace

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace orrery::transactions
