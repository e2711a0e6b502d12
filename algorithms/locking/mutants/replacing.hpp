// Adds the rule that a mutant replaces to its description, so that `orrery describe` leads to the code.
#pragma once

#include <string_view>

#include "algorithms/process/system.hpp"

namespace orrery::locking {

[[nodiscard]] inline MutantSpec replacing(std::string_view rule, MutantSpec spec) {
  spec.source.append(". Replaces the rule ").append(rule);
  return spec;
}

}  // namespace orrery::locking
