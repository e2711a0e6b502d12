// Passes the messages and facts of each step to the checkers of the properties that all lock systems share.
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/locking/invariants/attempts.hpp"
#include "algorithms/locking/invariants/beliefs.hpp"
#include "algorithms/locking/invariants/causes.hpp"
#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/invariants/free_locks.hpp"
#include "algorithms/locking/invariants/grants.hpp"
#include "algorithms/locking/invariants/lasting.hpp"
#include "algorithms/locking/invariants/progress.hpp"
#include "algorithms/locking/invariants/renewals.hpp"
#include "algorithms/locking/invariants/writes.hpp"
#include "algorithms/locking/protocol/service/lock_facts.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/exploring.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::locking {

namespace {

struct LockCheckers {
  explicit LockCheckers(const JudgeConfig& config)
      : grants(config.independent), beliefs(config), leases(config.drift), renewals(config.clients.size()) {}

  GrantChecker grants;
  BeliefChecker beliefs;
  WriteChecker writes;
  AttemptChecker attempts;
  ProgressChecker progress;
  LastingLeases leases;
  FreeLockChecker free_locks;
  std::vector<RenewalChecker> renewals;  ///< by NodeId
  bool marked = false;                   ///< every reachability property has been reported once
};

class LockJudge final : public Judge, public ServiceChecker, public LockCauses {
 public:
  explicit LockJudge(std::shared_ptr<const JudgeConfig> config)
      : config_(std::move(config)), claims_(claim_infos(), config_->claims), checkers_(LockCheckers(*config_)) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claims_.infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.kind == EventKind::start || step.kind == EventKind::fault || !step.effects.empty() ||
           config_->clients[step.node.value].renew > Duration(0) || checkers_->beliefs.believes(step.node);
  }
  void judge(const Step& seen, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<LockJudge>(*this); }
  bool recall(Remembered& memory) const override {
    memory.note_steps();
    checkers_->grants.recall(memory);
    checkers_->beliefs.recall(memory);
    checkers_->writes.recall(memory);
    return true;
  }
  [[nodiscard]] std::string why_not(std::size_t claim, const WorldView& world, Duration) const override {
    return claims_.is(claim, Claim::progress) ? checkers_->progress.why_not(world) : std::string();
  }
  [[nodiscard]] Service service(const WorldView& world, Duration now) const override {
    return checkers_->free_locks.service(world, now, checkers_->beliefs, *config_);
  }
  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t, const ScenarioDelays& delays) const override {
    return config_->recovery_terms(delays);
  }

 private:
  void on_send(const LockStep& step, const Send& send);
  void on_fact(const LockStep& step, const Message& fact);

  std::shared_ptr<const JudgeConfig> config_;
  ClaimChoice<Claim> claims_;
  Cow<LockCheckers> checkers_;
};

void LockJudge::judge(const Step& seen, Verdicts& verdicts) {
  const LockStep step{seen, claims_, verdicts};
  LockCheckers& checkers = checkers_.write();
  if (!std::exchange(checkers.marked, true)) {
    for (const Claim claim : {Claim::waited, Claim::hold_lost, Claim::write_fenced, Claim::lease_expired})
      step.reach(claim, false);
    claims_.hold(verdicts, Claim::free_lock_acquired, true);  // see service()
  }
  if (step.kind == EventKind::start) {
    checkers.beliefs.on_start(step.node);
    checkers.progress.end_wait(step.node);
    checkers.attempts.forget(step.node);
    checkers.free_locks.on_start(step.node);
    checkers.writes.on_start(step.node);
    checkers.leases.begin(step);
    checkers.renewals[step.node.value] = {};
  }
  if (step.message != nullptr) checkers.leases.arrive(step);
  if (step.received<Write>() != nullptr) checkers.writes.on_write(step);

  if (const auto* reply = step.received<LeaseReply>()) checkers.attempts.on_reply(step, *reply);
  checkers.progress.before_step(step.now);
  const std::string awaited = checkers.progress.awaited_lock(step.world);
  bool taken = false;
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) on_send(step, *send);
    if (const auto* finish = std::get_if<Finish>(&effect)) checkers.attempts.on_end(step, finish->outcome);
    const auto* observe = std::get_if<Observe>(&effect);
    if (observe == nullptr) continue;
    on_fact(step, observe->fact);
    checkers.free_locks.on_fact(step, observe->fact, checkers.beliefs);
    const auto* began = observe->fact.as<HoldBegan>();
    taken |= began != nullptr && began->lock == awaited;
  }
  checkers.beliefs.after_step(step);
  checkers.renewals[step.node.value].on_step(step, config_->clients[step.node.value]);
  const bool is_held = taken || checkers.beliefs.user_of(awaited, step.world) != no_node;
  checkers.progress.after_step(step, is_held, *config_);
}

void LockJudge::on_send(const LockStep& step, const Send& send) {
  LockCheckers& checkers = checkers_.write();
  if (const auto* written = send.message.as<WriteReply>()) {
    checkers.writes.on_reply(step, send.to, *written);
  } else if (const auto* reply = send.message.as<LeaseReply>()) {
    if (const Extension* extension = checkers.leases.answer(step, send.to, *reply))
      step.check(Claim::never_resurrected, extension->in_time, [&] {
        return cited(step.world, "{} extends the lease of {} on {}, which has expired", step.node, send.to,
                     CitedKey{extension->lock});
      });
  } else if (const auto* extend = send.message.as<Extend>()) {
    checkers.beliefs.on_extend(step, *extend);
  } else if (const auto* take = send.message.as<SetNx>()) {
    checkers.beliefs.on_take(step, *take);
    checkers.attempts.on_take(step, send.to, *take);
  } else if (const auto* free = send.message.as<Free>()) {
    checkers.attempts.on_free(send.to, *free);
  }
}

void LockJudge::on_fact(const LockStep& step, const Message& fact) {
  LockCheckers& checkers = checkers_.write();
  if (const auto* granted = fact.as<Granted>()) return checkers.grants.on_granted(step, *granted);
  if (const auto* extended = fact.as<Extended>()) return checkers.grants.on_extended(step, *extended);
  if (const auto* freed = fact.as<Freed>()) return checkers.grants.on_freed(step, *freed);
  if (const auto* expired = fact.as<Expired>()) return checkers.grants.on_expired(step, *expired);
  if (fact.as<TookOver>() != nullptr) return checkers.grants.on_takeover(step.node);
  if (const auto* wanted = fact.as<Wanted>()) return checkers.progress.on_wanted(step.node, wanted->lock);
  if (const auto* forgone = fact.as<Forgone>()) {
    if (forgone->why != "timeout" || config_->retry_time == Duration(0)) return checkers.progress.end_wait(step.node);
    return checkers.progress.on_timed_out(step, step.now + config_->retry_time);
  }
  if (const auto* began = fact.as<HoldBegan>()) {
    checkers.progress.on_acquired(step.node, began->lock);
    return checkers.writes.on_began(*began, checkers.beliefs.on_began(step, *began), step.event);
  }
  if (const auto* ended = fact.as<HoldEnded>()) return checkers.beliefs.end_belief(step.node, ended->lock);
  if (const auto* lost = fact.as<HoldLost>()) return checkers.beliefs.on_lost(step, *lost);
  if (fact.as<WriteFenced>() != nullptr) step.reach(Claim::write_fenced, true);
}

}  // namespace

std::unique_ptr<Judge> make_judge(std::shared_ptr<const JudgeConfig> config) {
  return std::make_unique<LockJudge>(std::move(config));
}

}  // namespace orrery::locking
