// From a system that observes its circle, through the trace, to the picture: a picture of another system's words.
#include "tests/system/circle.hpp"

#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/check_system.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/trace/trace_reader.hpp"
#include "sim/trace/trace_writer.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/scene/ring_states.hpp"
#include "tools/render/diagrams/views/all_views.hpp"

namespace orrery::circle::circle_test {
namespace {

sim::Plan plan_of(const std::string& variant) {
  static const std::vector<const System*> systems{&system()};
  const std::string path = "tests/data/scenarios/system/circle.json";
  std::ifstream file(path, std::ios::binary);
  const std::string text(std::istreambuf_iterator<char>(file), {});
  for (const scenario::Scenario& each : scenario::load_scenarios(path, text, systems))
    if (each.plan.variant == variant) return each.plan;
  FAIL("no variant " << variant);
  return {};
}

struct Traced {
  sim::RunResult result;
  diagrams::TraceFile trace;
};

Traced traced(const sim::Plan& plan) {
  std::string text;
  trace::TraceWriter writer(plan, {"test", plan.seed, {}, showing()}, [&](std::string_view line) { text += line; });
  Traced run;
  run.result = sim::run(plan, plan.seed, &writer);
  writer.finish(run.result);
  run.trace = trace::read_trace(text, "circle.jsonl");
  return run;
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::string problems_of(const RingSpec& ring) {
  Showing showing;
  showing.ring = ring;
  return fmt::format("{}", fmt::join(check_showing(system(), showing), "\n"));
}

TEST_CASE("the declaration is in order, and each way to get the ring wrong is told") {
  CHECK(check_system(system()).empty());
  CHECK(check_showing(system(), showing()).empty());
  CHECK(problems_of({nullptr, {}}) == "circle: the ring diagram's fact must be of type RingShown");
  CHECK(problems_of({&type_of<Moved>(), {}}) == "circle: the ring diagram's fact must be of type RingShown");
  CHECK(problems_of({&type_of<RingShown>(), {"circle.moves"}}) ==
        "circle: the ring diagram lists the property \"circle.moves\", which no checker declares");
  System without = system();
  without.facts.clear();
  CHECK(check_showing(without, showing()) ==
        std::vector<std::string>{"circle: the ring diagram uses an undeclared fact"});
}

TEST_CASE("a run's changes are read from its trace as they were observed") {
  const Traced run = traced(plan_of("arcs"));
  CHECK(run.result.as_expected);
  REQUIRE(run.trace.header.ring);
  CHECK(run.trace.header.ring->shown == "RingShown");
  const diagrams::RingHistory history(run.trace);
  REQUIRE(history.records().size() == 3);
  const auto state = [&](std::size_t number) { return history.state(history.records()[number]); };
  const diagrams::RingChange last{state(1), state(2)};
  CHECK(last.after.change == "number 3 joins");
  CHECK(last.joined() == std::vector<diagrams::Index>{2});
  // The share that the system itself has measured, of 40 keys.
  const auto moved = run.result.measurements.at("circle.moved").samples(Duration(0));
  REQUIRE(moved.size() == 2);
  REQUIRE(last.after.keys.size() == 40);
  CHECK_FALSE(last.moved_keys().empty());
  const diagrams::RingChange out{state(0), state(1)};
  CHECK(out.left() == std::vector<diagrams::Index>{2});
  CHECK(out.moved_keys().size() == last.moved_keys().size());  // what left came back
  CHECK(out.moved_ranges().size() == last.moved_ranges().size());
}

TEST_CASE("the picture is in the system's own words and says that the claim held") {
  const Traced run = traced(plan_of("arcs"));
  const diagrams::Recording recording = diagrams::recording_of(run.trace);
  const std::string dot = diagrams::draw_view(*diagrams::find_view("ring"), recording, {}).front().dot;
  for (const char* words : {"number 3 joins", "the next mark clockwise", "before: 3 nodes", "after: 4 nodes",
                            "\"0 moved between the other nodes", "3.5"})
    CHECK_MESSAGE(has(dot, words), words);
  CHECK(has(dot, "\xE2\x9C\x93"));
  CHECK(has(dot, "circle.moves_no_others"));
  CHECK_FALSE(has(dot, "vnode"));
  CHECK(dot == diagrams::draw_view(*diagrams::find_view("ring"), recording, {}).front().dot);
}

TEST_CASE("where keys stray, the picture says which claim is violated") {
  const Traced run = traced(plan_of("in-turn"));
  CHECK(run.result.as_expected);
  REQUIRE(run.result.violation);
  const std::string dot =
      diagrams::draw_view(*diagrams::find_view("ring"), diagrams::recording_of(run.trace), {}).front().dot;
  CHECK(has(dot, "VIOLATED"));
  CHECK(has(dot, run.result.violation->evidence));
  CHECK_FALSE(has(dot, "\xE2\x9C\x93"));
  CHECK_FALSE(has(dot, "\"0 moved between"));
}

}  // namespace
}  // namespace orrery::circle::circle_test
