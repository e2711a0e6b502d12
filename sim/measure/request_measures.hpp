// Latency and the fraction of failures, for any list of requests. Every request that was due is in that list: answered,
// failed, still open, or never begun because its client was busy.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "algorithms/process/service_record.hpp"
#include "sim/measure/statistics.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// It is asked when it was due.
[[nodiscard]] ServiceRecord::Request request_of(const World& world, const OperationRecord& operation);
/// The operations of a stream that were due and did not begin. Those that no longer wait for their client have failed.
[[nodiscard]] std::vector<ServiceRecord::Request> queued_requests(const World& world, std::uint32_t stream);

/// Of those that succeeded or have no result yet.
[[nodiscard]] Measurement latency_of(std::span<const ServiceRecord::Request> requests,
                                     const Chunked<Duration>& fault_starts);

/// The fraction that failed, or with `counts_successes` that succeeded. A request without a result has failed if it has
/// outlasted its timeout. Otherwise it could go either way if it is overdue, and is left out if it is not.
[[nodiscard]] Measurement fraction_of(std::span<const ServiceRecord::Request> requests,
                                      const Chunked<Duration>& fault_starts, bool counts_successes);

}  // namespace orrery::sim
