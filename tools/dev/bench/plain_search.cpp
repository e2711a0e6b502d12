// It shares nothing with the search that it checks except the bounds and the source of random choices.
#include "tools/dev/bench/plain_search.hpp"

#include <algorithm>
#include <deque>
#include <memory>
#include <unordered_set>
#include <utility>
#include <vector>

#include "sim/explore/branching_picks.hpp"
#include "sim/explore/mover.hpp"
#include "sim/trace/reading.hpp"
#include "sim/world/pending_events.hpp"

namespace orrery::bench {
namespace {

using explore::Cost;
using sim::World;

struct PlainState {
  World world;
  explore::Costs used{};
  std::uint64_t asked = 0;  // a bit each
  std::uint32_t depth = 0;
};

class PlainSearch {
 public:
  PlainSearch(World root, const explore::Budget& budget, bool addressed, bool merges,
              const std::function<void(const World&)>& see)
      : budget_(budget), addressed_(addressed), merges_(merges), see_(see) {
    root.set_choices(picks_);
    for (std::uint32_t i = 0; i < root.node_count(); ++i)
      highest_rank_ = std::max(highest_rank_, rank_of(root, {i}) + budget.terms);
    add({std::move(root)});
  }

  PlainResult run(std::uint64_t most_states) {
    for (; !waiting_.empty() && !fails_after_ && seen_.size() < most_states; waiting_.pop_front()) {
      const PlainState& state = waiting_.front();
      for (const sim::PendingEvent& event : state.world.pending()) try_event(state, event);
      for (std::uint32_t i = 0; i < state.world.node_count(); ++i) try_faults(state, {i});
      try_asks(state);
    }
    return {seen_.size(), waiting_.empty(), fails_after_};
  }

 private:
  static std::uint64_t rank_of(const World& world, NodeId node) {
    const std::string rank = trace::rank_value(*world.setup().system, world.node(node).face);
    return rank.empty() ? 0 : std::stoull(rank);
  }

  static std::uint64_t digest_of(const PlainState& state) {
    std::uint64_t digest = mix(state.world.state_digest().low, mix(state.used.word(), state.asked));
    state.world.for_each_pending([&](const sim::PendingEvent& event) {
      const sim::Link link{event.from, event.node};
      const bool delivers = event.kind == EventKind::deliver;
      std::uint64_t what = delivers ? event.message->hash() : event.argument;
      if (delivers && state.world.network().link(link.from, link.to).ordered) {
        if (!state.world.network().has_in_order(link, event.argument)) return;
        what += sim::pending_where(state.world, [&](const sim::PendingEvent& other) {
                  return other.from == link.from && other.node == link.to && other.argument < event.argument &&
                         state.world.network().has_in_order(link, other.argument);
                }).size();
      }
      digest += mix(mix(static_cast<std::uint64_t>(event.kind), what), mix(link.from.value, link.to.value));
    });
    for (std::uint32_t i = 0; i < state.world.node_count(); ++i)
      for (const sim::HeldSend& held : state.world.node({i}).held)
        digest += mix(mix(i, held.to.value), mix(held.after.value, held.message.hash()));
    return digest;
  }

  void add(PlainState state) {
    if (!seen_.insert(merges_ ? digest_of(state) : seen_.size()).second) return;
    if (see_) see_(state.world);
    waiting_.push_back(std::move(state));
  }

  /// Tries the move with every outcome of its random choices. A timer that starts a term does not count as a timer.
  template <class Do>
  void try_move(const PlainState& state, NodeId node, std::optional<Cost> cost, const Do& move) {
    const auto is_left = [&] { return state.used.of(*cost) < budget_.most.of(*cost); };
    const bool may_be_free = cost == Cost::timers && !state.world.setup().system->rank_field.empty();
    if (cost && !may_be_free && !is_left()) return;
    picks_->answer({});
    do {
      PlainState next{state.world, state.used, state.asked, state.depth + 1};
      bool crashed = false;
      try {
        move(next);
        while (budget_.instant_disks && !next.world.stopped() && sim::pending_sync(next.world, node))
          next.world.step(*sim::pending_sync(next.world, node));
      } catch (const EnsureFailure&) {
        crashed = true;
      }
      const std::uint64_t rank = rank_of(crashed ? state.world : next.world, node);
      const bool costs = cost && (cost != Cost::timers || rank <= rank_of(state.world, node));
      if (rank > highest_rank_ || (costs && !is_left())) continue;
      if (costs) next.used = next.used.with_one_more(*cost);
      if (crashed || next.world.violation() != nullptr)
        fails_after_ = next.depth;
      else
        add(std::move(next));  // NOLINT(*.Move)
    } while (picks_->advance());
  }

  void try_event(const PlainState& state, const sim::PendingEvent& event) {
    const World& world = state.world;
    const auto take = [&](PlainState& next) { next.world.step(event.id); };
    const auto is_due_before = [&](const sim::PendingEvent& other) {
      return other.kind == EventKind::timer && other.node == event.node && other.at < event.at;
    };
    if (event.kind == EventKind::timer && (addressed_ || !sim::first_pending(world, is_due_before)))
      try_move(state, event.node, Cost::timers, take);
    if (event.kind == EventKind::durable && sim::pending_sync(world, event.node) == event.id)
      try_move(state, event.node, std::nullopt, take);
    if (event.kind != EventKind::deliver) return;
    const bool ordered = world.network().link(event.from, event.node).ordered;
    if (ordered && !world.network().has_in_order({event.from, event.node}, event.argument)) return;
    try_move(state, event.node, Cost::drops, [&](PlainState& next) { next.world.drop_in_flight(event.id); });
    if (!world.up(event.node) || sim::would_overtake(world, std::span(&event, 1))) return;
    try_move(state, event.node, std::nullopt, take);
    if (ordered) return;
    try_move(state, event.node, Cost::duplicates, [&](PlainState& next) {
      next.world.inject(event.from, event.node, *event.message, world.now());
      take(next);
    });
  }

  void try_faults(const PlainState& state, NodeId node) {
    if (state.world.setup().nodes[node.value].kind() == "client") return;
    if (state.world.up(node))
      try_move(state, node, Cost::crashes, [&](PlainState& next) { next.world.crash(node, sim::Lose::unsynced); });
    else
      try_move(state, node, Cost::restarts, [&](PlainState& next) { next.world.restart(node); });
    try_move(state, node, Cost::wipes, [&](PlainState& next) { next.world.replace(node); });
  }

  void try_asks(const PlainState& state) {
    std::vector<NodeId> offered;
    for (std::size_t i = 0; i < budget_.asks.size(); ++i) {
      const explore::Ask& ask = budget_.asks[i];
      if ((state.asked >> i & 1U) != 0 || std::ranges::find(offered, ask.client) != offered.end()) continue;
      offered.push_back(ask.client);
      if (!state.world.node(ask.client).outstanding.empty()) continue;
      for (const NodeId to : addressed_ ? state.world.setup().system_setup.servers : std::vector{no_node})
        try_move(state, ask.client, std::nullopt, [&](PlainState& next) {
          next.asked |= std::uint64_t{1} << i;
          next.world.invoke(ask.client, ask.command, addressed_ ? explore::endless_patience : Duration(0), to);
        });
    }
  }

  const explore::Budget& budget_;
  bool addressed_;
  bool merges_;
  const std::function<void(const World&)>& see_;
  std::shared_ptr<explore::BranchingPicks> picks_ = std::make_shared<explore::BranchingPicks>();
  std::uint64_t highest_rank_ = 0;
  std::unordered_set<std::uint64_t> seen_;
  std::deque<PlainState> waiting_;
  std::optional<std::uint32_t> fails_after_;
};

}  // namespace

PlainResult plain_search(World root, const explore::Budget& budget, bool addressed, std::uint64_t most_states,
                         const std::function<void(const World&)>& see) {
  return PlainSearch(std::move(root), budget, addressed, true, see).run(most_states);
}

PlainResult search_every_run(World root, const explore::Budget& budget, bool addressed, std::uint64_t most_states) {
  return PlainSearch(std::move(root), budget, addressed, false, {}).run(most_states);
}

}  // namespace orrery::bench
