// The knobs of load balancing, and what one node of it is given at its boot. Defaults are Envoy's where they make sense
// for a simulation, and are said to be others where not.
#pragma once

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/cluster/balancing/protocol/health.hpp"
#include "algorithms/cluster/balancing/protocol/outlier.hpp"
#include "algorithms/cluster/balancing/protocol/policy.hpp"
#include "algorithms/cluster/balancing/protocol/rules.hpp"
#include "algorithms/cluster/monitoring/protocol/options.hpp"
#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::balancing {

enum class Preset : std::uint8_t { none, nginx_1, haproxy_2 };
inline constexpr std::array<std::string_view, 3> preset_names{"none", "nginx-1", "haproxy-2"};
constexpr std::span<const std::string_view> names_of(Preset) { return preset_names; }

/// What policies compare.
enum class LoadSource : std::uint8_t { own, reported };

/// Who says that a backend is down.
enum class HealthSource : std::uint8_t { checks, monitor, both };
struct TrustOptions {
  HealthSource source = HealthSource::checks;
  [[nodiscard]] bool checks() const { return source != HealthSource::monitor; }
  [[nodiscard]] bool monitor() const { return source != HealthSource::checks; }
};

struct BalancerOptions {
  PolicyKind policy = PolicyKind::least_request;
  std::uint32_t choices = 2;
  Ratio bias{1'000'000'000};
  Duration decay = std::chrono::seconds(10);
  Ratio load_factor{1'250'000'000};
  std::uint32_t max_fails = 0;
  Duration fail_timeout = std::chrono::seconds(10);
  LoadSource load = LoadSource::own;
  Ratio panic{500'000'000};
  Duration timeout = std::chrono::seconds(1);
  bool cancel = false;  ///< an attempt ends when its client gives up
};
struct CircuitOptions {
  std::uint32_t requests = 1024;
  std::uint32_t pending = 1024;
  std::uint32_t retries = 1'000'000;
};
struct RetryOptions {
  std::uint32_t attempts = 0;  ///< besides the first
  Ratio budget{200'000'000};
  std::uint32_t min = 3;
  bool other_backend = false;
  bool once_per_backend = false;
  bool errors = true;  ///< error replies are retried, and count toward `max_fails`
  Duration reconnect_delay{};

  /// For one request, the first included.
  [[nodiscard]] std::uint64_t most_attempts(std::uint64_t backends) const {
    return once_per_backend ? std::min<std::uint64_t>(attempts + 1, backends) : attempts + 1;
  }
};
struct SlowStartOptions {
  Duration window{};
  Ratio least{100'000'000};
};
struct WarmUpOptions {
  Duration time{};
  std::uint32_t factor = 5;
};
enum class ErrorTarget : std::uint8_t { requests, checks, both };
struct ErrorOptions {
  Ratio share{};
  ErrorTarget affects{};
  Duration from{};
  Duration until = std::chrono::hours(1);
};

struct Options {
  Preset preset{};
  BalancerOptions balancer;
  HealthOptions health;
  TrustOptions trust;
  OutlierOptions outlier;
  CircuitOptions circuit;
  RetryOptions retry;
  SlowStartOptions slow_start;
  // of backends
  Spread service_time = Spread::exponential(std::chrono::milliseconds(10));
  std::uint32_t concurrency = 8;
  std::uint32_t queue = 500;
  std::uint32_t weight = 1;
  bool standby = false;
  WarmUpOptions warm_up;
  ErrorOptions errors;
  monitoring::Options monitoring;
  // of clients
  Duration client_timeout = std::chrono::seconds(1);

  /// Whether a retry skips backends that have failed the request. Only the policies that take turns can.
  [[nodiscard]] bool retries_elsewhere() const {
    return (retry.other_backend || retry.once_per_backend) &&
           (balancer.policy == PolicyKind::round_robin || balancer.policy == PolicyKind::weighted_round_robin);
  }
};

/// The options as users set them.
[[nodiscard]] std::span<const OptionSpec> option_specs();
/// Throws OptionError when the options contradict each other.
void check_options(const Options& options);

/// All that a node knows before it starts. Shared by all nodes of a world; never changes.
struct Config {
  Options options;
  std::shared_ptr<const Rules> rules = std::make_shared<const Rules>();
  std::vector<NodeId> balancers;
  std::vector<NodeId> clients;
  std::vector<NodeId> backends;            ///< by slot
  std::vector<std::string> names;          ///< likewise
  std::vector<Options> backend_options;    ///< likewise
  std::vector<std::uint32_t> slot_of;      ///< by node; no_slot: no backend
  std::vector<std::uint32_t> balancer_of;  ///< place among the balancers, by node; no_slot: no balancer
  std::vector<std::shared_ptr<const Options>> own_options;  ///< of balancers and clients, by node; null: `options`
  std::shared_ptr<const hashing::Ring> ring;                ///< null: no balancer uses bounded_hash
  std::shared_ptr<const monitoring::Config> monitoring;
  std::shared_ptr<const failover::Config> store;  ///< behind the backends; null: none
  bool metered = false;  ///< backends measure themselves: somebody watches, or a metric may reach its limit
  static constexpr std::uint32_t no_slot = 0xffff'ffff;

  [[nodiscard]] const Options& options_of(NodeId node) const {
    return node.value < own_options.size() && own_options[node.value] ? *own_options[node.value] : options;
  }
};

}  // namespace orrery::balancing
