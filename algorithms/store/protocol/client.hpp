// A client of the sharded store. It asks one router at a time and says honestly how an operation ended. Asking again is
// safe only as long as the router remembers what it was asked: a question bears the router's boot, a router that has
// started anew refuses it, and then nobody knows whether a put took effect.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "algorithms/process/process.hpp"
#include "algorithms/store/protocol/messages.hpp"
#include "algorithms/store/protocol/options.hpp"

namespace orrery::store {

struct ClientFace {
  kv::Serial serial{};
  bool pending = false;
  NodeId router = no_node;
  ORRERY_DESCRIBE_AS("StoreClientFace", ClientFace, serial, pending, router);
};

/// The operation that waits for its answer.
struct Asking {
  OperationId operation{};
  Message command;
  NodeId whom = no_node;
  NodeId only = no_node;         ///< asks nobody else
  std::uint64_t asked_boot = 0;  ///< it may have been carried out in this boot of the router; 0: in none
  Monotonic deadline{};
  std::uint32_t attempts = 1;
  std::uint32_t attempts_max = 0;  ///< 0: as often as time allows
  Duration backoff{};
  bool backing_off = false;
  std::optional<Ratio> budget;  ///< how many retries there may be for each request; none: any number
  ORRERY_DESCRIBE(Asking, operation, command, whom, only, asked_boot, deadline, attempts, attempts_max, backoff,
                  backing_off, budget);
};

struct ClientState {
  kv::SessionId session{};
  kv::Serial serial{};
  NodeId router = no_node;
  std::uint64_t boot = 0;  ///< of that router; 0: not known
  std::uint64_t retries = 0;
  std::optional<Asking> asking;
  ORRERY_DESCRIBE_AS("StoreClientState", ClientState, session, serial, router, boot, retries, asking);
};

class Client final : public ProcessOf<Client, ClientWire> {
 public:
  static constexpr TimerId retry_timer{0};

  /// REQUIRES: config is not null and has a router.
  Client(std::shared_ptr<const Config> config, NodeId router) : config_(std::move(config)), first_router_(router) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  /// REQUIRES: the operation before has ended.
  void on_operation(Context& context, const Operation& operation) override;
  void on(Context& context, NodeId from, const Answer& answer);

  [[nodiscard]] ClientFace face() const { return {state.serial, state.asking.has_value(), state.router}; }

  ClientState state;

 private:
  void ask(Context& context);
  void wait(Context& context, Duration patience);
  void finish(Context& context, Outcome outcome, Message result = {});
  void next_router();

  std::shared_ptr<const Config> config_;
  NodeId first_router_;
};

}  // namespace orrery::store
