// The search for an order of the versions that no read shows. To decide whether there is one without a cycle is
// NP-complete (Papadimitriou, JACM 1979); in the histories of real systems nearly all of it follows from time.
#pragma once

#include <cstdint>
#include <vector>

#include "algorithms/isolation/inference.hpp"

namespace orrery::isolation {

enum class Verdict : std::uint8_t { yes, no, unknown };

struct Searched {
  Verdict verdict = Verdict::unknown;  ///< unknown: it took too long
  std::vector<Cycle> cases{};          ///< no: the first of the cycles that between them cover every order
  std::uint64_t count = 0;             ///< how many these are in all
};

/// Whether some order of Inferred::unordered leaves the model without a cycle. REQUIRES: the graph has none by itself;
/// the level is snapshot isolation or above.
[[nodiscard]] Searched search_versions(const History& history, const Inferred& inferred, Model model);

}  // namespace orrery::isolation
