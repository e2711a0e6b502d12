// Expander: which states follow a state. A state is named by its path, the choices that lead there from the root. What
// a move does in a situation is the same whatever else is in flight: the real code and its judges are run for it once,
// in a world that was kept or is made by taking the path again, and from then on it is looked up.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/explore/known_moves.hpp"
#include "sim/explore/mover.hpp"
#include "sim/explore/paths.hpp"

namespace orrery::explore {

/// Which orders of two independent moves are followed.
enum class Reduction : std::uint8_t {
  none,
  sleep_sets,  ///< one. REQUIRES: the states are expanded by breadth
};

class Expander {
 public:
  /// `root`: frozen. It forgets what it has looked up when that takes more than `memory` bytes.
  Expander(sim::World root, Budget budget, const Likeness& likeness, std::uint64_t memory,
           Reduction reduction = Reduction::none);
  Expander(const Expander&) = delete;
  Expander& operator=(const Expander&) = delete;

  [[nodiscard]] std::uint64_t root_digest() const { return root_digest_; }
  /// Throws Unlike.
  [[nodiscard]] Expansion expand(const Paths& paths);
  /// What is done along a path. Its last move may fail.
  [[nodiscard]] std::vector<Act> acts_of(std::span<const Choice> path);

 private:
  struct State {
    SituationId situation = 0;
    Costs used{};
    std::vector<LetterId> letters{};  // by Letter::order, those of an ordered link as they were sent
  };
  /// A state on the path that was last expanded, and how it was come to.
  struct Level {
    State state;
    std::uint64_t path = 0;  // a hash of all its choices
    Choice choice = 0;
    Move move{};
    Outcome outcome{};
    std::shared_ptr<const sim::World> world{};  // null: nobody has needed it
    bool listed = false;
    std::vector<Move> moves{};  // if they are listed
  };
  /// The world in which a situation was seen first: its moves are still to be run.
  struct Kept {
    std::uint64_t path = 0;
    std::uint32_t depth = 0;
    std::shared_ptr<const sim::World> world{};
  };

  void begin_anew();
  /// Adds a level behind the last.
  void go_on(Choice choice);
  void expand_last(std::uint32_t path, Expansion& expansion);
  /// Whether the state behind this move has been found by another order of it and the move before.
  [[nodiscard]] bool is_asleep(const Move& move, const Outcome& outcome) const;
  [[nodiscard]] std::span<const Move> moves_of(Level& level) const;
  void list_message_moves(const State& state, std::vector<Move>& moves) const;
  void list_faults(const State& state, std::vector<Move>& moves) const;
  /// Whether the move is a timer that is known to be beyond the budget, without firing it.
  [[nodiscard]] bool is_too_much(const State& state, const Move& move) const;
  [[nodiscard]] bool allows(const State& state, Cost cost) const { return state.used.of(cost) < budget_.most.of(cost); }
  [[nodiscard]] bool allows(const State& state, const Move& move, const Outcome& outcome) const;
  [[nodiscard]] std::uint64_t timer_key(SituationId situation, const Move& fire) const;
  /// Of this one of the last level's moves. Valid until the next call.
  [[nodiscard]] std::span<const Outcome> outcomes_of(std::uint32_t move);
  void try_out(std::uint32_t move);
  [[nodiscard]] Outcome try_once(const Move& move, Choice choice);
  void keep(sim::World& world, SituationId situation, Choice choice);
  /// REQUIRES: the budget allows it.
  void apply(const State& before, const Move& move, const Outcome& outcome, State& after);
  void post(std::vector<LetterId>& letters, LetterId letter) const;
  const sim::World& last_world();

  Budget budget_;
  Likeness likeness_;
  std::uint64_t memory_;
  Reduction reduction_;
  std::shared_ptr<BranchingPicks> picks_ = std::make_shared<BranchingPicks>();
  std::shared_ptr<const sim::World> root_;
  std::uint64_t root_digest_ = 0;
  std::uint64_t highest_rank_ = 0;  // that the budget allows
  std::vector<NodeId> fallible_;    // who may crash; nobody, where the budget has no faults of nodes

  std::optional<Situations> situations_;
  std::optional<Mover> mover_;
  KnownMoves known_;
  std::vector<BranchingPicks::Picks> picks_made_;  // the first: none
  NumberTable ranks_after_timer_;                  // by state of a node and timer: how far its rank rises
  std::vector<Kept> kept_;                         // of the latest situations, by their numbers in a ring

  std::vector<Level> levels_;  // may be longer than the path
  std::uint32_t depth_ = 0;
  State next_;
  std::vector<Outcome> tried_;
  std::vector<LetterId> sent_;
  std::uint64_t events_ = 0;  // that were really taken in this expansion
};

}  // namespace orrery::explore
