// Only what lasts counts as a cause, such as a request that has been open for seconds. What the threads do at one
// instant is shown, but differs between the seeds of one bug.
#include "tools/intercept/checks/hangs.hpp"

#include <optional>
#include <string_view>

#include <fmt/format.h>

#include "tools/intercept/nodes/node.hpp"

namespace orrery::programs {
namespace {

/// A client that still retransmits will get a RST, so its connection does not count.
bool is_half_open(const WorldView& world, const ClientAnswers::LongWait& wait) {
  const Node* const client = program_at(world, wait.client);
  const Node* const server = program_at(world, wait.server);
  return client != nullptr && server != nullptr && client->has_idle_connection({wait.server, wait.connection, true}) &&
         !server->has_connection({wait.client, wait.connection, false});
}

/// What a client has sent may need no reply, as a metric does. REQUIRES: the client runs.
bool awaits_reply(const WorldView& world, const ClientAnswers::LongWait& wait) {
  const Node& client = *program_at(world, wait.client);
  return wait.is_reply_due || client.is_blocked_on({wait.server, wait.connection, true}) ||
         (wait.is_reply_usual && client.waits_for_any_file());
}

bool was_dropped(const WorldView& world, const ClientAnswers::LongWait& wait) {
  const Node* const client = program_at(world, wait.client);
  const Node* const server = program_at(world, wait.server);
  return (client != nullptr && client->has_dropped({wait.server, wait.connection, true})) ||
         (server != nullptr && server->has_dropped({wait.client, wait.connection, false}));
}

/// Which of its connections an event loop or a server in the middle needs is unknown, so this only states the fact.
Hang with_half_open_connection(Hang hang, const WorldView& world, NodeId node) {
  const Node* const program = program_at(world, node);
  if (program == nullptr || !program->waits_for_any_file()) return hang;
  for (const ConnectionId& id : program->idle_client_connections()) {
    if (!is_half_open(world, {node, id.peer, id.number})) continue;
    hang.cause += ", and a connection is half-open";
    hang.description +=
        fmt::format("; {} has not noticed that {} lost their connection", world.name(node), world.name(id.peer));
    break;
  }
  return hang;
}

constexpr const char* loop_at_eof = "is in a busy loop whose reads return 0, which means EOF";

struct WaitKind {
  std::string_view subject;
  std::string_view awaited;
  std::string_view cause;  // if the connection is intact
};
constexpr WaitKind open_request{"a request", "a reply", "a request is not answered"};
/// For a greeting, a subscription's next event, or what the client takes to be the rest of a reply.
constexpr WaitKind blocked_read{"a read", "data", "a read waits for data that is not sent"};

Hang hang_in(const WorldView& world, const ClientAnswers::LongWait& wait, const WaitKind& kind) {
  const std::string waiting = fmt::format("has been waiting since {} for {} from {}", print_duration(wait.since),
                                          kind.awaited, world.name(wait.server));
  if (was_dropped(world, wait))
    return {wait.client, fmt::format("{} waits on a dropped connection", kind.subject),
            waiting + ", on a connection that tcp_drop_idle has dropped; use a timeout, or keep the connection alive"};
  if (const Node* const server = program_at(world, wait.server); server != nullptr && server->loops_at_eof())
    return {wait.client, "a server's loop ignores EOF", fmt::format("{}, which {}", waiting, loop_at_eof)};
  if (!is_half_open(world, wait))
    return with_half_open_connection({wait.client, std::string(kind.cause), waiting}, world, wait.server);
  return {wait.client, fmt::format("{} waits on a half-open connection", kind.subject),
          waiting + ", which has lost the connection; only a timeout or TCP keepalive would end this wait"};
}

}  // namespace

Hang hang_of(const WorldView& world, NodeId node, const ClientAnswers& answers, Duration now) {
  constexpr const char* unknown_cause = "no request is overdue";
  const Node* const program = program_at(world, node);
  if (program == nullptr || program->wait_of_last_process().empty()) return {node, unknown_cause, "is not running"};
  if (program->loops_at_eof()) return {node, "a loop ignores EOF", loop_at_eof};

  std::optional<ClientAnswers::LongWait> latest;
  std::string requests = "none of its requests is overdue";
  for (const ClientAnswers::LongWait& wait : answers.long_waits(now)) {
    // A connect() that was given up sends nothing, so only the node knows that it is over.
    if (wait.client != node || !program->has_connection({wait.server, wait.connection, true})) continue;
    if (wait.was_overtaken)
      requests = fmt::format("its request to {} at {} got no reply, but a later one did", world.name(wait.server),
                             print_duration(wait.since));
    else if (!latest || wait.since > latest->since)
      latest = wait;
  }
  if (latest) return hang_in(world, *latest, open_request);
  if (const std::optional<ConnectionId> id = program->awaited_connection(); id && id->opened_here)
    if (const auto silence = answers.long_silence(node, id->peer, id->number, now))
      return hang_in(world, *silence, blocked_read);
  const char* const cause = program->waits_for_other_thread() ? "it waits for a lock or a thread" : unknown_cause;
  return with_half_open_connection({node, cause, program->wait_of_last_process() + ", and " + requests}, world, node);
}

std::vector<Hang> half_open_waits(const WorldView& world, const ClientAnswers& answers, Duration now) {
  std::vector<Hang> hangs;
  for (const ClientAnswers::LongWait& wait : answers.long_waits(now))
    if (is_half_open(world, wait) && awaits_reply(world, wait)) hangs.push_back(hang_in(world, wait, open_request));
  return hangs;
}

}  // namespace orrery::programs
