// Raft's knobs, and what one server is given at its boot.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/kv/state_machine.hpp"
#include "algorithms/kv/store.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/system.hpp"
#include "algorithms/raft/configuration.hpp"
#include "algorithms/raft/mutants.hpp"
#include "algorithms/raft/quorum.hpp"
#include "algorithms/raft/rare_paths.hpp"

namespace orrery::raft {

/// How a read becomes sure that it knows all that was answered before.
enum class Reads : std::uint8_t {
  log,         ///< by an entry of its own, as writes do
  read_index,  ///< a quorum tells the leader that it still leads
  lease,       ///< it goes without saying for a while after a quorum last did; as safe as the clocks
  local,       ///< not at all: any server answers what it knows
};

struct Options {
  DurationRange election_timeout{std::chrono::milliseconds(150), std::chrono::milliseconds(300)};
  Duration heartbeat = std::chrono::milliseconds(50);
  bool keep_timer = false;
  bool pre_vote = false;
  bool check_quorum = false;
  Reads reads{};
  Ratio drift_bound{500'000};
  std::uint32_t max_entries_per_append = 64;
  std::uint32_t max_bytes_per_append = 0;
  std::uint32_t max_entries_in_flight = 1024;
  std::uint32_t max_bytes_in_flight = 0;
  std::uint32_t max_messages_in_flight = 0;
  std::uint32_t snapshot_every = 0;
  std::uint32_t snapshot_bytes = 0;
  std::uint32_t keep_entries = 64;
  std::uint32_t keep_bytes = 0;
  std::uint32_t snapshot_chunk = 65'536;
  std::vector<NodeId> members;
  std::uint32_t catch_up_rounds = 10;
  std::uint32_t voters_min = 1;
  std::uint32_t sessions_max = 0;
  Duration client_timeout = std::chrono::seconds(1);
  Duration client_retry = std::chrono::milliseconds(100);

  /// Whether the sizes of entries matter: else nobody counts them.
  [[nodiscard]] bool limits_bytes() const {
    return (max_bytes_per_append | max_bytes_in_flight | snapshot_bytes | keep_bytes) > 0;
  }
  /// Whether it matters what each message that is not acknowledged yet brought.
  [[nodiscard]] bool limits_flight() const { return (max_bytes_in_flight | max_messages_in_flight) > 0; }
};

/// The options as users set them.
[[nodiscard]] std::span<const OptionSpec> option_specs();
/// Throws OptionError when the options contradict each other.
void check_options(const Options& options);

/// What a cluster may wait for after faults, until a leader has committed an entry of its term.
[[nodiscard]] DeadlineTerms election_terms(const Options& options, const ScenarioDelays& delays);

/// All that a server knows before it starts. Shared by its copies; never changes.
struct Config {
  Options options;
  std::vector<NodeId> servers;  ///< all that may ever belong to the cluster, 1 to ServerSet::size_max; by rank
  Mutants<Mutant, mutants_max> mutants;
  RarePaths<Rare> rare_paths{};
  kv::AnyStateMachine machine = kv::AnyStateMachine::of(kv::Store());  ///< what the log drives, as it is at first
  std::vector<const Type*> types{};                                    ///< of the messages that it may hold
  std::vector<std::string> names{};                                    ///< of the servers, as operators call them
  /// The shortest of all servers: for so long after its word no other leader is elected. 0: all have this one's
  /// options.
  Duration election_timeout_min{};

  /// servers.size() if it is none. Complexity: linear.
  [[nodiscard]] std::uint32_t rank_of(NodeId node) const {
    std::uint32_t rank = 0;
    while (rank < servers.size() && servers[rank] != node) ++rank;
    return rank;
  }
  /// no_node if there is none.
  [[nodiscard]] NodeId server_called(std::string_view name) const {
    const auto at = std::find(names.begin(), names.end(), name);
    return at == names.end() ? no_node : servers[static_cast<std::size_t>(at - names.begin())];
  }
  /// Who votes on the first day.
  [[nodiscard]] const std::vector<NodeId>& founders() const {
    return options.members.empty() ? servers : options.members;
  }
};

/// For checkers, where servers have different options: the longest timers, the smallest limits, and each feature that
/// any server uses. REQUIRES: `servers` is not empty.
[[nodiscard]] std::shared_ptr<const Config> combined_config(
    const std::map<NodeId, std::shared_ptr<const Config>>& servers);

/// A snapshot's bytes, as they travel, and back. Throws BadBytes when nobody wrote them.
struct Snapshot;
[[nodiscard]] std::string bytes_of(const Snapshot& snapshot);
[[nodiscard]] Snapshot snapshot_of(const std::string& bytes, const Config& config);

/// The voters of a configuration by rank. REQUIRES: all are among config.servers.
[[nodiscard]] Voters voters_of(const Configuration& configuration, const Config& config);

}  // namespace orrery::raft
