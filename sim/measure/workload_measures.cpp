// Workload measures: one function for each, over the operations of one workload in the order in which they began.
#include "sim/measure/workload_measures.hpp"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <vector>

#include "sim/measure/outages.hpp"
#include "sim/measure/pool.hpp"
#include "sim/measure/request_measures.hpp"

namespace orrery::sim {
namespace {

using Records = std::vector<const OperationRecord*>;

/// Without the time that they were queued.
std::vector<ServiceRecord::Request> invoked_requests(const World& world, const Records& records) {
  std::vector<ServiceRecord::Request> requests;
  requests.reserve(records.size());
  for (const OperationRecord* record : records)
    requests.emplace_back(request_of(world, *record)).asked = record->invoked;
  return requests;
}

std::vector<ServiceRecord::Request> due_requests(const World& world, const Records& records,
                                                 std::string_view workload) {
  std::vector<ServiceRecord::Request> requests;
  requests.reserve(records.size());
  for (const OperationRecord* record : records) requests.push_back(request_of(world, *record));
  for (std::uint32_t i = 0; i < world.setup().streams.size(); ++i)
    if (world.setup().streams[i].workload == workload)
      std::ranges::copy(queued_requests(world, i), std::back_inserter(requests));
  return requests;
}

/// The figure as the run's only sample.
Measurement summary_of(const Measurement& latency, Summary summary) {
  const Pool pool = pool_of(latency, Duration(0));
  Measurement measurement;
  measurement.unit = Unit::time;
  if (const std::optional<std::int64_t> figure = pool.figure(summary))
    measurement.occurrences.push_back({{}, *figure, no_node, pool.may_grow() ? SampleState::open : SampleState::ended});
  return measurement;
}

Measurement retries_of(const Records& records) {
  Measurement measurement;
  measurement.kind = Measurement::Kind::shares;
  measurement.unit = Unit::share;
  for (const OperationRecord* record : records)
    measurement.occurrences.push_back({record->invoked, record->retries, record->client});
  return measurement;
}

/// Every operation of the run may have written what one of this workload should have seen.
Measurement lost_of(const Plan& plan, const World& world, std::string_view workload, const WorkloadSpec& spec) {
  std::vector<SeenOperation> seen;
  for (std::size_t i = 0; i < world.history().size(); ++i) {
    const OperationRecord& record = world.history()[i];
    seen.push_back({record.client, record.invoked, record.done ? record.finished : Duration::max(),
                    record.done ? record.outcome : Outcome::unknown, record.command, record.result});
  }
  Measurement measurement;
  measurement.kind = Measurement::Kind::counts;
  for (const std::size_t index : spec.lost(seen)) {
    const OperationRecord& record = world.history()[index];
    if (record.stream < plan.streams.size() && plan.streams[record.stream].workload == workload)
      measurement.occurrences.push_back({record.invoked, 1, record.client});
  }
  return measurement;
}

std::optional<Measurement> measured(const Plan& plan, const World& world, std::string_view workload,
                                    std::string_view what, const Chunked<Duration>& fault_starts) {
  const auto stream = std::find_if(plan.streams.begin(), plan.streams.end(),
                                   [&](const StreamSetup& each) { return each.workload == workload; });
  if (stream == plan.streams.end()) return std::nullopt;
  if (what == "ops.lost")
    return stream->spec->lost == nullptr ? std::nullopt : std::optional(lost_of(plan, world, workload, *stream->spec));
  Records records;
  for (std::size_t i = 0; i < world.history().size(); ++i) {
    const OperationRecord& record = world.history()[i];
    if (record.stream < plan.streams.size() && plan.streams[record.stream].workload == workload)
      records.push_back(&record);
  }
  const auto latency = [&] { return latency_of(invoked_requests(world, records), fault_starts); };
  if (what == "latency") return latency();
  if (what == "latency.max_ns") return summary_of(latency(), Summary::max);
  if (what == "latency.mean_ns") return summary_of(latency(), Summary::mean);
  if (what == "response") return latency_of(due_requests(world, records, workload), fault_starts);
  if (what == "unavailable") return outages_of(waits_of(invoked_requests(world, records), world.now()), fault_starts);
  if (what == "goodput") return fraction_of(due_requests(world, records, workload), fault_starts, true);
  if (what == "retries_per_request") return retries_of(records);
  return std::nullopt;
}

}  // namespace

std::map<std::string, Measurement> workload_measures(const Plan& plan, const World& world,
                                                     const Chunked<Duration>& fault_starts) {
  std::vector<std::string> names = wanted_statistics(plan);
  if (!plan.is_fuzzed())  // a campaign reports only the main statistics
    for (const StreamSetup& stream : plan.streams)
      for (const char* const what : {".latency", ".goodput", ".unavailable"}) names.push_back(stream.workload + what);
  std::map<std::string, Measurement> measurements;
  for (const std::string& wanted : names) {
    const std::string name = parse_statistic(wanted).base;
    const std::size_t dot = name.find('.');
    if (dot == std::string::npos || measurements.contains(name)) continue;
    if (auto one = measured(plan, world, std::string_view(name).substr(0, dot), std::string_view(name).substr(dot + 1),
                            fault_starts))
      measurements[name] = std::move(*one);
  }
  return measurements;
}

}  // namespace orrery::sim
