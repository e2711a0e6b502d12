// Searches in a checker's ghost state. Linear search is for records that end with their request or hold, which are few.
// Records that accumulate during a run belong in a map.
#pragma once

#include <algorithm>

namespace orrery::locking {

/// The first record that satisfies the predicate `is`, or null. Valid until `records` changes.
template <class Records, class Is>
[[nodiscard]] auto* find_where(Records& records, Is is) {
  const auto found = std::find_if(records.begin(), records.end(), is);
  return found == records.end() ? nullptr : &*found;
}

/// The value of `key`, or null. Valid until it is erased.
template <class Map>
[[nodiscard]] auto* find_value(Map& map, const typename Map::key_type& key) {
  const auto found = map.find(key);
  return found == map.end() ? nullptr : &found->second;
}

}  // namespace orrery::locking
