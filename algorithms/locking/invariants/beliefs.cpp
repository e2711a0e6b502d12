// How long a client may rely on a lease follows from the messages that it sends and receives, not from its own reports.
#include "algorithms/locking/invariants/beliefs.hpp"

#include <algorithm>
#include <chrono>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/exploring.hpp"

namespace orrery::locking {

void BeliefChecker::on_start(NodeId client) {
  std::erase_if(beliefs_, [&](const Belief& belief) { return belief.client == client; });
}

void BeliefChecker::on_request(const LockStep& step, std::uint64_t round, const Owner& owner, Duration lease,
                               bool extends) {
  if (find_where(questions_, [&](const Question& each) { return each.owner == owner && each.round == round; })) return;
  // The client's clock may drift from the servers' by its allowance, and from true time by somewhat more.
  Duration owed = step.now + lease - 2 * config_->clients.at(step.node.value).drift - lease / 8;
  // An attempt that is redirected to another server counts from its first request.
  const Question* first = find_where(questions_, [&](const Question& each) { return each.owner == owner; });
  if (first != nullptr && !extends && !config_->independent) owed = first->owed;
  std::erase_if(questions_, [&](const Question& each) {
    if (each.owner == owner) return true;
    // A new attempt replaces the client's earlier ones. A renewal does not: it may overlap an attempt at another lock.
    return !extends && each.owner.client == owner.client &&
           !std::ranges::contains(beliefs_, each.owner, &Belief::owner);
  });
  questions_.push_back({owner, round, extends, owed, {}, {}});
}

void BeliefChecker::on_reply(const LockStep& step, const LeaseReply& reply) {
  Question* question = find_where(questions_, [&](const Question& each) {
    return each.extends && each.owner.client == step.node && each.round == reply.round;
  });
  if (question == nullptr) return;
  // A server may answer a duplicated request differently. The client counts only the first answer.
  if (std::ranges::find(question->refused, step.from) != question->refused.end()) return;
  if (reply.status == LeaseStatus::refused) question->refused.push_back(step.from);
  if (reply.status != LeaseStatus::done) return;
  auto& agreed = question->agreed;
  if (std::find(agreed.begin(), agreed.end(), step.from) == agreed.end()) agreed.push_back(step.from);
  if (agreed.size() < config_->quorum) return;
  for (Belief& belief : beliefs_)
    if (belief.owner == question->owner) belief.owed = std::max(belief.owed, question->owed);
}

std::uint64_t BeliefChecker::on_began(const LockStep& step, const HoldBegan& began) {
  const bool alone = began.mode == Mode::exclusive;
  end_belief(step.node, began.lock);
  for (Belief& other : beliefs_) {
    if (other.lock != began.lock) continue;
    other.successor.reset();
    if (!other.alone && !alone) continue;
    other.successor = {step.node, step.event};
    // A client that is paused, or whose timer is late, does not act. check_not_superseded() covers it when it does.
    const bool acts = !other.asleep && step.world.up(other.client) && !step.world.timer_is_late(other.client);
    step.check(Claim::belief_exclusion, !acts, [&] {
      return cited(step.world, {.events = {other.event}}, "{} believes that it holds {}, and so does {}", step.node,
                   CitedKey{began.lock}, other.client);
    });
  }
  step.reach(Claim::waited, began.waited > Duration(0) && began.owner.serial > 1);
  const Question* question = find_where(questions_, [&](const Question& each) { return each.owner == began.owner; });
  const Duration owed = question == nullptr ? step.now : question->owed;
  beliefs_.push_back({began.lock, step.node, alone, ++began_, false, began.owner, owed, step.event});
  return began_;
}

void BeliefChecker::on_lost(const LockStep& step, const HoldLost& lost) {
  step.reach(Claim::hold_lost, true);
  const auto* lease = step.received<LeaseReply>();
  const auto* write = step.received<WriteReply>();
  const bool told =
      (lease != nullptr && lease->status == LeaseStatus::refused) || (write != nullptr && !write->accepted);
  const Belief* belief =
      find_where(beliefs_, [&](const Belief& each) { return each.client == step.node && each.lock == lost.lock; });
  const Duration left = belief == nullptr ? Duration(0) : belief->owed - step.now;
  step.check(Claim::not_given_up_early, told || left <= Duration(0), [&] {
    return cited(step.world, "{} gives up {} ({}) although its lease has more than {} ms left", step.node,
                 CitedKey{lost.lock}, lost.why, left / std::chrono::milliseconds(1));
  });
  end_belief(step.node, lost.lock);
}

void BeliefChecker::end_belief(NodeId client, const std::string& lock) {
  std::erase_if(beliefs_, [&](const Belief& belief) { return belief.client == client && belief.lock == lock; });
}

void BeliefChecker::after_step(const LockStep& step) {
  if (const auto* reply = step.received<LeaseReply>()) on_reply(step, *reply);
  for (Belief& belief : beliefs_)
    if (belief.client == step.node) belief.asleep = step.kind == EventKind::fault;
  if (step.kind != EventKind::fault) check_not_superseded(step);
}

void BeliefChecker::check_not_superseded(const LockStep& step) const {
  for (const Belief& belief : beliefs_) {
    if (belief.client != step.node) continue;
    step.check(Claim::belief_exclusion, !belief.successor, [&] {
      return cited(step.world, {.events = {belief.event, belief.successor->event}},
                   "{} acts as if it holds {}, which {} has since acquired", step.node, CitedKey{belief.lock},
                   belief.successor->client);
    });
  }
}

void BeliefChecker::recall(Remembered& memory) const {
  for (const Belief& each : beliefs_)
    memory.note_values("belief", each.number, each.owner, each.asleep, each.owed, each.successor.has_value());
}

bool BeliefChecker::believes(NodeId client) const {
  return std::ranges::any_of(beliefs_, [&](const Belief& belief) { return belief.client == client; });
}

NodeId BeliefChecker::user_of(const std::string& lock, const WorldView& world) const {
  const auto found = std::ranges::find_if(
      beliefs_, [&](const Belief& each) { return each.lock == lock && !each.asleep && world.up(each.client); });
  return found == beliefs_.end() ? no_node : found->client;
}

}  // namespace orrery::locking
