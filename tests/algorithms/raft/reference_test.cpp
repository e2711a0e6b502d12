// Tests the Raft reference model with all other properties off. Each rule catches a bug. None is violated by a correct
// Raft, or where the model cannot know what a server knows.
#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/raft/mutants.hpp"
#include "algorithms/raft/reference/referee_journal.hpp"
#include "algorithms/raft/reference/rules.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/swarm.hpp"

namespace orrery::raft::reference_test {
namespace {

/// A few seconds in which everything happens.
scenario::Scenario small_swarm(const std::vector<std::string>& mutants, const std::string& more_faults = "",
                               const std::vector<std::pair<std::string, std::string>>& set = {}) {
  const std::string text = R"json({
    "name": "small swarm", "duration": "4s", "budget": "none", "rare_paths": "seed",
    "system": {"kind": "raft", "nodes": {"pick": [3, 5]}, "election_timeout": "50ms..100ms", "heartbeat": "15ms",
               "max_entries_per_append": 3, "client_retry": "30ms", "pre_vote": {"pick": [true, true, false]},
               "check_quorum": {"pick": [true, false]}, "reads": {"pick": ["log", "read_index", "read_index", "lease"]},
               "snapshot_every": 20, "keep_entries": 2, "snapshot_chunk": 256, "sessions_max": {"pick": [0, 0, 2]},
               "voters_min": 3},
    "network": {"latency": "tail(2ms, 60ms)", "loss": 0.02, "duplicate": 0.05, "reorder": 0.1},
    "disk": {"sync": "tail(1ms, 30ms)"},
    "workload": [
      {"id": "kv", "kind": "kv", "clients": 4, "rate": "200/s", "mix": {"append": 0.4, "get": 0.5, "cas": 0.1}, "keys": 3},
      {"id": "members", "kind": "membership", "clients": 1, "rate": "5/s", "timeout": "200ms"}],
    "faults": [
      {"every": "exp(500ms)", "crash": "1 of servers", "for": "exp(150ms)", "lose": "torn"},
      {"every": "exp(700ms)", "isolate": "leader", "for": "exp(200ms)"},
      {"every": "exp(700ms)", "cut": "leader->1 of servers & !leader", "for": "exp(300ms)"},
      {"delay": "PreVoteReply", "by": "50ms..800ms", "share": 0.3},
      {"duplicate": "Request", "by": "20ms..200ms", "share": 0.1})json" +
                           more_faults + R"json(],
    "check": ["!defaults", "reference"]})json";
  scenario::LoadOptions options;
  options.mutants = mutants;
  options.set = set;
  return scenario::load_scenarios("small.json", text, catalog(), swarm::text_of, options).at(0);
}

/// Each mutant listed under a rule and, for the other rules, one listed under the damage it causes.
std::vector<std::pair<std::string, std::string>> mistakes() {
  std::vector<std::pair<std::string, std::string>> all{
      {"raft.vote_not_durable", "raft.writes_term_and_vote"},
      {"raft.ack_before_durable", "raft.waits_for_its_disk"},
      {"raft.no_uptodate_check", "raft.votes_as_due"},
      {"raft.duplicate_vote_count", "raft.leads_when_elected"},
      {"raft.conflict_in_place", "raft.stores_what_it_is_sent"},
      {"raft.ack_too_much", "raft.acknowledges_what_it_has"},
      {"raft.gap_in_batch", "raft.sends_its_own_log"},
      {"raft.commit_old_term", "raft.commits_what_a_quorum_has"},
  };
  for (const MutantSpec& spec : mutant_specs())
    if (std::ranges::any_of(rule_infos(), [&](const ClaimInfo& rule) { return rule.name == spec.breaks; }))
      all.emplace_back(spec.name, spec.breaks);
  return all;
}

TEST_CASE("every rule of the reference model is violated by a mutant within a few seeds") {
  std::set<std::string> broken;
  for (const auto& mistake : mistakes()) {
    CAPTURE(mistake.first);
    const scenario::Scenario swarm = small_swarm({mistake.first});
    const bool is_found = pins::find_seed(
        "raft " + mistake.first + " " + mistake.second, sanitized ? 1 : 60,
        [&](std::uint64_t seed) { return swarm::violates(scenario::plan_of(swarm, seed), seed, mistake.second); });
    if (need::is_met(need::no_sanitizer())) CHECK(is_found);
    broken.insert(mistake.second);
  }
  CHECK(broken.size() == rule_infos().size());
}

TEST_CASE("a wrong commit index is reported in the step that sets it, although no effect shows it") {
  const scenario::Scenario swarm = small_swarm({"raft.commit_past_verified"});
  const sim::RunResult result = sim::run(scenario::plan_of(swarm, 1), 1);
  REQUIRE(result.violation.has_value());
  CHECK(result.violation->claim == "raft.commits_what_a_quorum_has");
  CHECK(result.violation->evidence.find("has commit index") != std::string::npos);
}

TEST_CASE("evidence refers to servers by name") {
  for (const auto& [mutant, part] : std::map<std::string, std::string>{{"raft.no_uptodate_check", "candidate: n"},
                                                                       {"raft.duplicate_vote_count", "`votes` = [n"}}) {
    const scenario::Scenario swarm = small_swarm({mutant});
    CHECK(pins::find_seed("raft evidence " + mutant, 200, [&, wanted = part](std::uint64_t seed) {
      const sim::RunResult result = sim::run(scenario::plan_of(swarm, seed), seed);
      return result.violation && result.violation->evidence.find(wanted) != std::string::npos;
    }));
  }
}

TEST_CASE("compaction by size conforms to the reference model") {
  const scenario::Scenario swarm = small_swarm(
      {}, "", {{"system.snapshot_bytes", "300"}, {"system.keep_entries", "64"}, {"system.keep_bytes", "400"}});
  for (std::uint64_t seed = 1; seed <= (sanitized ? 2 : 10); ++seed) {
    CAPTURE(seed);
    CHECK(sim::run(scenario::plan_of(swarm, seed), seed).outcome == sim::RunOutcome::pass);
  }
}

TEST_CASE("a correct Raft conforms to the reference model, and every rule is checked") {
  const scenario::Scenario swarm = small_swarm({});
  std::map<std::string, std::uint64_t> checks;
  for (std::uint64_t seed = 1; seed <= (sanitized ? 2 : 30); ++seed) {
    CAPTURE(seed);
    const sim::RunResult result = sim::run(scenario::plan_of(swarm, seed), seed);
    CHECK(result.outcome == sim::RunOutcome::pass);
    for (const sim::ClaimReport& claim : result.claims) checks[std::string(claim.info.name)] += claim.checks;
  }
  NEEDS(need::no_sanitizer());
  for (const ClaimInfo& rule : rule_infos()) {
    CAPTURE(rule.name);
    CHECK(checks[std::string(rule.name)] > 0);
  }
}

TEST_CASE("effects of clock and disk faults are not blamed on the server") {
  for (const std::string fault : {
           R"j({"every": "exp(300ms)", "clock_jump": "1 of servers", "by": "exp(50ms)", "clock": "monotonic"})j",
           R"j({"at": "500ms..3s", "disk_lie": "1 of servers", "for": "200ms"})j",
           R"j({"at": "500ms..3s", "disk_rot": "1 of servers"})j",
           R"j({"at": "500ms..3s", "disk_wipe": "1 of servers"})j",
       }) {
    CAPTURE(fault);
    const scenario::Scenario swarm = small_swarm({}, ", " + fault);
    for (std::uint64_t seed = 1; seed <= (sanitized ? 1 : 8); ++seed) {
      CAPTURE(seed);
      CHECK(sim::run(scenario::plan_of(swarm, seed), seed).outcome == sim::RunOutcome::pass);
    }
  }
}

TEST_CASE("a crash may keep or lose a checkpoint that was not yet reported as durable") {
  for (const LogIndex applied : {LogIndex{0}, LogIndex{20}}) {
    Snapshot snapshot;
    snapshot.last_index = LogIndex{20};
    SeenJournal journal;
    journal.append(Message::of(Ballot{}));
    journal.write({Message::of(SavedSnapshot{{}, {}, Message::of(snapshot)}), Lsn{1}});
    journal.append(Message::of(Ballot{}));
    journal.on_restart(applied);
    reference::Server model;
    REQUIRE(journal.keep(Lsn{1}));
    REQUIRE(journal.replay(model));
    CHECK(model.commit.value == applied.value);
  }
}

TEST_CASE("a crash may lose background checkpoints and keep the records after them") {
  for (const std::uint64_t written : {3U, 9U}) {
    for (std::uint64_t kept = written - 3; kept <= written; ++kept) {
      SeenJournal journal;
      for (std::uint64_t index = 1; index <= written; ++index) {
        journal.append(Message::of(EntryAppended{LogIndex{index}, {}}));
        Snapshot snapshot;
        snapshot.last_index = LogIndex{index};
        journal.write({Message::of(SavedSnapshot{{}, {}, Message::of(snapshot)}), journal.appended()});
        journal.append(Message::of(Ballot{}));
        journal.on_durable(journal.appended());
      }
      journal.on_restart(LogIndex{kept});
      reference::Server model;
      REQUIRE(journal.keep(journal.appended()));
      REQUIRE(journal.replay(model));
      CHECK(model.commit.value == kept);
      CHECK(model.last_index().value == written);
    }
  }
}

}  // namespace
}  // namespace orrery::raft::reference_test
