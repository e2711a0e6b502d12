// Pinned seeds: a test that needs a failing seed first tries the one that failed last time, and searches only if that
// one no longer fails. So a change of digests costs time, and never a check.
//
// The pins are in tests/golden/pinned_seeds.txt, which `tools/test --update-pins` rewrites.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace orrery::pins {

/// Returns whether `is_wanted` accepts a seed from 1 to `seed_max`. If so, its last call was with that seed.
/// `name` is one line, and identifies this search among those of all tests.
[[nodiscard]] bool find_seed(const std::string& name, std::uint64_t seed_max,
                             const std::function<bool(std::uint64_t)>& is_wanted);

/// The two halves of find_seed(), for a test that leaves the search to a command.
[[nodiscard]] std::optional<std::uint64_t> pinned_seed(const std::string& name, std::uint64_t seed_max);
void print_new_pin(const std::string& name, std::uint64_t seed);

}  // namespace orrery::pins
