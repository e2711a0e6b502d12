// Expander computes the successors of a state. A state is identified by its path: the choices that lead to it from the
// root. The effect of a move depends on the situation (situations.hpp) but not on the other messages in flight, so it
// is cached. The real code and its checkers run once per move and situation, in a World that was saved or is rebuilt by
// replaying the path. Several expanders can share those results through a MoveExchange.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/explore/known_moves.hpp"
#include "sim/explore/local_moves.hpp"
#include "sim/explore/move_exchange.hpp"
#include "sim/explore/mover.hpp"
#include "sim/explore/paths.hpp"

namespace orrery::explore {

/// Partial-order reduction: which orders of two independent moves are explored.
enum class Reduction : std::uint8_t {
  none,
  sleep_sets,  ///< only one. REQUIRES: states are expanded in breadth-first order
};

class Expander {
 public:
  /// `root` must be frozen. The cache is cleared when it grows beyond `memory` bytes.
  Expander(sim::World root, Budget budget, const StateEquivalence& equivalence, std::uint64_t memory,
           Reduction reduction = Reduction::none);
  Expander(const Expander&) = delete;
  Expander& operator=(const Expander&) = delete;

  /// REQUIRES: `exchange` outlives this, and all expanders that use it have the same root, budget and equivalence.
  void share_through(MoveExchange& exchange) { exchange_ = &exchange; }
  /// Records whether each of these is ever evaluated, which slows the search until all have been.
  void watch_invariants(const InvariantSet& invariants) { watched_ = invariants; }

  [[nodiscard]] std::uint64_t root_digest() const { return root_digest_; }
  /// Throws Unlike and FatalRun.
  [[nodiscard]] Expansion expand(const Paths& paths);
  /// The actions along a path. Its last move may fail.
  [[nodiscard]] std::vector<Act> acts_of(std::span<const Choice> path);

 private:
  struct State {
    SituationId situation = 0;
    Costs used{};
    std::vector<LetterId> letters{};  // sorted by Letter::order; in send order on an ordered link
  };
  /// A state on the most recently expanded path, and the choice that led to it.
  struct Level {
    State state;
    std::uint64_t path = 0;  // a hash of all its choices
    Choice choice = 0;
    Move move{};
    Outcome outcome{};
    std::shared_ptr<const sim::World> world{};  // null until it is needed
    bool listed = false;
    std::vector<Move> moves{};  // filled on demand
  };
  /// The World in which a situation was first seen, saved because its moves have yet to be run.
  struct Kept {
    std::uint64_t path = 0;
    std::uint32_t depth = 0;
    std::shared_ptr<const sim::World> world{};
  };

  /// One combination of random choices.
  struct PicksMade {
    std::uint64_t hash = 0;
    BranchingPicks::Picks picks{};
  };

  void begin_anew();
  void learn_from(const sim::World& world);
  /// Appends a level to the path.
  void go_on(Choice choice);
  void expand_last(std::uint32_t path, Expansion& expansion);
  /// Whether swapping this move with the previous one gives a path that has already reached the same state.
  [[nodiscard]] bool is_asleep(const Move& move, const Outcome& outcome) const;
  [[nodiscard]] std::span<const Move> moves_of(Level& level) const;
  void list_message_moves(const State& state, std::vector<Move>& moves) const;
  void list_faults(const State& state, std::vector<Move>& moves) const;
  /// Whether only messages in flight and further faults can still change anything.
  [[nodiscard]] bool may_be_deadlocked(const State& state) const;
  /// Whether the move is a timer that is known to exceed the budget, without firing it.
  [[nodiscard]] bool is_too_much(const State& state, const Move& move) const;
  [[nodiscard]] bool allows(const State& state, Cost cost) const { return state.used.of(cost) < budget_.most.of(cost); }
  [[nodiscard]] bool allows(const State& state, const Move& move, const Outcome& outcome) const;
  [[nodiscard]] std::uint64_t timer_key(SituationId situation, const Move& fire) const;
  /// The outcomes of the last level's move with this index. Valid until the next call.
  [[nodiscard]] std::span<const Outcome> outcomes_of(std::uint32_t move);
  /// Fills `tried_` by executing the move.
  void try_out(std::uint32_t move);
  [[nodiscard]] Outcome try_once(const Move& move, Choice choice);
  [[nodiscard]] std::uint32_t number_of_picks(const BranchingPicks::Picks& picks);
  /// The outcome of a move of the last level that sent `sent_`.
  [[nodiscard]] Outcome outcome_of(const Move& move, SituationId after, std::uint32_t picks, bool fails);
  void cache_tried(const Move& move);
  // expander_exchange.cpp
  [[nodiscard]] std::uint64_t exchange_key(SituationId situation, const Move& move) const;
  void publish_tried(const Move& move);
  /// Fills `tried_` from the exchange. Returns false if the move must be executed.
  [[nodiscard]] bool adopt_tried(const Move& move);

  void keep(sim::World& world, SituationId situation, Choice choice);
  /// REQUIRES: the budget allows it.
  void apply(const State& before, const Move& move, const Outcome& outcome, State& after);
  void post(std::vector<LetterId>& letters, LetterId letter) const;
  const sim::World& last_world();
  /// Repeats the current path in `world`, which starts as the root.
  void replay_path(sim::World& world, std::vector<Act>& acts);
  /// The current path, and a move from there that has reached the fatal milestone since `before`.
  [[nodiscard]] FatalRun fatal_run(const Move& move, sim::MilestoneMark before);

  Budget budget_;
  StateEquivalence equivalence_;
  std::uint64_t memory_;
  Reduction reduction_;
  std::shared_ptr<BranchingPicks> picks_ = std::make_shared<BranchingPicks>(equivalence_.timeless);
  std::shared_ptr<const sim::World> root_;
  std::uint64_t root_digest_ = 0;
  std::uint64_t highest_rank_ = 0;  // the highest term that the budget allows
  std::vector<NodeId> crashable_;   // nodes that may crash; empty if the budget has no node faults

  std::optional<Situations> situations_;
  std::optional<Mover> mover_;
  KnownMoves known_;
  std::optional<LocalMoves> local_moves_;
  std::vector<PicksMade> picks_made_;  // entry 0 stands for no random choices
  NumberTable picks_by_hash_;
  NumberTable ranks_after_timer_;  // by node state and timer: how far the node's term rises
  std::vector<Kept> kept_;         // ring buffer, indexed by situation number
  MoveExchange* exchange_ = nullptr;

  std::vector<Level> levels_;  // may be longer than the path
  std::uint32_t depth_ = 0;
  State next_;
  std::vector<Outcome> tried_;
  std::vector<LetterId> sent_;
  std::vector<std::uint64_t> record_;
  std::uint64_t events_ = 0;  // events actually executed in this expansion
  InvariantSet watched_;
  CheckerUse learned_;  // from the worlds so far; it counts no transitions
};

}  // namespace orrery::explore
