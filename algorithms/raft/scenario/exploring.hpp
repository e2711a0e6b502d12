// What the model checker (`orrery explore`) may assume about Raft to reduce the state space.
#pragma once

#include "algorithms/process/exploring.hpp"

namespace orrery::raft {

[[nodiscard]] const Exploring& exploring();

}  // namespace orrery::raft
