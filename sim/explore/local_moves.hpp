// LocalMoves predicts where a move leads without executing it.
//
// A situation's hash is a sum, with one term for each node. If all checkers are local (local_checker.hpp), what a move
// adds to that sum and what it sends do not depend on the other nodes' terms. So one execution predicts the move in all
// situations that differ only in other nodes. A prediction is used only if it leads to a known situation, because that
// one's invariants have been checked. The search then executes about one move for each situation instead of all.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/explore/known_moves.hpp"

namespace orrery::explore {

class LocalMoves {
 public:
  /// `situations` outlives it.
  LocalMoves(const Situations& situations, const sim::World& root, const StateEquivalence& equivalence);

  /// Learns from all outcomes of a move that was executed. Returns whether it can now predict them.
  bool learn(SituationId before, const Move& move, std::span<const Outcome> outcomes);
  [[nodiscard]] std::optional<Outcome> predict(SituationId before, const Move& move) const;
  [[nodiscard]] std::uint64_t bytes() const { return learned_.capacity() * sizeof(Learned) + by_key_.bytes(); }

 private:
  struct Learned {
    std::uint64_t hash_change;
    Outcome outcome;
  };
  [[nodiscard]] std::uint64_t key_of(SituationId before, const Move& move) const;

  const Situations& situations_;
  bool is_enabled_;
  std::vector<Learned> learned_;
  NumberTable by_key_;
};

}  // namespace orrery::explore
