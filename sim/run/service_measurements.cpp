#include "sim/run/service_measurements.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <vector>

#include "sim/driver/services.hpp"
#include "sim/measure/outages.hpp"
#include "sim/measure/request_measures.hpp"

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
        counts[request.source] && (request.result != RequestResult::contended || request.has_timed_out))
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
      requests.push_back(request_of(world, operation));
  for (std::uint32_t i = 0; services.empty() && i < world.setup().streams.size(); ++i)
    std::ranges::copy(queued_requests(world, i), std::back_inserter(requests));
  return requests;
}

/// A system that starts is not out of service, and neither is one whose clients have stopped asking.
Measurement service_outages(Requests requests, const Chunked<Duration>& fault_starts) {
  Duration end{};
  Duration first_success = Duration::max();
  for (const ServiceRecord::Request& request : requests) {
    end = std::max(end, request.ended);
    if (request.result == RequestResult::served) first_success = std::min(first_success, request.ended);
  }
  std::vector<Wait> waits = waits_of(std::move(requests), end);
  if (first_success < (fault_starts.empty() ? Duration::max() : fault_starts[0])) waits.erase(waits.begin());
  return outages_of(waits, fault_starts);
}

}  // namespace

std::map<std::string, Measurement> service_measurements(const World& world, const Chunked<Duration>& fault_starts) {
  Requests requests = measured_requests(world);
  std::map<std::string, Measurement> all;
  all["service.failed"] = fraction_of(requests, fault_starts, false);
  all["service.latency"] = latency_of(requests, fault_starts);
  all["service.outage"] = service_outages(std::move(requests), fault_starts);
  return all;
}

}  // namespace orrery::sim
