// Checks which node a client contacts, what it retries, and how its calls complete.
#include "algorithms/failover/reference/audit_client.hpp"

#include <algorithm>

#include "algorithms/failover/protocol/caller.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/process/seen_by_claims.hpp"

namespace orrery::failover {

void ClientAudit::judge(Audit& audit) {
  const Step& step = audit.step;
  if (!audit.follows()) return;
  if (step.kind == EventKind::start) {
    calls_.clear();
    under_way_ = 0;
    routes_.clear();
    for (const std::vector<NodeId>& members : audit.config.members) routes_.push_back({Epoch{1}, members.front()});
  }
  if (step.kind == EventKind::start || step.kind == EventKind::timer) waits_ = false;
  if (step.kind == EventKind::arrival) ++under_way_;
  if (const auto* announce = delivered<Announce>(step))
    learn(announce->shard, {announce->epoch, announce->primary}, true);
  const auto* answer = delivered<Answer>(step);
  const auto call = call_of(audit);
  const bool is_answered = call != calls_.end();
  const bool sure = is_answered && call->sure;
  std::optional<Outcome> due;
  if (is_answered) due = answer != nullptr ? reference::outcome_of(*answer) : Outcome::ok;
  if (is_answered && answer != nullptr) learn(call->shard, {answer->epoch, answer->primary}, sure);
  if (answer != nullptr && !is_answered)
    audit.reach(Rule::late_answer, under_way_ > 0 && answer->status == AnswerStatus::done);
  const bool to_redirect = sure && answer != nullptr && answer->status == AnswerStatus::not_primary && call->roams &&
                           !call->redirected && answer->primary != no_node && answer->primary != step.from;
  const std::uint64_t begun = is_answered ? call->begun : 0;
  if (due) calls_.erase(call);
  bool ended = false;
  bool sent = false;
  for (const Effect& effect : step.effects) {
    if (std::holds_alternative<SetTimer>(effect)) {
      waits_ = true;
    } else if (const auto* send = std::get_if<Send>(&effect)) {
      sent = true;
      if (step.kind == EventKind::arrival)
        begin(audit, *send);
      else
        judge_repeat(audit, *send);
    } else if (const auto* finish = std::get_if<Finish>(&effect)) {
      judge_end(audit, *finish, ended ? std::nullopt : due, begun);
      ended = true;
      --under_way_;
    }
  }
  if (due && sure)
    audit.expect(Rule::ends_by_its_answer, ended, "does not complete its call after receiving {}", *step.message);
  if (to_redirect)
    audit.expect(Rule::asks_the_newest_primary, sent, "is redirected to {}, but does not send the request there",
                 answer->primary);
  if (ended && step.kind == EventKind::timer)
    for (Call& each : calls_) each.sure = false;
  if (under_way_ == 0) calls_.clear();
  audit.expect(Rule::timers_set, waits_ || under_way_ == 0, "has {} calls in progress, but no timer", under_way_);
}

/// The call that the delivered message belongs to.
ClientAudit::Calls::iterator ClientAudit::call_of(const Audit& audit) {
  const auto* answer = delivered<Answer>(audit.step);
  const auto* done = delivered<TransferDone>(audit.step);
  return std::ranges::find_if(calls_, [&](const Call& call) {
    if (const auto* request = call.request.as<kv::Request>())
      return answer != nullptr && reference::answers(*answer, *request);
    const auto* order = call.request.as<TransferOrder>();
    return done != nullptr && order != nullptr && done->number == order->number;
  });
}

void ClientAudit::learn(Shard shard, const reference::News& news, bool surely) {
  if (news.primary != no_node && news.epoch >= routes_[shard].epoch)
    routes_[shard] = {news.epoch, surely ? news.primary : no_node};
}

void ClientAudit::begin(Audit& audit, const Send& send) {
  Call call{send.message, audit.step.event};
  call.first = send.to;
  if (const auto* request = send.message.as<kv::Request>()) {
    const auto of_session = [&](const Call& each) {
      const auto* other = each.request.as<kv::Request>();
      return other != nullptr && other->session == request->session;
    };
    std::erase_if(calls_, [&](const Call& each) { return !each.sure && of_session(each); });
    kv::Serial& last = serials_[request->session];
    audit.expect(Rule::asks_the_same, request->serial > last && std::ranges::none_of(calls_, of_session),
                 "starts a call with {} in a session that is busy or has already used serial number {}", send.message,
                 last);
    last = request->serial;
    call.shard = audit.config.shard_of_key(called_key(request->command));
    const bool anywhere = audit.options.reads == Reads::any && request->command.as<kv::Get>() != nullptr;
    if (!anywhere && send.to != routes_[call.shard].primary) call.passed_over = routes_[call.shard].primary;
  }
  calls_.push_back(std::move(call));
}

/// `due`: the outcome that the step's response implies for the call that started in the event `begun`.
void ClientAudit::judge_end(Audit& audit, const Finish& finish, std::optional<Outcome> due, std::uint64_t begun) {
  const Step& step = audit.step;
  if (step.kind == EventKind::timer)
    audit.expect(Rule::ends_by_its_answer, finish.outcome == Outcome::unknown,
                 "completes a call as {} without a response", name_of(finish.outcome));
  if (step.kind != EventKind::deliver) return;
  const auto* answer = delivered<Answer>(step);
  audit.expect(Rule::ends_by_its_answer,
               due == finish.outcome && (answer == nullptr || finish.result == answer->result),
               "completes a call as {} on {}, which {}", name_of(finish.outcome), *step.message,
               begun > 0 ? "has a different result" : "matches no call in progress");
  // Operations are numbered in the order in which they begin.
  audit.expect(Rule::ends_by_its_answer, (begun > last_.first) == (finish.operation > last_.second),
               "completes operation {} on receiving {}, which is the response to a different operation",
               finish.operation, *step.message);
  last_ = {begun, finish.operation};
}

void ClientAudit::judge_repeat(Audit& audit, const Send& send) {
  const auto call = std::ranges::find(calls_, send.message, &Call::request);
  if (!audit.expect(Rule::asks_the_same, call != calls_.end(), "sends {}, which is not a retry of any call in progress",
                    send.message))
    return;
  if (send.message.as<kv::Request>() == nullptr) return;
  const auto* answer = delivered<Answer>(audit.step);
  call->redirected = answer != nullptr;
  call->roams = call->roams || send.to != call->first;
  if (!call->roams) return;
  audit.expect(Rule::asks_the_newest_primary, call->passed_over == no_node,
               "contacted {} first, but knew that {} is the primary", call->first, call->passed_over);
  audit.expect(Rule::asks_the_newest_primary,
               answer != nullptr ? send.to == answer->primary : has(audit.config.members[call->shard], send.to),
               "contacts {}, which is not the target of the redirect or belongs to another shard", send.to);
}

}  // namespace orrery::failover
