// Defines the `failover` system from its nodes, monitors, controllers and clients.
#include "algorithms/failover/system.hpp"

#include <memory>
#include <utility>

#include "algorithms/failover/invariants/budget.hpp"
#include "algorithms/failover/invariants/claims.hpp"
#include "algorithms/failover/invariants/liveness.hpp"
#include "algorithms/failover/mutants/mutants.hpp"
#include "algorithms/failover/protocol/client.hpp"
#include "algorithms/failover/protocol/controller.hpp"
#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/protocol/log_monitor.hpp"
#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/operators.hpp"
#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/failover/reference/rules.hpp"
#include "algorithms/failover/scenario/initial.hpp"
#include "algorithms/failover/scenario/labels.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"
#include "algorithms/process/service.hpp"

namespace orrery::failover {
namespace {

template <Role role>
bool is_node_in(const FaceBox& box) {
  const auto* face = box.get<NodeFace>();
  return face != nullptr && face->role == role;
}
template <MonitorRole role>
bool is_monitor_in(const FaceBox& box) {
  const auto* face = box.get<MonitorFace>();
  return face != nullptr && face->role == role;
}

Parts bind(const SystemSetup& setup) {
  const Options options = read_options<Options>(option_specs(), setup.options);
  Cast cast{setup.servers, setup.added_called("monitors"), setup.added_called("controllers"), setup.clients};
  const std::shared_ptr<const Config> config = make_config(options, std::move(cast), setup.mutants, setup);
  Parts parts;
  parts.server = parts.added = [config](NodeId node) { return make_process(config, node); };
  if (config->is_linearizable()) parts.promised = {"failover", "linearizable"};
  parts.founding = [config](NodeId node) { return founding_records(*config, node); };
  parts.client = [config](NodeId) { return std::make_unique<Client>(config); };
  parts.service = [config](const WorldView& world, Duration) {
    return Service{.property = "failover.writes_again",
                   .promise = may_serve(*config, world) ? Service::Promise::full : Service::Promise::none,
                   .workloads = Service::Workloads{{"operators", Service::Role::disruptive}}};
  };
  parts.judges = [config] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_judge(config));
    judges.push_back(make_rule_judge(config));
    judges.push_back(make_budget_checker(budget_with_clients(config)));
    return judges;
  };
  return parts;
}

[[gnu::cold]] System make_system() {
  System system;
  system.showing = &failover::showing;
  system.name = "failover";
  system.about =
      "a primary-backup store with fencing, and monitors that replace a failed primary by voting or through Raft";
  system.options.assign(option_specs().begin(), option_specs().end());
  system.servers = {process_spec<Node>()};
  system.clients = {process_spec<Client>()};
  system.added = {
      {"monitors", "monitor the nodes of the store and decide which is primary", "m", 3, 64, monitor_specs(),
       monitor_timers()},
      {"controllers",
       "fencing controllers, one per node; each can block its node's network port so that a deposed primary cannot "
       "respond",
       "f",
       3,
       1000,
       {process_spec<Controller>()},
       {"work"}},
  };
  system.roles = role_specs();
  system.rank_field = "epoch";
  system.rank_letter = "E";
  system.messages = message_specs();
  system.messages.push_back({&type_of<TransferDone>(), 5, true, [](const Message&) { return std::string("switched"); },
                             "a monitor tells the operator that the node is primary"});
  system.facts = fact_specs();
  system.timers = {"beat", "ship", "lease", "promotion", "service", "renewal"};
  system.client_timers = {"due"};
  system.records = record_types();
  system.records.push_back(&type_of<MakePrimary>());
  BundleSpec bundle{"failover", {}};
  for (const ClaimInfo& info : claim_infos()) bundle.claims.emplace_back(info.name);
  for (const ClaimInfo& info : rule_infos()) bundle.claims.emplace_back(info.name);
  bundle.claims.emplace_back(message_budget_info.name);
  system.main_claims = {"failover.one_primary_per_epoch", "failover.primary_again"};
  system.situations = {{.property = "failover.one_primary_per_epoch",
                        .fact = &type_of<Elected>(),
                        .missing = "no failover ever began",
                        .remedy = R"(crash or isolate the primary for longer than "dead_after")"}};
  system.outage_texts = {{"failover.primary_again", "no primary took over"}};
  system.main_measures = service_measures({"failover.detection", "failover.failovers"});
  system.bundles = {std::move(bundle), reference_bundle(rule_infos())};
  system.mutants = mutant_specs();
  system.operations = kv::operations();
  for (OperationSpec& spec : operators_operations()) system.operations.push_back(std::move(spec));
  system.shows_change = [](const Message& shown) { return shown.as<TookOver>() != nullptr; };
  system.workloads = kv::workloads();
  system.workloads.push_back(system.workloads.front());
  system.workloads.back().kind = "kv-open";
  system.workloads.back().about =
      "the same operations as the workload kv; with a `rate`, requests are sent without waiting for responses (open "
      "loop)";
  system.workloads.back().overlaps = true;
  system.workloads.push_back(operators_workload());
  system.measures = measures();
  system.history = kv::history();
  system.result_text = kv::result_text;
  system.default_nodes = 3;
  system.space.groups = {{"nodes", 1, 6}, {"monitors", 1, 5}, {"controllers", 1, 3}};
  system.space.loads = {{.kind = "kv"},
                        {.kind = "kv-open",
                         .is_optional = true,
                         .clients_max = 1,
                         .operations_max = 100,
                         .interval_min = {multiple_of(40, "service_time")}},
                        {.kind = "operators", .is_optional = true, .clients_max = 1, .operations_max = 30}};
  add_fault_space(system.space, {}, "");
  system.bind = bind;
  return system;
}

}  // namespace

[[gnu::cold]] std::vector<RoleSpec> role_specs() {
  return {
      {"replica", RoleStyle::idle, "a node that follows a primary", is_node_in<Role::replica>},
      {"primary", RoleStyle::active, "a primary that may accept writes", is_node_in<Role::primary>},
      {"fenced", RoleStyle::contending, "a node that its controller has fenced", is_node_in<Role::fenced>},
      {"watching", RoleStyle::idle, "a monitor", is_monitor_in<MonitorRole::watching>},
      {"leading", RoleStyle::contending, "a monitor that coordinates a failover", is_monitor_in<MonitorRole::leading>},
  };
}

[[gnu::cold]] std::vector<MeasureSpec> measures() {
  using Kind = MeasureSpec::Kind;
  std::vector<MeasureSpec> specs{
      titled("time to detect the failure",
             {.name = "failover.detection",
              .about = "time from when a primary crashes, pauses or is partitioned from the monitors, until the first "
                       "monitor knows that a quorum considers it dead",
              .kind = Kind::delay,
              .fact = &type_of<Agreed>(),
              .role = "primary",
              .subject = "of",
              .whose = MeasureSpec::Subject::failed,
              .releases = {&type_of<VacancyBelieved>()}}),
      titled("time from crash to detection", {.name = "failover.detection_of_crash",
                                              .about = "time from a primary's crash until a quorum considers it dead",
                                              .kind = Kind::delay,
                                              .fact = &type_of<Agreed>(),
                                              .role = "primary",
                                              .subject = "of",
                                              .releases = {&type_of<VacancyBelieved>()}}),
      titled("time to elect a coordinator",
             {.name = "failover.election",
              .about = "time from the start of an election until the coordinator is elected",
              .kind = Kind::value,
              .fact = &type_of<Elected>(),
              .field = "took"}),
      titled("time to fence the old primary", {.name = "failover.fencing",
                                               .about = "how long fencing took, whether it succeeded or failed",
                                               .kind = Kind::value,
                                               .fact = &type_of<FencingEnded>(),
                                               .field = "took"}),
      titled("time to catch up", {.name = "failover.catch_up",
                                  .about = "time from a node's promotion until it may accept writes",
                                  .kind = Kind::value,
                                  .fact = &type_of<TookOver>(),
                                  .field = "took"}),
      titled("time until clients find the new primary",
             {.name = "failover.reroute",
              .about = "time from a client's first unanswered request until it learned of the next primary",
              .kind = Kind::value,
              .fact = &type_of<Routed>(),
              .field = "took"}),
      titled("time without a primary",
             {.name = "failover.downtime",
              .about = "each period without a primary that is running and not partitioned from most other nodes",
              .kind = Kind::vacancy,
              .role = "primary"}),
      titled("time without writes",
             {.name = "failover.write_downtime",
              .about = "time from the loss of a serving primary until the next acknowledged write",
              .kind = Kind::vacancy,
              .fact = &type_of<Acknowledged>(),
              .role = "primary"}),
      titled("acknowledged writes lost", {.name = "failover.lost_writes",
                                          .about = "acknowledged writes that nodes reported truncating from their logs",
                                          .kind = Kind::total,
                                          .fact = &type_of<Discarded>(),
                                          .field = "acknowledged"}),
      titled("failovers", {.name = "failover.failovers",
                           .about = "how often a replica was promoted in place of the primary, planned or not",
                           .kind = Kind::count,
                           .fact = &type_of<Promoted>()}),
      titled("fail-backs", {.name = "failover.failbacks",
                            .about = "how often a shard's original primary got its role back",
                            .kind = Kind::count,
                            .fact = &type_of<FailedBack>()}),
      titled("planned transfers", {.name = "failover.transfers",
                                   .about = "how often a node was made primary because an operator asked",
                                   .kind = Kind::count,
                                   .fact = &type_of<Transferred>()}),
      titled("false alarms", {.name = "failover.false_alarms",
                              .about = "how often a monitor learned that a quorum considered a running primary dead",
                              .kind = Kind::count,
                              .fact = &type_of<Agreed>(),
                              .subject = "of",
                              .whose = MeasureSpec::Subject::well}),
  };
  return specs;
}

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace orrery::failover
