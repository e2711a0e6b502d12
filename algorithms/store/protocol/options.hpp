// The store's knobs, and what one of its nodes is given at its boot.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/hashing/hash.hpp"
#include "algorithms/hashing/ring.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/system.hpp"
#include "algorithms/store/protocol/types.hpp"

namespace orrery::store {

class Layout;
struct Rules;

struct Options {
  std::uint32_t replicas = 3;
  std::uint32_t vnodes = 16;
  hashing::HashKind hash = hashing::HashKind::xxh64;
  Ratio weight{1'000'000'000};
  Duration heartbeat = std::chrono::milliseconds(100);
  Duration suspect_after = std::chrono::seconds(1);
  Duration retry = std::chrono::milliseconds(50);
  std::uint32_t batch = 16;
  std::uint32_t shown_keys = 48;
  Duration client_timeout = std::chrono::seconds(1);
  Duration client_retry = std::chrono::milliseconds(100);
};

/// The options as users set them.
[[nodiscard]] std::span<const OptionSpec> option_specs();
/// Throws OptionError when the options contradict each other.
void check_options(const Options& options);

/// All that a node knows before it starts. Shared by all nodes of a world; only its cache changes.
struct Config {
  Options options;                ///< for those that all nodes share
  std::vector<Options> per_node;  ///< by NodeId
  hashing::RingConfig ring;
  std::shared_ptr<const Rules> rules;
  NodeId coordinator = no_node;
  std::vector<NodeId> servers;  ///< the members of the first ring
  std::vector<NodeId> spares;   ///< storage nodes that join when they are told to
  std::vector<NodeId> routers;
  std::vector<std::string> names;  ///< of all nodes, by NodeId
  std::vector<std::string> zones;  ///< likewise; empty: a zone of its own
  /// The cache of layout_of(), oldest first.
  mutable std::vector<std::pair<View, std::shared_ptr<const Layout>>> recent_layouts;

  [[nodiscard]] const Options& of(NodeId node) const { return per_node[node.value]; }
  [[nodiscard]] std::vector<NodeId> storage() const;
  /// The first node of this node's zone, which stands for the zone. A node without one is a zone of its own.
  [[nodiscard]] NodeId zone_of(NodeId node) const;
};

}  // namespace orrery::store
