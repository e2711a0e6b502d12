#include "algorithms/cluster/balancing/invariants/recovery.hpp"

#include <algorithm>
#include <variant>

#include "algorithms/cluster/monitoring/protocol/facts.hpp"
#include "algorithms/failover/invariants/liveness.hpp"

namespace orrery::balancing {
namespace {

DeadlineTerms balancer_terms(const Options& own, const Config& config) {
  const monitoring::Options& monitoring = config.monitoring->options;
  const auto attempts = static_cast<std::int64_t>(own.retry.most_attempts(config.backends.size()));
  DeadlineTerms terms{{attempts, "balancer.timeout", own.balancer.timeout}};
  if (own.health.checks) {
    const std::int64_t checks = std::max(own.health.healthy, own.health.unhealthy) + 1;
    terms.push_back({own.health.wait_after_timeout ? 2 * checks : checks, "health.interval", own.health.interval});
  }
  if (own.outlier.interval > Duration(0) && !(own.health.checks && own.outlier.check_ends)) {
    terms.push_back({(std::max(own.outlier.longest, own.outlier.base) - Duration(1)) / own.outlier.base + 1,
                     "outlier.base", own.outlier.base});
    terms.push_back({1, "outlier.interval", own.outlier.interval});
  }
  if (own.balancer.policy == PolicyKind::weighted_round_robin && own.balancer.max_fails > 0) {
    const FailureRules rules{own.balancer.max_fails, own.balancer.fail_timeout};
    terms.push_back({2, "balancer.fail_timeout", std::max(rules.fail_timeout, rules.clock_tick())});
  }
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

bool runs_out(const Step& step, const Config& config) {
  if (!config.metered || config.slot_of[step.node.value] == Config::no_slot) return false;
  const monitoring::Options& own = config.backend_options[config.slot_of[step.node.value]].monitoring;
  const monitoring::Options& watched = config.monitoring->options;
  return std::ranges::any_of(step.effects, [&](const Effect& effect) {
    const auto* const observed = std::get_if<Observe>(&effect);
    if (observed == nullptr) return false;
    const auto* const sample = observed->fact.as<monitoring::Sampled>();
    if (sample == nullptr) return own.memory.leak > 0 && observed->fact.as<monitoring::Restarted>() != nullptr;
    return (own.memory.leak > 0 && sample->memory >= watched.memory_at.leave) ||
           (own.disk.per_request > 0 && sample->disk >= watched.disk_at.leave);
  });
}

Service service_of(const Config& config, const WorldView& world, bool has_run_out) {
  const bool lacks_store = config.store != nullptr && !failover::may_serve(*config.store, world);
  return {.property = "cluster.recovers",
          .promise = lacks_store || has_run_out ? Service::Promise::none : Service::Promise::full,
          .workloads = Service::Workloads{{"pool", Service::Role::administrative}}};
}

DeadlineTerms recovery_terms(const Config& config, const ScenarioDelays& delays) {
  DeadlineTerms terms;
  for (const NodeId balancer : config.balancers)
    if (DeadlineTerms own = balancer_terms(config.options_of(balancer), config); sum_of(own) > sum_of(terms))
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
  terms.insert(terms.end(), {{1, "warm_up.time", warm_up},
                             {1, "memory.restart", restart},
                             {std::ssize(config.balancers) + 1, "client timeout", timeout},
                             {1, "request", delays.request_interval + 2 * delays.round_trip + service}});
  if (config.store == nullptr) return terms;
  for (const DeadlineTerm& term : failover::recovery_terms(failover::Claim::writes_again, *config.store, delays))
    terms.push_back({term.count, "store " + term.what, term.each});
  return terms;
}

}  // namespace orrery::balancing
