// A violated property of a test cites the observations, nodes and operations that it needs.
#include <cstdlib>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include <doctest/doctest.h>

#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/trace/recorder.hpp"
#include "tests/tools/sdk/testing/support.hpp"
#include "tools/sdk/testing/definition.hpp"

namespace orrery::testing::citations_test {
namespace {

using Labels = std::vector<std::string>;

struct Cited {
  Labels observations;  // and invocations
  std::vector<std::size_t> nodes;
  Labels results;  // of all operations
};

Cited cited_by(const Test& test) {
  const detail::TestDefinition& definition = detail::TestDefinition::of(test);
  const System system = detail::system_of(definition);
  const sim::Plan plan = scenario::load("test.json", detail::scenario_of(definition), std::array{&system}).front();
  std::vector<trace::TraceRecord> records;
  trace::Recorder recorder(plan, showing_of(system), [&](const trace::TraceRecord& each) { records.push_back(each); });
  const sim::RunResult result = sim::run(plan, 1, &recorder);
  REQUIRE(result.violation);
  CHECK(result.digest == sim::run(plan, 1).digest);

  Cited cited;
  std::set<std::uint64_t> events;
  for (const trace::TraceRecord& record : records)
    if (const auto* const violated = std::get_if<trace::ClaimViolated>(&record.what)) {
      events.insert(violated->events.begin(), violated->events.end());
      cited.nodes = violated->nodes;
    }
  for (const trace::TraceRecord& record : records) {
    const auto* const step = std::get_if<trace::OperationStep>(&record.what);
    const bool is_invocation = step != nullptr && step->phase == trace::OperationPhase::invoke;
    if (step != nullptr && !is_invocation) cited.results.push_back(step->result.member("value").value_or(""));
    if (!events.contains(record.event)) continue;
    if (const auto* const fact = std::get_if<trace::FactObserved>(&record.what))
      cited.observations.push_back(fact->body.member("value").value_or(""));
    if (is_invocation) cited.observations.push_back(step->label);
  }
  return cited;
}

Task<> observe_each(Node& node, std::vector<int> values) {
  for (const int value : values) {
    co_await node.sleep(1ms);
    node.observe(Seen{value});
  }
}

Test observing(const std::vector<int>& values) {
  return Test("sample").faults(Faults::none()).node("n", [values](Node& node) { return observe_each(node, values); });
}

TEST_CASE("a repeated value cites its first occurrence, and nothing in between") {
  const auto is_new = [](Seen seen, std::set<int>& earlier) { return earlier.insert(seen.value).second; };
  CHECK(cited_by(observing({1, 2, 3, 4, 5, 6, 7, 2}).always("unique", is_new)).observations == Labels{"2", "2"});
}

TEST_CASE("observations that cancel each other out are not cited") {
  const auto two_at_most = [](Seen seen, int& inside) { return (inside += seen.value > 0 ? 1 : -1) <= 2; };
  CHECK(cited_by(observing({1, -1, 2, 3, -3, 4, -4, 5, 6}).always("semaphore", two_at_most)).observations.size() == 3);
}

TEST_CASE("a value that contradicts even the initial state cites the one before it") {
  const auto is_next = [](Seen seen, int& last) { return seen.value == ++last; };
  CHECK(cited_by(observing({1, 2, 3, 7}).always("consecutive", is_next)).observations == Labels{"3", "7"});
}

TEST_CASE("a property may abort, throw or hang when an observation that it relies on is left out") {
  for (const int reaction : {0, 1, 2}) {
    const auto closes_once = [reaction](Seen seen, std::set<int>& open) {
      if (seen.value > 0) return open.insert(seen.value).second;
      if (open.contains(-seen.value)) return false;
      if (reaction == 0) std::abort();
      if (reaction == 1) throw std::runtime_error("not open");
      for (volatile bool forever = true; forever;) continue;
      return true;
    };
    CHECK(cited_by(observing({1, 2, -1}).always("stays open", closes_once)).observations == Labels{"1", "-1"});
  }
}

TEST_CASE("an invariant over the states of nodes cites the nodes that violate it") {
  const auto claims = [](Node& node, bool& leads) -> Task<> {
    co_await node.sleep(1ms);
    leads = node.index() % 2 == 1;
  };
  const auto one_leader = [](const Cluster& cluster) {
    return std::ranges::count_if(cluster.states<bool>(), [](bool leads) { return leads; }) <= 1;
  };
  const Test test = Test("sample").faults(Faults::none()).nodes("n", 4, claims).always("one leader", one_leader);
  CHECK(cited_by(test).nodes == std::vector<std::size_t>{1, 3});
}

Task<> read_stale_value(Node& node) {
  for (const auto& [key, value] : {std::pair{"x", 1}, {"y", 5}, {"x", 2}, {"y", 6}}) {
    co_await node.sleep(1ms);
    node.invoke(Call::write, key, value);
    co_await node.sleep(1ms);
    node.complete();
  }
  co_await node.sleep(1ms);
  node.invoke(Call::read, "x");
  node.complete(1);
}

TEST_CASE("a history that is not linearizable cites the operations that contradict each other") {
  const Test test = Test("sample").faults(Faults::none()).node("client", read_stale_value).linearizable("register");
  CHECK(cited_by(test).observations == Labels{"write x 1", "write x 2", "read x"});
}

Task<> lose_write(Node& node) {
  node.invoke(Call::write, "x", 1);
  node.complete();
  co_await node.sleep(1ms);
  node.invoke(Call::read, "x");
  node.complete();
}

TEST_CASE("a read that finds nothing has the result nil, and a write has none") {
  const Test test = Test("sample").faults(Faults::none()).node("client", lose_write).linearizable("register");
  CHECK(cited_by(test).results == Labels{"", "nil"});
}

}  // namespace
}  // namespace orrery::testing::citations_test
