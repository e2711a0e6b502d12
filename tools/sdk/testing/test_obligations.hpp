// The obligations of a C++ test: each property and each lambda that its author wrote.
#pragma once

#include <vector>

#include "sim/plan/doubts.hpp"
#include "sim/world/world.hpp"
#include "tools/sdk/testing/definition.hpp"

namespace orrery::detail {

/// For a run that has ended.
void list_obligations_of_run(const TestDefinition& test, const sim::World& world, sim::ObligationWriter& list);

/// For a search by the model checker, which reads Property::was_called. It had to check the properties `owed`.
void list_obligations_of_search(const TestDefinition& test, const std::vector<Property>& owed,
                                const ExploreLimits& limits, bool is_complete, sim::ObligationWriter& list);

}  // namespace orrery::detail
