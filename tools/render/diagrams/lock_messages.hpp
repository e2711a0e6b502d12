// Chooses the messages that the lock view draws. The bars show what happened, so where arrows would crowd them, only
// those that explain a change are kept.
#pragma once

#include <cstddef>
#include <set>
#include <utility>
#include <vector>

#include "tools/render/diagrams/story.hpp"

namespace orrery::diagrams {

// Where and when a bar begins or ends, or a request is rejected: a node and a time.
using LockChanges = std::set<std::pair<std::size_t, TraceTime>>;

struct LockMessages {
  std::set<std::size_t> drawn;  // indexes into Story::flights
  bool omits_only_repeats = true;
};

// The candidates without their repeats, if there are at most `most` of them. Otherwise the essential ones: those that
// are sent or received at a change, the requests that they answer, and the first loss on each link; or none, if even
// those are too many to read. REQUIRES: the candidates are ascending.
[[nodiscard]] LockMessages choose_lock_messages(const Story& story, const std::vector<std::size_t>& candidates,
                                                const LockChanges& changes, std::size_t most);

// No page has space for more arrows.
inline constexpr std::size_t kLockMessagesMost = 90;

}  // namespace orrery::diagrams
