// Likeness: which states a search takes for one, and a digest that agrees with it. Where servers may be exchanged, a
// value has one digest for each way to rename them: its lanes. Lanes of parts add up to those of the whole, and the
// least of them is the same for all states that differ in names alone.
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

struct Likeness {
  const Exploring* facts = nullptr;  ///< what the system says; null: nothing of it is used
  bool timeless = false;             ///< times and durations do not count
  std::uint32_t exchanged = 0;       ///< so many servers differ in their names alone; 0: none do
  bool spent = false;                ///< messages that can do nothing any more do not count
  bool remembered = false;           ///< what judges remember counts; else every step that a node has taken does
  bool journals = false;             ///< what disks hold counts: somebody may boot
};

/// What holds from this world on. `exact`: without anything that the system says of itself.
[[nodiscard]] Likeness likeness_of(const sim::World& world, const Budget& budget, bool exact);

using Lanes = std::span<std::uint64_t>;
using ConstLanes = std::span<const std::uint64_t>;

/// All ways to rename the servers that may be exchanged; the first leaves everybody's name.
class Renamings {
 public:
  explicit Renamings(std::uint32_t servers);
  [[nodiscard]] std::uint32_t count() const { return count_; }
  [[nodiscard]] std::uint32_t name(std::uint32_t lane, std::uint32_t node) const {
    return node < servers_ ? names_[node * count_ + lane] : node;
  }
  /// Adds a note of the kind that Remembered takes to each lane.
  void add(Lanes lanes, std::uint64_t what, NodeId who, NodeId whom = no_node) const;

 private:
  std::uint32_t servers_;
  std::uint32_t count_ = 1;
  std::vector<std::uint8_t> names_;  // by node, then by lane
};

/// Makes the lanes of all that it is shown.
class LaneDigest final : public Visitor {
 public:
  /// Both outlive it.
  LaneDigest(const Likeness& likeness, const Renamings& renamings);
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
  void duration(Duration value) override { put(likeness_.timeless ? 0 : static_cast<std::uint64_t>(value.count())); }
  void ratio(Ratio value) override { put(static_cast<std::uint64_t>(value.parts_per_billion)); }
  void node(NodeId value) override;
  void enumerator(std::string_view name) override { text(name); }
  void nothing() override { put(name_hash("nothing")); }

 private:
  /// An object or a list, and how its parts are put together.
  struct Open {
    enum class Kind : std::uint8_t { in_order, by_rank, unordered, rank_set };
    Kind kind{};
    std::uint32_t parts = 0;
    std::string_view field{};  ///< of an object: whose value comes now
    bool unread = false;       ///< that field
  };
  void put(std::uint64_t value);
  template <class OfLane>
  void put_lanes(const OfLane& of_lane);
  void open(Open::Kind kind, std::uint64_t start);
  void close();

  const Likeness& likeness_;
  const Renamings& renamings_;
  std::vector<Open> open_;
  std::vector<std::uint64_t> lanes_;  // of each of them, and of one that is being closed
};

}  // namespace orrery::explore
