// The options of the database, and its seeded bugs: one for each anomaly.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "algorithms/process/system.hpp"
#include "algorithms/raft/options.hpp"

namespace orrery::transactions {

enum class Isolation : std::uint8_t {
  read_committed,  ///< each read sees the latest committed state
  snapshot,        ///< all reads see one snapshot; of concurrent writers to a key, the first to commit wins
  serializable,    ///< one snapshot too; a writer is aborted if a key that it read has changed since
};
inline constexpr std::array<std::string_view, 3> isolation_names{"read-committed", "snapshot", "serializable"};
constexpr std::span<const std::string_view> names_of(Isolation) { return isolation_names; }

struct Options {
  Isolation isolation = Isolation::serializable;
  Duration think{};
  raft::Options raft;
};
[[nodiscard]] const std::vector<OptionSpec>& option_specs();

/// In the order of mutant_specs().
enum class Mutant : std::uint8_t {
  writes_in_place,
  retry_is_new,
  commit_overwrites,
  abort_keeps_writes,
  own_writes_unseen,
  snapshot_moves,
  nothing_validated,
  cache_over_old_snapshot,
  reads_not_validated,
  old_snapshot,
};

}  // namespace orrery::transactions
