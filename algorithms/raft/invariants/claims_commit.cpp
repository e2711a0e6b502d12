// Claims about what is committed and applied, about clients, and about recovery. The first server to commit an index
// writes the ghost's copy; every other is compared with that.
#include <algorithm>

#include <fmt/format.h>

#include "algorithms/kv/client.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/invariants/judge.hpp"

namespace orrery::raft {

void RaftJudge::judge_commit(const Moment& moment) {
  NodeGhost& node = moment.node;
  const Face& after = moment.after;
  const Log& log = moment.server.state.log;
  if (moment.before != nullptr)
    moment.check(Claim::monotonic_commit_index, after.commit_index >= moment.before->commit_index, [&] {
      return fmt::format("the server's commit index decreased to {} from {}", after.commit_index.value,
                         moment.before->commit_index.value);
    });
  moment.check(Claim::applied_within_committed,
               after.applied_index <= after.commit_index && after.commit_index <= after.last_index, [&] {
                 return fmt::format(
                     "expected applied <= committed <= last in the log, but the server has last applied index {}, "
                     "commit index {}, last log index {}",
                     after.applied_index.value, after.commit_index.value, after.last_index.value);
               });
  if (after.commit_index == node.commit_index) return;
  const LogIndex commit = std::min(after.commit_index, after.last_index);
  node.commit_index = after.commit_index;
  node.commit_term = log.term_at(commit);
  if (moment.went_on_leading())
    moment.check(Claim::never_commit_previous_terms, node.commit_term == after.term, [&] {
      return fmt::format("the leader of term {} committed index {} of term {} by counting replicas", after.term.value,
                         commit.value, node.commit_term.value);
    });
  const LogIndex shared = std::min(commit, moment.ghost.committed_index());
  moment.check(
      Claim::log_inv, shared < log.base_index || log.hash_at(shared) == moment.ghost.committed_hash(shared), [&] {
        return fmt::format("the server's committed prefix up to {} differs from another server's", shared.value);
      });
  if (commit > shared) extend_committed(moment, commit);
}

void RaftJudge::extend_committed(const Moment& moment, LogIndex upto) {
  Ghost& ghost = moment.ghost;
  const Log& log = moment.server.state.log;
  for (LogIndex index = ghost.committed_index() + 1; index <= upto; ++index) {
    ghost.committed.push_back(log.hash_at(index));
    if (const auto* configuration = log.at(index).entry.command.as<Configuration>())
      ghost.configurations.write().push_back({index, *configuration});
  }
  auto& committed_in = ghost.committed_in.write();
  if (committed_in.empty() || committed_in.back().term < moment.after.term)
    committed_in.push_back({moment.after.term, upto});
  else
    committed_in.back().index = upto;

  for (const NodeId voter : config_->servers) {
    NodeGhost& other = ghost.nodes[voter.value];
    if (!other.started) continue;
    if (const auto* server = moment.step.world.process(voter).as<Server>())
      other.held = ghost.held_by(server->state.log);
    if (other.role == Role::leader && other.term > moment.after.term)
      moment.check(Claim::leader_completeness, other.held >= upto, [&] {
        return fmt::format("leader {} of term {} lacks index {}, committed in term {}", moment.step.world.name(voter),
                           other.term.value, upto.value, moment.after.term.value);
      });
    judge_up_to_date(moment, voter);
  }
  judge_copies(moment);
}

ServerSet RaftJudge::able_to_vote(const WorldView& world, const Configuration& configuration) const {
  ServerSet able;
  for (std::uint32_t rank = 0; rank < servers(); ++rank) {
    const NodeId node = config_->servers[rank];
    if (!ghost_->nodes[node.value].started) {
      able.add(rank);
      continue;
    }
    const auto* server = world.process(node).as<Server>();
    if (server != nullptr && configuration.votes(node, server->state.replica)) able.add(rank);
  }
  return able;
}

// A quorum that could be gathered without what is committed could elect a leader that lacks it.
void RaftJudge::judge_copies(const Moment& moment) const {
  const Ghost& ghost = moment.ghost;
  const LogIndex committed = ghost.committed_index();
  if (committed == LogIndex{}) return;
  ServerSet held;
  ServerSet durable;
  for (std::uint32_t rank = 0; rank < servers(); ++rank) {
    const NodeId node = config_->servers[rank];
    if (!ghost.nodes[node.value].started || ghost.nodes[node.value].held < committed) continue;
    held.add(rank);
    const auto* server = moment.step.world.process(node).as<Server>();
    if (server == nullptr || server->state.log.last_index() < committed) continue;
    const bool kept = committed <= server->state.log.base_index ||
                      server->state.log.at(committed).lsn <= moment.step.world.truly_durable(node);
    if (kept) durable.add(rank);
  }
  const Configuration& configuration = ghost.configurations->back().configuration;
  const ServerSet able = able_to_vote(moment.step.world, configuration);
  const Voters voters = voters_of(configuration, *config_);
  const auto without = [&](ServerSet having) { return ServerSet{able.bits & ~having.bits}; };
  moment.check(Claim::quorum_log, !is_quorum(voters, without(held)), [&] {
    return fmt::format("index {} is committed, but only {} of {} servers have it, so some quorum lacks it",
                       committed.value, (voters.all() & held).count(), voters.all().count());
  });
  moment.check(Claim::committed_is_durable, !is_quorum(voters, without(durable)), [&] {
    return fmt::format("index {} is committed, but is on only {} of {} disks", committed.value,
                       (voters.all() & durable).count(), voters.all().count());
  });
}

void RaftJudge::judge_applied(const Moment& moment) {
  const LogIndex applied = std::min(moment.after.applied_index, moment.after.last_index);
  if (moment.before != nullptr)
    moment.check(Claim::monotonic_applied_index, moment.after.applied_index > moment.before->applied_index, [&] {
      return fmt::format("the server's last applied index went back to {} from {}", moment.after.applied_index.value,
                         moment.before->applied_index.value);
    });
  const Log& log = moment.server.state.log;
  const LogIndex shared = std::min(applied, LogIndex{moment.ghost.applied.size()});
  if (shared > LogIndex{} && shared >= log.base_index)
    moment.check(Claim::state_machine_safety, log.hash_at(shared) == moment.ghost.applied[shared.value - 1].hash, [&] {
      return fmt::format("the entries that the server applied up to index {} differ from another server's",
                         shared.value);
    });
  if (applied > shared) extend_applied(moment, applied);
  const std::uint64_t distinct = applied == LogIndex{} ? 0 : moment.ghost.applied[applied.value - 1].distinct;
  moment.check(Claim::serial_applied_once, moment.server.state.machine.executed == distinct, [&] {
    return fmt::format("the log up to index {} has {} distinct requests, but {} were executed", applied.value, distinct,
                       moment.server.state.machine.executed);
  });
}

namespace {

/// Whether the server said in this event that it did not carry out the entry at `index`, since its session was over.
bool expired(std::span<const Effect> effects, LogIndex index) {
  return std::any_of(effects.begin(), effects.end(), [&](const Effect& effect) {
    const auto* observe = std::get_if<Observe>(&effect);
    const auto* over = observe == nullptr ? nullptr : observe->fact.as<RequestExpired>();
    return over != nullptr && over->index == index;
  });
}

}  // namespace

void RaftJudge::extend_applied(const Moment& moment, LogIndex upto) {
  Ghost& ghost = moment.ghost;
  const Log& log = moment.server.state.log;
  std::uint64_t distinct = ghost.applied.empty() ? 0 : ghost.applied.back().distinct;
  for (LogIndex index{ghost.applied.size() + 1}; index <= upto; ++index) {
    const auto* request = log.at(index).entry.command.as<kv::Request>();
    // Only where sessions end may a request take no effect.
    const bool over = config_->options.sessions_max > 0 && expired(moment.step.effects, index);
    const bool counts = request != nullptr && request->command.as<kv::OpenSession>() == nullptr && !over;
    const bool takes_effect = counts && request->serial > ghost.highest_serial(request->session);
    if (takes_effect) {
      ++distinct;
      ghost.set_highest({request->session, request->serial, index});
      const bool failed = std::any_of(ghost.failed->begin(), ghost.failed->end(), [&](const SerialOf& each) {
        return each.session == request->session && each.serial == request->serial;
      });
      moment.check(Claim::failed_never_applied, !failed, [&] {
        return fmt::format("operation {} from {} was reported as failed, but is applied at index {}",
                           request->serial.value, moment.step.world.name(request->session.client), index.value);
      });
    }
    ghost.applied.push_back({log.hash_at(index), distinct});
    if (config_->options.reads != Reads::log)
      ghost.requests.push_back(takes_effect ? log.at(index).entry.command : Message());
  }
}

namespace {

/// Whether the leader's log goes on where the server's ends. Of what the leader has compacted, the ghost knows.
bool continues(const Ghost& ghost, const WorldView& world, NodeId server, const Server& leader) {
  const Log& log = world.process(server).as<Server>()->state.log;
  const Log& whole = leader.state.log;
  const LogIndex end = log.last_index();
  if (end < whole.base_index) return ghost.agrees(log, end);
  return end <= whole.last_index() && whole.hash_at(end) == log.last_hash();
}

}  // namespace

NodeId RaftJudge::leading(const WorldView& world) const {
  NodeId leader = no_node;
  Term term{};
  for (const NodeId server : config_->servers) {
    const NodeGhost& node = ghost_->nodes[server.value];
    if (node.started && node.role == Role::leader && node.term >= term && world.up(server)) {
      leader = server;
      term = node.term;
    }
  }
  return leader;
}

/// Whether a live member does what it can for commits in the leader's term. That of a quorum commits; before, whoever
/// is far behind needs time to get there, and the others wait for it.
bool RaftJudge::progresses(const NodeGhost& node, Term term, bool quorum_has_term) {
  if (node.commit_term == term) return true;
  return node.term == term && (node.last_term < term ? node.learned : !quorum_has_term);
}

/// Whether a quorum that is up has an entry of the leader's term.
bool RaftJudge::quorum_has_term(const WorldView& world, const Server& leader, Term term) const {
  ServerSet having;
  for (std::uint32_t rank = 0; rank < servers(); ++rank) {
    const NodeId server = config_->servers[rank];
    const NodeGhost& node = ghost_->nodes[server.value];
    if (node.started && world.up(server) && node.last_term == term) having.add(rank);
  }
  return is_quorum(leader.state.membership->voters, having);
}

std::string RaftJudge::why_not(std::size_t claim, const WorldView& world, Duration) const {
  const NodeId leader = leading(world);
  if (leader == no_node) return "there is no leader";
  const Term term = ghost_->nodes[leader.value].term;
  const auto& leads = *world.process(leader).as<Server>();
  const bool has_quorum = quorum_has_term(world, leads, term);
  std::vector<std::string_view> missing;
  for (std::uint32_t rank = 0; rank < servers(); ++rank) {
    const NodeId server = config_->servers[rank];
    const NodeGhost& node = ghost_->nodes[server.value];
    if (!leads.state.membership->members.has(rank)) continue;
    const bool follows = node.started && world.up(server) && node.leader == leader && node.term == term;
    const bool runs = node.started && world.up(server) && !world.parted(leader, server);
    const bool fine = claim == static_cast<std::size_t>(Claim::leader_elected) ? follows
                      : claim == static_cast<std::size_t>(Claim::progress) ? !runs || progresses(node, term, has_quorum)
                      : claim == static_cast<std::size_t>(Claim::logs_converge)
                          ? !runs || continues(*ghost_, world, server, leads)
                          : true;
    if (!fine) missing.push_back(world.name(server));
  }
  const std::string leading = fmt::format("{} is the leader of term {}", world.name(leader), term.value);
  const std::string whom = fmt::format("{}", fmt::join(missing, ", "));
  switch (static_cast<Claim>(claim)) {
    case Claim::leader_elected:
      return fmt::format("{}, but is not followed by {}", leading, whom);
    case Claim::progress:
      return fmt::format("{}, but the commit index of {} has not reached that term", leading, whom);
    case Claim::logs_converge:
      return fmt::format("{}, but the log of {} differs from the leader's", leading, whom);
    case Claim::configuration_settles:
      return fmt::format("{}, but is still in a joint configuration", leading);
    default:
      return {};
  }
}

/// Whether faults leave some server a quorum that could elect it.
bool RaftJudge::may_elect(const WorldView& world) const {
  return std::any_of(config_->servers.begin(), config_->servers.end(), [&](NodeId candidate) {
    if (!ghost_->nodes[candidate.value].started || world.parted(candidate, candidate)) return false;
    const auto& server = *world.process(candidate).as<Server>();
    ServerSet reached;
    for (std::uint32_t rank = 0; rank < servers(); ++rank)
      if (!world.parted(candidate, config_->servers[rank])) reached.add(rank);
    return is_quorum(server.state.membership->voters, reached & able_to_vote(world, server.configuration()));
  });
}

void RaftJudge::judge_recovery(const Step& step, Verdicts& verdicts, const Ghost& ghost) const {
  if (!may_elect(step.world)) {
    for (const Claim claim :
         {Claim::leader_elected, Claim::progress, Claim::configuration_settles, Claim::logs_converge})
      verdicts.excuse(claim);
    return;
  }
  const NodeId leader = leading(step.world);
  const Term term = leader == no_node ? Term{} : ghost.nodes[leader.value].term;
  const auto* leads = leader == no_node ? nullptr : step.world.process(leader).as<Server>();
  ServerSet following;
  const bool has_quorum = leads != nullptr && quorum_has_term(step.world, *leads, term);
  bool caught_up = leads != nullptr;
  bool alike = true;
  for (std::uint32_t rank = 0; rank < servers(); ++rank) {
    const NodeId server = config_->servers[rank];
    const NodeGhost& node = ghost.nodes[server.value];
    if (leads == nullptr || !node.started || !step.world.up(server)) continue;
    if (node.leader == leader && node.term == term) following.add(rank);
    if (step.world.parted(leader, server)) continue;
    const bool member = leads->state.membership->members.has(rank);
    caught_up = caught_up && (!member || progresses(node, term, has_quorum));
    alike = alike && (!member || continues(ghost, step.world, server, *leads));
  }
  verdicts.hold(Claim::leader_elected, leads != nullptr && is_quorum(leads->state.membership->voters, following));
  verdicts.hold(Claim::progress, caught_up);
  verdicts.hold(Claim::configuration_settles, leads != nullptr && leads->state.membership->voters.outgoing.empty());
  if (leads != nullptr) verdicts.hold(Claim::logs_converge, alike);
}

// Who answers a read in the event that brought it has asked nobody: it trusts its lease.
void RaftJudge::judge_lease(const Moment& moment, const kv::Reply& reply) const {
  if (moment.server.config().options.reads != Reads::lease || moment.step.message == nullptr) return;
  const auto* request = moment.step.message->as<kv::Request>();
  if (request == nullptr || request->session != reply.session || request->serial != reply.serial ||
      request->command.as<kv::Get>() == nullptr)
    return;
  const LeaderOf& newest = moment.ghost.leaders->back();
  moment.check(Claim::lease_safety, newest.node == moment.step.node, [&] {
    return fmt::format("the server serves a read under its lease, but {} has since been elected in term {}",
                       moment.step.world.name(newest.node), newest.term.value);
  });
}

// What a server has applied is its own account. Its log must have what it should know; and where a read has no entry,
// its answer must be that of a state which is new enough.
void RaftJudge::judge_answer(const Moment& moment, const kv::Reply& reply) const {
  judge_lease(moment, reply);
  const AskedAfter* asked = moment.ghost.find_asked(reply.session, reply.serial);
  const LogIndex must_know = asked == nullptr ? LogIndex{} : asked->answered;
  const bool has_log = must_know == LogIndex{} || moment.ghost.agrees(moment.server.state.log, must_know);
  moment.check(Claim::answers_are_fresh, has_log && moment.after.applied_index >= must_know, [&] {
    return fmt::format(
        "operation {} from {} was invoked after a client had been answered for log index {}, but its response reflects "
        "only index {}",
        reply.serial.value, moment.step.world.name(reply.session.client), must_know.value,
        std::min(moment.after.applied_index, moment.ghost.held_by(moment.server.state.log)).value);
  });
  // The end of a session is no answer, and each copy of a request for one opens another.
  if (asked == nullptr || reply.result.as<kv::SessionOpened>() != nullptr ||
      reply.result.as<kv::SessionOver>() != nullptr)
    return;
  if (asked->known)
    moment.check(Claim::answers_are_fresh, is_of_known_state(moment, *asked, reply.result), [&] {
      return fmt::format(
          "operation {} from {} was invoked after a client had been answered for log index {}, but its response "
          "reflects an older state",
          reply.serial.value, moment.step.world.name(reply.session.client), must_know.value);
    });
  if (!asked->fixed) return;
  if (asked->answer.empty() || asked->answer_to != reply.session) {
    const auto place = asked - moment.ghost.asked->data();
    AskedAfter& first = moment.ghost.asked.write()[static_cast<std::size_t>(place)];
    first.answer_to = reply.session;
    first.answer = reply.result;
    return;
  }
  moment.check(Claim::retry_same_answer, asked->answer == reply.result, [&] {
    return fmt::format("operation {} from {} gets a different response than on its first attempt", reply.serial.value,
                       moment.step.world.name(reply.session.client));
  });
}

/// Whether a read has this result in the state that all were told of when it was asked for, or in one since.
bool RaftJudge::is_of_known_state(const Moment& moment, const AskedAfter& asked, const Message& result) const {
  const Ghost& ghost = moment.ghost;
  const Log& log = moment.server.state.log;
  kv::AnyStateMachine state = *asked.known;
  kv::Consequences ignored;
  const auto is_there = [&] {
    kv::AnyStateMachine copy = state;
    return copy.apply(asked.read, {asked.session, asked.serial}, ignored) == result;
  };
  const LogIndex taken_in{ghost.requests.size()};
  for (LogIndex index = asked.answered; index < taken_in; ++index) {
    if (is_there()) return true;
    if (const auto* request = ghost.requests[index.value].as<kv::Request>())
      state.apply(request->command, {request->session, request->serial}, ignored);
  }
  // What was applied in this event has not been taken in yet, and may have copies.
  std::vector<AppliedSerial> latest;
  for (LogIndex index = taken_in + 1; index <= std::min(moment.after.applied_index, log.last_index()); ++index) {
    if (is_there()) return true;
    const auto* request = log.at(index).entry.command.as<kv::Request>();
    const bool over = config_->options.sessions_max > 0 && expired(moment.step.effects, index);
    if (request == nullptr || over || !state.understands(request->command)) continue;
    const bool copy = request->serial <= ghost.highest_serial(request->session) ||
                      std::any_of(latest.begin(), latest.end(), [&](const AppliedSerial& each) {
                        return each.session == request->session && request->serial <= each.serial;
                      });
    if (copy) continue;
    latest.push_back({request->session, request->serial, index});
    state.apply(request->command, {request->session, request->serial}, ignored);
  }
  return is_there();
}

bool RaftJudge::opens_session(const Step& step) {
  const auto* reply = step.message == nullptr ? nullptr : step.message->as<kv::Reply>();
  return reply != nullptr && reply->result.as<kv::SessionOpened>() != nullptr;
}

void RaftJudge::judge_client(const Step& step, Verdicts& verdicts) {
  // Its operation goes on in the new session. After a restart, one of an old session may have the same serial.
  if (const auto* opening = opens_session(step) ? step.process.as<kv::Client>() : nullptr)
    for (AskedAfter& each : ghost_.write().asked.write())
      if (each.session.client == step.node) each.session = opening->state.session;
  if (const auto* asking = step.process.as<kv::Client>(); asking != nullptr && step.kind == EventKind::arrival) {
    Ghost& ghost = ghost_.write();
    const bool reads = asking->state.pending && asking->state.pending->command.as<kv::Get>() != nullptr;
    AskedAfter asked{asking->state.session, asking->state.serial, ghost.answered, true, {}, {}, {}, {}};
    if (reads && config_->options.reads != Reads::log) {
      asked.fixed = false;
      asked.read = asking->state.pending->command;
      asked.known = ghost.state_told(config_->machine);
    }
    ghost.set_asked(asked);
  }
  for (const Effect& effect : step.effects) {
    const auto* finish = std::get_if<Finish>(&effect);
    const auto* client = finish == nullptr ? nullptr : step.process.as<kv::Client>();
    if (client == nullptr) continue;
    const kv::SessionId session = client->state.session;
    const kv::Serial serial = client->state.serial;
    const bool failed = finish->outcome == Outcome::fail;
    if (finish->outcome == Outcome::unknown) verdicts.reach(Claim::outcome_unknown, true);
    const AppliedSerial applied = ghost_->highest_of(session);
    if (finish->outcome == Outcome::ok && applied.serial == serial && applied.index > ghost_->answered)
      ghost_.write().answered = applied.index;
    verdicts.check(Claim::failed_never_applied, !failed || ghost_->highest_serial(session) < serial, step.node,
                   [&] { return fmt::format("operation {} is reported as failed, but was applied", serial.value); });
    if (failed) ghost_.write().failed.write().push_back({session, serial});
  }
}

}  // namespace orrery::raft
