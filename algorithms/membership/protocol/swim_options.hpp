// What a world of SWIM members is set to, and what follows from it: time-outs and counts by the size of the cluster.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "algorithms/membership/protocol/types.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::membership {

enum class ProbeChoice : std::uint8_t {
  round_robin,  ///< a shuffled list, shuffled anew in every round
  random,       ///< any member, each time
  sorted,       ///< by their ids: what a list is that nobody has shuffled
};

struct SwimOptions {
  Duration period = std::chrono::seconds(1);
  Duration ping_timeout = std::chrono::milliseconds(500);
  std::uint32_t indirect = 3;
  Duration suspicion{};
  std::uint32_t suspicion_mult = 4;
  ProbeChoice probe_order = ProbeChoice::round_robin;
  std::uint32_t lambda = 3;
  std::uint32_t piggyback = 8;
  Duration reconnect = std::chrono::seconds(5);
  bool local_health = false;
  std::uint32_t health_max = 8;
  bool dynamic_suspicion = false;
  std::uint32_t suspicion_max_mult = 6;
  bool buddy = false;
  Duration gossip_interval{};
  std::uint32_t gossip_nodes = 3;
  std::uint32_t retransmit_mult = 0;
  Duration push_pull{};

  /// The least and the greatest time that a suspect has, with so many members.
  [[nodiscard]] Duration suspicion_min_of(std::uint32_t members) const;
  [[nodiscard]] Duration suspicion_max_of(std::uint32_t members) const;
  /// How many accusers besides the first make a suspicion run out as soon as it can (memberlist: the multiplier - 2).
  [[nodiscard]] std::uint32_t confirmations_expected(std::uint32_t members) const;
};

[[nodiscard]] std::span<const OptionSpec> swim_option_specs();
/// Throws OptionError when the options contradict each other.
void check_options(const SwimOptions& options);

class MemberRules;

/// Shared by all nodes of a world; never changes.
struct SwimConfig {
  std::vector<SwimOptions> options;  ///< by node
  std::shared_ptr<const MemberRules> rules;
  std::vector<NodeId> founders;    ///< members from the beginning, in rank order; who joins later asks one of them
  std::uint32_t node_count = 0;    ///< of all nodes, of whatever kind
  std::uint32_t most_members = 0;  ///< founders and spares: all that may ever be members
  Chunked<Entry> first_view;       ///< what a founder knows at first, by node: its copies share it

  [[nodiscard]] bool is_founder(NodeId node) const;
};

}  // namespace orrery::membership
