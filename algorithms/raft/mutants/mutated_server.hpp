// The seeded bugs that override no rule: a wrapper filters the inputs and the effects of a correct server.
#pragma once

#include <memory>

#include "algorithms/raft/options.hpp"

namespace orrery::raft {

/// A plain Server unless one of these mutants is enabled.
[[nodiscard]] std::unique_ptr<Process> make_server(std::shared_ptr<const Config> config, NodeId self);

/// Whether the process is a Server, with or without that wrapper, and not one that only embeds or mirrors a Server.
[[nodiscard]] bool runs_server(const Process& process);

}  // namespace orrery::raft
