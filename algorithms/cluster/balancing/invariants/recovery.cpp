// Counts the outcomes of requests, and lists the timers that recovery can wait for.
#include "algorithms/cluster/balancing/invariants/recovery.hpp"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "algorithms/cluster/balancing/invariants/claims.hpp"
#include "algorithms/failover/invariants/liveness.hpp"

namespace orrery::balancing {
namespace {

constexpr std::uint32_t smallest_sample = 20;

DeadlineTerms balancer_terms(const Options& own, const monitoring::Options& monitoring) {
  DeadlineTerms terms{{own.retry.attempts + 1, "balancer.timeout", own.balancer.timeout}};
  if (own.health.checks)
    terms.push_back({std::max(own.health.healthy, own.health.unhealthy) + 1, "health.interval", own.health.interval});
  if (own.outlier.interval > Duration(0) && !(own.health.checks && own.outlier.check_ends)) {
    terms.push_back({(std::max(own.outlier.longest, own.outlier.base) - Duration(1)) / own.outlier.base + 1,
                     "outlier.base", own.outlier.base});
    terms.push_back({1, "outlier.interval", own.outlier.interval});
  }
  if (own.balancer.policy == PolicyKind::weighted_round_robin && own.balancer.max_fails > 0)
    terms.push_back({2, "balancer.fail_timeout", own.balancer.fail_timeout});
  terms.push_back({1, "slow_start.window", own.slow_start.window});
  if (!own.trust.monitor()) return terms;
  const monitoring::MonitorOptions& monitor = monitoring.monitor;
  const std::int64_t smoothing =
      3'000'000'000 / monitor.weight.parts_per_billion;  // until 5% of an old average is left
  terms.push_back({monitor.stale + own.monitoring.monitor.stale + smoothing, "monitor.interval", monitor.interval});
  terms.push_back({2, "monitor.hold", monitor.hold});
  if (const monitoring::DampingOptions& damping = monitoring.damping; damping.suppress > 0 && damping.penalty > 0)
    terms.push_back({(damping.longest - Duration(1)) / damping.half_life + 1, "damping.half_life", damping.half_life});
  return terms;
}

}  // namespace

/// A request needs four messages. If the network always loses more than 1%, allow for ten.
Recovery::Recovery(const ScenarioDelays& delays) : request_interval_(delays.request_interval) {
  double percent = 100;
  for (int message = 0; message < 10; ++message)
    percent *= 1 - static_cast<double>(delays.loss.parts_per_billion) / 1e9;
  percent_ = std::clamp<std::uint64_t>(static_cast<std::uint64_t>(percent), 1, percent_);
}

void Recovery::follow(const Step& step, const Config& config, Verdicts& verdicts) {
  count_since_faults(step);
  const auto is_request = [](const Message& message) {
    const auto* request = message.as<Request>();
    return request != nullptr && !is_pool_command(request->command);
  };
  const bool is_first = demand_.follow(step, is_request, [&](Outcome outcome) {
    all_.add(outcome == Outcome::ok);
    const bool is_sparse = last_fault_ && step.now - *last_fault_ > std::chrono::seconds(5) && uncounted_.empty();
    const bool has_sample =
        since_faults_.count >= (is_sparse ? 2 : smallest_sample) && since_faults_.count < RecentOutcomes::kept;
    verdicts.hold(Claim::recovers, all_.reach(percent_) || (has_sample && since_faults_.reach(percent_)));
  });
  if (is_first) verdicts.hold(Claim::recovers, false);
  const bool lacks_store = config.store && !all_.reach(percent_) && !failover::may_serve(*config.store, step.world);
  if (lacks_store || !demand_.is_there(step.now - 2 * request_interval_)) verdicts.excuse(Claim::recovers);
}

/// Operations count in the order in which they began, because successes end sooner than timeouts.
void Recovery::count_since_faults(const Step& step) {
  if (step.kind == EventKind::fault) {
    last_fault_ = step.now;
    since_faults_ = {};
    uncounted_.clear();
  }
  if (!last_fault_ || since_faults_.count == RecentOutcomes::kept) return;
  if (const Operation* const operation = step.inputs.operation;
      operation != nullptr && !is_pool_command(operation->command) &&
      since_faults_.count + uncounted_.size() < RecentOutcomes::kept)
    uncounted_.push_back({operation->id, {}});
  for (const Effect& effect : step.effects)
    if (const auto* finish = std::get_if<Finish>(&effect))
      if (const auto begun = std::ranges::find(uncounted_, finish->operation, &Begun::id); begun != uncounted_.end())
        begun->outcome = finish->outcome;
  for (; !uncounted_.empty() && uncounted_.front().outcome; uncounted_.erase(uncounted_.begin()))
    since_faults_.add(uncounted_.front().outcome == Outcome::ok);
}

std::string Recovery::summary() const {
  return fmt::format("of the last {} operations, {} succeeded", all_.count, all_.succeeded.count());
}

DeadlineTerms recovery_terms(const Config& config, const ScenarioDelays& delays) {
  DeadlineTerms terms;
  for (const NodeId balancer : config.balancers)
    if (DeadlineTerms own = balancer_terms(config.options_of(balancer), config.monitoring->options);
        sum_of(own) > sum_of(terms))
      terms = std::move(own);
  Duration timeout = delays.request_timeout;
  for (const NodeId client : config.clients) timeout = std::max(timeout, config.options_of(client).client_timeout);
  Duration warm_up{};
  Duration restart{};
  Duration service{};
  for (const Options& backend : config.backend_options) {
    warm_up = std::max(warm_up, backend.warm_up.time);
    service = std::max(service, (backend.service_time.first() + backend.service_time.upper()) / 2);
    if (config.metered) restart = std::max(restart, backend.monitoring.memory.restart);
  }
  if (config.store)
    service += 2 * delays.round_trip + config.store->options.service_time.upper() + config.store->options.ship_every;
  // Successes must displace the failures from the recent operations, which takes so many from each client.
  const std::int64_t requests = (RecentOutcomes::kept - 1) / std::max<std::int64_t>(std::ssize(config.clients), 1) + 1;
  const std::int64_t lost = (10 * requests * delays.loss.parts_per_billion + 999'999'999) / 1'000'000'000;
  terms.insert(terms.end(), {{1, "warm_up.time", warm_up},
                             {1, "memory.restart", restart},
                             {std::ssize(config.balancers) + lost, "client timeout", timeout},
                             {requests, "request", delays.request_interval + 2 * delays.round_trip + service}});
  if (config.store == nullptr) return terms;
  for (const DeadlineTerm& term : failover::recovery_terms(failover::Claim::writes_again, *config.store, delays))
    terms.push_back({term.count, "store " + term.what, term.each});
  return terms;
}

}  // namespace orrery::balancing
