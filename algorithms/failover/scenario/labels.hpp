// What diagrams call the messages and facts of failover.
#pragma once

#include <vector>

#include "algorithms/process/showing.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::failover {

[[nodiscard]] std::vector<MessageSpec> message_specs();
[[nodiscard]] std::vector<FactSpec> fact_specs();
/// Types found in journals and inside messages.
[[nodiscard]] std::vector<const Type*> record_types();
[[nodiscard]] const Showing& showing();

}  // namespace orrery::failover
