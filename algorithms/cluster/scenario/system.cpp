// Balancers, backends, monitors, stores and clients, bound together; what scenarios may ask of them.
#include "algorithms/cluster/system.hpp"

#include <algorithm>
#include <charconv>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/cluster/balancing/invariants/budget.hpp"
#include "algorithms/cluster/balancing/invariants/claims.hpp"
#include "algorithms/cluster/balancing/invariants/metrics_claims.hpp"
#include "algorithms/cluster/balancing/invariants/outages.hpp"
#include "algorithms/cluster/balancing/mutants/mutants.hpp"
#include "algorithms/cluster/balancing/protocol/backend.hpp"
#include "algorithms/cluster/balancing/protocol/balancer.hpp"
#include "algorithms/cluster/balancing/protocol/client.hpp"
#include "algorithms/cluster/balancing/protocol/facts.hpp"
#include "algorithms/cluster/balancing/scenario/labels.hpp"
#include "algorithms/cluster/monitoring/invariants/claims.hpp"
#include "algorithms/cluster/monitoring/mutants/mutants.hpp"
#include "algorithms/cluster/monitoring/protocol/facts.hpp"
#include "algorithms/cluster/monitoring/protocol/monitor.hpp"
#include "algorithms/cluster/monitoring/scenario/labels.hpp"
#include "algorithms/cluster/scenario/store.hpp"
#include "algorithms/failover/invariants/budget.hpp"
#include "algorithms/failover/invariants/claims.hpp"
#include "algorithms/failover/mutants/mutants.hpp"
#include "algorithms/failover/reference/rules.hpp"
#include "algorithms/failover/scenario/labels.hpp"
#include "algorithms/failover/system.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"
#include "algorithms/process/needs.hpp"

namespace orrery::cluster {
namespace {

using balancing::Backend;
using balancing::BackendFace;
using balancing::BackendRole;
using balancing::Balancer;
using balancing::BalancerFace;
using balancing::BalancerRole;
using balancing::Client;
using balancing::Config;
using balancing::Fetch;
using balancing::Fetched;
using balancing::Options;
using balancing::PolicyKind;
using balancing::Slot;

/// Requests, answers and what they go through have colours of their own; those of the store come after them.
constexpr std::uint32_t store_families = 5;

template <BalancerRole role>
bool is_balancer(const FaceBox& box) {
  const auto* face = box.get<BalancerFace>();
  return face != nullptr && face->role == role;
}
template <BackendRole role>
bool is_backend(const FaceBox& box) {
  const auto* face = box.get<BackendFace>();
  return face != nullptr && face->role == role;
}

bool is_monitor(const FaceBox& box) { return box.get<monitoring::MonitorFace>() != nullptr; }

Message parse_fetch(std::span<const std::string_view> arguments) {
  Fetch fetch;
  if (arguments.size() == 1) {
    const std::string_view digits = arguments[0].substr(arguments[0].starts_with('k') ? 1 : 0);
    const auto [end, trouble] = std::from_chars(digits.data(), digits.data() + digits.size(), fetch.key);
    if (trouble == std::errc{} && end == digits.data() + digits.size()) return Message::of(fetch);
  }
  throw OperationError("expected a key number, as in `fetch 3`");
}

template <class Command>
Message parse_pool(std::span<const std::string_view> arguments) {
  if (arguments.size() != 1) throw OperationError("expected the name of one backend");
  return Message::of(Command{std::string(arguments.front())});
}

Message generate_fetch(Picker& picker, const WorkloadShape& shape, NodeId, std::uint64_t) {
  static constexpr Site site("cluster.key");
  return Message::of(Fetch{pick_key(picker, site, shape)});
}

Message generate_pool_command(Picker& picker, const WorkloadShape&, NodeId, std::uint64_t) {
  static constexpr Site site("cluster.pool");
  return picker.pick(site, 2) == 0 ? Message::of(balancing::JoinPool{"b1"}) : Message::of(balancing::LeavePool{"b1"});
}

std::string fetched_text(const Message& result) {
  const auto* fetched = result.as<Fetched>();
  return fetched == nullptr ? kv::result_text(result) : fmt::format("{}", fetched->backend);
}

/// In a history, a fetch reads an object that nobody writes. Its name has a space, so it is no key of the store.
std::optional<HistoryCall> history_call(const Message& command) {
  const auto* fetch = command.as<Fetch>();
  if (fetch == nullptr) return kv::history().call(command);
  return HistoryCall{Call::read, fmt::format("page {}", fetch->key), {}, {}};
}

/// The options of a node of this kind, with those of its own settings that such a node reads.
Options options_at(const SystemSetup& setup, Options options, NodeId node, std::string_view kind) {
  const auto own = setup.per_node.find(node);
  if (own == setup.per_node.end()) return options;
  for (const OptionSpec& spec : balancing::option_specs())
    if (own->second.contains(spec.name) && spec.nodes.contains(kind)) spec.store(&options, own->second.at(spec.name));
  check_options(options);
  return options;
}

/// What monitors are given; also where there are none.
std::shared_ptr<const monitoring::Config> monitoring_of(const SystemSetup& setup, const Config& config) {
  auto watched = std::make_shared<monitoring::Config>();
  watched->options = config.options.monitoring;
  watched->rules = monitoring::rules_with(setup.mutants >> balancing::mutant_specs().size());
  watched->nodes = config.backends;
  watched->slot_of = config.slot_of;
  watched->listeners = config.balancers;
  watched->monitors = setup.added_called("monitors");
  watched->monitor_of.assign(setup.node_count(), monitoring::Config::no_slot);
  for (std::uint32_t i = 0; i < watched->monitors.size(); ++i) watched->monitor_of[watched->monitors[i].value] = i;
  if (!watched->monitors.empty())
    watched->options = options_at(setup, config.options, watched->monitors.front(), "monitors").monitoring;
  else if (std::ranges::any_of(config.balancers, [&](NodeId node) { return config.options_of(node).trust.monitor(); }))
    throw OptionError("health.source",
                      "this setting makes balancers rely on a monitor, but the scenario has none: add \"monitors\": 1");
  return watched;
}

/// Whether any backend can run out of memory by leaking, or of disk by writing.
bool may_run_out(const Config& config) {
  return std::any_of(config.backend_options.begin(), config.backend_options.end(), [](const Options& options) {
    return options.monitoring.memory.leak > 0 || options.monitoring.disk.per_request > 0;
  });
}

/// Those of failover come last in the list, and reach into its second word.
std::uint64_t store_mutants(const SystemSetup& setup) {
  const std::size_t first = balancing::mutant_specs().size() + monitoring::mutant_specs().size();
  return setup.mutant_bits(0) >> first | setup.mutant_bits(1) << (64 - first);
}

std::vector<std::string> promised_by(const Config& config) {
  std::vector<std::string> names{"cluster"};
  if (config.metered) names.emplace_back("monitoring");
  if (config.store == nullptr) return names;
  for (const auto& infos : {failover::claim_infos(), failover::rule_infos()})
    for (const ClaimInfo& info : infos) names.emplace_back(info.name);
  names.emplace_back(failover::message_budget_info.name);
  std::erase(names, "failover.writes_again");  // cluster.recovers demands more, and also waits for the balancers
  if (config.store->is_linearizable()) names.emplace_back("linearizable");
  return names;
}

Parts bind(const SystemSetup& setup) {
  auto config = std::make_shared<Config>();
  config->options = read_options<Options>(balancing::option_specs(), setup.options);
  check_options(config->options);
  config->rules = balancing::rules_with(setup.mutants);
  config->balancers = setup.servers;
  config->backends = setup.added_called("backends");
  if (config->backends.empty()) throw OptionError("backends", "expected at least one backend");
  config->slot_of.assign(setup.node_count(), Config::no_slot);
  config->balancer_of.assign(setup.node_count(), Config::no_slot);
  for (std::uint32_t i = 0; i < config->balancers.size(); ++i) config->balancer_of[config->balancers[i].value] = i;
  config->clients = setup.clients;
  config->own_options.resize(setup.node_count());
  for (const std::string_view kind : {"servers", "clients"})
    for (const NodeId node : nodes_of_kind(setup, kind))
      if (setup.per_node.contains(node))
        config->own_options[node.value] = std::make_shared<Options>(options_at(setup, config->options, node, kind));
  std::vector<std::uint32_t> weights;
  for (Slot slot = 0; slot < config->backends.size(); ++slot) {
    const NodeId node = config->backends[slot];
    config->slot_of[node.value] = slot;
    config->backend_options.push_back(options_at(setup, config->options, node, "backends"));
    config->names.push_back(setup.name_of(node));
    weights.push_back(config->backend_options.back().weight);
  }
  config->monitoring = monitoring_of(setup, *config);
  config->store = store_of(setup, config->backends, store_mutants(setup));
  config->metered = !config->monitoring->monitors.empty() || may_run_out(*config);
  const auto uses_ring = [&](NodeId node) {
    return config->options_of(node).balancer.policy == PolicyKind::bounded_hash;
  };
  if (std::ranges::any_of(config->balancers, uses_ring)) config->ring = balancing::ring_of(config->names, weights);

  Parts parts;
  const std::shared_ptr<const Config> shared = config;
  parts.server = [shared](NodeId node) { return std::make_unique<Balancer>(shared, node); };
  parts.added = [shared](NodeId node) -> std::unique_ptr<Process> {
    if (const Slot slot = shared->slot_of[node.value]; slot != Config::no_slot)
      return std::make_unique<Backend>(shared, slot);
    if (auto process = store_process(shared->store, node)) return process;
    return std::make_unique<monitoring::Monitor>(shared->monitoring);
  };
  parts.founding = [shared](NodeId node) { return store_founding(shared->store, node); };
  parts.client = [shared, clients = setup.clients](NodeId node) {
    const auto rank = static_cast<std::size_t>(std::find(clients.begin(), clients.end(), node) - clients.begin());
    return std::make_unique<Client>(shared, shared->balancers[rank % shared->balancers.size()]);
  };
  parts.promised = promised_by(*shared);
  parts.judges = [shared] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(balancing::make_judge(shared));
    judges.push_back(monitoring::make_judge(shared->monitoring));
    judges.push_back(balancing::make_metrics_judge(shared));
    judges.push_back(balancing::make_outage_checker(shared));
    judges.push_back(balancing::make_message_budget_checker(shared));
    if (shared->store == nullptr) return judges;
    judges.push_back(failover::make_judge(shared->store));
    judges.push_back(failover::make_rule_judge(shared->store));
    judges.push_back(make_budget_checker(failover::store_budget(shared->store)));
    return judges;
  };
  return parts;
}

NodeId marked_down(const Message& fact) {
  const auto& change = *fact.as<balancing::HealthChanged>();
  return change.up ? no_node : change.backend;
}

NodeId found_unreachable(const Message& fact) {
  const auto& change = *fact.as<monitoring::StateChanged>();
  return change.state == monitoring::NodeState::unreachable ? change.node : no_node;
}

template <class Fact>
NodeId backend_of(const Message& fact) {
  return fact.as<Fact>()->backend;
}

/// A refused connection or an error reply is the backend's own word, so only a timeout can mislead.
template <class Fact>
NodeId suspected_backend(const Message& fact) {
  return fact.as<Fact>()->timed_out ? backend_of<Fact>(fact) : no_node;
}

[[gnu::cold]] std::vector<MeasureSpec> measures() {
  using Kind = MeasureSpec::Kind;
  using balancing::Ejected;
  using balancing::HealthChanged;
  using balancing::Skipped;
  const MeasureSpec::Report by_monitor{&type_of<monitoring::StateChanged>(), found_unreachable};
  std::vector<MeasureSpec> specs{
      {.name = "cluster.detection",
       .about = "time from when a backend crashes, pauses or is partitioned from most balancers, until health checks "
                "mark it down, a balancer ejects it or skips it after `max_fails`, or a monitor finds it unreachable",
       .kind = Kind::delay,
       .role = "backends",
       .whose = MeasureSpec::Subject::failed,
       .title = "detection time",
       .reports = {{&type_of<HealthChanged>(), marked_down},
                   {&type_of<Ejected>(), backend_of<Ejected>},
                   {&type_of<Skipped>(), backend_of<Skipped>},
                   by_monitor}},
      {.name = "cluster.false_suspicions",
       .about = "how often a balancer marked a backend down or skipped it after a timeout, or a monitor found it "
                "unreachable, although it was up and neither slow, flaky nor partitioned from that node",
       .kind = Kind::count,
       .whose = MeasureSpec::Subject::reachable,
       .title = "false suspicions",
       .reports = {{&type_of<HealthChanged>(), suspected_backend<HealthChanged>},
                   {&type_of<Skipped>(), suspected_backend<Skipped>},
                   by_monitor}},
      titled("attempts at backends",
             {"cluster.attempts", "attempts at backends", Kind::count, &type_of<balancing::Dispatched>()}),
      titled("active requests at a backend",
             {"cluster.backend_active",
              "the number of requests that a balancer had outstanding at the backend that it chose", Kind::value,
              &type_of<balancing::Dispatched>(), "active"}),
      titled("attempt duration", {"cluster.attempt_time", "how long backends took to respond to a balancer's requests",
                                  Kind::value, &type_of<balancing::Concluded>(), "took"}),
      titled("ejected backends", {"cluster.ejections", "how often a backend was ejected as an outlier", Kind::count,
                                  &type_of<balancing::Ejected>()}),
      titled("health changes", {"cluster.health_changes", "how often health checks marked a backend down or up",
                                Kind::count, &type_of<balancing::HealthChanged>()}),
      titled("refused requests", {"cluster.refused", "requests that balancers refused themselves", Kind::count,
                                  &type_of<balancing::Refused>()}),
      titled("retries refused",
             {"cluster.retries_refused", "failed attempts that were not retried because the retry budget was exhausted",
              Kind::count, &type_of<balancing::RetryRefused>()}),
      titled("panic mode changes",
             {"cluster.panic_changes",
              "how often a balancer entered or left panic mode, in which it also uses unhealthy backends", Kind::count,
              &type_of<balancing::PanicChanged>()}),
      titled("state changes", {"cluster.state_changes", "how often a monitor changed a backend's state", Kind::count,
                               &type_of<monitoring::StateChanged>()}),
      titled("alarms",
             {"cluster.alarms", "alarms that a monitor opened", Kind::count, &type_of<monitoring::AlarmOpened>()}),
      titled("alarm duration", {"cluster.alarm_time", "how long alarms were open", Kind::value,
                                &type_of<monitoring::AlarmClosed>(), "took"}),
      titled("suppressed backends",
             {"cluster.suppressions", "how often a backend was taken out of service for flapping", Kind::count,
              &type_of<monitoring::Suppressed>()}),
      titled("restarts", {"cluster.restarts",
                          "how often a backend restarted because it ran out of memory or its monitor told it to",
                          Kind::count, &type_of<monitoring::Restarted>()}),
      titled("requests lost in restarts", {"cluster.requests_lost", "requests that backends held when they restarted",
                                           Kind::total, &type_of<monitoring::Restarted>(), "lost"}),
      titled("CPU", {"cluster.cpu", "fraction of busy workers in each sample", Kind::value,
                     &type_of<monitoring::Sampled>(), "cpu", "", "node"}),
      titled("memory", {"cluster.memory", "fraction of memory in use in each sample", Kind::value,
                        &type_of<monitoring::Sampled>(), "memory", "", "node"}),
      titled("disk", {"cluster.disk", "fraction of disk space in use in each sample", Kind::value,
                      &type_of<monitoring::Sampled>(), "disk", "", "node"}),
      titled("queued requests", {"cluster.queue", "number of requests queued at a backend in each sample", Kind::value,
                                 &type_of<monitoring::Sampled>(), "queue", "", "node"}),
      titled("state", {"cluster.state", "a backend's state according to a monitor", Kind::value,
                       &type_of<monitoring::StateChanged>(), "state", "", "node"}),
  };
  for (MeasureSpec& spec : failover::measures()) specs.push_back(std::move(spec));
  return specs;
}

std::vector<RoleSpec> roles() {
  std::vector<RoleSpec> specs{
      {"balancing", RoleStyle::active, "a balancer that chooses among the available backends",
       is_balancer<BalancerRole::balancing>},
      {"panicking", RoleStyle::contending,
       "a balancer that has too few healthy backends and therefore uses all of them (panic mode)",
       is_balancer<BalancerRole::panicking>},
      {"idle", RoleStyle::idle, "a backend with nothing to do", is_backend<BackendRole::idle>},
      {"serving", RoleStyle::active, "a backend that is serving requests", is_backend<BackendRole::serving>},
      {"monitoring", RoleStyle::active, "a monitor", is_monitor},
      {"full", RoleStyle::contending, "a backend that refuses all new requests", is_backend<BackendRole::full>},
  };
  for (RoleSpec& spec : failover::role_specs()) specs.push_back(std::move(spec));
  return specs;
}

std::vector<BundleSpec> bundles() {
  BundleSpec cluster{"cluster", {}};
  for (const ClaimInfo& info : balancing::claim_infos()) cluster.claims.emplace_back(info.name);
  cluster.claims.emplace_back(balancing::budget_claim.name);
  BundleSpec monitors{"monitoring", {}};
  for (const ClaimInfo& info : monitoring::claim_infos()) monitors.claims.emplace_back(info.name);
  for (const ClaimInfo& info : balancing::metrics_claim_infos()) monitors.claims.emplace_back(info.name);
  for (BundleSpec* bundle : {&cluster, &monitors}) bundle->claims.emplace_back(balancing::outage_claim.name);
  BundleSpec store{"failover", {}};
  for (const ClaimInfo& info : failover::claim_infos()) store.claims.emplace_back(info.name);
  for (const ClaimInfo& info : failover::rule_infos()) store.claims.emplace_back(info.name);
  store.claims.emplace_back(failover::message_budget_info.name);
  return {std::move(cluster), std::move(monitors), std::move(store), reference_bundle(failover::rule_infos())};
}

[[gnu::cold]] ConfigurationSpace configuration_space() {
  const std::vector<RangeEnd> below_capacity{multiple_of(3, "service_time"), multiple_of(2, "round_trip")};
  ConfigurationSpace space;
  space.groups = {{"nodes", 1, 2}, {"backends", 1, 6}, {"monitors", 1, 1, "", true}};
  space.loads = {{.kind = "requests", .needs = "!stores", .operations_max = 600, .interval_min = below_capacity},
                 {.kind = "kv", .needs = "stores", .interval_min = below_capacity},
                 {.kind = "pool", .needs = "backends>1", .is_optional = true, .clients_max = 1, .operations_max = 40}};
  space.expendable = {{"servers", "nodes>1"},
                      {"monitors", "monitors"},
                      {"backends", "backends>3 !nodes>1 health.checks/health.source=monitor|both"}};
  add_store_space(space);
  return space;
}

[[gnu::cold]] System make_system() {
  System system;
  system.showing = &cluster::showing;
  system.name = "cluster";
  system.about =
      "a complete service: load balancers, backends with their monitors, and a store with failover behind them";
  system.options.assign(balancing::option_specs().begin(), balancing::option_specs().end());
  for (OptionSpec& spec : store_option_specs()) system.options.push_back(std::move(spec));
  system.servers = {process_spec<Balancer>()};
  system.clients = {process_spec<Client>()};
  system.added = {{"backends", "serve requests, each from its own queue", "b", 3, 1000, {process_spec<Backend>()}, {}},
                  {"monitors",
                   "track the health of the backends from their reports",
                   "m",
                   0,
                   1,
                   {process_spec<monitoring::Monitor>()},
                   {"round"}}};
  for (AddedNodes& nodes : store_nodes()) system.added.push_back(std::move(nodes));
  system.roles = roles();
  system.rank_field = "epoch";
  system.rank_letter = "E";
  system.messages = balancing::message_specs();
  for (MessageSpec& spec : monitoring::message_specs()) system.messages.push_back(spec);
  for (MessageSpec& spec : failover::message_specs()) {
    spec.family += store_families;
    system.messages.push_back(spec);
  }
  system.facts = balancing::fact_specs();
  for (FactSpec& spec : monitoring::fact_specs()) system.facts.push_back(spec);
  for (FactSpec& spec : failover::fact_specs()) system.facts.push_back(spec);
  system.timers = {"timeout", "check", "check_end", "sweep", "word", "reconnect"};
  system.client_timers = {"due"};
  system.records = failover::record_types();
  for (const Type* type :
       {&type_of<monitoring::DiskUsed>(), &type_of<Fetch>(), &type_of<Fetched>(), &type_of<balancing::JoinPool>(),
        &type_of<balancing::LeavePool>(), &type_of<balancing::Pooled>()})
    system.records.push_back(type);
  system.main_claims = {"cluster.recovers"};
  system.main_measures = service_measures({"cluster.detection", "cluster.false_suspicions"});
  system.bundles = bundles();
  system.mutants = balancing::mutant_specs();
  for (MutantSpec& mutant : monitoring::mutant_specs()) system.mutants.push_back(std::move(mutant));
  for (MutantSpec& mutant : failover::mutant_specs()) system.mutants.push_back(std::move(mutant));
  system.operations = kv::operations();
  system.operations.push_back(
      {"fetch", "fetch KEY", "requests the key with this number from the backends", parse_fetch});
  system.operations.push_back(change_operation<balancing::JoinPool>(
      {"join", "join BACKEND", "adds the backend to the balancer named by `to`, or to the client's balancer",
       parse_pool<balancing::JoinPool>}));
  system.operations.push_back(change_operation<balancing::LeavePool>(
      {"leave", "leave BACKEND",
       "drains the backend: the balancer sends it no new requests, and it completes those that it has",
       parse_pool<balancing::LeavePool>}));
  system.shows_change = [](const Message& shown) { return shown.as<balancing::Pooled>() != nullptr; };
  WorkloadSpec requests;
  requests.kind = "requests";
  requests.about =
      "clients that request keys. With a `rate`, they send requests without waiting for responses (open loop). The "
      "timeout applies to each attempt, and there is one attempt unless `retry.attempts` is set";
  requests.operations = {"fetch"};
  requests.generate = generate_fetch;
  requests.retries = true;
  requests.overlaps = true;
  system.workloads = {std::move(requests)};
  for (WorkloadSpec& workload : kv::workloads()) {
    workload.about += "; needs \"stores\"";
    system.workloads.push_back(std::move(workload));
  }
  system.workloads.push_back({.kind = "pool",
                              .about = "an operator who takes the backend b1 out of service and back in, at random",
                              .operations = {"join", "leave"},
                              .generate = generate_pool_command,
                              .retries = true,
                              .ignores = "keys skew mix"});
  system.space = configuration_space();
  system.history = kv::history();
  system.history.call = history_call;
  system.measures = measures();
  system.result_text = fetched_text;
  system.default_nodes = 1;
  system.bind = bind;
  return system;
}

}  // namespace

const Showing& showing() {
  static const Showing the_showing = [] {
    Showing showing = balancing::showing();
    const Showing& store = failover::showing();
    showing.intervals.insert(showing.intervals.end(), store.intervals.begin(), store.intervals.end());
    showing.handover = store.handover;
    showing.handover->capacity = store_capacity;
    return showing;
  }();
  return the_showing;
}

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace orrery::cluster
