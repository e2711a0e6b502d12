// Finds the items of a list that a failure needs, by leaving them out and checking again.
#pragma once

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

namespace orrery::detail {

/// Returns a short sublist for which `fails` is true, or nullopt if it is false for the whole list. Calls it about 100
/// times at most. The shortest suffix is found first, because items often cancel out only in pairs, such as entering
/// and leaving a critical section.
template <class Item, class Fails>
[[nodiscard]] std::optional<std::vector<Item>> needed_items(const std::vector<Item>& all, const Fails& fails) {
  if (!fails(all)) return std::nullopt;
  std::vector<Item> needed = all;
  int trials_left = 100;
  const auto try_without = [&](std::size_t first, std::size_t count) {
    std::vector<Item> fewer;
    for (std::size_t i = 0; i < needed.size(); ++i)
      if (i < first || i >= first + count) fewer.push_back(needed[i]);
    if (--trials_left < 0 || !fails(fewer)) return false;
    needed = std::move(fewer);
    return true;
  };
  for (std::size_t suffix = 0; suffix < all.size(); suffix += 1 + suffix / 4)
    if (try_without(0, all.size() - suffix)) break;
  for (std::size_t chunk = needed.size(); chunk > 1;) {
    chunk = (chunk + 1) / 2;
    const std::size_t stride = chunk <= 2 ? 1 : chunk;
    for (std::size_t first = 0; first < needed.size() && trials_left > 0;)
      if (!try_without(first, chunk)) first += stride;
  }
  return needed;
}

}  // namespace orrery::detail
