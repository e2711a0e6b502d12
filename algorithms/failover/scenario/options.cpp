// The declaration of the options, which of their values make no sense together, and everybody's place.
#include "algorithms/failover/protocol/options.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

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

OptionSpec priority_option() {
  OptionSpec spec = option("priority", &Options::priority,
                           "the replica with the lowest nonzero priority is promoted, and one with priority 0 never "
                           "is, as in Redis Sentinel; can be set in per_node",
                           0, 1'000'000);
  spec.caution = [](const OptionValue& value) -> std::string {
    return std::get<std::int64_t>(value) == 0
               ? "a node with priority 0 is never promoted; the most preferred priority is 1"
               : "";
  };
  return spec;
}

std::vector<OptionSpec> make_option_specs(const CastWords& words) {
  const auto help = [&](std::string_view text) {
    return fmt::format(fmt::runtime(text), fmt::arg("node", words.node), fmt::arg("monitor", words.monitor),
                       fmt::arg("client", words.client));
  };
  std::vector<OptionSpec> specs{
      option("shards", &Options::shards,
             help("number of groups into which the {node}s are divided, each with its own primary"), 1, 1000),
      option("replication", &Options::replication,
             "when a write is acknowledged: once it is on the primary's disk (async), or once it is also on the disks "
             "of all in-sync replicas (sync)"),
      option("min_in_sync", &Options::min_in_sync,
             "with synchronous replication: the minimum number of in-sync replicas, besides the primary, for writes to "
             "be acknowledged",
             0, 1000),
      option("drop_after", &Options::drop_after,
             "with synchronous replication: a replica that lags for this long is removed from the set of in-sync "
             "replicas"),
      option("ship_every", &Options::ship_every,
             "how often log entries are shipped to replicas, in addition to each heartbeat; 0s: immediately"),
      option("heartbeat", &Options::heartbeat, help("how often {node}s send heartbeats to the {monitor}s")),
      option("suspect_after", &Options::suspect_after,
             help("how long a {node} may send no heartbeat before a {monitor} suspects that it has failed")),
      option("dead_after", &Options::dead_after, "a node that is silent for this long is considered dead"),
      option("quorum", &Options::quorum, help("number of {monitor}s that must consider a primary dead; 0: a majority"),
             0, 1000),
      option("decided_by", &Options::decided_by,
             help("how {monitor}s decide on a primary: by electing a coordinator for each failover (quorum), or "
                  "through their own Raft log, whose leader coordinates (raft)")),
      option("election_delay", &Options::election_delay,
             help("if `decided_by` is quorum: how long a {monitor} waits before it starts an election, chosen at "
                  "random each time")),
      option("failover_timeout", &Options::failover_timeout,
             "a coordinator abandons a failover after this time; a monitor that has voted for another waits twice as "
             "long before it starts its own"),
      option("fencing", &Options::fencing, "how the old primary is kept from writing before another is promoted"),
      option("lease", &Options::lease,
             "with fencing by lease: how long a primary may keep serving after an acknowledged heartbeat"),
      option("clock_drift", &Options::clock_drift,
             "with fencing by lease: the maximum drift between two clocks, as a fraction"),
      option("fence_time", &Options::fence_time,
             "with fencing by controller: how long the controller takes to block a node's port"),
      option("fence_timeout", &Options::fence_timeout,
             "with fencing by controller: an unanswered fence request fails after this time"),
      option("fence_attempts", &Options::fence_attempts,
             "with fencing by controller: the number of attempts to fence a node", 1, 1000),
      option("promotion", &Options::promotion,
             "how long a promoted replica takes to take over, not counting disk writes"),
      option("recovery_block", &Options::recovery_block,
             "minimum time between two automatic failovers of a shard; 0s: no minimum"),
      option("failback", &Options::failback,
             help("whether a shard's original primary (its first {node}) gets its role back once it is healthy again; "
                  "auto: yes")),
      option("failback_delay", &Options::failback_delay,
             "how long a shard's original primary must be healthy before it gets its role back"),
      option("reads", &Options::reads,
             "which nodes serve reads; with `any`, replicas do too, and may return stale data"),
      priority_option(),
      option("service_time", &Options::service_time,
             help("how long a {node} takes to serve one request; can be set in per_node")),
      option("queue", &Options::queue,
             help("number of requests that a {node} queues before it refuses more; can be set in per_node"), 0,
             100'000),
      option("client_timeout", &Options::client_timeout,
             help("a {client} abandons an operation after this time, with an unknown outcome")),
      option("client_retry", &Options::client_retry, help("a {client} retries after this long without a response")),
  };
  std::vector<OptionSpec> of_raft;
  for (const OptionSpec& spec : raft::option_specs())
    if (spec.name == "election_timeout" || spec.name == "heartbeat") of_raft.push_back(spec);
  for (OptionSpec& spec : options_within("raft", &Options::raft, std::move(of_raft))) specs.push_back(std::move(spec));
  return specs;
}

}  // namespace

std::span<const OptionSpec> option_specs() {
  static const std::vector<OptionSpec> specs = make_option_specs({});
  return specs;
}

std::vector<OptionSpec> option_specs_in(const CastWords& words) { return make_option_specs(words); }

void check_options(const Options& options) {
  check_above_zero("heartbeat", options.heartbeat);
  if (options.suspect_after <= options.heartbeat)
    throw OptionError("suspect_after",
                      "expected more than `heartbeat`: otherwise every node would always be suspected");
  if (options.dead_after <= options.suspect_after)
    throw OptionError("dead_after",
                      "expected more than `suspect_after`: a node is suspected before it is considered dead");
  check_above_zero("drop_after", options.drop_after);
  check_not_below_zero("ship_every", options.ship_every);
  check_not_below_zero("election_delay", options.election_delay.min);
  check_above_zero("failover_timeout", options.failover_timeout);
  if (options.fencing == Fencing::lease && options.lease <= options.heartbeat)
    throw OptionError("lease",
                      "expected more than `heartbeat`: otherwise every lease would expire before it is renewed");
  if (options.clock_drift.parts_per_billion < 0 || options.clock_drift.parts_per_billion > 1'000'000'000)
    throw OptionError("clock_drift", "expected a fraction from 0 to 1");
  check_above_zero("fence_timeout", options.fence_timeout);
  check_not_below_zero("recovery_block", options.recovery_block);
  check_not_below_zero("failback_delay", options.failback_delay);
  check_raft(options.raft);
  check_above_zero("client_timeout", options.client_timeout);
  check_above_zero("client_retry", options.client_retry);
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
  config->mutants = Mutants<Mutant>(mutants);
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
    if (const auto own = setup.per_node.find(node); own != setup.per_node.end()) {
      Options& of_node = config->node_options[node.value];
      for (const OptionSpec& spec : option_specs())
        if (const auto given = own->second.find(spec.name); given != own->second.end())
          spec.store(&of_node, given->second);
      check_options(of_node);
    }
  }
  config->cast = std::move(cast);
  if (options.decided_by == Decision::raft) config->log = log_of(*config);
  return config;
}

}  // namespace orrery::failover
