// A client of the workload, or an operator: a thin shell around a Caller and the orders given to monitors.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "algorithms/failover/protocol/caller.hpp"
#include "algorithms/failover/protocol/operators.hpp"
#include "algorithms/process/process.hpp"

namespace orrery::failover {

struct ClientFace {
  std::uint32_t pending = 0;
  NodeId primary = no_node;  ///< of the first shard, as it knows
  ORRERY_DESCRIBE_AS("FailoverClient", ClientFace, pending, primary);
};
struct ClientState {
  Caller caller;
  Orders orders;
  std::optional<Monotonic> armed;  ///< when the timer is due, if it is set
  ORRERY_DESCRIBE_AS("FailoverClientState", ClientState, caller, orders, armed);
};

class Client final : public ProcessOf<Client, ClientWire> {
 public:
  static constexpr TimerId due_timer{0};

  explicit Client(std::shared_ptr<const Config> config) : config_(std::move(config)) {}
  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  void on_operation(Context& context, const Operation& operation) override;
  void on(Context& context, NodeId from, const Answer& answer);
  void on(Context& context, NodeId from, const Announce& announce);
  void on(Context& context, NodeId from, const TransferDone& done);
  [[nodiscard]] ClientFace face() const {
    return {state.caller.pending(), state.caller.routes.empty() ? no_node : state.caller.routes.front().primary};
  }

  ClientState state;

 private:
  void arm(Context& context);

  std::shared_ptr<const Config> config_;
};

}  // namespace orrery::failover
