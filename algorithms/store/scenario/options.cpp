// The declaration of the options, and which of their values make no sense together.
#include "algorithms/store/protocol/options.hpp"

#include <algorithm>

namespace orrery::store {

[[gnu::cold]] std::span<const OptionSpec> option_specs() {
  using namespace std::chrono_literals;
  static const std::vector<OptionSpec> specs{
      option("replicas", &Options::replicas, "copies of each key, on different nodes", 1, 15)
          .cluster_wide()
          .sensible(1, 5)
          .at_most(multiple_of(1, "nodes")),
      option("vnodes", &Options::vnodes, "virtual nodes (points on the ring) per node of weight 1", 1, 4096)
          .cluster_wide()
          .sensible(1, 256),
      option("hash", &Options::hash, "the hash function for keys and points").cluster_wide(),
      option("weight", &Options::weight, "a node's weight on the ring relative to the others")
          .local_to("servers spares")
          .sensible(per_mille(250), per_mille(3000)),
      option("heartbeat", &Options::heartbeat,
             "how often a storage node sends a heartbeat, and the coordinator checks for missing ones")
          .local_to("servers spares coordinator")
          .sensible(20ms, 10s)
          .at_least(multiple_of(2, "round_trip")),
      option("suspect_after", &Options::suspect_after,
             "the coordinator removes a node from the ring after this long without a heartbeat; a router requests the "
             "latest ring this often")
          .local_to("coordinator routers")
          .sensible(multiple_of(3, "heartbeat"), multiple_of(20, "heartbeat")),
      option("retry", &Options::retry, "routers, and nodes in a handoff, retry after this long without a reply")
          .local_to("servers spares routers")
          .sensible(percent_of(20, "heartbeat"), multiple_of(2, "heartbeat"))
          .at_least(multiple_of(2, "round_trip")),
      option("batch", &Options::batch, "maximum number of entries in one handoff message", 1, 65'536)
          .local_to("servers spares")
          .sensible(1, 128),
      option("shown_keys", &Options::shown_keys, "number of keys (k0, k1, ...) in the ring diagram", 0, 10'000)
          .local_to("coordinator")
          .sensible(0, 100),
      option("client_timeout", &Options::client_timeout,
             "a client gives up on an operation after this long, with an unknown outcome")
          .local_to("clients")
          .sensible(multiple_of(4, "retry"), multiple_of(3, "suspect_after")),
      option("client_retry", &Options::client_retry, "a client retries after this long without a reply")
          .local_to("clients")
          .sensible(percent_of(5, "client_timeout"), percent_of(50, "client_timeout"))
          .at_least(multiple_of(4, "round_trip")),
  };
  return specs;
}

void check_options(const Options& options) {
  const auto above_zero = [](const char* name, Duration value) {
    if (value <= Duration::zero()) throw OptionError(name, "expected a duration above 0s");
  };
  above_zero("heartbeat", options.heartbeat);
  above_zero("retry", options.retry);
  above_zero("client_timeout", options.client_timeout);
  above_zero("client_retry", options.client_retry);
  if (options.suspect_after <= options.heartbeat)
    throw OptionError("suspect_after", "expected more than heartbeat: otherwise every node would be suspected");
  if (options.weight.parts_per_billion <= 0) throw OptionError("weight", "expected a weight above 0");
}

std::vector<NodeId> Config::storage() const {
  std::vector<NodeId> all = servers;
  all.insert(all.end(), spares.begin(), spares.end());
  return all;
}

NodeId Config::zone_of(NodeId node) const {
  const std::string& zone = zones[node.value];
  return zone.empty() ? node : NodeId{static_cast<std::uint32_t>(std::ranges::find(zones, zone) - zones.begin())};
}

}  // namespace orrery::store
