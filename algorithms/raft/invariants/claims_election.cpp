// Claims about roles, terms and votes. A vote is a promise to others: it counts once it was sent, not when it is in
// memory, so a vote that a crash swallowed before it was durable binds nobody.
#include <algorithm>
#include <optional>
#include <tuple>

#include <fmt/format.h>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/invariants/judge.hpp"
#include "algorithms/raft/records.hpp"

namespace orrery::raft {

void RaftJudge::judge_boot(const Moment& moment) {
  NodeGhost& node = moment.node;
  const Lsn kept = moment.step.world.truly_durable(moment.step.node);
  const ReplicaId lost = node.started && kept == Lsn{} ? node.replica : node.lost;
  if (node.replica != moment.server.state.replica) {
    // Another replica owes nothing for what the one before promised.
    node = {};
    node.replica = moment.server.state.replica;
    node.appended = moment.server.state.durable;
  }
  node.started = true;
  node.lost = lost;
  // Sends wait for the disk: what was not durable when the server went down was never sent.
  if (node.promised_after > kept) node.promised_term = {};
  const bool keeps_vote = moment.after.term > node.granted_term ||
                          (moment.after.term == node.granted_term && moment.after.voted_for == node.granted_to);
  const bool lost_vote = node.granted_to != no_node && !keeps_vote;
  const bool lost_records = node.appended > moment.server.state.durable;
  node.granted_term = {};
  node.granted_to = no_node;
  node.appended = moment.server.state.durable;
  node.ballot_term = moment.after.term;
  node.ballot_vote = moment.after.voted_for;
  node.ballot_lsn = {};
  node.commit_index = {};
  node.commit_term = {};
  node.learned = false;
  note_unreached(moment);
  moment.reach(Claim::vote_granted_and_lost, lost_vote);
  moment.reach(Claim::crash_between_append_and_sync, lost_records);
}

void RaftJudge::judge_role(const Moment& moment) {
  const Face& after = moment.after;
  NodeGhost& node = moment.node;
  if (moment.before != nullptr) {
    const Face& before = *moment.before;
    moment.check(Claim::monotonic_term, after.term >= before.term, [&] {
      return fmt::format("the server's term decreased to {} from {}", after.term.value, before.term.value);
    });
    const bool allowed = before.role == after.role           ? before.role != Role::leader || before.term == after.term
                         : after.role == Role::pre_candidate ? before.role != Role::leader
                         : after.role == Role::candidate     ? before.role != Role::leader
                         : after.role == Role::leader        ? before.role != Role::follower
                                                             : true;
    moment.check(Claim::state_transitions, allowed || moment.forced(), [&] {
      return fmt::format("the server went from {} of term {} to {} of term {}, which Raft does not allow",
                         name_of(before.role), before.term.value, name_of(after.role), after.term.value);
    });
    moment.check(Claim::vote_once,
                 before.term != after.term || before.voted_for == no_node || before.voted_for == after.voted_for, [&] {
                   const auto whose = [&](NodeId voted_for) {
                     return voted_for == no_node ? std::string_view("nobody") : moment.step.world.name(voted_for);
                   };
                   return fmt::format("in term {} the server's vote changed from {} to {}", after.term.value,
                                      whose(before.voted_for), whose(after.voted_for));
                 });
    if (before.role == Role::leader && after.role != Role::leader)
      moment.reach(Claim::deposed_with_uncommitted, before.last_index > before.commit_index);
  }
  const bool leads_anew = after.role == Role::leader && !moment.went_on_leading();
  if (node.leader != after.leader || node.term != after.term) node.learned = false;
  node.role = after.role;
  node.term = after.term;
  node.leader = after.leader;
  if (leads_anew) judge_new_leader(moment);
}

void RaftJudge::judge_new_leader(const Moment& moment) {
  if (!moment.forced()) judge_majority(moment);
  const Term term = moment.after.term;
  Ghost& ghost = moment.ghost;
  const auto by_term = [](const LeaderOf& each, Term wanted) { return each.term < wanted; };
  const auto at = std::lower_bound(ghost.leaders->begin(), ghost.leaders->end(), term, by_term);
  const bool taken = at != ghost.leaders->end() && at->term == term;
  moment.check(Claim::election_safety, !taken || at->node == moment.step.node, [&] {
    return fmt::format("term {} has two leaders: {} and {}", term.value, moment.step.world.name(at->node),
                       moment.step.world.name(moment.step.node));
  });
  if (!taken) {
    const auto offset = at - ghost.leaders->begin();
    auto& leaders = ghost.leaders.write();
    leaders.insert(leaders.begin() + offset, {term, moment.step.node});
  }

  moment.node.copied = {};
  begin_leading(moment);

  // What was committed in lower terms: of the leaders of those terms, the last that committed anything.
  const auto& committed_in = *ghost.committed_in;
  auto last = committed_in.end();
  while (last != committed_in.begin() && (last - 1)->term >= term) --last;
  const LogIndex must_have = last == committed_in.begin() ? LogIndex{} : (last - 1)->index;
  const Log& log = moment.server.state.log;
  moment.check(Claim::leader_completeness, must_have == LogIndex{} || ghost.agrees(log, must_have), [&] {
    return fmt::format("the leader of term {} lacks entries that were committed up to index {}", term.value,
                       must_have.value);
  });
  moment.check(Claim::candidate_term_not_in_log,
               !std::binary_search(ghost.log_terms->begin(), ghost.log_terms->end(), term), [&] {
                 return fmt::format("the server was elected in term {}, but a log already has an entry of that term",
                                    term.value);
               });
  std::uint32_t leaders = 0;
  for (const NodeId voter : config_->servers)
    leaders += ghost.nodes[voter.value].role == Role::leader && moment.step.world.up(voter) ? 1U : 0U;
  moment.reach(Claim::two_leaders, leaders >= 2);
}

// By the votes that were delivered, whatever the candidate counted.
void RaftJudge::judge_majority(const Moment& moment) const {
  const Message* message = moment.step.message;
  if (const auto* last = message == nullptr ? nullptr : message->as<RequestVoteReply>()) note_vote(moment, *last);
  ServerSet votes = moment.node.votes_term == moment.after.term ? moment.node.votes : ServerSet{};
  votes.add(config_->rank_of(moment.step.node));
  const Voters voters = voters_of(moment.ghost.configuration_of(moment.server.state.log), *config_);
  moment.check(Claim::elected_by_quorum, is_quorum(voters, votes), [&] {
    return fmt::format("the server became leader of term {} with the votes of only {} of {} servers",
                       moment.after.term.value, (voters.all() & votes).count(), voters.all().count());
  });
}

void RaftJudge::note_vote(const Moment& moment, const RequestVoteReply& reply) const {
  if (!reply.vote_granted) return;
  const NodeId voter = moment.step.from;
  NodeGhost& promised = moment.ghost.nodes[voter.value];
  // It is known now, and binds the voter whatever its disk has kept.
  if (promised.promised_term == reply.term && promised.promised_to == moment.step.node) promised.promised_after = {};
  NodeGhost& node = moment.node;
  if (reply.term != moment.after.term) return;
  if (node.votes_term != reply.term) node.votes = {};
  node.votes_term = reply.term;
  if (moment.ghost.configuration_of(moment.server.state.log).votes(voter, reply.replica))
    node.votes.add(config_->rank_of(voter));
}

namespace {

/// The term that a message between servers bears; 0 for a client's, and for a pre-vote, which speaks of a term that
/// nobody is in.
Term term_of(const Message& message) {
  if (const auto* append = message.as<AppendEntries>()) return append->term;
  if (const auto* append_reply = message.as<AppendEntriesReply>()) return append_reply->term;
  if (const auto* vote = message.as<RequestVote>()) return vote->term;
  if (const auto* vote_reply = message.as<RequestVoteReply>()) return vote_reply->term;
  if (const auto* pre_vote = message.as<PreVoteReply>(); pre_vote != nullptr && !pre_vote->vote_granted)
    return pre_vote->term;
  if (const auto* snapshot = message.as<InstallSnapshot>()) return snapshot->term;
  if (const auto* snapshot_reply = message.as<InstallSnapshotReply>()) return snapshot_reply->term;
  return {};
}

}  // namespace

void RaftJudge::judge_message(const Moment& moment) const {
  const Message* message = moment.step.message;
  if (message == nullptr || moment.step.kind != EventKind::deliver) return;
  if (const auto* question = message->as<PreVote>()) return judge_pre_vote(moment, *question);
  if (const auto* request = message->as<RequestVote>()) return judge_request_vote(moment, *request);
  if (const auto* order = message->as<TimeoutNow>(); order != nullptr && moment.before != nullptr) {
    const bool may = moment.before->role == Role::follower && moment.before->term == order->term;
    const Configuration& newest = moment.ghost.configuration_of(moment.server.state.log);
    if (may && newest.votes(moment.step.node, moment.server.state.replica))
      moment.check(Claim::transferee_stands, moment.after.role >= Role::candidate,
                   [] { return std::string("the server received TimeoutNow but did not start an election"); });
    return;
  }
  if (const auto* request = message->as<kv::Request>()) return judge_request(moment, *request);
  const Term term = term_of(*message);
  if (term == Term{}) return;
  const bool leads = message->as<AppendEntries>() != nullptr || message->as<InstallSnapshot>() != nullptr;
  if (leads && term < moment.after.term) judge_old_term(moment, term);
  if (leads && term == moment.after.term) moment.node.heard_at = moment.step.now;
  if (!leads && term == moment.after.term && moment.after.role == Role::leader) note_answer(moment);
  if (const auto* vote = message->as<RequestVoteReply>()) note_vote(moment, *vote);
  moment.check(Claim::higher_term_adopted, moment.after.term >= term, [&] {
    return fmt::format("the server received term {} but stays in term {}", term.value, moment.after.term.value);
  });
}

void RaftJudge::judge_sent(const Moment& moment, const Send& send) const {
  const Term term = term_of(send.message);
  if (term == Term{}) return;
  moment.check(Claim::mono_term, term <= moment.after.term, [&] {
    return fmt::format("the server sends a message with term {} while its current term is {}", term.value,
                       moment.after.term.value);
  });
}

bool RaftJudge::judge_effects(const Moment& moment) {
  bool saved = false;
  for (const Effect& effect : moment.step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) {
      judge_sent(moment, *send);
      if (const auto* append = send->message.as<AppendEntries>()) {
        if (send->to == moment.step.from) judge_retry(moment, *append);
        if (append->entries.size() > 1) judge_size(moment, *append);
      } else if (const auto* append_reply = send->message.as<AppendEntriesReply>()) {
        if (append_reply->success) judge_acknowledgement(moment, append_reply->match_index, send->after);
      } else if (const auto* vote_reply = send->message.as<RequestVoteReply>()) {
        if (!vote_reply->vote_granted) {
          judge_refusal(moment, *vote_reply);
          continue;
        }
        judge_grant(moment);
        judge_vote(moment, vote_reply->term, send->to, send->after);
      } else if (const auto* vote = send->message.as<RequestVote>()) {
        judge_vote(moment, vote->term, moment.step.node, send->after);
      } else if (const auto* installed = send->message.as<InstallSnapshotReply>()) {
        if (installed->installed) judge_acknowledgement(moment, installed->last_index, send->after);
      } else if (const auto* reply = send->message.as<kv::Reply>()) {
        if (reply->status == kv::Status::ok) judge_answer(moment, *reply);
      }
    } else if (const auto* append = std::get_if<Append>(&effect)) {
      moment.node.appended = append->lsn;
      if (const auto* ballot = append->record.as<Ballot>()) {
        note_ballot(moment, *ballot);
        moment.node.ballot_term = ballot->term;
        moment.node.ballot_vote = ballot->voted_for;
        moment.node.ballot_lsn = append->lsn;
      }
      if (const auto* appended = append->record.as<EntryAppended>();
          appended != nullptr && appended->entry.kind == EntryKind::configuration) {
        const Log& log = moment.server.state.log;
        const bool stands = appended->index >= log.base_index && appended->index <= log.last_index();
        if (stands)
          moment.ghost.learn_configuration(appended->index, *appended->entry.command.as<Configuration>(),
                                           log.hash_at(appended->index));
        if (moment.after.role == Role::leader && !moment.forced()) {
          judge_change(moment, appended->index);
          forget_silence(moment);
        }
      }
    } else if (const auto* checkpoint = std::get_if<Checkpoint>(&effect)) {
      const Snapshot& snapshot = *checkpoint->state.as<SavedSnapshot>()->snapshot.as<Snapshot>();
      // What it commits in this event is known later.
      if (snapshot.last_index > moment.ghost.committed_index())
        saved = true;
      else
        judge_snapshot(moment, snapshot);
    } else if (const auto* observe = std::get_if<Observe>(&effect)) {
      judge_fact(moment, observe->fact);
    } else if (std::holds_alternative<Halt>(effect) && !moment.booted() && moment.after.role == Role::follower) {
      judge_retirement(moment, "stops");
    }
  }
  return saved;
}

void RaftJudge::note_ballot(const Moment& moment, const Ballot& ballot) const {
  // With a snapshot it is only written again.
  if (ballot.term == moment.node.ballot_term && ballot.voted_for == moment.node.ballot_vote) return;
  const auto* request = moment.step.message == nullptr ? nullptr : moment.step.message->as<RequestVote>();
  const bool asked = request != nullptr && request->term == ballot.term && request->candidate == ballot.voted_for;
  const bool stands = ballot.voted_for == moment.step.node && moment.after.role != Role::follower;
  if (asked || stands) moment.ghost.given.write().push_back({moment.step.node, ballot.term, ballot.voted_for});
}

void RaftJudge::judge_grant(const Moment& moment) const {
  moment.check(Claim::leader_never_votes, moment.after.role == Role::follower,
               [&] { return fmt::format("the server grants a vote while it is {}", name_of(moment.after.role)); });
  const bool restarted = std::any_of(moment.step.effects.begin(), moment.step.effects.end(), [](const Effect& effect) {
    const auto* set = std::get_if<SetTimer>(&effect);
    return set != nullptr && set->timer == Server::election_timer;
  });
  moment.check(Claim::grant_restarts_timer, restarted,
               [] { return std::string("the server granted a vote without resetting its election timer"); });
}

void RaftJudge::judge_vote(const Moment& moment, Term term, NodeId candidate, Lsn after) {
  NodeGhost& node = moment.node;
  moment.check(Claim::vote_once, node.promised_term != term || node.promised_to == candidate, [&] {
    return fmt::format("voted for {} and for {} in term {}", moment.step.world.name(node.promised_to),
                       moment.step.world.name(candidate), term.value);
  });
  const ReplicaId replica = moment.server.state.replica;  // as it says in its messages
  moment.check(Claim::lost_disk_has_no_vote, node.lost == ReplicaId{} || replica != node.lost, [&] {
    return fmt::format("the server votes for {} in term {} after losing its disk", moment.step.world.name(candidate),
                       term.value);
  });
  const bool on_disk = node.ballot_lsn <= after || node.ballot_lsn <= moment.step.world.truly_durable(moment.step.node);
  moment.check(Claim::persisted_before_promise, node.ballot_term == term && node.ballot_vote == candidate && on_disk,
               [&] {
                 return fmt::format("the server sends a vote for {} in term {} before the vote is on disk",
                                    moment.step.world.name(candidate), term.value);
               });
  node.promised_term = term;
  node.promised_to = candidate;
  node.promised_after = after;
}

}  // namespace orrery::raft
