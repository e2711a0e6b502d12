// The options of the replicated lock services as users set them, and which combinations are refused.
#include "algorithms/locking/protocol/service/lock_options.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

namespace orrery::locking {

namespace {

using namespace std::chrono_literals;

/// Consul 1 with the locks of its Go client (api/lock.go, api/session.go). The session's time is 15 s; a server ends it
/// after twice that (SessionTTLMultiplier in agent/structs/structs.go), and the client, which renews it in half of it,
/// gives it up after once. The lock-delay is 15 s (SessionCreate in agent/session_endpoint.go). Not told here: a holder
/// also watches its key by blocking queries, and takes the lock for lost with the first that fails (monitorLock in
/// api/lock.go, MonitorRetries 0; the command `consul lock` forgives three).
OptionValues consul_defaults() {
  return {{"recipe", std::string("ownership")},
          {"ttl", Duration(30s)},
          {"drift_factor", per_mille(500)},
          {"renew", Duration(7500ms)},
          {"lock_delay", Duration(15s)}};
}

/// Locks have their own presets and timeouts, and no use for Raft's reads, membership changes and key-value sessions.
constexpr std::array<std::string_view, 7> raft_options_left_out{
    "preset", "client_timeout", "reads", "drift_bound", "catch_up_rounds", "voters_min", "sessions_max"};

OptionSpec adapt_raft_option(OptionSpec spec) {
  // Each client adds keepalives, checkpoints and retries to the log at a fixed rate. A smaller window is overload.
  if (spec.name.ends_with("_in_flight"))
    spec.lower_ends.push_back(multiple_of(spec.name == "max_bytes_in_flight" ? 512 : 8, "clients"));
  spec.store = [store = spec.store](void* options, const OptionValue& value) {
    store(&static_cast<LockOptions*>(options)->raft, value);
  };
  return spec;
}

[[gnu::cold]] std::vector<OptionSpec> make_option_specs(LockService service) {
  using O = LockOptions;
  std::vector<OptionSpec> all;
  if (service == LockService::keys)
    all.push_back(option("preset", &O::preset,
                         "use a product's defaults for options that are not set here. consul-1: `recipe` is "
                         "`ownership`, a session expires after 15s on the client and 30s on the servers, and "
                         "`lock_delay` is 15s. Without a preset, there is no lock_delay")
                      .cluster_wide()
                      .preset("consul-1", consul_defaults()));
  const std::vector<OptionSpec> common{
      option("ttl", &O::ttl, "a session expires after this long without a message from its client")
          .local_to("clients")
          .sensible(multiple_of(2, "election_timeout"), multiple_of(600, "heartbeat"))
          .at_least(multiple_of(20, "round_trip")),
      option("renew", &O::renew, "how often a client sends a keepalive")
          .local_to("clients")
          .sensible(percent_of(5, "ttl"), percent_of(34, "ttl"))
          .at_least(multiple_of(4, "round_trip")),
      option("drift_factor", &O::drift_factor,
             "allowance for clock drift, as a fraction of the session timeout `ttl`; a client considers its session "
             "that much shorter")
          .local_to("clients")
          .sensible(per_mille(1), per_mille(500)),
      option("grace", &O::grace,
             "how long a client that no longer knows whether its session is alive (Chubby's jeopardy) waits for "
             "confirmation before it gives up its locks")
          .local_to("clients")
          .sensible(percent_of(10, "ttl"), multiple_of(4, "ttl"))
          .or_zero(),
      option("checkpoint", &O::checkpoint,
             "how often the leader logs each session's remaining time for the next leader, at most 16 times per "
             "session timeout `ttl`; 0: never, and each new leader restarts every session's timeout")
          .local_to("servers")
          .sensible(percent_of(5, "ttl"), multiple_of(5, "ttl"))
          .or_zero(),
      option("lock_delay", &O::lock_delay, "how long a lock cannot be granted after its holder's session expires")
          .cluster_wide()
          .needing(service == LockService::keys ? "recipe=ownership" : "")
          .sensible(percent_of(5, "ttl"), multiple_of(2, "ttl"))
          .or_zero(),
      option("fencing", &O::fencing,
             "the storage rejects a write whose fencing token is older than one that it has seen")
          .local_to("storage"),
      option("check_before_write", &O::check_before_write,
             "a client writes only while it believes that it holds the lock")
          .local_to("clients"),
      option("first_token", &O::first_token, "the first fencing token", 1).cluster_wide().sensible(1, 1'000'000),
      option("patience", &O::patience,
             "how long a client tries before it gives up, unless the operation sets a timeout")
          .local_to("clients")
          .sensible(percent_of(10, "ttl"), multiple_of(5, "ttl"))
          .at_least(multiple_of(20, "round_trip"))
          .at_least(multiple_of(8, "client_retry")),  // to try every server, or it leaves its request queued
  };
  all.insert(all.end(), common.begin(), common.end());
  if (service == LockService::table) {
    all.push_back(option("reentrant", &O::reentrant, "a holder may acquire its lock again").cluster_wide());
    all.push_back(option("deadlock_detection", &O::deadlock_detection, "refuse a request that would cause a deadlock")
                      .cluster_wide());
  } else {
    all.push_back(
        option("recipe", &O::recipe,
               "the protocol by which clients build a lock from keys: sequentially numbered keys (ZooKeeper), the key "
               "with the oldest revision (etcd), or ownership of one key (Consul, Chubby)")
            .cluster_wide());
  }
  for (const OptionSpec& spec : raft::option_specs())
    if (std::ranges::count(raft_options_left_out, spec.name) == 0) all.push_back(adapt_raft_option(spec));
  return all;
}

}  // namespace

[[gnu::cold]] std::span<const OptionSpec> lock_option_specs(LockService service) {
  static const std::vector<OptionSpec> of_table = make_option_specs(LockService::table);
  static const std::vector<OptionSpec> of_keys = make_option_specs(LockService::keys);
  return service == LockService::table ? of_table : of_keys;
}

void check_options(const LockOptions& options) {
  constexpr std::int64_t whole = 1'000'000'000;
  raft::check_options(options.raft);
  if (options.ttl <= Duration(0)) throw OptionError("ttl", "expected more than 0");
  if (options.drift_factor.parts_per_billion < 0 || options.drift_factor.parts_per_billion >= whole)
    throw OptionError(
        "drift_factor",
        "expected a fraction of at least 0 and below 1: otherwise nothing would be left of the session timeout `ttl`");
  if (options.renew <= Duration(0) || options.renew >= options.ttl)
    throw OptionError("renew",
                      "expected more than 0 and less than the session timeout `ttl`: otherwise a session would expire "
                      "before it is renewed");
  if (options.renew >= believed_of(options))
    throw OptionError("renew",
                      "expected less than `ttl` minus the allowance for clock drift: otherwise a client would have to "
                      "assume that its session may have expired before it renews it");
  if (options.lock_delay < Duration(0)) throw OptionError("lock_delay", "expected 0 or more");
  if (options.patience <= Duration(0)) throw OptionError("patience", "expected more than 0");
  if (options.grace < Duration(0) || options.grace > std::chrono::hours(24))
    throw OptionError("grace", "expected 0 to 24h");
  if (options.checkpoint < Duration(0)) throw OptionError("checkpoint", "expected 0 (never) or more");
}

}  // namespace orrery::locking
