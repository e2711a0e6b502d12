// The knobs of failover, and what one node of it is given at its boot. A Config is made from lists of nodes, so that
// another system can have failover among its own nodes.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/failover/protocol/types.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/system.hpp"
#include "algorithms/raft/options.hpp"

namespace orrery::failover {

enum class Preset : std::uint8_t { none, redis_sentinel_7, patroni_3 };
inline constexpr std::array<std::string_view, 3> preset_names{"none", "redis-sentinel-7", "patroni-3"};
constexpr std::span<const std::string_view> names_of(Preset) { return preset_names; }

/// How long a coordinator waits for the old primary's lease.
enum class LeaseWait : std::uint8_t {
  full,       ///< a whole lease, from its election
  remaining,  ///< until the last renewal by each of its voters has expired
};

struct Options {
  Preset preset{};
  std::uint32_t shards = 1;
  Replication replication = Replication::async;
  std::uint32_t min_in_sync = 1;
  Duration drop_after = std::chrono::milliseconds(500);
  Duration ship_every{};
  Duration heartbeat = std::chrono::milliseconds(100);
  Duration suspect_after = std::chrono::milliseconds(300);  ///< Config::options_of() has the value that 0 stands for
  Duration dead_after = std::chrono::milliseconds(500);
  std::uint32_t quorum = 0;  ///< 0: a majority of the monitors
  Decision decided_by = Decision::quorum;
  raft::Options raft;  ///< of the monitors, where that decides
  DurationRange election_delay{Duration(0), std::chrono::milliseconds(40)};
  Duration failover_timeout = std::chrono::milliseconds(500);
  Fencing fencing = Fencing::lease;
  Duration lease = std::chrono::milliseconds(400);
  LeaseWait lease_wait = LeaseWait::full;
  Ratio clock_drift{10'000'000};
  Spread fence_time = Spread::fixed(Duration(0));
  Duration fence_timeout = std::chrono::milliseconds(200);
  std::uint32_t fence_attempts = 3;
  Spread promotion = Spread::fixed(Duration(0));
  bool resume_on_restart = false;
  Duration recovery_block{};
  Failback failback = Failback::never;
  Duration failback_delay = std::chrono::seconds(1);
  Reads reads = Reads::primary;
  std::uint32_t priority = 100;  ///< 0: never promoted
  Spread service_time = Spread::fixed(Duration(0));
  std::uint32_t queue = 1000;
  Duration client_timeout = std::chrono::seconds(1);
  Duration client_retry = std::chrono::milliseconds(100);

  /// How far two clocks can drift apart during a lease.
  [[nodiscard]] Duration lease_drift() const { return lease / 1'000'000 * (clock_drift.parts_per_billion / 1000); }
  /// Whether voters tell the coordinator what remains of the old primary's lease.
  [[nodiscard]] bool reports_leases() const {
    return lease_wait == LeaseWait::remaining && fencing == Fencing::lease && decided_by == Decision::quorum;
  }
  /// The longest time that a coordinator spends on fencing.
  [[nodiscard]] Duration fencing_time() const;
  /// How long a monitor that has voted for another starts no election.
  [[nodiscard]] Duration voter_wait() const;
  /// How long a candidate waits for votes.
  [[nodiscard]] Duration vote_timeout() const;
  /// The most that is added at random to voter_wait().
  [[nodiscard]] Duration desync_max() const;

  /// See products.hpp.
  [[nodiscard]] bool is_sentinel() const { return preset == Preset::redis_sentinel_7; }
  [[nodiscard]] bool is_patroni() const { return preset == Preset::patroni_3; }
  /// Both products notice when a node is killed. Their monitors start elections without a wait after a boot, and once
  /// the primary is replaced or has restarted.
  [[nodiscard]] bool is_product() const { return preset != Preset::none; }
};

/// What the parts are called in help and errors: a system that has failover within it may have nodes of its own.
struct CastWords {
  std::string_view node = "node";
  std::string_view monitor = "monitor";
  std::string_view client = "client";
};

/// The options as users set them.
[[nodiscard]] std::span<const OptionSpec> option_specs();
/// The same with other words in their help, scopes, conditions and ranges.
[[nodiscard]] std::vector<OptionSpec> option_specs_in(const CastWords& words);
/// Appends the roles, expendable nodes and limitations. `prefix` precedes the names of options.
void add_fault_space(ConfigurationSpace& space, const CastWords& words, std::string_view prefix);

/// Who takes part.
struct Cast {
  std::vector<NodeId> nodes;
  std::vector<NodeId> monitors;
  std::vector<NodeId> controllers;  ///< of nodes[i]: [i % size]
  std::vector<NodeId> clients;      ///< are told who is primary
  CastWords words{};
};

class Rules;

/// All that a node knows before it starts. Shared by all nodes of a world; never changes.
struct Config {
  Options options;  ///< read only the cluster-wide ones here, and the others with options_of()
  std::uint64_t mutants = 0;
  std::shared_ptr<const Rules> rules;
  Cast cast;
  std::vector<std::vector<NodeId>> members;  ///< by shard, in rank order
  std::vector<Shard> shard_of;               ///< by node id
  std::vector<NodeId> controller_of;         ///< likewise
  std::vector<Options> node_options;         ///< likewise: what is set per node
  std::vector<std::string> names;            ///< likewise
  std::shared_ptr<const raft::Config> log;   ///< of the monitors; null: votes decide

  [[nodiscard]] const Options& options_of(NodeId node) const { return node_options[node.value]; }
  /// The longest value that `timer`, a member or function of Options, has on these nodes.
  template <class Timer>
  [[nodiscard]] Duration longest(const std::vector<NodeId>& nodes, Timer timer) const {
    Duration result{};
    for (const NodeId node : nodes) result = std::max(result, std::invoke(timer, options_of(node)));
    return result;
  }
  /// Whether no failover loses an acknowledged write, and no read is stale.
  [[nodiscard]] bool is_linearizable() const {
    return options.replication == Replication::sync && options.fencing != Fencing::none &&
           options.reads == Reads::primary;
  }
  [[nodiscard]] std::uint32_t majority() const { return static_cast<std::uint32_t>(cast.monitors.size() / 2 + 1); }
  [[nodiscard]] std::uint32_t quorum() const { return options.quorum == 0 ? majority() : options.quorum; }
  /// How many monitors must vote for a coordinator, or agree to a configuration.
  [[nodiscard]] std::uint32_t votes_needed() const { return std::max(majority(), quorum()); }
  /// How many monitors must tell a primary that they have agreed: one that has it from the log speaks for all.
  [[nodiscard]] std::uint32_t consents_needed() const { return log != nullptr ? 1 : votes_needed(); }
  [[nodiscard]] Shard shard_of_key(std::string_view key) const;
  /// How a shard begins.
  [[nodiscard]] ShardConfig first_config(Shard shard) const;
  [[nodiscard]] std::uint32_t monitor_rank(NodeId monitor) const;
  /// no_node: none is called so.
  [[nodiscard]] NodeId node_called(std::string_view name) const;
  [[nodiscard]] bool is_node(NodeId node) const {
    return node.value < shard_of.size() && shard_of[node.value] != no_shard;
  }
  static constexpr Shard no_shard = 0xffff'ffff;
};

/// Checks the options against each other and the cast, and gives everybody a place. What `setup` says of single nodes
/// is read by the same names. Throws OptionError.
[[nodiscard]] std::shared_ptr<const Config> make_config(const Options& options, Cast cast, std::uint64_t mutants,
                                                        const SystemSetup& setup);

}  // namespace orrery::failover
