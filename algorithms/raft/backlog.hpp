// For checkers: a leader need not log a retry whose request it has logged and not yet applied.
#pragma once

#include <algorithm>

#include "algorithms/kv/wire.hpp"
#include "algorithms/raft/state.hpp"

namespace orrery::raft {

/// Takes time linear in the entries that are not applied yet.
[[nodiscard]] inline bool is_in_backlog(const State& state, const kv::Request& request) {
  const Log& log = state.log;
  for (LogIndex index = std::max(state.applied_index, log.base_index) + 1; index <= log.last_index(); ++index)
    if (const auto* logged = log.at(index).entry.command.as<kv::Request>(); logged != nullptr && *logged == request)
      return true;
  return false;
}

}  // namespace orrery::raft
