// Faults on the page: what lasts is a stretch, what happens once a moment, and who is isolated stands apart.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "tests/tools/render/diagrams/space_time_marks.hpp"
#include "tools/render/events/run_model.hpp"

namespace orrery::diagrams::faults_test {
namespace {

using tests::has;

constexpr TraceTime kMs = 1'000'000;

FaultPhase phase(const std::string& verb, bool start, std::vector<std::size_t> nodes) {
  FaultPhase fault{verb, verb, verb + " it", "", start, std::move(nodes), {}};
  return fault;
}

TraceFile run_with(const std::vector<std::pair<TraceTime, FaultPhase>>& faults) {
  TraceFile trace = tests::heartbeats(3, 1'000 * kMs, true);
  std::uint64_t event = 100'000;
  for (const auto& [time, fault] : faults) trace.records.push_back({++event, time, std::nullopt, {}, fault});
  std::ranges::stable_sort(trace.records, {}, &TraceRecord::time);
  return trace;
}

TEST_CASE("a fault lasts from its beginning to its end, to the end of the run, or no time at all") {
  FaultPhase jump = phase("clock_jump", true, {1});
  jump.once = true;
  const RunModel model = model_of(run_with({{100 * kMs, phase("disk_slow", true, {2})},
                                            {200 * kMs, jump},
                                            {300 * kMs, phase("disk_slow", false, {2})},
                                            {400 * kMs, phase("disk_lie", true, {2})}}));
  REQUIRE(model.fault_spans.size() == 3);
  CHECK(model.fault_spans[0].to == 300 * kMs);
  CHECK(model.fault_spans[1].moment);
  CHECK(model.fault_spans[1].to == 200 * kMs);
  CHECK(model.fault_spans[2].to == kNever);
  CHECK_FALSE(model.fault_spans[2].seen_otherwise);
}

TEST_CASE("faults of one id end by what they name") {
  const RunModel model = model_of(run_with({{100 * kMs, phase("pause", true, {1})},
                                            {200 * kMs, phase("pause", true, {2})},
                                            {300 * kMs, phase("pause", false, {1})}}));
  CHECK(model.fault_spans[0].to == 300 * kMs);
  CHECK(model.fault_spans[1].to == kNever);
}

TEST_CASE("a crash ends when its node is up again") {
  TraceFile trace = tests::heartbeats(3, 1'000 * kMs, true, 300 * kMs);
  trace.records.push_back({9'000, 700 * kMs, 2, {}, StatusChanged{NodeStatus::up, "boot"}});
  const RunModel model = model_of(trace);
  REQUIRE(model.fault_spans.size() == 1);
  CHECK(model.fault_spans[0].seen_otherwise);
  CHECK(model.fault_spans[0].to == 700 * kMs);
}

TEST_CASE("a fault tints only the lane of its node, and is named at the top if it began earlier") {
  const TraceFile trace = run_with({{100 * kMs, phase("disk_lie", true, {2})}});
  const LanePanel panel = tests::lane_panels(trace, {.from = 400 * kMs, .to = 500 * kMs}).front();
  REQUIRE(std::ranges::count(panel.spans, SpanMark::Form::tint, &SpanMark::form) == 1);
  CHECK(std::ranges::find(panel.spans, SpanMark::Form::tint, &SpanMark::form)->lane == panel.lane_of(2));
  CHECK(tests::marks_starting(panel.points, "ongoing: fsync lies on ") == 1);
}

TEST_CASE("a fault without duration tints nothing") {
  FaultPhase jump = phase("clock_jump", true, {1});
  jump.once = true;
  const LanePanel panel = tests::lane_panels(run_with({{600 * kMs, jump}})).front();
  CHECK(std::ranges::count(panel.spans, SpanMark::Form::tint, &SpanMark::form) == 0);
  CHECK(tests::marks_starting(panel.points, "the clock of ") == 1);
}

TEST_CASE("a fault that comes again has one label") {
  FaultPhase flap = phase("flap", true, {1});
  flap.once = true;
  const TraceFile trace = run_with({{100 * kMs, flap}, {300 * kMs, flap}, {500 * kMs, flap}});
  const std::string text = tests::pages("timeline", trace).front().alt;
  CHECK(tests::occurrences(text, "flap ") == 1);
  CHECK(has(text, "×3"));
}

TEST_CASE("a one-way cut is no wall") {
  FaultPhase cut = phase("cut", true, {});
  cut.groups = {{0, 1}, {2}};
  cut.one_way = true;
  const TraceFile trace = run_with({{100 * kMs, cut}});
  ViewOptions options{.from = 50 * kMs, .to = 300 * kMs};
  const LanePanel panel = tests::lane_panels(trace, options).front();
  CHECK(tests::marks_starting(panel.points, "the link from ") == 1);
  CHECK(std::ranges::count(panel.spans, SpanMark::Form::side, &SpanMark::form) == 0);
}

TEST_CASE("an operation tells what it got") {
  TraceFile trace = tests::heartbeats(2, 300 * kMs, true);
  trace.records.push_back({9'000, 100 * kMs, 1, {}, OperationStep{"1", "get x", OperationPhase::invoke, {}}});
  trace.records.push_back(
      {9'001,
       120 * kMs,
       1,
       {},
       OperationStep{"1", "get x", OperationPhase::ok, JsonText(R"({"found":true,"value":"old"})")}});
  trace.records.push_back({9'002, 130 * kMs, 1, {}, OperationStep{"2", "get y", OperationPhase::invoke, {}}});
  trace.records.push_back({9'003,
                           140 * kMs,
                           1,
                           {},
                           OperationStep{"2", "get y", OperationPhase::ok, JsonText(R"({"found":false,"value":""})")}});
  const RunModel model = model_of(trace);
  CHECK(model.operations[0].result == "old");
  CHECK(model.operations[1].result == "not found");
  CHECK(has(tests::dot_of("history", trace), "get x \xE2\x86\x92 old"));
}

}  // namespace
}  // namespace orrery::diagrams::faults_test
