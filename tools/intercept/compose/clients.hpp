// Infers from the command lines of a scenario's nodes which of them clients can connect to, and with which protocol.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/intercept/compose/program_node.hpp"

namespace orrery::tools {

/// Nodes whose protocol the built-in clients support.
struct Store {
  std::string client;                 ///< the value of the system's client option; empty: no such node
  std::uint16_t port = 0;             ///< 0: the protocol's default
  std::string password;               ///< empty: none
  std::vector<std::string> nodes;     ///< the nodes that clients contact
  std::vector<std::string> replicas;  ///< replicas of those nodes
  bool is_one = false;                ///< they hold the same data: all but one refer to another
  bool is_volatile = false;           ///< one of `nodes` is not configured to sync each write, so a crash loses some
  bool has_sentinels = false;         ///< a failover can lose acknowledged writes
};

/// A node that listens with some other protocol.
struct Listener {
  std::string node;
  std::uint16_t port = 0;
  bool is_web_server = false;    ///< going by its port
  bool is_port_guessed = false;  ///< from the addresses that it and other nodes have
};

struct Clients {
  Store store;
  std::vector<Listener> listeners;
  std::vector<std::string> others;  ///< servers that are not part of any store: the application
  std::vector<LeftOut> left_out;    ///< stores that the built-in clients cannot use
};

/// Looks only at servers, not at jobs.
[[nodiscard]] Clients clients_for(const std::vector<ProgramNode>& nodes);

}  // namespace orrery::tools
