#include "sim/driver/services.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/exploring.hpp"
#include "algorithms/process/visit.hpp"
#include "sim/measure/request_measures.hpp"

namespace orrery::sim {
namespace {

using Role = Service::Role;

/// A client that cannot reach a working node is owed nothing.
bool is_cut_off(const World& world, NodeId client) {
  const auto is_reached_by_another = [&](NodeId node) {
    for (NodeId other{0}; other.value < world.node_count(); ++other.value)
      if (other != node && !world.parted(other, node)) return true;
    return false;
  };
  return !world.up(client) || std::ranges::any_of(world.setup().system_setup.servers, [&](NodeId server) {
    return world.parted(client, server) && is_reached_by_another(server);
  });
}

/// Nothing if its client crashed before it ended.
std::optional<RequestResult> result_of(const World& world, const OperationRecord& operation, std::optional<Role> role) {
  if (!operation.done) {
    const auto& outstanding = world.node(operation.client).outstanding;
    const bool is_open = std::ranges::count(outstanding, operation.id, &Outstanding::id) > 0;
    return is_open ? std::optional(RequestResult::waiting) : std::nullopt;
  }
  if (operation.outcome == Outcome::ok) return RequestResult::served;
  const bool is_refused = role == Role::competing || (role == Role::conflicting && operation.outcome == Outcome::fail);
  return is_refused ? RequestResult::refused : RequestResult::failed;
}

std::optional<Role> role_in(const Service& service, const StreamSetup& stream) {
  if (!service.workloads) return std::nullopt;
  const auto listed = service.workloads->find(stream.spec->kind);
  return listed == service.workloads->end() ? std::nullopt : std::optional(listed->second);
}

bool is_load(std::optional<Role> role) { return role != Role::administrative && role != Role::disruptive; }

void add_workloads(const World& world, ServiceUse use, Service& service) {
  struct Stream {
    bool counts = false;
    std::optional<Role> role;
    std::map<std::pair<NodeId, std::uint64_t>, std::uint32_t> sources{};  // by the client and the type of command
  };
  const auto role_of = [&](const StreamSetup& stream) { return role_in(service, stream); };
  const bool is_disrupted = std::ranges::count(world.setup().streams, std::optional(Role::disruptive), role_of) > 0;
  std::vector<Stream> streams;
  for (const StreamSetup& each : world.setup().streams) {
    const std::optional<Role> role = role_of(each);
    streams.push_back({is_load(role) && (use == ServiceUse::measurement || !is_cut_off(world, each.client)),
                       is_disrupted ? Role::competing : role});
  }
  // A built-in system may be scripted to show a failure. Unmodified binaries owe an answer to every operation.
  streams.push_back({world.setup().system->runs_programs, Role::conflicting});
  for (std::size_t i = 0; i < world.history().size(); ++i) {
    const OperationRecord& operation = world.history()[i];
    Stream& stream = streams[std::min<std::size_t>(operation.stream, streams.size() - 1)];
    if (!stream.counts) continue;
    const std::optional<RequestResult> result = result_of(world, operation, stream.role);
    if (!result) continue;
    const Type& type = operation.command.type();
    const auto [source, is_new] = stream.sources.try_emplace({operation.client, type.id});
    if (is_new)
      source->second = service.record.number_of(
          {operation.client, std::string(world.name(operation.client)), kind_of_operation(type.name)});
    ServiceRecord::Request request = request_of(world, operation);
    request.source = source->second;
    request.result = *result;
    if (use == ServiceUse::recovery) request.asked += std::exchange(request.queued, {});
    service.record.add(request);
  }
  for (std::uint32_t i = 0; use == ServiceUse::measurement && i + 1 < streams.size(); ++i) {
    const NodeId client = world.setup().streams[i].client;
    if (!streams[i].counts) continue;
    const std::uint32_t source = service.record.number_of({client, std::string(world.name(client))});
    for (ServiceRecord::Request request : queued_requests(world, i)) {
      request.source = source;
      service.record.add(request);
    }
  }
}

void add_unanswered(Service& service) {
  const Chunked<ServiceRecord::Request>& requests = service.unanswered.requests();
  for (const auto& [source, number] : service.unanswered.sources())
    for (std::size_t i = 0; i < requests.size(); ++i)
      if (requests[i].source == number)
        service.record.add(source, requests[i].asked, requests[i].ended, requests[i].result);
}

/// Whether a stream has been served since then, but has never caught up, and its `delay` has grown by more than any one
/// operation explains.
bool falls_behind(const World& world, std::uint32_t stream, Duration since, Duration delay) {
  const StreamSetup& setup = world.setup().streams[stream];
  std::uint32_t on_time = 0;  // operations in a row
  std::optional<Duration> first_delay;
  Duration slowest{};
  bool is_served = false;
  for (std::size_t i = 0; i < world.history().size(); ++i) {
    const OperationRecord& operation = world.history()[i];
    if (operation.stream != stream || operation.invoked < since) continue;
    const ServiceRecord::Request request = request_of(world, operation);
    on_time = request.queued == Duration(0) ? on_time + 1 : 0;
    if (on_time == (setup.shape.job ? setup.spec->operations_per_job : 1))
      return false;  // only a job's first is queued
    if (!first_delay && on_time == 0) first_delay = request.queued;
    slowest = std::max(slowest, request.ended - operation.invoked);
    is_served = is_served || request.result == RequestResult::served;
  }
  return is_served && is_overdue((delay - first_delay.value_or(delay)).count(), slowest.count());
}

class ServiceCollector final : public Remembered {
 public:
  ServiceCollector(const World& world, std::vector<Service>& services) : world_(world), services_(services) {}

  bool read(const Judge& checker) override {
    if (const auto* const own = dynamic_cast<const ServiceChecker*>(&checker))
      services_.push_back(own->service(world_, world_.now()));
    return true;
  }
  void note(std::uint64_t /*what*/, NodeId /*who*/, NodeId /*whom*/) override {}

 private:
  const World& world_;
  std::vector<Service>& services_;
};

}  // namespace

std::vector<Service> services_of(const World& world, ServiceUse use) {
  std::vector<Service> services;
  if (const auto& own = world.setup().parts.service) services.push_back(own(world, world.now()));
  ServiceCollector collector(world, services);
  world.recall(collector);
  for (Service& service : services)
    if (service.workloads) add_workloads(world, use, service);
  for (Service& service : services)
    if (use == ServiceUse::measurement) add_unanswered(service);
  return services;
}

std::optional<std::string> growing_backlog(const World& world, std::string_view property) {
  if (world.quiet_since() > world.now()) return std::nullopt;
  const Duration since = world.now() - (world.now() - world.quiet().deadlines_start()) / 2;
  for (std::uint32_t i = 0; i < world.setup().streams.size(); ++i) {
    const std::vector<Duration> queued = world.queued_since(i);
    if (queued.empty() || !falls_behind(world, i, since, world.now() - queued.front())) continue;
    const StreamSetup& stream = world.setup().streams[i];
    for (const Service& service : services_of(world))
      if (service.property == property && is_load(role_in(service, stream)))
        return fmt::format("the backlog of {} grows to the end: {} operations never began, the oldest after {}",
                           world.name(stream.client), queued.size(), print_duration(world.now() - queued.front()));
  }
  return std::nullopt;
}

std::string kind_of_operation(std::string_view type) {
  std::string kind;
  for (const char letter : type) {
    const bool is_upper = letter >= 'A' && letter <= 'Z';
    if (is_upper && !kind.empty()) kind += '_';
    kind += is_upper ? static_cast<char>(letter - 'A' + 'a') : letter;
  }
  return kind;
}

}  // namespace orrery::sim
