// The seeded bugs of the system "heartbeats".
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::membership {

[[nodiscard]] std::vector<MutantSpec> heartbeat_mutant_specs();

class WatcherRules;
/// The rules, except for those that these mutants replace. Bit i stands for mutant i.
[[nodiscard]] std::shared_ptr<const WatcherRules> watcher_rules_with(std::uint64_t mutants);

}  // namespace orrery::membership
