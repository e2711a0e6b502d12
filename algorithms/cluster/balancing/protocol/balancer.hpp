// A balancer: it takes requests from clients, picks a backend for each attempt, and answers. Around the pick stands all
// that keeps a cluster up: health checks, ejection of outliers, a circuit breaker with a queue before it, repeats
// within a budget, slow start, and panic, when so few backends seem to be well that the checks are not believed.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <ranges>
#include <vector>

#include "algorithms/cluster/balancing/protocol/facts.hpp"
#include "algorithms/cluster/balancing/protocol/messages.hpp"
#include "algorithms/cluster/balancing/protocol/options.hpp"
#include "algorithms/cluster/monitoring/protocol/heard.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/process/tcp_server.hpp"

namespace orrery::balancing {

enum class BalancerRole : std::uint8_t {
  balancing,
  panicking,  ///< picks among all backends
};

struct BalancerFace {
  BalancerRole role{};
  std::uint32_t available = 0;  ///< backends that are up and not ejected
  std::uint32_t down = 0;       ///< by health checks or the word of a monitor
  std::uint32_t ejected = 0;    ///< as outliers
  bool open = false;            ///< the circuit breaker: whoever comes is refused
  ORRERY_DESCRIBE(BalancerFace, role, available, down, ejected, open);
};

/// A request of a client, until it is answered.
struct Taken {
  NodeId client = no_node;
  Serial serial{};
  Serial operation{};
  std::uint64_t key = 0;
  Message command;
  std::vector<Slot> failed;  ///< the backends of its earlier attempts
  Monotonic since{};         ///< taken then
  ORRERY_DESCRIBE_AS("TakenRequest", Taken, client, serial, operation, key, command, failed, since);
};
/// An attempt at a backend. One that has ended stays until all before it have; so the first is always live.
struct Attempt {
  Taken request;
  Slot slot = 0;
  Monotonic begun{};
  bool live = false;
  ORRERY_DESCRIBE_AS("BalancerAttempt", Attempt, request, slot, begun, live);
};
/// An attempt whose connection was refused. It stays active until its request may be retried.
struct Reconnect {
  AttemptId attempt{};
  Monotonic due{};
  ORRERY_DESCRIBE_AS("BalancerReconnect", Reconnect, attempt, due);
};
/// What the balancer knows of one backend's health.
struct Watched {
  Health health;
  monitoring::Heard word;  ///< of its monitor
  std::uint64_t round = 0;  ///< of its last check
  Monotonic checked{};      ///< when that round began
  bool answered = false;    ///< that check
  bool pooled = true;      ///< it is to get requests, as operators have it
  /// When it came back, while its weight still grows.
  std::optional<Monotonic> back;
  ORRERY_DESCRIBE_AS("WatchedBackend", Watched, health, word, round, checked, answered, pooled, back);
};

struct BalancerState {
  AnyPolicy policy;
  Hosts hosts;
  std::vector<Watched> watched;  ///< by slot
  Outliers outliers;
  AttemptId first{};  ///< of `attempts`
  Chunked<Attempt> attempts;
  Chunked<Taken> waiting;
  Chunked<Reconnect> reconnects;  ///< by `due`
  std::uint64_t retries = 0;  ///< attempts under way that repeat another
  std::uint64_t round = 0;    ///< of health checks, the last that has begun. With `spread`, each has one backend
  std::uint64_t ended = 0;    ///< the last round whose time is over
  bool panic = false;
  bool timing = false;            ///< the timer of attempts is set
  std::uint32_t slow_starts = 0;  ///< backends whose weight still grows
  std::uint32_t available = 0;    ///< as the face has them
  std::uint32_t down = 0;
  std::uint32_t ejected = 0;
  ORRERY_DESCRIBE(BalancerState, policy, hosts, watched, outliers, first, attempts, waiting, reconnects, retries, round,
                  ended, panic, timing, slow_starts, available, down, ejected);
};

class Balancer final : public ProcessOf<Balancer, BalancerWire>, public TcpServer {
 public:
  static constexpr TimerId timeout_timer{0};
  static constexpr TimerId check_timer{1};
  static constexpr TimerId check_end_timer{2};
  static constexpr TimerId sweep_timer{3};
  static constexpr TimerId word_timer{4};
  static constexpr TimerId reconnect_timer{5};

  /// REQUIRES: config is not null and has backends.
  Balancer(std::shared_ptr<const Config> config, NodeId self);

  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  void on(Context& context, NodeId from, const Request& request);
  void on(Context& context, NodeId from, const Served& served);
  void on(Context& context, NodeId from, const Healthy& healthy);
  void on(Context& context, NodeId from, const Unhealthy& unhealthy);
  void on(Context& context, NodeId from, const Cancel& cancel);
  void on(Context& context, NodeId from, const monitoring::Standing& standing);

  [[nodiscard]] BalancerFace face() const;

  BalancerState state;

 private:
  [[nodiscard]] const Rules& rules() const { return *config_->rules; }
  [[nodiscard]] const Options& options() const { return *options_; }

  // balancer.cpp: requests and attempts
  [[nodiscard]] std::vector<Send> resets() const override;
  [[nodiscard]] Message refusal(const Message& message) const override;
  void dispatch(Context& context, Taken request);
  [[nodiscard]] std::optional<Slot> choose_backend(Context& context, const Taken& request);
  /// Whether an attempt whose connection was refused must wait before it is retried.
  [[nodiscard]] bool delays_retry(const Attempt& attempt) const;
  void reconnect(Context& context);
  /// `result`: of the request's command, if it was done.
  void conclude(Context& context, AttemptId id, Status status, const Message& result = {});
  [[nodiscard]] bool may_retry(Context& context, const Taken& request) const;
  void let_in(Context& context);
  /// `backend`: the place of the last that was asked, from 1; 0: none was.
  void answer(Context& context, const Taken& request, Status status, std::uint32_t backend, const Message& result = {});
  void refuse(Context& context, const Taken& request, RefusalCause cause);
  void time_out(Context& context);
  /// Refuses those that have waited for as long as an attempt may take.
  void give_up_waiting(Context& context);
  [[nodiscard]] std::uint64_t in_flight() const { return state.hosts.active + state.waiting.size(); }

  // balancer_watch.cpp: who may be picked
  void begin_checks(Context& context);
  /// Ends the oldest round that is under way.
  void end_checks(Context& context);
  void set_check_end_timer(Context& context) const;
  /// The backends that a round checks.
  [[nodiscard]] std::ranges::iota_view<Slot, Slot> slots_in(std::uint64_t round) const;
  /// Takes the reply to a check, unless it is late or repeated.
  [[nodiscard]] bool accept_reply(const Context& context, Slot slot, std::uint64_t round);
  void note_check(Context& context, Slot slot, Status status);
  void sweep(Context& context);
  void tell_ejected(Context& context, Slot slot, EjectionCause cause);
  void readmit(Context& context, Slot slot);
  void came_back(Context& context, Slot slot);
  void choose_candidates(Context& context);
  void let_weights_grow(Context& context);
  void change_word(Context& context, Slot slot, bool was_available, bool expired);
  void expire_words(Context& context);
  /// Whether the request is an operator's, and so was carried out here.
  bool take_order(Context& context, NodeId from, const Request& request);
  [[nodiscard]] bool up(Slot slot) const;
  [[nodiscard]] bool available(Slot slot) const;

  std::shared_ptr<const Config> config_;
  const Options* options_;  // in config_
  PolicyConfig policy_;
};

}  // namespace orrery::balancing
