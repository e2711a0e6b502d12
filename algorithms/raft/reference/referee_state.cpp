// Each field is blamed on the rule that governs it. Earlier fields decide the later ones, so they are compared first.
#include "algorithms/raft/reference/referee_state.hpp"

#include <string_view>

#include <fmt/format.h>

namespace orrery::raft {
namespace {

StateDifference difference_in_commit(LogIndex commit, const reference::Server& model) {
  return {Rule::commits_what_a_quorum_has,
          fmt::format("has commit index {} instead of {}", commit.value,
                      (commit < model.commit ? model.commit : model.committable).value)};
}

StateDifference difference_in_match(LogIndex match, const reference::Server& model, NodeId follower,
                                    const WorldView& world) {
  return {Rule::commits_what_a_quorum_has,
          fmt::format("has match index {} for {}, which has acknowledged only index {} in term {}", match.value,
                      world.name(follower), model.office.peers[follower.value].match.value, model.term.value)};
}

}  // namespace

StateDifference difference_from_model(const Face& face, const reference::Server& model, bool elected,
                                      const WorldView& world) {
  const auto difference = [](Rule rule, std::string_view what, const auto& is, const auto& expected) {
    return StateDifference{rule, fmt::format("has {} {} instead of {}", what, is, expected)};
  };
  const auto name = [&](NodeId node) { return node == no_node ? std::string_view("nobody") : world.name(node); };
  if (face.term != model.term) return difference(Rule::writes_term_and_vote, "term", face.term.value, model.term.value);
  if (face.voted_for != model.vote)
    return difference(Rule::writes_term_and_vote, "voted for", name(face.voted_for), name(model.vote));
  if (const Role role = role_in_face(model.role); face.role != role) {
    const Rule rule = face.role == Role::leader || elected ? Rule::leads_when_elected
                      : role == Role::leader               ? Rule::steps_down_when_due
                                                           : Rule::stands_when_due;
    return difference(rule, "the role", name_of(face.role), name_of(role));
  }
  if (face.last_index != model.last_index())
    return difference(face.last_index < model.last_index() ? Rule::cuts_only_conflicts : Rule::stores_what_it_is_sent,
                      "last log index", face.last_index.value, model.last_index().value);
  return difference_in_commit(face.commit_index, model);
}

std::optional<StateDifference> difference_in_replication(const State& state, const reference::Server& model,
                                                         bool elected, const Step& step) {
  if (state.role != Role::leader) return std::nullopt;
  const auto match_of = [&](NodeId follower) { return state.match_index[model.config->rank_of(follower)]; };
  const auto counts_too_much = [&](NodeId follower) {
    return follower != model.self && match_of(follower) > model.office.peers[follower.value].match;
  };
  if (elected) [[unlikely]] {
    for (const Member& each : model.members())
      if (counts_too_much(each.server))
        return difference_in_match(match_of(each.server), model, each.server, step.world);
    return std::nullopt;
  }
  const bool is_reply = step.message != nullptr && (step.message->as<AppendEntriesReply>() != nullptr ||
                                                    step.message->as<InstallSnapshotReply>() != nullptr);
  if (is_reply && counts_too_much(step.from)) [[unlikely]]
    return difference_in_match(match_of(step.from), model, step.from, step.world);
  if (state.commit_index > model.committable) [[unlikely]]
    return difference_in_commit(state.commit_index, model);
  return std::nullopt;
}

std::optional<StateDifference> difference_from_snapshot(const State& state, const reference::Server& model,
                                                        const Step& step) {
  const auto* snapshot = model.snapshot.as<Snapshot>();
  if (snapshot == nullptr || snapshot->last_index != state.applied_index || state.machine == snapshot->machine)
    return std::nullopt;
  return StateDifference{step.kind == EventKind::start ? Rule::starts_from_its_journal : Rule::snapshots_travel_whole,
                         fmt::format("loads a snapshot up to index {}, but its state machine or its sessions then "
                                     "differ from the snapshot's",
                                     snapshot->last_index.value)};
}

}  // namespace orrery::raft
