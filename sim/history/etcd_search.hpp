// The search for an order of a record of etcd. It goes from revision to revision, and has a choice only at a gap and
// while a changer is open (etcd_survey.hpp); what only observes takes effect as soon as it can, as in search.hpp. A
// range is compared when the store reaches the revision that it looked at, so that no older states are kept.
// Configurations that led nowhere are remembered, without what no answer can tell apart.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>

#include "sim/history/etcd_store.hpp"
#include "sim/history/etcd_survey.hpp"

namespace orrery::history::etcd {

inline constexpr Revision no_horizon = std::numeric_limits<Revision>::max();

struct Task {
  Revision goal = no_horizon;     ///< it is done when all answers up to this revision have their place
  Revision horizon = no_horizon;  ///< of its Sightings
  /// An unanswered transaction may take effect again and again. Far fewer configurations differ then; `no` is still
  /// certain, `yes` is not.
  bool may_repeat = false;
  std::uint64_t steps = 0;  ///< requests that it may try before it gives up
  Revision muted = 0;       ///< its Sightings leave out the answers about this revision
};

/// What ended the order that came furthest.
struct Objection {
  std::uint32_t request = nobody;
  Revision reached = 0;  ///< the revision that could not be completed
  Revision at = 0;       ///< of the store that contradicts the request
  Mismatch mismatch;
  Revision authored = 0;         ///< the revision that Mismatch::author made in that order; 0: none
  std::uint32_t maker = nobody;  ///< of the revision `at`, in that order
};

struct Searched {
  Verdict verdict = Verdict::yes;
  std::uint64_t steps = 0;
  std::optional<Objection> objection;  ///< no: always
};

/// REQUIRES: no revision has two writers, and none is told that is lower than Survey::first, or equal and written.
/// Complexity: O(n log n) while the sightings leave one request for each gap; else exponential in the worst case.
[[nodiscard]] Searched search(const Survey& survey, const Task& task);

}  // namespace orrery::history::etcd
