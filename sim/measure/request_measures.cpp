#include "sim/measure/request_measures.hpp"

#include <algorithm>

namespace orrery::sim {
namespace {

SampleState sample_state_of(const ServiceRecord::Request& request) {
  if (request.result == RequestResult::not_begun) return SampleState::not_begun;
  return request.result == RequestResult::waiting ? SampleState::open : SampleState::ended;
}

}  // namespace

ServiceRecord::Request request_of(const World& world, const OperationRecord& operation) {
  const std::vector<StreamSetup>& streams = world.setup().streams;
  const RequestResult result = operation.outcome == Outcome::ok ? RequestResult::served : RequestResult::failed;
  return {.asked = operation.due,
          .ended = operation.done ? operation.finished : world.now(),
          .result = operation.done ? result : RequestResult::waiting,
          .queued = operation.invoked - operation.due,
          .timeout = operation.stream < streams.size() ? streams[operation.stream].timeout : Duration(0)};
}

std::vector<ServiceRecord::Request> queued_requests(const World& world, std::uint32_t stream) {
  const std::vector<Duration> times = world.queued_since(stream);
  std::vector<ServiceRecord::Request> requests;
  requests.reserve(times.size());
  for (const Duration due : times)
    requests.push_back(
        {due, world.now(), 0, RequestResult::not_begun, world.now() - due, world.setup().streams[stream].timeout});
  return requests;
}

Measurement latency_of(std::span<const ServiceRecord::Request> requests) {
  Measurement latency;
  latency.unit = Unit::time;
  for (const ServiceRecord::Request& each : requests)
    if (each.result == RequestResult::served || sample_state_of(each) != SampleState::ended)
      latency.occurrences.push_back({each.asked, (each.ended - each.asked).count(), no_node, sample_state_of(each)});
  return latency;
}

Measurement fraction_of(std::span<const ServiceRecord::Request> requests, const Chunked<Duration>& fault_starts,
                        bool counts_successes) {
  // What an earlier fault slowed down says nothing about the requests that are open now.
  const auto is_comparable = [&](const ServiceRecord::Request& each) {
    return fault_starts.empty() || each.ended < fault_starts[0] || each.ended >= fault_starts.back();
  };
  Duration slowest{};
  for (const ServiceRecord::Request& each : requests)
    if (each.result == RequestResult::served && is_comparable(each))
      slowest = std::max(slowest, each.ended - each.asked - each.queued);
  Measurement fraction;
  fraction.kind = Measurement::Kind::shares;
  fraction.unit = Unit::share;
  for (const ServiceRecord::Request& each : requests) {
    const SampleState state = sample_state_of(each);
    const Duration waited = each.ended - each.asked;
    const bool is_ordinary = fault_starts.empty() && waited <= each.timeout;
    const bool is_late = !is_ordinary && is_overdue(waited.count(), slowest.count());
    // Some clients apply their timeout to each attempt, so it does not condemn a request that has begun by itself.
    const bool has_timed_out =
        each.timeout > Duration(0) && waited > each.timeout && (is_late || state == SampleState::not_begun);
    if (state == SampleState::ended || has_timed_out)
      fraction.occurrences.push_back({each.asked, (each.result == RequestResult::served) == counts_successes ? 1 : 0});
    else if (is_late)
      fraction.occurrences.push_back({each.asked, 0, no_node, state});
  }
  return fraction;
}

}  // namespace orrery::sim
