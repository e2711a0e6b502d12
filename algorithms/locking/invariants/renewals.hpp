// The invariant that a holder that no fault reaches keeps its lock. A fault reaches a client as a late timer, or as a
// reply that is missing, slow or negative. All of these show in the client's own events, by its own clock.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/locking/invariants/claims.hpp"

namespace orrery::locking {

/// Checks one client from its start until it crashes.
class RenewalChecker {
 public:
  void on_step(const LockStep& step, const ClientTimes& times);

 private:
  /// A request that starts or renews a lease or a session.
  struct Request {
    NodeId server;
    std::uint64_t session = 0;
    std::uint64_t number = 0;
    Monotonic due{};  ///< a later reply is slow
    bool may_be_refused = false;
  };
  struct Timer {
    TimerId id;
    Monotonic due;
  };

  void on_send(const Send& send, Monotonic due);
  void on_message(const LockStep& step);
  /// Removes and returns the request that this reply answers.
  std::optional<Request> answer(NodeId server, std::uint64_t session, std::uint64_t number);
  void forget(TimerId timer);

  std::vector<Request> requests_;
  std::vector<Timer> timers_;
  NodeId leader_ = no_node;  ///< the server that last granted a request; a redirect to it is no sign of a fault
  Monotonic last_fault_ = Monotonic::min();
};

}  // namespace orrery::locking
