// Who tells nodes to join and to leave, and tells them again until they answer.
#pragma once

#include <cstdint>
#include <vector>

#include "algorithms/membership/protocol/messages.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::membership {

/// What an operation asks for: `join` and `leave`, of the node that it is sent to.
struct Enter {
  ORRERY_DESCRIBE(Enter);
};
struct Depart {
  ORRERY_DESCRIBE(Depart);
};

struct OperatorFace {
  std::uint64_t orders = 0;  ///< given so far
  ORRERY_DESCRIBE_AS("SwimOperator", OperatorFace, orders);
};

struct OperatorState {
  std::uint64_t orders = 0;
  OperationId operation{};  ///< 0: none
  NodeId to = no_node;
  bool join = false;
  Monotonic deadline{};
  ORRERY_DESCRIBE_AS("SwimOperatorState", OperatorState, orders, operation, to, join, deadline);
};

class Operator final : public ProcessOf<Operator, OperatorWire> {
 public:
  void on_start(Context&, const Durable&) override {}
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  void on_operation(Context& context, const Operation& operation) override;
  void on(Context& context, NodeId from, const OrderTaken& taken);
  [[nodiscard]] OperatorFace face() const { return {state.orders}; }

  OperatorState state;
};

[[nodiscard]] std::vector<OperationSpec> membership_operations();

}  // namespace orrery::membership
