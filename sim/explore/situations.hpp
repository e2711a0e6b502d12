// A compact encoding of a World for the model checker. Neither processes nor checkers can see messages in flight, so a
// state has two parts: its "letters" (the messages in flight) and its "situation" (all nodes with their timers and
// disks, plus the checkers' ghost state). Each letter, node state and situation is interned: hashed once and then
// referred to by number.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "sim/explore/budget.hpp"
#include "sim/explore/checker_state.hpp"
#include "sim/explore/move.hpp"
#include "sim/explore/number_table.hpp"
#include "sim/explore/state_equivalence.hpp"
#include "sim/world/world.hpp"

namespace orrery::explore {

using LetterId = std::uint32_t;
using SituationId = std::uint32_t;

/// A message with its link.
struct Letter {
  sim::Link link;
  Message message;
  bool ordered = false;     ///< whether its link is FIFO
  std::uint64_t order = 0;  ///< sort key within a state; equal for all letters of one ordered link
};

/// The state of one node.
struct Local {
  std::shared_ptr<const Process> process;  ///< a process in this state; null if not needed
  bool up = false;
  std::uint64_t rank = 0;  ///< the node's term or epoch
};

/// The number in this field of a node's observable state, or 0 if there is none.
[[nodiscard]] std::uint64_t rank_in(const FaceBox& face, std::string_view field);
/// How many of these timers are of the same node, and due earlier.
[[nodiscard]] std::uint64_t timers_before(const sim::PendingEvent& timer, std::span<const sim::PendingEvent> timers);

class Situations {
 public:
  /// `budget` outlives it. The situation of `root` has the number 0.
  Situations(const sim::World& root, const Budget& budget, const StateEquivalence& equivalence);

  [[nodiscard]] LetterId letter_of(const sim::PendingEvent& delivery);
  /// The situation of `world`, a fork of `parent` to which `move` was applied with the random choices `picks`. `before`
  /// is the situation of `parent`.
  [[nodiscard]] SituationId after(const sim::World& parent, const sim::World& world, SituationId before,
                                  const Move& move, std::uint64_t picks);
  /// Whether any of those moves was shown to a checker that does not describe its state.
  [[nodiscard]] bool has_opaque_checker() const { return has_opaque_checker_; }

  // Numbers differ between two instances with the same arguments, but hashes do not.
  [[nodiscard]] std::uint64_t hash(SituationId id) const { return lanes_in(situation_lanes_, id).front(); }
  /// The hash without the terms of all nodes but this one.
  [[nodiscard]] std::uint64_t hash_without_others(SituationId id, NodeId node) const;
  /// NumberTable::absent if there is no such situation yet.
  [[nodiscard]] SituationId with_hash(std::uint64_t hash) const { return situations_by_lane_.find(hash); }
  [[nodiscard]] std::uint64_t letter_hash(LetterId id) const { return lanes_in(letter_lanes_, id).front(); }
  /// NumberTable::absent if there is no such letter yet.
  [[nodiscard]] LetterId letter_with_hash(std::uint64_t hash) const { return letters_by_lane_.find(hash); }
  /// Appends a situation to `words`, for an instance that has the situation before a move of the node `moved`.
  void write(SituationId id, NodeId moved, std::vector<std::uint64_t>& words) const;
  /// Takes such a situation from the front of `words`. Returns NumberTable::absent if this instance has not seen that
  /// state of the node `moved`.
  [[nodiscard]] SituationId read(SituationId before, NodeId moved, std::span<const std::uint64_t>& words);

  [[nodiscard]] const Letter& letter(LetterId id) const { return letters_[id]; }
  [[nodiscard]] std::uint32_t local_id(SituationId id, NodeId node) const {
    return locals_of_[std::size_t{id} * nodes_ + node.value];
  }
  [[nodiscard]] const Local& local(SituationId id, NodeId node) const { return locals_[local_id(id, node)]; }
  [[nodiscard]] bool is_up(SituationId id, NodeId node) const { return local(id, node).up; }
  /// Whether the letter can no longer have an effect on a receiver in state `local`.
  [[nodiscard]] bool is_spent(std::uint32_t local, LetterId letter) {
    if (!equivalence_.spent) return false;
    const std::uint32_t known = spent_.find(std::uint64_t{local} << 32U | letter);
    return known == NumberTable::absent ? ask_if_spent(local, letter) : known != 0;
  }
  /// The enabled syncs, timers and operations, in a canonical order.
  [[nodiscard]] std::span<const Move> moves(SituationId id) const {
    return std::span(moves_).subspan(situations_[id].moves, situations_[id].move_count);
  }
  /// The situation's time, or 0 if time is ignored.
  [[nodiscard]] Duration now(SituationId id) const { return situations_[id].now; }
  /// Equal for all equivalent states.
  [[nodiscard]] std::uint64_t digest(SituationId id, std::span<const LetterId> letters);
  /// Equal for situations whose nodes have the same observable state.
  [[nodiscard]] std::uint32_t look(SituationId id) const { return situations_[id].look; }
  [[nodiscard]] std::uint64_t count() const { return situations_.size(); }
  [[nodiscard]] std::uint64_t bytes() const;

 private:
  struct Situation {
    Duration now{};
    std::uint64_t ended = 0;       // the results of the completed operations
    std::uint64_t precedence = 0;  // which had completed when each was invoked, and what opaque checkers have seen
    std::uint32_t moves = 0;
    std::uint32_t move_count = 0;
    std::uint32_t look = 0;
  };
  [[nodiscard]] bool ask_if_spent(std::uint32_t local, LetterId letter);
  [[nodiscard]] std::uint32_t local_of(const sim::World& world, NodeId id);
  [[nodiscard]] std::uint32_t new_local(const sim::World& world, NodeId id, ConstLanes lanes);
  /// Used only when time is ignored. Otherwise names matter too, and the only lane is a digest of all bytes.
  [[nodiscard]] std::vector<std::uint64_t> lanes_of(const sim::PendingEvent& delivery) const;
  [[nodiscard]] std::vector<std::uint64_t> lanes_of(const sim::World& world, NodeId id) const;
  template <class Number, class Whole>
  void visit_runtime_state(const sim::World& world, const sim::Node& node, const Number& number,
                           const Whole& whole) const;
  /// Starts `lanes_now_` for situation_of().
  [[nodiscard]] CheckerState read_checkers(const sim::World& world);
  /// Interns the situation that consists of `locals_now_` and `trails_now_`.
  [[nodiscard]] SituationId situation_of(const sim::World& world, const CheckerState& checkers,
                                         std::uint64_t precedence);
  /// Adds the situation that consists of those two, `lanes` and `moves_now_`.
  SituationId add(ConstLanes lanes, Situation situation);
  void recall(SituationId id);
  void note_pending(const sim::World& world);
  [[nodiscard]] std::uint64_t note_operations(const sim::World& world);
  void add_asks(const sim::World& world);
  [[nodiscard]] std::uint32_t look_now();
  [[nodiscard]] ConstLanes lanes_in(const std::vector<std::uint64_t>& all, std::uint32_t id) const {
    return std::span(all).subspan(std::size_t{id} * renamings_.count(), renamings_.count());
  }

  const Budget& budget_;
  StateEquivalence equivalence_;
  Renamings renamings_;
  std::uint32_t nodes_;
  std::vector<bool> ordered_;  // by link
  bool has_ordered_ = false;
  bool has_opaque_checker_ = false;
  std::vector<std::uint64_t> open_at_root_;  // indices into the history
  std::uint64_t history_at_root_;

  // Lookups first try a digest of all bytes, which is cheap, and then the first lane.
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
  std::vector<std::uint64_t> trails_of_;  // likewise: a digest of the node's steps, if ghost state is not exposed
  std::vector<Move> moves_;
  NumberTable situations_by_lane_;

  // Scratch space for the situation that is being encoded.
  std::vector<std::uint64_t> lanes_now_;
  std::vector<std::uint32_t> locals_now_;
  std::vector<std::uint64_t> trails_now_;
  std::vector<Move> moves_now_;
  std::vector<sim::PendingEvent> timers_now_;
  std::vector<std::uint32_t> asked_now_;  // by client
};

}  // namespace orrery::explore
