// The built-in Raft, checked by the specification alone: its swarms raise no false alarm, and its mutants violate
// the rules.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/raft/server.hpp"
#include "algorithms/spec/raft_checker.hpp"
#include "algorithms/spec/raft_rules.hpp"
#include "tests/algorithms/spec/builtin_records.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::spec::builtin {
namespace {

/// Reports a server's state after each event, and then the messages that it sends.
class RaftAdapter {
 public:
  [[nodiscard]] Effects records_of(const Step& step) {
    const auto* const server = step.process.as<raft::Server>();
    if (server == nullptr || step.kind == EventKind::fault) return {};
    if (step.kind == EventKind::start) reported_.erase(step.node);
    RaftRecord record = scalars_of(step, *server);
    add_new_entries(server->state.log, reported_[step.node], record);
    Effects effects{Observe{Message::of(std::move(record))}};
    for (const Effect& effect : step.effects)
      if (const auto* const send = std::get_if<Send>(&effect); send != nullptr && depends_on_ballot(*send))
        effects.push_back(effect);
    return effects;
  }

 private:
  /// A pre-vote or a read may be answered while a new term is still being saved.
  static bool depends_on_ballot(const Send& send) {
    return send.message.as<raft::RequestVote>() != nullptr || send.message.as<raft::RequestVoteReply>() != nullptr;
  }

  static RaftRecord scalars_of(const Step& step, const raft::Server& server) {
    const raft::State& state = server.state;
    const auto name = [&](NodeId node) { return node == no_node ? "" : std::string(step.world.name(node)); };
    const auto id = [&](NodeId node, raft::ReplicaId replica) {
      return replica == raft::founding_replica ? name(node) : fmt::format("{}/{}", name(node), replica.value);
    };
    RaftRecord record{.role = static_cast<RaftRole>(state.role),
                      .term = state.term.value,
                      .vote = name(state.voted_for),
                      .commit = state.commit_index.value,
                      .base = state.log.base_index.value,
                      .base_term = state.log.base_term.value,
                      .id = id(step.node, state.replica),
                      .voters = std::vector<std::string>(),
                      .old_voters = std::vector<std::string>()};
    if (step.face_changed) {
      record.applied = state.applied_index.value;
      DigestSink sink;
      encode(sink, state.machine);
      record.digest = std::to_string(sink.hash());
    }
    for (const raft::Member& member : state.membership->configurations.back().configuration.members) {
      const std::string member_id = id(member.server, member.replica);
      if (member.voter) record.voters->push_back(member_id);
      if (member.outgoing) record.old_voters->push_back(member_id);
      if (state.role != raft::Role::leader) continue;
      const std::uint32_t rank = server.config().rank_of(member.server);
      // After a lost disk, the leader's indexes are for whichever replica answered last.
      record.match[member_id] = state.progress[rank].replica == member.replica ? state.match_index[rank].value : 0;
      record.next[member_id] = state.progress[rank].next_index.value;
    }
    return record;
  }

  /// `hashes` has the prefix hash of each entry that was reported since the server booted.
  static void add_new_entries(const raft::Log& log, std::map<std::uint64_t, std::uint64_t>& hashes,
                              RaftRecord& record) {
    raft::LogIndex same = log.last_index();
    while (same > log.base_index && hashes[same.value] != log.hash_at(same)) --same.value;
    hashes.erase(hashes.upper_bound(same.value), hashes.end());
    record.from = same.value + 1;
    for (raft::LogIndex index = same + 1; index <= log.last_index(); ++index) {
      hashes[index.value] = log.hash_at(index);
      const raft::Entry& entry = log.at(index).entry;
      record.entries.push_back({entry.term.value, std::to_string(entry.command.hash())});
    }
  }

  std::map<NodeId, std::map<std::uint64_t, std::uint64_t>> reported_;
};

/// The violated rule and its evidence; empty if the run passes. If `only` is not empty, no other rule is checked.
std::string raft_violation(const scenario::Scenario& swarm, std::uint64_t seed, std::string_view only = {}) {
  sim::Plan plan = scenario::plan_of(swarm, seed);
  plan.claims.clear();
  for (const ClaimInfo& rule : raft_specification().properties())
    if (!only.empty() && rule.name != only) plan.claims.push_back({std::string(rule.name), true, std::nullopt});
  return violation_of(std::move(plan), seed, ThroughRecords(RaftAdapter(), make_raft_checker()));
}

void check_raft_without_alarms(std::uint64_t seeds) {
  for (const std::string name : {"chaos", "chaos-full"}) {
    const scenario::Scenario swarm = swarm::load("scenarios/raft/" + name + ".json");
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      CAPTURE(name);
      CAPTURE(seed);
      CHECK(raft_violation(swarm, seed) == "");
    }
  }
}

}  // namespace

TEST_CASE("the built-in Raft satisfies the specification") { check_raft_without_alarms(5); }
TEST_CASE("a lost disk or a halted server is no fault of the algorithm") {
  for (const std::uint64_t seed : {9U, 11U, 40U, 735U, 773U})
    CHECK(raft_violation(swarm::load("scenarios/raft/chaos-full.json"), seed) == "");
  CHECK(raft_violation(swarm::load("scenarios/raft/chaos.json"), 947) == "");
}
TEST_CASE("the built-in Raft satisfies the specification in 2,000 seeds" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  check_raft_without_alarms(1'000);
}

TEST_CASE("a mutant of the built-in Raft violates each rule of the specification but one") {
  NEEDS(need::no_sanitizer());
  const std::map<std::string_view, std::string> mutants{
      {"raft.election_safety", "raft.leader_grants"},
      {"raft.leader_append_only", "raft.leader_replaces_retried"},
      {"raft.log_matching", "raft.gap_in_batch"},
      {"raft.leader_completeness", "raft.no_uptodate_check"},
      {"raft.state_machine_safety", "raft.commit_past_verified"},
      {"raft.monotonic_term", "raft.proposed_term_regress"},
      {"raft.vote_once", "raft.leader_grants"},
      {"raft.leader_never_votes", "raft.leader_grants"},
      {"raft.monotonic_commit_index", "raft.commit_regress"},
      {"raft.monotonic_match_index", "raft.match_index_regress"},
      {"raft.next_above_match", "raft.next_index_unclamped"},
      {"raft.never_commit_previous_terms", "raft.commit_old_term"},
      {"raft.committed_log_append_only", "raft.truncate_on_stale_ae"},
      {"raft.quorum_log", "raft.ack_before_durable"},
      {"raft.snapshot_is_committed", "raft.no_uptodate_check"},
      {"raft.state_machines_agree", "raft.snapshot_without_sessions"},
      {"raft.catches_up", "raft.checkquorum_livelock"},
  };
  for (const ClaimInfo& rule : raft_specification().properties()) {
    if (rule.name == "raft.config_safety") continue;  // no mutant skips a configuration; see raft_checker_test.cpp
    const std::string& mutant = mutants.at(rule.name);
    const std::string name = fmt::format("records of {} violate {}", mutant, rule.name);
    const scenario::Scenario swarm = swarm::load("scenarios/raft/chaos-full.json", {mutant});
    const auto violates = [&](std::uint64_t seed) {
      return raft_violation(swarm, seed, rule.name).starts_with(std::string(rule.name) + ":");
    };
    CHECK_MESSAGE(pins::find_seed(name, 100, violates), name);
  }
}

}  // namespace orrery::spec::builtin
