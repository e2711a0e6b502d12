// Only a request that has been open for seconds counts as a cause. What the threads do at one instant is shown, but
// differs between the seeds of one bug.
#include "tools/intercept/checks/hangs.hpp"

#include <optional>

#include <fmt/format.h>

#include "tools/intercept/nodes/node.hpp"

namespace orrery::programs {
namespace {

const Node* running_node(const WorldView& world, NodeId node) {
  return world.up(node) ? world.process(node).as<Node>() : nullptr;
}

/// A client that still retransmits will get a RST, so its connection does not count.
bool is_half_open(const WorldView& world, const ClientAnswers::LongWait& wait) {
  const Node* const client = running_node(world, wait.client);
  const Node* const server = running_node(world, wait.server);
  return client != nullptr && server != nullptr && client->has_idle_connection({wait.server, wait.connection, true}) &&
         !server->has_connection({wait.client, wait.connection, false});
}

bool was_dropped(const WorldView& world, const ClientAnswers::LongWait& wait) {
  const Node* const client = running_node(world, wait.client);
  const Node* const server = running_node(world, wait.server);
  return (client != nullptr && client->has_dropped({wait.server, wait.connection, true})) ||
         (server != nullptr && server->has_dropped({wait.client, wait.connection, false}));
}

Hang hang_in(const WorldView& world, const ClientAnswers::LongWait& wait) {
  const std::string waiting =
      fmt::format("has been waiting since {} for a reply from {}", print_duration(wait.since), world.name(wait.server));
  if (was_dropped(world, wait))
    return {wait.client, "a request waits on a dropped connection",
            waiting + ", on a connection that tcp_drop_idle has dropped; use a timeout, or keep the connection alive"};
  if (!is_half_open(world, wait)) return {wait.client, "a request is not answered", waiting};
  return {wait.client, "a request waits on a half-open connection",
          waiting + ", which has lost the connection; only a timeout or TCP keepalive would end this wait"};
}

}  // namespace

Hang hang_of(const WorldView& world, NodeId node, const ClientAnswers& answers, Duration now) {
  const Node* const program = running_node(world, node);
  std::optional<ClientAnswers::LongWait> latest;
  for (const ClientAnswers::LongWait& wait : answers.long_waits(now)) {
    // A connect() that was given up sends nothing, so only the node knows that it is over.
    const bool is_pending =
        wait.client == node && program != nullptr && program->has_connection({wait.server, wait.connection, true});
    if (is_pending && !wait.was_overtaken && (!latest || wait.since > latest->since)) latest = wait;
  }
  if (latest) return hang_in(world, *latest);
  const std::string wait = program == nullptr ? "" : program->wait_of_last_process();
  return {node, "no request is overdue",
          wait.empty() ? "is not running" : wait + ", and none of its requests is overdue"};
}

std::vector<Hang> half_open_waits(const WorldView& world, const ClientAnswers& answers, Duration now) {
  std::vector<Hang> hangs;
  for (const ClientAnswers::LongWait& wait : answers.long_waits(now))
    if (is_half_open(world, wait)) hangs.push_back(hang_in(world, wait));
  return hangs;
}

}  // namespace orrery::programs
