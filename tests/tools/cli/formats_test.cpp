// Files written by earlier versions (tests/data/formats/) still load completely and mean the same.
#include <filesystem>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::formats_test {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::ordered_json;

constexpr std::string_view kVersions[] = {"8385e27", "9c976f2"};

std::string folder_of(std::string_view version) { return "tests/data/formats/" + std::string(version); }
std::string file(std::string_view version, const char* name) { return folder_of(version) + "/" + name; }
bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }
Json first_result(const Ran& ran) { return Json::parse(ran.out).at("results").at(0); }

TEST_CASE("a scenario of 8385e27 ends as it did") {
  const Json right =
      Json::parse(orrery({"run", file("8385e27", "scenario.json#right"), "--json"}).out).at("results").at(0);
  CHECK(right.at("outcome") == "pass");
  CHECK(right.at("as_expected") == true);
  CHECK(right.at("stats").at("kv.ops.ok") == 60);
  CHECK(right.at("faults").at(0).at("fired") == 2);
  const Ran wrong = orrery({"run", file("8385e27", "scenario.json#wrong"), "--seed", "2", "--json"});
  CHECK(wrong.status == 1);
  CHECK(first_result(wrong).at("violations").at(0).at("claim") == "raft.monotonic_commit_index");
}

TEST_CASE("a scenario of 9c976f2 ends as it did") {
  const Json right =
      Json::parse(orrery({"run", file("9c976f2", "scenario.json#right"), "--json"}).out).at("results").at(0);
  CHECK(right.at("outcome") == "pass");
  CHECK(right.at("as_expected") == true);
  CHECK(right.at("stats").at("kv.ops.ok") == 50);
  CHECK(right.at("faults").at(0).at("fired") == 1);
  CHECK(right.at("faults").at(1).at("fired") == 1);
  CHECK(right.at("questions").at(0).at("right") == Json::array({1}));
  const Ran wrong = orrery({"run", file("9c976f2", "scenario.json#wrong"), "--json"});
  CHECK(wrong.status == 1);
  CHECK(first_result(wrong).at("violations").at(0).at("claim") == "raft.serial_applied_once");
}

TEST_CASE("an old trace is drawn completely") {
  const std::vector<std::vector<const char*>> words = {
      {"Written for 8385e27", "leader T1", "leader T2", "crashes", ">down<"},
      {"Written for 9c976f2", "leader T1", "leader T2", "disk stall n2", "n2 crashes", ">paused<", ">down<"}};
  for (std::size_t version = 0; version < std::size(kVersions); ++version) {
    const Folder folder;
    REQUIRE(orrery({"draw", file(kVersions[version], "trace.jsonl"), "-o", folder.at("t.svg"), "--view", "timeline"})
                .status == 0);
    const std::string svg = *read_file(folder.at("t.svg"));
    for (const char* word : words[version]) {
      CAPTURE(word);
      CHECK(has(svg, word));
    }
  }
}

TEST_CASE("an old history gets the same verdict" * tier::components()) {
  const auto check_history = [](std::string_view version, int operations, int objects) {
    CAPTURE(version);
    const Ran ran = orrery({"check", file(version, "history.jsonl"), "--json"});
    CHECK(ran.status == 0);
    const Json result = first_result(ran);
    CHECK(result.at("linearizable") == true);
    CHECK(result.at("model") == "key-value");
    CHECK(result.at("operations") == operations);
    CHECK(result.at("processes") == 2);
    CHECK(result.at("objects") == objects);
  };
  check_history("8385e27", 30, 14);
  check_history("9c976f2", 50, 3);
}

/// 8385e27 grouped only equal signatures. Its three are similar, so today they are one group with one file.
void check_failures(std::string_view version, const Json& now, const Json& stored) {
  Json expected = stored.at("failures");
  if (version == "8385e27") {
    REQUIRE(now.at("groups").size() == 1);
    const Json& group = now.at("groups").at(0);
    CHECK(group.at("trails").size() == stored.at("groups").size());
    for (Json& each : expected) {
      each["group"] = "raft.monotonic_commit_index-de59d4";
      for (const char* key : {"file", "shrunk"}) each[key] = group.at(key);
    }
  }
  CHECK(now.at("failures") == expected);
}

TEST_CASE("an old report keeps its content when it is merged") {
  for (const std::string_view version : kVersions) {
    CAPTURE(version);
    const Json was = Json::parse(*read_file(file(version, "report.json")));
    Json is = Json::parse(orrery({"merge", file(version, "report.json"), "--json"}).out);
    CHECK(is.at("verdict") == "violated");
    for (const char* added : {"verdict", "strict", "evidence", "doubts", "obligations"}) is["results"][0].erase(added);
    for (const char* key : {"schema", "seeds_run", "events", "sometimes", "results"}) {
      CAPTURE(key);
      CHECK(is.at(key) == was.at(key));
    }
    check_failures(version, is, was);
  }
}

TEST_CASE("a finished journal restores the whole campaign" * tier::slow()) {
  for (const std::string_view version : kVersions) {
    CAPTURE(version);
    const Folder folder;
    folder.write("out/journal.jsonl", *read_file(file(version, "journal.jsonl")));
    const fs::path before = fs::current_path();
    fs::current_path(folder_of(version));  // where it was run
    const Ran ran = orrery({"fuzz", "--resume", folder.at("out"), "--json"});
    fs::current_path(before);
    CAPTURE(ran.err);
    REQUIRE(ran.status == 1);
    const Json was = Json::parse(*read_file(file(version, "report.json")));
    const Json is = Json::parse(ran.out);
    CHECK(is.at("seeds_run") == 6);
    CHECK(is.at("events") == was.at("events"));
    check_failures(version, is, was);
  }
}

}  // namespace
}  // namespace orrery::tools::formats_test
