// Executes the runs of one stage in separate worker processes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/engine/fuzz/seeds.hpp"
#include "tools/teach/labs/grader/grade.hpp"

namespace orrery::labs {

/// The variants of a stage's scenario. Never empty.
using Tests = std::vector<scenario::Scenario>;

/// Seeds cycle through the tests, and seed 1 gets the first.
[[nodiscard]] const scenario::Scenario& test_of(const Tests& tests, std::uint64_t seed);

/// The failure of the first failing seed, regardless of `jobs`, without a hint. REQUIRES: the seed range is bounded.
[[nodiscard]] std::optional<Failure> first_failure(const Tests& tests, const campaign::Seeds& seeds, unsigned jobs);

/// The run of a seed as a scenario that needs no other file.
[[nodiscard]] std::string scenario_of_run(const Tests& tests, std::uint64_t seed);

}  // namespace orrery::labs
