// Walks: single runs through the states of a budget, for where a mistake lies deeper than all orders can be tried. Each
// link, disk, timer, client and fault gets a random priority and the highest moves, so that some fall far behind
// (Burckhardt et al., PCT); now and then all priorities are drawn anew. Where a node has fallen behind and nothing else
// is left to do, the walk first tries several orders of what waits for that node.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/explore/mover.hpp"

namespace orrery::explore {

struct Walk {
  std::uint64_t moves = 0;   ///< with those of the orders that it has tried on its way
  std::uint32_t depth = 0;   ///< of the longest run among them
  bool fails = false;        ///< its last move does
  std::uint64_t events = 0;  ///< its moves, and those that turned out to be beyond the budget
};

class Walker {
 public:
  /// `root`: frozen. Of `likeness` counts only whether times do.
  Walker(sim::World root, Budget budget, const Likeness& likeness);
  Walker(const Walker&) = delete;
  Walker& operator=(const Walker&) = delete;

  /// From the root until nothing can move, a move fails or it has `most_moves`. Equal numbers give equal walks.
  /// `acts`: gets the run that fails, if one does; may be null.
  [[nodiscard]] Walk walk(std::uint64_t number, std::uint32_t most_moves, std::vector<Act>* acts = nullptr);

 private:
  /// A move that may come. Of a message it has no letter yet.
  struct Offer {
    Move move;
    sim::PendingEvent event{};
    std::uint64_t source = 0;  // what shares its priority
  };
  struct Place {
    sim::World world;
    Costs used{};
    std::vector<bool> asked{};
    std::vector<std::uint64_t> refused{};  // sources that were beyond the budget
    std::uint32_t depth = 0;
    NodeId broadcaster = no_node;  // who has sent several messages in the last move
  };

  void list_offers(const Place& place);
  void offer_message(const Place& place, const sim::PendingEvent& delivery);
  void offer_asks(const Place& place);
  void offer(const Place& place, Move move, const sim::PendingEvent& event = {});
  /// The node whose timer is due first, which fires now: it has just begun something. Or any: the more it has under
  /// way, the likelier.
  [[nodiscard]] NodeId next_to_fall_behind(Place& place, std::uint64_t luck);
  /// Tries some orders of the messages and syncs that wait for the node.
  void catch_up(const Place& from, NodeId node, std::uint64_t luck, std::uint32_t most_moves);
  /// One of `offers_`, unless it is beyond the budget.
  void take(Place& place, const Offer& chosen, std::uint64_t luck);
  [[nodiscard]] std::uint64_t rank_of(const sim::World& world, NodeId node) const;

  Budget budget_;
  Likeness likeness_;
  std::shared_ptr<BranchingPicks> picks_ = std::make_shared<BranchingPicks>();
  sim::World root_;
  std::optional<Situations> letters_;
  std::optional<Mover> mover_;
  std::uint64_t highest_rank_ = 0;  // that the budget allows

  // Of the walk that is under way.
  std::vector<Offer> offers_;
  std::vector<sim::PendingEvent> timers_;
  Walk walked_;
  std::vector<Act>* acts_ = nullptr;
};

}  // namespace orrery::explore
