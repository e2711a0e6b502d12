// The coordinator's decisions are read from its log records, in the order in which it writes them.
#include "algorithms/store/invariants/steps/decisions.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <variant>

#include "algorithms/hashing/commands.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/store/invariants/quorums.hpp"

namespace orrery::store {
namespace {

bool is_in_ring(const Configuration& ring, NodeId node) {
  return std::ranges::any_of(ring.members, [&](const MemberOf& each) { return each.identity.node == node; });
}

}  // namespace

void DecisionChecker::on_step(const StoreStep& step) {
  if (step.kind == EventKind::start) on_start(step);
  if (const auto* beat = step.received<Heartbeat>()) {
    nodes_[step.from.value].heard = step.inputs.now;
    nodes_[step.from.value].incarnation = beat->incarnation;
    Epoch& synced = synced_[{step.from, beat->incarnation}];
    synced = std::max(synced, beat->synced);
  }
  const bool is_settled = view_.active.size() == 1;  // otherwise, a change may wait for the handoff
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) check_durable(step, *send);
    const auto* append = std::get_if<Append>(&effect);
    if (append == nullptr) continue;
    if (const auto* adopted = append->record.as<ViewAdopted>(); adopted != nullptr && !view_.empty()) {
      if (adopted->view.stamp().epoch != view_.stamp().epoch) check_new_ring(step, adopted->view.active.back());
      if (adopted->view.stamp().oldest != view_.stamp().oldest) check_handoff_end(step, adopted->view);
    }
    appended_ = append->lsn;
    apply(append->record);
  }
  if (step.kind == EventKind::timer && is_settled) check_ring_is_current(step);
}

void DecisionChecker::on_start(const StoreStep& step) {
  *this = {};
  nodes_.resize(step.config.names.size());
  for (const NodeId node : step.config.storage())
    nodes_[node.value] = {{node, std::ranges::contains(step.config.servers, node), step.config.of(node).weight},
                          step.inputs.now};
  const Durable& journal = *step.inputs.journal;
  for (const JournalRecord& record : std::span(journal.records).first(inspect(journal).usable)) apply(record.content);
}

void DecisionChecker::apply(const Message& record) {
  if (const auto* adopted = record.as<ViewAdopted>()) view_ = adopted->view;
  if (const auto* wanted = record.as<Wanted>()) nodes_[wanted->node.value].wanted = *wanted;
}

bool DecisionChecker::may_stay(const StoreStep& step, NodeId node) const {
  const Known& known = nodes_[node.value];
  return known.wanted.member && step.inputs.now - known.heard <= step.config.of(step.node).suspect_after;
}

void DecisionChecker::check_new_ring(const StoreStep& step, const Configuration& ring) const {
  const Configuration& before = view_.active.back();
  const std::size_t fewest = std::min<std::size_t>(before.members.size(), step.config.options.replicas);
  step.check(StepClaim::members_follow_heartbeats, ring.members != before.members && ring.members.size() >= fewest,
             [&] {
               return cited(step.world, "{} begins epoch {} with {}", step.node, ring.epoch.value,
                            ring.members == before.members ? "the same members" : "fewer members than replicas");
             });
  for (const NodeId node : step.config.storage()) {
    const bool is_member = is_in_ring(ring, node);
    if (is_member == is_in_ring(before, node)) continue;
    step.check(StepClaim::members_follow_heartbeats, is_member == may_stay(step, node), [&] {
      return is_member
                 ? cited(step.world, "{} adds {}, which is silent or was not asked to join", step.node, node)
                 : cited(step.world, "{} removes {}, which is neither silent nor asked to leave", step.node, node);
    });
  }
}

void DecisionChecker::check_ring_is_current(const StoreStep& step) const {
  const Configuration& ring = view_.active.back();
  std::uint32_t live = 0;
  for (const Known& known : nodes_) {
    if (known.incarnation == Incarnation{} || !may_stay(step, known.wanted.node)) continue;
    ++live;
    const MemberOf member{{known.wanted.node, known.incarnation}, known.wanted.weight};
    step.check(StepClaim::members_follow_heartbeats, std::ranges::contains(ring.members, member), [&] {
      return cited(step.world, "{} is alive, but the ring lacks it, its current disk or its weight", known.wanted.node);
    });
  }
  // A silent member stays if the replicas need it, or its zone.
  if (live < step.config.options.replicas || !std::ranges::all_of(step.config.zones, &std::string::empty)) return;
  for (const MemberOf& member : ring.members)
    step.check(StepClaim::members_follow_heartbeats, may_stay(step, member.identity.node), [&] {
      return cited(step.world, "{} is silent or asked to leave, but stays in the ring", member.identity.node);
    });
}

void DecisionChecker::check_handoff_end(const StoreStep& step, const View& view) const {
  const Epoch epoch = view.stamp().epoch;
  const auto has_data = [&](const Identity& replica) {
    const auto found = synced_.find(replica);
    return found != synced_.end() && found->second >= epoch;
  };
  const auto layout = newest_layout_of(view, step.config);
  bool is_complete = true;
  for (Segment segment = 0; is_complete && segment < layout->segment_count(); ++segment)
    is_complete = has_majority(layout->replicas(0, segment), has_data);
  step.check(StepClaim::handoff_complete, is_complete, [&] {
    return cited(step.world, "{} ends the handoff to epoch {} before a majority of every key's replicas has its data",
                 step.node, epoch.value);
  });
}

void DecisionChecker::check_durable(const StoreStep& step, const Send& send) const {
  const auto* update = send.message.as<RingUpdate>();
  const auto* answer = send.message.as<Answer>();
  const auto* ask = step.received<Ask>();
  const bool accepts = ask != nullptr && answer != nullptr && answer->status == AnswerStatus::ok;
  if (update == nullptr && !accepts) return;
  const bool is_in_log = accepts ? is_logged(step.config, ask->command) : update->view == view_;
  const bool is_synced = send.after >= appended_ || step.world.truly_durable(step.node) >= appended_;
  step.check(StepClaim::promises_are_durable, is_in_log && is_synced, [&] {
    return cited(step.world, "{} {} {} before that is on disk", step.node,
                 accepts ? "accepts a command of" : "announces its ring to", send.to);
  });
}

bool DecisionChecker::is_logged(const Config& config, const Message& command) const {
  const auto wanted = [&](const std::string& name) -> const Wanted& {
    return nodes_.at(static_cast<std::size_t>(std::ranges::find(config.names, name) - config.names.begin())).wanted;
  };
  if (const auto* join = command.as<hashing::Join>()) return wanted(join->node).member;
  if (const auto* leave = command.as<hashing::Leave>()) return !wanted(leave->node).member;
  const auto* reweigh = command.as<hashing::Reweigh>();
  return reweigh != nullptr && wanted(reweigh->node).weight == reweigh->weight;
}

}  // namespace orrery::store
