// How long a client may rely on a lease follows from the messages that it sends and receives, not from its own reports.
#include "algorithms/locking/invariants/beliefs.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/exploring.hpp"

namespace orrery::locking {

void BeliefChecker::on_start(NodeId client) {
  const auto& beliefs = clients_[client.value].beliefs;
  while (!beliefs.empty()) end_belief(client, std::string(beliefs.begin()->first));
}

Duration BeliefChecker::owed_for(const LockStep& step, Duration lease) const {
  // The client's clock may drift from the servers' by its allowance, and from true time by somewhat more.
  return step.now + lease - 2 * config_->clients.at(step.node.value).drift - lease / 8;
}

void BeliefChecker::on_take(const LockStep& step, const SetNx& take) {
  Client& client = clients_[step.node.value];
  // An attempt that is redirected to another server counts from its first request.
  if (std::exchange(client.attempt, take.owner) != take.owner || config_->independent)
    client.attempt_owed = owed_for(step, take.lease);
}

void BeliefChecker::on_extend(const LockStep& step, const Extend& extend) {
  Client& client = clients_[step.node.value];
  Belief* belief = find_value(client.beliefs, extend.lock);
  if (belief == nullptr || belief->owner != extend.owner || belief->renewal.round == extend.round) return;
  client.renewed.erase(belief->renewal.round);
  client.renewed[extend.round] = extend.lock;
  belief->renewal = {extend.round, owed_for(step, extend.lease)};
}

void BeliefChecker::on_reply(const LockStep& step, const LeaseReply& reply) {
  Client& client = clients_[step.node.value];
  const std::string* lock = find_value(client.renewed, reply.round);
  if (lock == nullptr) return;
  Belief& belief = client.beliefs.at(*lock);
  Renewal& renewal = belief.renewal;
  // A server may answer a duplicated request differently. The client counts only the first answer.
  if (std::ranges::contains(renewal.refused, step.from)) return;
  if (reply.status == LeaseStatus::refused) renewal.refused.push_back(step.from);
  if (reply.status != LeaseStatus::done) return;
  if (!std::ranges::contains(renewal.agreed, step.from)) renewal.agreed.push_back(step.from);
  if (renewal.agreed.size() >= config_->quorum) belief.owed = std::max(belief.owed, renewal.owed);
}

std::uint64_t BeliefChecker::on_began(const LockStep& step, const HoldBegan& began) {
  const bool alone = began.mode == Mode::exclusive;
  end_belief(step.node, began.lock);
  std::vector<NodeId>& believers = believers_[began.lock];
  for (const NodeId node : believers) {
    Client& other = clients_[node.value];
    const Belief& theirs = other.beliefs.at(began.lock);
    other.successors.erase(began.lock);
    if (!theirs.alone && !alone) continue;
    other.successors[began.lock] = {step.node, step.event};
    // A client that is paused, or whose timer is late, does not act. after_step() covers it when it does.
    const bool acts = !other.asleep && step.world.up(node) && !step.world.timer_is_late(node);
    step.check(Claim::belief_exclusion, !acts, [&] {
      return cited(step.world, {.events = {theirs.event}}, "{} believes that it holds {}, and so does {}", step.node,
                   CitedKey{began.lock}, node);
    });
  }
  step.reach(Claim::waited, began.waited > Duration(0) && began.owner.serial > 1);
  believers.push_back(step.node);
  Client& client = clients_[step.node.value];
  client.asleep = false;
  const Duration owed = client.attempt == began.owner ? client.attempt_owed : step.now;
  client.beliefs[began.lock] = {alone, ++began_, began.owner, owed, step.event};
  return began_;
}

void BeliefChecker::on_lost(const LockStep& step, const HoldLost& lost) {
  step.reach(Claim::hold_lost, true);
  const auto* lease = step.received<LeaseReply>();
  const auto* write = step.received<WriteReply>();
  const bool told =
      (lease != nullptr && lease->status == LeaseStatus::refused) || (write != nullptr && !write->accepted);
  const Belief* belief = find_value(clients_[step.node.value].beliefs, lost.lock);
  const Duration left = belief == nullptr ? Duration(0) : belief->owed - step.now;
  step.check(Claim::not_given_up_early, told || left <= Duration(0), [&] {
    return cited(step.world, "{} gives up {} ({}) although its lease has more than {} ms left", step.node,
                 CitedKey{lost.lock}, lost.why, left / std::chrono::milliseconds(1));
  });
  end_belief(step.node, lost.lock);
}

void BeliefChecker::end_belief(NodeId client, const std::string& lock) {
  Client& own = clients_[client.value];
  const auto belief = own.beliefs.extract(lock);
  if (belief.empty()) return;
  own.successors.erase(lock);
  own.renewed.erase(belief.mapped().renewal.round);
  const auto believers = believers_.find(lock);
  std::erase(believers->second, client);
  if (believers->second.empty()) believers_.erase(believers);
}

void BeliefChecker::after_step(const LockStep& step) {
  if (const auto* reply = step.received<LeaseReply>()) on_reply(step, *reply);
  Client& client = clients_[step.node.value];
  client.asleep = step.kind == EventKind::fault;
  if (client.asleep || client.beliefs.empty()) return;
  step.check(Claim::belief_exclusion, client.successors.empty(), [&] {
    const auto& [lock, successor] = *client.successors.begin();
    return cited(step.world, {.events = {client.beliefs.at(lock).event, successor.event}},
                 "{} acts as if it holds {}, which {} has since acquired", step.node, CitedKey{lock}, successor.client);
  });
}

void BeliefChecker::recall(Remembered& memory) const {
  for (const Client& client : clients_)
    for (const auto& [lock, each] : client.beliefs)
      memory.note_values("belief", each.number, each.owner, client.asleep, each.owed, client.successors.contains(lock));
}

NodeId BeliefChecker::user_of(const std::string& lock, const WorldView& world) const {
  const std::vector<NodeId>* believers = find_value(believers_, lock);
  if (believers == nullptr) return no_node;
  const NodeId* user =
      find_where(*believers, [&](NodeId each) { return !clients_[each.value].asleep && world.up(each); });
  return user == nullptr ? no_node : *user;
}

}  // namespace orrery::locking
