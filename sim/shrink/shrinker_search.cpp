// Removing steps ends in a local minimum: a follower may lag because of a dozen particular deliveries, where leaving it
// out of one `settle` has the same effect. This search keeps only the causes of a run (timers, operations and faults),
// and tries them on other servers, in smaller clusters, with random `settle` steps between them.
#include <algorithm>
#include <utility>

#include "algorithms/process/digest.hpp"
#include "sim/shrink/shrinker.hpp"

namespace orrery::sim {
namespace {

constexpr std::uint64_t lists_per_search = 3'000;
constexpr std::size_t causes_per_list = 14;
constexpr std::uint32_t cluster_sizes = 3;  // the current one, and up to two servers fewer

bool is_cause(const ReplayStep& step) {
  return step.kind != ReplayStep::Kind::deliver && step.kind != ReplayStep::Kind::persist &&
         step.kind != ReplayStep::Kind::settle;
}

/// For each node, its number in a cluster of `servers`. The servers that do not fit take the places of others.
std::vector<std::uint32_t> places_among(const ReplayCast& cast, std::uint32_t servers) {
  std::vector<std::uint32_t> place_of(cast.nodes());
  for (std::uint32_t i = 0; i < cast.nodes(); ++i)
    place_of[i] = i < cast.servers ? i % servers : i - (cast.servers - servers);
  return place_of;
}

/// Makes one list of steps. The same number gives the same list.
class RandomList {
 public:
  RandomList(std::uint64_t number, const ReplayCast& cast, std::size_t patterns)
      : number_(number), cast_(cast), patterns_(patterns) {}

  /// Either some of the causes in their order, or any of them in any order and on any server.
  [[nodiscard]] std::vector<ReplayStep> from(std::span<const ReplayStep> causes) {
    const bool keeps_order = below(2) == 0;
    const std::size_t kept = std::min(causes.size(), causes_per_list) * (2 + below(3));  // in quarters
    const std::size_t partial_percent = 20 * below(4);
    std::vector<ReplayStep> steps;
    for (std::size_t i = 0; i < (keeps_order ? causes.size() : causes_per_list); ++i) {
      if (keeps_order && below(4 * causes.size()) >= kept) continue;
      ReplayStep& cause = steps.emplace_back(causes[keeps_order ? i : below(causes.size())]);
      if (!keeps_order || below(8) == 0) move_to_any_server(cause);
      if (below(4) != 0) steps.push_back(below(100) < partial_percent ? partial_settle() : settle(everybody(), 0));
    }
    steps.push_back(settle(everybody(), 0));
    return steps;
  }

 private:
  [[nodiscard]] std::size_t below(std::size_t count) { return mix(number_, ++draws_) % count; }
  [[nodiscard]] NodeSet everybody() const { return (NodeSet{1} << cast_.nodes()) - 1; }
  [[nodiscard]] NodeSet any_server() { return NodeSet{1} << below(cast_.servers); }

  void move_to_any_server(ReplayStep& step) {
    const NodeSet servers = (NodeSet{1} << cast_.servers) - 1;
    if (step.nodes != 0 && (step.nodes & ~servers) == 0) step.nodes = any_server();
  }

  [[nodiscard]] static ReplayStep settle(NodeSet nodes, std::size_t pattern) {
    return {.kind = ReplayStep::Kind::settle, .nodes = nodes, .pattern = static_cast<std::uint32_t>(pattern)};
  }

  /// Leaves out one server, or moves only one kind of message.
  [[nodiscard]] ReplayStep partial_settle() {
    if (below(3) == 0) return settle(everybody(), below(patterns_));
    return settle(everybody() & ~any_server(), 0);
  }

  std::uint64_t number_;
  std::uint64_t draws_ = 0;
  const ReplayCast& cast_;
  std::size_t patterns_;
};

}  // namespace

bool Shrinker::search(std::uint64_t round) {
  struct Cluster {
    ReplayCast cast;
    World root;
    std::vector<ReplayStep> causes;
  };
  std::vector<Cluster> clusters;
  for (std::uint32_t fewer = 0; fewer < std::min(cluster_sizes, cast_.servers); ++fewer) {
    ReplayCast cast = cast_;
    std::vector<ReplayStep> causes = steps_;
    std::erase_if(causes, [](const ReplayStep& step) { return !is_cause(step); });
    for (ReplayStep& cause : causes) cause.at = {};
    renumber(cast, causes, places_among(cast_, cast_.servers - fewer));
    cast.servers -= fewer;
    if (std::optional<World> root = causes.empty() ? std::nullopt : world_of(cast, Luck::quiet))
      clusters.push_back({std::move(cast), *std::move(root), std::move(causes)});
  }
  for (std::uint64_t i = 0; i < lists_per_search && !clusters.empty() && !out_of_time_(); ++i) {
    const Cluster& cluster = clusters[i % clusters.size()];
    RandomList list(mix(round, i), cluster.cast, replayer_.patterns().size());
    Replay run = replay(cluster.root, list.from(cluster.causes));
    if (run.fails && adopt(cluster.root, cluster.cast, Luck::quiet, std::move(run))) return true;
  }
  return false;
}

}  // namespace orrery::sim
