// The rules of Raft that state records can show, and the step that each of them looks at.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "algorithms/spec/raft_server.hpp"
#include "algorithms/spec/record_checker.hpp"

namespace orrery::spec {

/// In the order of raft_specification().
enum class RaftRule : std::uint8_t {
  election_safety,
  leader_append_only,
  log_matching,
  leader_completeness,
  state_machine_safety,
  monotonic_term,
  vote_once,
  leader_never_votes,
  monotonic_commit_index,
  monotonic_match_index,
  next_above_match,
  never_commit_previous_terms,
  committed_log_append_only,
  quorum_log,
  snapshot_is_committed,
  state_machines_agree,
  config_safety,
  catches_up,
};

[[nodiscard]] const Specification& raft_specification();

using RaftServers = std::map<NodeId, RaftServer>;

/// One record, and what it has changed.
struct RaftStep {
  const Step& step;
  Verdicts& verdicts;
  const RaftRecord& record;
  const RaftServers& servers;
  const RaftServer& server;  ///< the one that reported, with the record applied
  const RaftStatus& before;
  std::uint64_t base_before;
  const RaftServer::Entries& removed;

  [[nodiscard]] const RaftStatus& after() const { return server.status(); }
  /// Whether the server leads the same term as in its previous record.
  [[nodiscard]] bool stayed_leader() const {
    return server.is_leader() && before.role == RaftRole::leader && before.term == after().term;
  }

  /// The evidence is the server's name, followed by the formatted text. This step is added to `cites`.
  template <class... Args>
  void check(RaftRule rule, bool holds, ViolationCitations cites,
             fmt::format_string<detail::PrintedInEvidence<Args>...> text, const Args&... args) const {
    verdicts.check(rule, holds, step.node, [&] {
      cites.events.push_back(step.event);
      cites.nodes.push_back(step.node);
      CitedEvidence evidence = cited<Args...>(step.world, std::move(cites), text, args...);
      evidence.text = fmt::format("{} {}", step.world.name(step.node), evidence.text);
      return evidence;
    });
  }
};

}  // namespace orrery::spec
