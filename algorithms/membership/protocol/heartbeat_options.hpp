// The options of the system "heartbeats", and the configuration that its nodes share.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "algorithms/membership/protocol/detectors.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::membership {

enum class DetectorKind : std::uint8_t { timeout, chen, phi_akka, phi_cassandra };
inline constexpr std::array<std::string_view, 4> detector_kind_names{"timeout", "chen", "phi-akka", "phi-cassandra"};
constexpr std::span<const std::string_view> names_of(DetectorKind) { return detector_kind_names; }

/// Products whose own values an option can take.
enum class HeartbeatPreset : std::uint8_t { none, cassandra_4 };
inline constexpr std::array<std::string_view, 2> heartbeat_preset_names{"none", "cassandra-4.0"};
constexpr std::span<const std::string_view> names_of(HeartbeatPreset) { return heartbeat_preset_names; }

struct HeartbeatOptions {
  DetectorKind detector = DetectorKind::timeout;
  Duration interval = std::chrono::seconds(1);
  Duration timeout = std::chrono::seconds(3);
  Duration margin = std::chrono::milliseconds(500);
  Ratio threshold{8'000'000'000};
  Duration acceptable_pause = std::chrono::seconds(3);
  Duration min_deviation = std::chrono::milliseconds(100);
  Duration longest_interval = std::chrono::seconds(20);
  std::uint32_t window = 1000;
  Duration first_wait = std::chrono::seconds(10);
  HeartbeatPreset preset = HeartbeatPreset::none;

  /// These call the chosen detector.
  void hear(Arrivals& arrivals, std::uint64_t sequence, Monotonic now) const;
  [[nodiscard]] Monotonic suspects_from(const Arrivals& heard) const;
};

[[nodiscard]] std::span<const OptionSpec> heartbeat_option_specs();
/// Throws OptionError when the options contradict each other.
void check_options(const HeartbeatOptions& options);
/// How long the chosen detector bears the silence of a node that it has heard, at most.
[[nodiscard]] Duration patience_most(const HeartbeatOptions& options);

class WatcherRules;

/// Shared by all nodes of a world; never changes.
struct HeartbeatConfig {
  std::vector<HeartbeatOptions> options;  ///< by node
  std::shared_ptr<const WatcherRules> rules;
  std::vector<NodeId> servers;
  std::uint32_t node_count = 0;

  /// The observer's options, with the `interval` of the node that it monitors.
  [[nodiscard]] HeartbeatOptions options_for(NodeId observer, NodeId sender) const;
};

}  // namespace orrery::membership
