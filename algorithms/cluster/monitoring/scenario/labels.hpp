// What diagrams write beside the messages and facts of monitoring.
#pragma once

#include <vector>

#include "algorithms/process/showing.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::monitoring {

[[nodiscard]] std::vector<MessageSpec> message_specs();
[[nodiscard]] std::vector<FactSpec> fact_specs();
[[nodiscard]] std::vector<IntervalSpec> interval_specs();
[[nodiscard]] GaugesSpec gauges_spec();

}  // namespace orrery::monitoring
