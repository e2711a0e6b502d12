// Turns services into jobs. Compose does not say which services end, so those must be recognized or named.
#pragma once

#include <string>

#include "tools/intercept/compose/program_node.hpp"

namespace orrery::tools {

/// Returns null if there is no such service or node.
[[nodiscard]] ProgramNode* node_of_service(ProgramNodes& programs, const std::string& name);

/// Decides the roles that the user has not given, and adds a note for each guess. tools/docs/reference/compose.md has
/// the rules.
void infer_jobs(ProgramNodes& programs);

/// Puts the setup jobs in an order in which they can run, and derives `waits_for` from the dependencies.
void settle_start_order(ProgramNodes& programs);

}  // namespace orrery::tools
