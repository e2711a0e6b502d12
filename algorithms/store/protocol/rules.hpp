// The decisions that the store's correctness depends on, each with its reason. "ABD" is Attiya, Bar-Noy and Dolev,
// "Sharing memory robustly in message-passing systems". Rules are virtual only so that a test can replace one with a
// bug.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

#include "algorithms/kv/commands.hpp"
#include "algorithms/store/protocol/coordinator.hpp"
#include "algorithms/store/protocol/router.hpp"
#include "algorithms/store/protocol/storage.hpp"

namespace orrery::store {

class StorageRules {
 public:
  virtual ~StorageRules() = default;

  /// An empty disk has none of the node's earlier writes, so it must not count toward that replica's majorities.
  [[nodiscard]] virtual Incarnation new_incarnation(Wall now) const {
    return {std::max<std::uint64_t>(static_cast<std::uint64_t>(now.time_since_epoch().count()), 1)};
  }
  /// Adopting an epoch is a promise to refuse older ones, which must survive a crash.
  virtual void persist_view(Context& context, const View& view) const { context.append(ViewAdopted{view}); }
  /// A write in an older epoch could miss the hand-off, and a read of a retired configuration could find nothing.
  [[nodiscard]] virtual bool serves(Stamp own, Stamp request) const {
    return request.epoch == own.epoch && request.epoch != Epoch{} && request.oldest >= own.oldest;
  }
  /// ABD: versions only grow, so a delayed write cannot undo a later one.
  [[nodiscard]] virtual bool write_replaces(Version stored, Version written) const { return written > stored; }
  /// The reply counts as a copy of the value, so it leaves once that is on disk.
  virtual void acknowledge(Context& context, NodeId router, const WriteReply& reply) const {
    context.send(router, reply);
  }
  /// Reads and hand-offs still need an old owner while its configuration is active.
  [[nodiscard]] virtual bool keeps(const Layout& layout, Segment segment, Identity self) const {
    return layout.held_by(segment, self);
  }

  /// Only segments whose replicas changed are moved, which is the point of consistent hashing.
  [[nodiscard]] virtual bool hands_off(const Layout& layout, Segment segment, Identity self, Identity taker) const {
    if (!layout.holds(layout.newest(), segment, taker)) return false;
    for (std::uint32_t older = 0; older < layout.newest(); ++older)
      if (!layout.unchanged(older, segment) && layout.holds(older, segment, self)) return true;
    return false;
  }
  /// A request or its reply can be lost, and nobody else would resume the hand-off.
  virtual void schedule_pull_retry(Context& context, const Options& options) const {
    context.set_timer(Storage::pull_timer, options.retry);
  }
  /// Batches are taken in order, because a delayed last batch would end the hand-off with a gap.
  [[nodiscard]] virtual bool is_next_batch(const Giver& giver, const HandOff& batch) const {
    return giver.after == batch.after;
  }
  /// Writes of the new epoch arrive during the hand-off, and may be newer than what is handed off.
  [[nodiscard]] virtual bool handoff_replaces(Version stored, Version handed) const { return handed > stored; }
  /// The coordinator retires old owners on this report, so knowing an epoch is not enough: the data must be here.
  [[nodiscard]] virtual Epoch epoch_to_report(const StorageState& state) const { return state.synced; }
};

class RouterRules {
 public:
  virtual ~RouterRules() = default;

  /// A get starts afresh. A put keeps its version, because with two it could take effect twice.
  virtual void restart(Routed& operation) const {
    if (!operation.write) operation.entry = {operation.entry.key, {}, {}};
  }
  /// Each round has its own number, because a reply from before an epoch change proves nothing after it.
  [[nodiscard]] virtual std::uint64_t number_round(RouterState& state, const Routed& /*operation*/) const {
    return ++state.rounds;
  }
  /// Until a hand-off ends, the newest value may be only in an older configuration. So all active ones are read.
  [[nodiscard]] virtual std::uint32_t first_configuration_to_read(const Layout& /*layout*/) const { return 0; }
  /// Majorities intersect only if they consist of different replicas.
  [[nodiscard]] virtual bool counts_reply(const Routed& operation, NodeId replica) const {
    return std::ranges::none_of(operation.heard, [&](const Heard& each) { return each.identity.node == replica; });
  }
  /// ABD: a read returns a value only once a majority has it, or a later read could return an older one.
  [[nodiscard]] virtual bool must_write_back(bool is_on_majority) const { return !is_on_majority; }
  /// A client's retry starts nothing new, so the router itself resends to silent replicas.
  virtual void resend_to_replicas(Router& router, Context& context) const {
    for (const Routed& operation : router.state.operations) router.ask(context, operation);
  }
  /// For the same reason, a retry of a finished operation gets its stored reply.
  [[nodiscard]] virtual bool repeats_reply(const Asked& request) const { return !request.answer.empty(); }
};

class CoordinatorRules {
 public:
  virtual ~CoordinatorRules() = default;

  /// After a restart, members count as alive until they have had time to send a heartbeat.
  virtual void presume_alive(Watched& node, const MemberOf& member) const {
    node.incarnation = member.identity.incarnation;
  }
  /// An operator's command is acknowledged, so it must survive a crash.
  virtual void persist_command(Context& context, const Wanted& wanted) const { context.append(wanted); }
  /// Keys move when a member, its disk or its weight changes.
  [[nodiscard]] virtual bool needs_new_epoch(const std::vector<MemberOf>& ring,
                                             const std::vector<MemberOf>& desired) const {
    return ring != desired;
  }

  /// A view leaves once it is on disk. Otherwise a restart could give its epoch to another ring.
  virtual void announce(Context& context, NodeId to, const Message& update) const { context.send(to, update); }
  /// Each view is announced once. After that, only a node whose heartbeat shows that it has missed it gets it again.
  [[nodiscard]] virtual std::vector<NodeId> nodes_to_update(const Config& /*config*/, NodeId sender,
                                                            bool is_outdated) const {
    return is_outdated ? std::vector{sender} : std::vector<NodeId>();
  }
  /// Old owners are retired once a majority of each segment's new replicas has the data: every later read meets one.
  [[nodiscard]] virtual bool is_handoff_complete(const CoordinatorState& state, const Config& config) const {
    const Epoch epoch = state.view.stamp().epoch;
    if (std::ranges::count(state.nodes, epoch, &Watched::synced) == 0) return false;
    const auto layout = newest_layout_of(state.view, config);
    const auto has_data = [&](const Identity& replica) {
      return std::ranges::any_of(state.nodes, [&](const Watched& node) {
        return Identity{node.wanted.node, node.incarnation} == replica && node.synced == epoch;
      });
    };
    for (Segment segment = 0; segment < layout->segment_count(); ++segment) {
      const auto replicas = layout->replicas(layout->newest(), segment);
      if (static_cast<std::size_t>(std::ranges::count_if(replicas, has_data)) < majority(replicas.size())) return false;
    }
    return true;
  }
  /// Old owners then delete their data, so a restart must not bring their configuration back.
  virtual void persist_end_of_handoff(Context& context, const View& view) const { context.append(ViewAdopted{view}); }
};

class ClientRules {
 public:
  virtual ~ClientRules() = default;

  /// A late reply belongs to an earlier operation.
  [[nodiscard]] virtual bool is_reply_to(kv::Serial request, const Answer& reply) const {
    return reply.serial == request;
  }
  [[nodiscard]] static bool is_repeatable(const Message& command) { return command.as<kv::Put>() == nullptr; }
  /// Routers do not share their sessions, so a second one could carry out a put again.
  [[nodiscard]] virtual bool may_change_router(const Message& command) const { return is_repeatable(command); }
  /// The operation may have taken effect, or may still do so.
  [[nodiscard]] virtual Outcome outcome_of_timeout() const { return Outcome::unknown; }
};

class LayoutRules {
 public:
  virtual ~LayoutRules() = default;

  /// A member's points depend on its name alone, so a node with a new disk takes back the same keys and no others move.
  [[nodiscard]] virtual std::string name_on_ring(const Config& config, Identity member) const {
    return config.names[member.node.value];
  }
};

struct Rules : LayoutRules, StorageRules, RouterRules, CoordinatorRules, ClientRules {};

}  // namespace orrery::store
