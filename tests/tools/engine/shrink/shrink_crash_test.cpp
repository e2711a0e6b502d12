// A run that kills its process is minimized like any other failure, and crashing candidates do not affect the
// minimizer.
#include <csignal>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <unistd.h>

#include "sim/scenario/load.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/plates.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/engine/executor/process_pair.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/engine/shrink/shrink.hpp"

namespace orrery::tools::shrink_crash_test {
namespace {

using Json = nlohmann::json;

/// Plates in a network that keeps no order, among servers that come and go.
std::string text_of(const std::string& options) {
  return fmt::format(R"json({{"name": "Plates", "duration": "3s", "system": {{"kind": "plates", "nodes": 5, {}}},
      "network": {{"latency": "tail(2ms, 30ms)", "duplicate": 0.01}}, "budget": "none",
      "faults": [{{"id": "gone", "every": "exp(1s)", "crash": "1 of servers", "for": "exp(100ms)"}}]}})json",
                     options);
}

scenario::Scenario scenario_of(const std::string& options) {
  const System* const systems = &plates::system();
  return scenario::load_scenarios("plates.json", text_of(options), std::span(&systems, 1)).front();
}

Shrunk shrink_plates(const std::string& options, unsigned jobs = 1) {
  const scenario::Scenario scenario = scenario_of(options);
  ShrinkRequest request;
  request.scenario = &scenario;
  request.jobs = jobs;
  request.target = "plates.json";
  request.time_limit = std::chrono::minutes(10);
  return shrink(request);
}

TEST_CASE("the next process learns why the previous one died, and no work is repeated") {
  ProcessPair pair({});
  const ProcessPair::Answer answer = pair.play([&] {
    std::string text;
    for (int i = 0; i < 6; ++i) {
      int done = 0;
      const std::string* const death = pair.run([&] {
        pair.progress().step = static_cast<std::uint64_t>(i);
        if (i == 1) std::raise(SIGKILL);
        if (i == 2) _exit(7);
        if (i == 4) throw std::runtime_error("nobody expects this");
        done = i;
      });
      text += death == nullptr ? fmt::format("{} ", done)
                               : fmt::format("({} at {}) ", *death, std::uint64_t{pair.progress().step});
    }
    return text;
  });
  CHECK(answer.death.empty());
  CHECK(answer.text == "0 (signal 9 (killed) at 1) (status 7 at 2) 3 (threw: nobody expects this at 4) 5 ");
}

TEST_CASE("a trial that never returns is a hang, and a crash outside a trial ends the work") {
  PairLimits limits;
  limits.time = std::chrono::milliseconds(50);
  ProcessPair pair(limits);
  const ProcessPair::Answer answer = pair.play([&] {
    const std::string* const death = pair.run([] {
      volatile bool forever = true;
      while (forever) {
      }
    });
    return death == nullptr ? std::string("it came back") : *death;
  });
  CHECK(answer.text == hang);
  CHECK(pair.play([]() -> std::string { _exit(3); }).death == "status 3");
  CHECK(pair.play([] { return std::string("and then all is well"); }).text == "and then all is well");
}

TEST_CASE("a run in which a library aborts is minimized to the necessary steps") {
  const Shrunk shrunk = shrink_plates(R"("ways": 1, "patience": 2)");
  REQUIRE_MESSAGE(shrunk.outcome == Shrunk::Outcome::shrunk, shrunk.why);
  CAPTURE(shrunk.text);
  CHECK(shrunk.claim.empty());
  CHECK(shrunk.crash.find("Assertion `number >= last' failed.") != std::string::npos);
  CHECK(shrunk.minimal);
  const Json file = Json::parse(shrunk.text);
  REQUIRE(file.contains("steps"));
  CHECK(file["steps"].size() <= 5);
  CHECK_FALSE(file.contains("expect"));  // whoever runs it loses the process
  CHECK(file["about"].get<std::string>().find("Assertion `number >= last' failed.") != std::string::npos);
}

TEST_CASE("a run in which a property dereferences a null pointer is minimized") {
  NEEDS(need::no_sanitizer());
  const Shrunk shrunk = shrink_plates(R"("ways": 2, "patience": 1)", 2);
  REQUIRE_MESSAGE(shrunk.outcome == Shrunk::Outcome::shrunk, shrunk.why);
  CAPTURE(shrunk.text);
  CHECK(shrunk.after.actions <= 5);
}

TEST_CASE("candidates that abort count as a different failure") {
  const Shrunk plain = shrink_plates(R"("patience": 2)");
  REQUIRE_MESSAGE(plain.outcome == Shrunk::Outcome::shrunk, plain.why);
  CHECK(plain.claim == "plates.in_order");
  const Shrunk deadly = shrink_plates(R"("patience": 2, "gap": 4)");
  REQUIRE_MESSAGE(deadly.outcome == Shrunk::Outcome::shrunk, deadly.why);
  CAPTURE(deadly.text);
  CHECK(deadly.claim == "plates.in_order");
  CHECK(deadly.after.actions <= plain.after.actions + 2);
}

TEST_CASE("a failed ENSURE whose run has a buggify point and `set_voters` is minimized to steps" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  const Folder folder;
  const std::string file = folder.write("stale.json", R"({"name": "A stale AppendEntries after a snapshot",
    "duration": "1s", "mutants": ["raft.truncate_on_stale_ae"], "buggify": ["raft.small_batch"],
    "system": {"kind": "raft", "client_retry": "30ms", "snapshot_every": 5, "keep_bytes": 1, "members": ["n1", "n2", "n3"]},
    "network": {"reorder": 0.05},
    "workload": [{"kind": "kv", "clients": 4, "rate": "10/s"}, {"kind": "membership", "rate": "2/s"}]})");
  std::string seed;
  REQUIRE(pins::find_seed("a stale AppendEntries fails an ENSURE", 3'000, [&](std::uint64_t each) {
    seed = std::to_string(each);
    return orrery({"run", file, "--seed", seed}).out.find("ENSURE(keeps_snapshot_configuration)") != std::string::npos;
  }));
  const std::string small = folder.at("small.json");
  const Ran shrunk = orrery({"shrink", file, "--seed", seed, "--time", "20s", "--jobs", "1", "-o", small});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.out, shrunk.err);
  const Json result = Json::parse(read_file(small).value());
  CAPTURE(result.dump());
  REQUIRE(result.contains("steps"));
  CHECK(result.at("steps").size() <= 24);
  CHECK(result.at("origin").at("events").at("after") <= 100);
  CHECK(orrery({"run", small, "--seed", "77"}).status == 1);
  CHECK(orrery({"run", small, "--set", "mutants=[]", "--expect", "pass"}).status == 0);
}

TEST_CASE("a campaign over a library that crashes in three ways minimizes each crash" * tier::slow()) {
  NEEDS(need::no_sanitizer());  // a sanitizer's report takes longer than all the rest
  const Folder folder;
  const std::string file = folder.write("plates.json", text_of(R"("ways": 3, "patience": 3)"));
  const std::string out = folder.at("out");
  const Ran ran =
      testbed({&plates::system()}, {"fuzz", file, "--seeds", "1..60", "--jobs", "2", "--out", out, "--no-baseline"});
  CHECK(ran.status == 1);
  const Json report = Json::parse(*read_file(out + "/report.json"));
  CHECK(report["groups"].size() == 3);
  for (const Json& group : report["groups"]) CHECK_MESSAGE(group["shrunk"] == true, group.dump());
}

}  // namespace
}  // namespace orrery::tools::shrink_crash_test
