// Invariants about a leader's obligations: to accept requests, to abort a leadership transfer that does not complete,
// and to step down when no quorum responds. Time in office is measured by the leader's own heartbeats, each counting
// for at most one heartbeat interval, because a paused server has had no chance to notice anything.
#include <algorithm>

#include <fmt/format.h>

#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/invariants/judge.hpp"

namespace orrery::raft {

void RaftJudge::begin_leading(const Moment& moment) const {
  moment.node.led = {};
  moment.node.beat_at = moment.step.now;
  moment.node.leaves_until = Duration(-1);
  forget_silence(moment);
}

void RaftJudge::forget_silence(const Moment& moment) const {
  std::vector<Duration>& heard = moment.ghost.heard;
  if (heard.empty()) return;
  const auto own = heard.begin() + static_cast<std::ptrdiff_t>(config_->rank_of(moment.step.node)) * servers();
  std::fill(own, own + servers(), moment.node.led);
}

void RaftJudge::note_answer(const Moment& moment) const {
  if (moment.ghost.heard.empty()) return;
  const std::size_t own = std::size_t{config_->rank_of(moment.step.node)} * servers();
  moment.ghost.heard[own + config_->rank_of(moment.step.from)] = moment.node.led;
}

void RaftJudge::judge_heartbeat(const Moment& moment) const {
  const Options& options = moment.server.config().options;
  NodeGhost& node = moment.node;
  node.led += std::min(moment.step.now - node.beat_at, options.heartbeat);
  node.beat_at = moment.step.now;
  if (moment.ghost.heard.empty() || !options.check_quorum) return;

  // A leader checks who has responded once per election timeout, and only when it sends heartbeats.
  const Duration patience = 2 * options.election_timeout.max + 3 * options.heartbeat;
  const std::uint32_t self = config_->rank_of(moment.step.node);
  ServerSet answering;
  answering.add(self);
  for (std::uint32_t rank = 0; rank < servers(); ++rank)
    if (node.led - moment.ghost.heard[std::size_t{self} * servers() + rank] <= patience) answering.add(rank);
  const Voters voters = voters_of(moment.ghost.configuration_of(moment.server.state.log), *config_);
  moment.check(Claim::leads_by_quorum, is_quorum(voters, answering), [&] {
    return fmt::format("the server is still the leader of term {}, although only {} of {} servers respond",
                       moment.after.term.value, (voters.all() & answering).count(), voters.all().count());
  });
}

void RaftJudge::judge_request(const Moment& moment, const kv::Request& request) const {
  if (!moment.went_on_leading() || moment.forced()) return;
  const Options& options = moment.server.config().options;
  NodeGhost& node = moment.node;
  if (request.command.as<TransferLeadership>() != nullptr)
    node.leaves_until = node.led + options.election_timeout.max + 2 * options.heartbeat;
  const auto& effects = moment.step.effects;
  const bool taken = std::any_of(effects.begin(), effects.end(), [](const Effect& effect) {
    return std::holds_alternative<Append>(effect) || std::holds_alternative<Send>(effect);
  });
  const auto may_wait = [&] {
    if (is_operators(request.command) || node.led <= node.leaves_until) return true;
    const bool reads = request.command.as<kv::Get>() != nullptr && options.reads != Reads::log;
    return reads || request.serial <= moment.ghost.highest_serial(request.session);
  };
  moment.check(Claim::takes_requests, taken || may_wait(), [&] {
    return fmt::format("the server is the leader of term {} but ignores operation {} from {}", moment.after.term.value,
                       request.serial.value, moment.step.world.name(request.session.client));
  });
}

}  // namespace orrery::raft
