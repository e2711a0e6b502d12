// Anomalies: what a history shows that some model forbids, with the operations that show it. The names are those of
// Elle (Kingsbury and Alvaro, VLDB 2020), which has most of them from Adya.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/isolation/history.hpp"
#include "algorithms/isolation/models.hpp"

namespace orrery::isolation {

/// Why one transaction comes before another.
enum class Relation : std::uint8_t {
  ww,        ///< the other wrote over what it wrote
  wr,        ///< the other read what it wrote
  rw,        ///< the other wrote over what it read: an anti-dependency
  process,   ///< one client ran both
  realtime,  ///< it returned before the other was invoked
};

/// How it is known which of two versions is the later.
enum class Basis : std::uint8_t {
  plain,       ///< there is no question of that
  listed,      ///< a read of the list has both
  unlisted,    ///< the longest read of the list lacks the later
  initial,     ///< the earlier is what was there at first
  read_first,  ///< the writer of the later read the earlier
  key_order,   ///< by Assumptions::keys
  supposed,    ///< it is not known: this is one of two cases
};

struct Dependency {
  Relation relation{};
  Basis basis{};
  TransactionId from = 0;
  TransactionId to = 0;
  OpId from_op = none;  ///< none: process, realtime
  OpId to_op = none;
  /// listed, unlisted: the longest read. supposed: the write that is taken to be before `to_op`.
  OpId witness = none;
};

/// Each leads to the next, the last to the first.
using Cycle = std::vector<Dependency>;

struct Anomaly {
  /// Roughly the worst first.
  enum class Kind : std::uint8_t {
    garbage_read,        ///< `ops`: a read that found `element`, which nobody wrote
    duplicate_elements,  ///< a read that found `element` twice
    incompatible_order,  ///< two reads of which neither begins the other; or a read, and two writes of one transaction
    cyclic_versions,     ///< operations that by Assumptions::keys each follow the one before
    g0,                  ///< a cycle of ww
    g1a,                 ///< a read, and the write of an aborted transaction that it found
    dirty_update,        ///< a read, a write that was aborted, and one behind it that was committed
    g1b,                 ///< a read, the write that it found last, and a later write of the same transaction
    future_read,         ///< a read, and the later write of its own transaction that it found
    g1c,                 ///< a cycle of ww and wr
    internal,            ///< a read, and the earlier operation of its own transaction that it contradicts
    lost_update,         ///< read and write of one transaction, and of another that read the same
    g_single,            ///< a cycle with one rw
    g_nonadjacent,       ///< with several, no two in a row
    g2,                  ///< with two in a row
    no_version_order,    ///< a cycle for each order that some writes may have had
  };
  Kind kind{};
  Model breaks{};  ///< the weakest that forbids it
  std::vector<OpId> ops{};
  Element element = nothing;
  /// The shortest that was found; of no_version_order the first of its cases.
  std::vector<Cycle> cycles{};
  /// How often it is seen; of a cycle 1; of no_version_order how many cases there are.
  std::uint64_t count = 1;
  bool shortest = true;  ///< no shorter cycle was left untried
};

/// The weakest level that forbids it. REQUIRES: not no_version_order.
[[nodiscard]] Level level_forbidding(Anomaly::Kind kind);

/// `G-single-item-realtime`, `lost-update`.
[[nodiscard]] std::string name_of(Anomaly::Kind kind, Order order);
[[nodiscard]] inline std::string name_of(const Anomaly& anomaly) { return name_of(anomaly.kind, anomaly.breaks.order); }

/// What it means, in a few words.
[[nodiscard]] std::string_view meaning_of(Anomaly::Kind kind);

}  // namespace orrery::isolation
