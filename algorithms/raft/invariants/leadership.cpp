// Time in office is measured by the leader's own heartbeats, each counting for at most one heartbeat interval, because
// a paused server has had no chance to notice anything.
#include "algorithms/raft/invariants/leadership.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "algorithms/kv/commands.hpp"
#include "algorithms/raft/backlog.hpp"

namespace orrery::raft {
namespace {

/// REQUIRES: no transfer is in progress.
void check_retry_of_applied(const ServerEvent& event, const kv::Request& request, const ApplyChecker& applied,
                            bool is_taken) {
  const AppliedSerial latest = applied.highest_of(request.session);
  // Other state machines have commands that are applied and then wait, such as a request for a lock.
  if (latest.serial != request.serial || latest.index > event.before->applied_index || !kv::is_command(request.command))
    return;
  // If the session has expired, the retry goes through the log.
  event.check(Claim::retry_is_answered, is_taken || is_in_backlog(event.server.state, request),
              "the leader has applied operation {} from {} at index {}, but does not answer its retry", request.serial,
              request.session.client, latest.index);
}

}  // namespace

void LeadershipChecker::on_boot(const ServerEvent& event) {
  nodes_.on_boot(event);
  if (event.config.options.check_quorum || event.verdicts.is_named(Claim::leads_by_quorum))
    replied_at_.resize(std::size_t{event.server_count()} * event.server_count());
}

void LeadershipChecker::on_elected(const ServerEvent& event) {
  nodes_[event.step.node] = {.beat_at = event.step.now, .transfers_until = Duration(-1)};
  reset_quorum_timeout(event);
}

void LeadershipChecker::reset_quorum_timeout(const ServerEvent& event) {
  if (replied_at_.empty()) return;
  const auto own = replied_at_.begin() + static_cast<std::ptrdiff_t>(event.rank()) * event.server_count();
  std::fill(own, own + event.server_count(), nodes_[event.step.node].led);
}

void LeadershipChecker::on_reply(const ServerEvent& event) {
  if (replied_at_.empty()) return;
  const std::size_t own = std::size_t{event.rank()} * event.server_count();
  replied_at_[own + event.config.rank_of(event.step.from)] = nodes_[event.step.node].led;
}

void LeadershipChecker::on_heartbeat(const ServerEvent& event) {
  const Options& options = event.server.config().options;
  Node& node = nodes_[event.step.node];
  node.led += std::min(event.step.now - node.beat_at, options.heartbeat);
  node.beat_at = event.step.now;
  if (replied_at_.empty() || !(options.check_quorum || event.verdicts.is_named(Claim::leads_by_quorum))) return;

  // A leader checks who has responded once per election timeout, and only when it sends heartbeats.
  const Duration patience = 2 * options.election_timeout.max + 3 * options.heartbeat;
  const std::uint32_t self = event.rank();
  ServerSet answering;
  answering.add(self);
  for (std::uint32_t rank = 0; rank < event.server_count(); ++rank)
    if (node.led - replied_at_[std::size_t{self} * event.server_count() + rank] <= patience) answering.add(rank);
  const Voters voters = event.voters();
  event.check(Claim::leads_by_quorum, is_quorum(voters, answering), [&] {
    return fmt::format("the server is still the leader of term {}, although only {} of {} servers respond",
                       event.after.term.value, (voters.all() & answering).count(), voters.all().count());
  });
}

bool LeadershipChecker::track_transfer(const ServerEvent& event) {
  const bool is_transferring = event.server.state.duties->transferee != no_node;
  if (is_transferring == std::as_const(nodes_)[event.step.node].is_transferring) [[likely]]
    return false;
  nodes_[event.step.node].is_transferring = is_transferring;
  return is_transferring;
}

void LeadershipChecker::on_request(const ServerEvent& event, const kv::Request& request, const ApplyChecker& applied) {
  if (!event.stayed_leader() || event.forced()) return;
  const Options& options = event.server.config().options;
  Node& node = nodes_[event.step.node];
  if (request.command.as<TransferLeadership>() != nullptr && !node.is_transferring)  // a retry gains no time
    node.transfers_until = node.led + options.election_timeout.max + 2 * options.heartbeat;
  const auto& effects = event.step.effects;
  const bool taken = std::any_of(effects.begin(), effects.end(), [](const Effect& effect) {
    return std::holds_alternative<Append>(effect) || std::holds_alternative<Send>(effect);
  });
  const bool reads = request.command.as<kv::Get>() != nullptr && options.reads != Reads::log;
  if (!reads && !node.is_transferring) check_retry_of_applied(event, request, applied, taken);
  const auto may_wait = [&] {
    if (is_operators(request.command) || node.led <= node.transfers_until) return true;
    return reads || request.serial <= applied.highest_serial(request.session) ||
           is_in_backlog(event.server.state, request);
  };
  event.check(Claim::takes_requests, taken || may_wait(),
              "the server is the leader of term {} but ignores operation {} from {}", event.after.term, request.serial,
              request.session.client);
}

}  // namespace orrery::raft
