// A failure is minimized to single events with their random choices, within the faults that its test allows.
#include <algorithm>
#include <filesystem>

#include "sim/scenario/load.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"
#include "tools/base/input/files.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/shrink/branched_seed.hpp"
#include "tools/sdk/testing/definition.hpp"

namespace orrery::testing::counterexample {
namespace {

using doctest::Contains;
using trace::Json;

bool is_zero(Seen seen) { return seen.value == 0; }

Json saved_by(const Report& report) { return Json::parse(tools::read_file(report.file).value_or("null")); }

TEST_CASE_FIXTURE(Fixture, "a reliable node with random choices gets a list of steps") {
  test.node("server", echo).faults({.reliable = {"client"}}).always("lucky", is_zero);
  test.node("client", [](Node& node) -> Task<> {
    for (int sum = node.random(4);;) {
      const auto answer = co_await node.call<Answer>(node.id("server"), Ask{}, 50ms);
      if (answer) sum = sum % 4 * 4 + node.random(4);
      node.observe(Seen{sum == 14 ? 1 : 0});
    }
  });
  const Json saved = saved_by(test.fuzz({.seeds = 5, .shrink_time = 5s}));
  INFO(saved.dump());
  CHECK(saved.at("origin").at("events").at("after").get<int>() <= 6);
  CHECK(saved.at("steps").back().at("picks") == Json::parse(R"({"random": [2]})"));
}

/// Its property is violated after `wait`.
Test late_test(Duration wait) {
  Test test("late");
  return test.always("never", is_zero).node("clock", [wait](Node& node) -> Task<> {
    co_await node.sleep(wait);
    node.observe(Seen{static_cast<int>(wait / 1ms)});
  });
}

TEST_CASE_FIXTURE(Fixture, "a later failure with the same name keeps the earlier one") {
  const auto is_kept = [&](const std::string& text) {
    return std::ranges::any_of(std::filesystem::recursive_directory_iterator(folder.at("late/.earlier")),
                               [&](const auto& entry) { return tools::read_file(entry.path()) == text; });
  };
  for (const bool explores : {false, true}) {
    CAPTURE(explores);
    const auto save_failure = [&](Duration wait) {
      return (explores ? late_test(wait).explore() : late_test(wait).fuzz({.seeds = 1})).file;
    };
    const std::string file = save_failure(10ms);
    const std::string first = tools::read_file(file).value();
    REQUIRE(save_failure(20ms) == file);
    REQUIRE(tools::read_file(file) != first);
    CHECK(is_kept(first));
  }
}

/// The holder gives up its lease after 100 ms. The granter assumes so after `wait`.
Test lease_test(Duration wait, Faults faults) {
  const auto holder = [](Node& node, bool& holds) -> Task<> {
    holds = true;
    co_await node.sleep(100ms);
    holds = false;
  };
  const auto granter = [wait](Node& node) -> Task<> {
    for (int i = 0; i < 2; ++i) co_await node.sleep(wait / 2);
    node.observe(Seen{});
  };
  Test test("lease");
  test.node("holder", holder).node("granter", granter).faults(std::move(faults));
  return test.always("expired",
                     [](Seen, const Cluster& cluster) { return !*cluster.state<bool>(cluster.id("holder")); });
}

TEST_CASE_FIXTURE(Fixture, "the timer of a node that cannot pause is never late in a minimized run") {
  const Faults punctual{.crashes = false, .reliable = {"holder"}};
  const Report report = lease_test(90ms, punctual).fuzz({.seeds = 5, .shrink_time = 5s});
  REQUIRE(report.violated == "expired");
  CHECK(saved_by(report).at("steps").size() == 2);
  CHECK(lease_test(110ms, punctual).fuzz({.seeds = 50}));
  CHECK(lease_test(110ms, {.crashes = false}).fuzz({.seeds = 200, .shrink_time = 5s}).violated == "expired");
}

TEST_CASE_FIXTURE(Fixture, "without delays or loss, a minimized run delivers every message in time") {
  test.node("server", echo).always("quick", is_zero).node("client", [](Node& node) -> Task<> {
    node.send(node.id("server"), Ask{});
    co_await node.sleep(50ms);
    node.observe(Seen{1});
    co_await node.receive<Answer>();
  });
  CHECK(saved_by(test.fuzz({.seeds = 1, .shrink_time = 5s})).at("steps").size() == 3);
  CHECK(saved_by(test.faults({}).fuzz({.seeds = 1, .shrink_time = 5s})).at("steps").size() == 1);
}

/// Forgets its promise in a crash. The bug needs a request that is held back across that crash.
struct Forgetful {
  int promised = 0;
  ORRERY_DESCRIBE(Forgetful, promised);
  using Messages = Handles<Ask>;
  void on(Node& node, const Received<Ask>& ask) {
    if (ask->value > promised) node.observe(Seen{promised = ask->value});
  }
};

TEST_CASE_FIXTURE(Fixture, "the branching search writes a scenario that repeats its failure") {
  test.node("server", Forgetful{}).faults({.duplicates = false, .reliable = {"client"}});
  test.node("client", [](Node& node) -> Task<> {
    for (int i = 1; i < 5; ++i) {
      node.send(node.id("server"), Ask{i});
      co_await node.sleep(node.random(20ms, 40ms));
    }
  });
  test.always("grows", [](Seen seen, int& last) { return std::exchange(last, seen.value) < seen.value; });
  const System system = detail::system_of(detail::TestDefinition::of(test));
  const auto load = [&](const std::string& text) {
    return scenario::load_scenarios("test.json", text, std::array{&system}).front();
  };
  const scenario::Scenario scenario = load(detail::scenario_of(detail::TestDefinition::of(test)));
  tools::BranchedSeed found;  // each seed attends to other fields
  for (std::uint64_t seed = 1; seed <= 5 && found.evidence.empty(); ++seed)
    found = tools::branch_from_seed(scenario, seed);
  REQUIRE(doctest::String(found.evidence.c_str()) == Contains("sample.grows is violated"));
  const sim::Plan plan = load(found.file).plan;
  CHECK(tools::run_here(plan, tools::spec_of(plan)).result.violation.value().claim == "sample.grows");
}

}  // namespace
}  // namespace orrery::testing::counterexample
