// An anomaly names its operations and keys as data, so that a diagram need not read its evidence.
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tools/check/checkers/workload.hpp"

namespace orrery::checkers::cited_operations_test {
namespace {

Point at_position(int order) { return {static_cast<history::Position>(order), Duration(order)}; }

TEST_CASE("a lost element cites the read that lacks it, its addition, its key and itself") {
  const std::vector<Op> operations{
      {"adder", "add", "cart", "apple", {}, Outcome::ok, at_position(1), at_position(2)},
      {"adder", "add", "cart", "pear", {}, Outcome::ok, at_position(3), at_position(4)},
      {"reader", "read", "cart", {}, Json::array({"pear"}), Outcome::ok, at_position(5), at_position(6), true}};
  const Report report = check(workload_named("set"), operations, {});
  const Anomaly* const lost = report.violation();
  REQUIRE(lost != nullptr);
  CHECK(lost->keys == std::vector<std::string>{"cart", "apple"});
  REQUIRE(lost->operations.size() == 2);
  CHECK(lost->operations[0].process == "reader");
  CHECK(lost->operations[1].process == "adder");
  CHECK(lost->operations[1].ended == Duration(2));
}

}  // namespace
}  // namespace orrery::checkers::cited_operations_test
