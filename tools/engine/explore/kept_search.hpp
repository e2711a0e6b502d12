// Saves a search to a file so that it can be resumed. Its digests are valid only for the same build and search
// parameters.
#pragma once

#include <cstdint>
#include <string>

#include "sim/explore/search.hpp"

namespace orrery::tools {

/// Writes the file atomically. `question`: a hash of everything that determines the state space. Throws BadInput.
void keep_search(const std::string& path, std::uint64_t question, const explore::Search& search);
/// Returns false if the file does not exist. Throws BadInput if it is corrupt or has a different `question`.
bool resume_search(const std::string& path, std::uint64_t question, explore::Search& search);

}  // namespace orrery::tools
