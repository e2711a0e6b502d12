// Tests the `orrery explore` command: verdicts, bounds, starting points and rejected input.
#include <filesystem>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::command_test {
namespace {

using Words = std::vector<std::string>;

struct Explored {
  int status = 0;
  nlohmann::json report;
};

Explored explored(const std::string& target, Words words, const std::string& input = {}) {
  words.insert(words.begin(), {"explore", target, "--json", "--time", "1h"});
  const Ran ran = orrery(words, input);
  INFO(ran.err);
  REQUIRE(nlohmann::json::accept(ran.out));
  return {ran.status, nlohmann::json::parse(ran.out)};
}

std::uint64_t events_of_run(const std::string& file) {
  const Ran ran = orrery({"run", file, "--json"});
  INFO(file, ran.out);
  const nlohmann::json result = nlohmann::json::parse(ran.out).at("results").at(0);
  REQUIRE(result.at("outcome") == "violation");
  return result.at("events").get<std::uint64_t>();
}

constexpr const char* right_raft = "scenarios/raft/every-order.json#correct";

TEST_CASE("in each family a bounded scenario is verified, and its bug gets a counterexample and a diagram" *
          tier::slow()) {
  const Folder folder;
  for (const std::string family : {"raft", "locking", "cluster", "hashing", "transactions"}) {
    INFO(family);
    const std::string file = fmt::format("scenarios/{}/every-order.json", family);
    const Explored right = explored(file + "#correct", {});
    CHECK(right.status == 0);
    CHECK(right.report["states"] > 100);
    CHECK(right.report["waiting"] == 0);
    CHECK(explored(file + "#mistaken", {"-o", folder.at(family + ".json")}).status == 1);
    CHECK(orrery({"run", folder.at(family + ".json")}).status == 1);
    CHECK(folder.has(family + ".svg"));
  }
}

TEST_CASE("a mutant of Raft's core gets a counterexample no longer than the handwritten one" * tier::nightly()) {
  struct Row {
    std::string mutant;
    Words budget;
    bool long_search = false;
  };
  const Words two_terms{"--terms", "2"};
  const Words copy{"--duplicates", "1"};
  const std::vector<Row> rows{
      {"ack_before_durable", {}},
      {"apply_before_commit", {}},
      {"candidate_appends", {}},
      {"candidate_asks_ahead", {}},
      {"commit_old_term", two_terms, true},
      {"commit_past_verified", {"--terms", "2", "--timers", "1"}, true},
      {"commit_regress", copy},
      {"conflict_in_place", {"--terms", "2", "--op", "put x 1"}, true},
      {"duplicate_apply", {"--duplicates", "1", "--op", "append x 1"}},
      {"duplicate_vote_count", copy},
      {"empty_retry", two_terms},
      {"fail_reported_but_committed",
       {"--terms", "2", "--op", "put x 1", "--instant-disks", "--order", "novelty"},
       true},
      {"gap_in_batch", {"--op", "put x 1", "--op", "c2: put y 1"}},
      {"leader_grants", {}},
      {"leader_keeps_election_timer", two_terms},
      {"leader_replaces_retried", {"--duplicates", "1", "--op", "put x 1", "--op", "c2: put x 2"}},
      {"match_index_regress", {"--timers", "1"}},
      {"next_index_unclamped", {"--terms", "2", "--duplicates", "1"}, true},
      {"no_timer_reset_on_grant", {}},
      {"no_uptodate_check", two_terms},
      {"proposed_term_regress", two_terms},
      {"read_without_quorum",
       {"--terms", "2", "--op", "put x 1", "--op", "c2: get x", "--instant-disks", "--order", "novelty"},
       true},
      {"reply_term_inverted", two_terms},
      {"stale_vote_count", two_terms},
      {"truncate_on_stale_ae", {"--duplicates", "1", "--op", "put x 1"}},
      {"vote_not_durable", {}},
  };
  const Folder folder;
  for (const Row& row : rows) {
    if (row.long_search && !need::is_met(need::no_sanitizer())) continue;
    INFO(row.mutant);
    const std::string by_hand = fmt::format("tests/data/scenarios/by-hand/{}.json", row.mutant);
    nlohmann::json scenario = nlohmann::json::parse(read_file(by_hand).value_or(""));
    for (const char* key : {"steps", "faults", "pace"}) scenario.erase(key);
    scenario["duration"] = "1s";
    Words words = row.budget;
    words.insert(words.end(), {"-o", folder.at("found.json")});
    const Explored found = explored("-", words, scenario.dump());
    REQUIRE(found.status == 1);
    CHECK(found.report["found"]["claim"] == scenario["expect"]["violates"]);
    CHECK(events_of_run(folder.at("found.json")) <= events_of_run(by_hand));
  }
}

TEST_CASE("figure 8 is found from an empty start" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  const Folder folder;
  const Explored found =
      explored("-", {"--terms", "4", "--instant-disks", "--order", "novelty", "-o", folder.at("8.json")},
               R"({"name": "by count", "duration": "1s", "mutants": ["raft.commit_old_term"],
      "system": {"kind": "raft", "nodes": 3, "max_entries_per_append": 1},
      "check": ["raft", "!raft.never_commit_previous_terms"], "expect": {"violates": "raft.leader_completeness"}})");
  CHECK(found.report["found"]["claim"] == "raft.leader_completeness");
}

/// Two Raft servers, with these items in "check".
std::string raft_checking(const std::string& items) {
  return R"({"name": "own", "duration": "3s", "system": {"kind": "raft", "nodes": 2},
      "faults": [{"id": "down", "at": "1s", "crash": "n1", "for": "1ms"}], "check": ["!defaults", )" +
         items + "]}";
}

TEST_CASE("a search checks the scenario's own invariants") {
  const Folder folder;
  const std::string found = folder.at("found.json");
  for (const std::string never : {"count(leader) > 0", "n1 is leader", "n2 is leader", "n2.term > 0"})
    for (const Words& words : {Words{"-o", found}, Words{"--at", "0s", "-o", found}}) {
      const Explored own = explored("-", words, raft_checking(R"("raft", {"id": "none", "never": ")" + never + "\"}"));
      REQUIRE(own.status == 1);
      CHECK(own.report["verdict"] == "violated");
      CHECK(own.report["found"]["claim"] == "none");
      CHECK(orrery({"run", found}).status == 1);
    }
}

TEST_CASE("a proof has evidence, which does not depend on how the work was done") {
  const std::string file = raft_checking(R"("raft", "linearizable", {"id": "one", "never": "count(leader) > 1"})");
  Words words{"--crashes", "1", "--op", "put x 1", "--instant-disks"};
  const Explored proof = explored("-", words, file);
  CHECK(proof.status == 0);
  CHECK(proof.report["verdict"] == "passed");
  for (const char* key : {"faults_fired", "operations_succeeded", "checks_after_fault"})
    CHECK(proof.report["evidence"][key] > 0);
  words.insert(words.end(), {"--jobs", "2", "--no-reduction"});
  CHECK(explored("-", words, file).report["evidence"] == proof.report["evidence"]);
  CHECK(explored("-", {"--terms", "0", "--op", "put x 1"}, raft_checking(R"("raft")")).status == 4);
}

TEST_CASE("what a search was asked to check and did not is a doubt") {
  for (const auto& [item, doubt] : std::vector<std::pair<std::string, std::string>>{
           {R"({"id": "p", "eventually": "count(leader) == 1", "within": "1s"})", "unchecked.liveness"},
           {R"("raft.leader_elected")", "unchecked.liveness"},
           {R"({"id": "p", "sometimes": "count(leader) == 1"})", "unchecked.property"},
           {R"({"id": "p", "never": "fault down started"})", "unchecked.property"},
           {R"({"id": "p", "never": "healed and count(leader) == 0"})", "unchecked.property"},
           {R"("linearizable")", "unchecked.property"}}) {
    const std::string file = raft_checking(R"("raft", )" + item);
    INFO(file);
    const Ran ran = orrery({"explore", "-"}, file);
    CHECK(ran.status == 4);
    CHECK(ran.out.starts_with("undecided: "));
    CHECK(ran.out.find("doubt:       " + doubt) != std::string::npos);
    CHECK(explored("-", {}, raft_checking(fmt::format(R"("raft", {}, "!{}")", item, doubt))).status == 0);
  }
}

TEST_CASE("reaching a bound is a separate verdict") {
  const Ran deep = orrery({"explore", right_raft, "--depth", "5", "--time", "1h"});
  CHECK(deep.status == 4);
  CHECK(deep.out.find("no run of up to 5 events violates an invariant") != std::string::npos);
  CHECK(deep.out.find("not checked: raft.leader_elected") != std::string::npos);
  CHECK(explored(right_raft, {"--states", "500"}).report["end"] == "states");
  const std::string mistaken = "scenarios/raft/every-order.json#mistaken";
  const Folder folder;
  CHECK(explored(mistaken, {"--depth", "3"}).status == 4);
  CHECK(explored(mistaken, {"--depth", "4", "-o", folder.at("found.json")}).status == 1);
}

TEST_CASE("multiple processes, a state file and resuming do not change the result" * tier::slow()) {
  const Folder folder;
  const nlohmann::json levels = explored(right_raft, {}).report["levels"];
  CHECK(explored(right_raft, {"--jobs", "2"}).report["levels"] == levels);
  const Explored small = explored(right_raft, {"--memory", "64KiB"});
  CHECK(small.report["levels"] == levels);
  CHECK(small.report["timing"]["bytes_on_disk"] > 0);

  const std::string kept = folder.at("kept");
  CHECK(explored(right_raft, {"--states", "3000", "--keep", kept}).status == 4);
  const Ran resumed = orrery({"explore", right_raft, "--keep", kept, "--time", "1h"});
  CHECK(resumed.out.find(" saved states") != std::string::npos);
  CHECK(explored(right_raft, {"--keep", kept}).report["levels"] == levels);
  CHECK(orrery({"explore", right_raft, "--crashes", "2", "--keep", kept}).err.find("saved with a different scenario") !=
        std::string::npos);
  std::filesystem::resize_file(kept, std::filesystem::file_size(kept) - 100);
  const Ran cut = orrery({"explore", right_raft, "--keep", kept, "--time", "1h"});
  CHECK(cut.status == 2);
  CHECK(cut.err.find("corrupt or truncated") != std::string::npos);
}

TEST_CASE("the result counts the pruned transitions, and the states are the same without the reduction") {
  const nlohmann::json with = explored(right_raft, {}).report;
  const nlohmann::json without = explored(right_raft, {"--no-reduction"}).report;
  CHECK(with["levels"] == without["levels"]);
  CHECK(with["transitions"] == without["transitions"]);
  CHECK(with["timing"]["left_out"] > with["transitions"].get<int>() / 4);
  CHECK(without["timing"]["left_out"] == 0);
  CHECK(orrery({"explore", right_raft, "--crashes", "0", "--time", "1h"}).out.find(" of 1,749 transitions, because") !=
        std::string::npos);
}

TEST_CASE("random walks find a bug within the budget but prove nothing") {
  const Folder folder;
  const std::string counts_twice = R"({"name": "twice", "duration": "1s", "system": {"kind": "raft", "nodes": 5},
      "mutants": ["raft.duplicate_vote_count"]})";
  Words words{"--order", "walks", "--states", "3000", "-o", folder.at("found.json")};
  const Explored without_copy = explored("-", words, counts_twice);
  CHECK(without_copy.status == 4);
  CHECK(without_copy.report["end"] == "states");
  words.insert(words.end(), {"--duplicates", "1"});
  CHECK(explored("-", words, counts_twice).report["found"]["claim"] == "raft.elected_by_quorum");
  CHECK(orrery({"run", folder.at("found.json")}).status == 1);
  CHECK(explored("-", {"--order", "walks", "--states", "1000", "--duplicates", "1", "--terms", "0"}, counts_twice)
            .status == 4);
}

TEST_CASE("a node's timers fire in deadline order") {
  // Were its period over before the time for its ping, a member would suspect another without having asked for help.
  const std::string members = R"({"name": "members", "duration": "5s", "system": {"kind": "swim", "nodes": 3}})";
  for (const char* order : {"breadth", "walks"})
    CHECK(explored("-", {"--at", "3s", "--timers", "3", "--states", "1000", "--order", order}, members).status != 1);
}

TEST_CASE("a replaced primary whose fast clock expired a lease may grant and release that lock" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  const Folder folder;
  const Explored two_deep = explored("scenarios/locking/lease-failover-chaos.json",
                                     {"--set", "duration=40s", "--seed", "14", "--at", "12.332006988s", "--depth", "2",
                                      "-o", folder.at("found.json")});
  INFO(two_deep.report.dump());
  CHECK(two_deep.status == 4);
  CHECK(two_deep.report.at("end") == "depth");
  CHECK(two_deep.report.at("levels").size() == 3);  // the initial state and two events
}

TEST_CASE("exploring from a point in a run and from the end of its steps") {
  const Folder folder;
  const std::string crash = "scenarios/raft/leader-crash.json";
  const Words mistake{"--mutant", "raft.leader_grants", "--at", "1050ms", "-o", folder.at("found.json")};
  const Explored later = explored(crash, mistake);
  CHECK(later.report["at_ns"] == 1'050'000'000);
  CHECK(later.report["budget"]["restarts"] == 1);
  CHECK(later.report["found"]["claim"] == "raft.vote_once");
  CHECK(events_of_run(folder.at("found.json")) > 500);

  const Explored behind = explored("-", {"--at", "end", "--terms", "0", "-o", folder.at("end.json")},
                                   R"({"name": "two stand", "pace": "steps", "mutants": ["raft.leader_grants"],
      "system": {"kind": "raft", "nodes": 3}, "steps": [{"fire": "election [n1,n2]"}]})");
  CHECK(behind.report["found"]["steps"] == 2);
}

TEST_CASE("exploring from the rare states of successive seeds") {
  const Folder folder;
  const Ran ran = orrery({"explore", "-", "--at", "rare", "--time", "1h", "-o", folder.at("found.json")},
                         R"({"name": "cut off", "duration": "2s", "system": {"kind": "raft", "nodes": 3},
      "mutants": ["raft.stale_vote_count"], "faults": [{"at": "500ms", "isolate": "leader"}], "explore": {"terms": 2},
      "check": ["!defaults", "raft.elected_by_quorum", "raft.two_leaders"]})");
  INFO(ran.out, ran.err);
  CHECK(ran.status == 1);
  CHECK(ran.out.find("where the reachability property raft.two_leaders was first reached") != std::string::npos);
  CHECK(orrery({"run", folder.at("found.json")}).status == 1);
}

TEST_CASE("input that cannot be explored is rejected with what was expected") {
  const auto refusal = [](Words words) {
    words.insert(words.begin(), {"explore", right_raft});
    const Ran ran = orrery(words);
    return ran.status == 2 ? ran.err : "status " + std::to_string(ran.status);
  };
  for (const auto& [words, said] : std::vector<std::pair<Words, std::string>>{
           {{"--op", "pot x 1"}, "did you mean \"put\"?"},
           {{"--op", "put x"}, "put KEY VALUE"},
           {{"--crashes", "256"}, "--crashes: expected 0 to 255"},
           {{"--at", "soon"}, "expected a time such as 12s"},
           {{"--at", "end"}, "has no steps"},
           {{"--at", "5s"}, "the run ends at 1s"},
           {{"--ops", "1"}, "no workload"},
           {{"--order", "walks", "--keep", "kept"}, "random walks store no states"},
           {{"--memory", "much"}, "expected a size"},
           {{"--keep", "README.md"}, "expected a new file, or a saved search"}}) {
    const std::string err = refusal(words);
    INFO(err);
    CHECK(err.find(said) != std::string::npos);
  }
}

}  // namespace
}  // namespace orrery::tools::command_test
