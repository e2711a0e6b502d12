// Tests the fencing controller in isolation: every request to shut a port gets a confirmation.
#include "algorithms/failover/protocol/controller.hpp"

#include <variant>

#include <doctest/doctest.h>

#include "tests/algorithms/failover/processes.hpp"

namespace failover_controller_test {

using namespace orrery;
using namespace orrery::failover;
using namespace orrery::failover::test;

namespace {

bool reports(const Effects& effects, NodeId to, const FenceReport& report) {
  for (const Effect& effect : effects)
    if (const auto* send = std::get_if<Send>(&effect); send != nullptr && send->to == to)
      if (const auto* said = send->message.as<FenceReport>()) return *said == report;
  return false;
}

}  // namespace

TEST_CASE("a controller confirms that a port is shut, and confirms again for each repeated request") {
  Controller controller(three_and_three({}));
  FirstPicker picker;
  Lsn appended{};
  Effects ordered;
  Context at_order(f1, {}, picker, ordered, appended);
  controller.on(at_order, m1, FenceOrder{n1, {2}});
  CHECK_FALSE(reports(ordered, m1, {n1, {2}}));
  Effects shut;
  Context when_shut(f1, {}, picker, shut, appended);
  controller.on_timer(when_shut, Controller::work_timer);
  CHECK(reports(shut, m1, {n1, {2}}));
  Effects again;
  Context asked_again(f1, {}, picker, again, appended);
  controller.on(asked_again, m2, FenceOrder{n1, {2}});
  CHECK(reports(again, m2, {n1, {2}}));
}

}  // namespace failover_controller_test
