// The default sample is limited by the time that it takes to place it.
#include "algorithms/placement/scenario/key_sample.hpp"

#include <algorithm>
#include <numbers>

#include <fmt/format.h>

#include "algorithms/process/math.hpp"

namespace orrery::placement {
namespace {

constexpr std::uint64_t small_cluster_nodes = 10;
constexpr std::uint64_t sample_per_node = 3000;
constexpr std::uint64_t sample_max = 1'000'000;
constexpr double tolerated_noise = 0.1;

/// Roughly, in lookups on a ring.
std::uint64_t cost_of_key(const Options& options, const SystemSetup& setup) {
  std::uint64_t lookup = 1;
  if (options.algorithm == Algorithm::multi_probe) lookup += options.probes / 4;
  if (options.algorithm == Algorithm::rendezvous) lookup += setup.servers.size() / 50;
  if (options.algorithm == Algorithm::rendezvous_weighted) lookup += setup.servers.size() / 10;
  lookup *= options.replicas;
  return setup.clients.empty() ? lookup : 4 * lookup;  // each change of members places all keys again
}

/// The expected maximum of `count` standard normal variables (Cramér's approximation). REQUIRES: count > 1.
double expected_maximum(double count) {
  const double first = square_root(2 * natural_log(count));
  return first - (natural_log(4 * std::numbers::pi * natural_log(count)) - 2 * std::numbers::egamma) / (2 * first);
}

}  // namespace

std::uint32_t default_sample(const Options& options, const SystemSetup& setup) {
  // With bounded loads, the keys are the load itself and no sample of it.
  if (setup.servers.size() <= small_cluster_nodes || options.bounded_load != Ratio{}) return options.keys;
  const std::uint64_t keys = std::min(sample_per_node * setup.servers.size(), sample_max / cost_of_key(options, setup));
  return std::max(options.keys, static_cast<std::uint32_t>(keys));
}

std::string sample_warning(const Options& options, const SystemSetup& setup) {
  const std::uint64_t nodes = setup.servers.size();
  const bool is_sample = options.bounded_load == Ratio{} && options.hot_share == Ratio{};
  // A few keys on a few nodes are the usual way to follow changes of members.
  const bool is_about_changes = nodes <= small_cluster_nodes && !setup.clients.empty();
  if (nodes < 2 || !is_sample || is_about_changes) return "";
  const double maximum = expected_maximum(static_cast<double>(nodes));
  // On a ring, the keys must vary less than the arcs that they are to measure.
  const std::uint64_t needed =
      nodes * (options.algorithm == Algorithm::ring
                   ? options.vnodes
                   : static_cast<std::uint64_t>(maximum * maximum / (tolerated_noise * tolerated_noise)));
  if (options.keys >= needed) return "";
  const double noise = maximum / square_root(static_cast<double>(options.keys) / static_cast<double>(nodes));
  const std::uint64_t ample = std::min(10 * needed, sample_max);
  return fmt::format(
      "{} keys are too few to measure the load of {} nodes: by chance alone, the fullest has about {:.0f}% more than "
      "its share; {}",
      options.keys, nodes, 100 * noise,
      needed <= sample_max ? fmt::format("set `keys` to at least {}, or better {}", needed, ample)
                           : fmt::format("that takes {} keys, but `keys` is at most {}", needed, sample_max));
}

}  // namespace orrery::placement
