// Whom an action hits: nodes, and the sides of each shape of partition.
#include "sim/faults/fault_targets.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include <doctest/doctest.h>

#include "tests/sim/faults/fault_fixture.hpp"

namespace orrery::sim::fault_targets_test {
namespace {

using Groups = std::vector<std::vector<NodeId>>;

struct Selecting : FaultFixture {
  /// Every random choice takes the first alternative.
  [[nodiscard]] std::optional<FaultTargets> select(const Action& action) const {
    return TargetSelector(world, *plan, run, scripts).select(action, [](std::uint32_t) { return 0U; });
  }
  [[nodiscard]] FaultTargets partition(PartitionShape shape) {
    Action& action = add(Verb::partition);
    action.shape = shape;
    return select(action).value();
  }
};

TEST_CASE_FIXTURE(Selecting, "fault targets: a selector means the nodes that match now, and may mean none") {
  const Action& action = add(Verb::pause, "here");
  for (std::uint32_t node = 0; node < 4; ++node) world.crash({node}, Lose::nothing);
  CHECK(select(action).value().nodes == std::vector<NodeId>{{4}});
  world.crash({4}, Lose::nothing);
  CHECK(!select(action));
  CHECK(!TargetSelector(world, *plan, run, scripts).may_find_target(action));
}

TEST_CASE_FIXTURE(Selecting, "fault targets: a partition cuts both directions of each link between its sides") {
  const FaultTargets halves = partition(PartitionShape::halves);
  CHECK(halves.groups == Groups{{{0}, {1}}, {{2}, {3}, {4}}});
  CHECK(halves.links.size() == 2 * 2 * 3);
  CHECK(partition(PartitionShape::one).links.size() == 2 * 1 * 4);
}

TEST_CASE_FIXTURE(Selecting, "fault targets: a bridge belongs to neither side") {
  CHECK(partition(PartitionShape::bridge).groups == Groups{{{0}, {1}}, {{3}, {4}}});
}

TEST_CASE_FIXTURE(Selecting, "fault targets: with overlapping majorities each of five nodes loses two others") {
  const FaultTargets ring = partition(PartitionShape::overlapping_majorities);
  for (std::uint32_t node = 0; node < 5; ++node) CHECK(std::ranges::count(ring.links, NodeId{node}, &Link::from) == 2);
}

TEST_CASE_FIXTURE(Selecting, "fault targets: the rest are the nodes in no listed group") {
  Action& action = add(Verb::partition);
  action.groups = {parse_nodes("n3")};
  action.rest = true;
  CHECK(select(action).value().groups == Groups{{{3}}, {{0}, {1}, {2}, {4}}});
}

}  // namespace
}  // namespace orrery::sim::fault_targets_test
