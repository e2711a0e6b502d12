// What came last counts, in whatever order things arrive and however often their sender boots.
#include "algorithms/cluster/monitoring/protocol/newest.hpp"

#include <doctest/doctest.h>

namespace monitoring_newest_test {

using orrery::monitoring::Newest;

TEST_CASE("numbers of a boot count as they rise, and what was overtaken does not") {
  Newest newest;
  CHECK(newest.note(7, 1));
  CHECK(newest.note(7, 3));
  CHECK_FALSE(newest.note(7, 2));
  CHECK_FALSE(newest.note(7, 3));
  CHECK(newest.note(7, 4));
}

TEST_CASE("a new boot begins again, whatever its id, and the one before is over") {
  Newest newest;
  CHECK(newest.note(7, 5));
  CHECK(newest.note(3, 1));
  CHECK_FALSE(newest.note(7, 6));
  CHECK(newest.note(3, 2));
  CHECK(newest.note(0, 1));
  CHECK_FALSE(newest.note(3, 3));
  CHECK(newest.over.size() == 2);
}

}  // namespace monitoring_newest_test
