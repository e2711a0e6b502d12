// Turns services into jobs. Compose has no notion of a test, so a service that is one must be recognized or named.
#pragma once

#include <string>
#include <vector>

#include "tools/intercept/compose/nodes.hpp"

namespace orrery::tools {

/// The services that look like tests. Such a service listens on no known port, has no restart policy, and nothing
/// depends on it. It also has a name such as `e2e_tests`, or depends on a server that is not a database.
[[nodiscard]] std::vector<std::string> test_services(const ProgramNodes& programs);

/// Returns null if there is no such service. The name may be written as in the Compose file: `load-test`.
[[nodiscard]] ProgramNode* node_of_service(ProgramNodes& programs, std::string name);

/// Puts the setup jobs in an order in which they can run. Then removes from `waits_for` what a scenario cannot or need
/// not say: skipped services, drivers and final checks, and the dependencies of jobs, which wait for the servers
/// anyway.
void settle_start_order(ProgramNodes& programs);

}  // namespace orrery::tools
