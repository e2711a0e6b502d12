#include "sim/run/service_measurements.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include "sim/driver/services.hpp"
#include "sim/measure/outages.hpp"
#include "sim/measure/statistic_names.hpp"
#include "sim/measure/workload_measures.hpp"

namespace orrery::sim {
namespace {

using Requests = std::vector<ServiceRecord::Request>;

/// A node that reports its operations is also seen on the network, where each request has a server. Only the
/// operations count then, because they say what the client made of the replies.
Requests measured_requests(const ServiceRecord& record) {
  std::set<NodeId> reporting;
  for (const auto& [source, number] : record.sources())
    if (source.server.empty()) reporting.insert(source.node);
  std::vector<bool> counts(record.sources().size());
  for (const auto& [source, number] : record.sources())
    counts[number] = source.server.empty() || !reporting.contains(source.node);
  Requests requests;
  requests.reserve(record.requests().size());
  for (std::size_t i = 0; i < record.requests().size(); ++i)
    if (const auto& request = record.requests()[i];
        counts[request.source] && request.result != RequestResult::contended)
      requests.push_back(request);
  return requests;
}

Requests measured_requests(const World& world) {
  const std::vector<Service> services = services_of(world, ServiceUse::measurement);
  for (const Service& service : services)
    if (!service.record.empty()) return measured_requests(service.record);
  Requests requests;
  for (std::size_t i = 0; services.empty() && i < world.history().size(); ++i)
    if (const OperationRecord& operation = world.history()[i]; operation.stream < world.setup().streams.size())
      requests.emplace_back(request_of(operation, world.now())).asked = operation.due;
  return requests;
}

/// Some requests are in progress at the end of any run. Those that have taken longer than all answers are hanging.
void add_hanging_requests(const Requests& requests, std::map<std::string, Measurement>& all) {
  std::int64_t slowest = 0;
  for (const Measurement::Occurrence& each : all.at("service.latency").occurrences)
    slowest = std::max(slowest, each.value);
  Measurement hanging{.kind = Measurement::Kind::samples, .unit = Unit::time, .by_node = {}, .occurrences = {}};
  for (const ServiceRecord::Request& request : requests)
    if (const Duration waited = request.ended - request.asked;
        request.result == RequestResult::waiting && waited.count() > slowest)
      hanging.occurrences.push_back({request.asked, waited.count()});
  if (!hanging.occurrences.empty()) all[unfinished_name("service.latency")] = std::move(hanging);
}

/// A system that starts is not out of service, and neither is one whose clients have stopped asking.
void add_outages(Requests requests, const Chunked<Duration>& fault_starts, std::map<std::string, Measurement>& all) {
  Duration end{};
  Duration first_success = Duration::max();
  Duration last_success = Duration::min();
  for (const ServiceRecord::Request& request : requests) {
    end = std::max(end, request.ended);
    if (request.result != RequestResult::served) continue;
    first_success = std::min(first_success, request.ended);
    last_success = std::max(last_success, request.ended);
  }
  std::vector<Wait> waits = waits_of(std::move(requests), end);
  if (first_success < (fault_starts.empty() ? Duration::max() : fault_starts[0])) waits.erase(waits.begin());
  Measurement outages = outages_of(waits, fault_starts);
  all["service.outage"] = outages;
  std::erase_if(outages.occurrences, [&](const Measurement::Occurrence& each) { return each.at < last_success; });
  if (!outages.occurrences.empty()) all[unfinished_name("service.outage")] = std::move(outages);
}

}  // namespace

std::map<std::string, Measurement> service_measurements(const World& world, const Chunked<Duration>& fault_starts) {
  Requests requests = measured_requests(world);
  std::map<std::string, Measurement> all;
  Measurement& failed = all["service.failed"];
  failed.kind = Measurement::Kind::shares;
  failed.unit = Unit::share;
  Measurement& latency = all["service.latency"];
  latency.unit = Unit::time;
  for (const ServiceRecord::Request& request : requests) {
    const bool is_served = request.result == RequestResult::served;
    if (is_served) latency.occurrences.push_back({request.asked, (request.ended - request.asked).count()});
    if (request.result != RequestResult::waiting) failed.occurrences.push_back({request.asked, is_served ? 0 : 1});
  }
  add_hanging_requests(requests, all);
  add_outages(std::move(requests), fault_starts, all);
  return all;
}

}  // namespace orrery::sim
