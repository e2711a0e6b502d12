// Rates each call by how likely it is to have caused the run's violation. This is a heuristic: unlike `orrery why`, it
// reruns nothing, so it also works on a stored trace.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "tools/render/diagrams/requests/calls.hpp"

namespace orrery::diagrams::requests {

struct CallSuspicion {
  double match = 0;                    ///< how many of the identifiers it mentions; rare ones count more
  bool is_hit = false;                 ///< during `fault`, one of its messages was lost, late, refused or an error
  std::optional<std::size_t> fault{};  ///< the fault that hit it, or that it directly precedes or follows
  std::vector<std::size_t> repeats{};  ///< the calls that make the same request, if those of its kind rarely do
  double score = 0;                    ///< 0 if nothing is suspicious
};

struct Suspicion {
  Words identifiers;                      ///< the cited words that distinguish some calls from the others
  std::optional<std::size_t> final_call;  ///< the last call of the node that reported the violation
  std::vector<CallSuspicion> calls;       ///< parallel to Activity::calls
};

[[nodiscard]] Suspicion suspicion_of(const Activity& activity);

/// Whether the fault is on a node that takes part in the call. A fault of the network affects every call.
[[nodiscard]] bool affects(const Activity& activity, const FaultSpan& fault, const Call& call);

/// The crash that the fault causes, or null.
[[nodiscard]] const StatusSpan* crash_in(const RunModel& model, const FaultSpan& fault);

}  // namespace orrery::diagrams::requests
