// The declaration of the options, which of their values make no sense together, and everybody's place.
#include "algorithms/failover/protocol/options.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "algorithms/failover/mutants/mutants.hpp"
#include "algorithms/failover/protocol/registry.hpp"

namespace orrery::failover {
namespace {

void check_above_zero(const char* name, Duration value) {
  if (value <= Duration::zero()) throw OptionError(name, "expected a duration above 0s");
}
void check_not_below_zero(const char* name, Duration value) {
  if (value < Duration::zero()) throw OptionError(name, "expected a duration of 0s or more");
}
void check_raft(const raft::Options& options) {
  try {
    raft::check_options(options);
  } catch (const OptionError& error) {
    throw OptionError("raft." + error.option(), error.what());
  }
}

/// The monitors' Raft, whose log begins where all shards have their first configuration.
std::shared_ptr<const raft::Config> log_of(const Config& config) {
  Registry registry;
  for (Shard shard = 0; shard < config.members.size(); ++shard) {
    const ShardConfig first = config.first_config(shard);
    registry.shards.push_back({first, first.epoch});
  }
  auto log = std::make_shared<raft::Config>();
  log->options = config.options.raft;
  log->servers = config.cast.monitors;
  log->machine = kv::AnyStateMachine::of(std::move(registry));
  return log;
}

[[gnu::cold]] OptionSpec priority_option() {
  OptionSpec spec = option("priority", &Options::priority,
                           "the replica with the lowest nonzero priority is promoted, and one with priority 0 never "
                           "is, as in Redis Sentinel",
                           0, 1'000'000);
  spec.caution = [](const OptionValue& value) -> std::string {
    return std::get<std::int64_t>(value) == 0
               ? "a node with priority 0 is never promoted; the most preferred priority is 1"
               : "";
  };
  return spec;
}

/// Source: Redis' src/sentinel.c. `down-after-milliseconds` counts from the first unanswered ping, one period after the
/// last reply. A Sentinel acts only at the ticks of its timer, which are 50 to 100 ms apart. It notices the timeout at
/// the next tick, and the quorum one tick later. It sees the promotion in INFO, which it sends at the first tick after
/// each second, and tells the others one tick later. Only then do clients get the new address.
OptionValues sentinel_defaults() {
  using namespace std::chrono_literals;
  return {{"heartbeat", Duration(1s)},
          {"suspect_after", Duration(0s)},
          {"dead_after", Duration(30s + 1s)},
          {"election_delay", DurationRange{50ms, 200ms}},
          {"failover_timeout", Duration(180s)},
          {"fencing", std::string("none")},
          {"promotion", Spread::uniform(1s + 50ms, 1s + 200ms)},
          {"resume_on_restart", true}};
}

/// Source: Patroni's config.py and ha.py. A failover starts when the leader key expires, `ttl` after its last renewal.
/// etcd looks for expired leases every 500 ms, and a standby then waits 2 s for the old primary's REST API. The primary
/// demotes itself once a renewal has failed, after `loop_wait` + `retry_timeout`.
OptionValues patroni_defaults() {
  using namespace std::chrono_literals;
  return {{"heartbeat", Duration(10s)},
          {"suspect_after", Duration(0s)},
          {"dead_after", Duration(30s)},
          {"election_delay", DurationRange{2s, 2500ms}},
          {"failover_timeout", Duration(10s)},
          {"lease", Duration(10s + 10s)},
          {"lease_wait", std::string("remaining")},
          {"resume_on_restart", true}};
}

[[gnu::cold]] OptionSpec product_option() {
  std::vector<OptionValue> mostly_none(18, std::string("none"));
  mostly_none.insert(mostly_none.end(), {std::string("redis-sentinel-7"), std::string("patroni-3")});
  return option("preset", &Options::preset,
                "behave as a product does, with its defaults for options that are not set here. redis-sentinel-7: no "
                "fencing, and `dead_after` is down-after-milliseconds plus 1s. patroni-3: `dead_after` is ttl, "
                "`heartbeat` is loop_wait, and `lease` is loop_wait plus retry_timeout")
      .cluster_wide()
      .sensible_values(std::move(mostly_none))
      .preset("redis-sentinel-7", sentinel_defaults())
      .preset("patroni-3", patroni_defaults());
}

/// The nodes of the store, as scopes and selectors name them.
std::string store_kind(const CastWords& words) {
  return words.node == "node" ? "servers" : fmt::format("{}s", words.node);
}

/// Raft's timers, as options of the monitors.
[[gnu::cold]] std::vector<OptionSpec> raft_timer_specs(const std::string& monitors) {
  std::vector<OptionSpec> specs;
  for (OptionSpec spec : raft::option_specs()) {
    if (spec.name != "election_timeout" && spec.name != "heartbeat") continue;
    spec.needs = "decided_by=raft";
    if (spec.name == "election_timeout")
      spec = std::move(spec).sensible(percent_of(3, "dead_after"), multiple_of(4, "dead_after"));
    specs.push_back(std::move(spec).local_to(monitors));
  }
  return options_within("raft", &Options::raft, std::move(specs));
}

[[gnu::cold]] std::vector<OptionSpec> make_option_specs(const CastWords& words) {
  using namespace std::chrono_literals;
  const std::string nodes = store_kind(words);
  const std::string monitors = fmt::format("{}s", words.monitor);
  const std::string clients = fmt::format("{}s", words.client);
  const auto help = [&](std::string_view text) {
    return fmt::format(fmt::runtime(text), fmt::arg("node", words.node), fmt::arg("monitor", words.monitor),
                       fmt::arg("client", words.client));
  };
  std::vector<OptionSpec> specs{
      product_option(),
      option("shards", &Options::shards,
             help("number of groups into which the {node}s are divided, each with its own primary"), 1, 1000)
          .cluster_wide()
          .sensible(1, 3),
      option("replication", &Options::replication,
             "when a write is acknowledged: once it is on the primary's disk (async), or once it is also on the disks "
             "of all in-sync replicas (sync)")
          .cluster_wide(),
      option("min_in_sync", &Options::min_in_sync,
             "the minimum number of in-sync replicas, besides the primary, for writes to "
             "be acknowledged",
             0, 1000)
          .cluster_wide()
          .needing("replication=sync")
          .sensible(0, percent_of(67, nodes)),
      option("drop_after", &Options::drop_after,
             "a replica that lags for this long is removed from the set of in-sync "
             "replicas")
          .local_to(nodes)
          .needing("replication=sync")
          .sensible(multiple_of(1, "heartbeat"), multiple_of(30, "heartbeat")),
      option("ship_every", &Options::ship_every,
             "how often log entries are shipped to replicas, in addition to each heartbeat; 0s: immediately")
          .local_to(nodes)
          .sensible(percent_of(20, "heartbeat"), multiple_of(10, "heartbeat"))
          .at_most(percent_of(25, "client_timeout"))
          .or_zero(),
      option("heartbeat", &Options::heartbeat, help("how often {node}s send heartbeats to the {monitor}s"))
          .local_to(nodes + " " + monitors)
          .sensible(multiple_of(2, "round_trip"), 10s)
          .at_least(20ms),
      option("suspect_after", &Options::suspect_after,
             help("how long a {node} may send no heartbeat before a {monitor} suspects that it has failed; 0s: three "
                  "heartbeats, or `dead_after` if that is less"))
          .local_to(monitors)
          .sensible(multiple_of(2, "heartbeat"), multiple_of(30, "heartbeat"))
          .or_zero(),
      option("dead_after", &Options::dead_after, "a node that is silent for this long is considered dead")
          .local_to(monitors)
          .sensible(percent_of(101, "suspect_after"), multiple_of(2, "suspect_after"))
          .sensible(multiple_of(2, "heartbeat"), multiple_of(60, "heartbeat")),
      option("quorum", &Options::quorum, help("number of {monitor}s that must consider a primary dead; 0: a majority"),
             0, 1000)
          .cluster_wide()
          .needing(monitors + ">1")
          .sensible(0, multiple_of(1, monitors)),
      option("decided_by", &Options::decided_by,
             help("how {monitor}s decide on a primary: by electing a coordinator for each failover (quorum), or "
                  "through their own Raft log, whose leader coordinates (raft)"))
          .cluster_wide(),
      option("election_delay", &Options::election_delay,
             help("how long a {monitor} waits before it starts an election, chosen at "
                  "random each time"))
          .local_to(monitors)
          .needing("decided_by=quorum")
          .sensible_values({DurationRange{0ms, 40ms}, DurationRange{50ms, 200ms}, DurationRange{0s, 1s}}),
      option("failover_timeout", &Options::failover_timeout,
             "a coordinator abandons a failover after this time; a monitor that has voted for another waits twice as "
             "long, or for as long as fencing can take, before it starts its own")
          .local_to(nodes + " " + monitors)
          .sensible(multiple_of(1, "heartbeat"), multiple_of(6, "dead_after"))
          .at_least(multiple_of(10, "round_trip")),
      option("fencing", &Options::fencing, "how the old primary is kept from writing before another is promoted")
          .cluster_wide(),
      option("lease", &Options::lease, "how long a primary may keep serving after an acknowledged heartbeat")
          .cluster_wide()
          .needing("fencing=lease")
          .sensible(multiple_of(2, "heartbeat"), multiple_of(30, "heartbeat")),
      option("lease_wait", &Options::lease_wait,
             help("how long a coordinator waits for the old primary's lease: a full lease from its election, or the "
                  "time remaining since the {monitor}s that elected it last renewed the lease"))
          .cluster_wide()
          .needing("fencing=lease decided_by=quorum"),
      option("clock_drift", &Options::clock_drift, "the maximum drift between two clocks, as a fraction")
          .local_to(monitors)
          .needing("fencing=lease")
          .sensible(per_mille(1), per_mille(200)),
      option("fence_time", &Options::fence_time, "how long the controller takes to block a node's port")
          .local_to("controllers")
          .needing("fencing=controller")
          .sensible(0s, percent_of(50, "fence_timeout")),
      option("fence_timeout", &Options::fence_timeout, "an unanswered fence request fails after this time")
          .local_to(monitors)
          .needing("fencing=controller")
          .sensible(multiple_of(4, "round_trip"), multiple_of(2, "dead_after")),
      option("fence_attempts", &Options::fence_attempts, "the number of attempts to fence a node", 1, 1000)
          .local_to(monitors)
          .needing("fencing=controller")
          .sensible(1, 5),
      option("promotion", &Options::promotion,
             "how long a promoted replica takes to take over, not counting disk writes")
          .local_to(nodes)
          .sensible(0s, multiple_of(1, "failover_timeout")),
      option("resume_on_restart", &Options::resume_on_restart,
             "a primary that restarts before it is replaced keeps its role, without the delays of `dead_after` and "
             "`promotion`")
          .cluster_wide(),
      option("recovery_block", &Options::recovery_block,
             "minimum time between two automatic failovers of a shard; 0s: no minimum")
          .local_to(monitors)
          .sensible(multiple_of(1, "dead_after"), multiple_of(10, "dead_after"))
          .or_zero(),
      option("failback", &Options::failback,
             help("whether a shard's original primary (its first {node}) gets its role back once it is healthy again; "
                  "auto: yes"))
          .local_to(monitors),
      option("failback_delay", &Options::failback_delay,
             "how long a shard's original primary must be healthy before it gets its role back")
          .local_to(monitors)
          .needing("failback=auto")
          .sensible(0s, multiple_of(10, "dead_after")),
      option("reads", &Options::reads,
             "which nodes serve reads; with `any`, replicas do too, and may return stale data")
          .cluster_wide(),
      priority_option().local_to(nodes).sensible(1, 200).or_zero(),
      option("service_time", &Options::service_time, help("how long a {node} takes to serve one request"))
          .local_to(nodes)
          .needing(clients)
          .sensible(0s, percent_of(10, "client_retry"))
          .or_zero(),
      option("queue", &Options::queue, help("number of requests that a {node} queues before it refuses more"), 0,
             100'000)
          .local_to(nodes)
          .needing("service_time")
          .sensible(1, 1000)
          .or_zero(),
      option("client_timeout", &Options::client_timeout,
             help("a {client} abandons an operation after this time, with an unknown outcome"))
          .local_to(clients)
          .needing(clients)
          .sensible(multiple_of(4, "client_retry"), multiple_of(20, "client_retry")),
      option("client_retry", &Options::client_retry, help("a {client} retries after this long without a response"))
          .local_to(clients)
          .needing(clients)
          .sensible(multiple_of(3, "round_trip"), multiple_of(2, "heartbeat"))
          .at_least(percent_of(1, "heartbeat")),
  };
  for (OptionSpec& spec : raft_timer_specs(monitors)) specs.push_back(std::move(spec));
  return specs;
}

void check_options(const Options& options) {
  check_above_zero("heartbeat", options.heartbeat);
  if (options.dead_after <= options.suspect_after)
    throw OptionError("dead_after",
                      "expected more than `suspect_after`: a node is suspected before it is considered dead");
  check_above_zero("drop_after", options.drop_after);
  check_not_below_zero("ship_every", options.ship_every);
  check_not_below_zero("election_delay", options.election_delay.min);
  check_above_zero("failover_timeout", options.failover_timeout);
  if (options.clock_drift.parts_per_billion < 0 || options.clock_drift.parts_per_billion > 1'000'000'000)
    throw OptionError("clock_drift", "expected a fraction from 0 to 1");
  check_above_zero("fence_timeout", options.fence_timeout);
  check_not_below_zero("recovery_block", options.recovery_block);
  check_not_below_zero("failback_delay", options.failback_delay);
  if (options.decided_by == Decision::raft) check_raft(options.raft);
  check_above_zero("client_timeout", options.client_timeout);
  check_above_zero("client_retry", options.client_retry);
}

void check_heartbeats(const Config& config) {
  const Duration heartbeat = config.longest(config.cast.nodes, &Options::heartbeat);
  for (const NodeId monitor : config.cast.monitors)
    if (config.options_of(monitor).suspect_after <= heartbeat)
      throw OptionError(config.options.suspect_after == Duration(0) ? "dead_after" : "suspect_after",
                        "expected more than `heartbeat`: otherwise every node would always be suspected");
  if (config.options.fencing == Fencing::lease && config.options.lease <= heartbeat)
    throw OptionError("lease",
                      "expected more than `heartbeat`: otherwise every lease would expire before it is renewed");
}

/// Replaces a `suspect_after` of 0 by what it stands for.
void derive_suspicion(Config& config) {
  const Duration heartbeat = config.longest(config.cast.nodes, &Options::heartbeat);
  for (Options& options : config.node_options)
    if (options.suspect_after == Duration(0))
      options.suspect_after = std::min(3 * heartbeat, options.dead_after - Duration(1));
}

/// Applies what `per_node` sets for these nodes, where the option is local to their kind.
void read_local_options(Config& config, const SystemSetup& setup, const std::vector<NodeId>& nodes,
                        std::string_view kind) {
  for (const NodeId node : nodes) {
    Options& options = config.node_options[node.value];
    if (const auto own = setup.per_node.find(node); own != setup.per_node.end())
      for (const OptionSpec& spec : option_specs())
        if (own->second.contains(spec.name) && spec.nodes.contains(kind))
          spec.store(&options, own->second.at(spec.name));
    check_options(options);
    // The handlers read these two in every mode, but they are declared to have no effect in these.
    if (options.replication == Replication::async) options.min_in_sync = Options().min_in_sync;
    if (options.decided_by == Decision::raft) options.election_delay = Options().election_delay;
  }
}

}  // namespace

[[gnu::cold]] std::span<const OptionSpec> option_specs() {
  static const std::vector<OptionSpec> specs = make_option_specs({});
  return specs;
}

std::vector<OptionSpec> option_specs_in(const CastWords& words) { return make_option_specs(words); }

void add_fault_space(ConfigurationSpace& space, const CastWords& words, std::string_view prefix) {
  const std::string nodes = store_kind(words);
  space.roles.push_back({"primary", nodes});
  space.roles.push_back({"leading", nodes});
  space.expendable.push_back({"primary", nodes + ">1"});
  space.expendable.push_back({nodes, nodes + ">1"});
  space.expendable.push_back({fmt::format("{}s", words.monitor), fmt::format("{}s>2", words.monitor)});
  space.limitations.push_back({fmt::format("{} {}fencing=none", nodes, prefix), "",
                               "failover.one_writer failover.epochs_grow",
                               "without fencing, a deposed primary serves until it learns of its successor"});
}

std::shared_ptr<const Config> make_config(const Options& options, Cast cast, std::uint64_t mutants,
                                          const SystemSetup& setup) {
  check_options(options);
  if (cast.monitors.empty()) throw OptionError("monitors", fmt::format("expected at least one {}", cast.words.monitor));
  if (options.quorum > cast.monitors.size())
    throw OptionError("quorum",
                      fmt::format("expected at most the number of {}s, {}", cast.words.monitor, cast.monitors.size()));
  if (options.shards > cast.nodes.size())
    throw OptionError("shards",
                      fmt::format("expected at most the number of {}s, {}", cast.words.node, cast.nodes.size()));
  const std::size_t smallest = cast.nodes.size() / options.shards;
  if (options.replication == Replication::sync && options.min_in_sync > smallest - 1)
    throw OptionError("min_in_sync",
                      fmt::format("expected at most the number of replicas of a shard, {}", smallest - 1));
  if (options.fencing == Fencing::controller && cast.controllers.empty())
    throw OptionError("fencing", "fencing by controller needs controllers: expected at least one");

  auto config = std::make_shared<Config>();
  config->options = options;
  config->mutants = mutants;
  config->rules = rules_with(mutants);
  const std::uint32_t count = setup.node_count();
  config->shard_of.assign(count, Config::no_shard);
  config->controller_of.assign(count, no_node);
  config->node_options.assign(count, options);
  for (std::uint32_t i = 0; i < count; ++i) config->names.push_back(setup.name_of(NodeId{i}));
  config->members.resize(options.shards);
  for (std::size_t rank = 0; rank < cast.nodes.size(); ++rank) {
    const NodeId node = cast.nodes[rank];
    const auto shard = static_cast<Shard>(rank * options.shards / cast.nodes.size());
    config->shard_of[node.value] = shard;
    config->members[shard].push_back(node);
    if (!cast.controllers.empty()) config->controller_of[node.value] = cast.controllers[rank % cast.controllers.size()];
  }
  read_local_options(*config, setup, cast.nodes, "servers");
  read_local_options(*config, setup, cast.monitors, "monitors");
  read_local_options(*config, setup, cast.controllers, "controllers");
  read_local_options(*config, setup, cast.clients, "clients");
  config->cast = std::move(cast);
  derive_suspicion(*config);
  check_heartbeats(*config);
  if (options.decided_by == Decision::raft) config->log = log_of(*config);
  return config;
}

}  // namespace orrery::failover
