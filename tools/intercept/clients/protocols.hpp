// The protocols of built-in clients: how a request is encoded and how a response is interpreted.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "algorithms/process/message.hpp"
#include "algorithms/process/operation.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

/// The server has not executed the request, and names the one that will: MOVED or ASK in Redis Cluster.
struct Redirect {
  std::string host;  ///< an address or a name; empty: the same host
  std::uint16_t port = 0;
  std::string preface{};  ///< a request that has to precede the repeated one, and has a response of its own
};

struct ServiceAnswer {
  Outcome outcome{};
  Message result{};
  bool closes = false;  ///< the server accepts no more requests on this connection
  std::optional<Redirect> redirect{};
};

/// The port to which built-in clients connect.
[[nodiscard]] std::uint16_t port_of(const Options& options);
/// The first request of a client, which checks whether the server accepts requests; empty if every server does.
[[nodiscard]] std::string greeting_for(const Options& options);
/// Consumes the response to the greeting and returns whether the server accepts requests; nothing if it is incomplete.
[[nodiscard]] std::optional<bool> take_greeting(const Options& options, std::string& came);
/// Encodes a request. Returns an empty string if the service has no such command.
[[nodiscard]] std::string request_for(const Options& options, const Message& command, NodeId client);
/// Consumes one response from the received bytes; returns nothing if it is incomplete. `ended`: the server has closed
/// the connection.
[[nodiscard]] std::optional<ServiceAnswer> take_answer(const Options& options, const Message& command,
                                                       std::string& came, bool ended = false);

}  // namespace orrery::programs
