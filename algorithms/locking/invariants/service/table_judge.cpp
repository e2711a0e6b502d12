// Passes the requests, replies and facts of each step to the checkers of a replicated table. Every leader that applies
// a command reports its facts, and only the first report counts.
#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/invariants/service/holders.hpp"
#include "algorithms/locking/invariants/service/lock_claims.hpp"
#include "algorithms/locking/invariants/service/news.hpp"
#include "algorithms/locking/invariants/service/places.hpp"
#include "algorithms/locking/invariants/service/queues.hpp"
#include "algorithms/locking/invariants/service/releases.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::locking {

namespace {

struct TableCheckers {
  explicit TableCheckers(const LockOptions& options) : holders(options) {}

  HolderChecker holders;
  ReleaseChecker releases;
  QueueChecker queues;
  PlaceChecker places;
  News news;
  bool marked = false;  ///< every reachability property has been reported once
};

class TableJudge final : public Judge {
 public:
  TableJudge(std::shared_ptr<const LockConfig> config, std::span<const TableClaim> claims,
             std::span<const TableClaim> unjudged)
      : config_(std::move(config)),
        claims_(lock_claim_infos(), claims, unjudged),
        checkers_(TableCheckers(config_->options)) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claims_.infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    if (step.kind == EventKind::start || step.kind == EventKind::arrival) return true;
    return std::any_of(step.effects.begin(), step.effects.end(), [](const Effect& effect) {
      const auto* send = std::get_if<Send>(&effect);
      return std::holds_alternative<Observe>(effect) || std::holds_alternative<Finish>(effect) ||
             (send != nullptr && send->message.as<kv::Request>() != nullptr);
    });
  }
  void judge(const Step& seen, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<TableJudge>(*this); }

 private:
  /// Returns whether the fact is a change of the table that has not been reported before.
  bool on_fact(const TableStep& step, const Message& fact);
  void on_finish(const TableStep& step, const Finish& finish);

  /// The fact, or null if it is of another type or has been reported before.
  template <class Fact>
  const Fact* news(const Step& step, const Message& message) {
    const auto* fact = message.as<Fact>();
    return fact != nullptr && checkers_.write().news.take(step, fact->command) ? fact : nullptr;
  }

  std::shared_ptr<const LockConfig> config_;
  ClaimChoice<TableClaim> claims_;
  Cow<TableCheckers> checkers_;
};

void TableJudge::judge(const Step& seen, Verdicts& verdicts) {
  const TableStep step{seen, claims_, verdicts};
  TableCheckers& checkers = checkers_.write();
  if (!std::exchange(checkers.marked, true))
    for (const TableClaim claim : {TableClaim::queued, TableClaim::session_expired}) step.reach(claim, false);
  if (step.kind == EventKind::start) {
    checkers.releases.on_start(step.node);
    checkers.places.on_start(step.node);
  }
  if (step.kind == EventKind::arrival) checkers.places.on_operation(step.node, step.inputs.operation->command);
  checkers.queues.before_step(step);
  std::vector<Asked> woken;
  bool changed = false;
  for (const Effect& effect : step.effects) {
    if (const auto* finish = std::get_if<Finish>(&effect)) {
      on_finish(step, *finish);
    } else if (const auto* send = std::get_if<Send>(&effect)) {
      if (const auto* request = send->message.as<kv::Request>()) {
        checkers.releases.on_request(step, *request, checkers.holders);
        checkers.places.on_request(step, request->command, checkers.holders);
      }
      if (const auto* reply = send->message.as<kv::Reply>()) checkers.queues.on_reply(step, *reply, woken);
    } else if (const auto* observe = std::get_if<Observe>(&effect)) {
      woken.clear();  // the replies that follow belong to another command
      changed |= on_fact(step, observe->fact);
    }
  }
  if (changed) checkers.holders.check_no_lost_wakeup(step);
}

bool TableJudge::on_fact(const TableStep& step, const Message& fact) {
  TableCheckers& checkers = checkers_.write();
  if (const auto* granted = news<LockGranted>(step, fact)) {
    checkers.holders.on_granted(step, *granted);
    checkers.places.on_granted(*granted);
  } else if (const auto* queued = news<LockQueued>(step, fact)) {
    checkers.holders.on_queued(step, *queued);
  } else if (const auto* deadlock = news<DeadlockFound>(step, fact)) {
    checkers.holders.on_deadlock(step, *deadlock);
  } else if (const auto* left = news<LockLeft>(step, fact)) {
    checkers.holders.on_left(*left);
  } else if (const auto* kept = news<LockKept>(step, fact)) {
    checkers.holders.on_kept(*kept);
  } else if (const auto* freed = news<LockFreed>(step, fact)) {
    checkers.releases.on_freed(step, *freed);
    checkers.holders.on_freed(step, *freed);
  } else if (const auto* expired = news<SessionExpired>(step, fact)) {
    checkers.holders.on_expired(expired->session);
    checkers.queues.on_expired(expired->session);
    checkers.releases.on_expired(expired->session);
    step.reach(TableClaim::session_expired, true);
  } else {
    if (const auto* began = fact.as<HoldBegan>()) checkers.holders.on_began(step, *began);
    return false;
  }
  return true;
}

void TableJudge::on_finish(const TableStep& step, const Finish& finish) {
  TableCheckers& checkers = checkers_.write();
  if (const auto* acquired = finish.outcome == Outcome::ok ? finish.result.as<Acquired>() : nullptr)
    checkers.holders.on_acquired(step, acquired->token);
  checkers.releases.on_finish(step, finish.outcome, checkers.holders);
  checkers.places.on_finish(step.node, finish.outcome);
}

}  // namespace

std::unique_ptr<Judge> make_table_judge(std::shared_ptr<const LockConfig> config, std::span<const TableClaim> claims,
                                        std::span<const TableClaim> unjudged) {
  return std::make_unique<TableJudge>(std::move(config), claims, unjudged);
}

}  // namespace orrery::locking
