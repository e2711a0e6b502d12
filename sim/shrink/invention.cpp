// Removing and grouping acts find a shortest list only among those that the recorded run suggests. These passes try
// acts that it did not have: everything settles, another timer fires, a message arrives twice.
#include <algorithm>
#include <set>
#include <utility>

#include "sim/shrink/act_passes.hpp"
#include "sim/shrink/grouped_acts.hpp"

namespace orrery::sim {

using explore::Act;
using explore::NodeSet;
using explore::TypePattern;
using ActKind = explore::Move::Kind;

namespace {

/// The timers that the run has fired, on each server and each pair of servers.
Acts invented_timers(const Counterexample& run) {
  std::set<std::uint32_t> timers;
  for (const Act& act : run.acts)
    if (act.is(ActKind::fire)) timers.insert(act.move.what);
  Acts acts;
  for (const std::uint32_t timer : timers)
    for (std::uint32_t i = 0; i < run.setup.servers; ++i)
      for (std::uint32_t j = i; j < run.setup.servers; ++j)
        acts.push_back({.move = {ActKind::fire, no_node, timer}, .nodes = NodeSet::of({i}) | NodeSet::of({j})});
  return acts;
}

/// `only_broad`: leaves out the acts that are for one type of message on certain links.
Acts inventions(const Counterexample& run, std::span<const TypePattern> patterns, bool only_broad) {
  const NodeSet all = run.setup.all();
  Acts acts = invented_timers(run);
  for (const TypePattern& pattern : patterns) {
    const auto for_messages = [&](ActKind kind, NodeSet from, NodeSet to) {
      return Act{.move = {kind, no_node}, .type = pattern, .nodes = to, .senders = from};
    };
    acts.push_back(settle_among(all, pattern));
    acts.push_back(for_messages(ActKind::duplicate, all, all));
    if (only_broad && !pattern.name.empty()) continue;
    for (const NodeId a : all.members())
      for (const NodeId b : all.members()) {
        if (a < b) acts.push_back(settle_among(NodeSet::of(a) | NodeSet::of(b), pattern));
        if (a != b && !only_broad) acts.push_back(for_messages(ActKind::deliver, NodeSet::of(b), NodeSet::of(a)));
      }
  }
  return acts;
}

/// `fork` has taken `added` new acts before act `begin`. They replace the longest range that the failure can do
/// without.
bool replace_range(BestRun& best, std::size_t begin, const ActReplay& fork, std::size_t added) {
  constexpr std::size_t longest = 8;
  for (std::size_t end = std::min(best.length(), begin + longest); end > begin + added && !best.is_out_of_time();
       --end) {
    std::optional<Counterexample> run = best.attempt_rest(begin, fork, end);
    // NOLINTNEXTLINE(clang-analyzer-cplusplus.Move): each iteration has a new `run`
    if (run && run->acts.size() < best.length() && best.adopt(std::move(run))) return true;
  }
  return false;
}

}  // namespace

bool replace_by_one(BestRun& best, std::span<const TypePattern> patterns) {
  constexpr std::size_t longest = 40;
  if (best.length() > longest) return false;
  const Acts acts = inventions(best.run(), patterns, false);
  for (std::size_t i = boots_in(best.acts()).size(); i + 1 < best.length(); ++i)
    for (const Act& act : acts) {
      if (best.is_out_of_time()) return false;
      const std::optional<ActReplay> fork = best.after(best.replay_before(i), act);
      if (fork && replace_range(best, i, *fork, 1)) return true;
    }
  return false;
}

bool replace_by_two(BestRun& best, std::span<const TypePattern> patterns) {
  constexpr std::size_t shortest = 4;
  constexpr std::size_t longest = 16;
  if (best.length() < shortest || best.length() > longest) return false;
  const Acts acts = inventions(best.run(), patterns, true);
  for (std::size_t i = boots_in(best.acts()).size(); i + 2 < best.length(); ++i)
    for (const Act& first : acts) {
      const std::optional<ActReplay> between = best.after(best.replay_before(i), first);
      if (!between) continue;
      for (const Act& second : acts) {
        if (best.is_out_of_time()) return false;
        const std::optional<ActReplay> fork = best.after(*between, second);
        if (fork && replace_range(best, i, *fork, 2)) return true;
      }
    }
  return false;
}

}  // namespace orrery::sim
