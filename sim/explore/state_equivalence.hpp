// State equivalence for the model checker (symmetry reduction and similar), and a digest that respects it. If servers
// are interchangeable, a value has one digest per permutation of the servers, called its lanes. The lanes of the parts
// add up to the lanes of the whole, and the smallest lane is the same for all states that differ only in server names.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "algorithms/process/exploring.hpp"
#include "algorithms/process/visit.hpp"
#include "sim/explore/budget.hpp"
#include "sim/world/world.hpp"

namespace orrery::explore {

struct StateEquivalence {
  const Exploring* facts = nullptr;  ///< the system's declarations; null: they are not used
  bool timeless = false;             ///< times and durations are ignored
  std::uint32_t exchanged = 0;       ///< the number of interchangeable servers; 0: none
  bool spent = false;                ///< messages that can no longer have an effect are ignored
  bool remembered = false;           ///< states alone are compared; if false, also each node's sequence of steps
  bool journals = false;             ///< compare disk contents, because a node may restart
  bool recalls = false;              ///< compare what checkers say of their state in Judge::recall()
  /// A checker that does not say is taken to be indifferent to the order in which nodes take turns. Every
  /// counterexample is still real, but finding none proves nothing.
  bool ignores_order = false;
};

/// The equivalence that is valid from this world on. `exact`: ignore the system's declarations.
[[nodiscard]] StateEquivalence equivalence_of(const sim::World& world, const Budget& budget, bool exact);

using Lanes = std::span<std::uint64_t>;
using ConstLanes = std::span<const std::uint64_t>;

/// All permutations of the interchangeable servers. The first is the identity.
class Renamings {
 public:
  explicit Renamings(std::uint32_t servers);
  [[nodiscard]] std::uint32_t count() const { return count_; }
  [[nodiscard]] std::uint32_t name(std::uint32_t lane, std::uint32_t node) const {
    return node < servers_ ? names_[node * count_ + lane] : node;
  }
  /// Adds one item of ghost state, in the form that Remembered accepts, to each lane.
  void add(Lanes lanes, std::uint64_t what, NodeId who, NodeId whom = no_node) const;

 private:
  std::uint32_t servers_;
  std::uint32_t count_ = 1;
  std::vector<std::uint8_t> names_;  // by node, then by lane
};

/// Computes the lanes of the values that it visits.
class LaneDigest final : public Visitor {
 public:
  /// Both arguments must outlive this object.
  LaneDigest(const StateEquivalence& equivalence, const Renamings& renamings);
  [[nodiscard]] ConstLanes lanes() const { return std::span(lanes_).first(renamings_.count()); }

  void begin_object(std::string_view type_name) override;
  void key(std::string_view name) override;
  void end_object() override { close(); }
  void begin_list(std::uint64_t count) override;
  void end_list() override { close(); }
  void number(std::uint64_t value) override;
  void negative(std::int64_t value) override { put(mix(1, static_cast<std::uint64_t>(value))); }
  void boolean(bool value) override { put(value ? 1 : 0); }
  void text(std::string_view value) override { put(name_hash(value)); }
  void duration(Duration value) override { put(equivalence_.timeless ? 0 : static_cast<std::uint64_t>(value.count())); }
  void ratio(Ratio value) override { put(static_cast<std::uint64_t>(value.parts_per_billion)); }
  void node(NodeId value) override;
  void enumerator(std::string_view name) override { text(name); }
  void nothing() override { put(name_hash("nothing")); }

 private:
  /// An object or list that is being visited, and how its parts are combined.
  struct Open {
    enum class Kind : std::uint8_t { in_order, by_rank, unordered, rank_set };
    Kind kind{};
    std::uint32_t parts = 0;
    std::string_view field{};  ///< of an object: the field being visited
    bool unread = false;       ///< that field is ignored
  };
  void put(std::uint64_t value);
  template <class OfLane>
  void put_lanes(const OfLane& of_lane);
  void open(Open::Kind kind, std::uint64_t start);
  void close();

  const StateEquivalence& equivalence_;
  const Renamings& renamings_;
  std::vector<Open> open_;
  std::vector<std::uint64_t> lanes_;  // for each open value, plus one that is being closed
};

}  // namespace orrery::explore
