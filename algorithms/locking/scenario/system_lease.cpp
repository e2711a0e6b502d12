// Servers, storage and clients, bound together. The two kinds differ in whom a client asks and in what they promise.
#include <memory>
#include <string>
#include <utility>

#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/mutants/lease_mutants.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/lease/lease_client.hpp"
#include "algorithms/locking/protocol/lease/lease_server.hpp"
#include "algorithms/locking/protocol/lease/rules.hpp"
#include "algorithms/locking/protocol/records.hpp"
#include "algorithms/locking/protocol/storage.hpp"
#include "algorithms/locking/reference/lease/reference_judge.hpp"
#include "algorithms/locking/scenario/labels.hpp"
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

constexpr std::array lease_claims{Claim::server_exclusion,   Claim::belief_exclusion,  Claim::resource_never_goes_back,
                                  Claim::tokens_grow,        Claim::release_frees_own, Claim::never_resurrected,
                                  Claim::not_given_up_early, Claim::progress,          Claim::waited,
                                  Claim::hold_lost,          Claim::write_fenced,      Claim::lease_expired};
constexpr std::array redlock_claims{Claim::belief_exclusion,   Claim::resource_never_goes_back,
                                    Claim::release_frees_own,  Claim::never_resurrected,
                                    Claim::not_given_up_early, Claim::unlocks_all,
                                    Claim::progress,           Claim::waited,
                                    Claim::hold_lost,          Claim::lease_expired};

template <bool independent>
Parts bind(const SystemSetup& setup) {
  auto config = std::make_shared<LeaseConfig>();
  const auto specs = independent ? redlock_option_specs() : lease_option_specs();
  config->options = read_options<LeaseOptions>(specs, setup.options);
  check_options(config->options, static_cast<std::uint32_t>(setup.servers.size()));
  config->rules = setup.mutants == 0
                      ? std::make_shared<const LeaseRules>()
                      : lease_rules_with(independent ? redlock_mutants(setup.mutants) : lease_mutants(setup.mutants));
  config->independent = independent;
  config->servers = setup.servers;
  config->storage = setup.added_called("storage").at(0);

  auto judged = std::make_shared<JudgeConfig>();
  judged->independent = independent;
  judged->quorum = config->rules->quorum(*config);
  judged->drift = config->drift();
  // A client of Redlock waits for every server: for one that is down, that time must be small against the lease.
  if (independent && 2 * config->options.per_node_timeout > config->options.lease)
    judged->indispensable = setup.servers;
  if (independent) {
    judged->claims.assign(redlock_claims.begin(), redlock_claims.end());
  } else {
    judged->claims.assign(lease_claims.begin(), lease_claims.end());
  }

  Parts parts;
  const std::shared_ptr<const LeaseConfig> shared = config;
  parts.server = [shared](NodeId) { return std::make_unique<LeaseServer>(shared); };
  parts.client = [shared](NodeId) { return std::make_unique<LeaseClient>(shared); };
  parts.added = [shared](NodeId) {
    return std::make_unique<Storage>(!shared->independent && shared->options.fencing, shared->rules);
  };
  parts.judges = [shared, judge = std::shared_ptr<const JudgeConfig>(judged)] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_judge(judge));
    judges.push_back(make_lease_reference_judge(shared));
    return judges;
  };
  return parts;
}

std::vector<MeasureSpec> measures() {
  using Kind = MeasureSpec::Kind;
  return {
      titled("lock wait time", {"lock.wait", "how long a client waited for a lock that it acquired", Kind::value,
                                &type_of<HoldBegan>(), "waited"}),
      titled("locks acquired",
             {"lock.taken", "how often a client acquired a lock", Kind::count, &type_of<HoldBegan>()}),
      titled("abandoned acquisitions",
             {"lock.forgone", "how often a client gave up on acquiring a lock", Kind::count, &type_of<Forgone>()}),
      titled("failed attempts", {"lock.failed_attempts", "attempts to acquire a lock that failed", Kind::count,
                                 &type_of<AttemptFailed>()}),
      titled("locks lost",
             {"lock.lost", "how often a client learned that it had lost a lock", Kind::count, &type_of<HoldLost>()}),
      titled("expired leases",
             {"lock.expired", "leases that expired without being released", Kind::count, &type_of<Expired>()}),
      titled("fenced writes", {"lock.fenced", "writes that were rejected because of a stale fencing token", Kind::count,
                               &type_of<WriteFenced>()}),
  };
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
  system.measures = measures();
  system.result_text = result_text;
  return system;
}

System make_lease_system() {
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
  system.bundles = {bundle_of("lock", lease_claims)};
  add_rules(system, lease_rules(false));
  system.mutants = lease_mutant_specs();
  system.default_nodes = 1;
  system.bind = bind<false>;
  return system;
}

System make_redlock_system() {
  System system = make_common();
  system.name = "redlock";
  system.about = "Redlock: a client holds a lock when a majority of independent lease servers have granted it";
  system.options.assign(redlock_option_specs().begin(), redlock_option_specs().end());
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
  system.bundles = {std::move(without_resource), std::move(all)};
  add_rules(system, lease_rules(true));
  system.mutants = redlock_mutant_specs();
  system.default_nodes = 5;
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
