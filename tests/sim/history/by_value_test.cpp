// A table indexed by value has the same contents whether it is stored densely or sparsely.
#include "sim/history/by_value.hpp"

#include <doctest/doctest.h>

namespace history_by_value_test {

using namespace orrery::history;

TEST_CASE("sparse and dense tables give the same results") {
  Values values;
  for (int i = 0; i < 1'000; ++i) static_cast<void>(values.integer(i));
  for (const std::size_t operations : {std::size_t{1}, std::size_t{1'000}}) {
    CAPTURE(operations);
    ByValue<int> table(values, operations, 7);
    const ValueId five = values.integer(5);
    const ValueId six = values.integer(6);
    table[five] = 1;
    CHECK(table.at(five) == 1);
    CHECK(table.at(six) == 7);
    CHECK(table[six] == 7);
  }
}

}  // namespace history_by_value_test
