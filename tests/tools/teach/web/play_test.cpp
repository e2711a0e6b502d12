// `orrery play` writes the web page with an embedded run, or explains how to build the page.
#include <cstdlib>
#include <filesystem>
#include <string>

#include <doctest/doctest.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/console/browser.hpp"
#include "tools/base/input/files.hpp"
#include "tools/render/html/web_page.hpp"

namespace orrery::tools::play_test {

constexpr const char* built_page = "build-web/orrery.html";

Ran play_into(const Folder& folder) {
  const std::string scenario = folder.write("strange.json", R"({"name": "</script><script>alert(1)</script>",
    "duration": "1s", "system": {"kind": "echo", "nodes": 1}})");
  return orrery({"play", scenario, "--seed", "5", "-o", folder.at("page.html")});
}

TEST_CASE("play names the command that builds the page if it is not built") {
  NEEDS(need::Need{!read_file(built_page).has_value(), "a tree without the web build"});
  const Folder folder;
  const Ran ran = play_into(folder);
  CHECK(ran.status == 2);
  CHECK(ran.err.find("tools/web/build") != std::string::npos);
  CHECK(!folder.has("page.html"));
}

TEST_CASE("play writes the page with the scenario as text") {
  NEEDS(need::file(built_page));
  const Folder folder;
  const Ran ran = play_into(folder);
  CHECK(ran.status == 0);
  const std::string page = read_file(folder.at("page.html")).value();
  const std::size_t block = page.find(R"(id="run">)");
  REQUIRE(block != std::string::npos);
  const std::string run = page.substr(block, page.find("</script>", block) - block);
  CHECK(run.find("\\u003c/script>\\u003cscript>alert(1)") != std::string::npos);
  CHECK(run.find(R"(\"seed\": 5)") != std::string::npos);
}

TEST_CASE("the page is written where a browser confined to the home directory can read it") {
  const Folder home;
  const char* const before = std::getenv("HOME");
  const std::string own = before != nullptr ? before : "";
  setenv("HOME", home.str().c_str(), 1);
  CHECK(place_for_browser("leader-crash") == home.at("orrery-play/leader-crash.html"));
  CHECK(place_for_browser("../.a b/c") == home.at("orrery-play/----a-b-c.html"));
  CHECK(std::filesystem::is_directory(home.at("orrery-play")));
  setenv("HOME", home.write("no folder", "").c_str(), 1);
  CHECK(place_for_browser("x").parent_path() == std::filesystem::temp_directory_path());
  if (before != nullptr)
    setenv("HOME", own.c_str(), 1);
  else
    unsetenv("HOME");
}

TEST_CASE("play without a scenario is the page as it is built") {
  const Folder folder;
  const Ran ran = orrery({"play", "-o", folder.at("page.html")});
  CHECK(ran.status == (web_page() ? 0 : 2));
  if (web_page()) CHECK(read_file(folder.at("page.html")) == web_page());
}

TEST_CASE("play takes one run and lists the available ones") {
  const Ran ran = orrery({"play", "scenarios/raft/figure-8.json", "-o", "/dev/null"});
  CHECK(ran.status == 2);
  CHECK(ran.err.find("#by-count") != std::string::npos);
}

TEST_CASE("a URL carries a scenario compressed in a format that browsers can decompress") {
  // The empty text and "a", deflated: RFC 1951, blocks with fixed codes.
  CHECK(web_address("") == "#text=AwA");
  CHECK(web_address("a") == "#text=SwQA");
}

TEST_CASE("a site and a failing campaign's directory hold one copy of the page and link to it, if it is built" *
          tier::slow()) {
  const Folder folder;
  const bool built = web_page().has_value();
  const auto links = [&](const char* readers) {
    const std::string site = std::string("for-") + readers;
    REQUIRE(orrery({"catalogue", "scenarios/raft/split-vote.json", "-o", folder.at(site), "--for", readers}).status ==
            0);
    CHECK(folder.has(site + "/orrery.html") == built);
    const std::string lesson = read_file(folder.at(site + "/split-vote.html")).value();
    return lesson.find("href=\"orrery.html#text=") != std::string::npos;
  };
  CHECK(links("readers") == built);
  // The scenario has a question, so students must not see the answer in this run or in those embedded in the page.
  CHECK_FALSE(links("students"));
  if (built)
    CHECK(read_file(folder.at("for-students/orrery.html")).value().find("id=\"scenarios\"></script>") !=
          std::string::npos);

  const Ran failing = orrery({"fuzz", "scenarios/raft/chaos.json", "--seeds", "33", "--mutant", "raft.commit_old_term",
                              "--out", folder.at("out")});
  CHECK(failing.status == 1);
  CHECK(folder.has("out/orrery.html") == built);
  bool linked = false;
  for (const auto& file : std::filesystem::directory_iterator(folder.at("out")))
    if (file.path().extension() == ".html" && file.path().filename() != "orrery.html")
      linked = linked || read_file(file.path()).value().find("href=\"orrery.html#text=") != std::string::npos;
  CHECK(linked == built);
  CHECK(failing.out.find("  page        " + folder.at("out") + "/raft.never_commit") != std::string::npos);
}

}  // namespace orrery::tools::play_test
