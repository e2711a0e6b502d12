// The states of a hash ring that a trace reports, and what one change did to it: which ranges and keys have another
// owner now. An owner is an index into the header's nodes, a higher number for a member that is no node, or none.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/render/events/records.hpp"

namespace orrery::diagrams {

/// The position of a hash on a ring of 2^64 hashes.
[[nodiscard]] inline double turns_of(std::uint64_t hash) { return static_cast<double>(hash) * 0x1p-64; }

struct RingState {
  struct Token {
    std::uint64_t at = 0;  ///< the end of the range that it owns
    Index owner = none;
    std::string label{};
  };
  struct Key {
    std::string name;
    std::uint64_t at = 0;
    Index owner = none;
    std::vector<Index> replicas{};  ///< besides the owner
    bool has_position = true;
  };

  Index record = none;
  std::string change{}, about{}, token_word{};  ///< "C leaves", "4 nodes x 8 vnodes", "vnode"
  std::vector<Token> tokens{};                  ///< in ascending order; none if the algorithm has no ring
  std::vector<Key> keys{};                      ///< in ascending order; a sample if there are many
  std::map<Index, std::uint64_t> loads{};       ///< all keys, by node
  std::optional<std::uint64_t> keys_moved{};    ///< of all keys, by the change that led here, if the run counted them

  [[nodiscard]] std::uint64_t key_count() const;
  [[nodiscard]] std::uint64_t load_of(Index node) const;
  /// The nodes with a token, or without a ring those with a load, in ascending order.
  [[nodiscard]] std::vector<Index> owners() const;
  /// The owner of the next token clockwise.
  [[nodiscard]] Index owner_at(std::uint64_t hash) const;
};

struct RingRange {
  double from = 0, turns = 0;
  Index owner = none;
};

/// Neighboring ranges of one owner are merged.
[[nodiscard]] std::vector<RingRange> owned_ranges(const RingState& state);

/// From one state to a later one, or one state alone.
struct RingChange {
  std::optional<RingState> before{};
  RingState after{};
  bool is_comparison = false;  ///< `before` is the ring of another node

  [[nodiscard]] bool lists_all_keys() const {
    return after.keys.size() == after.key_count() && (!before || before->keys.size() == before->key_count());
  }
  /// The old owner of each listed key that has another one now.
  [[nodiscard]] std::map<std::string, Index> moved_keys() const;
  /// With their old owners.
  [[nodiscard]] std::vector<RingRange> moved_ranges() const;
  [[nodiscard]] std::vector<Index> joined() const;
  [[nodiscard]] std::vector<Index> left() const;
  /// How many keys moved between nodes that neither joined nor left; nullopt if no node joined or left, or if the
  /// trace does not tell.
  [[nodiscard]] std::optional<std::uint64_t> moved_needlessly() const;
};

/// Each state holds a whole ring, so it is only parsed on request.
class RingHistory {
 public:
  /// REQUIRES: the trace outlives this object. O(records).
  explicit RingHistory(const TraceFile& trace);

  /// The records at which a node's ring changed, in ascending order; empty if the system declares no ring.
  [[nodiscard]] const std::vector<Index>& records() const { return records_; }
  /// Throws std::invalid_argument if the state is malformed. REQUIRES: `record` is one of records().
  [[nodiscard]] RingState state(Index record) const;
  /// A node's position among those that ever hold keys, which selects its color.
  [[nodiscard]] std::size_t rank_of(Index node) const;
  /// REQUIRES: `owner` is not none.
  [[nodiscard]] const std::string& name_of(Index owner) const { return names_[owner]; }

 private:
  void read_assignments();

  const TraceFile& trace_;
  std::vector<Index> records_;
  std::map<Index, RingState> assignments_;  // the states of an algorithm without a ring, by record
  std::set<Index> members_;
  std::vector<std::string> names_;  // of all nodes, and then of the other members
};

}  // namespace orrery::diagrams
