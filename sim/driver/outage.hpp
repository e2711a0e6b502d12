// Says in the user's terms what the faults that never end have done to a system. The words are System::outage_texts.
#pragma once

#include <string>
#include <string_view>

#include "sim/plan/plan.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// Why this liveness property is not promised now. Empty if all nodes but the clients run and can reach each other.
[[nodiscard]] std::string lasting_outage(const Plan& plan, const World& world, std::string_view property);

}  // namespace orrery::sim
