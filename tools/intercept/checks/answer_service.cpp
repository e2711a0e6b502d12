#include "tools/intercept/checks/answer_service.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/intercept/checks/hangs.hpp"
#include "tools/intercept/checks/suspicions.hpp"
#include "tools/intercept/clients/protocols.hpp"
#include "tools/intercept/nodes/node.hpp"

namespace orrery::programs {
namespace {

/// A standby may refuse requests by design, and a client may provoke an error on one path.
const DoubtSpec& suspicion_of(const Recovery& finding) {
  const bool is_clear = finding.state == Recovery::State::dropped && !finding.is_about_part;
  return is_clear ? doubts::no_answers : doubts::failing_requests;
}

std::string why_no_answers(const Config& config, const ClientAnswers* clients, const WorldView& world, Duration now,
                           NodeId client) {
  for (const NodeId server : config.servers)
    if (const Node* const program = program_at(world, server); program != nullptr && !program->deadlock().empty())
      return fmt::format("{} is deadlocked: {}", world.name(server), program->deadlock());
  if (clients != nullptr)
    if (const std::vector<Hang> hangs = half_open_waits(world, *clients, now); !hangs.empty())
      return fmt::format("{} {}", world.name(hangs.front().node), hangs.front().description);
  const bool has_built_in_clients = config.plans.size() < config.names.size();
  if (has_built_in_clients && !config.talks && !config.plans.contains(client))
    if (std::string why = why_no_connection(config, world); !why.empty()) return why;
  return clients == nullptr ? "" : clients->last_trouble(world, client);
}

}  // namespace

std::string why_no_connection(const Config& config, const WorldView& world) {
  const std::uint16_t asked = port_of(config.options);
  std::string elsewhere;
  for (const NodeId server : config.servers) {
    const Node* const node = program_at(world, server);
    const std::vector<std::uint16_t> ports = node == nullptr ? std::vector<std::uint16_t>() : node->ports();
    if (std::ranges::count(ports, asked) > 0)
      return node->is_reachable_at(asked)  // NOLINT(*.CallAndMessage)
                 ? ""
                 : fmt::format("{} listens on port {} on loopback only", world.name(server), asked);
    if (!ports.empty()) elsewhere += fmt::format("; {} listens on {}", world.name(server), fmt::join(ports, ", "));
  }
  return fmt::format("no server listens on port {}, to which the clients connect (the option \"port\"){}", asked,
                     elsewhere);
}

Service answer_service(const Config& config, const ClientAnswers* clients, const WorldView& world, Duration now) {
  Service service{.property = answers_property,
                  .workloads = Service::Workloads{{"lock-pairs", Service::Role::conflicting}}};
  const auto lost = std::ranges::count_if(config.servers, [&](NodeId each) { return world.parted(each, each); });
  if (lost > 0) service.promise = lost == std::ssize(config.servers) ? Service::Promise::none : Service::Promise::some;
  service.explain = [&config, clients, &world, now](NodeId client) {
    return why_no_answers(config, clients, world, now, client);
  };
  if (clients == nullptr) return service;
  service.record = clients->record(world, now);
  service.unanswered = clients->open_operations(world, now);
  service.suspicion_of = suspicion_of;
  return service;
}

}  // namespace orrery::programs
