// Tables for Raft's rules and for the tracker, with the cases from the paper. paper_test.cpp covers the rules that act.
#include <array>
#include <chrono>
#include <initializer_list>

#include <doctest/doctest.h>

#include "algorithms/raft/protocol/rule_set.hpp"
#include "algorithms/raft/protocol/tracker.hpp"

namespace orrery::raft::rules_test {
namespace {

using namespace std::chrono_literals;

constexpr NodeId self{0};
constexpr NodeId other{1};
constexpr NodeId third{2};

/// A follower in term 4 whose log has these terms.
State with_log(std::initializer_list<std::uint64_t> terms) {
  State state;
  state.term = {4};
  for (const std::uint64_t term : terms) state.log.append({{term}, EntryKind::noop, {}}, {});
  return state;
}

TEST_CASE("rules: a vote needs a current term, a free vote and an up-to-date log (5.2, 5.4.1)") {
  struct Row {
    std::uint64_t term, last_index, last_term;
    NodeId voted_for;
    bool granted;
  };
  State state = with_log({1, 2, 2});
  for (const Row& row : {Row{4, 3, 2, no_node, true},
                         {3, 3, 2, no_node, false},
                         {4, 3, 2, other, true},
                         {4, 3, 2, third, false},
                         {4, 2, 2, no_node, false},
                         {4, 9, 1, no_node, false},
                         {4, 1, 3, no_node, true}}) {
    state.voted_for = row.voted_for;
    CHECK(ElectionRules().may_grant_vote(state, self, {{row.term}, other, {row.last_index}, {row.last_term}, false}) ==
          row.granted);
  }
}

TEST_CASE("rules: votes and pre-votes count only in the campaign that asked for them") {
  struct Row {
    Role role;
    std::uint64_t term;
    bool granted, as_vote, as_pre_vote;
  };
  State state = with_log({});
  for (const Row& row : {Row{Role::candidate, 4, true, true, false},
                         {Role::candidate, 3, true, false, false},
                         {Role::candidate, 4, false, false, false},
                         {Role::pre_candidate, 5, true, false, true},
                         {Role::pre_candidate, 4, true, false, false},
                         {Role::follower, 4, true, false, false}}) {
    state.role = row.role;
    CHECK(ElectionRules().counts_vote(state, {{row.term}, row.granted, {}}) == row.as_vote);
    CHECK(ElectionRules().counts_pre_vote(state, {{row.term}, row.granted, {}}) == row.as_pre_vote);
  }
}

TEST_CASE("rules: a leader is defended for the minimum election timeout, except in a transfer (thesis 4.2.3)") {
  const ElectionRules rules;
  Options options;
  options.check_quorum = true;
  State state = with_log({});
  state.leader = other;
  state.heard = Monotonic();
  const Monotonic expired(options.election_timeout.min);
  CHECK(rules.defends_leader(state, options, expired - 1ns, third));
  CHECK_FALSE(rules.defends_leader(state, options, expired, third));
  CHECK_FALSE(rules.defends_leader(state, options, {}, other));
  for (const bool is_transfer : {false, true})
    CHECK(rules.ignores_candidate(state, options, {}, {{5}, third, {}, {}, is_transfer}) == !is_transfer);
}

TEST_CASE("rules: a follower commits and acknowledges only what it has compared (Figure 2)") {
  struct Row {
    std::uint64_t prev, prev_term, entries, leader_commit;
    bool consistent;
    std::uint64_t committed, acknowledged;
  };
  const ReplicationRules rules;
  const Log log = with_log({1, 1, 2, 2}).log;
  for (const Row& row : {Row{0, 0, 1, 9, true, 1, 1},
                         {2, 1, 0, 4, true, 2, 2},
                         {4, 2, 2, 5, true, 5, 6},
                         {3, 3, 0, 0, false, 0, 3},
                         {5, 2, 0, 0, false, 0, 5}}) {
    const AppendEntries request{
        {4}, other, {row.prev}, {row.prev_term}, std::vector<Entry>(row.entries), {row.leader_commit}, 0};
    CHECK(rules.is_consistent(log, request) == row.consistent);
    CHECK(rules.committed_by(log, request).value == row.committed);
    CHECK(rules.index_to_acknowledge(log, request).value == row.acknowledged);
  }
}

TEST_CASE("rules: a rejection lets the leader skip a whole term (5.3)") {
  struct Row {
    std::uint64_t rejected, conflict_term, conflict_index, next_index;
  };
  const Log log = with_log({1, 2, 2, 4, 4, 4}).log;
  // A shared term, a term that the leader lacks, a short log and a compacted log.
  for (const Row& row : {Row{6, 2, 2, 4}, {6, 3, 3, 3}, {6, 0, 2, 2}, {2, 0, 5, 5}}) {
    const AppendEntriesReply rejection{
        .prev_log_index = {row.rejected}, .conflict_term = {row.conflict_term}, .conflict_index = {row.conflict_index}};
    CHECK(next_index_hint(log, rejection).value == row.next_index);
  }
}

TEST_CASE("rules: counting copies commits only an entry of the leader's term (Figure 8)") {
  CHECK_FALSE(ReplicationRules().may_commit(with_log({1, 2, 4}), {2}));
  CHECK(ReplicationRules().may_commit(with_log({1, 2, 4}), {3}));
}

TEST_CASE("rules: a snapshot keeps the later entries only if its last one is in the log (Figure 13)") {
  for (const auto& [index, term, keeps] : {std::array<std::uint64_t, 3>{2, 2, 1}, {2, 3, 0}, {4, 2, 0}}) {
    InstallSnapshot request;
    request.last_index = {index};
    request.last_term = {term};
    CHECK(StorageRules().keeps_later_entries(with_log({1, 2, 2}).log, request) == (keeps == 1));
  }
}

TEST_CASE("rules: a removal takes effect, and the next change may begin, only after a commit (thesis 4.1, 4.2.2)") {
  struct Row {
    std::uint64_t commit_index;
    bool is_eligible, may_change;
  };
  State state = with_log({1, 1, 4});
  state.role = Role::leader;
  state.replica = founding_replica;
  state.term_begins = {3};
  state.membership.write().configurations = {{{0}, founding_configuration(std::vector{self, other})},
                                             {{2}, founding_configuration(std::vector{other})}};
  for (const Row& row : {Row{1, true, false}, {2, false, false}, {3, false, true}}) {
    state.commit_index = {row.commit_index};
    CHECK(MembershipRules().is_eligible(state, self) == row.is_eligible);
    CHECK(MembershipRules().may_change_members(state) == row.may_change);
    CHECK(ClientRules().read_index(state).value == 3);
  }
}

TEST_CASE("rules: a lease ends early by twice the drift bound, and with a transfer (thesis 6.4.1)") {
  constexpr Ratio one_percent{10'000'000};
  Duties duties;
  const auto has_lease = [&](Duration age) {
    return ClientRules().has_lease(duties, 100ms, one_percent, Monotonic(age));
  };
  CHECK_FALSE(has_lease(0ms));
  duties.confirmed = 1;
  CHECK(has_lease(97ms));
  CHECK_FALSE(has_lease(98ms));
  duties.handed_over = true;
  CHECK_FALSE(has_lease(0ms));
}

TEST_CASE("the tracker probes one message at a time, and then sends ahead") {
  const Options options;
  State state;
  state.match_index.resize(1);
  const Progress& progress = state.progress.emplace_back(Progress{.next_index = {11}});
  Tracker follower(state, 0, options);

  follower.on_sent(1, {});
  CHECK(follower.is_paused());
  CHECK(progress.next_index.value == 11);
  follower.on_rejected({5});
  CHECK_FALSE(follower.is_paused());
  follower.on_accepted({4}, {6}, {6});
  follower.on_sent(3, {});
  CHECK(follower.in_flight() == 3);
  CHECK(follower.window_left() == options.max_entries_in_flight - 3);

  follower.on_entries_lost();
  follower.on_accepted({4}, {6}, {6});  // a duplicate
  CHECK(follower.is_probing());
  CHECK(progress.next_index.value == 7);
}

}  // namespace
}  // namespace orrery::raft::rules_test
