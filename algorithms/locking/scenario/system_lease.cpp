// Servers, storage and clients, bound together. The two kinds differ in whom a client asks and in what they promise.
#include <chrono>
#include <memory>
#include <string>
#include <utility>

#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/invariants/steps/step_claims.hpp"
#include "algorithms/locking/invariants/work.hpp"
#include "algorithms/locking/mutants/lease_mutants.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/lease/lease_client.hpp"
#include "algorithms/locking/protocol/lease/lease_server.hpp"
#include "algorithms/locking/protocol/lease/rules.hpp"
#include "algorithms/locking/protocol/records.hpp"
#include "algorithms/locking/protocol/storage.hpp"
#include "algorithms/locking/reference/lease/reference_judge.hpp"
#include "algorithms/locking/scenario/client_measures.hpp"
#include "algorithms/locking/scenario/history.hpp"
#include "algorithms/locking/scenario/labels.hpp"
#include "algorithms/locking/scenario/node_configs.hpp"
#include "algorithms/locking/system.hpp"

namespace orrery::locking {

namespace {

template <ServerRole role>
bool has_role(const FaceBox& box) {
  const auto* face = box.get<LeaseServerFace>();
  return face != nullptr && face->role == role;
}
bool holds_something(const FaceBox& box) {
  const auto* face = box.get<LeaseClientFace>();
  return face != nullptr && face->held > 0;
}
/// By the service: the primary has given it to the client, or most of the servers have.
template <bool independent>
bool is_holder(const WorldView& world, NodeId node, const RoleOf& of) {
  std::uint32_t servers = 0;
  std::uint32_t agree = 0;
  for (NodeId each{}; each.value < world.node_count(); ++each.value) {
    const auto* server = world.up(each) ? world.process(each).as<LeaseServer>() : nullptr;
    if (server == nullptr) continue;
    ++servers;
    if (server->state.role != ServerRole::primary) continue;
    const Lease* lease = server->state.table.find(of.word);
    if (lease != nullptr && lease->owner.client == node) ++agree;
  }
  return independent ? agree * 2 > servers : agree > 0;
}

constexpr std::array lease_claims{Claim::server_exclusion,
                                  Claim::belief_exclusion,
                                  Claim::resource_never_goes_back,
                                  Claim::tokens_grow,
                                  Claim::release_frees_own,
                                  Claim::never_resurrected,
                                  Claim::not_given_up_early,
                                  Claim::unlocks_all,
                                  Claim::progress,
                                  Claim::waited,
                                  Claim::hold_lost,
                                  Claim::write_fenced,
                                  Claim::lease_expired,
                                  Claim::holder_keeps_lock,
                                  Claim::free_lock_acquired};
constexpr std::array redlock_claims{Claim::belief_exclusion,   Claim::resource_never_goes_back,
                                    Claim::release_frees_own,  Claim::never_resurrected,
                                    Claim::not_given_up_early, Claim::unlocks_all,
                                    Claim::progress,           Claim::waited,
                                    Claim::hold_lost,          Claim::lease_expired,
                                    Claim::holder_keeps_lock,  Claim::free_lock_acquired};

/// Redlock has no tokens, so the last does not apply to it.
std::span<const StepClaim> lease_step_claims(bool independent) {
  using enum StepClaim;
  static constexpr std::array all{confirmed_by_quorum, used_while_held, requests_distinct,   acknowledged_is_kept,
                                  stored_is_answered,  lease_kept,      fenced_only_if_stale};
  return std::span<const StepClaim>(all).first(all.size() - (independent ? 1 : 0));
}

/// By the options, and not by the client's rule, which may be the bug.
std::uint32_t quorum_to_check(const LeaseConfig& config) {
  if (!config.independent) return 1;
  return config.options.quorum != 0 ? config.options.quorum : static_cast<std::uint32_t>(config.servers.size() / 2 + 1);
}

std::vector<StepSettings> lease_step_settings(const NodeConfigs<LeaseConfig>& configs, const SystemSetup& setup) {
  const bool has_steady_clocks = highest(configs, &LeaseOptions::expiry_clock) == ExpiryClock::monotonic;
  std::vector<StepSettings> nodes;
  for (const auto& config : configs) {
    const LeaseOptions& own = config->options;
    nodes.push_back({.role = StepSettings::Role::client,
                     .valid = own.lease - share_of(own.lease, own.drift_factor) - own.drift_margin,
                     .quorum = quorum_to_check(*config),
                     .checks_before_write = own.check_before_write,
                     .is_independent = config->independent,
                     .is_alone = config->independent || config->servers.size() == 1,
                     .is_persistent = own.persistence == Persistence::always,
                     .has_steady_clocks = has_steady_clocks,
                     .acks = own.acks});
  }
  for (const NodeId server : setup.servers) nodes[server.value].role = StepSettings::Role::lease_server;
  nodes[configs.front()->storage.value].role = StepSettings::Role::storage;
  return nodes;
}

NodeConfigs<LeaseConfig> lease_configs(const SystemSetup& setup, bool independent) {
  const auto specs = independent ? redlock_option_specs() : lease_option_specs();
  const auto mutants = independent ? redlock_mutants(setup.mutants) : lease_mutants(setup.mutants);
  const LeaseConfig common{read_options<LeaseOptions>(specs, setup.options),
                           setup.mutants == 0 ? std::make_shared<const LeaseRules>() : lease_rules_with(mutants),
                           independent, setup.servers, setup.added_called("storage").at(0)};
  NodeConfigs<LeaseConfig> configs = node_configs(common, specs, setup, [&](const LeaseOptions& options) {
    check_options(options, static_cast<std::uint32_t>(setup.servers.size()));
  });
  // A delayed restart must outlast the lease of every client.
  const auto use_highest = [&](auto option) { set_on_servers(configs, setup, option, highest(configs, option)); };
  use_highest(&LeaseOptions::lease);
  use_highest(&LeaseOptions::drift_factor);
  use_highest(&LeaseOptions::drift_margin);
  return configs;
}

/// A dead holder or a delayed restart blocks a lock for one lease. So can each lost release, and a failover.
DeadlineTerms lease_recovery_terms(const NodeConfigs<LeaseConfig>& configs, const ScenarioDelays& delays) {
  using O = LeaseOptions;
  const std::int64_t servers = std::ssize(configs.front()->servers);
  const bool has_replicas = !configs.front()->independent && servers > 1;
  const std::int64_t retries = 10 * delays.attempts();  // clients of Redlock may split the servers among them
  return {{delays.attempts() + (has_replicas ? 1 : 0), "lease", highest(configs, &O::lease)},
          {1, "drift allowance", highest(configs, drift_of)},
          {has_replicas ? servers + delays.attempts() : 0, "failover_after", highest(configs, &O::failover_after)},
          {retries, "per_node_timeout", highest(configs, &O::per_node_timeout)},
          {retries, "retry_delay", highest(configs, &O::retry_delay)},
          {retries, "retry_jitter", highest(configs, &O::retry_jitter)}};
}

template <bool independent>
Parts bind(const SystemSetup& setup) {
  const auto configs = std::make_shared<const NodeConfigs<LeaseConfig>>(lease_configs(setup, independent));
  auto checked = std::make_shared<JudgeConfig>();
  const auto claims = independent ? std::span<const Claim>(redlock_claims) : std::span<const Claim>(lease_claims);
  checked->claims.assign(claims.begin(), claims.end());
  checked->independent = independent;
  checked->quorum = quorum_to_check(*configs->front());
  checked->drift = highest(*configs, drift_of);
  checked->servers = setup.servers;
  const std::int64_t needed = independent ? checked->quorum : 1 + highest(*configs, &LeaseOptions::acks);
  checked->servers_needed = needed;
  checked->servers_down_max = std::ssize(setup.servers) - needed;
  checked->recovery_terms = [configs](const ScenarioDelays& delays) { return lease_recovery_terms(*configs, delays); };
  checked->clients.resize(configs->size());
  for (const NodeId client : setup.clients) {
    const LeaseOptions& own = configs->at(client.value)->options;
    checked->clients[client.value] = {own.renew, own.lease - drift_of(own), drift_of(own)};
    // A client of Redlock waits for every server: for one that is down, that time must be small against the lease.
    if (independent && 2 * own.per_node_timeout > own.lease) checked->indispensable = setup.servers;
  }

  Parts parts;
  parts.server = [configs](NodeId node) { return std::make_unique<LeaseServer>(configs->at(node.value)); };
  parts.client = [configs](NodeId node) { return std::make_unique<LeaseClient>(configs->at(node.value)); };
  parts.added = [configs](NodeId node) {
    const LeaseConfig& own = *configs->at(node.value);
    return std::make_unique<Storage>(!independent && own.options.fencing, own.rules);
  };
  parts.judges = [configs, checked,
                  steps = std::make_shared<const std::vector<StepSettings>>(lease_step_settings(*configs, setup)),
                  budget = lease_budget(*configs, setup.clients.size())] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_judge(checked));
    judges.push_back(make_lease_reference_judge(configs));
    judges.push_back(make_step_checker(lease_step_claims(independent), steps));
    judges.push_back(make_budget_checker(budget));
    return judges;
  };
  return parts;
}

ConfigurationSpace lease_space(bool independent) {
  ConfigurationSpace space{
      .groups = {{"nodes", independent ? 3U : 1U, independent ? 7U : 3U}},
      .loads = {{"locks"}, {.kind = "nested-locks", .is_optional = true, .clients_max = 2}},
      .roles = {{"holder"}},
      .expendable = {{"holder", "clients>1"}},
      .limitations = {{"!drift_factor", "clock_drift", "", "clients make no allowance for clock drift"},
                      {"expiry_clock=wall", "clock_jump:servers clock_jump:primary", "",
                       "a lease expires early if the server's clock jumps"},
                      {"persistence=none !delayed_restart", "crash:servers crash:primary", "",
                       "a restarted server grants locks that are still held"}},
      .latency_max = std::chrono::milliseconds(100)};
  if (independent) {
    space.expendable.push_back({"servers", "!quorum"});
    space.limitations.push_back({"keep_partial", "", "lock.progress lock.free_lock_acquired",
                                 "clients that keep partial grants block each other"});
    return space;
  }
  space.roles.push_back({"primary"});
  space.expendable.push_back({"primary", "nodes>1 !acks"});
  space.limitations.push_back({"!fencing", "", "lock.resource_never_goes_back", "the storage accepts late writes"});
  for (const char* too_few_acks : {"nodes>1 !acks", "nodes>2 !acks>1"})
    space.limitations.push_back({too_few_acks, "", "lock.server_exclusion lock.belief_exclusion lock.tokens_grow",
                                 "a replica that has missed a grant can become the primary"});
  return space;
}

[[gnu::cold]] std::vector<MeasureSpec> measures() {
  using Kind = MeasureSpec::Kind;
  std::vector<MeasureSpec> specs = client_measures();
  specs.push_back(titled("failed attempts", {"lock.failed_attempts", "attempts to acquire a lock that failed",
                                             Kind::count, &type_of<AttemptFailed>()}));
  specs.push_back(titled("expired leases", {"lock.expired", "leases that expired without being released", Kind::count,
                                            &type_of<Expired>()}));
  return specs;
}

BundleSpec bundle_of(std::string name, std::span<const Claim> claims) {
  BundleSpec bundle{std::move(name), {}};
  for (const Claim claim : claims) bundle.claims.emplace_back(claim_infos()[static_cast<std::size_t>(claim)].name);
  return bundle;
}

System make_common() {
  System system;
  system.showing = &locking::showing;
  system.servers = {process_spec<LeaseServer>()};
  system.clients = {process_spec<LeaseClient>()};
  system.added = {{"storage", "stores the resources that the locks protect", "", 1, 1, {process_spec<Storage>()}, {}}};
  system.messages = lease_message_specs();
  system.facts = lease_fact_specs();
  system.timers = {"expiry", "replicate", "open"};
  system.client_timers = {"answer", "retry", "end", "lapse", "renew"};
  system.records = command_types();
  for (const Type* type : {&type_of<EpochBegan>(), &type_of<LeaseKept>(), &type_of<LeaseGone>(), &type_of<TableKept>(),
                           &type_of<ResourceKept>()})
    system.records.push_back(type);
  system.operations = operations();
  system.workloads = workloads();
  system.workloads.push_back(nested_workload());
  system.measures = measures();
  system.result_text = result_text;
  system.situations = {{"lock.belief_exclusion", fenced_history().call}};
  system.outage_texts = {{"lock.progress", "no client acquired a lock"}};
  return system;
}

[[gnu::cold]] System make_lease_system() {
  System system = make_common();
  system.name = "lease-lock";
  system.about = "a Redis-style lock server: leases, compare-and-delete, fencing tokens and asynchronous replicas";
  system.options.assign(lease_option_specs().begin(), lease_option_specs().end());
  system.roles = {
      {"primary", RoleStyle::active, "serves clients", has_role<ServerRole::primary>},
      {"replica", RoleStyle::idle, "replicates the primary's changes", has_role<ServerRole::replica>},
      {"shut", RoleStyle::idle,
       "a restarted server that refuses requests until the leases that it has forgotten must have expired",
       has_role<ServerRole::shut>},
      {"holder", RoleStyle::active, "holder(L): a client to which the service has granted the lock L", holds_something,
       RoleArgument::word, is_holder<false>},
  };
  system.rank_field = "epoch";
  system.rank_letter = "E";
  system.main_claims = {"lock.belief_exclusion", "lock.progress"};
  system.main_measures = main_lock_measures();
  system.bundles = {bundle_of("lock", lease_claims)};
  const BundleSpec steps = add_step_claims(system, lease_step_claims(false));
  add_rules(system, lease_rules(false));
  system.bundles.push_back(steps);
  system.mutants = lease_mutant_specs();
  system.default_nodes = 1;
  system.space = lease_space(false);
  system.bind = bind<false>;
  return system;
}

[[gnu::cold]] System make_redlock_system() {
  System system = make_common();
  system.name = "redlock";
  system.about = "Redlock: a client holds a lock when a majority of independent lease servers have granted it";
  system.options.assign(redlock_option_specs().begin(), redlock_option_specs().end());
  for (FactSpec& spec : system.facts) {  // one server's grant decides nothing, and only the client sees the majority
    if (spec.type == &type_of<Granted>()) spec.meaning = FactMeaning{.summary = "{@} grants {lock} to {client}"};
    if (spec.type == &type_of<HoldBegan>())
      spec.meaning = FactMeaning::decision("{lock} is granted to {@} by a majority");
  }
  system.roles = {
      {"open", RoleStyle::idle, "serves clients", has_role<ServerRole::primary>},
      {"shut", RoleStyle::idle,
       "a restarted server that refuses requests until the leases that it has forgotten must have expired",
       has_role<ServerRole::shut>},
      {"holder", RoleStyle::active, "holder(L): a client to which a majority of servers have granted the lock L",
       holds_something, RoleArgument::word, is_holder<true>},
  };
  BundleSpec all = bundle_of("lock", redlock_claims);
  BundleSpec without_resource = all;
  without_resource.name = "redlock";
  std::erase(without_resource.claims, "lock.resource_never_goes_back");
  system.main_claims = {"lock.belief_exclusion", "lock.progress"};
  system.main_measures = main_lock_measures();
  system.bundles = {std::move(without_resource), std::move(all)};
  const BundleSpec steps = add_step_claims(system, lease_step_claims(true));
  add_rules(system, lease_rules(true));
  system.bundles.push_back(steps);
  system.mutants = redlock_mutant_specs();
  system.default_nodes = 5;
  system.space = lease_space(true);
  system.bind = bind<true>;
  return system;
}

}  // namespace

const System& lease_system() {
  static const System the_system = make_lease_system();
  return the_system;
}
const System& redlock_system() {
  static const System the_system = make_redlock_system();
  return the_system;
}

}  // namespace orrery::locking
