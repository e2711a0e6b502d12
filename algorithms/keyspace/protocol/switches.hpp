// The switches that turn on seeded bugs in the handlers. mutants/mutants.cpp describes each bug.
#pragma once

#include <cstdint>

namespace orrery::keyspace {

/// In the order of mutant_specs().
enum class Mutant : std::uint8_t {
  exec_ignores_expiry,
  watch_misses_removal,
  watch_misses_expire,
  set_keeps_expiry,
  incr_clears_expiry,
  incr_wraps,
  expires_late,
  long_expiry_shortened,
  gt_expires_persistent_key,
  expired_keys_listed,
  scan_skips_keys,
  unlock_ignores_owner,
  renewal_changes_token,
  flush_resets_tokens,
  read_ignores_expiry,
  stopped_script_keeps_writes,
  snapshot_drops_scripts,
};

[[nodiscard]] constexpr bool is_on(std::uint64_t mutants, Mutant which) {
  return (mutants >> static_cast<unsigned>(which) & 1U) != 0;
}

}  // namespace orrery::keyspace
