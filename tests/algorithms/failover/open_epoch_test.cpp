// The monitors promised an epoch to a coordinator that then died. The current primary must move to a newer epoch.
// Otherwise the monitors reject all its requests, and the first permanent loss of a replica blocks all writes.
#include <fstream>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/algorithms/failover/stories.hpp"

namespace failover_open_epoch_test {

using namespace orrery;
using failover::test::reached;

namespace {

sim::RunResult run_with(const std::string& text, const std::vector<std::string>& mutants) {
  const System* const the_system = &failover::system();
  scenario::LoadOptions options;
  options.mutants = mutants;
  const auto nothing = [](const std::string&) { return std::optional<std::string>(); };
  return sim::run(scenario::load_scenarios("story.json", text, std::span(&the_system, 1), nothing, options).at(0).plan,
                  1);
}
std::string text_of(const std::string& file) {
  std::ifstream in("tests/data/scenarios/defects/" + file);
  return {std::istreambuf_iterator<char>(in), {}};
}

/// A handover whose coordinator dies right after requesting it, while the successor n2 is partitioned.
std::string abandoned(const std::string& decided_by, const std::string& fencing) {
  return fmt::format(
      R"({{"orrery": 1, "name": "abandoned", "duration": "20s", "calm": "15s", "system": {{"kind": "failover",)"
      R"( "monitors": 5, "decided_by": "{}", "fencing": "{}"}}, "workload": [{{"id": "load", "kind": "kv",)"
      R"( "clients": 3, "rate": "60/s", "keys": 6}}, {{"id": "repairs", "clients": "admin",)"
      R"( "ops": [{{"at": "2s", "op": "transfer n2", "timeout": "1s"}}]}}], "faults": [{{"at": "1950ms",)"
      R"( "cut": "n1<->n2", "for": "2s"}}, {{"when": "sent HandOver", "crash": "leading", "for": "1s"}}],)"
      R"( "check": ["failover"]}})",
      decided_by, fencing);
}

}  // namespace

TEST_CASE("writes continue after a replica is lost permanently, though a handover's coordinator died earlier") {
  for (const std::string file : {"failover-writes-stop-for-ever.json", "failover-same-but-not-judged.json"}) {
    CAPTURE(file);
    CHECK(run_with(text_of(file), {}).outcome == sim::RunOutcome::pass);
    const sim::RunResult left = run_with(text_of(file), {"failover.epoch_left_open"});
    REQUIRE(left.violation);
    CHECK((left.violation->claim == "failover.writes_again" || left.violation->claim == "failover.primary_heeded"));
  }
}

TEST_CASE("after an abandoned handover the primary moves to a newer epoch, with any coordinator and fencing") {
  for (const std::string decided_by : {"quorum", "raft"})
    for (const std::string fencing : {"none", "lease", "controller"}) {
      CAPTURE(decided_by);
      CAPTURE(fencing);
      const std::string text = abandoned(decided_by, fencing);
      const sim::RunResult result = run_with(text, {});
      CHECK(result.outcome == sim::RunOutcome::pass);
      CHECK_FALSE(reached(result, "failover.failover"));  // nobody else took over
      if (fencing == "lease") continue;                   // without a lease it would be replaced in time
      const sim::RunResult left = run_with(text, {"failover.epoch_left_open"});
      REQUIRE(left.violation);
      CHECK(left.violation->claim == "failover.primary_heeded");
    }
}

}  // namespace failover_open_epoch_test
