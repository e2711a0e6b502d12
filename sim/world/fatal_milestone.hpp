// Lets a search report the run in which the code under test kills its process. The search counts a milestone before
// each event and after each random choice. If it dies, its supervisor reads the count and starts it again with that
// milestone marked as fatal. A search is deterministic, so it reaches the same point, and is stopped just before it.
#pragma once

#include <cstdint>
#include <string>

#include "algorithms/process/ensure.hpp"
#include "sim/world/crash_context.hpp"

namespace orrery::sim {

[[nodiscard]] inline bool is_at_fatal_milestone() {
  return crash_context->fatal_milestone != 0 && crash_context->milestones == crash_context->fatal_milestone;
}

/// Throws EnsureFailure at the fatal one.
inline void pass_milestone() {
  if (++crash_context->milestones == crash_context->fatal_milestone) [[unlikely]]
    throw EnsureFailure(std::string("the process would end here"));
}

/// Remembers the count, so that work can be repeated with the same milestones.
class MilestoneMark {
 public:
  void rewind() const { crash_context->milestones = count_; }

 private:
  std::uint64_t count_ = crash_context->milestones;
};

}  // namespace orrery::sim
