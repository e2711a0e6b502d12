// What a search through all orders of events may know of Raft.
#pragma once

#include "algorithms/process/exploring.hpp"

namespace orrery::raft {

[[nodiscard]] const Exploring& exploring();

}  // namespace orrery::raft
