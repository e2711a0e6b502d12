// The mutants of the replicated lock services. service_mutants.cpp describes each of them.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "algorithms/locking/protocol/service/lock_options.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::locking {

/// Bugs of a leader, a client or the storage.
enum class LockMutant : std::uint8_t {
  no_session_check,
  never_doubts,
  session_from_the_reply,
  fence_not_durable,
  expires_at_once,
  acts_in_jeopardy,
  forgets_release,
  waits_in_vain,
  never_expires,
  ignores_repeats,
  delay_cut_short,
  notes_whole_time,
  keepalive_follows_retries,
  renews_without_pause,
  timeout_keeps_session,
  withdraws_held_lock,
  notes_half_time,
};
enum class TableMutant : std::uint8_t {
  wakes_everybody,
  readers_overtake,
  token_forgotten,
  one_permit_too_many,
  drops_anybodys,
  drops_all_at_once,
  dead_keep_their_place,
  leaver_wakes_nobody,
  no_delay,
  waiters_overtaken,
  grants_in_silence,
  expires_the_renewed,
  chain_as_deadlock,
};
enum class KeyMutant : std::uint8_t {
  orphans_stay,
  sequence_as_token,
  owner_lost,
  delay_forgotten,
  awaits_the_gone,
  disowns_anybodys
};
enum class RecipeMutant : std::uint8_t {
  makes_anew,
  takes_old_keys,
  watches_first,
  passes_readers,
  passes_early,
  no_look_at_own,
  keeps_old_place,
};

/// The mutants that are enabled, as bits.
struct ServiceMutants {
  std::uint64_t of_nodes = 0;   ///< LockMutant
  std::uint64_t of_table = 0;   ///< TableMutant or KeyMutant, depending on the service
  std::uint64_t of_recipe = 0;  ///< RecipeMutant
};

/// In the order of the bits of SystemSetup::mutants.
[[nodiscard]] std::vector<MutantSpec> lock_mutant_specs(LockService service);
/// The mutants that these bits of SystemSetup::mutants enable.
[[nodiscard]] ServiceMutants service_mutants(LockService service, std::uint64_t bits);

class LockTableRules;
class KeyTableRules;
/// The rules, except for those that these mutants replace.
[[nodiscard]] std::shared_ptr<const ServiceRules> service_rules_with(const ServiceMutants& mutants);
[[nodiscard]] std::shared_ptr<const LockTableRules> lock_table_rules_with(const ServiceMutants& mutants);
[[nodiscard]] std::shared_ptr<const KeyTableRules> key_table_rules_with(const ServiceMutants& mutants);

}  // namespace orrery::locking
