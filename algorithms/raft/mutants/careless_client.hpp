// Client mutants for Raft. kv::Client knows nothing about Raft's mutants, so a wrapper adds the seeded bug.
#pragma once

#include <memory>

#include "algorithms/kv/client.hpp"
#include "algorithms/raft/mutants.hpp"

namespace orrery::raft {

/// A plain kv::Client unless a client mutant is enabled.
[[nodiscard]] std::unique_ptr<Process> make_client(std::shared_ptr<const kv::ClientConfig> config,
                                                   const Mutants<Mutant, mutants_max>& mutants);

}  // namespace orrery::raft
