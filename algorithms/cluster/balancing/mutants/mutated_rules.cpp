// The seeded bugs of balancing. Each overrides the rule that it breaks.
#include <limits>
#include <numeric>

#include "algorithms/cluster/balancing/mutants/mutants.hpp"
#include "algorithms/cluster/balancing/protocol/backend.hpp"
#include "algorithms/cluster/balancing/protocol/balancer.hpp"
#include "algorithms/cluster/balancing/protocol/rules.hpp"

namespace orrery::balancing {
namespace {

/// In the order of mutant_specs().
enum class Mutant : std::uint8_t {
  wrr_total_kept,
  active_kept_on_error,
  ejects_everybody,
  ejected_still_picked,
  retries_unbounded,
  silence_is_health,
  late_check_counts,
  one_good_check,
  slow_start_ignored,
  panic_ignored,
  circuit_ignored,
  bound_ignored,
  answers_twice,
  refusal_leaks_server,
  errors_outlive_ejection,
  ejection_cut_short,
  identity_lost,
  refusal_is_final,
  answers_in_order,
  check_of_any_round,
  leaver_in_panic,
  leaver_cut_off,
  repeated_command_unanswered,
  error_reply_retried,
  backend_tried_twice,
  failed_check_repeated,
};

class MutatedRules final : public Rules {
 public:
  explicit MutatedRules(std::uint64_t mutants) : mutants_(mutants) {}

  [[nodiscard]] std::int64_t counter_after_choice(std::int64_t counter, std::int64_t total_weight) const override {
    return on(Mutant::wrr_total_kept) ? counter : Rules::counter_after_choice(counter, total_weight);
  }
  [[nodiscard]] bool is_below_cap(std::uint64_t active, std::uint64_t cap) const override {
    return on(Mutant::bound_ignored) || Rules::is_below_cap(active, cap);
  }
  [[nodiscard]] std::vector<Slot> pool(const BalancerState& state) const override {
    if (!on(Mutant::leaver_in_panic)) return Rules::pool(state);
    std::vector<Slot> all(state.watched.size());
    std::iota(all.begin(), all.end(), Slot{0});
    return all;
  }
  [[nodiscard]] bool is_usable(bool is_up, bool is_ejected) const override {
    return on(Mutant::ejected_still_picked) ? is_up : Rules::is_usable(is_up, is_ejected);
  }
  [[nodiscard]] bool panics(std::uint64_t available, std::uint64_t all, Ratio threshold) const override {
    return !on(Mutant::panic_ignored) && Rules::panics(available, all, threshold);
  }
  [[nodiscard]] bool starts_slowly(Duration window) const override {
    return !on(Mutant::slow_start_ignored) && Rules::starts_slowly(window);
  }
  [[nodiscard]] bool answers_check(std::uint64_t replied, std::uint64_t round) const override {
    return on(Mutant::check_of_any_round) || Rules::answers_check(replied, round);
  }
  [[nodiscard]] bool repeats_failed_check() const override { return on(Mutant::failed_check_repeated); }
  [[nodiscard]] bool is_in_time(bool is_open, Duration took, Duration timeout) const override {
    return on(Mutant::late_check_counts) || Rules::is_in_time(is_open, took, timeout);
  }
  [[nodiscard]] std::uint32_t checks_to_change(bool is_up, const HealthOptions& options) const override {
    if (is_up && on(Mutant::silence_is_health)) return std::numeric_limits<std::uint32_t>::max();
    return !is_up && on(Mutant::one_good_check) ? 1 : Rules::checks_to_change(is_up, options);
  }
  [[nodiscard]] bool may_eject(std::uint64_t ejected, std::uint64_t limit) const override {
    return on(Mutant::ejects_everybody) || Rules::may_eject(ejected, limit);
  }
  [[nodiscard]] bool is_ejection_over(Duration elapsed, Duration length) const override {
    return on(Mutant::ejection_cut_short) || Rules::is_ejection_over(elapsed, length);
  }
  void readmit(OutlierHost& host) const override {
    if (!on(Mutant::errors_outlive_ejection)) return Rules::readmit(host);
    host.ejected = false;
  }
  [[nodiscard]] bool circuit_admits(std::uint64_t active, std::uint64_t limit) const override {
    return on(Mutant::circuit_ignored) || Rules::circuit_admits(active, limit);
  }
  [[nodiscard]] bool is_failure(Status status, const RetryOptions& options) const override {
    return (on(Mutant::error_reply_retried) && is_error_reply(status)) || Rules::is_failure(status, options);
  }
  [[nodiscard]] std::span<const Slot> avoided(std::span<const Slot> failed,
                                              const RetryOptions& options) const override {
    return on(Mutant::backend_tried_twice) ? failed.last(1) : Rules::avoided(failed, options);
  }
  [[nodiscard]] bool budget_admits(std::uint64_t retries, std::uint64_t requests,
                                   const RetryOptions& options) const override {
    return on(Mutant::retries_unbounded) || Rules::budget_admits(retries, requests, options);
  }
  [[nodiscard]] std::optional<AttemptId> attempt_answered(const BalancerState& state, Slot from,
                                                          const Served& response) const override {
    if (on(Mutant::leaver_cut_off) && !state.watched[from].pooled) return std::nullopt;
    const std::optional<AttemptId> answered = Rules::attempt_answered(state, from, response);
    if (answered && on(Mutant::answers_in_order))
      for (std::uint64_t i = 0; i < state.attempts.size(); ++i)
        if (state.attempts[i].live && state.attempts[i].slot == from) return state.first + i;
    return answered;
  }
  void release(Hosts& hosts, Slot slot, Status status) const override {
    if (status == Status::ok || !on(Mutant::active_kept_on_error)) Rules::release(hosts, slot, status);
  }
  [[nodiscard]] bool answers_client(bool will_retry) const override {
    return on(Mutant::answers_twice) || Rules::answers_client(will_retry);
  }
  void confirm_command(Context& context, NodeId client, Serial serial, bool has_changed) const override {
    if (has_changed || !on(Mutant::repeated_command_unanswered))
      Rules::confirm_command(context, client, serial, has_changed);
  }
  void reject(Context& context, BackendState& state, NodeId balancer, AttemptId attempt) const override {
    if (on(Mutant::refusal_leaks_server)) ++state.busy;
    Rules::reject(context, state, balancer, attempt);
  }
  void identify(failover::CallRequest& call, NodeId client, Serial operation) const override {
    if (!on(Mutant::identity_lost)) Rules::identify(call, client, operation);
  }
  [[nodiscard]] Outcome outcome_of_failure(bool is_fetch, Status status) const override {
    const bool is_refusal = status == Status::refused || status == Status::overloaded;
    return is_refusal && on(Mutant::refusal_is_final) ? Outcome::fail : Rules::outcome_of_failure(is_fetch, status);
  }

 private:
  [[nodiscard]] bool on(Mutant mutant) const { return mutants_.on(mutant); }

  Mutants<Mutant> mutants_;
};

}  // namespace

std::shared_ptr<const Rules> rules_with(std::uint64_t mutants) {
  if (mutants == 0) return std::make_shared<const Rules>();
  return std::make_shared<const MutatedRules>(mutants);
}

}  // namespace orrery::balancing
