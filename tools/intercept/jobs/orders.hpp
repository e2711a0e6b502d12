// What the coordinator of a run wants a node to do. A node can act only while it handles an event, so orders wait here
// until it has been woken.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/types.hpp"

namespace orrery::programs {

/// Identifies a command that runs in a node beside its main command. Never 0.
using Ticket = std::uint32_t;

struct Order {
  enum class Kind : std::uint8_t {
    start,           ///< the main command
    stop,            ///< kill all processes, for good
    announce_ready,  ///< `name` says how that was found out
    run_check,       ///< `line` is a readiness check
    run_test,        ///< `line` is the test command `name`
    run_fault,       ///< `line` is the command of the exec fault `name`
    kill_command,
  };
  Kind kind{};
  Ticket ticket = 0;
  std::string line{};
  std::string name{};
};

class Orders {
 public:
  void add(NodeId node, Order order) {
    pending_[node].push_back(std::move(order));
    to_wake_.push_back(node);
  }
  /// Adds an order that runs a command, and returns its ticket.
  Ticket run(NodeId node, Order::Kind kind, std::string line, std::string name = {}) {
    add(node, {kind, ++last_ticket_, std::move(line), std::move(name)});
    return last_ticket_;
  }
  [[nodiscard]] std::vector<Order> take(NodeId node) {
    auto entry = pending_.extract(node);
    return entry ? std::move(entry.mapped()) : std::vector<Order>();
  }
  [[nodiscard]] std::vector<NodeId> take_nodes_to_wake() { return std::exchange(to_wake_, {}); }

 private:
  std::map<NodeId, std::vector<Order>> pending_;
  std::vector<NodeId> to_wake_;
  Ticket last_ticket_ = 0;
};

}  // namespace orrery::programs
