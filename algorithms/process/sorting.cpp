#include "algorithms/process/sorting.hpp"

#include <algorithm>
#include <numeric>

namespace orrery {

void detail::sort_stably(Sortable& items, std::size_t count) {
  std::vector<std::size_t> source(count);  // where the item for each place is now
  std::iota(source.begin(), source.end(), std::size_t{0});
  std::ranges::stable_sort(source, [&](std::size_t a, std::size_t b) { return items.is_before(a, b); });
  for (std::size_t start = 0; start < count; ++start) {  // one cycle of the permutation at a time
    std::size_t place = start;
    while (source[place] != start) {
      items.swap(place, source[place]);
      place = std::exchange(source[place], place);
    }
    source[place] = place;
  }
}

}  // namespace orrery
