// The summary of `orrery run` says what happened, and the key events behind it do not depend on what is beside the
// point.
#include <algorithm>
#include <initializer_list>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/render/events/key_events.hpp"
#include "tools/report/diagrams/tracing.hpp"

namespace orrery::tools::summary_test {
namespace {

using diagrams::KeyEvent;

const std::string cases = "tests/data/diagrams/cases/";

/// Checks that the report has these parts, in this order, and returns it.
std::string check_summary(std::vector<std::string> arguments, std::initializer_list<std::string> parts) {
  arguments.insert(arguments.begin(), "run");
  std::string out = orrery(arguments).out;
  std::size_t at = 0;
  for (const std::string& part : parts) {
    at = out.find(part, at);
    REQUIRE_MESSAGE(at != std::string::npos, part, " is missing from\n", out);
  }
  return out;
}

diagrams::Recording recorded(const std::string& file, const std::vector<std::string>& settings = {}) {
  std::istringstream in;
  std::ostringstream out;
  Console console{in, out, out, with_shipped({})};
  Overrides overrides;
  overrides.set = settings;
  return take(file, overrides, "", "this test", console).subject.recording;
}

/// What the leading events are, whatever they are called and however often they occur.
std::set<std::pair<KeyEvent::Kind, diagrams::Event::Kind>> kinds_in(const diagrams::Recording& recording,
                                                                    std::size_t count = 24) {
  const diagrams::EventGraph graph = diagrams::graph_of(recording);
  std::set<std::pair<KeyEvent::Kind, diagrams::Event::Kind>> kinds;
  for (const KeyEvent& key : diagrams::leading_events(diagrams::key_events_of(graph), count))
    if (!key.is_implied && key.event != diagrams::none) kinds.emplace(key.kind, graph.events[key.event].kind);
  return kinds;
}

TEST_CASE("repeated elections are one line, followed by the step-down and the catch-up") {
  check_summary({cases + "rejoin.json"},
                {"C is isolated, until 2.1s", "C starts 6 elections, terms 2 to 7, and wins none", "A steps down",
                 "A is leader in term 8", "C catches up with log entries 2 to 4 from A"});
  check_summary({cases + "rejoin-long.json"}, {"20 elections", "A steps down", "leader in term 22", "C catches up"});
}

TEST_CASE("only a node that missed entries catches up, and only with those that the message brings" *
          tier::components()) {
  check_summary({cases + "snapshot.json"}, {"installs a snapshot up to index 4", "n3 catches up with log entry 5"});
  for (const std::string& file :
       {cases + "unshipped-write.json", std::string("tests/data/scenarios/views/deaf-leader.json")})
    CHECK(check_summary({file}, {"is cut"}).find("catches up") == std::string::npos);
}

TEST_CASE("a client's bookkeeping is not evidence") {
  CHECK(check_summary({cases + "stale-read.json"}, {"`get x`: old"}).find("serial") == std::string::npos);
}

TEST_CASE("the length of a fault does not change the key events, and a message deposes the leader") {
  const auto expected = kinds_in(recorded(cases + "rejoin.json"));
  for (const std::string length : {"900ms", "1200ms", "2s", "2700ms", "3500ms", "5s", "6500ms"}) {
    CAPTURE(length);
    const diagrams::Recording recording =
        recorded(cases + "rejoin-long.json", {R"(faults=[{"at": "600ms", "isolate": "C", "for": ")" + length + "\"}]"});
    CHECK(kinds_in(recording) == expected);
    const diagrams::EventGraph graph = diagrams::graph_of(recording);
    const std::vector<KeyEvent> events = diagrams::key_events_of(graph);
    CHECK(events.size() < 16);
    const auto step_down =
        std::ranges::find_if(events, [](const KeyEvent& key) { return key.sentence.starts_with("A steps down"); });
    REQUIRE(step_down != events.end());
    CHECK(graph.is(step_down->cause, diagrams::Event::Kind::message));
  }
}

TEST_CASE("renaming nodes and labels does not change the key events") {
  const diagrams::Recording original = recorded(cases + "survives.json");
  diagrams::TraceFile renamed = original.trace;
  for (diagrams::TraceNode& node : renamed.header.nodes) node.name = "no " + node.name;
  for (diagrams::TraceRecord& record : renamed.records)
    if (auto* const sent = std::get_if<diagrams::Sent>(&record.what)) sent->label = "消息";
  const diagrams::Recording other = diagrams::recording_of(renamed);
  const auto records_of = [](const diagrams::Recording& recording) {
    std::vector<std::pair<KeyEvent::Kind, diagrams::Index>> records;
    for (const KeyEvent& key : diagrams::key_events_of(diagrams::graph_of(recording)))
      records.emplace_back(key.kind, key.at.record);
    return records;
  };
  CHECK(records_of(other) == records_of(original));
}

TEST_CASE("a lost write stays in the summary, however many unrelated operations there are" * tier::components()) {
  std::string operations = R"({"at": "100ms", "op": "get other"})";
  for (int i = 0; i < 30; ++i) operations += fmt::format(R"(, {{"op": "put k{} 1"}})", i);
  const std::string crowd =
      fmt::format(R"(workload=[{{"id": "a", "clients": "other", "ops": [{}]}}, {{"id": "w", "clients": "app", "ops": [)"
                  R"({{"at": "1s", "op": "put balance 50"}}, {{"at": "3s", "op": "get balance"}}]}}])",
                  operations);
  const auto expected = kinds_in(recorded(cases + "lost-write.json"));
  CHECK(kinds_in(recorded(cases + "lost-write-13.json")) == expected);
  CHECK(kinds_in(recorded(cases + "lost-write.json", {crowd})) == expected);
  CHECK(kinds_in(recorded(cases + "lost-write.json", {crowd}), 8) == expected);
  for (const std::vector<std::string>& arguments : {std::vector{cases + "lost-write.json"},
                                                    {cases + "lost-write-13.json"},
                                                    {cases + "lost-write.json", "--set", crowd}})
    check_summary(arguments, {"app invokes `put balance 50`: ok", "pg1 crashes", "pg2 is primary in epoch 2",
                              "(put balance 50), which is lost", "app invokes `get balance`"});
}

TEST_CASE("the summary says what is unresolved at the end" * tier::components()) {
  check_summary({cases + "no-majority.json"},
                {"box 1 loses power (redis1, sentinel1 crash)", "sentinel2 starts 7 elections, epochs 2 to 8",
                 "4s         there has been no primary since 1s"});
  check_summary({cases + "session.json", "--set", "duration=4s"}, {"Client2's `acquire L` has not returned"});
}

TEST_CASE("the summary has the facts that a system declares, once for all replicas" * tier::components()) {
  const std::string session = check_summary(
      {cases + "session.json"},
      {"Client1's session expires", "L is granted to Client2, token 2", "Client1's `write file old` fails: fenced"});
  CHECK(session.find("L is granted to Client2") == session.rfind("L is granted to Client2"));
  check_summary({cases + "alarm.json"}, {"long spike", "web is degraded", "web is healthy again"});
  check_summary({cases + "refutes.json"}, {"suspects n3", "n3 refutes the suspicion"});
  check_summary({cases + "mod-or-ring.json#取模"}, {"join 成都", "742 keys move"});
}

TEST_CASE("the summary has the request that a fault hit") {
  check_summary({cases + "redlock.json"}, {"`acquire job` from Alice to r4, r5 is lost", "r3 crashes"});
}

TEST_CASE("the summary says when a fault finds its node already stopped") {
  check_summary({"tests/data/diagrams/overlapping-faults.json"},
                {"until 1.5s\n", "until 800ms (already down)\n", "until 1.2s\n", "until 2.5s\n",
                 "until 2.7s (already paused)\n", "until 2.8s\n"});
}

TEST_CASE("a long run has the same faults and leaders as a short one") {
  check_summary({"scenarios/raft/leader-crash.json", "--set", "duration=120s"},
                {"n3 is leader in term 1", "n3 crashes, until 3s", "n1 is leader in term 2, after 170ms without one"});
}

TEST_CASE("a flood of key events is shortened, unless the report is verbose") {
  check_summary({"scenarios/raft/chaos.json", "--seed", "1"}, {" is leader in term ", " more (see -v)"});
  const std::string verbose =
      check_summary({"scenarios/raft/chaos.json", "--seed", "1", "-v"}, {" is leader in term "});
  CHECK(verbose.find(" more (see -v)") == std::string::npos);
}

}  // namespace
}  // namespace orrery::tools::summary_test
