// Invariants about one client of the store: it reports only what it was answered, and gives no put a second chance to
// be executed.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <variant>

#include "algorithms/kv/commands.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/store/invariants/steps/step_claims.hpp"
#include "algorithms/store/protocol/messages.hpp"

namespace orrery::store {

class ClientChecker {
 public:
  void on_step(const StoreStep& step) {
    if (step.kind == EventKind::start) {
      // A clock that does not advance, as in the model checker, cannot tell two boots apart.
      const bool has_time_passed = std::exchange(booted_, step.inputs.wall) != step.inputs.wall;
      if (!request_.empty() && has_time_passed) earlier_session_ = request_.as<Ask>()->session;
      request_ = {};
    }
    if (step.kind == EventKind::arrival) executor_.reset();
    for (const Effect& effect : step.effects) {
      if (const auto* send = std::get_if<Send>(&effect)) on_send(step, *send);
      if (const auto* finish = std::get_if<Finish>(&effect)) on_finish(step, *finish);
    }
  }

 private:
  void on_send(const StoreStep& step, const Send& send) {
    const auto* ask = send.message.as<Ask>();
    if (ask == nullptr) return;
    request_ = send.message;
    step.check(StepClaim::rounds_unique, ask->session != earlier_session_,
               [&] { return cited(step.world, "{} reuses the session that it had before its restart", step.node); });
    const auto* put = ask->command.as<kv::Put>();
    if (put == nullptr || ask->boot == 0) return;  // without a boot, no router executes it
    if (!executor_) executor_ = {send.to, ask->boot};
    step.check(StepClaim::put_executed_once, executor_ == std::pair(send.to, ask->boot), [&] {
      return cited(step.world, "{} sends a put of {} to {}, which cannot know whether {} has executed it before",
                   step.node, CitedKey{put->key}, send.to, executor_->first);
    });
  }

  void on_finish(const StoreStep& step, const Finish& finish) const {
    if (finish.outcome == Outcome::unknown) return;
    const bool is_ok = finish.outcome == Outcome::ok;
    const auto* ask = request_.as<Ask>();
    const auto* answer = step.received<Answer>();
    const bool is_answered = ask != nullptr && answer != nullptr && answer->session == ask->session &&
                             answer->serial == ask->serial &&
                             answer->status == (is_ok ? AnswerStatus::ok : AnswerStatus::rejected);
    step.check(StepClaim::outcome_is_known, is_answered, [&] {
      return cited(step.world, "{} reports that its operation {}, but has no such answer to it", step.node,
                   is_ok ? "succeeded" : "failed");
    });
  }

  Message request_;  ///< the last Ask of this boot
  Wall booted_{};
  std::optional<kv::SessionId> earlier_session_;
  std::optional<std::pair<NodeId, std::uint64_t>> executor_;  ///< the router and boot that may have executed the put
};

}  // namespace orrery::store
