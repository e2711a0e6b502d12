// Situations: a world as a few numbers. Neither a process nor a judge sees what is in flight, so a state has two parts:
// its letters, the messages under way, and its situation: all nodes with their timers and disks, and what judges
// remember. Each letter, state of a node and situation is looked at once, and has a number from then on.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "sim/explore/budget.hpp"
#include "sim/explore/likeness.hpp"
#include "sim/explore/move.hpp"
#include "sim/explore/number_table.hpp"
#include "sim/world/world.hpp"

namespace orrery::explore {

using LetterId = std::uint32_t;
using SituationId = std::uint32_t;

/// A message with its link.
struct Letter {
  sim::Link link;
  Message message;
  bool ordered = false;     ///< its link is
  std::uint64_t order = 0;  ///< by which a state sorts its letters; the same for all of one ordered link
};

/// The state of one node.
struct Local {
  std::shared_ptr<const Process> process;  ///< one of those that have it; null: nobody asks
  bool up = false;
  std::uint64_t rank = 0;  ///< its face's term or epoch
};

/// The number in this field of a face; 0: it has none.
[[nodiscard]] std::uint64_t rank_in(const FaceBox& face, std::string_view field);
/// How many of these timers are of the same node, and due earlier.
[[nodiscard]] std::uint64_t timers_before(const sim::PendingEvent& timer, std::span<const sim::PendingEvent> timers);

class Situations {
 public:
  /// `budget` outlives it. The situation of `root` has the number 0.
  Situations(const sim::World& root, const Budget& budget, const Likeness& likeness);

  [[nodiscard]] LetterId letter_of(const sim::PendingEvent& delivery);
  /// The situation of a world that was in situation `before` until this move, which had these picks. `idle`: it sent
  /// nothing.
  [[nodiscard]] SituationId after(const sim::World& world, SituationId before, const Move& move, std::uint64_t picks,
                                  bool idle);

  [[nodiscard]] const Letter& letter(LetterId id) const { return letters_[id]; }
  [[nodiscard]] std::uint32_t local_id(SituationId id, NodeId node) const {
    return locals_of_[std::size_t{id} * nodes_ + node.value];
  }
  [[nodiscard]] const Local& local(SituationId id, NodeId node) const { return locals_[local_id(id, node)]; }
  [[nodiscard]] bool is_up(SituationId id, NodeId node) const { return local(id, node).up; }
  /// Whether the letter can do nothing any more to its receiver, who is in this state.
  [[nodiscard]] bool is_spent(std::uint32_t local, LetterId letter) {
    if (!likeness_.spent) return false;
    const std::uint32_t known = spent_.find(std::uint64_t{local} << 32U | letter);
    return known == NumberTable::absent ? ask_if_spent(local, letter) : known != 0;
  }
  /// The syncs, timers and operations that may come, in an order that depends on nothing else.
  [[nodiscard]] std::span<const Move> moves(SituationId id) const {
    return std::span(moves_).subspan(situations_[id].moves, situations_[id].move_count);
  }
  /// Its time, where that counts; else 0.
  [[nodiscard]] Duration now(SituationId id) const { return situations_[id].now; }
  /// The same for all states that are taken for one.
  [[nodiscard]] std::uint64_t digest(SituationId id, std::span<const LetterId> letters);
  /// The same for situations whose nodes show the same faces.
  [[nodiscard]] std::uint32_t look(SituationId id) const { return situations_[id].look; }
  [[nodiscard]] std::uint64_t count() const { return situations_.size(); }
  [[nodiscard]] std::uint64_t bytes() const;

 private:
  struct Situation {
    Duration now{};
    std::uint64_t ended = 0;       // how the operations have ended so far,
    std::uint64_t precedence = 0;  // and which had when each began
    std::uint32_t moves = 0;
    std::uint32_t move_count = 0;
    std::uint32_t look = 0;
  };
  [[nodiscard]] bool ask_if_spent(std::uint32_t local, LetterId letter);
  [[nodiscard]] std::uint32_t local_of(const sim::World& world, NodeId id);
  [[nodiscard]] std::uint32_t new_local(const sim::World& world, NodeId id, ConstLanes lanes);
  /// Where times count so do names, and a digest of all bytes is the only lane. These are for the other case.
  [[nodiscard]] std::vector<std::uint64_t> lanes_of(const sim::PendingEvent& delivery) const;
  [[nodiscard]] std::vector<std::uint64_t> lanes_of(const sim::World& world, NodeId id) const;
  template <class Number, class Whole>
  void tell_host_of(const sim::World& world, const sim::Node& node, const Number& number, const Whole& whole) const;
  /// Of the nodes in `locals_now_` with the trails in `trails_now_`.
  [[nodiscard]] SituationId situation_of(const sim::World& world, std::uint64_t precedence);
  void note_pending(const sim::World& world);
  [[nodiscard]] std::uint64_t note_operations(const sim::World& world);
  void add_asks(const sim::World& world);
  [[nodiscard]] std::uint32_t look_now();
  [[nodiscard]] ConstLanes lanes_in(const std::vector<std::uint64_t>& all, std::uint32_t id) const {
    return std::span(all).subspan(std::size_t{id} * renamings_.count(), renamings_.count());
  }

  const Budget& budget_;
  Likeness likeness_;
  Renamings renamings_;
  std::uint32_t nodes_;
  std::vector<bool> ordered_;  // by link
  bool has_ordered_ = false;
  std::vector<std::uint64_t> open_at_root_;  // places in the history
  std::uint64_t history_at_root_;

  // Each kind is found by a digest of all its bytes first, which is cheap, and else by its first lane.
  std::vector<Letter> letters_;
  std::vector<std::uint64_t> letter_lanes_;
  NumberTable letters_by_bytes_;
  NumberTable letters_by_lane_;
  std::vector<Local> locals_;
  std::vector<std::uint64_t> local_lanes_;
  std::vector<std::uint64_t> face_lanes_;
  NumberTable locals_by_bytes_;
  NumberTable locals_by_lane_;
  NumberTable spent_;  // by state of a node and letter
  std::vector<Situation> situations_;
  std::vector<std::uint64_t> situation_lanes_;
  std::vector<std::uint32_t> locals_of_;  // by situation, then by node
  std::vector<std::uint64_t> trails_of_;  // likewise, unless judges tell what they remember: a digest of its steps
  std::vector<Move> moves_;
  NumberTable situations_by_lane_;

  // Of the situation that is being looked at.
  std::vector<std::uint64_t> lanes_now_;
  std::vector<std::uint32_t> locals_now_;
  std::vector<std::uint64_t> trails_now_;
  std::vector<Move> moves_now_;
  std::vector<sim::PendingEvent> timers_now_;
  std::vector<std::uint32_t> asked_now_;  // by client
};

}  // namespace orrery::explore
