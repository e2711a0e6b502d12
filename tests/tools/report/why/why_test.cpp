// Tests `orrery why`, which measures where a failure becomes likely, in text, JSON and HTML output.
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/report/why/decision_words.hpp"

namespace orrery::tools::why_test {
namespace {

using Json = nlohmann::json;

const std::string figure_8 = "scenarios/raft/figure-8.json#by-count";

TEST_CASE("figure 8 is decided when n5 gets the votes of those that lack the entry" * tier::slow()) {
  const Ran ran = orrery({"why", figure_8, "--json"});
  REQUIRE_MESSAGE(ran.status == 0, ran.err);
  const Json report = Json::parse(ran.out);
  CHECK(report.at("schema") == "orrery.why/1");
  CHECK(report.at("outcome") == "explained");
  CHECK(report.at("claim") == "raft.leader_completeness");
  const Json& moments = report.at("moments");
  CHECK(moments.front().at("failed") == 0);
  CHECK(moments.back().at("failed") == report.at("futures"));
  const Json& decisive = moments.at(report.at("decisive").get<std::size_t>());
  CHECK(decisive.at("what").get<std::string>().find("RequestVote") != std::string::npos);
  CHECK(decisive.at("what").get<std::string>().find("n5") != std::string::npos);
  CHECK(decisive.at("step").at("number") == 36);
  CHECK(orrery({"why", figure_8, "--json"}).out == ran.out);
}

TEST_CASE("an event is decisive only if the failure rate rises significantly, and at that very event") {
  const auto sentence = [](std::uint32_t reruns, std::uint32_t before, std::uint32_t after, bool follows_gap) {
    const sim::Decision decision{
        "a",    "",
        reruns, {{0, {}, "", {}, before}, {9, {}, "the ninth", {}, after, follows_gap}, {10, {}, "", {}, reruns}},
        1,      0};
    std::string text = sentence_of({}, decision);
    const bool is_named = text.find("the ninth") != std::string::npos;
    CHECK(rows_of({}, decision).at(1).decisive == is_named);
    CHECK(decision_json({}, decision).at("decisive_supported") == is_named);
    return text;
  };
  CHECK(sentence(100, 40, 80, false).starts_with("The failure rate rises most at the ninth"));
  CHECK(sentence(5, 0, 5, false).starts_with("The failure rate rises most at the ninth"));
  CHECK(sentence(5, 2, 4, false).contains("may be noise"));
  CHECK(sentence(100, 40, 80, true).starts_with("The failure rate rises most, from 40 % to 80 %, between"));
  CHECK(sentence(100, 90, 100, false).starts_with("The failure was almost certain"));
}

TEST_CASE("scheduled faults occur in every rerun") {
  const Folder folder;
  // The disk that lies is harmless until the power fails, and that is certain from the beginning.
  const std::string file = folder.write("lost.json", R"({
    "name": "A lying disk", "duration": "1s", "system": {"kind": "echo", "nodes": 1}, "disk": {"sync": "0s"},
    "workload": [{"id": "words", "kind": "words", "clients": 1, "rate": "50/s"}],
    "faults": [{"at": "100ms", "disk_lie": "n1"}, {"at": "500ms", "crash": "n1", "for": "100ms"}],
    "budget": "none"})");
  const Ran ran = orrery({"why", file, "--no-shrink", "--json"});
  REQUIRE_MESSAGE(ran.status == 0, ran.err);
  const Json report = Json::parse(ran.out);
  CHECK(report.at("claim") == "echo.remembers");
  CHECK(report.at("moments").front().at("failed").get<int>() >= report.at("futures").get<int>() * 4 / 5);
}

TEST_CASE_FIXTURE(BrokenFile, "a long run is made small first, and its page has the small scenario") {
  const std::string page = folder.at("why.html");
  const Ran ran = orrery({"why", file, "-o", page});
  REQUIRE_MESSAGE(ran.status == 0, ran.err);
  CHECK(ran.out.find("echo.remembers") != std::string::npos);
  const std::string html = read_file(page).value();
  for (const char* part : {"<h2>How often reruns fail</h2>", "<h2>Events that led to the failure</h2>",
                           "<h2>The scenario</h2>", "download=\"small.json\"", "orrery run small.json"})
    CHECK_MESSAGE(html.find(part) != std::string::npos, part);
}

TEST_CASE_FIXTURE(EchoFile, "a run that does not fail has nothing to explain, and too few futures say nothing") {
  const Ran ran = orrery({"why", file});
  CHECK(ran.status == 1);
  CHECK(ran.out.find("does not fail") != std::string::npos);
  CHECK(orrery({"why", file, "--futures", "3"}).status == 2);
}

TEST_CASE_FIXTURE(EchoFile, "why --json prints JSON for a run that passes") {
  const Ran ran = orrery({"why", file, "--seed", "7", "--json"});
  CHECK(ran.status == 1);
  const Json report = Json::parse(ran.out);
  CHECK(report.at("schema") == "orrery.why/1");
  CHECK(report.at("outcome") == "passed");
  CHECK(report.at("seed") == 7);
  CHECK_FALSE(report.contains("moments"));
}

}  // namespace
}  // namespace orrery::tools::why_test
