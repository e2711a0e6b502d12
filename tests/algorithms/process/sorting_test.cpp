// sort_stably() against std::ranges::stable_sort.
#include "algorithms/process/sorting.hpp"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

namespace orrery::sorting_test {

TEST_CASE("sort_stably gives the order of the standard library's stable sort") {
  using Item = std::pair<std::size_t, std::string>;
  for (std::size_t count = 0; count < 100; ++count) {
    std::mt19937_64 random(count);
    std::vector<Item> items;
    items.reserve(count);
    for (std::size_t i = 0; i < count; ++i) items.emplace_back(random() % (1 + count / 3), std::to_string(i));
    std::vector<Item> expected = items;
    std::ranges::stable_sort(expected, std::greater(), &Item::first);
    sort_stably(items, std::greater(), &Item::first);
    CHECK(items == expected);
  }
}

}  // namespace orrery::sorting_test
