// The mutants of load balancing, and the rules that implement them.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::balancing {

[[nodiscard]] std::vector<MutantSpec> mutant_specs();

class Rules;
/// The rules, except for those that these mutants replace. Bit i stands for mutant i.
[[nodiscard]] std::shared_ptr<const Rules> rules_with(std::uint64_t mutants);

}  // namespace orrery::balancing
