// Converts the operations of jepsen.tests.kafka, which are lists of sends and polls on several keys, to those of the
// workload `log`.
#pragma once

#include <vector>

#include "tools/check/checkers/operation.hpp"

namespace orrery::tools {

/// Whether the value is a list such as `[["send", 1, 5], ["poll"]]`.
[[nodiscard]] bool has_kafka_steps(const checkers::Json& value);

/// `may_rebalance`: consumers subscribe, so their positions may change between operations. Throws FormatError.
[[nodiscard]] std::vector<checkers::Op> log_operations_of(const checkers::Op& op, bool may_rebalance);

}  // namespace orrery::tools
