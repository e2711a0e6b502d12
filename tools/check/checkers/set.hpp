// What became of each element of a grow-only set, by the rules of jepsen.checker/set-full.
#pragma once

#include <map>

#include "tools/check/checkers/operation.hpp"

namespace orrery::checkers {

/// "Last" refers to the order in which the reads were invoked.
struct ElementFate {
  const Op* addition = nullptr;  ///< the first attempt
  Point attempted{};             ///< when the first attempt that did not fail began
  Point known{};                 ///< when its addition, or a read that contains it, first completed
  const Op* last_present = nullptr;
  const Op* last_absent = nullptr;
  const Op* last_final_absent = nullptr;

  /// Whether `read`, which lacks the element or is null, began after the element was known.
  [[nodiscard]] bool was_missed_by(const Op* read) const {
    return read != nullptr && known.order < read->invoked.order;
  }
  /// Whether an addition that did not fail began in time for `read` to contain the element.
  [[nodiscard]] bool may_be_seen_by(const Op& read) const { return attempted.order < read.ended.order; }
  /// Whether the last read contains it.
  [[nodiscard]] bool is_stable() const {
    return last_present != nullptr &&
           (last_absent == nullptr || last_absent->invoked.order < last_present->invoked.order);
  }
  [[nodiscard]] bool is_lost() const { return !is_stable() && was_missed_by(last_absent); }
};

/// For each element that some `add` has as its value.
[[nodiscard]] std::map<Json, ElementFate> element_fates(const Ops& ops);

}  // namespace orrery::checkers
