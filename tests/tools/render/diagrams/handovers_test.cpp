// Failovers as facts report them: which node was lost and when, how long each phase took, and what the view shows.
#include "tools/render/events/handovers.hpp"

#include <algorithm>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/tools/render/diagrams/lane_scenes.hpp"
#include "tests/tools/render/diagrams/traces.hpp"

namespace orrery::diagrams::handovers_test {
namespace {

constexpr TraceTime kMs = 1'000'000;

// a serves first and b stands by; w watches them and c asks.
class Tale {
 public:
  Tale() {
    TraceHeader& header = trace_.header;
    header.scenario = "Tale";
    header.nodes = {{"a", "server", 600}, {"b", "server", 600}, {"w", "watchers"}, {"c", "client"}};
    header.roles = {{"standby", RoleStyle::idle}, {"serving", RoleStyle::active}};
    header.messages = {{"Ask", 0, false}, {"Answer", 0, true}, {"Beat", 1, false}};
    header.intervals = {{"believes", false, "Believed", {}, "", "of"},
                        {"fences", true, "FenceBegan", {"FenceEnded"}, "", "of"},
                        {"asks", false, "Asked", {}, "", "of", false, true}};
    header.handover =
        TraceHandover{"serving",
                      "Ask",
                      "Beat",
                      "Missed",
                      "of",
                      "believes",
                      "fences",
                      "asks",
                      {"alive", "dead"},
                      {{"detect", "Agreed"}, {"fence", "FenceEnded"}, {"take over", "TookOver"}, {"reroute", "Asked"}},
                      {}};
    face(0, 0, "serving");
    face(0, 1, "standby");
    fact(0, 3, "Asked", "", "a");
  }

  Tale& fact(TraceTime ms, std::size_t node, const std::string& type, const std::string& label, const std::string& of) {
    const std::string body = of.empty() ? "{}" : fmt::format(R"({{"of": "{}"}})", of);
    return add(ms, node, FactObserved{type, label, JsonText(body)});
  }
  Tale& face(TraceTime ms, std::size_t node, const std::string& role) {
    return add(ms, node, FaceChanged{role, JsonText("{}")});
  }
  Tale& status(TraceTime ms, std::size_t node, NodeStatus status) { return add(ms, node, StatusChanged{status, ""}); }
  Tale& message(TraceTime ms, std::size_t from, std::size_t to, const std::string& type, bool arrives) {
    ++message_;
    Sent sent;
    sent.message = message_;
    sent.to = to;
    sent.type = type;
    add(ms, from, sent);
    if (arrives) return add(ms + 1, to, Delivered{message_, from});
    return add(ms + 1, from, Lost{message_, LossPlace::receiver, "crashed"});
  }
  // a crashes at 10 ms, and all goes as it should.
  Tale& crash() {
    status(10, 0, NodeStatus::crashed).fact(20, 2, "Missed", "", "a").fact(30, 2, "Believed", "dead", "a");
    fact(30, 2, "Agreed", "", "a").fact(30, 2, "FenceBegan", "", "a").fact(36, 2, "FenceEnded", "fenced", "a");
    return face(40, 1, "serving").fact(40, 1, "TookOver", "", {}).fact(45, 3, "Asked", "", "b");
  }
  [[nodiscard]] Recording recording() const { return recording_of(trace_); }

 private:
  template <class What>
  Tale& add(TraceTime ms, std::size_t node, What what) {
    trace_.records.push_back({trace_.records.size() + 1, ms * kMs, node, {}, std::move(what)});
    return *this;
  }

  TraceFile trace_;
  std::uint64_t message_ = 0;
};

std::string words(const Handover& handover) {
  std::string text =
      fmt::format("{} at {}{}:", handover.lost, handover.begins / kMs, handover.is_last_seen ? " (heard)" : "");
  for (const Handover::Part& part : handover.parts)
    text += fmt::format(" {} {}-{}", part.name, part.time.from / kMs, part.time.to / kMs);
  return text + (handover.ends ? fmt::format(", ends {}", *handover.ends / kMs) : ", does not end");
}

TEST_CASE("phases follow each other from the crash until the last one ends") {
  const std::vector<Handover> found = handovers_of(Tale().crash().recording());
  REQUIRE(found.size() == 1);
  CHECK(words(found[0]) == "0 at 10: detect 10-30 fence 30-36 take over 36-40 reroute 40-45, ends 45");
  CHECK(found[0].watcher == 2);
}

TEST_CASE("a phase that does not come about takes no time") {
  Tale tale;
  tale.status(10, 0, NodeStatus::crashed).fact(30, 2, "Agreed", "", "a").fact(40, 1, "TookOver", "", {});
  const std::vector<Handover> found = handovers_of(tale.fact(45, 3, "Asked", "", "b").recording());
  REQUIRE(found.size() == 1);
  CHECK(words(found[0]) == "0 at 10: detect 10-30 take over 30-40 reroute 40-45, ends 45");
}

TEST_CASE("who goes on serving behind a partition is lost when it was last heard of") {
  Tale tale;
  tale.message(3, 0, 2, "Beat", true).message(8, 0, 2, "Beat", true).message(13, 0, 2, "Beat", false);
  const std::vector<Handover> found = handovers_of(tale.fact(30, 2, "Agreed", "", "a").recording());
  REQUIRE(found.size() == 1);
  CHECK(words(found[0]) == "0 at 9 (heard): detect 9-30, does not end");
}

TEST_CASE("the loss of a node that did not serve passes nothing on, and each loss counts once") {
  Tale tale;
  tale.fact(5, 2, "Agreed", "", "b").status(10, 0, NodeStatus::crashed);
  tale.fact(30, 2, "Agreed", "", "a").fact(31, 2, "Agreed", "", "a");
  const std::vector<Handover> found = handovers_of(tale.fact(40, 1, "TookOver", "", {}).recording());
  REQUIRE(found.size() == 1);
  CHECK(words(found[0]) == "0 at 10: detect 10-30 take over 30-40, does not end");
}

TEST_CASE("the view shows the beliefs, the fence, the new primary, the phases and the lost requests") {
  Tale tale;
  tale.message(2, 3, 0, "Ask", true).message(9, 3, 0, "Ask", false).crash();
  const LanePanel panel = tests::lane_panel_of("failover", tale.recording().trace);
  CHECK(tests::lane_names_of(panel) == "a|w|w sees a as|fence|b|c sends to|downtime|requests to a");
  CHECK(tests::bars_on(panel, "w sees a as") == "alive 0-30, dead 30-45");
  CHECK(tests::bars_on(panel, "fence") == "fencing 30-36");
  const auto is_result = [](const PointMark& point) {
    return point.mark.text == "fenced" && point.at.time == 36 * kMs;
  };
  CHECK(std::ranges::count_if(panel.points, is_result) == 1);
  CHECK(tests::bars_on(panel, "b") == "standby 0-40, serving 40-");
  const Figure figure = tests::pages("failover", tale.recording().trace).at(0);
  for (const std::string text :
       {"Phases: detect 20 ms, fence 6 ms, take over 4 ms, reroute 5 ms", "35 ms total", "requests lost"})
    CHECK_MESSAGE(tests::written(figure, text) == 1, text);
}

TEST_CASE("the downtime of a failover that gets stuck runs to the end") {
  Tale tale;
  tale.status(10, 0, NodeStatus::crashed).fact(30, 2, "Agreed", "", "a").fact(60, 2, "Missed", "", "a");
  const LanePanel panel = tests::lane_panel_of("failover", tale.recording().trace);
  CHECK(tests::bars_on(panel, "downtime") == "detect 20 ms 10-30, stuck at \"fence\": no serving for 50 ms 30-");
  CHECK(tests::bars_on(panel, "b") == "standby 0-");
}

TEST_CASE("a system without failovers has no such view") {
  TraceFile trace;
  trace.header.nodes = {{"n1", "server"}};
  CHECK_THROWS_AS((void)tests::pages("failover", std::move(trace)), std::invalid_argument);
}

}  // namespace
}  // namespace orrery::diagrams::handovers_test
