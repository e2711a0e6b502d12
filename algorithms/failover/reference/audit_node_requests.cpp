// Checks requests. Each gets one response, which is determined when the request is served. It is sent immediately, or
// once the log is committed up to the length that it had then.
#include <algorithm>
#include <array>

#include "algorithms/failover/protocol/caller.hpp"
#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/reference/audit_node.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/process/seen_by_claims.hpp"

namespace orrery::failover {

/// Whether the timer that fired is the queue's, inferred from what the other timers would have done.
bool NodeAudit::ends_service(const Audit& audit, const Deeds& deeds) const {
  if (deeds.beat != nullptr || deeds.sets(Node::ship_timer)) return false;
  if (deeds.sets(Node::service_timer) || deeds.entries > 0) return true;
  if (deeds.answer != nullptr) {  // an expired lease rejects all pending requests, and no others
    return deeds.answers != owed_.size() || deeds.answer->status != AnswerStatus::not_primary ||
           deeds.answer->primary != no_node;
  }
  return node_.leads && beat_.serving && (audit.options.fencing != Fencing::lease || deeds.sets(Node::lease_timer));
}

/// Returns the response that is due in this step.
std::optional<NodeAudit::Owed> NodeAudit::take_request(Audit& audit, const Deeds& deeds, Duties& duties) {
  const Step& step = audit.step;
  if (step.kind == EventKind::timer && !queue_.empty() && ends_service(audit, deeds)) {
    const Asked first = queue_.front();
    queue_.erase(queue_.begin());
    audit.expect(Rule::timers_set, queue_.empty() || deeds.sets(Node::service_timer),
                 "has {} requests in its queue, but is not processing any", queue_.size());
    return serve(audit, deeds, first, duties);
  }
  const auto* request = delivered<kv::Request>(step);
  if (request == nullptr) return std::nullopt;
  const Asked asked{step.from, *step.message};
  const Options& own = audit.options;
  if (!kv::is_command(request->command)) return Owed{asked, AnswerStatus::unknown_command};
  if (own.service_time == Spread::fixed(Duration(0))) return serve(audit, deeds, asked, duties);
  if (queue_.size() > own.queue) return Owed{asked, AnswerStatus::overloaded};
  queue_.push_back(asked);
  audit.expect(Rule::timers_set, deeds.sets(Node::service_timer) == (queue_.size() == 1),
               "has {} requests in its queue, but {}", queue_.size(),
               queue_.size() == 1 ? "is not processing any" : "restarts the first one");
  return std::nullopt;
}

std::optional<NodeAudit::Owed> NodeAudit::serve(Audit& audit, const Deeds& deeds, const Asked& asked, Duties& duties) {
  const kv::Request& request = *asked.request.as<kv::Request>();
  const auto* get = request.command.as<kv::Get>();
  const bool mine =
      audit.config.members.size() == 1 || audit.config.shard_of_key(called_key(request.command)) == shard_;
  const bool answered = deeds.answer != nullptr && reference::answers(*deeds.answer, request);
  const bool refused = answered && deeds.answer->status == AnswerStatus::not_primary;
  if (mine && get != nullptr && audit.options.reads == Reads::any && !node_.fenced) {
    const bool as_replica = authority_ == Truth::no || (authority_ == Truth::perhaps && answered && !refused);
    if (as_replica) return Owed{asked, AnswerStatus::done, store().read(get->key)};
  }
  const Truth yields = !yielding_ ? Truth::no : yielding_->sure ? Truth::yes : Truth::perhaps;
  const Truth takes = std::min({reference::truth(mine), authority_, reference::opposite(yields)});
  if (refused) {
    audit.expect_in_time(Rule::serves_with_authority, takes != Truth::yes,
                         "is the serving primary and is not handing over, but rejects a request from {}", asked.by);
    return Owed{asked, AnswerStatus::not_primary};
  }
  if (takes == Truth::no) {
    if (!answered && deeds.entries == 0 && !node_.leads) return Owed{asked, AnswerStatus::not_primary};
    audit.expect(Rule::logged_once, mine, "accepts {}, which belongs to another shard", asked.request);
    audit.expect_in_time(Rule::hands_over_all, authority_ == Truth::no, "accepts a request from {} during a handover",
                         asked.by);
    audit.expect_in_time(Rule::serves_with_authority, false,
                         "accepts a request from {} that it must reject, because {}", asked.by,
                         why_no_authority(audit));
    return std::nullopt;
  }
  if (get != nullptr) {
    owed_.push_back({asked, AnswerStatus::done, store().read(get->key), node_.last()});
    return std::nullopt;
  }
  const auto& sessions = store().sessions;
  const auto session = sessions.find(request.session);
  const kv::Serial last = session != sessions.end() ? session->second.serial : kv::Serial{};
  audit.expect(
      Rule::logged_once, request.serial > last || deeds.entries == 0,
      "logs the request with serial number {} from {}, but its log already has serial number {} of that session",
      request.serial, asked.by, last);
  if (request.serial < last) return Owed{asked, AnswerStatus::superseded};
  if (request.serial > last) {
    judge_entries(audit, std::array{Entry{node_.seen.epoch, asked.request}}, Rule::logged_once);
    duties.logs = true;
    duties.ships = audit.options.ship_every == Duration(0);
  }
  const auto& after = store().sessions;
  if (const auto done = after.find(request.session); done != after.end())
    owed_.push_back({asked, AnswerStatus::done, done->second.result, node_.last(), true});
  return std::nullopt;
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): it can't count the references to a message

/// The state that results from applying the whole log.
const reference::Store& NodeAudit::store() {
  for (; applied_ < node_.last(); ++applied_)
    if (const auto* request = node_.log[applied_.value].request.as<kv::Request>()) store_.write().write(*request);
  return *store_;
}

/// `epoch`: the epoch that it followed before the step. Pending responses are sent first, in order.
void NodeAudit::judge_answers(Audit& audit, const Deeds& deeds, const std::optional<Owed>& at_once, Epoch epoch) {
  std::uint32_t left = deeds.answers;
  if (at_once && !audit.expect(Rule::answers_its_question, left > 0, "does not answer {}", at_once->asked.request))
    return;
  bool abdicates = !node_.leads || epoch != node_.seen.epoch;
  for (const Effect& effect : left > 0 ? audit.step.effects : std::span<const Effect>()) {
    const auto* send = std::get_if<Send>(&effect);
    const Answer* answer = send != nullptr ? answer_in(send->message) : nullptr;
    if (answer == nullptr) continue;
    if (--left == 0 && at_once) {
      judge_answer(audit, *send, *at_once, false, epoch);
    } else if (audit.expect(Rule::answers_its_question, !owed_.empty(), "sends {}, which matches no pending request",
                            *answer)) {
      abdicates = abdicates || answer->status == AnswerStatus::not_primary;
      judge_answer(audit, *send, owed_.front(), true, epoch);
      owed_.erase(owed_.begin());
    }
  }
  if (owed_.empty()) return;
  audit.expect(Rule::answers_its_question, !abdicates,
               "is no longer allowed to serve as primary, but does not reject the pending request of {}",
               owed_.front().asked.by);
  audit.expect_in_time(Rule::answers_when_settled, authority_ != Truth::yes || owed_.front().index > node_.settled,
                       "withholds its response to {}, although entry {} is committed", owed_.front().asked.by,
                       owed_.front().index);
}

void NodeAudit::judge_answer(Audit& audit, const Send& send, const Owed& owed, bool waited, Epoch epoch) {
  const Answer& answer = *answer_in(send.message);
  const auto* outgoing = send.message.as<Outgoing>();
  const NodeId to = outgoing != nullptr ? outgoing->to : send.to;
  const bool gives_up = waited && answer.status == AnswerStatus::not_primary;
  audit.expect(Rule::answers_its_question,
               to == owed.asked.by && reference::answers(answer, *owed.asked.request.as<kv::Request>()) &&
                   (gives_up || answer.status == owed.status),
               "sends {} to {}, but should send {} the response {} to {}", answer, to, owed.asked.by,
               name_of(owed.status), owed.asked.request);
  const bool redirects = !waited && answer.status != AnswerStatus::done && node_.primary != node_.self;
  audit.expect(Rule::answers_its_question,
               answer.epoch == epoch && (redirects ? answer.primary == node_.primary
                                                   : answer.primary == no_node || answer.primary == node_.self),
               "tells {} that {} is the primary in epoch {}, but knows {} as the primary in epoch {}", to,
               answer.primary, answer.epoch, node_.primary, epoch);
  const bool done = answer.status == AnswerStatus::done;
  if (audit.options.fencing == Fencing::controller)
    audit.expect(Rule::port_kept,
                 outgoing != nullptr && send.to == audit.config.controller_of[node_.self.value] &&
                     outgoing->epoch == epoch && outgoing->index == (done && owed.write ? owed.index : Index{}),
                 "sends {} to {}, but does not pass it through its fencing controller as a response of epoch {}",
                 send.message, send.to, epoch);
  if (gives_up)
    audit.expect_in_time(Rule::serves_with_authority, authority_ != Truth::yes,
                         "is the serving primary, but rejects a request from {}", to);
  if (!done) return;
  audit.expect(Rule::result_from_log, answer.result == owed.result,
               "answers {} with {}, but executing its log gives {}", owed.asked.request, answer.result, owed.result);
  if (!waited) return;
  audit.expect(Rule::answers_when_settled, owed.index <= node_.settled,
               "answers a {} from {} that depends on entry {}, but only {} entries are committed",
               owed.write ? "write" : "read", to, owed.index, node_.settled);
  if (authority_ == Truth::no)
    audit.expect_in_time(Rule::serves_with_authority, false, "answers {}, although {}", to, why_no_authority(audit));
  if (owed.write && audit.options.replication == Replication::sync)
    audit.reach(Rule::primary_alone_in_sync, node_.config.in_sync.size() == 1);
}

}  // namespace orrery::failover
