// Reads the pinned seeds, and prints new ones in the form that tools/dev/testing/pins.py collects.
#include "tests/support/pins.hpp"

#include <fstream>
#include <iostream>

namespace orrery::pins {

std::optional<std::uint64_t> pinned_seed(const std::string& name, std::uint64_t seed_max) {
  const std::string start = name + " = ";
  std::ifstream file("tests/golden/pinned_seeds.txt");
  for (std::string line; std::getline(file, line);) {
    if (!line.starts_with(start)) continue;
    // A pin that the search would not reach could make a test pass that fails without it.
    if (const std::uint64_t seed = std::stoull(line.substr(start.size())); seed >= 1 && seed <= seed_max) return seed;
  }
  return std::nullopt;
}

void print_new_pin(const std::string& name, std::uint64_t seed) {
  std::cout << "new pin: " << name << " = " << seed << '\n' << std::flush;
}

bool find_seed(const std::string& name, std::uint64_t seed_max, const std::function<bool(std::uint64_t)>& is_wanted) {
  const std::optional<std::uint64_t> pinned = pinned_seed(name, seed_max);
  if (pinned && is_wanted(*pinned)) return true;
  for (std::uint64_t seed = 1; seed <= seed_max; ++seed) {
    if (seed == pinned || !is_wanted(seed)) continue;
    print_new_pin(name, seed);
    return true;
  }
  return false;
}

}  // namespace orrery::pins
