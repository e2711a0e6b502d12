// Which isolation models a history of transactions has, and why not the others. README.md beside this file says how.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "algorithms/isolation/version_search.hpp"

namespace orrery::isolation {

struct Checked {
  std::array<Verdict, models.size()> verdicts{};  ///< in the order of `models`
  std::vector<Anomaly> anomalies;                 ///< one of each name; those that break weaker models first
  std::vector<std::string> given_up;              ///< names of cycles that may be there too; no verdict hangs on them

  [[nodiscard]] Verdict verdict(Model model) const { return verdicts.at(place_of(model)); }
  /// The first that the model forbids; null: none.
  [[nodiscard]] const Anomaly* against(Model model) const;
  /// Those that hold, and that no other implies which holds.
  [[nodiscard]] std::vector<Model> strongest_held() const;
  /// Those that don't, and that imply no other which doesn't.
  [[nodiscard]] std::vector<Model> weakest_broken() const;
};

/// Throws WrittenTwice. The same history gives the same answer on every machine: work is counted, not timed.
[[nodiscard]] Checked check(const History& history, const Assumptions& assumptions = {});

}  // namespace orrery::isolation
