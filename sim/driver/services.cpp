#include "sim/driver/services.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "algorithms/process/exploring.hpp"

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

void add_workloads(const World& world, ServiceUse use, Service& service) {
  struct Stream {
    bool counts = false;
    std::optional<Role> role;
    std::map<std::pair<NodeId, std::uint64_t>, std::uint32_t> sources{};  // by the client and the type of command
  };
  const auto role_of = [&](const StreamSetup& stream) {
    const auto listed = service.workloads->find(stream.spec->kind);
    return listed == service.workloads->end() ? std::nullopt : std::optional(listed->second);
  };
  const bool is_disrupted = std::ranges::count(world.setup().streams, std::optional(Role::disruptive), role_of) > 0;
  std::vector<Stream> streams;
  for (const StreamSetup& each : world.setup().streams) {
    const std::optional<Role> role = role_of(each);
    streams.push_back({role != Role::administrative && role != Role::disruptive &&
                           (use == ServiceUse::measurement || !is_cut_off(world, each.client)),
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
    const Duration asked = use == ServiceUse::measurement ? operation.due : operation.invoked;
    service.record.add({asked, operation.done ? operation.finished : world.now(), source->second, *result});
  }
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
  return services;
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
