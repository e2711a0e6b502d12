// Corrupts each field that is compared with the reference model, and expects the rule about that field.
#include <doctest/doctest.h>

#include "algorithms/raft/server.hpp"
#include "tests/support/corruption.hpp"

namespace orrery::raft::fields_test {
namespace {

using corruption::check;
using corruption::receives;

const corruption::Setup lagging{"raft", R"("nodes": 3, "snapshot_every": 5, "keep_entries": 0, "snapshot_chunk": 64)",
                                R"(
    "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "50/s", "keys": 2}],
    "faults": [{"at": "1s", "isolate": "1 of servers & !leader", "for": "1s"},
               {"at": "4s", "op": "transfer n1", "client": "admin"},
               {"at": "5s", "op": "transfer n2", "client": "admin"}])"};

TEST_CASE("a corrupt field of a candidate violates its rule") {
  const auto select = [](const Server& node, const Step&) {
    return node.state.role == Role::candidate ? &node.state : nullptr;
  };
  check<Server, State>(
      lagging, select,
      {
          {"replica", "raft.starts_from_its_journal", [](auto& s) { ++s.replica; }},
          {"leader", "raft.requests_are_served", [](auto& s) { s.leader = s.voted_for; }},
          {"votes", "raft.leads_when_elected", [](auto& s) { s.votes.bits = 7; }},
          {"ballot_lsn", "raft.waits_for_its_disk", [](auto& s) { ++s.ballot_lsn; }},
          {"snapshots.last_index", "raft.snapshots_its_state", [](auto& s) { ++s.snapshots.write().last_index; }},
          {"log.base_index", "raft.snapshots_its_state", [](auto& s) { ++s.log.base_index; }},
          {"log.base_term", "raft.snapshots_its_state", [](auto& s) { ++s.log.base_term; }},
      });
}

TEST_CASE("a corrupt field of a server's membership violates its rule") {
  const auto select = [](const Server& node, const Step& step) {
    return step.kind == EventKind::timer ? &node.state : nullptr;
  };
  check<Server, State>(
      lagging, select,
      {
          {"membership.configurations", "raft.members_change_as_due",
           [](auto& s) { ++s.membership.write().configurations[0].index; }},
          {"membership.voters", "raft.members_change_as_due",
           [](auto& s) { s.membership.write().voters.incoming = {1}; }},
          {"membership.members", "raft.members_change_as_due", [](auto& s) { s.membership.write().members = {1}; }},
      });
}

TEST_CASE("a corrupt field of a server's view of its disk violates its rule") {
  const auto select = [](const Server& node, const Step& step) {
    return step.kind == EventKind::durable && !node.state.log.slots.empty() ? &node.state : nullptr;
  };
  check<Server, State>(lagging, select,
                       {
                           {"durable", "raft.waits_for_its_disk", [](auto& s) { ++s.durable; }},
                           {"durable_index", "raft.waits_for_its_disk", [](auto& s) { s.durable_index = {}; }},
                       });
}

TEST_CASE("a corrupt field of a follower's log violates its rule") {
  const auto select = [](const Server& node, const Step& step) {
    return receives<AppendEntries>(step) && !node.state.log.slots.empty() ? &node.state : nullptr;
  };
  check<Server, State>(
      lagging, select,
      {
          {"log.entry", "raft.stores_what_it_is_sent", [](auto& s) { ++s.log.slots.write(0).entry.term; }},
          {"log.lsn", "raft.waits_for_its_disk", [](auto& s) { ++s.log.slots.write(0).lsn; }},
      });
}

TEST_CASE("a corrupt field of a leader violates its rule") {
  const auto select = [](const Server& node, const Step&) {
    return node.state.machine.executed > 0 ? &node.state : nullptr;
  };
  check<Server, State>(
      lagging, select,
      {
          {"applied_index", "raft.commits_what_a_quorum_has", [](auto& s) { s.applied_index = {}; }},
          {"machine.executed", "raft.answers_match_requests", [](auto& s) { ++s.machine.executed; }},
          {"machine.sessions.size", "raft.answers_match_requests", [](auto& s) { s.machine.sessions = {}; }},
          {"term_begins", "raft.leads_when_elected", [](auto& s) { ++s.term_begins; }},
          {"duties.handed_over", "raft.hands_over_when_ready", [](auto& s) { s.duties.write().handed_over = true; }},
      });
}

TEST_CASE("a corrupt field of a leader's quorum violates its rule") {
  const auto select = [](const Server& node, const Step& step) {
    return receives<AppendEntriesReply>(step) ? &node.state : nullptr;
  };
  check<Server, State>(
      lagging, select,
      {
          {"strangers", "raft.commits_what_a_quorum_has", [](auto& s) { s.strangers.bits = 7; }},
          {"match_index", "raft.commits_what_a_quorum_has", [](auto& s) { s.match_index.assign(3, {}); }},
      });
}

TEST_CASE("a corrupt field of a heartbeat round violates its rule") {
  const auto select = [](const Server& node, const Step&) { return node.state.round > 0 ? &node.state : nullptr; };
  check<Server, State>(lagging, select,
                       {
                           {"round", "raft.reads_are_confirmed", [](auto& s) { s.round = {}; }},
                       });
}

TEST_CASE("a corrupt field of a leadership transfer violates its rule") {
  const auto select = [](const Server& node, const Step&) {
    return node.state.duties->transferee != no_node ? &node.state : nullptr;
  };
  check<Server, State>(
      lagging, select,
      {
          {"duties.transferee", "raft.hands_over_when_ready", [](auto& s) { s.duties.write().transferee = no_node; }},
      });
}

TEST_CASE("a corrupt field of a follower's progress violates its rule") {
  const auto select = [](const Server& node, const Step& step) {
    return receives<AppendEntriesReply>(step) ? &node.state.progress.at(step.from.value) : nullptr;
  };
  check<Server, Progress>(lagging, select,
                          {
                              {"progress.replica", "raft.commits_what_a_quorum_has", [](auto& s) { ++s.replica; }},
                              {"progress.next_index", "raft.feeds_its_followers", [](auto& s) { s.next_index = {}; }},
                              {"progress.unanswered", "raft.feeds_its_followers", [](auto& s) { ++s.unanswered; }},
                              {"progress.round", "raft.reads_are_confirmed", [](auto& s) { ++s.round; }},
                              {"progress.active", "raft.steps_down_when_due", [](auto& s) { s.active ^= true; }},
                          });
}

TEST_CASE("a corrupt field of an outgoing snapshot violates its rule") {
  const auto select = [](const Server& node, const Step& step) {
    return receives<InstallSnapshotReply>(step) && node.state.role == Role::leader
               ? &node.state.progress.at(step.from.value)
               : nullptr;
  };
  check<Server, Progress>(lagging, select,
                          {
                              {"progress.snapshot", "raft.snapshots_travel_whole", [](auto& s) { ++s.snapshot; }},
                              {"progress.received", "raft.snapshots_travel_whole", [](auto& s) { ++s.received; }},
                          });
}

TEST_CASE("a corrupt field of an incoming snapshot violates its rule") {
  const auto select = [](const Server& node, const Step&) {
    return node.state.snapshots->arrived.empty() ? nullptr : &*node.state.snapshots;
  };
  check<Server, Snapshots>(
      lagging, select,
      {
          {"snapshots.arriving", "raft.snapshots_travel_whole", [](auto& s) { ++s.arriving; }},
          {"snapshots.arrived.size", "raft.snapshots_travel_whole", [](auto& s) { s.arrived += "x"; }},
      });
}

}  // namespace
}  // namespace orrery::raft::fields_test
