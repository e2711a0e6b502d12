// Random walks within a budget, for bugs that lie too deep for an exhaustive search. Each link, disk, timer, client and
// fault gets a random priority, and the highest one moves, so some fall far behind (Burckhardt et al., PCT). The
// priorities are reassigned from time to time. When a node has fallen behind and nothing else is enabled, the walk
// first tries several interleavings of the events that are pending for that node.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/explore/mover.hpp"
#include "sim/explore/paths.hpp"

namespace orrery::explore {

struct Walk {
  std::uint64_t moves = 0;   ///< including those of the interleavings tried along the way
  std::uint32_t depth = 0;   ///< of the longest run among them
  bool fails = false;        ///< its last move fails
  std::uint64_t events = 0;  ///< its moves, plus those that turned out to exceed the budget
  Digest digest{};           ///< of its run
  CheckerUse checkers{};     ///< only its evidence, and what was sampled
};

class Walker {
 public:
  /// `root` must be frozen. Only the `timeless` setting of `equivalence` is used. `samples`: wide random choices take
  /// random values.
  Walker(sim::World root, Budget budget, const StateEquivalence& equivalence, bool samples = false);
  Walker(const Walker&) = delete;
  Walker& operator=(const Walker&) = delete;

  /// Walks from the root until no move is enabled, a move fails or `most_moves` is reached. The same `number` gives the
  /// same walk. `acts`, if not null, receives the failing run.
  [[nodiscard]] Walk walk(std::uint64_t number, std::uint32_t most_moves, std::vector<Act>* acts = nullptr);
  /// Makes the walks from now on vary the time between events.
  void vary_timing() { varies_timing_ = true; }

 private:
  /// An enabled move. For a message, the letter is not assigned yet.
  struct Offer {
    Move move;
    sim::PendingEvent event{};
    std::uint64_t source = 0;  // moves with the same source share a priority
  };
  struct Place {
    sim::World world;
    Costs used{};
    std::vector<bool> asked{};
    std::vector<std::uint64_t> refused{};  // sources that exceeded the budget
    std::uint32_t depth = 0;
    NodeId broadcaster = no_node;  // the node that sent several messages in the last move
  };

  void list_offers(const Place& place);
  void offer_message(const Place& place, const sim::PendingEvent& delivery);
  void offer_asks(const Place& place);
  void offer(const Place& place, Move move, const sim::PendingEvent& event = {});
  /// Chooses the next node to delay. This is either the node whose timer is due first, which fires now so that the node
  /// has just started something, or a random node, weighted by how much it has in flight.
  [[nodiscard]] NodeId next_to_fall_behind(Place& place, std::uint64_t luck);
  /// Tries several interleavings of the messages and syncs that are pending for the node.
  void catch_up(const Place& from, NodeId node, std::uint64_t luck, std::uint32_t most_moves);
  /// Applies one of `offers_`, unless it exceeds the budget.
  void take(Place& place, const Offer& chosen, std::uint64_t luck);
  /// The time of the next event, if it is to be later than it is due; otherwise 0.
  [[nodiscard]] Duration late_time(const sim::World& world, std::uint64_t seed) const;
  [[nodiscard]] std::uint64_t rank_of(const sim::World& world, NodeId node) const;

  Budget budget_;
  StateEquivalence equivalence_;
  bool samples_;
  bool varies_timing_ = false;
  std::shared_ptr<BranchingPicks> picks_ = std::make_shared<BranchingPicks>(equivalence_.timeless);
  sim::World root_;
  std::optional<Situations> letters_;
  std::optional<Mover> mover_;
  std::uint64_t highest_rank_ = 0;  // the highest term that the budget allows

  // State of the current walk.
  std::vector<Offer> offers_;
  std::vector<sim::PendingEvent> timers_;
  Walk walked_;
  std::uint64_t moves_between_delays_ = 0;  // on average; 0: no event is late
  std::vector<Act>* acts_ = nullptr;
};

}  // namespace orrery::explore
