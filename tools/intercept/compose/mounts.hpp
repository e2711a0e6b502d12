// Reads what is mounted in a service's container: `volumes`, `tmpfs`, `secrets` and `configs`.
#pragma once

#include <vector>

#include "tools/intercept/compose/service.hpp"

namespace orrery::tools {

/// Adds to the service's mounts and obstacles. `settings`: its part of the model. Throws scenario::BadScenario.
void read_mounts(const scenario::JsonValue& settings, const ComposeModel& model, Service& service,
                 std::vector<LeftOut>& left_out);

}  // namespace orrery::tools
