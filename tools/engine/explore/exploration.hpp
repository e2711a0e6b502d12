// Runs one model checking search from start to finish. One process stores the digests of all states. It expands states
// itself or hands them to worker processes, and the result is the same either way.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <vector>

#include "sim/explore/move.hpp"
#include "sim/explore/search.hpp"
#include "tools/engine/explore/start.hpp"

namespace orrery::tools {

/// How far a search has come.
struct SearchCounts {
  std::uint64_t states = 0;
  std::uint64_t waiting = 0;
  std::uint64_t transitions = 0;
  std::uint64_t left_out = 0;         ///< transitions skipped as reorderings; fewer with several processes
  std::uint64_t events = 0;           ///< executed by the real code; several processes repeat a few
  std::vector<std::uint64_t> levels;  ///< states by depth
  std::uint64_t bytes = 0;            ///< memory used by the states
  std::uint64_t on_disk = 0;          ///< the part of `bytes` that is on disk
  std::uint64_t resumed = 0;          ///< states loaded from a saved search
  explore::CheckerUse checkers{};
};

struct SearchLimits {
  explore::Order order = explore::Order::breadth;
  std::uint32_t depth = std::numeric_limits<std::uint32_t>::max();
  std::uint64_t states = std::numeric_limits<std::uint64_t>::max();  ///< expansion stops at this number of states
  std::chrono::milliseconds time{0};                                 ///< 0: none
  std::uint64_t memory = std::uint64_t{4} << 30U;  ///< bytes: half for the states, half for cached moves
  unsigned jobs = 1;
  bool reduces = true;           ///< breadth-first only: explore one order of independent moves
  bool proves = true;            ///< false: only a counterexample is of interest
  std::uint64_t first_walk = 0;  ///< the first walk's number; walks count a state at every visit
  std::string keep{};            ///< the file to resume from, and to save an unfinished search to; empty: none
  bool (*interrupted)() = nullptr;
  std::function<void(const SearchCounts& counts)> progress{};  ///< called once per second
  bool samples = true;  ///< of a proof: what is too wide to enumerate is tried in random walks
};

struct Exploration {
  enum class End : std::uint8_t { exhausted, found, depth, states, time, interrupted, unchecked };
  End end{};
  SearchCounts counts;
  std::vector<explore::Act> acts{};  ///< found: the run that fails
  bool ignored_order = false;        ///< see StateEquivalence::ignores_order
  bool is_shortest = false;          ///< found: no shorter run fails, of those that were enumerated
  std::uint64_t sampling_walks = 0;  ///< that followed a complete search
};

/// The system's invariants that the scenario names one by one, rather than in a group.
[[nodiscard]] explore::InvariantSet named_invariants(const SearchStart& start);

/// Throws BadInput, Nondeterminism if equal states behave differently, and Defect if a worker process dies.
[[nodiscard]] Exploration explore_from(const SearchStart& start, const SearchLimits& limits);

/// Estimates the total number of states from the growth of a breadth-first search's levels. Returns nullopt while they
/// grow too fast for an estimate.
[[nodiscard]] std::optional<std::uint64_t> estimated_states(const SearchCounts& counts);

}  // namespace orrery::tools
