// Describes a service as a plain command line, from which clients.hpp infers its protocol, peers and durability.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/compose/service.hpp"

namespace orrery::tools {

/// `words`: what the service runs, with any entry point. `host_names`: the node for each name of a service.
[[nodiscard]] std::string outline_of(const Service& service, std::vector<std::string> words,
                                     std::span<const Replacement> host_names);

}  // namespace orrery::tools
