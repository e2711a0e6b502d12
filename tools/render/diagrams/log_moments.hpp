// Chooses the points in time that a log table shows, with each node's role and log at each of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/render/diagrams/time_axis.hpp"
#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams {

struct LogState {
  std::uint64_t first = 1;    // the index of the first entry
  std::uint64_t settled = 0;  // entries up to here are settled, as far as the node knows
  std::vector<TraceLogCell> cells;

  [[nodiscard]] std::uint64_t last() const { return first + cells.size() - 1; }
  // Null if there is no such entry.
  [[nodiscard]] const TraceLogCell* at(std::uint64_t index) const {
    return index < first || index > last() ? nullptr : &cells[index - first];
  }
};

// By node. REQUIRES: `change` is a change of this state's log, and those before it have been applied.
void apply(const LogChanged& change, LogState& state);

// A node's state at the end of one moment.
struct NodeMoment {
  LogState log;
  std::string role, rank;  // "primary", "T2"
  RoleStyle style = RoleStyle::other;
  bool down = false;
};

struct Moment {
  TraceTime time = 0;
  std::string what;
  const ViolationMark* violation = nullptr;  // the violation at this moment, if any
  std::vector<NodeMoment> nodes;
  std::string note;  // the scenario's note at this moment, or since the previous one
};

struct LogMoments {
  std::vector<Moment> moments;
  std::size_t of = 0;  // how many there were to choose from
};

// At most `most` moments of the window, in time order. By priority: its end, then essential ones (faults, new roles,
// overwritten entries, violations), then other log changes. O(records + moments * entries).
[[nodiscard]] LogMoments log_moments(const Recording& recording, TimeSpan window, std::size_t most);

// For a run with notes: one moment for each note in the window, captioned with the note. It is the last event before
// the next note that changed a log or violated a property. O(records + notes * entries).
[[nodiscard]] std::vector<Moment> log_stages(const Recording& recording, TimeSpan window);

// The first index at which two nodes have different entries.
[[nodiscard]] std::optional<std::uint64_t> first_log_conflict(const std::vector<std::size_t>& nodes,
                                                              const Moment& moment, std::uint64_t low,
                                                              std::uint64_t high);

// The first and the last index that any node has or had; 0: there is none.
[[nodiscard]] std::pair<std::uint64_t, std::uint64_t> log_extent(const std::vector<std::size_t>& nodes,
                                                                 const Moment& moment, const Moment* before);

// The log that the others are compared with: an active node's if there is one, and the most up to date of those.
// REQUIRES: there is a node.
[[nodiscard]] const LogState& reference_log(const std::vector<std::size_t>& nodes, const Moment& moment);

}  // namespace orrery::diagrams
