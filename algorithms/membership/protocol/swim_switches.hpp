// The switches that turn on seeded bugs in the handlers. mutants/swim_mutants.cpp describes each bug.
#pragma once

#include <cstdint>

namespace orrery::membership {

/// In the order of the bits of SystemSetup::mutants.
enum class SwimMutant : std::uint8_t {
  no_refutation,
  incarnation_not_compared,
  incarnation_forgotten,
  accuser_raises,
  dead_at_once,
  suspicion_survives,
  helpers_not_asked,
  suspects_asked,
  news_told_once,
  round_restarts,
  dead_for_ever,
  leaves_unsaid,
  old_news_retold,
  dead_not_told,
  any_ack_counts,
  suspects_not_answered,
  relay_keeps_own_number,
  accuser_counts_twice,
  strangers_ignored,
  gossip_stops_when_idle,
  health_never_recovers,
  any_word_saves,
  denial_not_written,
  list_requested_once,
};

}  // namespace orrery::membership
