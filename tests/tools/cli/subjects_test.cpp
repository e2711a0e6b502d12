// What `orrery draw` shows when it is given nothing but a scenario and a page size.
#include <algorithm>
#include <filesystem>
#include <map>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tests/tools/render/diagrams/page_check.hpp"
#include "tools/render/diagrams/sequence/fitting.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/search/runs/picture_runs.hpp"

namespace orrery::tools::subjects_test {
namespace {

namespace sequence = diagrams::sequence;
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

void check_in_order(const std::string& text, const std::vector<std::string>& parts) {
  std::size_t at = 0;
  for (const std::string& part : parts) {
    at = text.find(part, at);
    REQUIRE_MESSAGE(at != std::string::npos, part, " in ", text);
  }
}

std::string without_spaces(std::string text) {
  std::erase_if(text, [](char each) { return each == ' ' || each == '\n'; });
  return text;
}

/// The subject is placed, every label is whole, and no event is drawn before its cause.
void check_scene(const diagrams::Recording& recording) {
  const sequence::Area area{{0, 0, 500, 240}};
  const sequence::EventGraph graph = sequence::graph_of(recording);
  const sequence::Subject subject = sequence::subject_of(graph, {});
  const sequence::Scene scene = sequence::fitted_scene(graph, subject, area, 2);
  const sequence::Layout layout = sequence::lay_out(scene, area);
  std::map<sequence::Index, std::pair<std::size_t, double>> places;
  for (std::size_t frame = 0; frame < layout.frames.size(); ++frame)
    for (const sequence::PlacedItem& placed : layout.frames[frame].items) {
      const sequence::Item& item = scene.items[placed.item];
      for (const sequence::Index event : item.events) places[event] = {frame, placed.along};
      std::string label;
      for (const std::string& line : placed.lines) label += line;
      CHECK(without_spaces(label).starts_with(without_spaces(item.text)));
    }
  for (const sequence::Index event : subject.events) CHECK(places.contains(event));
  for (const auto& [event, place] : places)
    if (const auto cause = places.find(graph.cause(event)); cause != places.end()) CHECK((cause->second <= place));
}

void check_pages(const PictureRuns& runs) {
  Drawing drawing = runs.drawing;
  for (const PageSize size : {PageSize::a4, PageSize::slide}) {
    drawing.options.size = size;
    for (const diagrams::Figure& page : figures_of(drawing, runs.subjects)) {
      const std::vector<std::string> faults = diagrams::tests::faults_of_page(page, size);
      CHECK_MESSAGE(faults.empty(), (faults.empty() ? std::string() : faults.front()));
      CHECK_MESSAGE(page.dot.find("lack of space") == std::string::npos, page.graph, " ", page.width);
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

TEST_CASE("the view is chosen from what happens in the run") {
  const std::map<std::string, std::string> views{
      {"ring-leave.json", "ring"},    {"failover.json", "failover"},        {"fencing.json", "lock"},
      {"log-repair.json", "log"},     {"slow-backend.json", "performance"}, {"split-vote.json", "sequence"},
      {"lost-write.json", "sequence"}};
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

TEST_CASE("a failure shows the operations that its evidence names, and what its last handler sent") {
  DrawingWords past;
  past.view = "past";
  check_in_order(slides_of(lesson("lost-write.json"), past),
                 {"put k147", "router1 to n3", "put k147 11.0: ok", "epoch 2", "Violated"});
  check_in_order(slides_of(lesson("herd.json#watch-all")),
                 {"release L", "zk to c2", "zk to c3", "zk to c4", "zk to c5", "×4", "Violated"});
  check_in_order(slides_of(lesson("ejected-backend.json")),
                 {"cut n1 | b1", "n1 to b1", "(lost)", "ejected", "Violated"});
}

TEST_CASE("a client's role ends when it releases its lock") {
  const PictureRuns runs = runs_of(lesson("herd.json"));
  const sequence::EventGraph graph = sequence::graph_of(runs.subjects.front().recording);
  const sequence::Scene scene = sequence::fitted_scene(graph, sequence::subject_of(graph, {}), {{0, 0, 500, 700}}, 1);
  const auto holds_to_the_end = [](const sequence::Span& span) {
    return span.text == "holder" && span.last == sequence::none;
  };
  CHECK(std::ranges::count_if(scene.spans, holds_to_the_end) == 1);
}

TEST_CASE("a crash shows what the disk lost") {
  DrawingWords words;
  words.view = "sequence";
  check_in_order(slides_of("scenarios/raft/lost-fsync.json#lying", words), {"crashes: the disk lost", "restarts"});
}

TEST_CASE("a failure shows the fields, syncs and lost state that its labels omit") {
  const std::map<std::string, std::vector<std::string>> causes{
      {"store.any_serial_counts", {"get k38 (serial 2", "ok (serial 1)"}},
      {"store.ack_before_durable", {"stored ×2 (without fsync)"}},
      {"raft.no_uptodate_check", {"commit 2", "RequestVote T2 (last log index 1"}},
      {"lock.no_delayed_restart", {"lease 10s", "restarts", "held 1 → 0"}},
      {"lock.acts_in_jeopardy", {"ttl 400ms", "session expired (c2)"}},
      {"lock.waiters_overtaken", {"lock queued (c3)", "grants M0, token 4 (c1)"}}};
  for (const auto& [mutant, parts] : causes)
    check_in_order(slides_of("tests/data/scenarios/minimized/" + mutant + ".json"), parts);
}

TEST_CASE("what follows from a fault is drawn even if no role changes") {
  const std::string directory = "tests/data/scenarios/views/";
  check_in_order(slides_of(directory + "follower-catches-up.json"), {"n3: restarts", "to n3: AppendEntries", "ack 3"});
  check_in_order(slides_of(directory + "indirect-probe.json"), {"ping (lost)", "ping-req", "indirect ack"});
  check_in_order(slides_of(directory + "no-quorum.json"), {"n1: crashes", "m3: dead (n1)", ": 0 of "});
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

TEST_CASE("every minimized failure is drawn whole and in causal order" * tier::slow()) {
  for (const std::string& file : scenarios_in("tests/data/scenarios/minimized")) {
    CAPTURE(file);
    const PictureRuns runs = runs_of(file);
    check_scene(runs.subjects.front().recording);
    check_pages(runs);
  }
}

TEST_CASE("the subject of every shipped C++ scenario is drawn whole and in causal order" * tier::nightly()) {
  NEEDS(need::no_sanitizer());  // for its time; the minimized failures run the same code
  DrawingWords words;
  words.view = "sequence";
  for (const std::string directory :
       {"cluster", "echo", "hashing", "keyspace", "locking", "papers", "raft", "transactions"})
    for (const std::string& file : scenarios_in("scenarios/" + directory)) {
      CAPTURE(file);
      PictureRuns runs = runs_of(file, words);
      check_scene(runs.subjects.front().recording);
      check_pages(runs);
      runs.drawing = drawing_of(nullptr, {});  // and in the view that the run suggests
      check_pages(runs);
    }
}

}  // namespace orrery::tools::subjects_test
