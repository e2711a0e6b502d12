// The checkers' part of a state. A checker either describes its state in Judge::recall(), or it is opaque. The state of
// an opaque checker can depend on every step that it was shown, on their order, and on all nodes at each of them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "sim/explore/state_equivalence.hpp"

namespace orrery::explore {

/// Pass it to World::recall().
class CheckerState final : public Remembered {
 public:
  /// Adds the notes that name nodes to `lanes`. All arguments must outlive it.
  CheckerState(const StateEquivalence& equivalence, const Renamings& renamings, Lanes lanes)
      : equivalence_(equivalence), renamings_(renamings), lanes_(lanes) {}

  bool read(const Judge& checker) override {
    ++position_;
    if (!equivalence_.recalls || !checker.recall(*this)) opaque_.push_back(&checker);
    return true;
  }
  void note(std::uint64_t what, NodeId who, NodeId whom) override {
    what = mix(what, position_);  // two checkers may use the same numbers
    if (who == no_node && whom == no_node)
      without_nodes_ += what;
    else
      renamings_.add(lanes_, what, who, whom);
  }

  /// A hash of the other notes.
  [[nodiscard]] std::uint64_t without_nodes() const { return without_nodes_; }
  /// Whether an opaque checker has been shown a step since its world was forked from `parent`. Until then the two
  /// worlds share it.
  [[nodiscard]] bool has_opaque_change_since(const sim::World& parent) const {
    return std::ranges::any_of(opaque_, [&](const Judge* checker) {
      AllBut others(checker);
      return parent.recall(others);
    });
  }

 private:
  class AllBut final : public Remembered {
   public:
    explicit AllBut(const Judge* excluded) : excluded_(excluded) {}
    bool read(const Judge& checker) override { return &checker != excluded_; }
    void note(std::uint64_t, NodeId, NodeId) override {}

   private:
    const Judge* excluded_;
  };

  const StateEquivalence& equivalence_;
  const Renamings& renamings_;
  Lanes lanes_;
  std::uint64_t position_ = 0;
  std::uint64_t without_nodes_ = 0;
  std::vector<const Judge*> opaque_;
};

}  // namespace orrery::explore
