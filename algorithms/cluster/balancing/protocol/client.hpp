// A client of the balancers. Each attempt at a request has its own timeout; then the client asks again, as far as the
// workload's retries allow, or gives up. It may have many requests under way: an open loop sends as its schedule says,
// whether answers come or not, and that is what makes overload dangerous.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "algorithms/cluster/balancing/protocol/messages.hpp"
#include "algorithms/cluster/balancing/protocol/options.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/retry_window.hpp"

namespace orrery::balancing {

struct ClientFace {
  std::uint32_t pending = 0;  ///< requests under way
  NodeId balancer = no_node;  ///< whom it asks
  ORRERY_DESCRIBE_AS("BalancedClientFace", ClientFace, pending, balancer);
};

/// A request under way.
struct Pending {
  OperationId operation{};
  Serial serial{};    ///< of the last attempt
  Serial identity{};  ///< of the first
  std::uint64_t key = 0;
  Message command;  ///< nothing: a fetch
  std::uint32_t attempts = 1;
  bool backing_off = false;  ///< the next attempt is at `due`; else the last one is given up then
  Monotonic due{};
  Duration timeout{};  ///< of each attempt
  std::uint32_t attempts_max = 1;
  Duration backoff{};
  std::optional<Ratio> budget;
  NodeId only = no_node;  ///< asks nobody else
  NodeId asked = no_node;  ///< in the last attempt
  ORRERY_DESCRIBE_AS("PendingRequest", Pending, operation, serial, identity, key, command, attempts, backing_off, due,
                     timeout, attempts_max, backoff, budget, only, asked);
};

struct ClientState {
  Serial serial{};
  NodeId balancer = no_node;
  Serial trusted{};                             ///< the last attempt before `balancer` was chosen or last responded
  RetryWindow asked;                            ///< of requests that have a budget
  std::map<Serial, Pending> pending;            ///< by the serial of the last attempt
  std::set<std::pair<Monotonic, Serial>> dues;  ///< the same requests, by `due`
  std::optional<Monotonic> armed;               ///< when the timer is due, if it is set
  ORRERY_DESCRIBE_AS("BalancedClientState", ClientState, serial, balancer, trusted, asked, pending, dues, armed);
};

class Client final : public ProcessOf<Client, ClientWire> {
 public:
  static constexpr TimerId due_timer{0};

  /// REQUIRES: config is not null and has balancers.
  Client(std::shared_ptr<const Config> config, NodeId balancer) : config_(std::move(config)), first_(balancer) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  void on_operation(Context& context, const Operation& operation) override;
  void on(Context& context, NodeId from, const Response& response);

  [[nodiscard]] ClientFace face() const { return {static_cast<std::uint32_t>(state.pending.size()), state.balancer}; }

  ClientState state;

 private:
  void ask(Context& context, Pending& pending);
  /// The attempt has failed: asks again, now or later. False: that is not allowed, and the request has failed.
  bool ask_again(Context& context, Pending& pending);
  void remember(Pending pending);
  /// REQUIRES: that is the last attempt of a pending request.
  [[nodiscard]] Pending take(Serial serial);
  void arm(Context& context);
  void next_balancer();

  std::shared_ptr<const Config> config_;
  NodeId first_;
};

}  // namespace orrery::balancing
