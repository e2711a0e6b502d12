// Raft as the world knows it: five servers, clients of a key-value store, claims and mutants.
#pragma once

#include <string>

#include "algorithms/process/system.hpp"

namespace orrery::raft {

/// The system "raft". Its parts are made by its `bind`.
[[nodiscard]] const System& system();

/// Such as "2 of 4 voters are left". Empty if a majority is in service.
[[nodiscard]] std::string voters_left(const WorldView& world);

}  // namespace orrery::raft
