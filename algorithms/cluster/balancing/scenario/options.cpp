// The declaration of the options, and which of their values make no sense together.
#include "algorithms/cluster/balancing/protocol/options.hpp"

#include <utility>

namespace orrery::balancing {
namespace {

constexpr std::int64_t retries_max = 100;

/// Neither product has a panic mode, outlier detection or a retry budget.
OptionValues with_plain_retries(OptionValues own) {
  own.insert({{"balancer.policy", std::string("weighted_round_robin")},
              {"balancer.panic", per_mille(0)},
              {"outlier.interval", Duration::zero()},
              {"retry.budget", per_mille(1000)}});
  return own;
}

/// Sources: nginx's ngx_http_upstream.c, ngx_http_upstream_round_robin.c and ngx_http_proxy_module.c; HAProxy's
/// defaults.h, check.c, server.c, backend.c and http_ana.c. HAProxy has no default timeouts, so that one is
/// `timeout connect` of Debian's configuration file.
[[gnu::cold]] OptionSpec product_option() {
  using namespace std::chrono_literals;
  std::vector<OptionValue> mostly_none(18, std::string("none"));
  mostly_none.insert(mostly_none.end(), {std::string("nginx-1"), std::string("haproxy-2")});
  return option("preset", &Options::preset,
                "use a product's defaults for options that are not set here. nginx-1: no health checks, and a timeout "
                "of 60s. After a timeout or a failed connection it tries the next backend, and skips the failed one "
                "for 10s. Error replies are passed on. haproxy-2, with `option httpchk`, `option redispatch` and "
                "`retry-on all-retryable-errors`: health checks every 2s, a timeout of 5s, and 3 retries")
      .cluster_wide()
      .sensible_values(std::move(mostly_none))
      .preset("nginx-1", with_plain_retries({{"balancer.timeout", Duration(60s)},
                                             {"balancer.max_fails", std::int64_t{1}},
                                             {"balancer.fail_timeout", Duration(10s)},
                                             {"balancer.cancel", true},
                                             {"retry.attempts", retries_max},
                                             {"retry.once_per_backend", true},
                                             {"retry.errors", false},
                                             {"health.checks", false}}))
      .preset("haproxy-2", with_plain_retries({{"balancer.timeout", Duration(5s)},
                                               {"health.interval", Duration(2s)},
                                               {"health.timeout", Duration::zero()},
                                               {"health.unhealthy", std::int64_t{3}},
                                               {"health.healthy", std::int64_t{2}},
                                               {"health.wait_after_timeout", true},
                                               {"health.spread", true},
                                               {"health.first_decides", true},
                                               {"retry.attempts", std::int64_t{3}},
                                               {"retry.other_backend", true},
                                               {"retry.reconnect_delay", Duration(1s)}}));
}

[[gnu::cold]] std::vector<OptionSpec> make_specs() {
  using namespace std::chrono_literals;
  using B = BalancerOptions;
  using H = HealthOptions;
  using O = OutlierOptions;
  std::vector<OptionValue> rarely_true(30, false);  // with every backend on standby, little happens
  rarely_true.emplace_back(true);
  std::vector<OptionSpec> specs{
      product_option(),
      option("service_time", &Options::service_time, "how long a backend takes to serve one request")
          .local_to("backends")
          .sensible(100us, percent_of(10, "balancer.timeout")),
      option("concurrency", &Options::concurrency, "number of requests that a backend serves concurrently", 1, 256)
          .local_to("backends")
          .sensible(1, 256),
      option("queue", &Options::queue, "number of requests that a backend queues before it refuses more", 0, 100'000)
          .local_to("backends")
          .sensible(8, 1024),
      option("weight", &Options::weight, "a backend's weight relative to the others", 1, 1000)
          .local_to("backends")
          .needing("!balancer.policy=round_robin")
          .sensible(1, 100),
      option("standby", &Options::standby, "a backend gets no requests until an operator adds it with `join`")
          .local_to("backends")
          .sensible_values(std::move(rarely_true)),
      option("client_timeout", &Options::client_timeout,
             "how long a client waits for the response to one attempt, unless the workload sets a timeout")
          .local_to("clients")
          .sensible(multiple_of(1, "balancer.timeout"), multiple_of(4, "balancer.timeout")),
  };
  const auto add = [&](std::vector<OptionSpec> more) {
    for (OptionSpec& spec : more) specs.push_back(std::move(spec));
  };
  add(options_within(
      "balancer", &Options::balancer,
      {option("policy", &B::policy, "the load balancing policy that chooses a backend").local_to("servers"),
       option("choices", &B::choices, "the number of random backends to compare; 0: compare all", 0, 16)
           .local_to("servers")
           .needing("policy=least_request")
           .sensible(0, 16),
       option("bias", &B::bias,
              "with unequal weights: a backend's score is weight / (active requests + 1)^bias; from 0 to 4")
           .local_to("servers")
           .needing("policy=least_request weight>1/slow_start.window")
           .sensible(per_mille(0), per_mille(4000)),
       option("decay", &B::decay, "the time constant of the moving average of response times")
           .local_to("servers")
           .needing("policy=peak_ewma")
           .sensible(100ms, 4min),
       option("load_factor", &B::load_factor, "the maximum load of a backend, as a multiple of its fair share")
           .local_to("servers")
           .needing("policy=bounded_hash")
           .sensible(per_mille(1000), per_mille(4000)),
       option("max_fails", &B::max_fails,
              "as in nginx: after this many failures, a backend is skipped for `fail_timeout`. Each failure also "
              "lowers its weight by weight / max_fails, and each selection restores 1; 0: ignore failures",
              0, 1000)
           .local_to("servers")
           .needing("policy=weighted_round_robin")
           .sensible(1, 10)
           .or_zero(),
       option("fail_timeout", &B::fail_timeout,
              "how long a backend is skipped after `max_fails` failures; if no backend is left, requests are refused. "
              "As in nginx, a whole number of seconds lasts until the clock's next second")
           .local_to("servers")
           .needing("policy=weighted_round_robin max_fails")
           .sensible(percent_of(10, "balancer.timeout"), multiple_of(10, "balancer.timeout")),
       option("load", &B::load,
              "how a balancer measures a backend's load: by counting its own active requests, or from the reply to the "
              "last health check")
           .local_to("servers")
           .needing("policy=least_connections|least_request|peak_ewma"),
       option("panic", &B::panic,
              "if less than this fraction of the backends is healthy, a balancer uses all of them (Envoy's panic "
              "threshold); 0: never")
           .local_to("servers")
           .needing("health.checks/outlier.interval/monitors")
           .sensible(per_mille(100), per_mille(600))
           .or_zero(),
       option("timeout", &B::timeout,
              "how long a balancer waits for a backend's response, and how long a request may wait at the balancer "
              "before it is forwarded")
           .local_to("servers")
           .sensible(multiple_of(10, "round_trip"), 60s)
           .at_least(50ms)
           .sensible(multiple_of(1, "store.client_timeout"), multiple_of(4, "store.client_timeout"))
           .at_least(percent_of(50, "store.heartbeat")),
       option("cancel", &B::cancel,
              "when a client gives up, the balancer ends its attempt, and neither retries it nor counts a failure")
           .local_to("servers")}));
  add(options_within(
      "health", &Options::health,
      {option("checks", &H::checks, "run active health checks; false: assume that all backends are up")
           .local_to("servers"),
       option("interval", &H::interval, "time between health checks")
           .local_to("servers")
           .needing("checks")
           .sensible(percent_of(10, "balancer.timeout"), multiple_of(10, "balancer.timeout"))
           .at_least(multiple_of(5, "service_time"))
           .at_least(multiple_of(5, "round_trip")),
       option("timeout", &H::timeout, "an unanswered health check fails after this time; 0s: after `interval`")
           .local_to("servers")
           .needing("checks")
           .sensible(multiple_of(4, "round_trip"), multiple_of(1, "interval"))
           .at_least(multiple_of(4, "service_time"))
           .or_zero(),
       option("wait_after_timeout", &H::wait_after_timeout,
              "a backend whose health check has timed out skips the next one. This models HAProxy, which counts the "
              "interval from the end of a check")
           .local_to("servers")
           .needing("checks"),
       option("spread", &H::spread, "check the backends one after another, evenly spread over the interval")
           .local_to("servers")
           .needing("checks backends>1"),
       option("first_decides", &H::first_decides,
              "a backend that fails its first health check after the balancer boots is marked down at once")
           .local_to("servers")
           .needing("checks unhealthy>1"),
       option("unhealthy", &H::unhealthy, "number of consecutive failed checks that mark a backend down", 1, 1000)
           .local_to("servers")
           .needing("checks")
           .sensible(1, 10),
       option("healthy", &H::healthy, "number of consecutive successful checks that mark a backend up", 1, 1000)
           .local_to("servers")
           .needing("checks")
           .sensible(1, 10),
       option("through_queue", &H::through_queue,
              "a health check is queued and served like a request; false: it is answered immediately")
           .local_to("backends")
           .needing("checks")}));
  add(options_within(
      "outlier", &Options::outlier,
      {option("consecutive", &O::consecutive, "number of consecutive errors that eject a backend; 0: disabled", 0,
              1'000'000)
           .local_to("servers")
           .needing("interval")
           .sensible(1, 20)
           .or_zero(),
       option("interval", &O::interval,
              "how often a balancer compares the backends' success rates and lets ejected backends return; 0s: never "
              "eject a backend")
           .local_to("servers")
           .sensible(percent_of(50, "balancer.timeout"), multiple_of(10, "balancer.timeout"))
           .or_zero(),
       option("base", &O::base,
              "base ejection time, which is multiplied by the number of times the backend has been ejected")
           .local_to("servers")
           .needing("interval")
           .sensible(percent_of(50, "interval"), multiple_of(3, "interval")),
       option("longest", &O::longest,
              "the maximum time for which a backend is ejected; if `base` is longer, `base` is the maximum")
           .local_to("servers")
           .needing("interval")
           .sensible(multiple_of(1, "base"), multiple_of(10, "base")),
       option("share", &O::share, "maximum fraction of the backends that can be ejected at once")
           .local_to("servers")
           .needing("interval")
           .sensible(per_mille(100), per_mille(1000)),
       option("always_one", &O::always_one,
              "allow one backend to be ejected even if that exceeds the fraction `share`; false: never exceed it, as "
              "in Envoy 1.28 and later, where a limit of 10% of nine backends allows no ejection")
           .local_to("servers")
           .needing("interval"),
       option("hosts", &O::hosts, "minimum number of backends for comparing success rates", 1, 1000)
           .local_to("servers")
           .needing("interval deviations")
           .sensible(2, 5),
       option("volume", &O::volume, "minimum number of attempts per interval for a backend's success rate to count", 1,
              1'000'000)
           .local_to("servers")
           .needing("interval deviations")
           .sensible(1, 100),
       option("deviations", &O::deviations,
              "eject a backend whose success rate is this many thousandths of a standard deviation below the mean; 0: "
              "disabled",
              0, 100'000)
           .local_to("servers")
           .needing("interval")
           .sensible(500, 3000)
           .or_zero(),
       option("check_ends", &O::check_ends, "a successful health check ends an ejection")
           .local_to("servers")
           .needing("interval health.checks")}));
  add(options_within(
      "circuit", &Options::circuit,
      {option("requests", &CircuitOptions::requests,
              "the maximum number of requests that a balancer has outstanding at all backends together", 1, 1'000'000)
           .local_to("servers")
           .sensible(4, 1024),
       option("pending", &CircuitOptions::pending,
              "the maximum number of requests that wait at a balancer until it may forward them; further requests are "
              "refused",
              0, 1'000'000)
           .local_to("servers")
           .sensible(1, 1024)
           .or_zero(),
       option("retries", &CircuitOptions::retries,
              "maximum number of active retries, regardless of the retry budget (3 in Envoy, without a budget)", 0,
              1'000'000)
           .local_to("servers")
           .needing("retry.attempts")
           .sensible(1, 1'000'000)
           .or_zero()}));
  add(options_within(
      "retry", &Options::retry,
      {option("attempts", &RetryOptions::attempts, "how many times a balancer retries a failed attempt", 0, retries_max)
           .local_to("servers")
           .sensible(0, 5),
       option("budget", &RetryOptions::budget, "maximum number of active retries, as a fraction of all active requests")
           .local_to("servers")
           .needing("attempts")
           .sensible(per_mille(50), per_mille(1000)),
       option("min", &RetryOptions::min, "number of active retries that are allowed regardless of the budget", 0,
              1'000'000)
           .local_to("servers")
           .needing("attempts")
           .sensible(0, 10),
       option("other_backend", &RetryOptions::other_backend,
              "a retry skips the backend that has just failed, unless no other is available")
           .local_to("servers")
           .needing("attempts !once_per_backend balancer.policy=round_robin|weighted_round_robin"),
       option("once_per_backend", &RetryOptions::once_per_backend,
              "a request gets no more attempts than there are backends, and round robin tries each at most once")
           .local_to("servers")
           .needing("attempts"),
       option("errors", &RetryOptions::errors,
              "error replies are retried and count toward `balancer.max_fails`; false: only timeouts and failed "
              "connections do")
           .local_to("servers")
           .needing("attempts/balancer.max_fails"),
       option("reconnect_delay", &RetryOptions::reconnect_delay,
              "after a refused connection, the retry waits this long if there is no other backend, but at most until "
              "`balancer.timeout`")
           .local_to("servers")
           .needing("attempts")
           .sensible(percent_of(10, "balancer.timeout"), multiple_of(1, "balancer.timeout"))
           .or_zero()}));
  add(options_within(
      "slow_start", &Options::slow_start,
      {option("window", &SlowStartOptions::window, "time that a recovered backend takes to ramp up to its full weight")
           .local_to("servers")
           .needing("!balancer.policy=round_robin")
           .sensible(percent_of(50, "balancer.timeout"), multiple_of(10, "balancer.timeout"))
           .at_most(15min)
           .or_zero(),
       option("least", &SlowStartOptions::least, "fraction of its weight that a recovered backend starts with")
           .local_to("servers")
           .needing("window")
           .sensible(per_mille(0), per_mille(1000))}));
  add(options_within(
      "warm_up", &Options::warm_up,
      {option("time", &WarmUpOptions::time, "time that a backend takes to reach full speed after it boots")
           .local_to("backends")
           .sensible(percent_of(10, "balancer.timeout"), multiple_of(10, "balancer.timeout"))
           .at_most(15min)
           .or_zero(),
       option("factor", &WarmUpOptions::factor, "factor by which a backend is slower just after it boots", 1, 1000)
           .local_to("backends")
           .needing("time")
           .sensible(1, 20)}));
  add(options_within(
      "errors", &Options::errors,
      {option("share", &ErrorOptions::share, "fraction of requests that a backend fails immediately")
           .local_to("backends")
           .sensible(per_mille(5), per_mille(20))
           .or_zero(),
       option("affects", &ErrorOptions::affects, "what fails: the backend's requests, its health checks, or both")
           .local_to("backends")
           .needing("share"),
       option("from", &ErrorOptions::from, "time after boot at which a backend starts to fail requests")
           .local_to("backends")
           .needing("share")
           .sensible(0s, multiple_of(10, "balancer.timeout")),
       option("until", &ErrorOptions::until, "time after boot at which a backend stops failing requests")
           .local_to("backends")
           .needing("share")
           .sensible(multiple_of(1, "from"), 1h)}));
  add(options_within("health", &Options::trust,
                     {option("source", &TrustOptions::source,
                             "what can mark a backend down: the balancer's health checks, the monitor, or either. A "
                             "monitor's verdict expires after `monitor.stale` reporting intervals")
                          .local_to("servers")
                          .needing("monitors")}));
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

[[gnu::cold]] std::span<const OptionSpec> option_specs() {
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
    if (options.health.timeout < Duration::zero())
      throw OptionError("health.timeout", "expected a duration of 0s or more");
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
  if (options.retry.reconnect_delay < Duration::zero())
    throw OptionError("retry.reconnect_delay", "expected a duration of 0s or more");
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
