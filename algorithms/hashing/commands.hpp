// What an operator asks of whoever keeps a placement: let this node join, let it leave, change its weight. Nodes are
// named as the scenario names them.
#pragma once

#include <string>
#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::hashing {

struct Join {
  std::string node;
  ORRERY_DESCRIBE(Join, node);
};
struct Leave {
  std::string node;
  ORRERY_DESCRIBE(Leave, node);
};
struct Reweigh {
  std::string node;
  Ratio weight{};
  ORRERY_DESCRIBE(Reweigh, node, weight);
};

/// `join`, `leave` and `weight`.
[[nodiscard]] std::vector<OperationSpec> operations();
/// The workload `membership`: these commands, for random nodes.
[[nodiscard]] WorkloadSpec membership_workload();
/// The types of the commands.
[[nodiscard]] std::vector<const Type*> command_types();
/// Whether it is one of them.
[[nodiscard]] bool is_command(const Message& message);
/// As an operation says it: `join n6`. Empty for anything else.
[[nodiscard]] std::string command_text(const Message& command);
/// In a history such a command writes an object that nobody reads. REQUIRES: is_command(command).
[[nodiscard]] HistoryCall history_call(const Message& command);

}  // namespace orrery::hashing
