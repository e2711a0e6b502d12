// A failure that `orrery fuzz --explore` finds by model checking from a rare state is reported like any other.
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/output/output_file.hpp"

namespace orrery::tools::campaign_test {
namespace {

/// No message of its runs is late enough to be counted in another term.
constexpr const char* stale_votes = R"({"name": "cut off", "duration": "1500ms", "system": {"kind": "raft", "nodes": 3},
    "mutants": ["raft.stale_vote_count"], "faults": [{"at": "500ms", "isolate": "leader"}], "explore": {"terms": 2},
    "check": ["!defaults", "raft.elected_by_quorum", "raft.two_leaders"]})";

struct ExploringCampaign {
  explicit ExploringCampaign(const std::string& scenario) { write_output(file, OutputKind::any, scenario); }
  [[nodiscard]] Ran fuzz(std::vector<std::string> words) const {
    words.insert(words.begin(), {"fuzz", file, "--seeds", "1..4"});
    return orrery(words);
  }

  Folder folder;
  std::string file = folder.at("scenario.json");
};

nlohmann::json untimed_report(const Ran& ran) {
  INFO(ran.err);
  REQUIRE(nlohmann::json::accept(ran.out));
  nlohmann::json report = nlohmann::json::parse(ran.out);
  report.erase("timing");
  return report;
}

TEST_CASE("a campaign explores from rare states, finds what no seed does, and reports it like any failure") {
  const ExploringCampaign campaign(stale_votes);
  const Ran plain = campaign.fuzz({"--json"});
  CHECK(plain.status == 4);  // it has no load
  CHECK_FALSE(untimed_report(plain)["results"][0].contains("explored"));

  const std::string out = campaign.folder.at("out");
  const Ran ran = campaign.fuzz({"--explore", "2000", "--no-shrink", "--out", out, "--json"});
  CHECK(ran.status == 1);
  const nlohmann::json report = untimed_report(ran);
  CHECK(report["results"][0]["explored"]["moments"] >= 1);
  REQUIRE(report["groups"].size() == 1);
  const nlohmann::json& group = report["groups"][0];
  CHECK(group["failure"]["claim"] == "raft.elected_by_quorum");
  CHECK(std::filesystem::exists(out + "/" + group["diagram"].get<std::string>()));
  const Ran again = orrery({"run", out + "/" + group["file"].get<std::string>(), "--json"});
  CHECK(again.status == 1);
  const nlohmann::json result = nlohmann::json::parse(again.out).at("results").at(0);
  CHECK(result.at("outcome") == "violation");
  CHECK(result.at("as_expected") == false);
  CHECK(campaign.fuzz({"--explore", "2000", "--known", out}).status == 4);  // undecided, as without the search

  std::filesystem::remove(out + "/report.json");
  CHECK(untimed_report(orrery({"fuzz", "--resume", out, "--json"})) == report);
  CHECK(orrery({"fuzz", "--resume", out, "--explore", "10"}).status == 2);
}

TEST_CASE("exploration is the same for any processes and shards, and is reported with its command") {
  const ExploringCampaign campaign(stale_votes);
  const nlohmann::json whole = untimed_report(campaign.fuzz({"--explore", "2000", "--jobs", "2", "--json"}));
  std::vector<std::string> merge{"merge", "--json"};
  for (const int shard : {1, 2}) {
    merge.push_back(campaign.folder.at(fmt::format("{}.json", shard)));
    write_output(
        merge.back(), OutputKind::campaign_report,
        campaign.fuzz({"--explore", "2000", "--jobs", "1", "--shard", fmt::format("{}/2", shard), "--json"}).out);
  }
  CHECK(untimed_report(orrery(merge)) == whole);
  const Ran told = campaign.fuzz({"--explore", "2000"});
  CHECK(told.out.find(fmt::format("--seeds {0}..{0} --explore 2000", whole["groups"][0]["seed"].get<int>())) !=
        std::string::npos);
  CHECK(told.out.find("\n  explored    ") != std::string::npos);
}

TEST_CASE("the oldest messages are redelivered only if the scenario duplicates messages") {
  const auto status = [](const char* network) {
    const ExploringCampaign campaign(fmt::format(R"({{"name": "compacted", "duration": "1s", "network": {{{}}},
        "system": {{"kind": "raft", "nodes": 3, "snapshot_every": 5, "keep_entries": 0}},
        "mutants": ["raft.prev0_append"], "workload": [{{"kind": "kv", "clients": 1, "rate": "50/s"}}],
        "faults": [{{"at": "700ms", "drop": "Reply", "for": "50ms"}}], "check": ["raft"]}})",
                                                 network));
    return std::pair(campaign.fuzz({}).status, campaign.fuzz({"--explore", "200"}).status);
  };
  CHECK(status(R"("duplicate": 0.001)") == std::pair(0, 1));
  CHECK(status("") == std::pair(0, 0));
}

TEST_CASE("a campaign that can't explore is refused") {
  const ExploringCampaign campaign(stale_votes);
  CHECK(campaign.fuzz({"--explore", "0"}).err.find("above 0") != std::string::npos);
  CHECK(campaign.fuzz({"--explore", "100", "--strategy", "pct"}).err.find("--strategy random") != std::string::npos);
}

}  // namespace
}  // namespace orrery::tools::campaign_test
