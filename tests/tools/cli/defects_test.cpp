// Regression tests for past bugs in bundled algorithms and properties (tests/data/scenarios/defects/), and for
// scenarios based on public incident reports (tests/data/scenarios/reports/).
#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"

namespace orrery::tools::defects_test {
namespace {

namespace fs = std::filesystem;

std::vector<fs::path> runs(const char* folder) {
  std::vector<fs::path> files;
  for (const auto& entry : fs::directory_iterator(fs::path("tests/data/scenarios") / folder))
    if (entry.path().extension() == ".json" && entry.path().stem().extension() != ".picks")
      files.push_back(entry.path());
  std::sort(files.begin(), files.end());
  return files;
}

TEST_CASE("regression scenarios give their expected results" * tier::components()) {
  CHECK(runs("defects").size() >= 2);
  for (const fs::path& file : runs("defects")) {
    CAPTURE(file);
    std::vector<std::string> command{"run", file.string()};
    if (const fs::path picks = fs::path(file).replace_extension(".picks.json"); fs::exists(picks))
      command.insert(command.end(), {"--picks", picks.string()});
    const Ran ran = orrery(command);
    CAPTURE(ran.out);
    CHECK(ran.status == 0);
  }
}

TEST_CASE("scenarios from public incident reports give their expected results" * tier::slow()) {
  CHECK(runs("reports").size() >= 8);
  for (const fs::path& file : runs("reports")) {
    // 440,000 events with 900 clients
    if (file.stem() == "nats-8519" && !need::is_met(need::no_sanitizer())) continue;
    const Ran ran = orrery({"run", file.string()});
    CHECK_MESSAGE(ran.status == 0, ran.out);
  }
}

TEST_CASE("a recurring fault with a timed `until` needs no recovery period") {
  const Ran ran = orrery({"run", "-"}, R"({"name": "x", "duration": "9s", "system": {"kind": "raft", "nodes": 3},
      "faults": [{"every": "300ms", "crash": "n1", "until": "1s"}], "check": ["raft"]})");
  CHECK_MESSAGE(ran.status == 0, ran.err);
}

TEST_CASE("a campaign in which pct reordered nothing gives no probability") {
  const Ran ran = orrery({"fuzz", "-", "--strategy", "pct", "--seeds", "1..2"},
                         R"({"name": "x", "duration": "1s", "system": {"kind": "raft", "nodes": 3}})");
  CHECK(ran.out.find("pct reordered no events") != std::string::npos);
}

TEST_CASE("a workload checker warns of timestamps that contradict the lines" * tier::components()) {
  const std::string text = R"({"process": 0, "type": "invoke", "f": "add", "value": 1, "time": 5}
{"process": 0, "type": "ok", "f": "add", "value": 1, "time": 6}
{"process": 1, "type": "invoke", "f": "read", "time": 1}
{"process": 1, "type": "ok", "f": "read", "value": 0, "time": 2})";
  const Ran ran = orrery({"check", "-", "--workload", "counter"}, text);
  CHECK(ran.out.find("line 3 has an earlier timestamp than line 2") != std::string::npos);
  const Ran by_time = orrery({"check", "-", "--workload", "counter", "--order", "times"}, text);
  CHECK(by_time.out.starts_with("standard input: valid"));
}

}  // namespace
}  // namespace orrery::tools::defects_test
