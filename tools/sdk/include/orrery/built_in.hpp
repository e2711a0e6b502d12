// Orrery's own Raft and lease lock, as nodes of an orrery::Test:
//
//     test.nodes("server", 3, orrery::Replicated(Counter{})).node("locks", orrery::LeaseServer());
//
// The manual's page "Use Orrery's Raft and lock in a test" describes them.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "algorithms/node/any_machine.hpp"
#include "algorithms/node/behavior.hpp"

namespace orrery {
namespace detail {

[[nodiscard]] Behavior raft_behavior(std::shared_ptr<const AnyMachine> initial);
[[nodiscard]] Behavior lease_server_behavior();
/// Gives an empty message after the timeout.
Task<Message> submit_command(Node& node, const void* machine, Message command, Duration timeout, CallSite site);

template <class Result>
Task<std::optional<Result>> result_of(Task<Message> submitted) {
  const Message result = co_await submitted;
  co_return result.empty() ? std::nullopt : std::optional(*result.as<Result>());
}

}  // namespace detail

/// The code of a group of Raft servers. Each has a copy of the state machine, which has `Result apply(const Command&)`
/// for each type of command. It is a struct with ORRERY_DESCRIBE, or any copyable class with `std::string snapshot()
/// const` and `void restore(const std::string&)`.
template <class Machine>
class Replicated {
 public:
  explicit Replicated(Machine initial) : initial_(std::move(initial)) {}
  [[nodiscard]] detail::Behavior orrery_behavior() const {
    return detail::raft_behavior(std::make_shared<detail::MachineOf<Machine>>(initial_));
  }

 private:
  Machine initial_;
};

/// Finds the leader, and gives the result of the command, which is applied once however often it must be sent. After
/// the timeout it gives nothing, and the command may still be applied at any later time.
template <class Machine, class Command>
auto submit(Node& node, Command&& command, Duration timeout, detail::CallSite site = detail::CallSite::current()) {
  using Plain = std::remove_cvref_t<Command>;
  if constexpr (detail::AppliesCommand<Machine, Plain>) {
    static_cast<void>(&detail::is_command_of<Machine, Plain>);
    return detail::result_of<detail::ResultOf<Machine, Plain>>(
        detail::submit_command(node, &detail::machine_tag<Machine>,
                               detail::used_as<detail::Use::record>(std::forward<Command>(command)), timeout, site));
  } else {
    static_assert(std::is_void_v<Machine>,
                  "the state machine needs `Result apply(const Command&)` for this command, where Result is a struct "
                  "with ORRERY_DESCRIBE");
    return detail::result_of<Plain>(detail::submit_command(node, nullptr, {}, timeout, site));
  }
}

/// The code of one node that grants leases on named locks, and keeps them on its disk.
struct LeaseServer {
  [[nodiscard]] static detail::Behavior orrery_behavior() { return detail::lease_server_behavior(); }
};

struct Lease {
  std::string lock;
  std::uint64_t token = 0;    ///< the fencing token: every later grant has a higher one
  Duration expires{};         ///< by Node::now(); until then no other client gets the lock
  std::uint64_t attempt = 0;  ///< identifies it in release()
  ORRERY_DESCRIBE(Lease, lock, token, expires, attempt);
};

/// Waits for the lock, and gives nothing after the timeout.
Task<std::optional<Lease>> acquire(Node& node, std::string_view lock, Duration length, Duration timeout,
                                   detail::CallSite site = detail::CallSite::current());
/// Sends one request. If that is lost, the lock is free when the lease has expired.
void release(Node& node, const Lease& lease);

}  // namespace orrery
