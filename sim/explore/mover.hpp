// Mover applies a move to a World, exactly as a scenario's steps would after a freeze.
#pragma once

#include <memory>
#include <stdexcept>
#include <vector>

#include "sim/explore/branching_picks.hpp"
#include "sim/explore/situations.hpp"

namespace orrery::explore {

/// Two states that were treated as equivalent behaved differently, so a declaration of the system (exploring.hpp) is
/// wrong.
class Unlike : public std::runtime_error {
 public:
  Unlike() : std::runtime_error("two states that were treated as equivalent behave differently") {}
};

/// The client timeout when time is ignored: in effect, a client never gives up.
inline constexpr Duration endless_patience = std::chrono::hours(1'000);

/// The last of these acts kills the process; see fatal_milestone.hpp.
struct FatalRun {
  std::vector<Act> acts;
};

class Mover {
 public:
  /// All arguments must outlive this object. `picks` supplies the worlds' random choices.
  Mover(Situations& situations, const Budget& budget, const StateEquivalence& equivalence, BranchingPicks& picks)
      : situations_(situations), budget_(budget), equivalence_(equivalence), picks_(picks) {}

  /// `acts`, if not null, receives the actions taken, even if the code under test throws. Throws Unlike if the move is
  /// not enabled in the world.
  void take(sim::World& world, const Move& move, std::vector<Act>* acts = nullptr) const;

 private:
  void take_alone(sim::World& world, const Move& move, std::vector<Act>* acts) const;
  void move_message(sim::World& world, const Move& move, std::vector<Act>* acts) const;
  void isolate(sim::World& world, NodeId node, std::vector<Act>* acts) const;
  [[nodiscard]] sim::PendingEvent delivery_of(const sim::World& world, const Move& move) const;

  Situations& situations_;
  const Budget& budget_;
  const StateEquivalence& equivalence_;
  BranchingPicks& picks_;
};

/// Whether the search injects faults into this node. Clients get none.
[[nodiscard]] bool can_fail(const sim::WorldSetup& setup, NodeId node);

}  // namespace orrery::explore
