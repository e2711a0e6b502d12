// The property checkers without an event loop: violations, deadlines and forks.
#include "sim/world/checkers.hpp"

#include <chrono>
#include <memory>
#include <vector>

#include <doctest/doctest.h>

#include "tests/sim/world/part_fixture.hpp"

namespace orrery::sim::checkers_test {
namespace {

using namespace std::chrono_literals;
using probe::ProbeJudge;

struct ProbeProperties : PartFixture {
  std::shared_ptr<WorldSetup> setup = probe::probes(1);
  World view{probe::probes(1)};

  ProbeProperties() {
    setup->parts.judges = [] {
      std::vector<std::unique_ptr<Judge>> judges;
      judges.push_back(std::make_unique<ProbeJudge>());
      return judges;
    };
  }
  /// Shows the checkers a step in which n0 receives this text.
  void deliver(Checkers& checkers, const char* text) {
    const Message message = Message::of(probe::Note{text});
    view.step(view.inject({0}, {0}, message, view.now()));
    const Node& node = view.node({0});
    checkers.check(
        context(),
        {EventKind::deliver, {0}, 1, now, {0}, &message, *node.process, node.face, node.face, true, {}, view});
  }
  void check_deadlines_at(Checkers& checkers, Duration time) {
    now = time;
    checkers.check_deadlines(context(), view);
  }
};

TEST_CASE_FIXTURE(ProbeProperties, "checkers: a violated invariant is reported, and does not reach a fork") {
  Checkers checkers(*setup);
  deliver(checkers, "fine");
  CHECK(violations.empty());
  const Checkers fork = checkers;
  deliver(checkers, "bad");
  REQUIRE(violations.size() == 1);
  CHECK(violations.front().claim == "probe.no_bad");
  CHECK(checkers.reports()[ProbeJudge::no_bad].broken);
  CHECK(!fork.reports()[ProbeJudge::no_bad].broken);
}

TEST_CASE_FIXTURE(ProbeProperties, "checkers: an ignored property is never reported") {
  setup->claims = {{"probe.no_bad", true, {}}, {"probe.good_in_time", true, {}}};
  Checkers checkers(*setup);
  deliver(checkers, "bad");
  check_deadlines_at(checkers, 1h);
  CHECK(violations.empty());
}

TEST_CASE_FIXTURE(ProbeProperties, "checkers: a deadline runs only in quiet time") {
  Checkers checkers(*setup);
  checkers.set_quiet(Duration::max(), false, {});
  check_deadlines_at(checkers, 5s);
  checkers.set_quiet(5s, false, {});
  check_deadlines_at(checkers, 6s);
  CHECK(violations.empty());
  CHECK(checkers.awaits_liveness());
  CHECK(checkers.unmet_deadline() == 1s);

  SUBCASE("it expires") {
    check_deadlines_at(checkers, 6001ms);
    REQUIRE(violations.size() == 1);
    CHECK(violations.front().claim == "probe.good_in_time");
  }
  SUBCASE("the property becomes true in time") {
    deliver(checkers, "good");
    check_deadlines_at(checkers, 6s);
    check_deadlines_at(checkers, 1h);
    CHECK(violations.empty());
    CHECK(!checkers.has_open_deadlines());
    CHECK(checkers.reports()[ProbeJudge::good_in_time].came_true);
  }
}

}  // namespace
}  // namespace orrery::sim::checkers_test
