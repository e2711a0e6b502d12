// An outage is a time in which clients ask and none of them is served. Every request is one for as long as it takes,
// and no threshold can tell a slow answer from a short outage. So each fault gets one: the longest that follows it.
#pragma once

#include <vector>

#include "algorithms/process/service_record.hpp"
#include "algorithms/process/shared.hpp"
#include "sim/measure/statistics.hpp"

namespace orrery::sim {

/// A period without a success. It begins at a request, or at the previous success if a request was in progress then.
struct Wait {
  Duration begin{};
  Duration end{};
  bool is_open = false;  ///< no success has ended it
  bool operator==(const Wait&) const = default;
};

/// All waits, in order. If the last requests did not succeed, the last wait lasts until `end`. Complexity: n log n.
[[nodiscard]] std::vector<Wait> waits_of(std::vector<ServiceRecord::Request> requests, Duration end);

/// How long a wait that is open at the end of the run may take without being remarkable. What a fault or the start of
/// the system has delayed says nothing about that. So this is the longest wait that began after the system had
/// completed one since the last fault, but at least the median of all. Open waits are ignored; 0 if there are no
/// others.
[[nodiscard]] Duration longest_comparable(const std::vector<Wait>& waits, const Chunked<Duration>& fault_starts);

/// For each of the ascending `fault_starts`, the wait that takes up most of the time until the next one. A wait counts
/// once, however many faults it spans. The longest of all waits always counts, and so does one that is overdue.
[[nodiscard]] Measurement outages_of(const std::vector<Wait>& waits, const Chunked<Duration>& fault_starts);

}  // namespace orrery::sim
