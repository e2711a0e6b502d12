// The declaration of the options, and which of their values make no sense together.
#include "algorithms/raft/options.hpp"

#include <array>
#include <utility>

namespace orrery::raft {
namespace {

enum class Product : std::uint8_t { none, etcd_3_5 };
constexpr std::array<std::string_view, 2> product_names{"none", "etcd-3.5"};
constexpr std::span<const std::string_view> names_of(Product) { return product_names; }

struct ProductChoice {
  Product product{};
};

/// Source: etcd's server/embed/config.go and server/etcdserver/bootstrap.go. A follower waits for 10 to 19 ticks of
/// 100 ms, and the first comes at any time within 100 ms of the leader's last message.
OptionValues etcd_defaults() {
  using namespace std::chrono_literals;
  return {{"election_timeout", DurationRange{900ms, 1900ms}},
          {"heartbeat", Duration(100ms)},
          {"pre_vote", true},
          {"check_quorum", true},
          {"reads", std::string("read_index")},
          {"max_bytes_per_append", std::int64_t{1} << 20},
          {"max_messages_in_flight", std::int64_t{512}}};
}

[[gnu::cold]] OptionSpec product_option() {
  OptionSpec spec =
      option("preset", &ProductChoice::product,
             "use a product's defaults for options that are not set here. etcd-3.5: elections after "
             "900ms..1900ms, heartbeats every 100ms, `pre_vote`, `check_quorum`, and reads by read_index");
  spec.store = [](void*, const OptionValue&) {};  // servers see only the values that it gives to other options
  std::vector<OptionValue> mostly_none(9, std::string("none"));
  mostly_none.emplace_back(std::string("etcd-3.5"));
  return std::move(spec).cluster_wide().sensible_values(std::move(mostly_none)).preset("etcd-3.5", etcd_defaults());
}

}  // namespace

[[gnu::cold]] std::span<const OptionSpec> option_specs() {
  using namespace std::chrono_literals;
  static const std::vector<OptionSpec> specs{
      product_option(),
      option("election_timeout", &Options::election_timeout,
             "a follower starts an election after this long without hearing from a leader; chosen at random for each "
             "wait")
          .local_to("servers")
          .sensible(multiple_of(5, "round_trip"), 100s)
          .at_least(20ms),
      option("heartbeat", &Options::heartbeat, "a leader sends a message to each follower at least this often")
          .local_to("servers")
          .sensible(percent_of(5, "election_timeout"), percent_of(34, "election_timeout")),
      option("keep_timer", &Options::keep_timer,
             "a candidate that learns of a newer term keeps its election timer running, as in LogCabin, instead of "
             "resetting it, as in etcd")
          .local_to("servers")
          .needing("nodes>1"),
      option("pre_vote", &Options::pre_vote,
             "a server asks whether it would be elected before it starts an election, so a server that rejoins after a "
             "partition does not disrupt the cluster")
          .local_to("servers"),
      option("check_quorum", &Options::check_quorum,
             "a leader steps down if a quorum does not respond, and a server that is hearing from a leader votes for "
             "no other")
          .local_to("servers"),
      option("reads", &Options::reads,
             "how reads avoid stale data: by going through the log, by confirming leadership with a quorum, by holding "
             "a lease, or not at all (local)")
          .local_to("servers"),
      option("drift_bound", &Options::drift_bound,
             "the assumed bound on how far the rate of each clock differs from real time")
          .local_to("servers")
          .needing("reads=lease")
          .sensible(Ratio{500'000}, per_mille(200)),
      option("max_entries_per_append", &Options::max_entries_per_append,
             "maximum number of entries in one AppendEntries", 1, 65'536)
          .local_to("servers")
          .needing("nodes>1")
          .sensible(1, 1024),
      option("max_bytes_per_append", &Options::max_bytes_per_append,
             "the maximum total size in bytes of the entries in one AppendEntries; a single larger entry is still "
             "sent, alone; 0: unlimited")
          .local_to("servers")
          .needing("nodes>1")
          .sensible(16, 1 << 20)
          .or_zero(),
      option("max_entries_in_flight", &Options::max_entries_in_flight,
             "maximum number of unacknowledged entries per follower", 1, 1'048'576)
          .local_to("servers")
          .needing("nodes>1")
          .sensible(1, 4096),
      option("max_bytes_in_flight", &Options::max_bytes_in_flight,
             "the maximum total size in bytes of the unacknowledged entries per follower; a single larger entry is "
             "still sent; 0: unlimited")
          .local_to("servers")
          .needing("nodes>1")
          .sensible(16, 1 << 24)
          .or_zero(),
      option("max_messages_in_flight", &Options::max_messages_in_flight,
             "maximum number of unacknowledged, non-empty AppendEntries per follower; 0: unlimited")
          .local_to("servers")
          .needing("nodes>1")
          .sensible(1, 512)
          .or_zero(),
      option("snapshot_every", &Options::snapshot_every,
             "a server takes a snapshot each time it has applied this many entries; 0: never")
          .local_to("servers")
          .sensible(1, 100'000)
          .or_zero(),
      option("snapshot_bytes", &Options::snapshot_bytes,
             "a server takes a snapshot earlier, once the entries since the last one have this "
             "many bytes and are at least as large as that snapshot; 0: sizes do not matter")
          .local_to("servers")
          .needing("snapshot_every")
          .sensible(64, 1 << 25)
          .or_zero(),
      option("keep_entries", &Options::keep_entries,
             "number of entries kept in memory after a snapshot covers them, for followers that lag slightly")
          .local_to("servers")
          .needing("snapshot_every")
          .sensible(1, 20'000)
          .or_zero(),
      option("keep_bytes", &Options::keep_bytes,
             "the maximum total size in bytes of the entries that `keep_entries` keeps; 0: unlimited")
          .local_to("servers")
          .needing("snapshot_every keep_entries")
          .sensible(16, 1 << 25)
          .or_zero(),
      option("snapshot_chunk", &Options::snapshot_chunk, "maximum bytes of a snapshot in one message", 1)
          .local_to("servers")
          .needing("nodes>1 snapshot_every")
          .sensible(16, 1 << 20),
      option("members", &Options::members, "the initial voters; by default all servers")
          .cluster_wide()
          .sensible(1, multiple_of(1, "nodes"))
          .or_zero(),
      option("catch_up_rounds", &Options::catch_up_rounds,
             "how many rounds of replication a joining server gets to catch up; if it is still behind, it stays a "
             "learner; 0: it becomes a voter immediately")
          .local_to("servers")
          .needing("nodes>1")
          .sensible(0, 10),
      option("voters_min", &Options::voters_min,
             "the minimum number of voters; a membership change that would leave fewer is rejected", 1, 64)
          .local_to("servers")
          .sensible(1, 3),
      option("sessions_max", &Options::sessions_max,
             "maximum number of client sessions, beyond which the least recently used one expires; 0: sessions never "
             "expire")
          .cluster_wide()
          .sensible(1, 1024)
          .or_zero(),
      option("client_timeout", &Options::client_timeout,
             "a client gives up on an operation after this long, with an unknown outcome")
          .local_to("clients")
          .needing("clients")
          .sensible(multiple_of(1, "election_timeout"), multiple_of(10, "election_timeout")),
      option("client_retry", &Options::client_retry,
             "a client tries the next server after this long without a reply; after trying them all, it waits twice "
             "and then four times as long")
          .local_to("clients")
          .needing("clients")
          .sensible(percent_of(10, "election_timeout"), multiple_of(1, "election_timeout"))
          // With the smallest window, a round trip commits one entry, and the retries of all clients must be slower.
          .at_least(multiple_of(6, "round_trip")),
  };
  return specs;
}

void check_options(const Options& options) {
  if (options.election_timeout.min <= Duration::zero())
    throw OptionError("election_timeout", "expected a range above 0s");
  if (options.heartbeat <= Duration::zero()) throw OptionError("heartbeat", "expected a duration above 0s");
  if (options.heartbeat > options.election_timeout.max)
    throw OptionError("heartbeat",
                      "expected at most the longest `election_timeout`: otherwise followers would start elections "
                      "between heartbeats");
  if (options.drift_bound.parts_per_billion < 0 || options.drift_bound.parts_per_billion >= 500'000'000)
    throw OptionError("drift_bound",
                      "expected a fraction of at least 0 and below 0.5: otherwise a lease would have no duration");
  if (options.client_timeout <= Duration::zero()) throw OptionError("client_timeout", "expected a duration above 0s");
  if (options.client_retry <= Duration::zero()) throw OptionError("client_retry", "expected a duration above 0s");
}

DeadlineTerms election_terms(const Options& options, const ScenarioDelays& delays) {
  constexpr std::int64_t elections = 10;  // votes may split
  return {{elections, "election_timeout", options.election_timeout.max},
          {delays.attempts(), "heartbeat", options.heartbeat},
          {4, "round trip", delays.round_trip}};
}

std::shared_ptr<const Config> combined_config(const std::map<NodeId, std::shared_ptr<const Config>>& servers) {
  auto combined = std::make_shared<Config>(*servers.begin()->second);
  Options& all = combined->options;
  for (const auto& [node, config] : servers) {
    const Options& own = config->options;
    all.election_timeout.max = std::max(all.election_timeout.max, own.election_timeout.max);
    all.heartbeat = std::max(all.heartbeat, own.heartbeat);
    all.pre_vote |= own.pre_vote;
    all.check_quorum |= own.check_quorum;
    all.reads = std::max(all.reads, own.reads);
    for (const auto limit : {&Options::max_entries_per_append, &Options::max_bytes_per_append,
                             &Options::max_entries_in_flight, &Options::max_bytes_in_flight,
                             &Options::max_messages_in_flight, &Options::snapshot_every, &Options::snapshot_chunk})
      if (own.*limit > 0 && (all.*limit == 0 || own.*limit < all.*limit)) all.*limit = own.*limit;
  }
  return combined;
}

Voters voters_of(const Configuration& configuration, const Config& config) {
  Voters voters;
  for (const Member& member : configuration.members) {
    const std::uint32_t rank = config.rank_of(member.server);
    ENSURE(rank < config.servers.size());
    if (member.voter) voters.incoming.add(rank);
    if (member.outgoing) voters.outgoing.add(rank);
  }
  return voters;
}

}  // namespace orrery::raft
