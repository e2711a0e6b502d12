// What `orrery draw` shows when it is given nothing but a scenario and a page size.
#include <algorithm>
#include <filesystem>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tests/tools/render/diagrams/page_check.hpp"
#include "tests/tools/render/diagrams/space_time_marks.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/report/diagrams/picture_runs.hpp"

namespace orrery::tools::subjects_test {
namespace {

using diagrams::PageSize;

PictureRuns runs_of(const std::string& target, const DrawingWords& words = {}) {
  constexpr std::uint64_t events_max = 20'000;
  std::istringstream in;
  std::ostringstream out;
  Console console{in, out, out, {catalog().begin(), catalog().end()}};
  std::vector<scenario::Scenario> scenarios = load_all({{target}, {}, {}}, console);
  scenarios.erase(scenarios.begin() + 1, scenarios.end());
  return picture_runs(scenarios, words, {}, std::to_string(events_max), console);
}

std::string lesson(const std::string& name) { return "tests/data/scenarios/subjects/" + name; }

/// The sentences of all slides: "n1 to n2: ack 3."
std::string slides_of(const std::string& target, DrawingWords words = {}) {
  words.size = "slide";
  const PictureRuns runs = runs_of(target, words);
  std::string text;
  for (const diagrams::Figure& figure : figures_of(runs.drawing, runs.subjects)) text += figure.alt;
  return text;
}

std::string hard_case(const std::string& name) { return "tests/data/diagrams/cases/" + name + ".json"; }

DrawingWords as_sequence() {
  DrawingWords words;
  words.view = "sequence";
  return words;
}

diagrams::LanePanel sequence_of(const std::string& target) {
  return diagrams::tests::lane_panels(runs_of(target).subjects.front().recording.trace, {}, "sequence").front();
}

void check_in_order(const std::string& text, const std::vector<std::string>& parts) {
  std::size_t at = 0;
  for (const std::string& part : parts) {
    at = text.find(part, at);
    REQUIRE_MESSAGE(at != std::string::npos, part, " in ", text);
  }
}

void check_pages(const PictureRuns& runs) {
  Drawing drawing = runs.drawing;
  for (const PageSize size : {PageSize::a4, PageSize::slide}) {
    drawing.options.size = size;
    for (const diagrams::Figure& page : figures_of(drawing, runs.subjects)) {
      const std::vector<std::string> faults = diagrams::tests::faults_of_page(page, size);
      CHECK_MESSAGE(faults.empty(), (faults.empty() ? std::string() : faults.front()));
      CHECK(page.dot.find("lack of space") == std::string::npos);
    }
  }
}

std::vector<std::string> scenarios_in(const std::string& directory) {
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(directory))
    if (entry.path().extension() == ".json") files.push_back(entry.path().string());
  std::ranges::sort(files);
  return files;
}

}  // namespace

TEST_CASE("the view is chosen from what happens in the run" * tier::components()) {
  const std::map<std::string, std::string> views{
      {"ring-leave.json", "ring"},     {"failover.json", "failover"},        {"fencing.json", "lock"},
      {"log-repair.json", "sequence"}, {"slow-backend.json", "performance"}, {"split-vote.json", "sequence"},
      {"lost-write.json", "sequence"}, {"herd.json#watch-all", "sequence"}};
  for (const auto& [file, view] : views) CHECK(std::string(runs_of(lesson(file)).drawing.view->name) == view);
  DrawingWords to_scale;
  to_scale.time = "linear";
  CHECK(runs_of(lesson("failover.json"), to_scale).drawing.view == diagrams::find_view("space-time"));
}

TEST_CASE("a partition shows both leaders and both writes") {
  check_in_order(slides_of(lesson("old-leader.json")), {"The network splits", "alice to n1: put x 3", "n3: leader T2",
                                                        "put x 3: outcome unknown", "put x 8: ok", "n1: follower T2"});
}

TEST_CASE("a server votes for the candidate whose request arrives first") {
  check_in_order(slides_of(lesson("split-vote.json")),
                 {"S4: candidate T1", "S4 to S3: RequestVote", "S3 to S4: vote", "S1 to S3", "S1: leader T2"});
}

TEST_CASE("a failure shows the operations that its evidence names, and what its last handler sent" *
          tier::components()) {
  DrawingWords past;
  past.view = "past";
  check_in_order(slides_of(lesson("lost-write.json"), past),
                 {"put k147", "router1 to n3", "put k147 11.0: ok", "epoch 2", "VIOLATED"});
  check_in_order(slides_of(lesson("herd.json#watch-all"), as_sequence()),
                 {"release L", "zk to c2", "zk to c3", "zk to c4", "zk to c5", "VIOLATED"});
  check_in_order(slides_of(lesson("ejected-backend.json")),
                 {"between n1 and b1 is cut", "b1 misses a health check", "ejected", "n1 to b1", "VIOLATED"});
}

TEST_CASE("a client's role ends when it releases its lock") {
  const auto holds_to_the_end = [](const diagrams::SpanMark& span) {
    return span.mark.text == "holder" && span.to.time == diagrams::kNever;
  };
  CHECK(std::ranges::count_if(sequence_of(lesson("herd.json")).spans, holds_to_the_end) == 1);
}

TEST_CASE("a crash shows what the disk lost") {
  check_in_order(slides_of("scenarios/raft/lost-fsync.json#lying", as_sequence()),
                 {"crashes: the disk lost", "restart"});
}

TEST_CASE("a failure shows the fields, syncs and lost state that its labels omit") {
  const std::map<std::string, std::vector<std::string>> causes{
      {"store.any_serial_counts", {"ok (serial 1)", "get k38 (serial 2"}},
      {"store.ack_before_durable", {"n2 to router1: stored (without fsync)", "n3 to router1: stored (without fsync)"}},
      {"raft.no_uptodate_check", {"commit 2", "n1: lacks n2's log entry 2", "RequestVote T2"}},
      {"lock.no_delayed_restart", {"lease 10s", "restarts", "held 1 → 0"}},
      {"lock.acts_in_jeopardy", {"ttl 400ms", "session expired (c2)"}},
      {"lock.waiters_overtaken", {"c3 joins the queue", "grants M0, token 4 (c1)"}}};
  for (const auto& [mutant, parts] : causes)
    check_in_order(slides_of("tests/data/scenarios/minimized/" + mutant + ".json", as_sequence()), parts);
}

TEST_CASE("what follows from a fault is drawn even if no role changes" * tier::components()) {
  const std::string directory = "tests/data/scenarios/views/";
  check_in_order(slides_of(directory + "follower-catches-up.json"), {"n3 restarts", "to n3: catches up", "ack 3"});
  check_in_order(slides_of(directory + "indirect-probe.json"), {"ping (lost)", "ping-req", "indirect ack"});
  check_in_order(slides_of(directory + "no-quorum.json"), {"n1 crashes", "m3: dead (n1)", ": 0 of "});
}

TEST_CASE("repeated elections are one mark, and the step-down and the catch-up follow on the same slide") {
  for (const char* const name : {"rejoin", "rejoin-long"}) {
    const std::string text = slides_of(hard_case(name));
    check_in_order(text, {" elections, terms 2 to ", "RequestVote T2 (lost)", "is reachable again", "C to A: rejected",
                          "A: follower", ": leader T", "catches up"});
    CHECK(diagrams::tests::occurrences(text, "A follower returns") == 1);
  }
}

TEST_CASE("elections that nobody wins come with their unanswered requests" * tier::components()) {
  check_in_order(slides_of(hard_case("no-majority"), as_sequence()),
                 {"7 elections", "sentinel2 to sentinel1: vote", "no primary"});
}

TEST_CASE("unrelated operations do not hide a lost write" * tier::components()) {
  for (const char* const name : {"lost-write", "lost-write-13"})
    check_in_order(slides_of(hard_case(name)), {"put balance 50: ok", "(put balance 50)", "get balance: 100"});
}

TEST_CASE("a lost write fits one slide" * tier::components()) {
  for (const char* const name : {"unshipped-write", "lost-write-13"})
    CHECK(diagrams::tests::occurrences(slides_of(hard_case(name)), "Asynchronous replication") == 1);
}

TEST_CASE("a win shows the votes of its quorum") {
  const std::string text = slides_of(hard_case("minority"));
  for (const char* const vote : {"n4 to n3: vote T2", "n5 to n3: vote T2"})
    check_in_order(text, {vote, "n3: leader T2"});
}

TEST_CASE("a late message starts when it was sent, and an undelivered one does not arrive") {
  const diagrams::Recording recording = runs_of(hard_case("late-vote")).subjects.front().recording;
  const diagrams::LanePanel panel = sequence_of(hard_case("late-vote"));
  CHECK(std::ranges::any_of(panel.arrows,
                            [](const auto& arrow) { return arrow.is_late && arrow.mark.text == "vote T1"; }));
  for (const diagrams::ArrowMark& arrow : panel.arrows) {
    const auto flight = std::ranges::find(recording.model.flights, arrow.sent.record, &diagrams::Flight::record);
    REQUIRE(flight != recording.model.flights.end());
    CHECK(arrow.fate == flight->fate);
    CHECK(arrow.ended.time == flight->ended);
  }
}

TEST_CASE("the point of a lesson has a label" * tier::components()) {
  check_in_order(slides_of(hard_case("refutes"), as_sequence()), {"suspects", "n3: refutes"});
  check_in_order(slides_of(hard_case("survives")), {"E lacks the entry", "C to E: no vote", "C: leader T3"});
  check_in_order(slides_of(hard_case("wrong-release"), as_sequence()), {"业务执行太慢", "by the wrong client"});
  check_in_order(slides_of(hard_case("redlock"), as_sequence()),
                 {"to r4: acquire job (lease 10s) (lost)", "to r5: acquire job (lease 10s) (lost)", "r3 restarts"});
  check_in_order(slides_of("scenarios/locking/write-delay.json#unchecked", as_sequence()), {"to storage: write v1"});
  check_in_order(slides_of("scenarios/locking/barrier.json", as_sequence()), {"c4: meet"});
}

TEST_CASE("the slides of crowded scenarios omit no label and no node" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  DrawingWords words;
  words.size = "slide";
  for (const std::string name : {"cluster/failback-flap", "cluster/heartbeats-chaos", "cluster/request-path",
                                 "hashing/chaos", "locking/good-leases", "locking/leader-election", "locking/recipes",
                                 "locking/redlock-clock-jump", "locking/redlock-restart", "raft/corrupt-log"}) {
    CAPTURE(name);
    const PictureRuns runs = runs_of("scenarios/" + name + ".json", words);
    for (const diagrams::Figure& slide : figures_of(runs.drawing, runs.subjects))
      CHECK(slide.dot.find("lack of space") == std::string::npos);
    check_pages(runs);
  }
}

TEST_CASE("--only messages draws no facts") {
  DrawingWords words;
  words.only = {"messages"};
  const PictureRuns runs = runs_of(lesson("herd.json"), words);
  CHECK(figures_of(runs.drawing, runs.subjects).front().dot.find("commit ") == std::string::npos);
}

TEST_CASE("time can run to the right") {
  DrawingWords words;
  words.direction = "right";
  for (const char* file : {"old-leader.json", "split-vote.json", "herd.json#watch-all", "lost-write.json"})
    check_pages(runs_of(lesson(file), words));
}

TEST_CASE("every minimized failure is drawn legibly" * tier::slow()) {
  for (const std::string& file : scenarios_in("tests/data/scenarios/minimized")) {
    CAPTURE(file);
    const PictureRuns runs = runs_of(file);
    check_pages(runs);
  }
}

TEST_CASE("every shipped C++ scenario is drawn legibly" * tier::nightly()) {
  NEEDS(need::no_sanitizer());  // for its time; the minimized failures run the same code
  for (const std::string directory :
       {"cluster", "echo", "hashing", "keyspace", "locking", "papers", "raft", "transactions"})
    for (const std::string& file : scenarios_in("scenarios/" + directory)) {
      CAPTURE(file);
      PictureRuns runs = runs_of(file, as_sequence());
      check_pages(runs);
      runs.drawing = drawing_of(nullptr, {});  // and in the view that the run suggests
      check_pages(runs);
    }
}

}  // namespace orrery::tools::subjects_test
