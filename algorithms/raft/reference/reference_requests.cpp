// What a server may and must do for clients and operators: log entries, replies, reads that bypass the log, and
// membership changes.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/kv/commands.hpp"
#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/reference/reference_leader.hpp"

namespace orrery::raft::reference {

// Members (thesis chapter 4) ------------------------------------------------------------------------------------------

namespace {

using Members = std::vector<Member>;

bool is_joint(const Members& members) { return std::ranges::any_of(members, &Member::outgoing); }

Members except(Members members, NodeId node) {
  std::erase_if(members, [&](const Member& each) { return each.server == node; });
  return members;
}

Members including(const Members& members, const Member& member) {
  Members next = except(members, member.server);
  next.insert(std::ranges::lower_bound(next, member.server, {}, &Member::server), member);
  return next;
}

/// The servers that a membership command names, with no_node for an unknown name. Empty for any other command.
std::vector<NodeId> named_in(const Server& server, const Message& command) {
  std::vector<NodeId> nodes;
  const auto name = [&](const std::string& one) { nodes.push_back(server.config->server_called(one)); };
  if (const auto* add = command.as<AddServer>()) name(add->server);
  if (const auto* add = command.as<AddLearner>()) name(add->server);
  if (const auto* remove = command.as<RemoveServer>()) name(remove->server);
  if (const auto* voters = command.as<SetVoters>()) std::ranges::for_each(voters->servers, name);
  return nodes;
}

/// The next configuration on the way to the operator's goal, or the current one if there is nothing to do. Empty if the
/// request is not about membership, or no change may start at this commit index.
std::optional<Members> wished(const Server& server, const kv::Request* request, LogIndex commit) {
  if (request == nullptr || server.role != Role::leader) return std::nullopt;
  const std::vector<NodeId> named = named_in(server, request->command);
  if (named.empty() || std::ranges::count(named, no_node) > 0) return std::nullopt;
  if (!is_settled(server, commit) || is_joint(server.members()) || server.office.transfers) return std::nullopt;
  Members members = server.members();
  const NodeId node = named.front();
  const Member* member = server.member(node);
  const ReplicaId replica = server.office.peers[node.value].replica;
  if (request->command.as<RemoveServer>() != nullptr) return except(members, node);
  if (request->command.as<AddLearner>() != nullptr)
    return member != nullptr && !member->voter && !member->joining ? members : including(members, {node, replica});
  if (request->command.as<AddServer>() != nullptr) {
    if (member != nullptr && (member->voter || member->joining)) return members;
    const bool at_once = server.options().catch_up_rounds == 0;
    return including(members, {node, replica, at_once, false, !at_once});
  }
  for (const NodeId voter : named)
    if (server.member(voter) == nullptr) members = including(members, {voter});
  for (Member& each : members) {
    each.outgoing = std::exchange(each.voter, std::ranges::count(named, each.server) > 0);
    each.joining = each.joining && !each.voter;
  }
  const bool same = std::ranges::all_of(members, [](const Member& each) { return each.voter == each.outgoing; });
  return same ? server.members() : members;
}

bool are_too_few(const Server& server, const Members& members) {
  return std::cmp_less(std::ranges::count_if(members, &Member::voter), server.options().voters_min);
}

bool has_lost_its_disk(const Server& server, const Member& member) {
  return member.voter && member.server != server.self &&
         server.office.peers[member.server.value].replica != member.replica;
}

/// Whether a leader may move to this configuration without a request: to leave a joint configuration, to let a server
/// that lost its disk rejoin, or to promote a joining server once it has caught up or leave it a learner after too many
/// slow rounds (§4.2.1).
bool follows_by_itself(Server& server, const Members& next, Duration now) {
  Members members = server.members();
  if (is_joint(members)) {
    std::erase_if(members, [](const Member& each) { return each.outgoing && !each.voter; });
    for (Member& each : members) each.outgoing = false;
    return next == members;
  }
  for (const Member& each : members) {
    const Peer& peer = server.office.peers[each.server.value];
    const auto becomes = [&](bool voter, bool joining) {
      return next == including(members, {each.server, peer.replica, voter, false, joining});
    };
    if (has_lost_its_disk(server, each) && becomes(false, true)) return true;
    Office::Joining& joining = server.office.joining[each.server.value];
    const bool too_slow =
        now - joining.since >= server.options().catch_up_rounds / 2 * server.options().election_timeout.min;
    if (each.joining && peer.match >= joining.needs && (becomes(true, false) || (too_slow && becomes(false, false)))) {
      joining = {};
      return true;
    }
  }
  return false;
}

Ruling may_change(Server& server, const Entry& entry, const Occasion& occasion) {
  constexpr Rule rule = Rule::members_change_as_due;
  const auto* next = entry.command.as<Configuration>();
  if (next == nullptr || !is_settled(server, server.committable))
    return {rule, "starts a membership change before the previous change and an entry of its term are committed"};
  if (server.office.transfers)
    return {Rule::hands_over_when_ready, "starts a membership change during a leadership transfer"};
  if (occasion.request == nullptr) {
    if (!follows_by_itself(server, next->members, occasion.now))
      return {rule, "makes a membership change that was not requested and is not the next step of an earlier one"};
  } else if (wished(server, occasion.request, server.committable) != next->members ||
             next->members == server.members()) {
    return {rule, "makes a membership change other than the one requested"};
  } else if (are_too_few(server, next->members)) {
    return {rule, "leaves fewer voters than allowed"};
  }
  confirm(server, occasion.now);
  append(server, entry);
  confirm(server, occasion.now);
  server.office.kept_waiting = 0;
  for (const Member& each : next->members) {
    Office::Joining& joining = server.office.joining[each.server.value];
    if (each.joining && joining.needs == LogIndex{}) joining = {server.last_index(), occasion.now};
  }
  return {rule};
}

}  // namespace

Ruling owes_members(Server& server, const Occasion& occasion) {
  constexpr Rule rule = Rule::members_change_as_due;
  Office& office = server.office;
  const LogIndex newest = server.configurations->back().index;
  if (office.stable == newest || !is_settled(server, server.commit) || !office.heirs.empty()) return {rule};
  std::uint32_t joining = 0;
  bool votes = false;
  bool strangers = false;
  for (const Member& each : server.members()) {
    if (each.outgoing) return {rule, "stays in a joint configuration that is committed"};
    joining += each.joining ? 1U : 0U;
    votes = votes || (each.server == server.self && each.voter);
    strangers = strangers || has_lost_its_disk(server, each);
  }
  if (!votes) return {Rule::steps_down_when_due, "remains leader although its removal is committed"};
  if (joining == 0 && !strangers) office.stable = newest;
  if (joining == 0)
    return allowed_if(!strangers, rule,
                      "does not remove a server from the voters although it knows that the server has lost its disk");
  const Member* member = server.member(occasion.peer);
  if (joining == 1 && member->joining && office.peers[occasion.peer.value].match == server.last_index())
    ++office.kept_waiting;
  return allowed_if(office.kept_waiting <= std::uint64_t{server.options().catch_up_rounds} + 2, rule,
                    "does not decide whether to promote a joining server that has caught up");
}

// Reads (thesis §6.4) -------------------------------------------------------------------------------------------------

namespace {

bool is_of(const Read& read, kv::SessionId session) { return read.follower == no_node && read.session == session; }

/// Of the reads from one session or one follower's request, only the latest must be answered.
void await(Server& server, const Read& read) {
  for (Read& each : server.reads)
    if (read.follower == no_node ? is_of(each, read.session) : each.follower == read.follower && each.id == read.id)
      each.owed_in = never;
  server.reads.push_back(read);
}

/// The read must see everything that is committed now, and a quorum must answer a round that starts after now. With
/// leases (§6.4.1), a round that started less than an election timeout ago suffices, unless the leader sent TimeoutNow.
void await_quorum(Server& server, Read read, Duration now) {
  const Office& office = server.office;
  read.index = std::max(server.commit, office.begins);
  read.round = office.round + 1;
  await(server, read);
  confirm(server, now);
  const bool leased = server.options().reads == Reads::lease && !office.handed_over && office.confirmed_at &&
                      now - *office.confirmed_at < server.options().election_timeout.min;
  if (leased) server.reads.back().round = 0;
}

}  // namespace

void on(Server& server, NodeId from, const ReadIndex& question, const Occasion& occasion) {
  if (server.role == Role::leader) await_quorum(server, {{}, {}, from, question.read}, occasion.now);
}

void on(Server& server, const ReadIndexReply& answer, Occasion& occasion) {
  if (server.role == Role::leader) return;
  for (Read& read : server.reads)
    if (read.id == answer.read) read.index = answer.index;
  occasion.applies = true;
}

Ruling may_send(Server& server, NodeId to, const ReadIndex& question, Occasion& occasion) {
  constexpr Rule rule = Rule::reads_are_confirmed;
  if (occasion.request == nullptr || to != server.leader || server.role == Role::leader)
    return {rule, "sends a ReadIndex request that is not for a client's read or not to its leader"};
  occasion.served = true;
  await(server, {occasion.request->session, occasion.request->serial, no_node, question.read});
  return {rule};
}

Ruling may_send(Server& server, NodeId to, const ReadIndexReply& answer) {
  constexpr Rule rule = Rule::reads_are_confirmed;
  const auto is_meant = [&](const Read& read) { return read.follower == to && read.id == answer.read; };
  const auto first = std::ranges::find_if(server.reads, is_meant);
  if (first == server.reads.end()) return {rule, "returns a read index that was not requested in this term"};
  if (first->round > 0) return {rule, "returns a read index before a quorum has confirmed its leadership"};
  if (answer.index < first->index || answer.index > std::max(server.committable, server.office.begins))
    return {rule, "returns a read index other than its commit index or, if that is later, the index of its no-op"};
  std::erase_if(server.reads, is_meant);
  return {rule};
}

Ruling owes_reads(Server& server, const Occasion& occasion) {
  const bool leads = server.role == Role::leader;
  bool counted = false;
  std::uint64_t confirmed = 0;
  for (Read& read : server.reads) {
    if (leads && read.owed_in == 0) read.owed_in = server.office.round > occasion.round ? server.office.round : never;
    if (read.owed_in == never || read.round > 0 || (read.follower == no_node && read.index > server.commit)) continue;
    if (occasion.acknowledges && !std::exchange(counted, true)) confirmed = confirm(server, occasion.now);
    if (leads ? read.owed_in <= confirmed : occasion.applies)
      return {Rule::reads_are_confirmed, "does not answer a read that is confirmed and whose index is applied"};
  }
  // Reads that arrive during a round share the next round, which starts when the current one ends.
  const auto needs_next = [&](const Read& read) { return !read.of_operator && read.round > server.office.round; };
  const bool may_begin = leads && occasion.acknowledges && occasion.ends_round &&
                         server.options().reads == Reads::read_index && server.office.peers[occasion.peer.value].idle;
  return allowed_if(!may_begin || std::ranges::none_of(server.reads, needs_next), Rule::reads_are_confirmed,
                    "does not start a round of heartbeats for a read that is waiting for one");
}

// Requests (§8) -------------------------------------------------------------------------------------------------------

namespace {

bool is_read(const Server& server, const kv::Request& request) {
  return server.options().reads != Reads::log && request.command.as<kv::Get>() != nullptr;
}

bool is_for_the_log(const Server& server, const kv::Request& request) {
  if (request.command.as<kv::OpenSession>() != nullptr) return server.options().sessions_max > 0;
  return kv::is_command(request.command) && !is_read(server, request);
}

bool awaits_commit(const Server& server, const kv::Request& request) {
  const Message command = Message::of(request);
  for (LogIndex index = std::max(server.commit, server.base) + 1; index <= server.last_index(); ++index)
    if (server.at(index).entry.command == command) return true;
  return false;
}

/// §3.10: the leader aborts the transfer after an election timeout, which it checks when it sends heartbeats.
void hand_over(Server& server, NodeId to) {
  Office& office = server.office;
  const Member* member = server.member(to);
  if (member == nullptr || !member->voter || office.transfers) return;
  office.transfers = office.heirs.empty();
  office.heirs.push_back(to);
  office.transfer_beats = server.options().election_timeout.max / server.options().heartbeat + 3;
  office.peers[to.value].waits = office.transfers && office.peers[to.value].match == server.last_index();
}

}  // namespace

void on(Server& server, const kv::Request& request, Occasion& occasion, Duty& duty) {
  occasion.request = &request;
  const auto answer = [&](kv::Status status, NodeId leader) {
    duty.answer = Message::of(kv::Reply{request.session, request.serial, status, {}, leader});
  };
  const auto confirm_first = [&] {
    Read read{request.session, request.serial};
    read.of_operator = !is_read(server, request);
    await_quorum(server, read, occasion.now);
  };
  const Reads reads = server.options().reads;
  if (is_read(server, request) && reads == Reads::local) return;
  if (const auto* force = request.command.as<ForceNewCluster>()) {
    const NodeId survivor = server.config->server_called(force->server);
    if (survivor == no_node) return answer(kv::Status::rejected, server.leader);
    if (survivor != server.self) return answer(kv::Status::not_leader, survivor);
    if (server.role != Role::leader || server.members() != Members{{survivor, server.replica, true}})
      begin_anew(server, duty);
    return confirm_first();
  }
  if (server.role != Role::leader) {
    const bool passes_on = is_read(server, request) && reads == Reads::read_index && server.leader != no_node;
    if (!passes_on) answer(kv::Status::not_leader, server.leader);
    return;
  }
  if (is_for_the_log(server, request)) return;
  if (is_read(server, request)) return confirm_first();
  if (const auto* transfer = request.command.as<TransferLeadership>()) {
    const NodeId to = server.config->server_called(transfer->server);
    if (to == no_node) return answer(kv::Status::rejected, server.self);
    return to == server.self ? confirm_first() : hand_over(server, to);
  }
  const std::vector<NodeId> named = named_in(server, request.command);
  if (named.empty() || std::ranges::count(named, no_node) > 0) return answer(kv::Status::rejected, server.self);
  if (wished(server, &request, server.committable) != server.members()) return;
  // Reporting that the operator's goal is reached is a read, and must not be stale.
  if (request.command.as<AddServer>() == nullptr || server.member(named.front())->voter) confirm_first();
}

Ruling may_append(Server& server, const Entry& entry, Occasion& occasion) {
  constexpr Rule rule = Rule::requests_are_served;
  if (std::exchange(occasion.appended, true) || entry.term != server.term)
    return {rule, "appends a log entry without a reason, such as a client's request"};
  occasion.served = true;
  if (entry.kind == EntryKind::configuration) return may_change(server, entry, occasion);
  const auto* request = entry.command.as<kv::Request>();
  if (entry.kind != EntryKind::command || request == nullptr || occasion.request == nullptr ||
      *request != *occasion.request || !is_for_the_log(server, *request))
    return {rule, "appends an entry that is not the request it received"};
  if (server.office.transfers) return {Rule::hands_over_when_ready, "accepts a request during a leadership transfer"};
  append(server, entry);
  const std::size_t client = request->session.client.value;
  if (server.awaited.size() <= client) server.awaited.resize(client + 1);
  if (request->serial >= server.awaited[client].serial)
    server.awaited[client] = {request->session, request->serial, true};
  return {rule};
}

Ruling may_send(Server& server, NodeId to, const kv::Reply& reply, Occasion& occasion, const History& history) {
  if (to != reply.session.client)
    return {Rule::answers_match_requests, "replies to a client other than the one that sent the request"};
  const kv::Request* request = occasion.request;
  const bool at_once = request != nullptr && request->session == reply.session && request->serial == reply.serial;
  occasion.served = occasion.served || at_once;
  if (reply.status != kv::Status::ok) {
    const std::optional<Members> next = at_once ? wished(server, request, server.committable) : std::nullopt;
    return allowed_if(reply.status == kv::Status::rejected && next && are_too_few(server, *next),
                      Rule::requests_are_served, "rejects a request that may take effect");
  }
  if (at_once && is_read(server, *request) && server.options().reads == Reads::local)
    return {Rule::reads_are_confirmed};

  const auto is_meant = [&](const Read& read) { return is_of(read, reply.session) && read.serial == reply.serial; };
  if (std::ranges::any_of(server.reads, is_meant)) {
    const bool due = std::ranges::any_of(server.reads, [&](const Read& read) {
      return is_meant(read) && read.round == 0 && read.index <= server.committable;
    });
    const bool confirmed = std::ranges::any_of(
        server.reads, [&](const Read& read) { return is_meant(read) && read.round == 0 && read.index.value != never; });
    std::erase_if(server.reads, [&](const Read& read) { return is_of(read, reply.session); });
    return allowed_if(due, Rule::reads_are_confirmed,
                      confirmed ? "answers a read before it has applied up to the read index"
                                : "answers a read although no quorum has confirmed the leader since the read arrived");
  }
  if (to.value < server.awaited.size() && server.awaited[to.value].serial == reply.serial)
    server.awaited[to.value].owed = false;
  return allowed_if(
      history.has_answer(reply, server.committable), Rule::answers_match_requests,
      "sends a reply that is neither this request's result in the committed log nor the answer to a pending read");
}

Ruling owes_service(const Server& server, const Occasion& occasion, const History& history) {
  constexpr Rule rule = Rule::requests_are_served;
  const kv::Request& request = *occasion.request;
  if (occasion.served || request.command.as<ForceNewCluster>() != nullptr) return {rule};
  if (server.role != Role::leader) return {rule, "neither answers a read nor asks its leader for a read index"};
  if (is_read(server, request))
    return allowed_if(server.options().reads != Reads::local, rule, "does not answer a read");
  if (!server.office.heirs.empty()) return {rule};
  if (is_for_the_log(server, request))
    return allowed_if(awaits_commit(server, request) || history.supersedes(request, server.committable), rule,
                      "neither appends a client's request to its log nor answers it with the response cached in the "
                      "client's session");
  const std::optional<Members> next = wished(server, &request, server.commit);
  return allowed_if(!next || *next == server.members(), Rule::members_change_as_due,
                    "does not start a membership change that it could start");
}

Ruling owes_answers(const Server& server, const Occasion& occasion, const History& history) {
  for (LogIndex index = std::max(occasion.commit + 1, server.office.begins); index <= server.commit; ++index) {
    const History::Result& committed = history.at(index);
    const auto* request = committed.request.as<kv::Request>();
    if (request == nullptr || committed.result.empty() || request->session.client.value >= server.awaited.size())
      continue;
    const Awaited& awaited = server.awaited[request->session.client.value];
    if (awaited.owed && awaited.session == request->session && awaited.serial == request->serial && !server.counts_late)
      return {Rule::requests_are_served, "does not answer a request that is durable on a quorum"};
  }
  return {Rule::requests_are_served};
}

}  // namespace orrery::raft::reference
