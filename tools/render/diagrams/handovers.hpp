// Hand-overs of a service, as the facts of a trace tell them: when the node that served was lost, and which phase took
// how long until another served.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "tools/render/diagrams/records.hpp"
#include "tools/render/diagrams/time_axis.hpp"
#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams {

struct Handover {
  struct Part {
    std::string name;  // of the phase
    TimeSpan time;
  };
  std::size_t lost = 0;           // who served
  std::size_t watcher = 0;        // who told that a phase ended: of the second, else of the first
  TraceTime begins = 0;           // it went down, was partitioned or resigned; else the watcher last heard of it
  bool heard = false;             // the latter
  std::vector<Part> parts;        // phases that came about, in their order; those that took no time too
  std::optional<TraceTime> ends;  // the last phase; nothing: the service did not come back
};

// In the order of their beginnings. REQUIRES: the header declares hand-overs. O(records).
[[nodiscard]] std::vector<Handover> handovers_of(const Recording& recording);

// The times at which two running nodes serve the same thing. REQUIRES: the header declares hand-overs.
[[nodiscard]] std::vector<TimeSpan> split_brains(const Recording& recording);

// A node in a role, from when to when, while it was up.
struct RoleSpan {
  std::size_t node = 0;
  std::string role, rank;  // "primary", "T2"; either may be empty
  RoleStyle style = RoleStyle::other;
  TraceTime from = 0, to = 0;

  [[nodiscard]] std::string words() const { return role + (role.empty() || rank.empty() ? "" : " ") + rank; }
};
// In the order of nodes and time. A node that is down is in no role; one that is paused stays in its own.
[[nodiscard]] std::vector<RoleSpan> role_spans(const Story& story);

// A sign of life was due at a watcher and did not come.
struct MissedSign {
  std::size_t by = 0, of = 0;
  TraceTime time = 0;
};
[[nodiscard]] std::vector<MissedSign> missed_signs(const TraceFile& trace);

}  // namespace orrery::diagrams
