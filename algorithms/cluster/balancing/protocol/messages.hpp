// What clients, balancers and backends say to each other. A request passes: client, balancer, backend, and back; each
// attempt at a backend has a number of its own, so that a late answer is known for what it is.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "algorithms/cluster/monitoring/protocol/messages.hpp"
#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/process/message.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::balancing {

/// Of a client's asking: each retry is a new one, and no two boots have the same.
using Serial = Ordinal<struct RequestSerialTag>;
/// Of a balancer's attempt at a backend: no two boots have the same.
using AttemptId = Ordinal<struct AttemptTag>;

enum class Status : std::uint8_t {
  ok,
  error,               ///< the backend failed
  overloaded,          ///< the backend's queue is full; nothing was done
  timeout,             ///< no answer in time; it may have been done
  refused,             ///< by the balancer: its circuit breaker is open, or there is nobody to ask
  connection_refused,  ///< nothing listens on the peer's machine; nothing was done
  connection_reset,    ///< the peer's process has died; it may have been done
  canceled,            ///< the client has closed its connection
};
/// Whether the backend's process has sent the failure, as an HTTP server sends a 5xx response.
[[nodiscard]] constexpr bool is_error_reply(Status status) {
  return status == Status::error || status == Status::overloaded;
}

/// The command of a client's operation.
struct Fetch {
  std::uint64_t key = 0;
  ORRERY_DESCRIBE(Fetch, key);
};

/// Commands of operators, which a balancer carries out itself: the backend is to get requests, or none any more.
struct JoinPool {
  std::string backend;
  ORRERY_DESCRIBE(JoinPool, backend);
};
struct LeavePool {
  std::string backend;
  ORRERY_DESCRIBE(LeavePool, backend);
};
[[nodiscard]] inline bool is_pool_command(const Message& command) {
  return command.as<JoinPool>() != nullptr || command.as<LeavePool>() != nullptr;
}
/// On a balancer's disk: what an operator has told it of a backend.
struct Pooled {
  NodeId backend = no_node;
  bool in = false;
  ORRERY_DESCRIBE(Pooled, backend, in);
};

/// The result of a client's operation: which backend served it, from 1.
struct Fetched {
  std::uint32_t backend = 0;
  ORRERY_DESCRIBE(Fetched, backend);
};

/// A client to a balancer: fetch the key, or do what `command` says. The operation's identity, (client, `operation`),
/// is the same in each retry, so that whoever executes commands can tell a repeat from a new one.
struct Request {
  Serial serial{};     ///< of this asking
  Serial operation{};  ///< of the first asking for the same
  std::uint64_t key = 0;
  Message command;  ///< nothing: a fetch
  ORRERY_DESCRIBE_AS("BalancedRequest", Request, serial, operation, key, command);
};
struct Response {
  Serial serial{};
  Status status{};
  std::uint32_t backend = 0;  ///< the last that was asked, from 1; 0: none was
  Message result;             ///< ok: of the command
  ORRERY_DESCRIBE_AS("BalancedResponse", Response, serial, status, backend, result);
};
/// A client has stopped waiting, and closed its connection. Sent only to a balancer that would notice.
struct Cancel {
  Serial serial{};
  ORRERY_DESCRIBE_AS("BalancedCancel", Cancel, serial);
};
/// A balancer to a backend: do this. Attempts that repeat an operation have its identity, (client, operation).
struct Serve {
  AttemptId attempt{};
  NodeId client = no_node;
  Serial operation{};
  std::uint64_t key = 0;
  Message command;  ///< nothing: a fetch
  ORRERY_DESCRIBE(Serve, attempt, client, operation, key, command);
};
struct Served {
  AttemptId attempt{};
  Status status{};
  Message result;  ///< ok: of the command
  ORRERY_DESCRIBE(Served, attempt, status, result);
};
/// A balancer to a backend: are you there? Answered at once, however long the queue, as by a web server whose
/// application hangs; or when its turn has come, as by the application (HealthOptions::through_queue).
struct Check {
  std::uint64_t round = 0;
  ORRERY_DESCRIBE(Check, round);
};
struct Healthy {
  std::uint64_t round = 0;
  std::uint64_t load = 0;  ///< requests that it serves or has queued
  ORRERY_DESCRIBE(Healthy, round, load);
};
/// The health endpoint has answered with an error, or the connection has failed.
struct Unhealthy {
  std::uint64_t round = 0;
  Status status{};
  ORRERY_DESCRIBE(Unhealthy, round, status);
};

using BalancerWire = std::variant<Request, Served, Healthy, Unhealthy, Cancel, monitoring::Standing>;
using BackendWire = std::variant<Serve, Check, monitoring::Recycle, failover::Answer, failover::Announce>;
using ClientWire = std::variant<Response>;

}  // namespace orrery::balancing
