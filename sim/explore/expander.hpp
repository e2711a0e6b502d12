// Expander: which states follow a state. A state is named by its path, the choices that lead there from the root. What
// a move does in a situation is the same whatever else is in flight: the real code and its judges are run for it once,
// in a world that is made by taking the path again, and from then on it is looked up.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/explore/mover.hpp"
#include "sim/explore/paths.hpp"

namespace orrery::explore {

class Expander {
 public:
  /// `root`: frozen. It forgets what it has looked up when that takes more than `memory` bytes.
  Expander(sim::World root, Budget budget, const Likeness& likeness, std::uint64_t memory);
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
  /// What a move does in a situation, with one way to answer its picks. The other ways follow it.
  struct Outcome {
    SituationId situation = 0;
    std::uint32_t sent = 0;   // in sent_
    std::uint32_t picks = 0;  // in picks_made_
    std::uint16_t sent_count = 0;
    bool fails = false;
    bool last = true;
  };
  /// A state on the path that was last expanded, and how it was come to.
  struct Level {
    State state;
    Choice choice = 0;
    Move move{};
    std::uint32_t picks = 0;
    std::optional<sim::World> world{};
  };

  void begin_anew();
  /// Adds a level behind the last.
  void go_on(Choice choice);
  void expand_last(std::uint32_t path, Expansion& expansion);
  void list_moves(const State& state);
  void list_message_moves(const State& state);
  /// Whether the timer is known to be beyond the budget, without firing it.
  [[nodiscard]] bool is_too_much(const State& state, const Move& fire) const;
  [[nodiscard]] bool allows(const State& state, Cost cost) const { return state.used.of(cost) < budget_.most.of(cost); }
  [[nodiscard]] std::uint64_t timer_key(SituationId situation, const Move& fire) const;
  /// The place of the first outcome of a move in the last level.
  [[nodiscard]] std::uint32_t outcomes_of(const Move& move);
  [[nodiscard]] Outcome try_out(const Move& move);
  /// False: it is beyond the budget.
  bool apply(const State& before, const Move& move, const Outcome& outcome, State& after) const;
  [[nodiscard]] bool is_spent(SituationId situation, LetterId id) const;
  void post(std::vector<LetterId>& letters, LetterId letter) const;
  const sim::World& last_world();

  Budget budget_;
  Likeness likeness_;
  std::uint64_t memory_;
  std::shared_ptr<BranchingPicks> picks_ = std::make_shared<BranchingPicks>();
  sim::World root_;
  std::uint64_t root_digest_ = 0;
  std::uint64_t highest_rank_ = 0;  // that the budget allows

  std::optional<Situations> situations_;
  std::optional<Mover> mover_;
  NumberTable known_;  // by situation and move: in outcomes_
  std::vector<Outcome> outcomes_;
  std::vector<LetterId> sent_;
  std::vector<BranchingPicks::Picks> picks_made_;  // the first: none
  NumberTable ranks_after_timer_;                  // by state of a node and timer: how far its rank rises

  std::vector<Level> levels_;  // may be longer than the path
  std::uint32_t depth_ = 0;
  std::vector<Move> moves_;
  State next_;
  std::uint64_t events_ = 0;  // that were really taken in this expansion
};

}  // namespace orrery::explore
