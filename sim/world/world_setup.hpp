// The setup of a world is everything that does not change during a run: the system under test, its nodes, the network
// without faults, the workloads, and the source of random choices.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/system.hpp"
#include "sim/world/choice_sources.hpp"
#include "sim/world/network.hpp"
#include "sim/world/workload.hpp"

namespace orrery::sim {

struct NodeSetup {
  std::string name;
  bool server = true;
  Spread sync = Spread::uniform(std::chrono::microseconds(500), std::chrono::microseconds(2000));
  std::optional<std::uint64_t> disk_size{};  ///< bytes; absent: it never runs full
  std::vector<Message> initial{};            ///< records that are durable before the first boot
  Duration wall_offset{};
  std::int64_t drift_ppm = 0;
  std::string group{};       ///< which of System::added it belongs to; then it is neither server nor client
  bool disk_blocks = false;  ///< a stalled sync blocks the process
  /// If not null, makes the random choices of the node's code during its first boot.
  std::shared_ptr<const ChoiceSource> boot_choices{};
  /// `server`, `client`, or its group.
  [[nodiscard]] std::string_view kind() const {
    if (!group.empty()) return group;
    return server ? "server" : "client";
  }
};

/// How one property is checked.
struct ClaimSetup {
  std::string name;
  bool ignored = false;
  std::optional<Duration> within;
  bool is_named = false;  ///< see Verdicts::is_named()
};

/// Forks share it.
struct WorldSetup {
  const System* system = nullptr;
  SystemSetup system_setup;
  Parts parts;  ///< of system->bind(system_setup)
  std::vector<NodeSetup> nodes;
  LinkParameters network;
  std::vector<std::pair<std::vector<Link>, LinkChange>> links;
  std::vector<StreamSetup> streams;
  std::vector<ClaimSetup> claims;  ///< the properties that are ignored, or have a time limit of their own
  std::shared_ptr<const ChoiceSource> choices;
  bool keep_history = true;   ///< remember each operation
  bool linearizable = false;  ///< check the history of the clients' operations; REQUIRES: the system has a model of it
  bool is_history_optional = false;  ///< only Parts::linearizable_if asks for that, so the checker may give up
  bool follows_real_nodes = false;  ///< its servers replay what nodes outside the simulator did

  /// A fresh process for the node, as at each boot.
  [[nodiscard]] std::unique_ptr<Process> make_process(NodeId node) const {
    if (!nodes[node.value].group.empty()) return parts.added(node);
    return nodes[node.value].server ? parts.server(node) : parts.client(node);
  }
};

}  // namespace orrery::sim
