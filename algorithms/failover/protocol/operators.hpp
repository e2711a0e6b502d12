// Planned handovers: an operator asks the monitors to make a node the primary of its shard while the current primary is
// healthy. That primary accepts no writes until its successor has its whole log. The request is retried at the next
// monitor until one confirms it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/context.hpp"
#include "algorithms/process/operation.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::failover {

/// What the operation `transfer` asks for.
struct MakePrimary {
  std::string node;
  ORRERY_DESCRIBE(MakePrimary, node);
};

struct OrderUnderWay {
  OperationId operation{};
  std::uint64_t number = 0;
  NodeId to = no_node;
  std::uint32_t asked = 0;  ///< number of attempts
  Monotonic deadline{};
  Monotonic due{};  ///< when it retries or gives up
  ORRERY_DESCRIBE_AS("TransferUnderWay", OrderUnderWay, operation, number, to, asked, deadline, due);
};

/// A client's pending handover requests.
struct Orders {
  std::uint64_t given = 0;
  std::vector<OrderUnderWay> under_way;
  ORRERY_DESCRIBE_AS("TransferOrders", Orders, given, under_way);

  void begin(Context& context, const Config& config, const Operation& operation);
  void take(Context& context, const TransferDone& done);
  /// Call this once the time due() is reached.
  void wake(Context& context, const Config& config);
  /// When wake() must be called next; max if never.
  [[nodiscard]] Monotonic due() const;
};

[[nodiscard]] std::vector<OperationSpec> operators_operations();
/// Operators who hand the shards over from one node to another.
[[nodiscard]] WorkloadSpec operators_workload();

}  // namespace orrery::failover
