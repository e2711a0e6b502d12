// The declarations of the options, of either kind, and what must fit together.
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/locking/protocol/lease/options.hpp"

namespace orrery::locking {

namespace {

using namespace std::chrono_literals;

constexpr std::int64_t whole = 1'000'000'000;

/// What both kinds have.
std::vector<OptionSpec> common() {
  using O = LeaseOptions;
  return {
      option("lease", &O::lease, "how long a lock is granted for, unless it is extended")
          .local_to("clients")
          .sensible(multiple_of(5, "per_node_timeout"), multiple_of(300, "retry_delay"))
          .at_least(multiple_of(2, "retry_delay")),
      option("renew", &O::renew, "how often a holder extends its lease; 0: never")
          .local_to("clients")
          .sensible(percent_of(5, "lease"), percent_of(50, "lease"))
          .at_least(multiple_of(2, "round_trip"))
          .or_zero(),
      option("drift_factor", &O::drift_factor,
             "allowance for clock drift, as a fraction of the lease; a client considers its lease that much shorter")
          .local_to("clients")
          .sensible(per_mille(1), per_mille(100))
          .or_zero(),
      option("drift_margin", &O::drift_margin,
             "a fixed safety margin; a client considers its lease that much shorter, in addition to `drift_factor`")
          .local_to("clients")
          .sensible(0ms, percent_of(10, "lease")),
      option("per_node_timeout", &O::per_node_timeout, "how long a client waits for one server's reply")
          .local_to("clients")
          .sensible(multiple_of(3, "round_trip"), 3s)
          .at_least(5ms),
      option("retry_delay", &O::retry_delay, "how long a client waits before it retries")
          .local_to("clients")
          .sensible(percent_of(25, "per_node_timeout"), 5s),
      option("retry_jitter", &O::retry_jitter, "maximum random time added to retry_delay")
          .local_to("clients")
          .sensible(multiple_of(1, "per_node_timeout"), multiple_of(5, "retry_delay")),
      option("client_timeout", &O::client_timeout,
             "how long a client tries before it gives up, unless the operation sets a timeout")
          .local_to("clients")
          .sensible(multiple_of(2, "per_node_timeout"), multiple_of(5, "lease")),
      option("expiry_clock", &O::expiry_clock, "the clock that servers use to expire leases").local_to("servers"),
      option("persistence", &O::persistence, "what servers store on disk").local_to("servers"),
      option("delayed_restart", &O::delayed_restart,
             "a server that has lost its locks in a restart refuses requests until every lease that it may have "
             "granted has expired")
          .local_to("servers")
          .needing("persistence=none"),
      option("check_before_write", &O::check_before_write,
             "a client writes only while it believes that it holds the lock")
          .local_to("clients"),
  };
}

/// node-redlock 5 (src/index.ts) on Redis as it comes. A client takes 1 % of the lease and 2 ms off, and tries again 10
/// times after 100 to 300 ms. All its attempts have one value, and only when the last has failed are the locks released
/// that it got: till then the servers that gave them refuse it too, as its script only asks whether the key exists.
/// Redis counts the time to live by the wall clock (mstime() in src/server.c), has no lock
/// on disk when it answers (`appendonly no`), and is back as soon as it is started.
OptionValues node_redlock_defaults() {
  return {{"drift_factor", per_mille(10)},
          {"drift_margin", Duration(2ms)},
          {"retry_count", std::int64_t{10}},
          {"keep_partial", true},
          {"retry_delay", Duration(100ms)},
          {"retry_jitter", Duration(200ms)},
          {"expiry_clock", std::string("wall")},
          {"persistence", std::string("none")},
          {"delayed_restart", false}};
}

}  // namespace

[[gnu::cold]] std::span<const OptionSpec> lease_option_specs() {
  using O = LeaseOptions;
  static const std::vector<OptionSpec> specs = [] {
    std::vector<OptionSpec> all = common();
    all.push_back(
        option("first_token", &O::first_token, "the first fencing token", 1).cluster_wide().sensible(1, 1'000'000));
    all.push_back(option("fencing", &O::fencing,
                         "the storage rejects a write whose fencing token is older than one that it has seen")
                      .local_to("storage"));
    all.push_back(
        option("acks", &O::acks, "number of replicas that must have a change before it is acknowledged", 0, 100)
            .cluster_wide()
            .needing("nodes>1")
            .sensible(0, percent_of(99, "nodes")));
    all.push_back(option("heartbeat", &O::heartbeat, "how often the primary sends its full state to the replicas")
                      .local_to("servers")
                      .needing("nodes>1")
                      .sensible(percent_of(1, "lease"), percent_of(50, "lease"))
                      .at_least(multiple_of(1, "round_trip")));
    all.push_back(option("failover_after", &O::failover_after,
                         "how long a replica waits without hearing from a primary before it takes over; the nth server "
                         "waits n times this long")
                      .local_to("servers")
                      .needing("nodes>1")
                      .sensible(multiple_of(3, "heartbeat"), multiple_of(30, "heartbeat"))
                      .at_most(multiple_of(3, "lease")));
    return all;
  }();
  return specs;
}

[[gnu::cold]] std::span<const OptionSpec> redlock_option_specs() {
  using O = LeaseOptions;
  static const std::vector<OptionSpec> specs = [] {
    std::vector<OptionSpec> all{
        option("preset", &O::preset,
               "use a product's defaults for options that are not set here. node-redlock-5: a client subtracts 1% plus "
               "2ms "
               "from the lease and keeps partial locks across retries, and servers use the wall clock and resume "
               "immediately "
               "after a crash. Without a preset, nothing is subtracted and clocks are monotonic")
            .cluster_wide()
            .preset("node-redlock-5", node_redlock_defaults())};
    for (OptionSpec& spec : common()) all.push_back(std::move(spec));
    all.push_back(option("quorum", &O::quorum, "number of servers that must grant a lock; 0: a majority", 0, 100)
                      .cluster_wide()
                      .sensible(percent_of(75, "nodes"), multiple_of(1, "nodes"))
                      .or_zero());
    all.push_back(option("retry_count", &O::retry_count, "how many times a client retries", 0, 1'000'000)
                      .local_to("clients")
                      .sensible(0, 100));
    all.push_back(option("keep_partial", &O::keep_partial,
                         "while it retries, a client keeps the grants that it got from some of the servers (which then "
                         "refuse its retries), and releases them only when it gives up; false: it releases them "
                         "immediately, as Redlock specifies")
                      .cluster_wide());
    return all;
  }();
  return specs;
}

void check_options(const LeaseOptions& options, std::uint32_t servers) {
  if (options.lease <= Duration(0)) throw OptionError("lease", "expected more than 0");
  if (options.renew < Duration(0) || options.renew >= options.lease)
    throw OptionError("renew", "expected less than the lease, which would otherwise expire before it is extended");
  if (options.drift_factor.parts_per_billion > whole)
    throw OptionError("drift_factor", "expected at most 1, which is 100% of the lease");
  if (options.drift_factor.parts_per_billion == whole)
    throw OptionError("drift_factor", "expected less than 1: nothing would be left of the lease");
  if (drift_of(options) >= options.lease)
    throw OptionError("drift_margin",
                      "expected less than the lease minus the allowance for drift_factor: no client could hold a lock");
  if (options.per_node_timeout <= Duration(0)) throw OptionError("per_node_timeout", "expected more than 0");
  if (options.retry_delay + options.retry_jitter <= Duration(0))
    throw OptionError(
        "retry_delay",
        "expected more than 0, here or in `retry_jitter`: otherwise a client would retry forever without waiting");
  if (options.heartbeat <= Duration(0)) throw OptionError("heartbeat", "expected more than 0");
  if (servers > 1 && options.failover_after <= options.heartbeat)
    throw OptionError("failover_after",
                      "expected more than the heartbeat: replicas would take over from a live primary");
  if (options.quorum > servers)
    throw OptionError("quorum", fmt::format("expected at most the number of servers, {}", servers));
  if (options.acks >= servers && options.acks > 0)
    throw OptionError("acks", fmt::format("expected at most the number of replicas, {}", servers - 1));
}

}  // namespace orrery::locking
