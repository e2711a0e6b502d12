// A backend: a queue in front of so many servers, whose service takes simulated time. It may be sick in ways that
// health checks don't see: slow (the fault `slow` stretches its service), erring (it answers at once, with errors),
// half open (its requests are lost on the way, its checks are not), cold (slow after a boot). Behind it may stand a
// store: what a request commands it asks of that, once the service is done, and the server waits for the answer. While
// its process is dead and its machine is not, its connections are reset and refused.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "algorithms/cluster/balancing/protocol/messages.hpp"
#include "algorithms/cluster/balancing/protocol/options.hpp"
#include "algorithms/cluster/monitoring/protocol/metrics.hpp"
#include "algorithms/failover/protocol/caller.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/process/tcp_server.hpp"

namespace orrery::balancing {

enum class BackendRole : std::uint8_t {
  idle,
  serving,  ///< somebody is served, and whoever comes is served at once or queues
  full,     ///< whoever comes is refused
};

struct BackendFace {
  BackendRole role{};
  std::uint32_t busy = 0;    ///< requests that are served
  std::uint64_t queued = 0;  ///< requests that wait
  ORRERY_DESCRIBE(BackendFace, role, busy, queued);
};

/// How long a job takes that takes a warm backend `takes`, `since` its boot. What that adds is at most
/// Spread::kLongest. REQUIRES: takes and since are not negative; check_options() has passed.
[[nodiscard]] Duration while_cold(Duration takes, Duration since, const WarmUpOptions& warm_up);

/// A request at a backend, or a check that waits like one. no_node: none.
struct Job {
  NodeId balancer = no_node;
  AttemptId attempt{};
  std::uint64_t check = 0;  ///< its round; 0: a request
  NodeId client = no_node;  ///< of a command: whose it is
  Serial operation{};       ///< likewise
  Message command;          ///< for the store; empty: the backend does it all
  std::uint64_t call = 0;   ///< of the store, under way; 0: none
  ORRERY_DESCRIBE_AS("BackendJob", Job, balancer, attempt, check, client, operation, command, call);
};

struct BackendState {
  std::vector<Job> serving;  ///< by server
  std::uint32_t busy = 0;
  Chunked<Job> queue;
  monitoring::NodeMetrics metrics;
  bool away = false;               ///< it starts again, and refuses connections
  Monotonic started{};             ///< it boots, or is back from having started again
  failover::Caller caller;         ///< of the store, if there is one
  std::uint64_t calls = 0;         ///< that it has begun
  std::optional<Monotonic> armed;  ///< when the caller's timer is due, if it is set
  ORRERY_DESCRIBE(BackendState, serving, busy, queue, metrics, away, started, caller, calls, armed);
};

class Backend final : public ProcessOf<Backend, BackendWire>, public TcpServer {
 public:
  static constexpr TimerId measure_timer{1000};
  static constexpr TimerId back_timer{1001};
  static constexpr TimerId rotate_timer{1002};
  static constexpr TimerId call_timer{1003};

  /// Timer i below 1000: server i has done its job. REQUIRES: config is not null and has the slot.
  Backend(std::shared_ptr<const Config> config, Slot slot) : config_(std::move(config)), slot_(slot) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  void on(Context& context, NodeId from, const Serve& serve);
  void on(Context& context, NodeId from, const Check& check);
  void on(Context& context, NodeId from, const monitoring::Recycle& recycle);
  void on(Context& context, NodeId from, const failover::Answer& answer);
  void on(Context& context, NodeId from, const failover::Announce& announce);

  [[nodiscard]] BackendFace face() const;

  BackendState state;

 private:
  [[nodiscard]] const Options& options() const { return config_->backend_options[slot_]; }
  [[nodiscard]] std::vector<Send> resets() const override;
  [[nodiscard]] Message refusal(const Message& message) const override;
  /// Whether it fails this one of the `target`, which is requests or checks.
  [[nodiscard]] bool errs(Context& context, ErrorTarget target) const;
  /// False: the queue is full.
  bool take(Context& context, Job job);
  void report(Context& context, NodeId balancer, std::uint64_t round);
  void begin(Context& context, std::uint32_t server, Job job);
  /// The server is free again: its job is answered, and the next one begun.
  void end(Context& context, std::uint32_t server, Status status, const Message& result);

  // backend_store.cpp: what it can't do by itself
  void call_store(Context& context, std::uint32_t server);
  void end_call(Context& context, const failover::Ended& ended);
  void wake_caller(Context& context);
  void arm_caller(Context& context);

  // backend_metrics.cpp: what it measures of itself, and what comes of it
  void start_metrics(Context& context, const Durable& durable);
  void measure(Context& context);
  void note_busy(Context& context);
  /// A request was served: what that costs, and whether it could be written down.
  [[nodiscard]] Status finish_work();
  /// A request is held, or memory has leaked: whether that was too much.
  bool runs_out(Context& context);
  void restart(Context& context, bool ordered);
  [[nodiscard]] const monitoring::Options& metering() const { return options().monitoring; }
  [[nodiscard]] std::uint64_t held() const { return state.busy + state.queue.size(); }

  std::shared_ptr<const Config> config_;
  Slot slot_;
};

}  // namespace orrery::balancing
