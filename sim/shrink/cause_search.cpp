// Removing acts ends in a local minimum: a follower may lag because of a dozen particular deliveries, where leaving it
// out of one `settle` has the same effect. This search keeps only the causes of a run (timers, operations and faults),
// and tries them on other servers, in smaller clusters, with random `settle` acts between them.
#include <algorithm>
#include <utility>

#include "algorithms/process/digest.hpp"
#include "sim/shrink/act_passes.hpp"
#include "sim/shrink/grouped_acts.hpp"

namespace orrery::sim {

using explore::Act;
using explore::NodeSet;
using ActKind = explore::Move::Kind;

namespace {

constexpr std::uint64_t lists_per_search = 3'000;
constexpr std::size_t causes_per_list = 14;
constexpr std::uint32_t cluster_sizes = 3;  // the current one, and up to two servers fewer

/// The run's causes in a cluster of `servers`, without their times. Servers that do not fit take the places of others.
Counterexample causes_among(const Counterexample& run, std::uint32_t servers) {
  std::vector<NodeId> places;
  places.reserve(run.setup.nodes());
  for (std::uint32_t i = 0; i < run.setup.nodes(); ++i)
    places.push_back({i < run.setup.servers ? i % servers : i - (run.setup.servers - servers)});
  Counterexample causes = renumbered(run, places);
  causes.setup.servers = servers;
  causes.setup.is_seeded = false;
  std::erase_if(causes.acts, is_part_of_settle);
  for (Act& cause : causes.acts) cause.at = {};
  return causes;
}

/// Makes one list of acts. The same number gives the same list.
class RandomList {
 public:
  RandomList(std::uint64_t number, const ReplaySetup& setup, std::span<const explore::TypePattern> patterns)
      : number_(number), setup_(setup), patterns_(patterns) {}

  /// Either some of the causes in their order, or any of them in any order and on any server.
  [[nodiscard]] Acts from(const Acts& causes) {
    const bool keeps_order = below(2) == 0;
    const std::size_t kept = std::min(causes.size(), causes_per_list) * (2 + below(3));  // in quarters
    const std::size_t partial_percent = 20 * below(4);
    Acts acts;
    for (std::size_t i = 0; i < (keeps_order ? causes.size() : causes_per_list); ++i) {
      if (keeps_order && below(4 * causes.size()) >= kept) continue;
      Act& cause = acts.emplace_back(causes[keeps_order ? i : below(causes.size())]);
      if (!keeps_order || below(8) == 0) move_to_any_server(cause);
      if (below(4) != 0) acts.push_back(below(100) < partial_percent ? partial_settle() : settle_among(setup_.all()));
    }
    acts.push_back(settle_among(setup_.all()));
    return acts;
  }

 private:
  [[nodiscard]] std::size_t below(std::size_t count) { return mix(number_, ++draws_) % count; }
  [[nodiscard]] NodeId any_server() { return {static_cast<std::uint32_t>(below(setup_.servers))}; }

  /// The targets of an action belong to the setup.
  void move_to_any_server(Act& act) {
    const NodeSet servers = NodeSet::first(setup_.servers);
    if (act.is(ActKind::run) || act.is(ActKind::action) || (nodes_of(act) | servers) != servers) return;
    if (act.is_grouped())
      act.nodes = NodeSet::of(any_server());
    else
      act.move.node = any_server();
  }

  /// Leaves out one server, or moves only one kind of message.
  [[nodiscard]] Act partial_settle() {
    if (below(3) == 0 || setup_.nodes() == 1) return settle_among(setup_.all(), patterns_[below(patterns_.size())]);
    return settle_among(setup_.all().without(any_server()));
  }

  std::uint64_t number_;
  std::uint64_t draws_ = 0;
  const ReplaySetup& setup_;
  std::span<const explore::TypePattern> patterns_;
};

}  // namespace

bool search_causes(BestRun& best, const System& system, const Counterexample& near, std::uint64_t round) {
  const std::vector<explore::TypePattern> patterns = message_patterns(system);
  std::vector<Counterexample> clusters;
  for (std::uint32_t fewer = 0; fewer < std::min(cluster_sizes, near.setup.servers); ++fewer)
    if (Counterexample causes = causes_among(near, near.setup.servers - fewer);
        !causes.acts.empty() && best.can_boot(causes.setup))
      clusters.push_back(std::move(causes));
  for (std::uint64_t i = 0; i < lists_per_search && !clusters.empty() && !best.is_out_of_time(); ++i) {
    const Counterexample& causes = clusters[i % clusters.size()];
    if (best.adopt(best.attempt(causes.setup, RandomList(mix(round, i), causes.setup, patterns).from(causes.acts))))
      return true;
  }
  return false;
}

}  // namespace orrery::sim
