// Linear search, which is enough for the few records in a checker's ghost state.
#pragma once

#include <algorithm>

namespace orrery::locking {

/// The first record that satisfies the predicate `is`, or null. Valid until `records` changes.
template <class Records, class Is>
[[nodiscard]] auto* find_where(Records& records, Is is) {
  const auto found = std::find_if(records.begin(), records.end(), is);
  return found == records.end() ? nullptr : &*found;
}

}  // namespace orrery::locking
