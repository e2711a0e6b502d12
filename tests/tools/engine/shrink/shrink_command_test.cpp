// `orrery shrink`: what it says, what it writes and how it ends.
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::shrink_command_test {
namespace {

using Json = nlohmann::json;

TEST_CASE_FIXTURE(BrokenFile, "a run that fails becomes a file that fails, and the last line runs it") {
  const std::string small = folder.at("small.json");
  const Ran shrunk = orrery({"shrink", file, "-o", small});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  CHECK(shrunk.out.find("; no further step can be removed") != std::string::npos);
  CHECK(shrunk.out.ends_with("\norrery run " + small + "\n"));
  for (const char* seed : {"1", "9"}) CHECK(orrery({"run", small, "--seed", seed}).status == 1);
  CHECK(orrery({"fmt", small, "--check"}).status == 0);
  // The fixed server has not sent the reply that a step delivers.
  CHECK(orrery({"run", small, "--set", "mutants=[]"}).status == 0);
}

TEST_CASE_FIXTURE(BrokenFile, "for machines") {
  const std::string small = folder.at("small.json");
  const Ran shrunk = orrery({"shrink", file, "-o", small, "--json"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  const Json report = Json::parse(shrunk.out);
  CHECK(report.at("schema") == "orrery.shrink/1");
  CHECK(report.at("outcome") == "shrunk");
  CHECK(report.at("claim") == "echo.remembers");
  CHECK(report.at("minimal") == true);
  CHECK(report.at("file") == small);
  CHECK(report.at("actions").at("after") < 6);
  CHECK(report.at("events").at("after") < report.at("events").at("before"));
}

TEST_CASE_FIXTURE(BrokenFile, "the report lists the options that the minimized file has changed") {
  const std::string small = folder.at("small.json");
  CHECK(Json::parse(orrery({"shrink", file, "-o", small, "--json"}).out).at("changed_options").empty());
  const Ran shrunk = orrery({"shrink", file, "--set", "system.retry=900ms", "-o", small});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  CHECK(shrunk.out.find("\nchanged option retry: \"900ms\" -> default\n") != std::string::npos);
}

TEST_CASE_FIXTURE(BrokenFile, "two processes find what one finds") {
  Json reports[2];
  std::string texts[2];
  for (int i = 0; i < 2; ++i) {
    const std::string small = folder.at("small.json");
    reports[i] = Json::parse(orrery({"shrink", file, "-o", small, "--json", "--jobs", std::to_string(i + 1)}).out);
    reports[i].erase("timing");
    texts[i] = *read_file(small);
  }
  CHECK(reports[0] == reports[1]);
  CHECK(texts[0] == texts[1]);
}

TEST_CASE_FIXTURE(BrokenFile, "a find of pct is shrunk as one of pct") {
  const std::string small = folder.at("small.json");
  REQUIRE(orrery({"shrink", file, "-o", small, "--strategy", "pct"}).status == 0);
  CHECK(Json::parse(*read_file(small)).at("origin").at("strategy") == "pct");
  CHECK(orrery({"run", small}).status == 1);
}

TEST_CASE_FIXTURE(EchoFile, "what does not fail is a finding of its own, and nothing is written") {
  const Ran shrunk = orrery({"shrink", file, "-o", folder.at("small.json")});
  CHECK(shrunk.status == 1);
  CHECK(shrunk.out == "seed 1 does not fail: no property is violated\n");
  CHECK_FALSE(folder.has("small.json"));
}

TEST_CASE_FIXTURE(BrokenFile, "bad input is told what was expected") {
  CHECK(orrery({"shrink", file, "--time", "soon"}).status == 2);
  CHECK(orrery({"shrink", file, "--sweep", "system.nodes=1,2"}).status == 2);
  CHECK(orrery({"shrink", folder.at("none.json")}).status == 2);
}

}  // namespace
}  // namespace orrery::tools::shrink_command_test
