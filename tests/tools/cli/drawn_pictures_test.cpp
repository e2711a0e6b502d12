// Draws the bundled scenarios with other seeds, each in its own view, and checks the layout: no text overlaps, leaves
// the page, is too small, or is placed at the wrong time.
#include <cstdint>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tests/tools/render/diagrams/page_check.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/targets.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/report/diagrams/picture_runs.hpp"

namespace orrery::tools::drawn_pictures_test {
namespace {

struct Checked {
  std::size_t pages = 0;
  std::vector<std::string> faults;
};

/// What `orrery draw` shows of a scenario with this seed, on each size of page. Charts are of many runs: none.
Checked check_run(const std::string& target, std::uint64_t seed, std::uint64_t events_most) {
  std::istringstream in;
  std::ostringstream out;
  Console console{in, out, out, {catalog().begin(), catalog().end()}};
  console.verbosity = -1;
  Overrides overrides;
  overrides.seed = seed;
  const std::vector<scenario::Scenario> scenarios = load_all({{target}, overrides, {}}, console);
  Checked checked;
  if (drawing_of(&scenarios.front(), {}).view->scenes == nullptr) return checked;
  PictureRuns runs = picture_runs(scenarios, {}, overrides, {}, console, events_most);
  for (const diagrams::PageSize size : {diagrams::PageSize::a4, diagrams::PageSize::slide}) {
    runs.drawing.options.size = size;
    try {
      for (const diagrams::Figure& page : figures_of(runs.drawing, runs.subjects)) {
        ++checked.pages;
        for (const std::string& fault : diagrams::tests::faults_of_page(page, size))
          checked.faults.push_back(fmt::format("{} --seed {} {}, {}: {}", target, seed, runs.drawing.view->name,
                                               size == diagrams::PageSize::slide ? "slide" : "a4", fault));
      }
    } catch (const std::invalid_argument&) {
      // With this seed there is nothing to show: a window after the end, no change of the ring.
    }
  }
  return checked;
}

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("a bundled scenario with another seed gives a diagram without layout defects" * tier::components()) {
  for (const char* target :
       {"scenarios/locking/gc-pause.json#fenced", "scenarios/locking/redlock-restart.json#at-once",
        "scenarios/raft/leader-crash.json", "scenarios/raft/figure-8.json#correct",
        "scenarios/cluster/swim-suspicion-refute.json#suspicion", "scenarios/cluster/fence-fails.json",
        "scenarios/locking/deadlock-two-locks.json", "scenarios/raft/joint-consensus-vs-one-shot.json"}) {
    const Checked checked = check_run(target, 1234, 100'000);
    CHECK(checked.pages > 0);
    CHECK_MESSAGE(checked.faults.empty(), (checked.faults.empty() ? std::string() : checked.faults.front()));
  }
}

TEST_CASE("where the failovers of two shards overlap, neither hides a label of the other" * tier::components()) {
  const Checked checked = check_run("scenarios/cluster/failover-chaos.json", 1021, 60'000);
  CHECK(checked.pages > 0);
  for (const std::string& fault : checked.faults) FAIL_CHECK(fault);
}

TEST_CASE("an arrow does not show through the text of a translucent bar") {
  const Checked checked = check_run("scenarios/locking/raft-lock-chaos.json", 1104, 60'000);
  CHECK(checked.pages > 0);
  for (const std::string& fault : checked.faults) FAIL_CHECK(fault);
}

TEST_CASE("200 runs of the shipped C++ scenarios give diagrams without a layout defect" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  const std::vector<Target> targets = find_targets({"scenarios"}, nullptr, {"programs"});
  std::size_t pages = 0;
  for (std::size_t run = 0; run < 200; ++run) {
    const std::string& file = targets[run % targets.size()].file;
    CAPTURE(file);
    const Checked checked = check_run(file, 1000 + run, 60'000);
    pages += checked.pages;
    for (const std::string& fault : checked.faults) FAIL_CHECK(fault);
  }
  CHECK(pages >= 200);
}

TEST_CASE("a file with two variants gives one diagram of both at the same scale") {
  const Folder folder;
  const Ran ran = orrery({"draw", "scenarios/locking/gc-pause.json", "-o", folder.at("a.dot")});
  CHECK_MESSAGE(ran.status == 0, ran.err);
  const std::string dot = read_file(folder.at("a.dot")).value_or("");
  for (const char* words : {"<B>fenced</B>", "<B>unfenced</B>", "older than 34", "The storage accepts it",
                            "v1, token 33", "gc-pause.json#unfenced"})
    CHECK_MESSAGE(dot.find(words) != std::string::npos, words);
}

TEST_CASE("of more variants the first is drawn, and the others are named; --variants chooses two") {
  const Folder folder;
  const std::string file = "scenarios/locking/redlock-restart.json";
  const Ran first = orrery({"draw", file, "-o", folder.at("a.dot")});
  CHECK(first.status == 0);
  CHECK_MESSAGE(first.err.find("not drawn: #delayed, #written-down") != std::string::npos, first.err);
  CHECK(orrery({"draw", file, "--variants", "at-once,written-down", "-o", folder.at("b.dot")}).status == 0);
  const std::string both = read_file(folder.at("b.dot")).value_or("") + read_file(folder.at("b-2.dot")).value_or("");
  CHECK(has(both, "at once</B>"));
  CHECK(has(both, "written down</B>"));
  const Ran wrong = orrery({"draw", file, "--variants", "at-one,delayed", "-o", folder.at("c.dot")});
  CHECK(wrong.status == 2);
  CHECK_MESSAGE(wrong.err.find("at-once") != std::string::npos, wrong.err);
  CHECK_FALSE(folder.has("c.dot"));
}

TEST_CASE("pages of an earlier, longer diagram are kept and reported") {
  const Folder folder;
  const auto draw = [&](const char* pages) {
    return orrery({"draw", "leader-crash", "--view", "sequence", "--pages", pages, "-o", folder.at("a.dot")}).err;
  };
  CHECK_FALSE(has(draw("3"), "not a page"));
  CHECK_FALSE(has(draw("3"), "not a page"));
  CHECK(has(draw("2"), "a-3.dot exists, but is not a page of this diagram"));
  CHECK(has(draw("1"), "a-1.dot exists, but is not a page of this diagram"));
  CHECK(folder.has("a-3.dot"));
}

TEST_CASE("the diagram shows a write that violates a property, and what it overwrote") {
  const Folder folder;
  CHECK(orrery({"draw", "scenarios/locking/gc-pause.json#unfenced", "-o", folder.at("a.dot")}).status == 0);
  const std::string dot = read_file(folder.at("a.dot")).value_or("");
  CHECK(has(dot, "VIOLATED at "));
  CHECK(has(dot, ": The resource rejects late writes"));
  CHECK(dot.find("label=\"v1, token 33\"") != std::string::npos);  // a bar long enough for its words
}

TEST_CASE("a run with too many events for a diagram is drawn up to the limit") {
  std::istringstream in;
  std::ostringstream out;
  Console console{in, out, out, {catalog().begin(), catalog().end()}};
  const std::vector<scenario::Scenario> scenarios = load_all({{"scenarios/raft/leader-crash.json"}, {}, {}}, console);
  const Drawing drawing{diagrams::find_view("timeline"), {}};
  const RecordedRun whole = drawn_run(scenarios.front().plan, spec_of(scenarios.front().plan), drawing);
  const RecordedRun part = drawn_run(scenarios.front().plan, spec_of(scenarios.front().plan), drawing, 500);
  CHECK_FALSE(whole.full_at.has_value());
  REQUIRE(part.full_at.has_value());
  CHECK(*part.full_at < whole.recording.model.end);
  CHECK(part.recording.trace.records.size() < whole.recording.trace.records.size() / 2);
}

TEST_CASE("a key of `draw` that its view does not use is reported") {
  const Folder folder;
  const std::string file = folder.write(
      "e.json",
      R"({"name": "E", "duration": "100ms", "system": {"kind": "echo"}, "draw": {"view": "timeline", "time": "events"}})");
  const Ran ran = orrery({"draw", file, "-o", folder.at("a.dot")});
  CHECK(ran.status == 0);
  CHECK_MESSAGE(ran.err.find("draw.time does not apply to the view timeline") != std::string::npos, ran.err);
}

TEST_CASE("run --diagram matches draw: two variants, and the consequences of a violation") {
  const Folder folder;
  const std::string file = "scenarios/locking/gc-pause.json";
  const Ran ran = orrery({"run", file, "--set", "draw.show=null", "--diagram", folder.at("run.dot")});
  CHECK_MESSAGE(ran.status == 0, ran.err);
  CHECK(orrery({"draw", file, "--set", "draw.show=null", "-o", folder.at("draw.dot")}).status == 0);
  const std::string dot = read_file(folder.at("run.dot")).value_or("");
  CHECK(dot == read_file(folder.at("draw.dot")).value_or("none"));
  CHECK(has(dot, "0 to 103 ms, including the consequences of the violation"));
  CHECK_FALSE(has(dot, "the whole run of"));
}

TEST_CASE("a run continues after a scenario property is violated, which is reported once by name" *
          tier::components()) {
  const Folder folder;
  CHECK(orrery({"draw", "scenarios/cluster/swim-suspicion-refute.json#at-once", "-o", folder.at("a.dot")}).status == 0);
  const std::string dot = read_file(folder.at("a.dot")).value_or("");
  const std::size_t told = dot.find("VIOLATED");
  CHECK(dot.find(": never buried", told) != std::string::npos);
  CHECK(dot.find("VIOLATED", told + 1) == std::string::npos);
  CHECK(has(dot, "declared dead by"));
}

TEST_CASE("a slide sequence shows two variants up to the same times, or each change of a ring") {
  const Folder folder;
  CHECK(orrery({"draw", "scenarios/locking/gc-pause.json", "--build", "3", "-o", folder.at("a.dot")}).status == 0);
  REQUIRE(folder.has("a-3.dot"));
  CHECK_FALSE(has(*read_file(folder.at("a-1.dot")), "token 34"));
  CHECK(has(*read_file(folder.at("a-3.dot")), "VIOLATED"));
  CHECK(orrery({"draw", "scenarios/hashing/ring-join-leave.json#ring", "--to", "3s", "--build", "3", "-o",
                folder.at("b.dot")})
            .status == 0);
  REQUIRE(folder.has("b-3.dot"));
  CHECK_FALSE(has(*read_file(folder.at("b-1.dot")), "keys moved"));
  CHECK(has(*read_file(folder.at("b-2.dot")), "change 1 of 2"));
  CHECK(has(*read_file(folder.at("b-3.dot")), "change 2 of 2"));
}

TEST_CASE("variants that sweep the same parameter share one chart") {
  const Folder folder;
  std::string text(echo_scenario);
  text.insert(text.rfind('}'), R"(, "sweep": {"network.latency": ["1ms", "2ms"]},
    "variants": {"as-it-is": {}, "longer": {"duration": "200ms"}}, "draw": {"view": "sweep", "y": "messages.sent"})");
  const std::string file = folder.write("e.json", text);
  for (const std::vector<std::string>& command :
       {std::vector<std::string>{"draw", file, "-o"}, std::vector<std::string>{"run", file, "--diagram"}}) {
    std::vector<std::string> words = command;
    words.push_back(folder.at("a.dot"));
    const Ran ran = orrery(words);
    CHECK_MESSAGE(ran.status == 0, ran.err);
    const std::string dot = read_file(folder.at("a.dot")).value_or("");
    CHECK(has(dot, "as it is"));
    CHECK(has(dot, "longer"));
  }
}

TEST_CASE("the sheet of a scenario with variants uses the first variant" * tier::components()) {
  const Folder folder;
  const Ran ran =
      orrery({"draw", "scenarios/cluster/swim-suspicion-refute.json", "--sheet", "student", "-o", folder.at("s.html")});
  CHECK_MESSAGE(ran.status == 0, ran.err);
  CHECK(has(ran.err, "swim-suspicion-refute.json#suspicion"));
  CHECK(has(read_file(folder.at("s.html")).value_or(""), "By whom is it suspected when"));
}

TEST_CASE("the diagram of a tiny counterexample has the reply that was sent too early") {
  const Folder folder;
  const Ran ran = orrery(
      {"fuzz", folder.write("broken.json", broken_scenario), "--jobs", "1", "--out", folder.at("out"), "--json"});
  REQUIRE(ran.status == 1);
  const std::string name = nlohmann::json::parse(ran.out).at("groups").at(0).at("diagram");
  CHECK(has(read_file(folder.at("out/" + name)).value(), "n1 to c1: "));
}

}  // namespace orrery::tools::drawn_pictures_test
