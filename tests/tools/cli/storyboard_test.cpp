// Storyboards of the standard lessons show their point, and those of the shipped scenarios have no layout defects.
#include <algorithm>
#include <filesystem>
#include <sstream>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tests/tools/render/diagrams/page_check.hpp"
#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/render/diagrams/default_view.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/report/diagrams/picture_runs.hpp"

namespace orrery::tools::storyboard_test {
namespace {

using diagrams::Figure;
using diagrams::PageSize;
using diagrams::tests::has;
using diagrams::tests::occurrences;
using diagrams::tests::written;

constexpr diagrams::TraceTime ms = 1'000'000;

diagrams::Recording record(const std::string& target, const std::vector<std::string>& settings = {}) {
  std::istringstream in;
  std::ostringstream out;
  Console console{in, out, out, {catalog().begin(), catalog().end()}};
  Overrides overrides;
  overrides.set = settings;
  DrawingWords words;
  words.view = "storyboard";
  return picture_runs(load_all({{target}, overrides, {}}, console), words, overrides, {}, console, 10'000)
      .subjects.front()
      .recording;
}

std::vector<Figure> draw(const diagrams::Recording& recording,
                         const diagrams::ViewOptions& options = {.size = PageSize::slide}) {
  std::vector<Figure> frames = diagrams::draw_view(*diagrams::find_view("storyboard"), recording, options);
  for (const Figure& frame : frames) {
    const std::vector<std::string> faults = diagrams::tests::faults_of_page(frame, options.size);
    if (!faults.empty()) FAIL_CHECK(recording.trace.header.file << ": " << faults.front() << ": " << frame.alt);
  }
  return frames;
}

std::vector<Figure> lesson(const std::string& name) { return draw(record("tests/data/storyboard/" + name)); }

Figure frame_with(const std::vector<Figure>& frames, const std::string& sentence) {
  const auto found = std::ranges::find_if(frames, [&](const Figure& frame) { return has(frame.alt, sentence); });
  REQUIRE_MESSAGE(found != frames.end(), sentence);
  return *found;
}

/// A note is repeated from the time that it gives until it has come true.
Figure last_frame_with(std::vector<Figure> frames, const std::string& sentence) {
  std::ranges::reverse(frames);
  return frame_with(frames, sentence);
}

bool has_wall(const Figure& frame) { return has(frame.dot, "class=\"wall"); }

void check_layout(const std::string& target) {
  const diagrams::Recording recording = record(target);
  for (const PageSize size : {PageSize::slide, PageSize::a4, PageSize::column})
    CHECK_FALSE(draw(recording, {.size = size}).empty());
}

TEST_CASE("a storyboard of a split vote shows the timers, the tie and the winner") {
  const auto frames = lesson("split-vote.json");
  CHECK(written(frames.front(), "timeout in 150 ms") == 2);
  CHECK(has(frames.front().alt,
            "S2: follower T0."));  // its timer is reset before it fires, so the trace does not have it
  const Figure tie = frame_with(frames, "none is elected");
  CHECK(written(tie, "2 votes") == 2);
  CHECK(occurrences(tie.alt, ": vote T1.") == 2);
  CHECK(occurrences(tie.alt, ": no vote T1.") == 4);
  CHECK(written(tie, "vote T1") == 2);  // votes and refusals look alike, so each has its label
  CHECK(written(tie, "no vote T1") == 4);
  CHECK(written(frame_with(frames, "S1 is leader in term 2"), "leader T2") == 1);
}

TEST_CASE("a storyboard of a partition shows both leaders, and a wall until it heals") {
  const auto frames = lesson("old-leader.json");
  const Figure split = frame_with(frames, "n3 is leader");
  for (const char* text : {"leader T1", "leader T2", "pending: put x 3"}) CHECK(written(split, text) == 1);
  CHECK(has(split.alt, "n3 to n1: RequestVote T2 (lost)."));
  CHECK(has_wall(frame_with(frames, "bob invokes “put x 8”")));
  CHECK_FALSE(has_wall(frame_with(frames, "The partition heals")));
}

TEST_CASE("a storyboard draws no wall for a single cut link") {
  const auto frames =
      draw(record("tests/data/storyboard/split-vote.json", {R"(faults=[{"at": "1ms", "cut": "S1->S4"}])"}));
  const Figure cut = frame_with(frames, "is cut");
  CHECK(written(cut, "cannot send to S4") == 1);
  CHECK_FALSE(has_wall(cut));
}

TEST_CASE("a storyboard does not show a restarted leader in its old role") {
  CHECK(has(frame_with(draw(record("scenarios/raft/leader-crash.json")), "n3 restarts").alt, "n3: follower"));
}

TEST_CASE("a storyboard shows a note when it has come true") {
  const auto frames = lesson("log-repair.json");
  CHECK(written(last_frame_with(frames, "L wins term 8"), "leader T8") == 1);
  CHECK(written(last_frame_with(frames, "Every log now matches"), "8") == 7 + 1);  // in each log, and as an index
  const auto figure_8 = draw(record("scenarios/raft/figure-8.json#correct"));
  CHECK(has(last_frame_with(figure_8, "(c) n1 returns").alt, "n1: leader T4"));
  CHECK(has(last_frame_with(figure_8, "(d) n5 returns").alt, "n5: leader T5"));
  CHECK(
      has(last_frame_with(draw(record("tests/data/diagrams/cases/survives.json")), "A and B crash").alt, "A: crashed"));
}

TEST_CASE("a storyboard shows a lock's holder and queue beside what clients believe") {
  const auto herd = lesson("herd.json#watch-all");
  for (const char* client : {"c1", "c2", "c5"}) CHECK(written(frame_with(herd, "c1 releases the lock"), client) == 2);
  CHECK(has(herd.back().alt, "No herd effect"));
  const Figure stale = frame_with(lesson("fencing.json"), "L is granted to Client_2");
  CHECK(has(stale.alt, "Client_1: holder, paused, believes: holds L, token 33"));
  CHECK(written(stale, "Client_1") == 1);
  CHECK(written(stale, "Client_2") == 2);
}

TEST_CASE("a storyboard of a ring counts all keys, not the sample") {
  const auto frames = lesson("ring-leave.json");
  CHECK(written(frames.front(), "156") == 1);
  CHECK(written(frame_with(frames, "156 keys move"), "350 → 506") == 1);
}

TEST_CASE("a storyboard of a failover reaches the promotion" * tier::components()) {
  const Figure promotion = frame_with(lesson("failover.json"), "db2 is primary");
  CHECK(written(promotion, "crashed") == 1);
  CHECK(written(promotion, "db1: dead") == 3);
}

TEST_CASE("a storyboard of 50 nodes shows both leaders and counts the omitted nodes") {
  const Figure frame = frame_with(draw(record("tests/data/storyboard/old-leader.json", {"system.nodes=50"}),
                                       {.to = 800 * ms, .size = PageSize::slide}),
                                  "n3 is leader");
  CHECK(has(frame.alt, "n1: leader T1"));
  CHECK(has(frame.alt, "n3: leader T2"));
  CHECK(has(frame.dot, "not drawn: 42 nodes"));
}

TEST_CASE("a storyboard of an expired session keeps its nodes in place, and its cut does not look like a loss") {
  const auto frames = draw(record("tests/data/diagrams/cases/session.json"));
  CHECK(has(frame_with(frames, "Client1's session expires").alt, "Client1: cut off from zk1, zk2, zk3"));
  const Figure write = frame_with(frames, "storage rejects Client1's write");
  CHECK(has(write.alt, "Client1 to storage: write old, token 1."));
  CHECK_FALSE(has(write.alt, "(lost)"));
  CHECK_FALSE(has_wall(write));
  for (const char* node : {"zk1", "zk3", "storage", "Client1", "Client2"}) {
    const auto place = [&](const Figure& frame) {
      const std::vector<diagrams::DrawnText> texts = frame.canvas.texts();
      const auto name = std::ranges::find(texts, node, &diagrams::DrawnText::text);
      REQUIRE(name != texts.end());
      return std::pair(name->rect.left, name->rect.top);
    };
    for (const Figure& frame : frames) CHECK(place(frame) == place(frames.front()));
  }
}

TEST_CASE("a deadlock gets the wait-for graph by default") {
  CHECK(diagrams::default_view(record("scenarios/locking/deadlock-two-locks.json#detected"), {}).name == "waits");
}

TEST_CASE("options choose the frames of a storyboard") {
  const diagrams::Recording run = record("tests/data/storyboard/old-leader.json");
  CHECK(draw(run, {.pages = 4}).size() == 4);
  CHECK(has(draw(run, {.pages = 4}).front().note, "events omitted"));
  CHECK(draw(run, {.pages = 1000}).front().note.empty());
  CHECK(draw(run, {.from = 900 * ms, .to = 900 * ms}).size() == 1);
  CHECK(draw(run, {.event = 101}).size() == 1);
  CHECK_THROWS_AS(draw(run, {.event = 1'000'000}), std::invalid_argument);
  CHECK_THROWS_AS(draw(run, {.nodes = {"nobody"}}), std::invalid_argument);
}

TEST_CASE("storyboards of some shipped scenarios have no layout defects" * tier::components()) {
  for (const char* name :
       {"raft/figure-8", "raft/joint-consensus-vs-one-shot", "locking/redlock-restart", "locking/deadlock-two-locks",
        "cluster/swim-suspicion-refute", "cluster/fence-fails", "hashing/ring-join-leave"})
    check_layout(std::string("scenarios/") + name + ".json");
}

TEST_CASE("a slide keeps its text size when the captions of four nodes do not fit") {
  check_layout("scenarios/locking/lease-failover-chaos.json");
}

TEST_CASE("a slide keeps its text size when a ring, its numbers and a violation share the height") {
  check_layout("scenarios/hashing/node-failure-not-moved.json");
}

TEST_CASE("storyboards of all shipped lessons have no layout defects" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  for (const char* directory : {"raft", "locking", "cluster", "hashing", "keyspace", "transactions", "echo"})
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator(std::filesystem::path("scenarios") / directory))
      if (entry.path().extension() == ".json") CHECK_NOTHROW(check_layout(entry.path().string()));
}

TEST_CASE("storyboard: a headline gives neither a later result nor the identifier of a property") {
  const std::vector<Figure> frames = draw(record("tests/data/storyboard/herd.json#watch-all"));
  CHECK(written(frame_with(frames, "c1 invokes “acquire L”"), "c1 invokes “acquire L”") == 1);
  CHECK(has(frame_with(frames, "c1's “acquire L” completes").alt, "completes: token 1"));
  CHECK(has(frames.back().alt, "A property is violated"));
  CHECK_FALSE(has(frames.back().alt, "lock.no_herd"));
}

}  // namespace
}  // namespace orrery::tools::storyboard_test
