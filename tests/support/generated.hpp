// Checks a system's declarations against the runs of its generated scenarios.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery::generated {

/// The failures among the generated scenarios of seeds 1 to `seeds`, one a line.
[[nodiscard]] std::string failures(const System& system, std::uint64_t seeds);

/// The property that a generated scenario violates with this mutant and without reference models; empty if none.
[[nodiscard]] std::string violation(const System& system, const std::string& mutant, std::uint64_t seed);

/// The options that change no run among the first seeds, one a line. An option that is local to a node must also have
/// an effect in `per_node`, on each kind of node that it names.
[[nodiscard]] std::string options_without_effect(const System& system, std::uint64_t seeds_max);

/// The settings that the loader reports as having no effect, but that change a run, one a line.
[[nodiscard]] std::string wrong_warnings(const System& system, std::uint64_t seeds);

}  // namespace orrery::generated
