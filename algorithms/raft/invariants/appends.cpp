// Only a client's latest request is remembered, so each entry takes constant time.
#include "algorithms/raft/invariants/appends.hpp"

#include <utility>

namespace orrery::raft {

void AppendChecker::on_append(const ServerEvent& event, const EntryAppended& record) {
  Leader& leader = leaders_[event.step.node];
  const auto* request = record.entry.command.as<kv::Request>();
  if (request == nullptr) {
    leader.unrequested = event.received<kv::Request>() != nullptr ? 0 : leader.unrequested + 1;
    // The no-op, the end of a joint configuration, and a demotion and a promotion of each server.
    event.check(Claim::appends_for_a_reason, leader.unrequested <= 2 + 2 * event.server_count(),
                "the leader has appended {} no-ops and configurations that no client asked for", leader.unrequested);
    return;
  }
  const std::uint32_t client = request->session.client.value;
  if (leader.unanswered.size() <= client) leader.unanswered.resize(client + 1);
  const LogIndex earlier = std::exchange(leader.unanswered[client], record.index);
  const bool is_copy = earlier > event.after.applied_index && earlier < record.index &&
                       event.log().at(earlier).entry.command == record.entry.command;
  event.check(Claim::appends_for_a_reason, !is_copy,
              "the leader appends operation {} from {} at index {}, although it is still waiting to commit it at {}",
              request->serial, request->session.client, record.index, earlier);
}

void AppendChecker::on_answer(const ServerEvent& event, NodeId client) {
  std::vector<LogIndex>& unanswered = leaders_[event.step.node].unanswered;
  if (client.value < unanswered.size()) unanswered[client.value] = {};
}

}  // namespace orrery::raft
