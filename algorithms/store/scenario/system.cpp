// Storage nodes, routers, a coordinator and clients, bound together; what scenarios may ask of them.
#include "algorithms/store/system.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/hashing/commands.hpp"
#include "algorithms/hashing/ring.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/lost.hpp"
#include "algorithms/kv/operations.hpp"
#include "algorithms/process/service.hpp"
#include "algorithms/store/invariants/claims.hpp"
#include "algorithms/store/invariants/liveness.hpp"
#include "algorithms/store/invariants/steps/step_claims.hpp"
#include "algorithms/store/invariants/work.hpp"
#include "algorithms/store/mutants/mutants.hpp"
#include "algorithms/store/protocol/client.hpp"
#include "algorithms/store/protocol/coordinator.hpp"
#include "algorithms/store/protocol/facts.hpp"
#include "algorithms/store/protocol/router.hpp"
#include "algorithms/store/protocol/storage.hpp"
#include "algorithms/store/reference/reference.hpp"
#include "algorithms/store/reference/reference_judge.hpp"
#include "algorithms/store/scenario/labels.hpp"

namespace orrery::store {

namespace {

template <StorageRole role>
bool has_role(const FaceBox& box) {
  const auto* face = box.get<StorageFace>();
  return face != nullptr && face->role == role;
}
bool is_router(const FaceBox& box) { return box.get<RouterFace>() != nullptr; }
/// `router(2)` is the one called `router2`, or `2`.
bool is_that_router(const WorldView& world, NodeId node, const RoleOf& of) {
  return world.process(node).as<Router>() != nullptr &&
         (world.name(node) == of.word || world.name(node) == "router" + std::string(of.word));
}

std::vector<OperationSpec> operations() {
  std::vector<OperationSpec> specs;
  for (OperationSpec& spec : kv::operations())
    if (spec.name == "get" || spec.name == "put") specs.push_back(std::move(spec));
  for (OperationSpec& spec : hashing::operations()) specs.push_back(std::move(spec));
  return specs;
}

Message generate(Picker& picker, const WorkloadShape& shape, NodeId client, std::uint64_t slot) {
  static const WorkloadSpec workload = kv::workloads().front();
  WorkloadShape with_mix = shape;
  if (with_mix.mix.empty()) with_mix.mix = {{"get", 1}, {"put", 1}};
  return workload.generate(picker, with_mix, client, slot);
}

std::optional<HistoryCall> call_of(const Message& command) {
  return hashing::is_command(command) ? hashing::history_call(command) : kv::history().call(command);
}

void check_ring_size(const Config& config) {
  double points = 0;
  for (const NodeId node : config.storage())
    points += static_cast<double>(config.per_node[node.value].weight.parts_per_billion) / 1e9 * config.options.vnodes;
  if (points > static_cast<double>(hashing::Ring::points_max))
    throw OptionError("vnodes", fmt::format("the nodes would take {:.0f} points, and a ring has at most {}", points,
                                            hashing::Ring::points_max));
}

Parts bind(const SystemSetup& setup) {
  auto config = std::make_shared<Config>();
  config->options = read_options<Options>(option_specs(), setup.options);
  check_options(config->options);
  config->rules = rules_with(setup.mutants);
  config->servers = setup.servers;
  config->spares = setup.added_called("spares");
  config->routers = setup.added_called("routers");
  if (config->routers.empty()) throw OptionError("routers", "expected at least one router");
  config->coordinator = setup.added_called("coordinator").at(0);
  if (setup.servers.size() < config->options.replicas)
    throw OptionError("replicas", fmt::format("expected at most the number of nodes, {}", setup.servers.size()));
  config->ring.vnodes = config->options.vnodes;
  config->ring.hash = config->options.hash;
  if (Mutants<Mutant>(setup.mutants).on(Mutant::replicas_on_one_host)) config->ring.mistakes.walk_counts_points = true;

  for (NodeId node{}; node.value < setup.node_count(); ++node.value) {
    config->names.push_back(setup.name_of(node));
    config->zones.push_back(setup.zone_of(node));
    check_options(config->per_node.emplace_back(read_options<Options>(option_specs(), setup.options_of(node))));
  }
  check_ring_size(*config);

  Parts parts;
  const std::shared_ptr<const Config> shared = config;
  parts.server = [shared](NodeId) { return std::make_unique<Storage>(shared); };
  parts.added = [shared](NodeId node) -> std::unique_ptr<Process> {
    if (node == shared->coordinator) return std::make_unique<Coordinator>(shared);
    if (std::find(shared->routers.begin(), shared->routers.end(), node) != shared->routers.end())
      return std::make_unique<Router>(shared);
    return std::make_unique<Storage>(shared);
  };
  parts.client = [shared, clients = setup.clients](NodeId node) {
    const auto rank = static_cast<std::size_t>(std::find(clients.begin(), clients.end(), node) - clients.begin());
    return std::make_unique<Client>(shared, shared->routers[rank % shared->routers.size()]);
  };
  parts.judges = [shared, clients = setup.clients, budget = message_budget(shared)] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_judge(shared));
    judges.push_back(make_reference_judge(shared, clients));
    judges.push_back(make_command_checker(shared));
    judges.push_back(make_step_checker(shared));
    judges.push_back(make_budget_checker(budget));
    return judges;
  };
  parts.service = [](const WorldView&, Duration) {
    return Service{.property = "store.readable_again",
                   .has_own_condition = true,
                   .workloads = Service::Workloads{{"membership", Service::Role::administrative}}};
  };
  parts.promised = {"sharded-kv", "linearizable"};
  return parts;
}

std::vector<AddedNodes> added_nodes() {
  AddedNodes coordinator{
      "coordinator", "decides which nodes are members of the ring", "", 1, 1, {process_spec<Coordinator>()}, {"watch"}};
  AddedNodes routers{"routers",           "execute client operations", "router", 2, 100, {process_spec<Router>()},
                     {"retry", "refresh"}};
  AddedNodes spares{"spares",
                    "storage nodes that become members only through a `join` operation",
                    "spare",
                    0,
                    100,
                    {process_spec<Storage>()},
                    {"heartbeat", "pull"}};
  spares.can_join = true;
  return {std::move(coordinator), std::move(routers), std::move(spares)};
}

[[gnu::cold]] std::vector<MeasureSpec> measures() {
  using Kind = MeasureSpec::Kind;
  return {
      titled("rings", {"store.epochs", "how many ring configurations (epochs) there were", Kind::count,
                       &type_of<RingChanged>()}),
      {.name = "store.handoff_time",
       .about = "how long handoffs took, from the ring change until the new ring had all the data",
       .kind = Kind::value,
       .fact = &type_of<HandOffEnded>(),
       .field = "took",
       .title = "handoff duration",
       .start = {&type_of<RingChanged>(),
                 [](const Message& fact) { return fact.as<RingChanged>()->configurations > 1; }}},
      titled("keys taken over",
             {"store.keys_taken_over", "keys that a storage node took over from another, in one message", Kind::value,
              &type_of<TookOver>(), "keys"}),
      titled("routers corrected",
             {"store.routers_corrected", "how often a router was told that its ring is out of date", Kind::count,
              &type_of<RouterCorrected>()}),
      titled("repaired reads", {"store.reads_repaired", "how often a read found replicas that disagree", Kind::count,
                                &type_of<ReadRepaired>()}),
      titled("replicas in one zone",
             {"shard.replicas_in_one_zone", "for each ring, the largest number of replicas of one key in the same zone",
              Kind::value, &type_of<RingChanged>(), "replicas_in_one_zone"}),
  };
}

[[gnu::cold]] System make_system() {
  System system;
  system.showing = &store::showing;
  system.name = "sharded-kv";
  system.about =
      "a key-value store sharded by consistent hashing: replicas, quorums, and handoff concurrent with writes";
  system.options.assign(option_specs().begin(), option_specs().end());
  system.servers = {process_spec<Storage>()};
  system.clients = {process_spec<Client>()};
  system.added = added_nodes();
  system.roles = {
      {"outside", RoleStyle::idle, "a storage node that is not a member of the ring", has_role<StorageRole::outside>},
      {"syncing", RoleStyle::contending, "a member that is still receiving its data", has_role<StorageRole::syncing>},
      {"member", RoleStyle::active, "a member that has all of its data", has_role<StorageRole::member>},
      {"router", RoleStyle::idle, "executes client operations; router(2): the second router", is_router,
       RoleArgument::word, is_that_router},
  };
  system.rank_field = "epoch";
  system.rank_letter = "E";
  system.messages = message_specs();
  system.facts = fact_specs();
  system.timers = {"heartbeat", "pull"};
  system.client_timers = {"retry"};
  system.records = kv::types();
  for (const Type* type : {&type_of<Born>(), &type_of<ViewAdopted>(), &type_of<EntryStored>(),
                           &type_of<KeysForgotten>(), &type_of<Wanted>()})
    system.records.push_back(type);
  for (const Type* type : hashing::command_types()) system.records.push_back(type);
  system.shows_change = [](const Message& shown) { return shown.as<Wanted>() != nullptr; };
  BundleSpec bundle{"sharded-kv", {}};
  for (const auto infos : {claim_infos(), rule_infos(), command_claim_infos(), step_claim_infos(),
                           std::span<const ClaimInfo>(&work_claim, 1)})
    for (const ClaimInfo& info : infos) bundle.claims.emplace_back(info.name);
  system.main_claims = {"store.one_ring_per_epoch", "store.readable_again"};
  system.situations = {{.property = "store.one_ring_per_epoch",
                        .fact = &type_of<RingChanged>(),
                        .times = 2,
                        .missing = "the ring never changed",
                        .remedy = "let a node join or leave",
                        .only_if_named = true}};
  system.outage_texts = {{"store.readable_again", "some keys could not be read"}};
  system.main_measures = service_measures({"store.handoff_time"});
  system.bundles = {std::move(bundle), reference_bundle(rule_infos()), bundle_of("protocol", step_claim_infos())};
  system.mutants = mutant_specs();
  system.operations = operations();
  system.workloads = {{"kv", "a mix of get and put on a few keys", {"get", "put"}, generate, true, kv::lost_writes}};
  system.workloads.push_back(hashing::membership_workload());
  system.workloads.back().retries = true;
  system.measures = measures();
  system.history = {"key-value", call_of, kv::history().result};
  system.result_text = kv::result_text;
  system.default_nodes = 5;
  system.space = {.groups = {{"nodes", 1, 6}, {"routers", 1, 3}, {"spares", 0, 2}},
                  .loads = {{.kind = "kv", .operations_max = 200},
                            {.kind = "membership",
                             .is_optional = true,
                             .clients_max = 1,
                             .operations_max = 12,
                             .interval_min = {multiple_of(1, "suspect_after")}}},
                  .roles = {{"syncing"}},
                  .expendable = {{"servers", "replicas>2"}}};
  system.bind = bind;
  return system;
}

}  // namespace

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace orrery::store
