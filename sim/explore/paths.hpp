// What a search and those who expand its states say to each other. Plain numbers, so that they may be processes.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/explore/budget.hpp"

namespace orrery::explore {

/// One of the ways to go on from a state: the place of a move among the state's, and of the answers to its picks.
using Choice = std::uint32_t;
inline constexpr unsigned answer_bits = 12;
[[nodiscard]] constexpr Choice choice_of(std::uint32_t move, std::uint32_t answers) {
  return move << answer_bits | answers;
}

/// Paths from the root, each as: how many choices of the one before it keeps, how many follow, and those.
using Paths = std::vector<std::uint32_t>;

struct Successor {
  std::uint64_t digest = 0;  ///< of all but `used`
  Costs used{};
  std::uint32_t of = 0;  ///< which of the paths
  Choice choice = 0;
  std::uint32_t look = 0;   ///< a hash of all faces
  std::uint32_t fails = 0;  ///< 1: a claim falls on the way there, or an assumption of the code
};

struct Expansion {
  std::vector<Successor> successors;
  std::uint64_t left_out = 0;  ///< moves that lead where another order has led
  std::uint64_t events = 0;    ///< moves that were made in a world, to be judged or on the way to one
};

}  // namespace orrery::explore
