// Draws short lessons on a slide in the specialized views, with no other option, and checks that each shows its point
// and that its numbers are the run's statistics.
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tests/tools/render/diagrams/page_check.hpp"
#include "tools/base/input/files.hpp"
#include "tools/report/diagrams/picture_runs.hpp"

namespace orrery::tools::drawn_views_test {
namespace {

using diagrams::Figure;

std::string lesson(const std::string& file) { return "tests/data/scenarios/views/" + file; }

std::string reported_case(const std::string& file) { return "tests/data/diagrams/cases/" + file; }

/// Also checks the layout of each slide.
std::vector<Figure> slides_of(const std::string& target, const std::string& view, DrawingWords words = {}) {
  std::istringstream in;
  std::ostringstream out;
  Console console{in, out, out, {catalog().begin(), catalog().end()}};
  words.view = view;
  words.size = "slide";
  const std::vector<scenario::Scenario> scenarios = load_all({{target}, {}, {}}, console);
  const PictureRuns runs = picture_runs(scenarios, words, {}, {}, console);
  std::vector<Figure> slides = figures_of(runs.drawing, runs.subjects);
  for (const Figure& slide : slides)
    for (const std::string& fault : diagrams::tests::faults_of_page(slide, diagrams::PageSize::slide))
      FAIL_CHECK(target, " as ", view, ": ", fault);
  return slides;
}

/// The visible texts, each between two bars.
std::string texts_of(const Figure& figure) {
  std::string all = "|";
  for (const diagrams::DrawnText& text : figure.canvas.texts()) all += text.text + "|";
  return all;
}

std::string slide_text(const std::string& target, const std::string& view, const DrawingWords& words = {}) {
  const std::vector<Figure> slides = slides_of(target, view, words);
  REQUIRE(slides.size() == 1);
  return texts_of(slides.front());
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

void check_has(const std::string& text, const std::vector<std::string>& parts) {
  for (const std::string& part : parts) CHECK_MESSAGE(has(text, part), part, " is not in ", text);
}

/// As `orrery run -v` prints it, without its unit.
double statistic(const std::string& target, const std::string& name) {
  const std::string out = orrery({"run", target, "-v"}).out;
  const std::size_t at = out.find(name + " ", out.find("statistic "));
  REQUIRE(at != std::string::npos);
  return std::stod(out.substr(at + name.size()));
}

}  // namespace

TEST_CASE("views: the headline of a ring is the run's count of moved keys, not that of the sample") {
  const std::string file = lesson("ring-leave.json");
  check_has(slide_text(file, "ring"), {fmt::format("|{} of 1,000 keys moved|", statistic(file, "hashing.moved"))});
}

TEST_CASE("views: two variants' performance fits on one slide, with the statistics of their runs" *
          tier::components()) {
  const std::string text = slide_text(lesson("slow-backend.json"), "performance");
  check_has(text, {"b2 slows down", "|share of requests|b2|b1|b3|"});
  for (const char* variant : {"#round-robin", "#least-connections"}) {
    const std::string run = lesson("slow-backend.json") + variant;
    check_has(text, {fmt::format("|{} ok|", statistic(run, "web.ops.ok")),
                     fmt::format("mean {:.3g} ms, max {:.3g} ms", statistic(run, "web.latency.mean"),
                                 statistic(run, "web.latency.max"))});
  }
}

TEST_CASE("views: performance needs operations, but no backends" * tier::components()) {
  check_has(slide_text(lesson("old-leader.json"), "performance"), {"|1 ok|1 unknown (no reply)|"});
  DrawingWords empty;
  empty.to = "1ms";
  check_has(slide_text(lesson("old-leader.json"), "performance", empty), {"no operation succeeded"});
  const Folder folder;
  const Ran ran = orrery({"draw", lesson("suspicion.json"), "--view", "performance", "-o", folder.at("a.dot")});
  CHECK(ran.status == 2);
  check_has(ran.err, {"needs client operations"});
}

TEST_CASE("views: a slide of conflicting logs shows the term of every entry") {
  check_has(slide_text(lesson("log-repair.json"), "log"),
            {"|T1|T1|T1|T2|T2|T2|T3|T3|T3|T3|T3|", "|T1|T1|T1|T4|T4|T5|T5|T6|T6|T6|T7|T7|"});
}

TEST_CASE("views: names are whole and long notes wrap") {
  for (const char* view : {"log", "timeline"})
    check_has(slide_text(lesson("long-note.json"), view), {"|Shanghai|", "|Shenzhen|", "election"});
}

TEST_CASE("views: the downtime of a partitioned primary begins with the partition" * tier::components()) {
  check_has(slide_text(lesson("downtime.json"), "failover"),
            {"1.357 s total", "1.04 s after step-down", "detect 424 ms", "retried"});
}

TEST_CASE("views: a fence that has not ended has no time" * tier::components()) {
  DrawingWords words;
  words.to = "1600ms";
  check_has(slide_text(lesson("downtime.json"), "failover", words), {"|still fencing|"});
}

TEST_CASE("views: the default window is that of the faults and their effects, and a given end is kept" *
          tier::components()) {
  check_has(slide_text(lesson("late-crash.json"), "failover"), {"showing 9.", "|n1 crashes|", "ms total"});
  check_has(slide_text(lesson("lock-queue.json"), "lock"), {"showing 0.", "|L granted to bob|"});
  DrawingWords words;
  words.from = "0s";
  check_has(slide_text(lesson("late-crash.json"), "failover", words), {"showing 0 to "});
}

TEST_CASE("views: a state diagram has only the transitions that happened, and a legend") {
  const Figure slide = slides_of(lesson("old-leader.json"), "states").front();
  check_has(texts_of(slide), {"A box says how often", "never entered: "});
  check_has(slide.alt, {"candidate to leader"});
  CHECK_FALSE(has(slide.alt, "follower to leader"));
}

TEST_CASE("views: in every step of a build, a message has both its arrow and its label, or neither") {
  for (const char* steps : {"4", "9"}) {
    DrawingWords words;
    words.build = steps;
    const std::vector<Figure> slides = slides_of(lesson("fencing.json"), "lock", words);
    for (const std::string label : {"write b, token 34", "write a, token 33"}) {
      const std::string& last = slides.back().dot;
      const std::size_t at = last.find("label=\"" + label);
      REQUIRE_MESSAGE(at != std::string::npos, label);
      const std::size_t record = last.find(" r", last.find("class=\"", at));
      const std::string arrow = "class=\"arrow" + last.substr(record, last.find(' ', record + 1) + 1 - record);
      for (const Figure& slide : slides) CHECK_MESSAGE(has(texts_of(slide), label) == has(slide.dot, arrow), label);
    }
  }
}

TEST_CASE("views: a lock server that got a request has a lane, even if it granted nothing") {
  check_has(slide_text("scenarios/locking/split-brain-locks.json#needs-a-replica", "lock"), {"|A|", "|B|"});
}

TEST_CASE("views: without a deadlock, the wait-for graph shows the longest queue") {
  check_has(slide_text(lesson("lock-queue.json"), "waits"), {"|alice|", "|bob|", "|carol|"});
}

TEST_CASE("views: a slide of many observers keeps the nodes that failed" * tier::components()) {
  check_has(slide_text(lesson("suspicion.json"), "membership"),
            {"|n3|", "|down|", "|paused|", "|suspected by 7 nodes|by 7 nodes|", "|declared dead|"});
}

TEST_CASE("views: a slide of metrics keeps the one that crossed its thresholds, and names the states" * tier::slow()) {
  check_has(slide_text("scenarios/cluster/memory-leak.json#watched", "metrics"), {"|memory|b2, max ", "|b2 state|"});
}

TEST_CASE("views: metrics have an axis, named thresholds and the monitor's actions" * tier::components()) {
  check_has(slide_text(lesson("memory-restart.json"), ""),
            {"|pressure > 0.7|degraded > 0.6|healthy < 0.5|1|0|", "restarted by monitor"});
}

TEST_CASE("views: performance shows failed health checks, what the balancer did, and a key" * tier::components()) {
  check_has(slide_text(lesson("health-checks.json"), ""),
            {"|health check failed 3 times|", "|backend down|", "|one operation|no reply|ok: mean "});
}

TEST_CASE("views: two variants' performance has the same scales" * tier::components()) {
  const std::string text = slide_text(lesson("slow-backend.json"), "performance");
  std::map<std::string, int> levels;
  std::istringstream parts(text);
  for (std::string part; std::getline(parts, part, '|');)
    if (part.ends_with("/s") || (part.starts_with('1') && part.ends_with('s'))) ++levels[part];
  REQUIRE(levels.size() > 1);
  for (const auto& level : levels) CHECK_MESSAGE(level.second == 2, level.first);
}

TEST_CASE("views: a failback is labeled" * tier::components()) {
  check_has(slide_text(lesson("failback.json"), ""), {"|steps down (handed over)|", "failback (n1)"});
}

TEST_CASE("views: placement without a ring shows the loads, the moved keys and the violation") {
  const std::string file = lesson("modulo-join.json");
  check_has(slide_text(file, ""), {"793 of 1,000 keys moved", "194 had to move", "VIOLATED"});
  check_has(slide_text("scenarios/hashing/ring-join-leave.json#modulo", "ring"), {"11 had to move"});
}

TEST_CASE("views: each change of a ring gets a slide") {
  CHECK(slides_of(lesson("join-then-leave.json"), "").size() == 2);
}

TEST_CASE("views: a lock has no arrows that its bars imply, and servers with equal bars share a lane") {
  const std::string text = slide_text(lesson("lock-handover.json"), "");
  check_has(text, {"token 2|", "token 3|", "|waits for L|"});
  CHECK_FALSE(has(text, "open session"));
  check_has(slide_text("scenarios/locking/redlock-pause.json#late", ""), {"|A, B, C|", "lease of L expired"});
}

TEST_CASE("views: a timeline names scripted operations") {
  check_has(slide_text(lesson("old-leader.json"), "timeline"), {"put x 3", "put x 8"});
}

TEST_CASE("views: an expired session is said once, and so is each grant") {
  const std::string text = slide_text(reported_case("session.json"), "");
  check_has(text,
            {"|session expired (Client1)|", "|L granted to Client2|", "|keep-alive (lost)|", "|rejected: 1 < 2|"});
  CHECK_FALSE(has(text, "grants L"));
}

TEST_CASE("views: a release by the wrong client is marked, and the pause has its note") {
  const std::string text = slide_text(reported_case("wrong-release.json"), "");
  check_has(text, {"|业务执行太慢|", "released by the wrong client", "|release 订单|"});
  CHECK_FALSE(has(text, "grants 订单"));
}

TEST_CASE("views: a lost request points at the servers that never got it") {
  const Figure slide = slides_of(reported_case("redlock.json"), "").front();
  check_has(slide.alt, {"Alice to r4, r5: acquire job"});
}

TEST_CASE("views: a failover without a majority shows the elections, the unanswered requests and the whole downtime" *
          tier::components()) {
  check_has(slide_text(reported_case("no-majority.json"), ""),
            {"|sentinel1|", "|redis2|", "7 elections", "first of 7", "no primary for 3 s", "|box 1 loses power|"});
}

TEST_CASE("views: a refutation is marked" * tier::components()) {
  check_has(slide_text(reported_case("refutes.json"), ""), {"|suspected by n4|", "|refutes|"});
}

TEST_CASE("views: hiding a belief leaves a gap" * tier::components()) {
  DrawingWords words;
  words.hide = {"dead"};
  const Figure slide = slides_of(reported_case("crash.json"), "", words).front();
  CHECK_FALSE(has(texts_of(slide), "|dead|"));
  CHECK(slide.alt.find("as: alive") == slide.alt.rfind("as: alive"));
  check_has(texts_of(slide), {"|suspect|"});
}

TEST_CASE("views: performance shows the return of a backend" * tier::components()) {
  check_has(slide_text(reported_case("slow-start.json#slow_start"), ""), {"|backend down|", "|backend up|"});
}

TEST_CASE("views: metrics show which spike raised the alarm" * tier::components()) {
  check_has(slide_text(reported_case("alarm.json"), ""), {"|long spike|", "|its moving average|", "|degraded|"});
}

TEST_CASE("views: a brief bar that matters has a label") {
  check_has(slide_text("scenarios/locking/write-delay.json#unchecked", "lock"), {"|v1, token 33|"});
  check_has(slide_text("scenarios/locking/barrier.json#all", "history"), {"|meet B 4 → 4|"});
}

TEST_CASE("views: failovers that overlap have a lane of downtime each" * tier::components()) {
  check_has(slide_text(lesson("two-shards-fail.json"), "failover"), {"|n1 downtime|", "|n3 downtime|"});
}

TEST_CASE("views: in an export, only a node that was away is up again") {
  const Folder folder;
  for (const char* format : {"mermaid", "shiviz"}) {
    REQUIRE(orrery({"draw", lesson("fencing.json"), "--as", format, "-o", folder.at("a.txt")}).status == 0);
    const std::string text = read_file(folder.at("a.txt")).value_or("");
    const std::string words = std::string(format) == "mermaid" ? "resumes" : "up again";
    check_has(text, {words});
    CHECK(text.find(words) == text.rfind(words));
  }
}

}  // namespace orrery::tools::drawn_views_test
