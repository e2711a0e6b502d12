// What is said of each kind of anomaly, and which level forbids it: one row for each.
#include "algorithms/isolation/anomaly.hpp"

#include <array>

namespace orrery::isolation {
namespace {

struct KindRow {
  std::string_view name;
  Level level;
  std::string_view meaning;
};

constexpr std::array<KindRow, static_cast<std::size_t>(Anomaly::Kind::no_version_order) + 1> kind_rows{{
    {"garbage-read", Level::read_uncommitted, "a read found what nobody wrote"},
    {"duplicate-elements", Level::read_uncommitted, "one append took effect twice"},
    {"incompatible-order", Level::read_uncommitted, "the appends to a key have no one order"},
    {"cyclic-versions", Level::read_uncommitted, "the values of a key have no one order"},
    {"G0", Level::read_uncommitted, "a cycle of writes"},
    {"G1a", Level::read_committed, "an aborted write was read"},
    {"dirty-update", Level::read_committed, "a committed write builds on an aborted one"},
    {"G1b", Level::read_committed, "a transaction was read half done"},
    {"future-read", Level::read_committed, "a transaction read what it had yet to write"},
    {"G1c", Level::read_committed, "information flows in a circle"},
    {"internal", Level::snapshot_isolation, "a read contradicts its own transaction"},
    {"lost-update", Level::snapshot_isolation, "two transactions read the same version, and both wrote the next"},
    {"G-single-item", Level::snapshot_isolation, "a cycle in which one read misses a write"},
    {"G-nonadjacent-item", Level::snapshot_isolation, "a cycle in which reads miss writes, no two in a row"},
    {"G2-item", Level::repeatable_read, "a cycle in which two reads in a row miss writes"},
    {"no-version-order", Level::serializable, "in whichever order the writes took effect, there is a cycle"},
}};

const KindRow& row_of(Anomaly::Kind kind) { return kind_rows.at(static_cast<std::size_t>(kind)); }

}  // namespace

Level level_forbidding(Anomaly::Kind kind) { return row_of(kind).level; }

std::string name_of(Anomaly::Kind kind, Order order) {
  const std::string_view suffix = order == Order::process ? "-process" : order == Order::realtime ? "-realtime" : "";
  return std::string(row_of(kind).name).append(suffix);
}

std::string_view meaning_of(Anomaly::Kind kind) { return row_of(kind).meaning; }

}  // namespace orrery::isolation
