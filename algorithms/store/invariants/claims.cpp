// The claims, judged: which events can make each of them false, and what is looked up then.
#include "algorithms/store/invariants/claims.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/exploring.hpp"
#include "algorithms/store/invariants/causes.hpp"
#include "algorithms/store/invariants/ghost.hpp"
#include "algorithms/store/invariants/liveness.hpp"
#include "algorithms/store/invariants/quorums.hpp"
#include "algorithms/store/protocol/coordinator.hpp"
#include "algorithms/store/protocol/facts.hpp"
#include "algorithms/store/protocol/records.hpp"
#include "algorithms/store/protocol/router.hpp"
#include "algorithms/store/protocol/storage.hpp"

namespace orrery::store {

std::span<const ClaimInfo> claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("No acknowledged write is lost",
             {"store.no_acked_write_lost",
              always,
              "Every acknowledged write is on enough disks: in at least one ring configuration that is in use, every "
              "majority of the key's replicas includes one that has this version or a newer one.",
              {}}),
      titled("No stale reads",
             {"store.reads_are_fresh",
              step,
              "A read never returns a version older than one that any client had been given before the read began.",
              {}}),
      titled("Each epoch has one ring",
             {"store.one_ring_per_epoch",
              always,
              "All nodes that know an epoch agree on its members, so each key has one owner per epoch.",
              {}}),
      titled("No node goes back to an older ring",
             {"store.monotonic_epoch",
              step,
              "A storage node that has announced an epoch never serves an older one, even after a crash.",
              {}}),
      titled("Replicas are on different nodes and zones",
             {"store.replicas_distinct",
              always,
              "The replicas of a key are on distinct nodes, and in distinct zones if there are enough zones.",
              {}}),
      titled("Only keys that have to move are handed off",
             {"store.only_needed_moves",
              step,
              "A handoff transfers only keys whose replica set has changed, from a previous replica to a new one. The "
              "replica sets follow from the members' names, zones and weights alone.",
              {}}),
      titled("Every key becomes readable again", {"store.readable_again", eventually,
                                                  "Eventually exactly one ring configuration is in use, the routers "
                                                  "know it, and a majority of every key's replicas is up.",
                                                  std::chrono::seconds(5)}),
      sometimes_claim("store.node_lost_during_handoff", "A member goes down while a handoff is in progress.",
                      "crash a node soon after another has joined or left"),
      sometimes_claim("store.stale_router_corrected", "A router is told that its ring is out of date.",
                      "a router that is partitioned from the coordinator while a node joins or leaves"),
      titled(
          "Two members leave the ring in succession",
          sometimes_claim("store.two_nodes_lost", "Two members leave the ring in succession, and neither has returned.",
                          "two nodes unreachable at the same time, for longer than `suspect_after`")),
      sometimes_claim("store.join_and_leave_at_once", "In one epoch a node joins and another leaves.",
                      "a node comes back, or is added with the operation `join`, at the same time as another fails"),
      sometimes_claim(
          "store.read_repaired", "A read finds replicas that disagree, and repairs them.",
          "writes that miss a replica that is down or partitioned for less than `suspect_after`, followed by reads"),
      sometimes_claim("store.write_during_handoff", "A write is acknowledged while a handoff is in progress.",
                      "writes while a node joins or leaves; a small `batch` makes the handoff last longer"),
      sometimes_claim("store.wiped_disk_replaced", "A node comes back with an empty disk and receives its data again.",
                      "use the fault `replace`, or `disk_wipe` and a crash"),
  };
  static_assert(infos.size() == claim_count);
  return infos;
}

namespace {

/// Of the view that a node shows; a client has none.
Stamp stamp_of(const FaceBox& box) {
  if (const auto* face = box.get<RouterFace>()) return {face->epoch, face->oldest};
  if (const auto* face = box.get<StorageFace>()) return {face->epoch, face->oldest};
  if (const auto* face = box.get<CoordinatorFace>()) return {face->epoch, face->oldest};
  return {};
}

class StoreJudge final : public LivenessCitingJudge, public StoreCauses {
 public:
  explicit StoreJudge(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claim_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override;
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<StoreJudge>(*this); }
  bool recall(Remembered& memory) const override {
    memory.note_steps();
    for (const ReadUnderWay& read : ghost_->reads) memory.note_values("read", read.router, read.operation, read.seen);
    for (std::uint32_t node = 0; node < ghost_->promised.size(); ++node)
      memory.note_values("promised", node, ghost_->promised[node].incarnation, ghost_->promised[node].epoch);
    return true;
  }
  [[nodiscard]] CitedEvidence obstacle(std::size_t claim, const WorldView& world) const override;
  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t, const ScenarioDelays& delays) const override {
    return ring_change_terms(*config_, delays);
  }

 private:
  template <class Evidence>
  static void check(Verdicts& verdicts, const Step& step, Claim claim, bool holds, Evidence&& evidence) {
    verdicts.check(claim, holds, step.node, std::forward<Evidence>(evidence));
  }
  static void reach(Verdicts& verdicts, Claim claim, bool reached) { verdicts.reach(claim, reached); }

  void read_journal(const Step& step);
  void read_views(const Step& step);
  void judge_storage(const Step& step, const Storage& node, Verdicts& verdicts);
  void judge_ring(const Step& step, const RingChanged& changed, Verdicts& verdicts);
  void judge_view(const Step& step, const View& view, Verdicts& verdicts);
  void judge_answer(const Step& step, const Answered& answered, Verdicts& verdicts);
  void judge_handoff(const Step& step, const Storage& taker, const HandOff& part, Verdicts& verdicts);
  void judge_kept(const Step& step, const Told& told, Verdicts& verdicts);
  void judge_all_kept(const Step& step, Verdicts& verdicts);
  void judge_readable(const Step& step, Verdicts& verdicts);

  /// The coordinator's view, as its journal has it; empty before there is one.
  [[nodiscard]] const View& view_of_coordinator() const {
    static const View none;
    return ghost_->adopted.empty() ? none : ghost_->adopted.back().second;
  }
  /// Of the coordinator's view; null before there is one.
  [[nodiscard]] const Layout* layout();
  [[nodiscard]] bool members_up(const Step& step, std::span<const Identity> replicas, Stamp stamp) const;
  /// Whether enough servers and joined spares are up for the first ring. REQUIRES: the coordinator is up.
  [[nodiscard]] bool can_form_first_ring(const WorldView& world) const;

  std::shared_ptr<const Config> config_;
  Cow<Ghost> ghost_;
};

bool StoreJudge::concerns(const Step& step) const {
  return step.kind != EventKind::durable && step.kind != EventKind::arrival;
}

const Layout* StoreJudge::layout() {
  const View& view = view_of_coordinator();
  if (view.empty()) return nullptr;
  Ghost& ghost = ghost_.write();
  if (ghost.layout == nullptr || ghost.stamp != view.stamp()) {
    ghost.layout = layout_of(view, *config_);
    ghost.stamp = view.stamp();
  }
  return ghost.layout.get();
}

void StoreJudge::judge(const Step& step, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  if (ghost.promised.size() < step.world.node_count()) {
    ghost.promised.resize(step.world.node_count());
    ghost.stored.resize(step.world.node_count());
    for (auto claim = static_cast<std::size_t>(Claim::node_lost_during_handoff); claim < claim_count; ++claim)
      verdicts.reach(claim, false);
  }
  if (step.node == config_->coordinator) read_views(step);

  const Storage* storage = step.process.as<Storage>();
  if (storage != nullptr) read_journal(step);
  if (storage != nullptr) judge_storage(step, *storage, verdicts);
  if (step.message != nullptr && step.kind == EventKind::deliver) {
    if (const auto* update = step.message->as<RingUpdate>()) judge_view(step, update->view, verdicts);
    if (const auto* stale = step.message->as<Stale>()) judge_view(step, stale->view, verdicts);
  }

  for (const Effect& effect : step.effects) {
    const auto* observe = std::get_if<Observe>(&effect);
    if (observe == nullptr) continue;
    if (const auto* changed = observe->fact.as<RingChanged>()) {
      judge_ring(step, *changed, verdicts);
    } else if (observe->fact.as<HandOffEnded>() != nullptr) {
      judge_all_kept(step, verdicts);
    } else if (const auto* forgot = observe->fact.as<Forgot>()) {
      for (const std::string& key : forgot->keys)
        if (const Told* told = ghost.told.find(key)) judge_kept(step, *told, verdicts);
    } else if (const auto* began = observe->fact.as<ReadBegan>()) {
      const Told* told = ghost.told.find(began->key);
      std::erase_if(ghost.reads, [&](const ReadUnderWay& read) {
        return read.router == step.node &&
               (read.operation + 64 <= began->operation || read.operation >= began->operation);
      });
      ghost.reads.push_back({step.node, began->operation, told == nullptr ? Version{} : told->seen});
    } else if (const auto* answered = observe->fact.as<Answered>()) {
      judge_answer(step, *answered, verdicts);
    } else if (observe->fact.as<RouterCorrected>() != nullptr) {
      reach(verdicts, Claim::stale_router_corrected, true);
    } else if (observe->fact.as<ReadRepaired>() != nullptr) {
      reach(verdicts, Claim::read_repaired, true);
    }
  }
  if (step.message != nullptr && step.kind == EventKind::deliver && step.after.get<RouterFace>() != nullptr) {
    const auto promised = [&](Incarnation incarnation, Epoch epoch) {
      Promised& by = ghost.promised[step.from.value];
      if (by.incarnation != incarnation) by = {incarnation, {}};
      by.epoch = std::max(by.epoch, epoch);
    };
    if (const auto* read = step.message->as<ReadReply>()) promised(read->incarnation, read->epoch);
    if (const auto* write = step.message->as<WriteReply>()) promised(write->incarnation, write->epoch);
  }
  if (step.kind == EventKind::fault && storage != nullptr && !step.world.up(step.node)) {
    const View& view = view_of_coordinator();
    if (view.active.size() > 1) reach(verdicts, Claim::node_lost_during_handoff, true);
  }
  const bool moved = step.kind == EventKind::start || step.kind == EventKind::fault ||
                     (step.face_changed && stamp_of(step.before) != stamp_of(step.after));
  const bool is_command_before_first_ring = step.node == config_->coordinator && view_of_coordinator().empty() &&
                                            step.message != nullptr && step.message->as<Ask>() != nullptr;
  if (moved || is_command_before_first_ring) judge_readable(step, verdicts);
}

/// Follows what a storage node writes in this event.
void StoreJudge::read_journal(const Step& step) {
  StoredEntries& stored = ghost_.write().stored[step.node.value];
  if (step.kind == EventKind::start) {
    Lsn survived = step.world.truly_durable(step.node);
    for (const Effect& effect : step.effects)
      if (const auto* append = std::get_if<Append>(&effect)) survived = std::min(survived, append->lsn - 1);
    stored.boot(survived);
  }
  for (const Effect& effect : step.effects)
    if (const auto* append = std::get_if<Append>(&effect)) stored.add(*append);
}

/// Follows what the coordinator writes: a crash may take back what nobody was told of.
void StoreJudge::read_views(const Step& step) {
  Ghost& ghost = ghost_.write();
  if (step.kind == EventKind::start) {
    const Lsn durable = step.world.truly_durable(step.node);
    std::erase_if(ghost.adopted, [&](const auto& each) { return each.first > durable; });
    ghost.layout = nullptr;
  }
  for (const Effect& effect : step.effects)
    if (const auto* append = std::get_if<Append>(&effect))
      if (const auto* adopted = append->record.as<ViewAdopted>()) {
        ghost.adopted.emplace_back(append->lsn, adopted->view);
        // Of those that are on disk the last is enough.
        const Lsn durable = step.world.truly_durable(step.node);
        while (ghost.adopted.size() > 1 && ghost.adopted[1].first <= durable)
          ghost.adopted.erase(ghost.adopted.begin());
      }
}

void StoreJudge::judge_storage(const Step& step, const Storage& node, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  const auto* after = step.after.get<StorageFace>();
  if (after == nullptr) return;
  const auto* before = step.before.get<StorageFace>();
  if (step.kind == EventKind::start) {
    const Promised& promised = ghost.promised[step.node.value];
    if (promised.incarnation == after->incarnation)
      check(verdicts, step, Claim::monotonic_epoch, after->epoch >= promised.epoch, [&] {
        return fmt::format("the node restarts in epoch {} after it served epoch {}", after->epoch.value,
                           promised.epoch.value);
      });
    judge_all_kept(step, verdicts);
  } else if (before != nullptr && step.face_changed) {
    check(verdicts, step, Claim::monotonic_epoch, after->epoch >= before->epoch, [&] {
      return fmt::format("the node goes from epoch {} back to {}", before->epoch.value, after->epoch.value);
    });
  }
  const HandOff* part = step.message == nullptr ? nullptr : step.message->as<HandOff>();
  if (step.kind != EventKind::deliver || part == nullptr) return;
  Promised& giver = ghost.promised[step.from.value];
  if (giver.incarnation != part->incarnation) giver = {part->incarnation, {}};
  giver.epoch = std::max(giver.epoch, part->epoch);
  // What comes when the hand-off is over, or was for another disk, is not looked at by the node.
  if (part->epoch == node.stamp().epoch && node.layout()->newest() > 0 && after->role != StorageRole::outside)
    judge_handoff(step, node, *part, verdicts);
  for (const Entry& entry : part->entries)
    if (const Told* told = ghost.told.find(entry.key)) judge_kept(step, *told, verdicts);
}

void StoreJudge::judge_view(const Step& step, const View& view, Verdicts& verdicts) {
  auto& meanings = ghost_.write().meanings.write();
  for (const Configuration& configuration : view.active) {
    const std::uint64_t members = Message::of(configuration).hash();
    const auto at = std::lower_bound(meanings.begin(), meanings.end(), configuration.epoch,
                                     [](const Meaning& meaning, Epoch epoch) { return meaning.epoch < epoch; });
    const bool known = at != meanings.end() && at->epoch == configuration.epoch;
    check(verdicts, step, Claim::one_ring_per_epoch, !known || at->members == members, [&] {
      return fmt::format("the node receives a member list for epoch {} that differs from the one seen earlier",
                         configuration.epoch.value);
    });
    if (!known) meanings.insert(at, {configuration.epoch, members});
  }
}

void StoreJudge::judge_ring(const Step& step, const RingChanged& changed, Verdicts& verdicts) {
  const View& view = view_of_coordinator();
  const auto now = newest_layout_of(view, *config_);
  std::vector<NodeId> zones;
  for (const MemberOf& member : view.active.back().members) zones.push_back(config_->zone_of(member.identity.node));
  const std::size_t zones_there = count_distinct(zones);
  const std::size_t wanted = std::min<std::size_t>(config_->options.replicas, view.active.back().members.size());
  std::vector<NodeId> holders;
  for (Segment segment = 0; segment < now->segment_count(); ++segment) {
    holders.clear();
    zones.clear();
    for (const Identity& replica : now->replicas(now->newest(), segment)) {
      holders.push_back(replica.node);
      zones.push_back(config_->zone_of(replica.node));
    }
    const std::size_t nodes_used = count_distinct(holders);
    const std::size_t zones_used = count_distinct(zones);
    check(verdicts, step, Claim::replicas_distinct, nodes_used == wanted && zones_used == std::min(wanted, zones_there),
          [&] {
            return fmt::format(
                "epoch {}: a key is on {} nodes in {} zones, with {} replicas required and {} zones available",
                changed.epoch.value, nodes_used, zones_used, wanted, zones_there);
          });
  }
  Ghost& ghost = ghost_.write();
  bool back_with_another_disk = false;
  for (const NodeId node : changed.joined) {
    std::erase(ghost.lost, node);
    back_with_another_disk |= std::find(changed.left.begin(), changed.left.end(), node) != changed.left.end();
  }
  for (const NodeId node : changed.left)
    if (std::find(changed.joined.begin(), changed.joined.end(), node) == changed.joined.end())
      ghost.lost.push_back(node);
  reach(verdicts, Claim::two_nodes_lost, ghost.lost.size() >= 2);
  reach(verdicts, Claim::join_and_leave_at_once,
        !changed.joined.empty() && !changed.left.empty() && changed.joined != changed.left);
  reach(verdicts, Claim::wiped_disk_replaced, back_with_another_disk);
}

void StoreJudge::judge_answer(const Step& step, const Answered& answered, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  if (!answered.write) {
    const auto read = std::find_if(ghost.reads.begin(), ghost.reads.end(), [&](const ReadUnderWay& each) {
      return each.router == step.node && each.operation == answered.operation;
    });
    if (read != ghost.reads.end()) {
      check(verdicts, step, Claim::reads_are_fresh, answered.version >= read->seen, [&] {
        return cited(step.world,
                     "a read of {} returns version {} although version {} had been returned before the read began",
                     CitedKey{answered.key}, answered.version.counter, read->seen.counter);
      });
      ghost.reads.erase(read);
    }
  }
  if (answered.version == Version{}) return;
  Told& told = ghost.told.write(answered.key);
  told.seen = std::max(told.seen, answered.version);
  if (!answered.write) return;
  told.written = std::max(told.written, answered.version);
  reach(verdicts, Claim::write_during_handoff, answered.configurations > 1);
  const Told now = told;
  judge_kept(step, now, verdicts);
}

void StoreJudge::judge_kept(const Step& step, const Told& told, Verdicts& verdicts) {
  const Layout* now = layout();
  if (told.written == Version{} || now == nullptr) return;
  const Segment segment = now->segment_of(told.key);
  std::size_t best = 0;
  bool kept = false;
  for (std::uint32_t i = 0; i < now->configuration_count() && !kept; ++i) {
    const auto replicas = now->replicas(i, segment);
    std::size_t disks = 0;
    std::size_t have = 0;
    for (const Identity& replica : replicas) {
      StoredEntries& stored = ghost_.write().stored[replica.node.value];
      const Lsn durable = step.world.truly_durable(replica.node);
      // An empty disk is another one, whoever the node thinks it is.
      if (stored.incarnation() != replica.incarnation || durable == Lsn{}) continue;
      ++disks;
      stored.harden(durable);
      if (stored.version_of(told.key) >= told.written) ++have;
    }
    best = std::max(best, have);
    kept = 2 * disks > replicas.size() && 2 * (disks - have) <= replicas.size();
  }
  check(verdicts, step, Claim::no_acked_write_lost, kept, [&] {
    return cited(step.world,
                 "version {} of key {} was acknowledged, but only {} of the key's replicas have that version",
                 told.written.counter, CitedKey{told.key}, best);
  });
}

void StoreJudge::judge_all_kept(const Step& step, Verdicts& verdicts) {
  for (const Told& told : ghost_->told.sorted()) judge_kept(step, told, verdicts);
}

void StoreJudge::judge_handoff(const Step& step, const Storage& taker, const HandOff& part, Verdicts& verdicts) {
  const std::vector<Configuration>& active = taker.state.view.active;
  const Identity giver{step.from, part.incarnation};
  const Identity own = taker.identity(step.node);
  DefinedRings& rings = ghost_.write().rings;
  for (const Entry& entry : part.entries) {
    const std::vector<Identity> after = rings.replicas(*config_, active.back(), entry.key);
    const bool needed = std::any_of(active.begin(), active.end() - 1, [&](const Configuration& older) {
      const std::vector<Identity> before = rings.replicas(*config_, older, entry.key);
      return before != after && std::ranges::contains(before, giver);
    });
    const bool is_new = entry.key > part.after;
    check(verdicts, step, Claim::only_needed_moves, needed && is_new && std::ranges::contains(after, own), [&] {
      return cited(
          step.world,
          "{} hands off {} to {} in epoch {}, although no change in the key's replica set requires this handoff",
          step.from, CitedKey{entry.key}, step.node, part.epoch.value);
    });
  }
}

bool StoreJudge::members_up(const Step& step, std::span<const Identity> replicas, Stamp stamp) const {
  return has_majority(replicas, [&](const Identity& replica) {
    const Storage* node = step.world.process(replica.node).as<Storage>();
    return step.world.up(replica.node) && node->state.incarnation == replica.incarnation && node->stamp() == stamp;
  });
}

bool StoreJudge::can_form_first_ring(const WorldView& world) const {
  const CoordinatorState& state = world.process(config_->coordinator).as<Coordinator>()->state;
  const auto usable = std::ranges::count_if(state.nodes, [&](const Watched& each) {
    const NodeId node = each.wanted.node;
    return world.up(node) && (each.wanted.member || std::ranges::contains(config_->servers, node));
  });
  return usable >= config_->options.replicas;
}

CitedEvidence StoreJudge::obstacle(std::size_t claim, const WorldView& world) const {
  if (claim != static_cast<std::size_t>(Claim::readable_again)) return {};
  if (!world.up(config_->coordinator))
    return cited(world, {.reason = "coordinator_down"}, "{} is down", config_->coordinator);
  const View& view = view_of_coordinator();
  if (view.empty())
    return cited(world, {.reason = "no_ring"}, "{} has not formed the first ring", config_->coordinator);
  if (view.active.size() != 1)
    return cited(world, {.reason = "handoff_unfinished"}, "{} ring configurations are still in use",
                 view.active.size());
  for (const NodeId router : config_->routers)
    if (world.up(router) && world.process(router).as<Router>()->state.view.stamp() != view.stamp())
      return cited(world, {.reason = "router_outdated"}, "{} has a different ring configuration", router);
  return {"a majority of some key's replicas is down or has a different configuration", {.reason = "no_quorum"}};
}

void StoreJudge::judge_readable(const Step& step, Verdicts& verdicts) {
  const auto claim = static_cast<std::size_t>(Claim::readable_again);
  if (!step.world.up(config_->coordinator)) return verdicts.hold(claim, false);
  const View& view = view_of_coordinator();
  if (view.empty() && !can_form_first_ring(step.world)) return verdicts.excuse(claim);
  if (view.active.size() != 1) return verdicts.hold(claim, false);
  const Stamp stamp = view.stamp();
  for (const NodeId router : config_->routers)
    if (step.world.up(router) && step.world.process(router).as<Router>()->state.view.stamp() != stamp)
      return verdicts.hold(claim, false);
  const Layout* now = layout();
  for (Segment segment = 0; segment < now->segment_count(); ++segment)
    if (!members_up(step, now->replicas(now->newest(), segment), stamp)) return verdicts.hold(claim, false);
  verdicts.hold(claim, true);
}

}  // namespace

std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config) {
  return std::make_unique<StoreJudge>(std::move(config));
}

}  // namespace orrery::store
