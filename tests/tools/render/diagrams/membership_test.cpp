// The membership view draws each interval that is declared as a suspicion once, below the member that it is about.
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/tools/render/diagrams/lane_scenes.hpp"
#include "tests/tools/render/diagrams/traces.hpp"

namespace orrery::diagrams::membership_test {
namespace {

constexpr TraceTime kSecond = 1'000'000'000;

// Three members and an operator. n1 suspects n3 from 2 s and buries it at 4 s; n2 suspects it from 3 s to 5 s.
TraceFile doubts() {
  TraceFile trace;
  TraceHeader& header = trace.header;
  header.scenario = "Doubts";
  header.duration = 10 * kSecond;
  header.nodes = {{"n1", "server"}, {"n2", "server"}, {"n3", "server"}, {"admin", "client"}};
  header.roles = {{"member", RoleStyle::active}};
  header.intervals = {{"holds", false, "Held", {"Freed"}, "subject", "", false},
                      {"suspects", false, "Suspected", {"Trusted", "Died"}, "subject", "", true},
                      {"buries", false, "Died", {"Joined"}, "subject", "", true}};
  std::uint64_t event = 0;
  for (std::size_t node = 0; node < 3; ++node) trace.records.push_back({event, 0, node, {}, FaceChanged{"member", {}}});
  const auto tell = [&](int second, std::size_t node, const std::string& fact) {
    trace.records.push_back(
        {++event, second * kSecond, node, {}, FactObserved{fact, "", JsonText(R"({"subject": "n3"})")}});
  };
  tell(1, 1, "Held");
  tell(2, 0, "Suspected");
  tell(3, 1, "Suspected");
  tell(4, 0, "Died");
  tell(5, 1, "Trusted");
  tell(10, 1, "Freed");
  return trace;
}

TEST_CASE("each suspicion is a bar, and no other interval is") {
  const LanePanel panel = tests::lane_panel_of("membership", doubts());
  CHECK(tests::lane_names_of(panel) == "n1|n2|n3|n3 is seen as");
  CHECK(tests::bars_on(panel, "n3 is seen as") ==
        "suspected by n1 2000-4000, suspected by n2 3000-5000, declared dead by n1 4000-10000");
}

TEST_CASE("a suspicion outside the window is not drawn") {
  const LanePanel panel = tests::lane_panel_of("membership", doubts(), {.from = 6 * kSecond, .to = 9 * kSecond});
  CHECK(tests::bars_on(panel, "n3 is seen as") == "declared dead by n1 4000-10000");
}

TEST_CASE("a suspicion that begins as the run ends has its label inside the page") {
  TraceFile trace = doubts();
  trace.records.erase(trace.records.begin() + 5, trace.records.end());  // the last is that n1 suspects n3
  trace.header.duration = 2 * kSecond;
  const Figure figure = tests::pages("membership", std::move(trace)).front();
  CHECK(tests::written(figure, "suspected by n1") == 1);
  CHECK(tests::overlaps(figure).empty());
  CHECK_FALSE(tests::has(figure.dot, "declared dead by"));
}

TEST_CASE("a paused member is not shown as running") {
  TraceFile trace = doubts();
  trace.records.insert(trace.records.end() - 1, {{6, 6 * kSecond, 2, {}, StatusChanged{NodeStatus::paused, ""}},
                                                 {6, 8 * kSecond, 2, {}, StatusChanged{NodeStatus::up, ""}}});
  std::vector<std::pair<TraceTime, TraceTime>> running;
  for (const SpanMark& span : tests::lane_panel_of("membership", std::move(trace)).spans)
    if (span.lane == 2 && span.mark.legend == "running") running.emplace_back(span.from.time, span.to.time);
  CHECK(running == decltype(running){{0, 6 * kSecond}, {8 * kSecond, 10 * kSecond}});
}

TEST_CASE("a system without doubts has no such picture") {
  TraceFile trace = doubts();
  for (TraceInterval& each : trace.header.intervals) each.doubt = false;
  CHECK_THROWS_AS((void)tests::pages("membership", std::move(trace)), std::invalid_argument);
}

}  // namespace
}  // namespace orrery::diagrams::membership_test
