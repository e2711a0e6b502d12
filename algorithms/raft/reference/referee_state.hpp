// Compares a server's observable state with the reference model's. A wrong value that no effect reveals yet would
// otherwise be reported at some later step, under that step's rule.
#pragma once

#include <optional>
#include <string>

#include "algorithms/process/claim.hpp"
#include "algorithms/raft/reference/reference.hpp"
#include "algorithms/raft/reference/rules.hpp"
#include "algorithms/raft/state.hpp"

namespace orrery::raft {

[[nodiscard]] constexpr Role role_in_face(reference::Role role) { return static_cast<Role>(role); }
static_assert(role_in_face(reference::Role::pre_candidate) == Role::pre_candidate &&
              role_in_face(reference::Role::candidate) == Role::candidate &&
              role_in_face(reference::Role::leader) == Role::leader);

[[nodiscard]] inline bool matches_model(const Face& face, const reference::Server& model) {
  return face.term == model.term && face.voted_for == model.vote && face.role == role_in_face(model.role) &&
         face.last_index == model.last_index() && face.commit_index >= model.commit &&
         face.commit_index <= model.committable;
}

struct StateDifference {
  Rule rule{};
  std::string how;  ///< continues a sentence whose subject is the server
};

/// The first difference. `elected`: the model became leader in this step. REQUIRES: !matches_model(face, model).
[[nodiscard]] StateDifference difference_from_model(const Face& face, const reference::Server& model, bool elected,
                                                    const WorldView& world);

/// Whether a leader counts more of a follower's log, or of its own as committed, than the model does after this step's
/// event. REQUIRES: the model is a leader.
[[nodiscard]] std::optional<StateDifference> difference_in_replication(const State& state,
                                                                       const reference::Server& model, bool elected,
                                                                       const Step& step);

[[nodiscard]] inline bool may_load_snapshot(const Step& step) {
  return step.kind == EventKind::start || (step.message != nullptr && step.message->as<InstallSnapshot>() != nullptr);
}

/// Whether a server that is at the index of its snapshot has another state. A part that was lost in loading would
/// otherwise show only when it is next used.
[[nodiscard]] std::optional<StateDifference> difference_from_snapshot(const State& state,
                                                                      const reference::Server& model, const Step& step);

}  // namespace orrery::raft
