// Deadlines use the longest timer and the smallest batch that any node has.
#include "algorithms/store/invariants/liveness.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/store/protocol/coordinator.hpp"

namespace orrery::store {
namespace {

/// The amount of data is unknown, so the deadline restarts with each new epoch, and with each batch that gets further
/// than those before it. A batch that is requested again is no progress.
class CommandChecker final : public Judge {
 public:
  explicit CommandChecker(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return command_claim_infos(); }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<CommandChecker>(*this); }
  bool recall(Remembered&) const override { return true; }
  [[nodiscard]] bool concerns(const Step& step) const override {
    if (step.kind == EventKind::start) return true;
    if (pending_.empty()) return step.message != nullptr && step.node == config_->coordinator && !step.effects.empty();
    return step.node == config_->coordinator || step.kind == EventKind::fault || delivers_batch(step);
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    const std::size_t before = pending_.size();
    const bool has_progressed = note_progress(step);
    for (const Effect& effect : step.effects)
      if (const auto* append = std::get_if<Append>(&effect))
        if (const auto* wanted = append->record.as<Wanted>()) pending_.push_back(wanted->node);
    if (const auto* coordinator = step.process.as<Coordinator>())
      for (const Watched& node : coordinator->state.nodes)
        if (is_complete(node.wanted, coordinator->state.view)) std::erase(pending_, node.wanted.node);
    verdicts.hold(0, pending_.empty());
    if (pending_.empty() || pending_.size() != before || has_progressed || !can_complete(step.world))
      verdicts.excuse(0);
  }

  [[nodiscard]] std::string why_not(std::size_t, const WorldView& world, Duration) const override {
    return pending_.empty() ? "" : fmt::format("the command for {} has not taken effect", world.name(pending_.front()));
  }
  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t, const ScenarioDelays& delays) const override {
    return ring_change_terms(*config_, delays);
  }

 private:
  static bool delivers_batch(const Step& step) {
    return step.message != nullptr && step.message->as<HandOff>() != nullptr && !step.effects.empty();
  }

  bool note_progress(const Step& step) {
    if (step.kind == EventKind::start) furthest_.clear();  // a node that restarts takes all its keys again
    if (step.node == config_->coordinator) return step.face_changed;
    if (!delivers_batch(step)) return false;
    const HandOff& batch = *step.message->as<HandOff>();
    const std::pair position(batch.epoch, batch.after);
    auto& furthest = furthest_[{step.node, step.from}];
    if (position <= furthest) return false;
    furthest = position;
    return true;
  }

  static const MemberOf* find_member(const Configuration& ring, NodeId node) {
    const auto found = std::ranges::find(ring.members, node, [](const MemberOf& each) { return each.identity.node; });
    return found == ring.members.end() ? nullptr : &*found;
  }

  static bool is_complete(const Wanted& wanted, const View& view) {
    return !view.empty() && std::ranges::all_of(view.active, [&](const Configuration& ring) {
      const MemberOf* member = find_member(ring, wanted.node);
      return member == nullptr ? !wanted.member : wanted.member && member->weight == wanted.weight;
    });
  }

  /// Without one of its nodes, the ring may have too few replicas or zones for the change.
  [[nodiscard]] bool can_complete(const WorldView& world) const {
    if (!world.up(config_->coordinator)) return false;
    const CoordinatorState& state = world.process(config_->coordinator).as<Coordinator>()->state;
    return std::ranges::all_of(state.nodes, [&](const Watched& each) {
      const NodeId node = each.wanted.node;
      const bool is_unused = !each.wanted.member && is_complete(each.wanted, state.view);
      return is_unused || (world.up(node) && !world.parted(node, config_->coordinator));
    });
  }

  std::shared_ptr<const Config> config_;
  std::vector<NodeId> pending_;  // the node of each accepted command
  std::map<std::pair<NodeId, NodeId>, std::pair<Epoch, std::string>> furthest_;  // by taker and giver
};

}  // namespace

DeadlineTerms ring_change_terms(const Config& config, const ScenarioDelays& delays) {
  const auto longest = [&](Duration Options::*timer, std::vector<NodeId> nodes) {
    nodes.push_back(config.coordinator);
    return config.of(std::ranges::max(nodes, {}, [&](NodeId node) { return config.of(node).*timer; })).*timer;
  };
  Duration retry{};
  std::int64_t batches = 0;
  constexpr std::int64_t keys = 64;  // that one node hands to another; a scenario with many more needs a `within`
  for (const NodeId node : config.storage()) {
    retry = std::max(retry, config.of(node).retry);
    batches = std::max(batches, keys / config.of(node).batch + 1);
  }
  // A change may wait for an earlier handoff. A router that misses the new ring requests it every `suspect_after`.
  const std::int64_t attempts = delays.attempts();
  return {{1 + attempts, "suspect_after", longest(&Options::suspect_after, config.routers)},
          {2 + 4 * attempts, "heartbeat", longest(&Options::heartbeat, config.storage())},
          {2 * (attempts + (attempts > 1 ? batches : 1)), "retry", retry},
          {2 * (batches + 3), "round trip", delays.round_trip}};
}

std::span<const ClaimInfo> command_claim_infos() {
  static constexpr std::array infos{
      titled("Every accepted command completes",
             {"store.commands_complete", ClaimKind::eventually,
              "If the coordinator can reach all members, every join, leave or weight change that it accepts eventually "
              "takes effect, and its handoff ends. The deadline restarts while the handoff makes progress.",
              std::chrono::seconds(5), "workload=membership"})};
  return infos;
}

std::unique_ptr<Judge> make_command_checker(std::shared_ptr<const Config> config) {
  return std::make_unique<CommandChecker>(std::move(config));
}

}  // namespace orrery::store
