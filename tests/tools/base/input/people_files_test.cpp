// Real-world input files (tests/data/people/) are either parsed correctly or rejected with a helpful message.
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::people_files_test {
namespace {

std::string file(const std::string& name) { return "tests/data/people/" + name; }
bool has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

std::string digest_of(const std::string& scenario) {
  return nlohmann::json::parse(orrery({"run", "-", "--json"}, scenario).out)["results"][0]["digest"];
}

TEST_CASE("keys are the same keys with a byte order mark and with blank lines") {
  const std::string placed = orrery({"hash", "--nodes", "a,b,c", "user:1", "user:2"}).out;
  CHECK(placed == "user:1\tb\nuser:2\ta\n");
  for (const char* keys : {"keys-bom.txt", "keys-blank-lines.txt"}) {
    const Ran ran = orrery({"hash", "--nodes", "a,b,c", "--keys", file(keys)});
    CHECK(ran.out == placed);
    CHECK_FALSE(has(ran.err, "note"));
  }
}

TEST_CASE("nodes and their weights can be read from a file") {
  const Folder folder;
  const std::string nodes = folder.write("servers.txt", "10.0.1.1:11211\t600\r\n10.0.1.2:11211\t300\r\n");
  const std::vector<std::string> rest{"--json", "k"};
  std::vector<std::string> listed{"hash", "--nodes", "@" + nodes, "--json", "k"};
  const std::string from_file = orrery(listed).out;
  listed[2] = "10.0.1.1:11211=600,10.0.1.2:11211=300";
  CHECK(from_file == orrery(listed).out);
  CHECK(has(orrery({"hash", "--nodes", "@" + folder.at("server.txt"), "k"}).err, "did you mean"));
}

TEST_CASE("a history with a byte order mark is checked" * tier::components()) {
  const Ran ran = orrery({"check", file("bom.edn"), "--json"});
  CHECK(ran.status == 0);
  const nlohmann::json result = nlohmann::json::parse(ran.out).at("results").at(0);
  CHECK(result.at("linearizable") == true);
  CHECK(result.at("model") == "register");
  CHECK(result.at("operations") == 1);
}

TEST_CASE("a report that was copied in part") {
  const Ran ran = orrery({"merge", file("report-cut.json")});
  CHECK(ran.status == 2);
  CHECK(ran.err == "orrery: " + file("report-cut.json") + ": the file is truncated (line 3)\n");
}

TEST_CASE("a compressed trace is drawn, and a truncated one up to its last complete record") {
  const Folder folder;
  const auto drawn = [&](const std::string& trace) {
    const Ran ran = orrery({"draw", file(trace), "-o", folder.at("a.dot")});
    CHECK(ran.status == 0);
    CHECK(has(ran.err, "truncated after line 5") == (trace == "cut-in-line.jsonl"));
    return read_file(folder.at("a.dot")).value_or("");
  };
  const std::string whole = drawn("whole.jsonl");
  CHECK_FALSE(whole.empty());
  CHECK(drawn("gzip.jsonl.gz") == whole);
  CHECK(drawn("sorted.jsonl") == whole);
  CHECK_FALSE(drawn("cut-in-line.jsonl").empty());

  std::string wide = "\xff\xfe";  // as PowerShell writes what a program prints
  const std::string trace = read_file(file("whole.jsonl")).value();
  for (const char c : trace) {
    if (c == '\n') wide += std::string("\r\0", 2);
    wide += {c, '\0'};
  }
  CHECK(orrery({"draw", folder.write("wide.jsonl", wide), "-o", folder.at("wide.dot")}).status == 0);
  CHECK(read_file(folder.at("wide.dot")) == whole);
}

TEST_CASE("a trace is the same whatever the order of its keys") {
  const Ran ran = orrery({"diff", file("whole.jsonl"), file("sorted.jsonl"), "--json"});
  CHECK(nlohmann::json::parse(ran.out).at("differ") == false);
}

TEST_CASE("a trace where a scenario is wanted") {
  const Ran show = orrery({"show", file("whole.jsonl"), "--at", "100ms"});
  CHECK(show.status == 2);
  CHECK(has(show.err, "this is a trace; show needs its scenario: orrery show e.json --seed 1 --at 100ms"));
  CHECK(has(orrery({"run", file("whole.jsonl")}).err, "this is a trace, but this command needs its scenario"));
}

TEST_CASE("scenarios that were typed from memory") {
  const auto trouble = [](const std::string& name) {
    const Ran ran = orrery({"run", file(name)});
    CHECK(ran.status == 2);
    return ran.err;
  };
  CHECK(has(trouble("yaml.json"), "this looks like YAML; a scenario is JSON, where the line is \"name\": \"t\""));
  CHECK(has(trouble("flat.json"), R"(write the system as "system": {"kind": "raft", "nodes": 3})"));
  const std::string words = trouble("other-words.json");
  for (const char* meant : {R"({"at": "1s", "crash": "n1", "for": "1s"})", R"({"at": "2s", "isolate": "n1"})",
                            R"({"at": "2s", "partition": "halves"})", R"({"at": "3s", "crash": "n1"})",
                            R"("heal": one action cannot end another)"})
    CHECK(has(words, meant));
  const Folder folder;
  const std::string yaml = folder.write("x.yaml", "name: t\nduration: 5s\nsystem:\n  kind: raft\n");
  CHECK(has(orrery({"run", folder.str()}).err, yaml + ": skipped: a scenario must be a JSON file"));
  CHECK(has(trouble("folder"), R"(skipped: it has no "system"; is "systm" a misspelling of it?)"));
}

TEST_CASE("deeply nested brackets do not crash the program" * tier::components()) {
  const Folder folder;
  const std::string deep = std::string(200'000, '[') + std::string(200'000, ']');
  const auto said = [&](std::vector<std::string> words, const std::string& text) {
    words.push_back(folder.write("deep.json", text));
    const Ran ran = orrery(words);
    CHECK(ran.status == 2);
    return ran.err;
  };
  const std::string too_deep = "nested deeper than ";
  CHECK(has(said({"draw", "-o", folder.at("x.svg")}, R"({"orrery_trace":1,"build":)" + deep + "}"),
            "deep.json:1: expected a JSON object on one line (column 1026): " + too_deep));
  const std::string header = read_file(file("whole.jsonl")).value().substr(0, 600);
  CHECK(has(said({"draw", "-o", folder.at("x.svg")},
                 header.substr(0, header.find('\n') + 1) + R"({"k":"face","n":0,"role":"a","face":)" + deep + "}\n{}"),
            "deep.json:2: "));
  CHECK(has(said({"run"}, R"({"name":)" + deep + "}"), too_deep));
  CHECK(has(said({"validate"}, deep), too_deep));
  CHECK(has(said({"hash", "--nodes", "a", "--keys"}, deep), "element 1 of this array is an array"));
  CHECK(has(said({"run", "leader-crash", "--picks"}, R"({"schema":)" + deep + "}"), too_deep));
  CHECK(has(said({"bench", "loop", "--compare"}, R"({"schema":)" + deep + "}"), "deep.json: "));
  CHECK(has(said({"merge"}, R"({"schema":)" + deep + "}"), "deep.json: "));
  CHECK(has(said({"check"}, deep), "deep.json"));
  CHECK(has(orrery({"run", "leader-crash", "--sweep", "seed=" + deep}).err, "seed"));
}

TEST_CASE("the order of keys changes no run") {
  const std::string text = read_file(file("mix-order.json")).value();
  nlohmann::ordered_json turned = nlohmann::ordered_json::parse(text);
  turned["workload"][0]["mix"] = {{"put", 0.5}, {"get", 0.5}};
  REQUIRE(turned.dump() != nlohmann::ordered_json::parse(text).dump());
  CHECK(digest_of(text) == digest_of(turned.dump()));
  CHECK(digest_of(text) == digest_of(nlohmann::json::parse(text).dump()));  // sorted
}

}  // namespace
}  // namespace orrery::tools::people_files_test
