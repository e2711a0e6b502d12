// A failure that does not reproduce in a fresh process is reported as nondeterminism, with the first event where two
// runs of the seed differ. One that reproduces is reported normally.
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/support/tiers.hpp"
#include "tests/tools/engine/fuzz/planted.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/engine/fuzz/journal/journal.hpp"

namespace orrery::tools::determinism_test {
namespace {

using Json = nlohmann::json;

constexpr std::string_view scenario = R"({
  "name": "Planted", "duration": "200ms", "calm": "100ms", "budget": "none",
  "system": {"kind": "planted", "nodes": 2},
  "check": ["planted"]
})";

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

/// A campaign in one process, so that the second seed that stumbles knows of the first.
Ran fuzz(const std::string& file, const std::string& mutant, std::vector<std::string> more) {
  std::vector<std::string> arguments{"fuzz", file, "--mutant", mutant, "--jobs", "1", "--no-baseline"};
  arguments.insert(arguments.end(), more.begin(), more.end());
  return testbed({&planted::system()}, std::move(arguments));
}

Json steady(const std::string& text) {
  Json report = Json::parse(text);
  report.erase("timing");
  return report;
}

struct ScenarioFile {
  Folder folder;
  std::string file = folder.write("planted.json", scenario);
};

TEST_CASE_FIXTURE(ScenarioFile, "memory that outlives a run is the finding, not the claim that it broke") {
  const std::string out = folder.at("out");
  const Ran ran = fuzz(file, "planted.remember", {"--seeds", "1..60", "--out", out, "--json"});
  CHECK(ran.status == 1);
  const Json report = steady(ran.out);
  REQUIRE(report.at("groups").size() == 1);
  const Json& group = report.at("groups").at(0);
  const Json& failure = group.at("failure");
  CHECK(failure.at("claim") == "nondeterminism");
  CHECK(failure.at("trail") == Json{"face.broken differs"});
  CHECK(failure.at("node").get<std::string>().starts_with("n"));
  CHECK(failure.at("at_ns") == 50'000'000);
  const std::string evidence = failure.at("evidence");
  for (const char* part :
       {"violated planted.is_well", "face.broken of n",
        "false in a fresh process, true in a process that had run other seeds", "state that outlives a run"})
    CHECK_MESSAGE(has(evidence, part), evidence);
  CHECK(report.at("failures").size() == group.at("seeds"));
  for (const Json& each : report.at("failures")) CHECK(each.at("group") == group.at("id"));
  CHECK(has(*read_file(out + "/junit.xml"), "<error type=\"nondeterminism\""));

  // The file is the seed's run, which passes where nothing was run before; the command finds it again.
  const std::string kept = out + "/" + group.at("file").get<std::string>();
  CHECK(testbed({&planted::system()}, {"validate", kept}).status == 0);
  const Ran words = fuzz(file, "planted.remember", {"--seeds", "1..60"});
  CHECK_MESSAGE(has(words.out, "orrery fuzz " + file + " --seeds 1..60 --jobs 1 --mutant planted.remember\n"),
                words.out);

  // Reopening the campaign, merging shards and listing the failure as known all give the same report.
  const auto again = [&] { return testbed({&planted::system()}, {"fuzz", "--resume", out, "--json"}); };
  CHECK(steady(again().out) == report);
  std::filesystem::remove(out + "/report.json");
  CHECK(steady(again().out) == report);
  CHECK(fuzz(file, "planted.remember", {"--seeds", "1..60", "--known", out}).status == 4);  // it has no faults
  std::vector<std::string> merge{"merge", "--json"};
  for (const char* shard : {"1/2", "2/2"})
    merge.push_back(folder.write(std::string(shard, 1) + ".json",
                                 fuzz(file, "planted.remember", {"--seeds", "1..60", "--shard", shard, "--json"}).out));
  const Json merged = steady(testbed({}, merge).out);
  REQUIRE(merged.at("groups").size() == 1);
  CHECK(merged.at("groups").at(0).at("id") == group.at("id"));
}

TEST_CASE_FIXTURE(ScenarioFile,
                  "what comes again is told as ever, and of a finished campaign nothing is run again" * tier::slow()) {
  const std::string out = folder.at("out");
  for (const char* mutant : {"planted.claim", "planted.ensure"}) {
    CAPTURE(mutant);
    const Ran ran = fuzz(file, mutant, {"--seeds", "1..60", "--out", out, "--no-shrink", "--json"});
    REQUIRE(steady(ran.out).at("groups").size() == 1);
    CHECK(steady(ran.out).at("groups").at(0).at("failure").at("claim") != "nondeterminism");
  }
  // Another program may run the seeds in another way; what the campaign found then stays what it was.
  campaign::JournalContent content = *campaign::read_journal(out + "/journal.jsonl");
  std::vector<campaign::SeedRecord> records;
  campaign::read_records(out + "/journal.jsonl",
                         [&](const campaign::SeedRecord& record) { records.emplace_back(record).digest.high ^= 1; });
  const auto claim = [&] {
    {
      campaign::Journal journal(out + "/journal.jsonl", content.head);
      for (const campaign::SeedRecord& record : records) journal.append(record, content.spent);
    }
    const Json again = steady(testbed({&planted::system()}, {"fuzz", "--resume", out, "--no-shrink", "--json"}).out);
    REQUIRE(again.at("groups").size() == 1);
    return again.at("groups").at(0).at("failure").at("claim").get<std::string>();
  };
  CHECK(claim() == "crash");
  std::filesystem::remove(out + "/report.json");
  CHECK(claim() == "nondeterminism");
  std::filesystem::remove(out + "/report.json");
  content.head.build = "another " + content.head.build;
  CHECK(claim() == "crash");
}

}  // namespace
}  // namespace orrery::tools::determinism_test
