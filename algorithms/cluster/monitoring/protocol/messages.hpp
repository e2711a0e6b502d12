// What nodes tell their monitor, and what it tells those who give them work.
#pragma once

#include <cstdint>
#include <variant>

#include "algorithms/cluster/monitoring/protocol/types.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::monitoring {

/// A node to a monitor. Each boot has its own id, and of one boot later reports have greater sequence numbers, from 1:
/// one that was overtaken on its way says nothing any more.
struct Report {
  std::uint64_t boot = 0;
  std::uint64_t sequence = 0;
  Sample sample;
  ORRERY_DESCRIBE(Report, boot, sequence, sample);
};
/// A monitor to a balancer: how a node stands. Numbered as reports are.
struct Standing {
  NodeId node{};
  NodeState state{};
  bool out = false;        ///< it should get no work: for its state, or because it flaps
  std::uint64_t boot = 0;  ///< of the monitor
  std::uint64_t number = 0;
  ORRERY_DESCRIBE(Standing, node, state, out, boot, number);
};
/// A monitor to a node that it has called under memory pressure for long enough: start again.
struct Recycle {
  std::uint64_t boot = 0;  ///< of the node, so that a repeated or delayed request restarts it only once
  ORRERY_DESCRIBE(Recycle, boot);
};

using MonitorWire = std::variant<Report>;

/// What a node keeps on its disk about its disk.
struct DiskUsed {
  std::uint64_t written = 0;  ///< KiB
  ORRERY_DESCRIBE(DiskUsed, written);
};

}  // namespace orrery::monitoring
