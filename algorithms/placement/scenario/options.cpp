// The options as scenarios set them, and the checks of their values.
#include "algorithms/placement/protocol/options.hpp"

#include <algorithm>

namespace orrery::placement {

[[gnu::cold]] std::span<const OptionSpec> option_specs() {
  static const std::vector<OptionSpec> specs{
      option("algorithm", &Options::algorithm, "how keys are placed").cluster_wide(),
      option("hash", &Options::hash, "the hash function for keys and points")
          .cluster_wide()
          .needing("!algorithm=ketama|ketama-weighted|redis-cluster|twemproxy|nginx|cassandra"),
      option("vnodes", &Options::vnodes, "virtual nodes (points on the ring) per node of weight 1", 1, 100'000)
          .cluster_wide()
          .needing("algorithm=ring")
          .sensible(1, 1000),
      option("table_size", &Options::table_size, "the size of the lookup table, which must be a prime", 2, 16'777'216)
          .cluster_wide()
          .needing("algorithm=maglev")
          .sensible_values({251, 1009, 16'381, 65'537}),
      option("probes", &Options::probes, "how many times each key is hashed", 1, 1000)
          .cluster_wide()
          .needing("algorithm=multi-probe")
          .sensible(1, 40),
      option("capacity", &Options::capacity, "the maximum number of nodes; 0: the algorithm's default", 0, 1'048'576)
          .cluster_wide()
          .needing("algorithm=anchor|dx")
          .sensible(multiple_of(1, "nodes"), 1024)
          .or_zero(),
      option("keys", &Options::keys,
             "how many keys are placed: k0, k1, ... With more than 10 nodes, the default is 3,000 per node and at most "
             "a million, or fewer if members change or lookups are slow",
             1, 1'000'000)
          .cluster_wide()
          .sensible(10, 10'000),
      option("replicas", &Options::replicas, "how many nodes hold each key; loads and moves count every copy", 1, 100)
          .cluster_wide()
          .sensible(1, 5),
      option("weight", &Options::weight, "a node's weight relative to the others")
          .local_to("servers spares")
          .sensible_values({per_mille(500), per_mille(1000), per_mille(2000)}),
      option("bounded_load", &Options::bounded_load,
             "no node gets more than this multiple of its fair share, 1 to 1000 (for example 1.25); 0: no bound")
          .cluster_wide()
          .sensible(per_mille(1000), per_mille(2000))
          .or_zero(),
      option("hot_share", &Options::hot_share, "the fraction of all requests that go to one hot key, k0")
          .cluster_wide()
          .sensible(per_mille(10), per_mille(500))
          .or_zero(),
      option("shown_keys", &Options::shown_keys, "number of keys in the ring diagram", 0, 10'000)
          .cluster_wide()
          .needing("algorithm=ring")
          .sensible(0, 100),
      option("shown_copies", &Options::shown_copies, "additional replicas of each key in the ring diagram", 0, 99)
          .cluster_wide()
          .needing("algorithm=ring shown_keys")
          .sensible(0, 4),
      option("num_tokens", &Options::num_tokens, "tokens per node of weight 1", 1, 100'000)
          .cluster_wide()
          .needing("algorithm=cassandra")
          .sensible(1, 256),
  };
  return specs;
}

void check_options(const Options& options) {
  constexpr std::int64_t whole = 1'000'000'000;
  if (options.weight.parts_per_billion <= 0) throw OptionError("weight", "expected a weight above 0");
  const std::int64_t bound = options.bounded_load.parts_per_billion;
  if (bound != 0 && (bound < whole || bound > 1000 * whole))
    throw OptionError("bounded_load", "expected 1 to 1000, or 0 for no bound: the keys do not fit with less than 1");
  if (options.hot_share.parts_per_billion < 0 || options.hot_share.parts_per_billion > whole)
    throw OptionError("hot_share", "expected a fraction between 0 and 1");
}

}  // namespace orrery::placement
