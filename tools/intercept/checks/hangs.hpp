// Says what a program that makes no progress is waiting for. The cause goes into the failure signature, so that a
// campaign keeps different hangs apart and a frequent one does not hide the others.
#pragma once

#include <string>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "tools/intercept/checks/client_answers.hpp"

namespace orrery::programs {

struct Hang {
  NodeId node = no_node;
  std::string cause;        ///< without times or names, so it is the same in every seed
  std::string description;  ///< what follows the program's name in a sentence
};

/// REQUIRES: the node runs a program, and has booted.
[[nodiscard]] Hang hang_of(const WorldView& world, NodeId node, const ClientAnswers& answers, Duration now);

/// The requests that will never be answered, because the server no longer has their connection and the client has not
/// noticed.
[[nodiscard]] std::vector<Hang> half_open_waits(const WorldView& world, const ClientAnswers& answers, Duration now);

}  // namespace orrery::programs
