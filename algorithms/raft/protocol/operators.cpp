// What operators ask of a leader: changes of membership, and to hand over (§3.10). A request says what is wanted; it is
// answered once that is so and committed. Until then there is no answer, and the client asks again, perhaps the next
// leader.
#include <algorithm>
#include <optional>
#include <vector>

#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/rule_set.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

namespace {

/// What a command wants of a configuration, in one value for all kinds.
struct Wish {
  enum class Kind : std::uint8_t { vote, learn, leave, voters };
  Kind kind{};
  std::vector<NodeId> servers;
};

std::optional<Wish> wish_of(const Message& command, const Config& config) {
  Wish wish;
  const auto name = [&](Wish::Kind kind, std::span<const std::string> servers) -> std::optional<Wish> {
    wish.kind = kind;
    for (const std::string& server : servers) {
      const NodeId node = config.server_called(server);
      if (node == no_node) return std::nullopt;
      wish.servers.push_back(node);
    }
    std::sort(wish.servers.begin(), wish.servers.end());
    wish.servers.erase(std::unique(wish.servers.begin(), wish.servers.end()), wish.servers.end());
    return wish;
  };
  if (const auto* add = command.as<AddServer>()) return name(Wish::Kind::vote, {&add->server, 1});
  if (const auto* add = command.as<AddLearner>()) return name(Wish::Kind::learn, {&add->server, 1});
  if (const auto* remove = command.as<RemoveServer>()) return name(Wish::Kind::leave, {&remove->server, 1});
  return name(Wish::Kind::voters, command.as<SetVoters>()->servers);
}

bool is_fulfilled(const Wish& wish, const Configuration& configuration) {
  const Member* member = configuration.find(wish.servers.front());
  switch (wish.kind) {
    case Wish::Kind::vote:
      return member != nullptr && member->voter;
    case Wish::Kind::learn:
      return member != nullptr && !member->voter && !member->joining;
    case Wish::Kind::leave:
      return member == nullptr;
    case Wish::Kind::voters:
      break;
  }
  return configuration.voters() == wish.servers.size() &&
         std::all_of(wish.servers.begin(), wish.servers.end(), [&](NodeId server) {
           const Member* each = configuration.find(server);
           return each != nullptr && each->voter;
         });
}

/// The next configuration on the way; the same: it is under way already.
Configuration towards(const Wish& wish, const Configuration& configuration, ReplicaId replica, bool at_once) {
  const NodeId server = wish.servers.front();
  const Member* member = configuration.find(server);
  switch (wish.kind) {
    case Wish::Kind::vote:
      if (member != nullptr && member->joining) return configuration;
      return with(configuration, {server, replica, at_once, false, !at_once});
    case Wish::Kind::learn:
      return with(configuration, {server, replica, false, false, false});
    case Wish::Kind::leave:
      return without(configuration, server);
    case Wish::Kind::voters:
      break;
  }
  return joint_towards(configuration, wish.servers);
}

}  // namespace

void Server::serve_operator(Context& context, const kv::Request& request) {
  const kv::Asker asker{request.session, request.serial};
  // That it is so must be as true as any read.
  const auto done = [&] { await_quorum(context, {Message::of(request), no_node, 0, {}, 0}); };
  if (const auto* transfer = request.command.as<TransferLeadership>()) {
    const NodeId to = config_->server_called(transfer->server);
    if (to == no_node) return answer(context, asker, kv::Status::rejected);
    if (to == context.self()) return done();
    return begin_transfer(context, to);
  }
  const std::optional<Wish> wish = wish_of(request.command, *config_);
  if (!wish) return answer(context, asker, kv::Status::rejected);
  if (!rules_->membership->may_change_members(state) || configuration().joint()) return;
  if (is_fulfilled(*wish, configuration())) return done();
  const ReplicaId replica = state.progress[config_->rank_of(wish->servers.front())].replica;
  Configuration next = towards(*wish, configuration(), replica, options().catch_up_rounds == 0);
  if (next == configuration()) return;
  if (next.voters() < options().voters_min) return answer(context, asker, kv::Status::rejected);
  propose(context, std::move(next));
}

/// No quorum agrees to this, so nothing of Raft's safety holds across it: what `survivor` lacks is lost, and the others
/// must be gone for good. It says nothing to anybody until its new term and configuration are on disk.
void Server::force_new_cluster(Context& context, const kv::Request& request, NodeId survivor) {
  if (survivor == no_node) return answer(context, {request.session, request.serial}, kv::Status::rejected);
  if (survivor != context.self())
    return context.send_now(
        request.session.client,
        Message::of(kv::Reply{request.session, request.serial, kv::Status::not_leader, {}, survivor}));
  const Configuration alone{{{survivor, state.replica, true, false, false}}};
  if (state.role != Role::leader || configuration() != alone) {
    step_down(context, state.term + 1);
    state.voted_for = survivor;
    rules_->election->persist_term_and_vote(state, context);
    append(context, Entry{state.term, EntryKind::configuration, Message::of(alone)});
    become_leader(context);
  }
  await_quorum(context, {Message::of(request), no_node, 0, {}, 0});
}

void Server::begin_transfer(Context& context, NodeId to) {
  const bool votes = rules_->membership->may_transfer_to(state.membership->voters, config_->rank_of(to));
  if (!votes || state.duties->transferee != no_node) return;
  Duties& duties = state.duties.write();
  duties.transferee = to;
  duties.transfer_until = context.now() + options().election_timeout.max;
  context.observe(TransferBegan{to});
  advance_transfer(context);
}

/// Once the next leader has the whole log it is told to stand; if that leads to nothing for an election timeout, this
/// one goes on.
void Server::advance_transfer(Context& context) {
  const NodeId to = state.duties->transferee;
  if (rules_->membership->is_transfer_overdue(*state.duties, context.now())) {
    state.duties.write().transferee = no_node;
    context.observe(TransferAborted{to});
    return;
  }
  if (!rules_->membership->is_ready_to_take_over(state, config_->rank_of(to))) return;
  state.duties.write().handed_over = true;
  context.send_now(to, Message::of(TimeoutNow{state.term}));
}

}  // namespace orrery::raft
