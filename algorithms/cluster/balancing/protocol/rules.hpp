// The decisions that the promises of load balancing depend on, each with its reason. Rules are virtual only so that a
// test can replace one with a bug.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "algorithms/cluster/balancing/protocol/messages.hpp"
#include "algorithms/cluster/balancing/protocol/types.hpp"
#include "algorithms/process/context.hpp"

namespace orrery::failover {
struct CallRequest;
}  // namespace orrery::failover

namespace orrery::balancing {

struct BackendState;
struct BalancerState;
struct HealthOptions;
struct OutlierHost;
struct RetryOptions;

class Rules {
 public:
  virtual ~Rules() = default;

  /// Smooth weighted round robin: the chosen backend pays for what all gained, so the counters add up to 0.
  [[nodiscard]] virtual std::int64_t counter_after_choice(std::int64_t counter, std::int64_t total_weight) const {
    return counter - total_weight;
  }
  /// Bounded loads: a hot key overflows to the next backend on the ring.
  [[nodiscard]] virtual bool is_below_cap(std::uint64_t active, std::uint64_t cap) const { return active < cap; }
  /// The backends that operators have put in service. Even panic mode uses no others.
  [[nodiscard]] virtual std::vector<Slot> pool(const BalancerState& state) const;
  /// A backend can pass its health checks and still fail every request.
  [[nodiscard]] virtual bool is_usable(bool is_up, bool is_ejected) const { return is_up && !is_ejected; }
  /// With so few available, either the checks are wrong or those few would be overrun (Envoy's panic threshold).
  [[nodiscard]] virtual bool panics(std::uint64_t available, std::uint64_t all, Ratio threshold) const {
    return available * 1'000'000'000 < all * static_cast<std::uint64_t>(threshold.parts_per_billion);
  }
  /// A backend that returns has cold caches, and looks idle to a policy that compares loads.
  [[nodiscard]] virtual bool starts_slowly(Duration window) const { return window > Duration(0); }

  /// A reply to an earlier health check says nothing about the backend now.
  [[nodiscard]] virtual bool answers_check(std::uint64_t replied, std::uint64_t round) const {
    return replied == round;
  }
  /// A backend that is too slow for a health check is too slow for requests.
  [[nodiscard]] virtual bool is_in_time(bool is_open, Duration took, Duration timeout) const {
    return is_open && took <= timeout;
  }
  /// Checks follow the interval. A refusal comes at once, so repeating the check would be a busy loop.
  [[nodiscard]] virtual bool repeats_failed_check() const { return false; }
  /// How many checks in a row change a backend's health. More than one keeps it from flapping.
  [[nodiscard]] virtual std::uint32_t checks_to_change(bool is_up, const HealthOptions& options) const;
  /// A fault that affects all backends must not eject them all.
  [[nodiscard]] virtual bool may_eject(std::uint64_t ejected, std::uint64_t limit) const { return ejected < limit; }
  [[nodiscard]] virtual bool is_ejection_over(Duration elapsed, Duration length) const { return elapsed >= length; }
  /// The errors that caused an ejection do not count toward the next one.
  virtual void readmit(OutlierHost& host) const;

  /// The circuit breaker bounds the work that slow backends can accumulate.
  [[nodiscard]] virtual bool circuit_admits(std::uint64_t active, std::uint64_t limit) const { return active < limit; }
  /// Whether an attempt counts against its backend, and may be retried. An error reply can be the right answer.
  [[nodiscard]] virtual bool is_failure(Status status, const RetryOptions& options) const;
  /// Which of the backends that have failed a request, in their order, its retry should skip. REQUIRES: there is one.
  [[nodiscard]] virtual std::span<const Slot> avoided(std::span<const Slot> failed, const RetryOptions& options) const;
  /// Unlimited retries multiply the load just when the backends can least bear it.
  [[nodiscard]] virtual bool budget_admits(std::uint64_t retries, std::uint64_t requests,
                                           const RetryOptions& options) const;
  /// The active attempt that a response completes, if any. Responses arrive in any order, also from earlier boots.
  [[nodiscard]] virtual std::optional<AttemptId> attempt_answered(const BalancerState& state, Slot from,
                                                                  const Served& response) const;
  /// An attempt stops counting as load, whatever its status.
  virtual void release(Hosts& hosts, Slot slot, Status) const {
    --hosts.all[slot].active;
    --hosts.active;
  }
  /// A client sees only the last attempt.
  [[nodiscard]] virtual bool answers_client(bool will_retry) const { return !will_retry; }
  /// Confirms a join or leave once it is on disk. One that changes nothing may be a retry whose reply was lost.
  virtual void confirm_command(Context& context, NodeId client, Serial serial, bool has_changed) const;

  /// A request that a full backend rejects occupies no worker.
  virtual void reject(Context& context, BackendState&, NodeId balancer, AttemptId attempt) const {
    context.send_now(balancer, Served{attempt, Status::overloaded, {}});
  }
  /// The store deduplicates by the client's boot and operation (process/boot_id.hpp), whichever backend calls it.
  virtual void identify(failover::CallRequest& call, NodeId client, Serial operation) const;
  /// A refusal concerns one copy of a command, and the network may deliver another. A fetch changes nothing.
  [[nodiscard]] virtual Outcome outcome_of_failure(bool is_fetch, Status) const {
    return is_fetch ? Outcome::fail : Outcome::unknown;
  }
};

}  // namespace orrery::balancing
