// Tests what the shrinker promises about any failure: the same result with any number of jobs, a budget that is kept,
// honest sizes, progress in logs, and output that is safe for any bytes.
#include <chrono>
#include <cstdint>
#include <sstream>
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "algorithms/catalog.hpp"
#include "sim/scenario/load.hpp"
#include "sim/scenario/source_text.hpp"
#include "sim/shrink/halving.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/files.hpp"
#include "tools/engine/shrink/shrink.hpp"
#include "tools/report/results/shrink_progress.hpp"

namespace orrery::tools::shrink_budget_test {
namespace {

using Json = nlohmann::json;

/// Removes every letter but the capitals, and returns the chunks that were tried.
std::string chunks_tried(std::string list, const sim::Halving::Order& order) {
  std::string tried;
  sim::Halving halving(list.size(), order);
  while (const auto chunk = halving.chunk()) {
    const std::string items = list.substr(chunk->begin, chunk->end - chunk->begin);
    tried += items + " ";
    if (items.find_first_of("ABCDEFGH") != std::string::npos)
      halving.kept();
    else
      halving.removed(list.erase(chunk->begin, items.size()).size());
  }
  return tried;
}

TEST_CASE("delta debugging tries ever shorter chunks") {
  CHECK(chunks_tried("abCdefgh", {.longest = 4}) == "abCd efgh ab Cd C d ");
  CHECK(chunks_tried("abCde", {.longest = 2, .backwards = true}) == "de bC a C b ");
  CHECK(chunks_tried("Abc", {.longest = 1, .repeats = true}) == "A b c A ");
  CHECK(chunks_tried("abCdefgh", {.longest = 4, .enough = 4}) == "abCd efgh ");
  CHECK(chunks_tried("ab", {.longest = 2}) == "ab ");
  CHECK(chunks_tried("", {}).empty());
}

TEST_CASE("bytes that are not UTF-8 are shown as escapes") {
  CHECK(visible("a\xff\xc3z \xc3\xa9\x1b") == "a\\xff\\xc3z \xc3\xa9\\u001b");
  CHECK(visible_lines("\xe2\x82\n\xe2\x82\xac") == "\\xe2\\x82\n\xe2\x82\xac");
}

constexpr const char* snapshot_pieces = R"({"name": "Pieces of a snapshot", "seed": 2, "duration": "5s",
  "system": {"kind": "raft", "nodes": 3, "snapshot_every": 50, "keep_entries": 0, "snapshot_chunk": 256},
  "network": {"duplicate": 0.3}, "workload": [{"kind": "kv", "rate": "200/s"}],
  "faults": [{"at": "1s", "crash": "1 of follower", "for": "2s"}],
  "mutants": ["raft.piece_taken_twice"], "check": ["raft", "reference"]})";

TEST_CASE("a failure whose evidence is about binary data is reported and minimized" * tier::slow()) {
  NEEDS(need::no_sanitizer());  // the time limit would end it first
  const Folder folder;
  const std::string file = folder.write("pieces.json", snapshot_pieces);
  const Ran ran = orrery({"run", file});
  REQUIRE(ran.status == 1);
  CHECK(ran.out.find("data: <256 bytes") != std::string::npos);
  CHECK_FALSE(scenario::first_invalid_utf8(ran.out));
  const std::string small = folder.at("small.json");
  const Ran shrunk = orrery({"shrink", file, "-o", small, "--jobs", "1", "--time", "10s"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.out);
  CHECK_FALSE(scenario::first_invalid_utf8(shrunk.out + read_file(small).value()));
  CHECK(orrery({"run", small}).status == 1);
}

/// The time limit is out of reach, so only the budget can end the work, however slow the machine is.
Shrunk shrink_pieces(std::uint64_t budget, unsigned jobs) {
  const scenario::Scenario scenario = scenario::load_scenarios("pieces.json", snapshot_pieces, catalog()).front();
  ShrinkRequest request = request_for(scenario, 2, {});
  request.jobs = jobs;
  request.events = budget;
  request.time_limit = std::chrono::hours(24);
  Shrunk shrunk = shrink(request);
  REQUIRE_MESSAGE(shrunk.outcome == Shrunk::Outcome::shrunk, shrunk.why);
  CHECK_FALSE(shrunk.timed_out);
  CHECK(shrunk.after.events <= shrunk.before.events);
  return shrunk;
}

void check_equal(const Shrunk& one, const Shrunk& other) {
  CHECK(one.text == other.text);  // which includes the seed, the property and the sizes
  CHECK(one.tries == other.tries);
  CHECK(one.minimal == other.minimal);
  CHECK(one.depends == other.depends);
  CHECK(one.without_mutants == other.without_mutants);
}

TEST_CASE("a budget that runs out gives the same file with any number of jobs" * tier::slow()) {
  const Shrunk shrunk = shrink_pieces(300'000, 1);
  CHECK_FALSE(shrunk.minimal);
  check_equal(shrunk, shrink_pieces(300'000, 3));
}

TEST_CASE("a budget that suffices gives the same file with any number of jobs" * tier::slow()) {
  const Shrunk shrunk = shrink_pieces(800'000, 1);
  CHECK(shrunk.minimal);
  check_equal(shrunk, shrink_pieces(800'000, 3));
}

TEST_CASE("every operation of a workload that stays counts as an action" * tier::slow()) {
  const Folder folder;
  const std::string file = folder.write("count.json", R"({"name": "Many operations", "duration": "2s",
    "system": {"kind": "echo", "nodes": 1}, "workload": [{"id": "w", "kind": "words", "clients": 1, "rate": "100/s"}],
    "check": ["!defaults", {"id": "few", "never": "w.ops.ok >= 30"}]})");
  const Ran shrunk = orrery({"shrink", file, "-o", folder.at("small.json"), "--jobs", "1", "--time", "4s", "--json"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.out);
  const Json report = Json::parse(shrunk.out);
  CHECK(report.at("actions").at("after") >= 30);
  CHECK(report.at("events").at("after") <= report.at("events").at("before"));
}

TEST_CASE("a step's time moves the clock, and fires no timer") {
  const Folder folder;
  const Ran ran = orrery({"run", "--json", folder.write("at.json", R"({"name": "A jump", "pace": "steps",
    "system": {"kind": "raft", "nodes": 3}, "steps": [{"at": "5s", "fire": "election n2"},
    {"at": "1s", "settle": "all"}, {"assert": "n2 is leader and n1.term == 1"}]})")});
  REQUIRE_MESSAGE(ran.status == 0, ran.out, ran.err);
  const Json simulated = Json::parse(ran.out).at("results").at(0).at("simulated_ns");
  CHECK(simulated >= 5'000'000'000);
  CHECK(simulated < 5'100'000'000);
}

TEST_CASE("progress is rewritten on a terminal, and printed line by line in a log") {
  const auto shown = [](bool is_terminal, std::chrono::milliseconds interval) {
    std::stringstream text;
    Console console{text, text, text, {}};
    console.progress = is_terminal;
    ShrinkProgress progress(console, interval);
    progress.show("one");
    progress.show("two");
    progress.clear();
    return text.str();
  };
  CHECK(shown(true, std::chrono::hours(1)) == "\r\033[Kone\r\033[Ktwo\r\033[K");
  CHECK(shown(false, {}) == "one\ntwo\n");
  CHECK(shown(false, std::chrono::hours(1)).empty());
}

}  // namespace
}  // namespace orrery::tools::shrink_budget_test
