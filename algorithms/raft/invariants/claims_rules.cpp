// Claims about single messages: what each owes by the thesis's rules, seen in the one event that handles it. Mistakes
// that only cost time (no leader, many elections) fall here at once, and not seconds later.
#include <algorithm>

#include <fmt/format.h>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/invariants/judge.hpp"

namespace orrery::raft {

namespace {

template <class M>
const M* answer_in(const Step& step) {
  for (const Effect& effect : step.effects)
    if (const auto* send = std::get_if<Send>(&effect); send != nullptr && send->to == step.from)
      if (const auto* reply = send->message.as<M>()) return reply;
  return nullptr;
}
bool sets_election_timer(const Step& step) {
  return std::any_of(step.effects.begin(), step.effects.end(), [](const Effect& effect) {
    const auto* set = std::get_if<SetTimer>(&effect);
    return set != nullptr && set->timer == Server::election_timer;
  });
}

}  // namespace

void RaftJudge::judge_refusal(const Moment& moment, const RequestVoteReply& reply) const {
  const auto* request = moment.step.message == nullptr ? nullptr : moment.step.message->as<RequestVote>();
  if (request == nullptr || request->term != reply.term) return;
  const Log& log = moment.server.state.log;
  const bool behind =
      !is_up_to_date(request->last_log_term, request->last_log_index, log.last_term(), log.last_index());
  const auto given = [&] { return moment.ghost.gave_away(moment.step.node, reply.term, request->candidate); };
  // Who knows the leader of that term may know that this candidate has lost.
  const bool over = moment.after.term == reply.term && moment.after.leader != no_node;
  moment.check(Claim::vote_not_withheld, behind || over || given(), [&] {
    return fmt::format("the server denies {} a vote in term {}, although it has no reason to",
                       moment.step.world.name(request->candidate), reply.term.value);
  });
}

void RaftJudge::judge_pre_vote(const Moment& moment, const PreVote& question) const {
  if (moment.before == nullptr) return;
  const Face& before = *moment.before;
  moment.check(
      Claim::prevote_binds_nobody,
      before.term == moment.after.term && before.voted_for == moment.after.voted_for &&
          !sets_election_timer(moment.step),
      [] { return std::string("a pre-vote request changed the server's term, its vote or its election timer"); });
  const auto* reply = answer_in<PreVoteReply>(moment.step);
  const Log& log = moment.server.state.log;
  const bool behind =
      !is_up_to_date(question.last_log_term, question.last_log_index, log.last_term(), log.last_index());
  const bool over = question.term <= before.term;
  // With leases it may still keep to one that it heard before its last boot. By the true time, from which its clock may
  // differ: twice as long as it may wait.
  const Duration patience = 2 * moment.server.config().options.election_timeout.max;
  const bool led = before.leader != no_node && moment.step.now - moment.node.heard_at <= patience;
  const bool content = before.role == Role::leader || config_->options.reads == Reads::lease ||
                       (led && before.leader != question.candidate);
  const bool honest = reply != nullptr && (reply->vote_granted ? !behind && !over : behind || over || content);
  moment.check(Claim::prevote_is_honest, honest, [&] {
    const std::string_view said = reply == nullptr ? "no answer" : reply->vote_granted ? "yes" : "no";
    return fmt::format("{} to {}'s pre-vote for term {}", said, moment.step.world.name(question.candidate),
                       question.term.value);
  });
}

void RaftJudge::judge_request_vote(const Moment& moment, const RequestVote& request) const {
  const bool adopted = moment.after.term >= request.term;
  const Options& options = config_->options;
  const bool sticky = options.check_quorum || options.reads == Reads::lease;
  if (!sticky || request.transfer) {
    moment.check(Claim::higher_term_adopted, adopted, [&] {
      return fmt::format("the server received term {} but stays in term {}", request.term.value,
                         moment.after.term.value);
    });
    return;
  }
  // Its own clock may differ a little from the true time that is known here.
  const bool led = moment.before != nullptr && moment.before->role == Role::follower &&
                   moment.before->leader != no_node && moment.node.heard_at > Duration(0) &&
                   moment.step.now - moment.node.heard_at < options.election_timeout.min / 2;
  const bool hears = led || (moment.before != nullptr && moment.before->role == Role::leader);
  if (hears && request.term > moment.before->term)
    moment.check(Claim::keeps_to_leader, !adopted, [&] {
      return fmt::format("the server is hearing from its leader but adopts term {} from {}", request.term.value,
                         moment.step.world.name(request.candidate));
    });
}

void RaftJudge::judge_old_term(const Moment& moment, Term term) const {
  const auto* append = answer_in<AppendEntriesReply>(moment.step);
  const auto* snapshot = answer_in<InstallSnapshotReply>(moment.step);
  const bool told = (append != nullptr && append->term == moment.after.term) ||
                    (snapshot != nullptr && snapshot->term == moment.after.term);
  moment.check(Claim::old_terms_answered, told, [&] {
    return fmt::format(
        "the server receives a request from the stale leader of term {}, but does not reply with its newer term {}",
        term.value, moment.after.term.value);
  });
}

namespace {

/// Whether a configuration that may be in force lets it vote: the newest, or one that it may yet fall back to.
bool may_vote(const Ghost& ghost, const Server& server, NodeId node) {
  for (LogIndex upto = server.state.log.last_index();;) {
    const ConfigurationAt& each = ghost.configuration_of(server.state.log, upto);
    if (each.configuration.votes(node, server.state.replica)) return true;
    if (each.index <= server.state.commit_index) return false;
    upto = each.index - 1;
  }
}

}  // namespace

void RaftJudge::judge_standing(const Moment& moment) const {
  if (moment.before == nullptr || moment.before->role == moment.after.role) return;
  if (moment.before->role == Role::leader)
    moment.check(Claim::waits_for_leader, sets_election_timer(moment.step),
                 [] { return std::string("the server stepped down without starting its election timer"); });
  if (moment.after.role != Role::candidate && moment.after.role != Role::pre_candidate) return;
  moment.check(Claim::only_voters_stand, may_vote(moment.ghost, moment.server, moment.step.node), [&] {
    return fmt::format("the server starts an election for term {} although it is not a voter", moment.after.term.value);
  });
}

void RaftJudge::judge_retirement(const Moment& moment, std::string_view how) const {
  moment.check(Claim::serves_until_replaced, !may_vote(moment.ghost, moment.server, moment.step.node), [&] {
    return fmt::format("a server that is being removed {} although its vote may still be needed", how);
  });
}

void RaftJudge::judge_timeout(const Moment& moment) const {
  if (moment.went_on_leading()) return judge_heartbeat(moment);
  if (moment.before == nullptr || moment.before->role != Role::follower || moment.after.role != Role::follower) return;
  if (sets_election_timer(moment.step)) judge_retirement(moment, "does not start an election");
}

}  // namespace orrery::raft
