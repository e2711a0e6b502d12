// The state machine of roles counts the transitions that happened, and its layout has no defects.
#include <string>

#include <doctest/doctest.h>

#include "tests/support/needs.hpp"
#include "tests/tools/render/diagrams/page_check.hpp"
#include "tests/tools/render/diagrams/traces.hpp"

namespace orrery::diagrams::states_test {
namespace {

using tests::has;

constexpr TraceTime ms = 1'000'000;

Figure states_of(const std::string& trace, const ViewOptions& options = {}) {
  return tests::pages("states", tests::trace(trace), options).at(0);
}

TEST_CASE("transitions are counted, and a restart leads straight to the role that follows it") {
  NEEDS(need::program("dot"));
  const std::string alt = states_of("lease.jsonl").alt;
  CHECK(has(alt, "idle to granting: 2 times"));
  CHECK(has(alt, "granting to idle: 1 time."));
  CHECK(has(alt, "idle to down: 1 time."));
  CHECK(has(alt, "down to mending: 1 time."));
  CHECK_FALSE(has(alt, "down to idle"));
}

TEST_CASE("a state machine has only the transitions that happened in the window") {
  NEEDS(need::program("dot"));
  const std::string alt = states_of("election.jsonl").alt;
  CHECK(has(alt, "candidate to leader"));
  CHECK_FALSE(has(alt, "follower to leader"));
  const Figure start = states_of("election.jsonl", {.to = 0});
  CHECK_FALSE(has(start.alt, "candidate to leader"));
  CHECK(has(start.dot, "never entered: "));
}

TEST_CASE("no transition leads from a state to itself, even if a node without a role is down twice") {
  NEEDS(need::program("dot"));
  TraceFile trace = tests::heartbeats(2, 100 * ms, true);
  trace.header.nodes.push_back({"keeper", "keeper"});
  const auto change = [&](TraceTime time, NodeStatus status) {
    trace.records.push_back({900, time, 2, {}, StatusChanged{status, ""}});
  };
  change(110 * ms, NodeStatus::crashed);
  change(120 * ms, NodeStatus::up);
  change(150 * ms, NodeStatus::crashed);
  change(160 * ms, NodeStatus::up);
  change(160 * ms, NodeStatus::halted);
  trace.records.push_back({901, 200 * ms, {}, {}, RunEnded{}});
  const std::string alt = tests::pages("states", trace).front().alt;
  CHECK_MESSAGE(has(alt, "down: 2 times, 60 ms."), alt);
  CHECK_FALSE(has(alt, "down to down"));
}

TEST_CASE("a state machine has no layout defects at any page size") {
  NEEDS(need::program("dot"));
  for (const char* trace : {"lease.jsonl", "election.jsonl"})
    for (const PageSize size : {PageSize::slide, PageSize::a4, PageSize::column})
      CHECK(tests::faults_of_page(states_of(trace, {.size = size}), size).empty());
}

}  // namespace
}  // namespace orrery::diagrams::states_test
