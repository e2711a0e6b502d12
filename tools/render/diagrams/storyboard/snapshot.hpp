// What each frame of a storyboard shows, before any layout.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/render/diagrams/ring_states.hpp"
#include "tools/render/diagrams/storyboard/cluster.hpp"
#include "tools/render/diagrams/storyboard/key_events.hpp"

namespace orrery::diagrams::storyboard {

// A lock as its service sees it.
struct LockState {
  std::map<std::size_t, std::vector<std::size_t>> holders;  // with the servers that granted it, if they are independent
  std::vector<std::size_t> queue;                           // in order
};

struct Snapshot {
  KeyEvent event;
  Cluster cluster;
  std::vector<std::vector<std::string>> captions{};   // by node: its role or status (maybe empty), then details
  std::map<std::size_t, TraceTime> timers{};          // by node: the time left until its contest timeout, if known
  std::map<Route, std::vector<Transfer>> messages{};  // the first of each route is the one to draw
  std::map<std::string, LockState> locks{};           // by name
  std::optional<RingChange> ring{};                   // has `before` only in the first frame after a change
};

struct Storyboard {
  std::vector<Snapshot> frames;  // at least one
  std::size_t events_omitted = 0;
};

// The frames for the requested window: at most `pages` or `build` if one of them is set, and a single one for `event`
// or a window without length. Throws std::invalid_argument if the run has no such window or event. The recording must
// outlive the result.
[[nodiscard]] Storyboard storyboard_of(const Recording& recording, const ViewOptions& options);

// A time to the nearest millisecond, unless it is less than one.
[[nodiscard]] std::string rounded_time(TraceTime time);

}  // namespace orrery::diagrams::storyboard
