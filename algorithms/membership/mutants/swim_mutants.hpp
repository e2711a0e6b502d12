// Known ways to get SWIM wrong, as the testbed switches them on.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::membership {

[[nodiscard]] std::vector<MutantSpec> swim_mutant_specs();

class MemberRules;
/// The rules, except for those that these mutants replace. Bit i stands for mutant i.
[[nodiscard]] std::shared_ptr<const MemberRules> member_rules_with(std::uint64_t mutants);

}  // namespace orrery::membership
