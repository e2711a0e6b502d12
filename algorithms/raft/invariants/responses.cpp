// A server's applied index is not trusted. Its log must have the entries that a response has to reflect, and a read
// that bypasses the log is replayed on a copy of the state machine.
#include "algorithms/raft/invariants/responses.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "algorithms/kv/client.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::raft {

namespace {

/// A server that answers a read in the event that delivered it has consulted no quorum, so it relies on its lease.
void check_lease_read(const ServerEvent& event, const kv::Reply& reply) {
  if (event.server.config().options.reads != Reads::lease || event.step.message == nullptr) return;
  const auto* request = event.step.message->as<kv::Request>();
  if (request == nullptr || request->session != reply.session || request->serial != reply.serial ||
      request->command.as<kv::Get>() == nullptr)
    return;
  const auto& newest = event.ghost.leaders.all().back();
  event.check_citing(
      Claim::lease_safety, newest.node == event.step.node,
      [&] {
        return Causes{{newest.event, newest.node}};
      },
      "the server serves a read under its lease, but {} has since been elected in term {}", newest.node, newest.term);
}

}  // namespace

void ResponseChecker::on_session_opened(NodeId client, kv::SessionId session) {
  // The operation continues in the new session. After a restart, one of an old session may have the same serial.
  for (Invocation& each : invocations_.write())
    if (each.session.client == client) each.session = session;
}

void ResponseChecker::on_invoke(std::uint64_t event, const kv::Client& client, const Config& config,
                                const ApplyChecker& applied) {
  const auto& state = client.state;
  Invocation invoked{state.session, state.serial, event, answered_, {}, {}, {}, {}};
  if (config.options.reads != Reads::log && state.pending && state.pending->command.as<kv::Get>() != nullptr) {
    invoked.read = state.pending->command;
    invoked.known = answered_state(config.machine, applied);
  }
  auto& list = invocations_.write();
  const auto at = std::find_if(list.begin(), list.end(),
                               [&](const Invocation& each) { return each.session.client == invoked.session.client; });
  if (at != list.end())
    *at = std::move(invoked);
  else
    list.push_back(std::move(invoked));
}

void ResponseChecker::on_success(const kv::Client& client, const ApplyChecker& applied) {
  const AppliedSerial latest = applied.highest_of(client.state.session);
  if (latest.serial == client.state.serial) answered_ = std::max(answered_, latest.index);
}

void ResponseChecker::on_response(const ServerEvent& event, const kv::Reply& reply, const ApplyChecker& applied,
                                  const ReadChecker& reads) {
  check_lease_read(event, reply);
  const Invocation* invoked = find(reply);
  const LogIndex must_know = invoked == nullptr ? LogIndex{} : invoked->answered;
  const bool has_log = must_know == LogIndex{} || event.ghost.agrees(event.log(), must_know);
  event.check(Claim::answers_are_fresh, has_log && event.after.applied_index >= must_know, [&] {
    return cited(
        event.step.world, event.citing({event.ghost.commit_of(must_know)}, must_know),
        "operation {} from {} was invoked after a client had been answered for log index {}, but its response reflects "
        "only index {}",
        reply.serial.value, reply.session.client, must_know.value,
        std::min(event.after.applied_index, event.ghost.held_by(event.log())).value);
  });
  // SessionOver is not a result, and each duplicate of OpenSession opens another session.
  if (invoked == nullptr || reply.result.as<kv::SessionOpened>() != nullptr ||
      reply.result.as<kv::SessionOver>() != nullptr)
    return;
  if (invoked->known) {
    event.check_citing(
        Claim::answers_are_fresh, is_fresh(event, *invoked, reply.result, applied),
        [&] { return Causes{event.ghost.commit_of(must_know)}; },
        "operation {} from {} was invoked after a client had been answered for log index {}, but its response "
        "reflects an older state",
        reply.serial, reply.session.client, must_know);
    reads.check_read(event, reply, invoked->event);
    return;  // a retry of such a read may see a newer state
  }
  if (invoked->answer.empty() || invoked->answer_to != reply.session) {
    const auto place = invoked - invocations_->data();
    Invocation& first = invocations_.write()[static_cast<std::size_t>(place)];
    first.answer_to = reply.session;
    first.answer = reply.result;
    return;
  }
  event.check(Claim::retry_same_answer, invoked->answer == reply.result,
              "operation {} from {} gets a different response than on its first attempt", reply.serial,
              reply.session.client);
}

void ResponseChecker::recall(const GhostNotes& notes) const {
  for (const Invocation& each : *invocations_)
    notes.add_for(each.session.client, no_node, GhostNotes::invoked, each.serial, each.answered, each.answer.hash());
}

const kv::AnyStateMachine& ResponseChecker::answered_state(const kv::AnyStateMachine& empty,
                                                           const ApplyChecker& applied) {
  if (!replayed_) replayed_ = empty;
  kv::Consequences ignored;
  for (; replayed_upto_ < answered_; ++replayed_upto_)
    if (const auto* request = applied.requests()[replayed_upto_.value].as<kv::Request>())
      replayed_->apply(request->command, {request->session, request->serial}, ignored);
  return *replayed_;
}

bool ResponseChecker::is_fresh(const ServerEvent& event, const Invocation& invoked, const Message& result,
                               const ApplyChecker& applied) {
  const Log& log = event.log();
  kv::AnyStateMachine state = *invoked.known;
  kv::Consequences ignored;
  const auto matches = [&] {
    kv::AnyStateMachine copy = state;
    return copy.apply(invoked.read, {invoked.session, invoked.serial}, ignored) == result;
  };
  const LogIndex recorded{applied.requests().size()};
  for (LogIndex index = invoked.answered; index < recorded; ++index) {
    if (matches()) return true;
    if (const auto* request = applied.requests()[index.value].as<kv::Request>())
      state.apply(request->command, {request->session, request->serial}, ignored);
  }
  // What was applied in this event has not been recorded yet, and may have duplicates.
  std::vector<AppliedSerial> latest;
  for (LogIndex index = recorded + 1; index <= std::min(event.after.applied_index, log.last_index()); ++index) {
    if (matches()) return true;
    const auto* request = log.at(index).entry.command.as<kv::Request>();
    if (request == nullptr || ApplyChecker::expired(event, index) || !state.understands(request->command)) continue;
    const bool copy = request->serial <= applied.highest_serial(request->session) ||
                      std::any_of(latest.begin(), latest.end(), [&](const AppliedSerial& each) {
                        return each.session == request->session && request->serial <= each.serial;
                      });
    if (copy) continue;
    latest.push_back({request->session, request->serial, index});
    state.apply(request->command, {request->session, request->serial}, ignored);
  }
  return matches();
}

}  // namespace orrery::raft
