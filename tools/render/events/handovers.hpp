// The failovers of a run, from the facts that its header declares: when the serving node was lost, and how long each
// phase took until another node served.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "tools/render/events/run_model.hpp"

namespace orrery::diagrams {

struct Handover {
  struct Part {
    std::string name;  ///< that of a phase, "wait" or "failed attempts"
    TimeSpan time;
    std::vector<Index> records{};  ///< the facts that report its end
  };
  std::size_t lost = 0;
  std::size_t watcher = 0;        ///< the node that ended the second phase, or else the first
  TraceTime begins = 0;           ///< when the node went down, was partitioned or resigned
  bool is_last_seen = false;      ///< none of that happened, so `begins` is when its last heartbeat arrived
  std::vector<Part> parts{};      ///< the completed ones, in order
  std::size_t next_phase = 0;     ///< the first of the header's phases that comes after them
  std::optional<TraceTime> ends;  ///< nullopt: the last phase never ended
};

/// In the order of their detection. Those of different shards may overlap. REQUIRES: the header declares a handover.
[[nodiscard]] std::vector<Handover> handovers_of(const Recording& recording);

/// The times at which two running nodes serve the same shard. REQUIRES: the header declares a handover.
[[nodiscard]] std::vector<TimeSpan> split_brains(const Recording& recording);

/// A node in one role and term.
struct RoleSpan {
  const FaceMark* face = nullptr;
  TraceTime from = 0, to = 0;
};

/// Ordered by start. A crash ends a role, and a pause does not. REQUIRES: the model outlives the result.
[[nodiscard]] std::vector<RoleSpan> role_spans(const RunModel& model);

}  // namespace orrery::diagrams
