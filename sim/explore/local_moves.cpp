// Moves with random choices are always executed, and so is a wait, which concerns all nodes.
#include "sim/explore/local_moves.hpp"

#include <algorithm>

#include "sim/world/local_checker.hpp"

namespace orrery::explore {
namespace {

class LocalityTest final : public Remembered {
 public:
  bool read(const Judge& checker) override {
    const auto* const local = dynamic_cast<const sim::LocalChecker*>(&checker);
    are_all_local = local != nullptr && local->is_local();
    return are_all_local;
  }
  void note(std::uint64_t, NodeId, NodeId) override {}

  bool are_all_local = false;
};

bool has_only_local_checkers(const sim::World& world) {
  LocalityTest test;
  return world.recall(test) && test.are_all_local;
}

}  // namespace

LocalMoves::LocalMoves(const Situations& situations, const sim::World& root, const StateEquivalence& equivalence)
    : situations_(situations),
      is_enabled_(equivalence.remembered && equivalence.facts == nullptr && has_only_local_checkers(root)) {}

std::uint64_t LocalMoves::key_of(SituationId before, const Move& move) const {
  return mix(situations_.hash_without_others(before, move.node), KnownMoves::key_of(move));
}

bool LocalMoves::learn(SituationId before, const Move& move, std::span<const Outcome> outcomes) {
  // From now on, a known situation may be one that violates an invariant.
  if (std::ranges::any_of(outcomes, [](const Outcome& each) { return each.fails; })) is_enabled_ = false;
  if (!is_enabled_ || outcomes.size() != 1 || move.kind == Move::Kind::wait) return false;
  const std::uint64_t key = key_of(before, move);
  if (by_key_.find(key) != NumberTable::absent) return true;
  by_key_.add(key, static_cast<std::uint32_t>(learned_.size()));
  learned_.push_back({situations_.hash(outcomes.front().situation) - situations_.hash(before), outcomes.front()});
  return true;
}

std::optional<Outcome> LocalMoves::predict(SituationId before, const Move& move) const {
  const std::uint32_t index = is_enabled_ ? by_key_.find(key_of(before, move)) : NumberTable::absent;
  if (index == NumberTable::absent) return std::nullopt;
  Outcome outcome = learned_[index].outcome;
  outcome.situation = situations_.with_hash(situations_.hash(before) + learned_[index].hash_change);
  if (outcome.situation == NumberTable::absent) return std::nullopt;
  outcome.look = situations_.look(outcome.situation);
  return outcome;
}

}  // namespace orrery::explore
