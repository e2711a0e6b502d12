#include "sim/measure/request_measures.hpp"

#include "sim/measure/outages.hpp"

namespace orrery::sim {
namespace {

SampleState sample_state_of(const ServiceRecord::Request& request) {
  if (request.result == RequestResult::not_begun) return SampleState::not_begun;
  return request.result == RequestResult::waiting ? SampleState::open : SampleState::ended;
}

/// See longest_comparable(). `with_queue`: a request includes its wait for its client.
Duration slowest_comparable(std::span<const ServiceRecord::Request> requests, const Chunked<Duration>& fault_starts,
                            bool with_queue) {
  std::vector<Wait> waits;
  waits.reserve(requests.size());
  for (const ServiceRecord::Request& each : requests)
    if (each.result == RequestResult::served)
      waits.push_back({with_queue ? each.asked : each.asked + each.queued, each.ended});
  return longest_comparable(waits, fault_starts);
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
  const Chunked<DroppedArrival>& dropped = world.dropped_arrivals(stream);
  std::vector<ServiceRecord::Request> requests;
  requests.reserve(dropped.size() + times.size());
  for (std::size_t i = 0; i < dropped.size(); ++i)
    requests.push_back({dropped[i].due, dropped[i].at, 0, RequestResult::failed, dropped[i].at - dropped[i].due});
  for (const Duration due : times)
    requests.push_back(
        {due, world.now(), 0, RequestResult::not_begun, world.now() - due, world.setup().streams[stream].timeout});
  return requests;
}

Measurement latency_of(std::span<const ServiceRecord::Request> requests, const Chunked<Duration>& fault_starts) {
  Measurement latency;
  latency.unit = Unit::time;
  latency.comparable = slowest_comparable(requests, fault_starts, true).count();
  for (const ServiceRecord::Request& each : requests)
    if (each.result == RequestResult::served || sample_state_of(each) != SampleState::ended)
      latency.occurrences.push_back({each.asked, (each.ended - each.asked).count(), no_node, sample_state_of(each)});
  return latency;
}

Measurement fraction_of(std::span<const ServiceRecord::Request> requests, const Chunked<Duration>& fault_starts,
                        bool counts_successes) {
  const Duration slowest = slowest_comparable(requests, fault_starts, false);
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
