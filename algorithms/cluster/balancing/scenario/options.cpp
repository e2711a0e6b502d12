// The declaration of the options, and which of their values make no sense together.
#include "algorithms/cluster/balancing/protocol/options.hpp"

#include <utility>

namespace orrery::balancing {
namespace {

std::vector<OptionSpec> make_specs() {
  using B = BalancerOptions;
  using H = HealthOptions;
  using O = OutlierOptions;
  std::vector<OptionSpec> specs{
      option("service_time", &Options::service_time,
             "how long a backend takes to serve one request; can be set in per_node"),
      option("concurrency", &Options::concurrency,
             "number of requests that a backend serves concurrently; can be set in per_node", 1, 256),
      option("queue", &Options::queue,
             "number of requests that a backend queues before it refuses more; can be set in per_node", 0, 100'000),
      option("weight", &Options::weight,
             "a backend's weight relative to the others; set it for individual backends in per_node", 1, 1000),
      option("standby", &Options::standby,
             "a backend gets no requests until an operator adds it with `join`; set it for individual backends in "
             "per_node"),
      option("client_timeout", &Options::client_timeout,
             "how long a client waits for the response to one attempt, unless the workload sets a timeout"),
  };
  const auto add = [&](std::vector<OptionSpec> more) {
    for (OptionSpec& spec : more) specs.push_back(std::move(spec));
  };
  add(options_within(
      "balancer", &Options::balancer,
      {option("policy", &B::policy, "the load balancing policy that chooses a backend"),
       option("choices", &B::choices,
              "for the policy least_request: the number of random backends to compare; 0: compare all", 0, 16),
       option("bias", &B::bias,
              "for the policy least_request with unequal weights: a backend's score is weight / (active requests + "
              "1)^bias; from 0 to 4"),
       option("decay", &B::decay,
              "for the policy peak_ewma: the time constant of the moving average of response times"),
       option("load_factor", &B::load_factor,
              "for the policy bounded_hash: the maximum load of a backend, as a multiple of its fair share"),
       option("max_fails", &B::max_fails,
              "for the policy weighted_round_robin, as in nginx: after this many failures, a backend is skipped for "
              "`fail_timeout`. Each failure also lowers its weight by weight / max_fails, and each selection restores "
              "1; 0: ignore failures",
              0, 1000),
       option("fail_timeout", &B::fail_timeout,
              "for the policy weighted_round_robin: how long a backend is skipped after `max_fails` failures; if no "
              "backend is left, requests are refused"),
       option("load", &B::load,
              "how a balancer measures a backend's load: by counting its own active requests, or from the reply to the "
              "last health check"),
       option("panic", &B::panic,
              "if less than this fraction of the backends is healthy, a balancer uses all of them (Envoy's panic "
              "threshold); 0: never"),
       option("timeout", &B::timeout,
              "how long a balancer waits for a backend's response, and how long a request may wait at the balancer "
              "before it is forwarded")}));
  add(options_within(
      "health", &Options::health,
      {option("checks", &H::checks, "run active health checks; false: assume that all backends are up"),
       option("interval", &H::interval, "time between health checks"),
       option("timeout", &H::timeout, "an unanswered health check fails after this time"),
       option("unhealthy", &H::unhealthy, "number of consecutive failed checks that mark a backend down", 1, 1000),
       option("healthy", &H::healthy, "number of consecutive successful checks that mark a backend up", 1, 1000),
       option("through_queue", &H::through_queue,
              "a health check is queued and served like a request; false: it is answered immediately")}));
  add(options_within(
      "outlier", &Options::outlier,
      {option("consecutive", &O::consecutive, "number of consecutive errors that eject a backend; 0: disabled", 0,
              1'000'000),
       option("interval", &O::interval,
              "how often a balancer compares the backends' success rates and lets ejected backends return; 0s: never "
              "eject a backend"),
       option("base", &O::base,
              "base ejection time, which is multiplied by the number of times the backend has been ejected"),
       option("longest", &O::longest,
              "the maximum time for which a backend is ejected; if `base` is longer, `base` is the maximum"),
       option("share", &O::share, "maximum fraction of the backends that can be ejected at once"),
       option("always_one", &O::always_one,
              "allow one backend to be ejected even if that exceeds the fraction `share`; false: never exceed it, as "
              "in Envoy 1.28 and later, where a limit of 10% of nine backends allows no ejection"),
       option("hosts", &O::hosts, "minimum number of backends for comparing success rates", 1, 1000),
       option("volume", &O::volume, "minimum number of attempts per interval for a backend's success rate to count", 1,
              1'000'000),
       option("deviations", &O::deviations,
              "eject a backend whose success rate is this many thousandths of a standard deviation below the mean; 0: "
              "disabled",
              0, 100'000),
       option("check_ends", &O::check_ends, "a successful health check ends an ejection")}));
  add(options_within(
      "circuit", &Options::circuit,
      {option("requests", &CircuitOptions::requests,
              "the maximum number of requests that a balancer has outstanding at all backends together", 1, 1'000'000),
       option("pending", &CircuitOptions::pending,
              "the maximum number of requests that wait at a balancer until it may forward them; further requests are "
              "refused",
              0, 1'000'000),
       option("retries", &CircuitOptions::retries,
              "maximum number of active retries, regardless of the retry budget (3 in Envoy, without a budget)", 0,
              1'000'000)}));
  add(options_within(
      "retry", &Options::retry,
      {option("attempts", &RetryOptions::attempts, "how many times a balancer retries a failed attempt", 0, 100),
       option("budget", &RetryOptions::budget,
              "maximum number of active retries, as a fraction of all active requests"),
       option("min", &RetryOptions::min, "number of active retries that are allowed regardless of the budget", 0,
              1'000'000)}));
  add(options_within(
      "slow_start", &Options::slow_start,
      {option("window", &SlowStartOptions::window, "time that a recovered backend takes to ramp up to its full weight"),
       option("least", &SlowStartOptions::least, "fraction of its weight that a recovered backend starts with")}));
  add(options_within(
      "warm_up", &Options::warm_up,
      {option("time", &WarmUpOptions::time, "time that a backend takes to reach full speed after it boots"),
       option("factor", &WarmUpOptions::factor, "factor by which a backend is slower just after it boots", 1, 1000)}));
  add(options_within(
      "errors", &Options::errors,
      {option("share", &ErrorOptions::share, "fraction of requests that a backend fails immediately"),
       option("from", &ErrorOptions::from, "time after boot at which a backend starts to fail requests"),
       option("until", &ErrorOptions::until, "time after boot at which a backend stops failing requests")}));
  add(options_within("health", &Options::trust,
                     {option("source", &TrustOptions::source,
                             "what can mark a backend down: the balancer's health checks, the monitor, or either. A "
                             "monitor's verdict expires after `monitor.stale` reporting intervals")}));
  for (OptionSpec spec : monitoring::option_specs()) {
    spec.store = [store = std::move(spec.store)](void* options, const OptionValue& value) {
      store(&static_cast<Options*>(options)->monitoring, value);
    };
    specs.push_back(std::move(spec));
  }
  return specs;
}

void check_share(const char* name, Ratio share) {
  if (share.parts_per_billion < 0 || share.parts_per_billion > 1'000'000'000)
    throw OptionError(name, "expected a fraction from 0 to 1");
}
void check_above_zero(const char* name, Duration value) {
  if (value <= Duration::zero()) throw OptionError(name, "expected a duration above 0s");
}
void check_at_most(const char* name, Duration value, Duration most, const char* words) {
  if (value < Duration::zero() || value > most) throw OptionError(name, words);
}

}  // namespace

std::span<const OptionSpec> option_specs() {
  static const std::vector<OptionSpec> specs = make_specs();
  return specs;
}

void check_options(const Options& options) {
  using std::chrono::hours;
  using std::chrono::minutes;
  const BalancerOptions& balancer = options.balancer;
  check_above_zero("balancer.timeout", balancer.timeout);
  check_above_zero("balancer.decay", balancer.decay);
  check_at_most("balancer.decay", balancer.decay, minutes(4), "expected at most 4m");
  check_share("balancer.panic", balancer.panic);
  if (balancer.bias.parts_per_billion < 0 || balancer.bias.parts_per_billion > 4'000'000'000)
    throw OptionError("balancer.bias", "expected a number from 0 to 4");
  if (balancer.load_factor.parts_per_billion < 1'000'000'000 ||
      balancer.load_factor.parts_per_billion > 1000 * std::int64_t{1'000'000'000})
    throw OptionError("balancer.load_factor", "expected a number from 1 to 1000");
  if (balancer.fail_timeout < Duration::zero())
    throw OptionError("balancer.fail_timeout", "expected a duration of 0s or more");
  if (balancer.load == LoadSource::reported && !options.health.checks)
    throw OptionError("balancer.load", "loads are reported by health checks, but health.checks is false");
  if (options.health.checks) {
    if (options.health.interval <= Duration::zero())
      throw OptionError("health.interval",
                        "expected a duration above 0s; to disable health checks, set \"checks\": false");
    check_above_zero("health.timeout", options.health.timeout);
    if (options.health.timeout > options.health.interval)
      throw OptionError("health.timeout",
                        "expected at most `health.interval`, because only one health check runs at a time");
  }
  if (options.outlier.interval != Duration::zero()) {
    check_above_zero("outlier.interval", options.outlier.interval);
    check_above_zero("outlier.base", options.outlier.base);
    check_at_most("outlier.base", options.outlier.base, hours(24), "expected at most 24h");
    check_at_most("outlier.longest", options.outlier.longest, hours(24), "expected a duration from 0s to 24h");
  }
  check_share("outlier.share", options.outlier.share);
  check_share("retry.budget", options.retry.budget);
  check_share("slow_start.least", options.slow_start.least);
  check_at_most("slow_start.window", options.slow_start.window, minutes(15), "expected a duration from 0s to 15m");
  check_at_most("warm_up.time", options.warm_up.time, minutes(15), "expected a duration from 0s to 15m");
  check_share("errors.share", options.errors.share);
  if (options.errors.from < Duration::zero()) throw OptionError("errors.from", "expected a duration of 0s or more");
  if (options.errors.until < options.errors.from) throw OptionError("errors.until", "expected at least errors.from");
  if (options.service_time.first() < Duration::zero())
    throw OptionError("service_time", "expected durations of 0s or more");
  check_above_zero("client_timeout", options.client_timeout);
  monitoring::check_options(options.monitoring);
}

}  // namespace orrery::balancing
